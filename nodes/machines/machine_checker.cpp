// The checker of machines: RUNS of servers, and CLIENTS of clients. It judges how their commands end.
#include <sys/wait.h>

#include <cstring>

#include "check/assumptions.hpp"
#include "check/check.hpp"
#include "nodes/machines/ports.hpp"

namespace faultline {

std::string words_for_status(std::int32_t status) {
  if (WIFEXITED(status)) return "ended with exit code " + std::to_string(WEXITSTATUS(status));
  const char* const name = sigabbrev_np(WTERMSIG(status));
  return "was ended by " + (name ? "SIG" + std::string(name) : "signal " + std::to_string(WTERMSIG(status)));
}

namespace {

template <class Port> class MachineChecker final : public Checker {
 public:
  explicit MachineChecker(std::uint32_t) {}

  void see(const Observation& o) override {
    Seen& machine = machines_[o.process];
    if (const auto* e = o.as<MachineReport::Booted>()) {
      machine = {.name = e->machine,
                 .unfinished = e->commands,
                 .retried = std::move(machine.retried),
                 .calm_since = o.at,
                 .longest_calm = machine.longest_calm,
                 .calm_before = machine.calm_before};
    } else if (const auto* e = o.as<MachineReport::Started>()) {
      if (e->is_setup) return;
      machine.has_started = true;
      if (!are_clients) tally_.judged(check);
    } else if (const auto* e = o.as<MachineReport::Ended>()) {
      see_end(o, *e, machine);
    } else if (const auto* e = o.as<MachineReport::ChildCrashed>()) {
      const std::string what = "the child " + e->program + " on " + machine.name + " " + words_for_status(e->status);
      keep_first(o, {"child-crashed", "{} at {}{}", {what, o.at, e->last_words}});
    } else if (o.as<MachineReport::WasGivenUp>()) {
      tally_.broken(check, o.record,
                    [&] { return Violation{"given-up", "the programs of {} were ended at {}", {machine.name, o.at}}; });
    } else if (const auto* e = o.as<MachineReport::WroteWrongMark>()) {
      tally_.broken(check, o.record, [&] {
        return Violation{"wrote-wrong-mark", "{} wrote a mark at {} that {}", {machine.name, o.at, e->why}};
      });
    }
  }

  void crash(ProcessId p, Time at) override {
    const auto found = machines_.find(p);
    if (found == machines_.end()) return;
    Seen& machine = found->second;
    if (machine.calm_since) machine.longest_calm = std::max(machine.longest_calm, at - *machine.calm_since);
    machine.calm_since.reset();
  }

  Tally finish(const RunFacts& run) override {
    for (const auto& [_, machine] : machines_) judge_end_of_run(machine, run);
    return std::move(tally_);
  }

 private:
  static constexpr bool are_clients = std::is_same_v<Port, LinuxClients>;
  static constexpr std::string_view check = Port::properties[0].check;

  /// A machine since its last start.
  struct Seen {
    std::string name{};
    std::uint32_t unfinished = 0;  // commands that have not succeeded yet
    bool has_started = false;
    std::set<std::uint32_t> succeeded{};
    // These outlast a restart of the machine.
    std::optional<Violation> retried{};  // the last failure after which the command started again
    std::optional<Time> calm_since{};    // that failure, or a later start of the machine; nothing while it is down
    Duration longest_calm{};             // the longest time since that failure for which it was up, before it went down
    Duration calm_before{};              // how long it had been calm when that failure came
  };

  /// Later failures mostly follow from the first one, so they are not counted.
  void keep_first(const Observation& o, const Violation& violation) {
    if (!tally_.is_broken(check)) tally_.broken(check, o.record, [&] { return violation; });
  }

  /// A command of a server that restarts may end with an error, but a signal is always a bug.
  void see_end(const Observation& o, const MachineReport::Ended& end, Seen& machine) {
    if (are_clients && !end.is_setup) tally_.judged(check);
    if (end.status == 0) {
      if (!end.is_setup && machine.succeeded.insert(end.command).second) --machine.unfinished;
      if (end.is_setup) machine.retried.reset();
      return;
    }
    const std::string what = end.program + " on " + machine.name + " " + words_for_status(end.status);
    Violation failure{
        WIFEXITED(end.status) ? "command-failed" : "command-crashed", "{} at {}{}", {what, o.at, end.last_words}};
    if (are_clients || !end.restarts || !WIFEXITED(end.status)) return keep_first(o, failure);
    machine.retried = std::move(failure);
    machine.calm_before = o.at - machine.calm_since.value_or(o.at);
    machine.calm_since = o.at;
    machine.longest_calm = {};
  }

  static bool has_recovered(const Seen& machine, const RunFacts& run) {
    // If all machines stay down, the run ends early, and its grace is too short to tell.
    const Duration enough = std::max(grace(run), run.quiescent ? machine.calm_before : Duration{});
    return machine.longest_calm >= enough || (machine.calm_since && is_old(run, *machine.calm_since));
  }

  void judge_end_of_run(const Seen& machine, const RunFacts& run) {
    if (machine.retried && !has_recovered(machine, run))
      tally_.open(check, Reason::NoProgress,
                  [&] { return machine.retried->sentence() + ", and it still failed when the run ended"; });
    else if (are_clients ? machine.unfinished > 0 : !machine.has_started)
      tally_.open(check, Reason::NoProgress, [&] {
        return machine.name + (machine.has_started ? " had not ended" : " had not begun") + " when the run ended";
      });
  }

  std::map<ProcessId, Seen> machines_;
  Tally tally_;
};

}  // namespace

void know_machine_checkers() { know_checkers_of<MachineChecker, LinuxServers, LinuxClients>(); }

}  // namespace faultline
