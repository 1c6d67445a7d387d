#include "machines/search/real_variation.hpp"

#include <algorithm>
#include <utility>

#include "faults/shrink.hpp"
#include "faults/shrinking/scenario_parts.hpp"
#include "faults/summary/stalls.hpp"
#include "machines/search/activity.hpp"
#include "machines/search/mpi_job.hpp"
#include "machines/search/smaller_machines.hpp"
#include "sim/core/random.hpp"
#include "sim/scenario/machines.hpp"
#include "sim/scenario/reseed.hpp"

namespace faultline {
namespace {

/// Each kind of change is drawn independently with a probability of a half or less, so that some variations differ
/// only in their seed, and most differ in one or two respects.
class RealVariation {
 public:
  RealVariation(Scenario saved, std::uint64_t number)
      : scenario_(std::move(saved)),
        draws_(Key(mix(scenario_.seed) + number, stream("variations"))),
        length_(scenario_.until.time_since_epoch()),
        allows_slow_start_(number % slow_start_period == 1) {}

  Scenario draw(const std::set<std::size_t>& missed) && {
    scenario_.seed = draws_.below(seed_limit);
    const bool has_written_requests = count_written_requests(scenario_) > 0;
    if (allows_slow_start_) wait_for_each_start(up_to(length_ + slowest_start));
    else if (has_written_requests && one_in(2)) shift(times_of_plan_and_requests(), up_to(length_));
    if (one_in(has_written_requests ? 4 : 2)) shift_plan();
    if (has_written_requests && may_prolong_stalls() && one_in(2)) prolong_stalls_under_load();
    const bool moves_triggers = one_in(2);
    for (std::size_t line = 0; line < scenario_.faults.size(); ++line) {
      Fault& fault = scenario_.faults[line];
      if (fault.when && missed.contains(line) && !one_in(4)) broaden(*fault.when);
      if (moves_triggers && !one_in(4)) move_to_other_event(fault);
    }
    if (!scenario_.faults.empty() && (moves_triggers || !missed.empty())) prolong_waits(length_ / 4);
    for (MachineGroup& group : scenario_.machines)
      if (group.stalls.one_in > 0) group.stalls.one_in = std::max(group.stalls.one_in >> draws_.below(3), 1U);
    if (one_in(4)) scenario_.until += length_;
    return std::move(scenario_);
  }

  /// Boots with another variation's seed, and uses its own from the first fault or request on.
  Scenario with_boot_seed(std::uint64_t seed) && {
    const Time first = earliest(times_of_plan_and_requests());
    if (first > Time{} && first < scenario_.until) set_reseed(scenario_, first, std::exchange(scenario_.seed, seed));
    return std::move(scenario_);
  }

  Scenario drift() && {
    const std::vector<Time*> times = times_of_plan_and_requests();
    shift(times, -up_to(largest_advance(times)));
    return std::move(scenario_);
  }

 private:
  static constexpr std::uint64_t seed_limit = 1'000'000'000;  // short enough to read in a command
  /// A shrunk run may last only milliseconds, while a change can add seconds to a program's startup. Faults that come
  /// before the startup pass without showing anything, so a fixed share of the variations allows for it.
  static constexpr Duration slowest_start = std::chrono::seconds(10);
  static constexpr std::uint64_t slow_start_period = 4;
  static constexpr Duration least_reach = std::chrono::seconds(1);        // of the other shifts
  static constexpr Duration finest_scale = std::chrono::milliseconds(1);  // the default latency, and the cost of a sync
  static constexpr std::uint64_t most_events = 8;                         // that a trigger skips, as in the fuzzer
  static constexpr int restored_requests = 50;  // per client; about one stall in 50 hits a given race

  bool one_in(std::uint64_t n) { return draws_.below(n) == 0; }
  Duration up_to(Duration most) {
    const auto drawn = draws_.below(static_cast<std::uint64_t>(most.count()) + 1);
    return rounded(Duration{static_cast<std::int64_t>(drawn)}, 3);
  }
  /// Every order of magnitude is equally likely, because the size of the program's own shift is unknown.
  Duration at_any_scale(Duration most) {
    std::vector<Duration> scales{most};
    while (scales.back() / 4 >= finest_scale) scales.push_back(scales.back() / 4);
    return up_to(scales[draws_.below(scales.size())]);
  }
  /// A changed trigger may have to wait longer for its event.
  void prolong_waits(Duration extra) {
    for (Fault& fault : scenario_.faults)
      if (fault.when && fault.when->latest) *fault.when->latest += extra;
    postpone_finale(extra);
  }
  /// The final-read phase is the last fifth of a run.
  void postpone_finale(Duration delay) { scenario_.until += delay + delay / 4; }

  /// The times of faults, stalls and upgrades. A trigger or stall that is active from the start stays so.
  std::vector<Time*> times_of_plan() {
    std::vector<Time*> times;
    if (scenario_.finish_from > Time{}) times.push_back(&*scenario_.finish_from);
    for (Fault& fault : scenario_.faults) {
      if (!fault.when || fault.at > Time{}) times.push_back(&fault.at);
      for (auto* trigger : {&fault.when, &fault.until})
        if (*trigger && (*trigger)->latest) times.push_back(&*(*trigger)->latest);
    }
    for (MachineGroup& group : scenario_.machines) {
      for (MachineUpgrade& upgrade : group.upgrades) times.push_back(&upgrade.at);
      if (group.stalls.from > Time{}) times.push_back(&group.stalls.from);
      if (group.stalls.to < Time::max()) times.push_back(&group.stalls.to);
    }
    return times;
  }

