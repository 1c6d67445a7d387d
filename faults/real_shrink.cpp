// A run takes up to seconds, so the order of the attempts matters. First come those that make later runs cheap, and
// those that leave the run the same up to the failure. Other seeds are tried when the own seed brings nothing more.
#include "faults/real_shrink.hpp"

#include <algorithm>

#include "check/checks_of_clients.hpp"
#include "faults/machines/smaller_machines.hpp"
#include "faults/real_attempts.hpp"
#include "faults/removals.hpp"
#include "faults/shrinking/scenario_parts.hpp"
#include "faults/smaller_requests.hpp"

namespace faultline {
namespace {
using namespace std::chrono_literals;

/// A round time that is a little later.
Time round_time_after(Time time) {
  return Time{rounded(std::max<Duration>(time.time_since_epoch() + time.time_since_epoch() / 16, 1ms), 2)};
}

class RealShrinker {
 public:
  RealShrinker(const Scenario& scenario, const Failure& failure, const RealShrinkOptions& options)
      : attempts_(scenario, failure, options) {}

  Shrunk run() {
    const bool comes_again = attempts_.repeat();
    const std::uint64_t events_before = attempts_.best().events_after;
    const bool finished = comes_again && shrink();
    Shrunk shrunk = attempts_.best();
    shrunk.events_before = events_before;
    shrunk.finished = finished;
    return shrunk;
  }

 private:
  const Scenario& best() const { return attempts_.best().scenario; }
  const RealCourse& course() const { return attempts_.trial().course; }
  Time failed_at() const { return attempts_.failed_at(); }
  auto is_over() const {
    return [this] { return attempts_.is_over(); };
  }
  bool has_finale() const {
    const auto acts_then = [](const MachineGroup& group) { return group.workload || !group.final_commands.empty(); };
    return std::ranges::any_of(best().machines, acts_then);
  }

  /// A command that checks what clients did may also fail just because they did less. A history cannot.
  bool needs_all_requests() const {
    const auto may_check = [](const MachineGroup& group) {
      return !group.final_commands.empty() || (group.is_client && !group.workload);
    };
    return attempts_.best().failure.check != check_of_client_history && std::ranges::any_of(best().machines, may_check);
  }
  /// An earlier end also brings an earlier finale, and so less time for requests. And it would turn an outage that
  /// lasts for good into a short one, from which the system might still recover.
  bool may_end_at(Time until) const {
    if (attempts_.best().failure.code == "stopped-serving") return false;
    return until < best().until && !(has_finale() && needs_all_requests());
  }

  /// Returns whether all attempts were made.
  bool shrink() {
    const Scenario given = best();
    for (const std::uint64_t other_seeds : {0, 2}) {
      for (Scenario before; before != best() && !attempts_.is_over();) {
        before = best();
        make_round(other_seeds);
      }
    }
    const bool finished = !attempts_.is_over();
    attempts_.ignore_limits();
    if (!end_at(round_time_after(failed_at())) && has_finale()) end_at(smaller_machines::end_for_finale(failed_at()));
    if (best() != given) attempts_.repeat();
    return finished;
  }

  void make_round(std::uint64_t other_seeds) {
    const bool may_lack_requests = attempts_.best().failure.check != check_of_recovery && !needs_all_requests();
    remove_what_came_too_late();
    remove_some(&Scenario::faults);
    remove_stalls_and_upgrades(other_seeds);
    end_soon_after_faults();
    remove_some(&Scenario::workload);
    removals::try_lines(best(), &Scenario::faults, is_over(),
                        [&](const auto& change) { attempts_.attempt(change, 1 + other_seeds); });
    remove_clients_and_nodes();
    if (may_lack_requests) {
      shrink_random_requests(attempts_, other_seeds);
      begin_earlier(other_seeds);
      shrink_written_requests(attempts_, other_seeds);
      cut_out_idle_times(other_seeds);
    }
    for (std::size_t line = 0; line < best().faults.size(); ++line) simplify_fault(line);
    for (std::size_t line = 0; line < best().workload.size(); ++line) halve_requests(line);
  }

  bool end_at(Time until) {
    return may_end_at(until) && attempts_.attempt([&](Scenario& s) { smaller_machines::end_at(s, until); });
  }
  void remove_what_came_too_late() {
    const Time until = round_time_after(failed_at() + failed_at().time_since_epoch() / 2);  // for other seeds
    const auto remove_faults = [&](Scenario& s) {
      std::vector<bool> matters = attempts_.trial().had_effect;
      for (std::size_t line = 0; line < matters.size(); ++line)
        if (course().beginnings.at(line) > failed_at()) matters[line] = false;
      removals::erase_faults_without_effect(s, matters);
    };
    const bool has_both = attempts_.attempt([&](Scenario& s) {
      remove_faults(s);
      if (may_end_at(until)) smaller_machines::end_at(s, until);
    });
    if (has_both) return;
    end_at(until);
    attempts_.attempt(remove_faults);
  }
  /// The final reads then come earlier, and so does a failure that they show.
  void end_soon_after_faults() {
    const Time calm = course().calm_before(failed_at());
    if (!has_finale() || calm > failed_at()) return;
    for (const Duration rest : {0ms, 500ms, 2000ms, 8000ms}) {
      const Time until = smaller_machines::end_for_finale(calm + attempts_.needed_calm() + rest);
      if (until.time_since_epoch() > best().until.time_since_epoch() / 10 * 9 || end_at(until)) return;
    }
  }

