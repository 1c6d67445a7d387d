#include "sim/engine/fault_injector.hpp"

#include <algorithm>

#include "sim/engine/engine.hpp"
#include "sim/fault/cut_of_nodes.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/write.hpp"
#include "sim/scenario/reseed.hpp"

namespace faultline {
namespace {

/// Does a target of the fault depend on the states of all processes?
bool depends_on_status(const Fault& fault) {
  const auto* crash = std::get_if<CrashFault>(&fault.what);
  bool depends = crash != nullptr && crash->within_bound;
  for_each_target(fault, [&](const Target& t, std::string_view) {
    const bool is_role = std::holds_alternative<RoleTarget>(t) && !event_role_of(t);
    depends = depends || is_role || std::holds_alternative<RandomTarget>(t);
  });
  return depends;
}

template <class F> constexpr bool is_lie = requires(F f) { f.says; };
template <class F>
constexpr bool hits_processes = requires(F f) { f.target; } && !requires(F f) { f.cut(1); } && !is_lie<F>;
template <class F> constexpr bool hits_network = requires(F f) { f.from; } || requires(F f) { f.cut(1); };

/// Churn is in force at a process only during its downtimes, and then acts as a crash.
template <class F> bool acts_as(const Fault& fault) {
  return std::holds_alternative<F>(fault.what) ||
         (std::is_same_v<F, CrashFault> && std::holds_alternative<ChurnFault>(fault.what));
}

/// A fault whose links are known.
struct KnownCut {
  CutLinks links;
  CutLinks cut(std::uint32_t) const { return links; }
};

}  // namespace

FaultInjector::FaultInjector(Engine& engine) : engine_(engine), lines_(engine.scenario.faults.size()) {
  for (std::uint32_t i = 0; i < lines_.size(); ++i) schedule(i);
}

void FaultInjector::schedule(std::uint32_t line) {
  const Fault& fault = engine_.scenario.faults[line];
  if (engine_.triggers && (fault.when || !engine_.triggers->is_here(line))) return;
  engine_.scheduler.schedule(fault.at, order::of(order::fault_begins, line), EventKind::FaultBegins).line = line;
}

void FaultInjector::amend(const std::vector<Fault>& old_plan) {
  const std::vector<Fault>& plan = engine_.scenario.faults;
  const auto differs = [&](std::size_t i) {
    return i >= plan.size() || i >= old_plan.size() || plan[i] != old_plan[i];
  };
  engine_.scheduler.cancel_if(
      [&](Time, const Event& e) { return e.kind == EventKind::FaultBegins && differs(e.line); });
  lines_.resize(plan.size());
  for (std::uint32_t i = 0; i < lines_.size(); ++i)
    if (differs(i)) schedule(i);
}

std::vector<FaultReport> FaultInjector::reports() const {
  std::vector<FaultReport> all;
  for (std::size_t i = 0; i < lines_.size(); ++i) {
    const Line& line = lines_[i];
    const Fault& shown = line.resolved ? *line.resolved : engine_.scenario.faults[i];
    all.push_back({to_json(shown), line.resolved.has_value(), line.effects, std::string(about(shown).counts),
                   line.began_at, line.ended_at});
    if (engine_.triggers) engine_.triggers->add_to_report(i, all.back());
  }
  return all;
}

std::vector<Fault> FaultInjector::resolved_plan() const {
  std::vector<Fault> plan = engine_.scenario.faults;
  for (std::size_t i = 0; i < plan.size(); ++i)
    if (lines_[i].resolved) plan[i] = *lines_[i].resolved;
  return plan;
}

/// The processes that a resolved fault hits. Only processes that run in this simulator.
std::vector<ProcessId> FaultInjector::hit_processes(const Fault& fault) const {
  std::vector<ProcessId> all;
  std::visit(
      [&]<class F>(const F& f) {
        if constexpr (hits_processes<F>)
          all = faultline::resolved(f.target).empty() ? engine_.ids : faultline::resolved(f.target);
      },
      fault.what);
  std::erase_if(all, [&](ProcessId p) { return !engine_.is_here(p); });
  return all;
}

// ---- the beginning and the end of a line --------------------------------------------------------

ResolvedTargets FaultInjector::resolve_now(std::size_t line) const {
  std::vector<ProcessStatus> statuses;
  if (depends_on_status(engine_.scenario.faults[line]))
    for (ProcessId p : engine_.ids) statuses.push_back(engine_.processes.status(p));
  return resolve(line, statuses);
}

void FaultInjector::begin(std::size_t line) {
  Environment* const environment = engine_.options.environment;
  if (environment && depends_on_status(engine_.scenario.faults[line]))
    return environment->request_status(line, engine_.processes.status(engine_.options.only));
  begin(resolve_now(line));
}

void FaultInjector::begin(const ResolvedTargets& resolved) {
  if (!resolved.hits) return;  // the report says that the fault had no effect
  const auto i = static_cast<std::size_t>(resolved.line);
  const Time now = engine_.scheduler.now();
  Fault fault = engine_.scenario.faults[i];
  if (auto* groups = groups_of(fault)) groups->resize(resolved.targets.size());
  std::size_t number = 0;
  for_each_target(fault, [&](Target& target, std::string_view) { target = resolved.targets[number++]; });
  const auto hit_caller = [&](auto* held) {
    if (held && fault.when) held->target = engine_.triggers->processes_of(i, EventRole::Process);
  };
  hit_caller(std::get_if<CallFault>(&fault.what));
  hit_caller(std::get_if<SyscallFault>(&fault.what));
  lines_[i].resolved = fault;
  lines_[i].in_force = true;
  lines_[i].began_at = now;
  const RecordId event = engine_.triggers ? engine_.triggers->cause_of_beginning(i) : no_cause;
  const RecordId cause = engine_.scheduler.record(
      {.at = now, .cause = event, .kind = Kind::Fault, .process = nobody, .number = i, .body = to_json(fault)});
  lines_[i].beginning = cause;
  engine_.facts.note_disturbance(now);
  if (fault.lasts) {
    const auto order = order::of(order::fault_ends, i);
    engine_.scheduler.schedule(now + *fault.lasts, order, EventKind::FaultEnds).line = static_cast<std::uint32_t>(i);
  }
  std::visit(
      [&]<class F>(const F& f) {
        static_assert(
            hits_processes<F> || hits_network<F> || is_lie<F> || requires { F::ends_cuts; },
            "a kind of fault has a field \"target\", or fields \"from\" and \"to\", or a function cut()");
        if constexpr (requires { F::ends_cuts; }) {
          for (std::size_t ended : engine_.network.end_cuts()) {
            lines_[ended].in_force = false;
            lines_[ended].ended_at = now;
            count_effect(i);
            engine_.scheduler.record(
                {.at = now, .cause = cause, .kind = Kind::Heal, .process = nobody, .number = ended});
          }
        } else if constexpr (std::is_same_v<F, ReplayFault>) {
          engine_.processes.deliver_now(engine_.network.take_replayed(i, f), i, true);
        } else if constexpr (std::is_same_v<F, ChurnFault>) {
          for (ProcessId p : hit_processes(fault)) begin_churn_period(static_cast<std::uint32_t>(i), p, 0);
        } else if constexpr (is_lie<F>) {
          engine_.lies.begin(i, f);
        } else if constexpr (requires { f.cut(1); }) {
          const Scenario& s = engine_.scenario;
          engine_.network.begin(i, KnownCut{cut_of_nodes(f, s.processes.count, process_of_services(s))});
        } else if constexpr (hits_network<F>) {
          engine_.network.begin(i, f);
        } else {
          for (ProcessId p : hit_processes(fault))
            if (!engine_.ended) begin_at(p, i, f, cause);
        }
      },
      fault.what);
}

void FaultInjector::end(std::size_t i) {
  if (!lines_[i].in_force) return;
  const Time now = engine_.scheduler.now();
  const RecordId event = engine_.triggers ? engine_.triggers->cause_of_end(i) : no_cause;
  const RecordId cause =
      engine_.scheduler.record({.at = now, .cause = event, .kind = Kind::Heal, .process = nobody, .number = i});
  lines_[i].ended_at = now;
  engine_.facts.note_disturbance(now);
  lines_[i].in_force = false;
  const Fault& fault = *lines_[i].resolved;
  std::visit(
      [&]<class F>(const F& f) {
        if constexpr (is_lie<F>) {
          engine_.lies.end(i);
        } else if constexpr (hits_network<F>) {
          engine_.processes.deliver_now(engine_.network.end(i), i, false);
        } else {
          for (ProcessId p : hit_processes(fault))
            if (!engine_.ended) end_at(p, i, f, cause);
        }
      },
      fault.what);
}

void FaultInjector::begin_churn_period(std::uint32_t line, ProcessId p, std::uint64_t number) {
  const Time now = engine_.scheduler.now();
  const Fault& fault = resolved_line(line);
  const Time end = now + std::get<ChurnFault>(fault.what).period(seed_at(engine_.scenario, now), fault.at, p, number);
  if (fault.lasts && end >= *lines_[line].began_at + *fault.lasts) return;
  const auto order = order::of(number % 2 == 0 ? order::fault_begins : order::fault_ends, line);
  Event& event = engine_.scheduler.schedule(end, order, EventKind::ChurnTurn);
  event.to = p;
  event.line = line;
  event.number = number;
}

void FaultInjector::end_churn_period(std::uint32_t line, ProcessId p, std::uint64_t number) {
  const bool is_crash = number % 2 == 0;
  // No fault begins in the extension of a run, where it would excuse the processes that are stuck.
  if (!lines_[line].in_force || (is_crash && engine_.scheduler.now() >= engine_.scenario.until)) return;
  if (is_crash) begin_at(p, line, CrashFault{}, lines_[line].beginning);
  else end_at(p, line, CrashFault{}, lines_[line].beginning);
  begin_churn_period(line, p, number + 1);
}

// ---- at one process -----------------------------------------------------------------------------

/// A process that a fault hits. Counts the effects of the fault.
class FaultInjector::Site final : public FaultSite {
 public:
  Site(FaultInjector& injector, ProcessId p, std::size_t line, RecordId cause)
      : injector_(injector),
        process_(p),
        line_(line),
        cause_(cause) {}
  bool is_up() const override { return processes().is_up(process_); }
  void crash() override {
    const bool was_up = is_up();
    const auto records = injector_.engine_.scheduler.records();
    processes().crash(process_, cause_, "by the plan");
    // After a kill, the trace gets a record only if the loss of power takes something.
    if (was_up || injector_.engine_.scheduler.records() > records) injector_.count_effect(line_);
  }
  void kill() {
    if (is_up()) injector_.count_effect(line_);
    processes().kill(process_, cause_, "killed by the plan");
  }
  void restart() override {
    if (!is_up()) injector_.count_effect(line_);
    processes().restart(process_, cause_);
  }
  void set_clock_forward(Duration by) override { processes().set_clock_forward(process_, by); }
  void flip_disk_bits(std::uint32_t count) override {
    const Key key = injector_.key_of(line_, stream("rot")).of(index(process_));
    injector_.count_effect(line_, processes().flip_disk_bits(process_, count, Draws(key)));
  }
  void wipe_disk() override {
    if (processes().wipe_disk(process_)) injector_.count_effect(line_);
  }
  void count_effect() override { injector_.count_effect(line_); }
  void disturb(bool begins) override {
    injector_.count_effect(line_, processes().disturb(process_, cause_, line_, begins));
  }
  void fire_timer(const std::string& type) override {
    if (processes().fire_timer(process_, type)) count_effect();
  }
  void corrupt_state() override {
    const Key key = injector_.key_of(line_, stream("corrupt")).of(index(process_));
    injector_.count_effect(line_, processes().corrupt_state(process_, cause_, Draws(key)));
  }