  std::vector<Time*> times_of_plan_and_requests() {
    std::vector<Time*> times = times_of_plan();
    for (MachineGroup& group : scenario_.machines)
      if (group.workload && group.workload->requests)
        for (MachineWorkload::Request& request : *group.workload->requests) times.push_back(&request.at);
    return times;
  }
  Duration reach() const { return std::max(length_, least_reach); }
  /// The programs keep at least half of the time that they had for their startup.
  Duration largest_advance(const std::vector<Time*>& times) const { return earliest(times).time_since_epoch() / 2; }
  Time earliest(const std::vector<Time*>& times) const {
    Time first = scenario_.until;
    for (const Time* time : times) first = std::min(first, *time);
    return first;
  }
  /// All times move equally, so that the order and the overlaps of faults stay.
  void shift(const std::vector<Time*>& times, Duration delay) {
    for (Time* time : times) *time += delay;
    if (delay > Duration{}) postpone_finale(delay);
  }
  void shift_plan() {
    const std::vector<Time*> times = times_of_plan();
    shift(times, one_in(4) ? -at_any_scale(largest_advance(times)) : at_any_scale(reach()));
  }
  /// Inserts `delay` at the beginning, and after each kill or crash, because a restart is slower too.
  void wait_for_each_start(Duration delay) {
    std::set<Time> restarts;
    for (const Fault& fault : scenario_.faults)
      if (std::holds_alternative<CrashFault>(fault.what) && fault.lasts) restarts.insert(fault.at + *fault.lasts);
    const bool spreads_plan = one_in(2);  // the bug may instead need a fault during the recovery
    for (Time* time : times_of_plan_and_requests())
      *time += delay * (1 + (spreads_plan ? std::distance(restarts.begin(), restarts.lower_bound(*time)) : 0));
    postpone_finale(delay * (1 + (spreads_plan ? std::ssize(restarts) : 1)));
  }

  /// A final command or a client program may check the effects of exactly the saved requests.
  bool may_prolong_stalls() const {
    return has_stalls(scenario_) && std::ranges::none_of(scenario_.machines, may_run_final_check);
  }
  /// Shrinking leaves a race only one opportunity, which a random stall rarely hits. This restores random requests of
  /// the same functions, and stalls threads for as long as they last.
  void prolong_stalls_under_load() {
    Duration load{};
    for (MachineGroup& group : scenario_.machines) {
      if (!group.workload || !group.workload->requests || group.workload->requests->empty()) continue;
      MachineWorkload& workload = *group.workload;
      workload.mix.clear();
      for (const MachineWorkload::Request& request : *workload.requests) workload.mix[request.function] = 1;
      workload.requests.reset();
      workload.most_requests = restored_requests;
      load = std::max(load, workload.think * restored_requests);
    }
    for (MachineGroup& group : scenario_.machines)
      if (group.stalls.to < Time::max()) group.stalls.to += load;
    postpone_finale(load);
  }

  void wait_for_packet(FaultTrigger& trigger) {
    trigger.event = one_in(2) ? TriggerEvent::Sends : TriggerEvent::Receives;
    trigger.what = scenario_.machines.empty() ? "" : packet_of_stream;
  }
  static bool follows_other_fault(const FaultTrigger& trigger) {
    return trigger.event == TriggerEvent::Begins || trigger.event == TriggerEvent::Ends;
  }
  /// A fix may remove the awaited event, such as a truncation, but the program still sends packets and writes files.
  void broaden(FaultTrigger& trigger) {
    if (follows_other_fault(trigger)) return;
    trigger.text.resize(trigger.event == TriggerEvent::Syscall ? std::min(trigger.text.find(' '), trigger.text.size())
                                                               : 0);
    trigger.nth = 1 + draws_.below(trigger.nth);
    if (is_held_event(trigger.event)) return;  // any call to the same service, or that syscall on any file
    if (one_in(2)) wait_for_packet(trigger);
    else if (is_file_change(trigger.event) && !one_in(4)) trigger.event = TriggerEvent::Writes;
  }

  /// A fault with a fixed time waits for a packet of its target instead. A random time would rarely fall between two
  /// particular packets, such as a read and the write that depends on it.
  void move_to_other_event(Fault& fault) {
    if (!fault.lasts && scenario_.faults.size() > 1) return;  // it might overtake its own "restart" or "heal"
    if (!fault.when) {
      fault.when.emplace().latest = fault.at;
      if (const auto* targets = find_target_list(fault, 0)) fault.when->process = *targets;
      wait_for_packet(*fault.when);
    }
    FaultTrigger& trigger = *fault.when;
    if (follows_other_fault(trigger)) return;
    const std::uint64_t skipped = draws_.below(1 + draws_.below(most_events));
    trigger.nth = trigger.nth > skipped && one_in(2) ? trigger.nth - skipped : trigger.nth + skipped;
    if (one_in(2) && !is_held_event(trigger.event)) trigger.delay = trigger.delay / 2 + up_to(trigger.delay);
  }

  Scenario scenario_;
  Draws draws_;
  const Duration length_;  // of the saved run
  const bool allows_slow_start_;
};

}  // namespace

Scenario with_timing_drift(const Scenario& saved, std::uint64_t number) { return RealVariation(saved, number).drift(); }

Scenario vary_real_run(const Scenario& saved, std::uint64_t number, const std::set<std::size_t>& missed) {
  if (has_mpi_job(saved)) return vary_job_run(saved, number);
  // The boot can decide a bug, such as by electing the leader, so only a long search shares boots between variations.
  constexpr std::uint64_t own_boots = 64, runs_per_boot = 8;
  Scenario varied = RealVariation(saved, number).draw(missed);
  if (number < own_boots || saved.machines.empty()) return varied;
  const std::uint64_t boot_seed = RealVariation(saved, number - number % runs_per_boot).draw(missed).seed;
  return RealVariation(std::move(varied), number).with_boot_seed(boot_seed);
}

}  // namespace faultline
