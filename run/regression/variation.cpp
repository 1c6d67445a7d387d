#include "run/regression/variation.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "faults/shrinking/scenario_parts.hpp"
#include "faults/shrinking/shrink.hpp"
#include "faults/summary/stalls.hpp"
#include "faults/target.hpp"
#include "sim/core/random.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/reseed.hpp"

namespace faultline {
namespace {

/// People change timeouts by round factors, so these come first, the roundest at the front.
std::vector<std::int64_t> round_percents() {
  std::vector<std::int64_t> all{200, 50, 150, 300, 400, 500, 1000, 25, 20, 10, 250, 75};
  for (const auto& [step, last] : {std::pair{20, 400}, {100, 900}, {25, 200}, {10, 400}})
    for (std::int64_t percent = step; percent <= last; percent += step)
      if (percent != 100 && !std::ranges::contains(all, percent)) all.push_back(percent);
  return all;
}

Duration percent_of(Duration whole, std::int64_t percent) {
  return whole / 100 * percent + whole % 100 * percent / 100;
}

/// Heavy tails and measured tables stay as they are, within the scaled bounds.
void scale_distribution(Distribution& distribution, std::int64_t percent) {
  const auto scale = [&](auto&... durations) { ((durations = percent_of(durations, percent)), ...); };
  auto* const shape = &distribution.shape;
  if (auto* constant = std::get_if<Constant>(shape)) scale(constant->value);
  else if (auto* uniform = std::get_if<Uniform>(shape)) scale(uniform->low, uniform->high);
  else if (auto* exponential = std::get_if<Exponential>(shape)) scale(exponential->mean);
  else if (auto* normal = std::get_if<Normal>(shape)) scale(normal->mean, normal->deviation);
  else if (auto* log_normal = std::get_if<LogNormal>(shape)) scale(log_normal->median);
  scale(distribution.minimum);
  if (distribution.maximum) scale(*distribution.maximum);
}

/// Each kind of change is drawn independently with a probability of a half or less, so that some variations differ
/// only in their seed, and most differ in one or two respects.
class SavedRunVariation {
 public:
  SavedRunVariation(Scenario saved, std::uint64_t number)
      : scenario_(std::move(saved)),
        draws_(Key(mix(scenario_.seed) + number, stream("variations"))),
        length_(scenario_.until.time_since_epoch()),
        target_(describe_target(scenario_)),
        number_(number) {}

