#include "faults/aimer.hpp"

#include <algorithm>

#include "check/judge.hpp"
#include "faults/generator.hpp"
#include "faults/services.hpp"
#include "sim/scenario/deploy.hpp"

namespace faultline {
namespace {

/// Most bugs need three processes, and few need more than five. A stack gets more if it tolerates no fault otherwise.
Scenario small_scenario(const Algorithm& algorithm, std::uint64_t seed, const GenerateOptions& options) {
  constexpr std::array<std::uint32_t, 8> counts{2, 3, 3, 3, 3, 4, 5, 5};
  GenerateOptions few = options;
  few.most = counts[Draws(Key(seed, stream("few"))).below(counts.size())];
  few.fewest = few.most;
  Scenario s = random_scenario(algorithm, seed, few);
  const auto stack = deploy(s).main();
  const Layer& root = stack->root();
  const bool needs_more = is_for_liars(root)
                              ? liars_tolerated_by(root, few.most) == 0 || few.most < 4
                              : tolerated_by(root, std::max(few.most, 3u)) == 0 && tolerated_by(root, options.most) > 0;
  return needs_more ? random_scenario(algorithm, seed, options) : s;
}

Chaos chaos_of(const Layer& root, const GenerateOptions& options) {
  return options.custom ? Chaos{options.custom->late, options.custom->lost, true} : allowed_in(root);
}

}  // namespace

Scenario aimed_scenario(const FuzzTarget& target, const Recipe& recipe, GenerateOptions options) {
  options.aimed = true;
  const AimedRecipe& aimed = *recipe.aimed;
  Scenario s;
  if (target.scenario) s = with_random_faults(*target.scenario, recipe.seed, options);
  else if (aimed.is_calm) s = small_scenario(*target.algorithm, recipe.seed, options);
  else s = random_scenario(*target.algorithm, recipe.seed, options);
  if (!aimed.is_calm && aimed.aims.empty()) return s;
  Aimer aimer(s, target.scenario ? &*target.scenario : nullptr, options);
  if (aimed.is_calm) aimer.calm_down();
  for (const FaultAim& aim : aimed.aims) aimer.apply(aim);
  return s;
}

Aimer::Aimer(Scenario& s, const Scenario* given, const GenerateOptions& options)
    : s_(s),
      given_(given),
      options_(options),
      deployment_(deploy(s)),
      algorithms_(algorithms_of(deployment_.main()->root())),
      processes_(std::min(s.processes.members(), s.processes.count - count_services(deployment_, s.processes.count))),
      chaos_(chaos_of(deployment_.main()->root(), options)),
      may_restart_(options.custom ? options.custom->restarts : may_recover(deployment_.main()->root())),
      slowest_timer_(std::max<Duration>(slowest_timer(*deployment_.main()), std::chrono::milliseconds(10))) {}

ProcessId Aimer::other_than(ProcessId p) {
  if (index(p) >= processes_ || processes_ == 1) return any_process();
  return ProcessId{static_cast<std::uint32_t>((index(p) + 1 + below(processes_ - 1)) % processes_)};
}

std::vector<ProcessId> Aimer::some_processes(std::uint64_t count) {
  std::vector<ProcessId> some;
  for (std::uint32_t p = 0; p < processes_; ++p)
    if (below(processes_ - p) < count - some.size()) some.push_back(ProcessId{p});
  return some;
}

/// The faults of the user stay, and so do those that make processes liars, keep twins apart or break an assumption.
bool Aimer::is_fixed(const Fault& fault) const {
  if (std::holds_alternative<LieFault>(fault.what) || deployment_.has_twins() || options_.without) return true;
  return given_ && std::ranges::count(given_->faults, fault) > 0;
}

void Aimer::calm_down() {
  std::erase_if(s_.faults, [&](const Fault& fault) { return !is_fixed(fault); });
  if (given_ || options_.without || !chaos_.late || !has(Habit::TameNetwork, 50)) return;
  draws_ = Draws(Key(s_.seed, stream("calm")));
  const Duration longest = slowest_timer_ / (16 << below(4));
  s_.network = {};
  s_.network.base.latency = Distribution{Uniform{longest / 4, longest}, {}, {}};
}

void Aimer::apply(const FaultAim& aim) {
  draws_ = Draws(Key(aim.seed, stream("aim")));
  moment_ = aim.moment;
  take_scale(aim.scale);
  events_ = aim.events;
  std::erase_if(events_, [&](const EventClass& event) {  // of another stack
    const auto sends = [&](const Algorithm* a) { return std::ranges::count(a->messages, event.type, &Type::id) > 0; };
    const auto sets = [&](const Algorithm* a) { return std::ranges::count(a->timers, event.type, &Type::id) > 0; };
    if (event.event == TriggerEvent::Timer) return std::ranges::none_of(algorithms_, sets);
    return has_peer(event.event) && std::ranges::none_of(algorithms_, sends);
  });
  const bool is_step = moment_.process != nobody;
  if (!is_step && given_) moment_.at = Time{aim.scale.ready.time_since_epoch() / 2 * static_cast<int>(below(3))};
  last_ = moment_.at + (is_step ? unit_ * (1 << below(3)) : unit_ * static_cast<int>(3 + below(6)));

  const Time kept = s_.until;
  const auto choice = is_step ? below(100) : 100;
  const bool may_ask = !given_ && !algorithms_.front()->port->request_infos.empty();
  const bool is_small = choice < 20;
  if (is_small && choice < 8 && may_ask) add_probes();
  else if (is_small && moment_.fault > 0 && one_in(5)) end_fault_in_force();
  else if (is_small) {
    hit_moment();
    if (may_ask && one_in(2)) add_probes();
  } else {
    begin_anew();
    if (may_ask) add_requests();
  }
  choose_end(is_small ? kept : Time{});
  std::ranges::stable_sort(s_.faults, {}, &Fault::at);
}

/// Replaces the future of the run.
void Aimer::begin_anew() {
  const bool is_step = moment_.process != nobody;
  if (moment_.fault > 0 && one_in(4)) end_fault_in_force();
  remove_later_faults();
  if (!given_ && algorithms_.front()->port->usage == Usage::Sequential && (!is_step || one_in(2)))
    std::erase_if(s_.workload, [&](const Work& work) { return work.first() > moment_.at; });
  if (is_step && !one_in(6)) hit_moment();
  for (auto n = below(3) + !is_step; n > 0; --n) add_rule();
  if (below(100) < (is_step ? 35 : 60)) add_leader_faults();
  for (auto n = below(is_step ? 2 : 4); n > 0; --n)
    add_timed_fault(moment_.at + any_scale(last_ - moment_.at, is_step ? 3 : 1));
  if (may_restart_ && has(Habit::Restarts, 25)) add_restarts();
  if (one_in(8)) crash_for_good({});
  if (has(Habit::Stragglers, 20)) add_stragglers();
}

/// The parameters of a stack tell its time scale. A program hides its timers, so only its runs tell that.
void Aimer::take_scale(const TimeScale& scale) {
  unit_ = slowest_timer_;
  if (given_) {
    const Duration run = given_->until.time_since_epoch();
    unit_ = std::max({std::min(unit_, run / 10), scale.timer, scale.first_answer, Duration(1000)});
  }
  latency_ = scale.latency > Duration{} ? std::min(scale.latency, unit_) : unit_ / 64;
}

/// A process may lose its last messages only because it crashes. So such a crash stays if the losses have begun.
void Aimer::remove_later_faults() {
  std::vector<Time> losses_end;
  for (const Fault& fault : s_.faults)
    if (fault.at <= moment_.at && fault.lasts && std::holds_alternative<LinkFault>(fault.what))
      losses_end.push_back(fault.at + *fault.lasts);
  std::erase_if(s_.faults, [&](const Fault& fault) {
    const bool is_needed = std::holds_alternative<CrashFault>(fault.what) && std::ranges::count(losses_end, fault.at);
    return fault.at > moment_.at && !is_needed && !is_fixed(fault);
  });
  for (Fault& fault : s_.faults)
    if (fault.when && fault.at <= moment_.at && !is_fixed(fault))
      fault.when->latest = std::min(fault.when->latest.value_or(moment_.at), moment_.at);
}

/// Held messages arrive at the moment, a cut heals, or a process comes back.
void Aimer::end_fault_in_force() {
  Fault& fault = s_.faults.at(moment_.fault - 1);
  if (!fault.lasts || is_fixed(fault) || std::holds_alternative<LinkFault>(fault.what)) return;
  const Duration age = moment_.at - moment_.fault_began;
  fault.lasts = age + (one_in(3) ? last_ - moment_.at + part_of(unit_) : draw_delay() + Duration(1));
}

/// Some runs end with a calm phase, in which liveness can be judged. The others end soon after their faults begin.
void Aimer::choose_end(Time kept) {
  Time calm = last_;
  for (const Fault& fault : s_.faults)
    if (!is_fixed(fault))
      calm = std::max(calm, latest_beginning(fault, std::max(s_.until, last_)) + fault.lasts.value_or(Duration{}));
  const bool ends_calmly = one_in(2);
  if (given_) {
    const Duration run = given_->until.time_since_epoch();
    s_.until = std::max(given_->until, ends_calmly ? calm + std::max(run / 4 * 3, 4 * unit_) : last_ + unit_);
  } else if (ends_calmly) s_.until = std::max(Time{20 * unit_}, calm + 12 * unit_);
  else s_.until = std::max(last_ + unit_, std::min(kept, calm));
  for (const Fault& fault : s_.faults) s_.until = std::max(s_.until, fault.at);
  for (const Work& work : s_.workload) s_.until = std::max(s_.until, work.first());
}

}  // namespace faultline