  template <class T> void remove_some(std::vector<T> Scenario::* list) {
    removals::try_parts(best(), list, is_over(), [this](const auto& change) { attempts_.attempt(change); });
  }
  void remove_stalls_and_upgrades(std::uint64_t other_seeds) {
    for (std::size_t group = 0; group < best().machines.size(); ++group) {
      attempts_.attempt([&](Scenario& s) { s.machines[group].stalls = {}; }, 1 + other_seeds);
      attempts_.attempt([&](Scenario& s) { s.machines[group].upgrades.clear(); }, other_seeds);
      for (std::size_t i = best().machines[group].upgrades.size(); i-- > 0;)
        attempts_.attempt([&](Scenario& s) { removals::erase_lines(s.machines[group].upgrades, i, i + 1); },
                          other_seeds);
      if (best().machines[group].stalls.one_in > 0) halve_stalls(group, other_seeds);
    }
  }
  void halve_stalls(std::size_t group, std::uint64_t other_seeds) {
    const ThreadStalls had = best().machines[group].stalls;
    const Duration half = (std::min(had.to, failed_at()) - had.from) / 2;
    if (half < 50ms) return;
    const Time middle = std::chrono::floor<std::chrono::milliseconds>(had.from + half);
    if (!attempts_.attempt([&](Scenario& s) { s.machines[group].stalls.to = middle; }, other_seeds))
      attempts_.attempt([&](Scenario& s) { s.machines[group].stalls.from = middle; }, other_seeds);
  }
  /// Machines with commands stay, because their commands name each other.
  void remove_clients_and_nodes() {
    if (!best().machines.empty()) return;
    removals::try_processes(best(), is_over(), [this](const Scenario& smaller) {
      attempts_.attempt([&](Scenario& s) { s = smaller; }, 2);
    });
  }

  /// Tries to cut out nine tenths of the time between two moments, or else half of it.
  bool cut_between(Time from, Time to, std::uint64_t other_seeds) {
    constexpr Duration least_gain = 20ms;
    for (const int tenths : {9, 5}) {
      const Duration length = rounded((to - from) / 10 * tenths, 2);
      if (length < std::max(least_gain, best().until.time_since_epoch() / 20)) return false;
      const Time begin = std::chrono::floor<std::chrono::milliseconds>(from + (to - from - length) / 2);
      const auto cut = [&](Scenario& s) { smaller_machines::cut_out(s, course(), begin, length); };
      if (attempts_.attempt(cut, other_seeds)) return true;
    }
    return false;
  }
  /// Moves the start of the clients towards the boot, and the faults towards the first answer.
  void begin_earlier(std::uint64_t other_seeds) {
    for (std::size_t group = 0; group < best().machines.size(); ++group)
      if (best().machines[group].workload) cut_between(Time{}, Time{best().machines[group].start}, other_seeds);
    if (smaller_machines::count_written_requests(best()) > 0 || course().disturbances.empty()) return;
    if (const auto ready = course().first_answer) cut_between(*ready, course().disturbances.front().from, other_seeds);
  }
  /// Late times go first, because the run stays the same before them.
  void cut_out_idle_times(std::uint64_t other_seeds) {
    if (smaller_machines::count_written_requests(best()) == 0) return;
    std::vector<Time> moments{Time{}};
    for (const RealCourse::Request& request : course().requests) moments.push_back(request.written.at);
    for (const auto& [from, to] : course().disturbances) moments.insert(moments.end(), {from, to});
    std::erase_if(moments, [&](Time moment) { return moment > failed_at(); });
    std::ranges::sort(moments);
    for (std::size_t i = moments.size(); i-- > 1;) cut_between(moments[i - 1], moments[i], other_seeds);
  }

  void simplify_fault(std::size_t line) {
    const auto change = [&](const auto& of_fault, std::uint64_t other_seeds = 0) {
      return attempts_.attempt([&](Scenario& s) { of_fault(s.faults[line]); }, other_seeds);
    };
    Fault had = best().faults[line];
    for (std::size_t which = 0; find_target_list(had, which); ++which)
      for (std::size_t p = find_target_list(had, which)->size(); p-- > 0;)
        change([&](Fault& f) {
          std::vector<ProcessId>& list = *find_target_list(f, which);
          if (list.size() > 1) removals::erase_lines(list, p, p + 1);
        });
    for (const int divisor : {10, 10, 2})
      change([&](Fault& f) {
        if (f.lasts && *f.lasts / divisor >= 10ms) f.lasts = rounded(*f.lasts / divisor, 1);
      });
    change([](Fault& f) { f.at = f.at >= Time{200ms} ? Time{rounded(f.at.time_since_epoch() / 2, 2)} : f.at; }, 1);
    if (!had.when) return;
    change([](Fault& f) { f.when->nth = 1; });
    change([](Fault& f) { f.when->delay = {}; });
    change([](Fault& f) { f.when->latest.reset(); });
  }
  void halve_requests(std::size_t line) {
    attempts_.attempt([&](Scenario& s) {
      Work& work = s.workload[line];
      if (work.count > 1 && work.count != work.default_count()) work.count /= 2;
    });
  }

  RealAttempts attempts_;
};

}  // namespace

Shrunk shrink_real_programs(const Scenario& scenario, const Failure& failure, const RealShrinkOptions& options) {
  return RealShrinker(scenario, failure, options).run();
}

}  // namespace faultline