 private:
  ProcessRunner& processes() const { return injector_.engine_.processes; }
  FaultInjector& injector_;
  const ProcessId process_;
  const std::size_t line_;
  const RecordId cause_;
};

/// The first fault of kind F that is in force at the process.
template <class F> std::optional<std::size_t> FaultInjector::first_in_force(ProcessId p) const {
  const auto at = at_process_.find(p);
  if (at != at_process_.end())
    for (std::size_t line : at->second)
      if (acts_as<F>(resolved_line(line))) return line;
  return {};
}

/// Ends all faults of kind F at the process. Returns false if there was none.
template <class F> bool FaultInjector::end_all(ProcessId p) {
  const auto at = at_process_.find(p);
  return at != at_process_.end() &&
         std::erase_if(at->second, [&](std::size_t line) { return acts_as<F>(resolved_line(line)); }) > 0;
}

template <class F> void FaultInjector::begin_at(ProcessId p, std::size_t line, const F& f, RecordId cause) {
  Site site(*this, p, line, cause);
  if constexpr (std::is_same_v<F, CrashFault>) {
    const bool crashed_by_itself = !site.is_up() && !first_in_force<CrashFault>(p);
    if (crashed_by_itself) return;  // the end of this fault must not restart the process
    if (f.keeps_power) site.kill();
    else site.crash();
  }
  if (std::is_same_v<F, PauseFault> && !site.is_up()) return;
  if constexpr (requires { typename F::Ends; }) {
    const bool ended = end_all<typename F::Ends>(p);
    if constexpr (!requires { f.begin(site); })
      if (ended) count_effect(line);
  }
  if constexpr (requires { f.begin(site); }) f.begin(site);
  if (F::about.lasts) at_process_[p].push_back(line);
  update_condition(p, cause);
}

template <class F> void FaultInjector::end_at(ProcessId p, std::size_t line, const F& f, RecordId cause) {
  if constexpr (std::is_same_v<F, ChurnFault>) return end_at(p, line, CrashFault{}, cause);
  Site site(*this, p, line, cause);
  if constexpr (requires { f.end(site); }) f.end(site);
  auto& lines = at_process_[p];
  const auto at = std::ranges::find(lines, line);
  if (at == lines.end()) return;  // another fault, such as a restart, has ended it before
  const bool was_first = first_in_force<F>(p) == line;
  lines.erase(at);
  if constexpr (std::is_same_v<F, CrashFault>) {
    const auto other = first_in_force<CrashFault>(p);
    if (!other) engine_.processes.restart(p, cause);
    else if (was_first) count_effect(other);  // from now on the other fault keeps the process down
    return;
  }
  update_condition(p, cause);
  if constexpr (std::is_same_v<F, AwayFault>) engine_.clients.go_on(p);
}

void FaultInjector::update_condition(ProcessId p, RecordId cause) {
  ProcessCondition condition;
  for (std::size_t line : at_process_[p])
    std::visit(
        [&](const auto& f) {
          if constexpr (requires { f.change(condition, line); }) f.change(condition, line);
        },
        lines_[line].resolved->what);
  engine_.processes.set_condition(p, condition, cause);
}

/// A crash ends a pause, so the process is not paused after its restart.
void FaultInjector::note_crash(ProcessId p) {
  if (end_all<PauseFault>(p)) update_condition(p, no_cause);
}
void FaultInjector::note_restart(ProcessId p) { end_all<CrashFault>(p); }

}  // namespace faultline