  Scenario draw(const std::set<std::size_t>& missed) && {
    const bool follows_timeouts = number_ % period == 3;
    static const std::vector<std::int64_t> percents = round_percents();
    if (follows_timeouts && number_ / period < percents.size() && length_ <= longest_varied_run) {
      scale(percents[number_ / period]);
      if (target_.declares_protocol) scale_latency(percents[number_ / period]);
      return std::move(scenario_);
    }
    scenario_.seed = draws_.below(seed_limit);
    if (length_ > longest_varied_run) return std::move(scenario_);
    const bool has_written_requests = count_written_requests(scenario_) + scenario_.workload.size() > 0;
    if (number_ % period == 1) wait_for_each_start(up_to(length_ + slowest_start));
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
    if (one_in(4)) stretch_one_gap();
    if (follows_timeouts || one_in(4)) scale(any_percent());
    for (Fault& fault : scenario_.faults)
      if (one_in(4)) move_to_other_message(fault);
    if (!target_.can_branch && one_in(2)) add_jitter();  // runs that share a boot need the same network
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
  static constexpr std::uint64_t period = 4;
  static constexpr Duration least_reach = std::chrono::seconds(1);        // of the other shifts
  static constexpr Duration finest_scale = std::chrono::milliseconds(1);  // the default latency, and the cost of a sync
  static constexpr std::uint64_t most_events = 8;                         // that a trigger skips, as in the fuzzer
  static constexpr int restored_requests = 50;  // per client; about one stall in 50 hits a given race

  bool one_in(std::uint64_t n) { return draws_.below(n) == 0; }
  Duration up_to(Duration most) {
    const auto drawn = draws_.below(static_cast<std::uint64_t>(most.count()) + 1);
    return faultline::rounded(Duration{static_cast<std::int64_t>(drawn)}, 3);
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

  /// The times of faults, stalls and upgrades. Whatever is active from the start stays so.
  std::vector<Time*> times_of_plan() {
    std::vector<Time*> times;
    if (scenario_.finish_from > Time{}) times.push_back(&*scenario_.finish_from);
    for (Fault& fault : scenario_.faults) {
      if (fault.at > Time{}) times.push_back(&fault.at);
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
    for (Work& work : scenario_.workload) times.push_back(&work.first());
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
    if (delay <= Duration{}) return;
    prolong_first_faults(delay);
    postpone_finale(delay);
  }
  void prolong_first_faults(Duration delay) {
    for (Fault& fault : scenario_.faults)
      if (fault.at == Time{} && !fault.when && fault.lasts && *fault.lasts < length_) *fault.lasts += delay;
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
    prolong_first_faults(delay);
    postpone_finale(delay * (1 + (spreads_plan ? std::ssize(restarts) : 1)));
  }

  /// Applies a monotonic function to the beginnings and ends of all faults and requests, so that their order stays.
  void map_times(const std::function<Time(Time)>& map) {
    for (Fault& fault : scenario_.faults) {
      const auto map_length = [&](Duration& length) {
        if (length > Duration{} && length <= longest_varied_run)
          length = std::max(map(fault.at + length) - map(fault.at), Duration{1});
      };
      if (fault.lasts) map_length(*fault.lasts);
      for (auto* trigger : {&fault.when, &fault.until})
        if (*trigger) map_length((*trigger)->delay);
    }
    for (Time* time : times_of_plan_and_requests()) *time = map(*time);
    for (ScenarioReseed& reseed : scenario_.reseeds) reseed.at = map(reseed.at);
  }
  /// From a quarter to four times, and more often slower than faster.
  std::int64_t any_percent() {
    const auto percent = static_cast<std::int64_t>(100 + draws_.below(one_in(2) ? 100 : 300));
    return one_in(3) ? 10'000 / percent : percent;
  }
  /// Follows a change of timeouts. The run never becomes shorter, because the time for a recovery may be the same.
  void scale(std::int64_t percent) {
    const auto scaled = [&](Time time) { return Time{percent_of(time.time_since_epoch(), percent)}; };
    map_times(scaled);
    for (Work& work : scenario_.workload) {
      scale_distribution(work.every, percent);
      if (work.think) scale_distribution(*work.think, percent);
    }
    scenario_.until = std::max(scenario_.until, scaled(scenario_.until));
  }
  Distribution base_latency() const {
    return scenario_.network.base.latency.value_or(Distribution{Constant{finest_scale}, {}, {}});
  }
  /// The steps of a protocol take no time, so a fault that falls between two messages then does so again.
  void scale_latency(std::int64_t percent) {
    scenario_.network.base.latency = base_latency();
    scale_distribution(*scenario_.network.base.latency, percent);
    scale_distribution(scenario_.network.loopback, percent);
  }
  /// Follows a change that slows down only one phase, such as an election.
  void stretch_one_gap() {
    const std::vector<Time*> times = times_of_plan_and_requests();
    if (times.empty()) return;
    const Time from = *times[draws_.below(times.size())];
    const Duration delay = at_any_scale(reach());
    map_times([&](Time time) { return time > from ? time + delay : time; });
    postpone_finale(delay);
  }

  /// With a constant latency, no seed changes the order of messages. A protocol may rely on the latency as a bound.
  void add_jitter() {
    constexpr std::uint64_t most_doublings = 7;
    LinkModel& link = scenario_.network.base;
    const Distribution latency = base_latency();
    const auto* constant = std::get_if<Constant>(&latency.shape);
    if (constant == nullptr || link.reordering) return;
    const std::int64_t factor = target_.declares_protocol ? 1 : std::int64_t{1} << draws_.below(most_doublings);
    link.latency = Distribution{Uniform{constant->value / 10, constant->value * factor}, {}, {}};
    link.fifo = true;
  }
  /// After a change, the message that a fault drops or holds may have another position.
  void move_to_other_message(Fault& fault) {
    const auto move = [&](auto& what) {
      if constexpr (requires { what.first, what.count; })
        what.first = std::max<std::uint64_t>(what.first, 3) - 2 + draws_.below(5);
    };
    std::visit(move, fault.what);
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
    trigger.what = target_.data_message;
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
  const TargetDescription& target_;
  const std::uint64_t number_;
};

}  // namespace

Scenario with_timing_drift(const Scenario& saved, std::uint64_t number) {
  return SavedRunVariation(saved, number).drift();
}

Scenario vary_saved_run(const Scenario& saved, std::uint64_t number, const std::set<std::size_t>& missed) {
  // The boot can decide a bug, such as by electing the leader, so only a long search shares boots between variations.
  constexpr std::uint64_t own_boots = 64, runs_per_boot = 8;
  Scenario varied = SavedRunVariation(saved, number).draw(missed);
  if (number < own_boots || !describe_target(saved).can_branch) return varied;
  const std::uint64_t boot_seed = SavedRunVariation(saved, number - number % runs_per_boot).draw(missed).seed;
  return SavedRunVariation(std::move(varied), number).with_boot_seed(boot_seed);
}

}  // namespace faultline
