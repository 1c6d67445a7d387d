#include "faults/aimer.hpp"

#include <algorithm>

#include "check/judge.hpp"
#include "faults/generator.hpp"
#include "faults/services.hpp"
#include "sim/scenario/deploy.hpp"

namespace faultline {
namespace {

/// So that no multiple of a unit overflows.
constexpr Duration longest_unit = longest_duration / 100;

Chaos chaos_of(const Layer& root, const GenerateOptions& options) {
  return options.custom ? Chaos{options.custom->late, options.custom->lost, true} : allowed_in(root);
}

bool has_leader_hook(const Layer& root) {
  return std::ranges::any_of(algorithms_of(root), [](const Algorithm* algorithm) { return algorithm->hooks.leader; });
}

/// Most bugs need three processes, and few need more than five. A stack gets more if it tolerates no fault otherwise.
Scenario small_scenario(const Algorithm& algorithm, std::uint64_t seed, const GenerateOptions& options) {
  constexpr std::array<std::uint32_t, 8> counts{2, 3, 3, 3, 3, 4, 4, 5};
  GenerateOptions few = options;
  few.most = counts[Draws(Key(seed, stream("few"))).below(counts.size())];
  few.fewest = few.most;
  Scenario s = random_scenario(algorithm, seed, few);
  const auto stack = deploy(s).main();
  const Layer& root = stack->root();
  const bool needs_more = is_for_liars(root)
                              ? liars_tolerated_by(root, few.most) == 0 || few.most < 4
                              : tolerated_by(root, std::max(few.most, 3u)) == 0 && tolerated_by(root, options.most) > 0;
  if (needs_more) return random_scenario(algorithm, seed, options);
  const Chaos chaos = chaos_of(root, options);
  // If crashes are the only faults, each one takes a process away. Without a leader, a store may have spare processes.
  const bool profits =
      (!chaos.late && !chaos.lost) || (root.algorithm->port->usage == Usage::Sequential && !has_leader_hook(root));
  if (!profits || few.most > 3 || seed % 3 == 0) return s;
  few.most += 2;
  few.fewest = few.most;
  return random_scenario(algorithm, seed, few);
}

/// Does the network lose messages until the end of the run, although the stack needs a time after which it is reliable?
/// Such a run says little about liveness.
bool never_settles(const Scenario& s, const Layer& root) {
  const LinkModel& links = s.network.base;
  return (links.loss.value_or(0) > 0 || links.burst) && allowed_in(root).ends;
}

}  // namespace

Scenario aimed_scenario(const FuzzTarget& target, const Recipe& recipe, GenerateOptions options) {
  options.aimed = true;
  const AimedRecipe& aimed = *recipe.aimed;
  Scenario s;
  if (target.scenario) s = with_random_faults(*target.scenario, recipe.seed, options);
  else if (aimed.is_calm) s = small_scenario(*target.algorithm, recipe.seed, options);
  else s = random_scenario(*target.algorithm, recipe.seed, options);
  if (!aimed.is_calm && aimed.aims.empty() && !aimed.insists) return s;
  Aimer aimer(s, target, options);
  if (aimed.is_calm) aimer.calm_down();
  for (const FaultAim& aim : aimed.aims) aimer.apply(aim);
  if (aimed.insists) aimer.insist();
  return s;
}

Aimer::Aimer(Scenario& s, const FuzzTarget& target, const GenerateOptions& options)
    : s_(s),
      given_(target.scenario ? &*target.scenario : nullptr),
      may_change_workload_(!given_ || target.may_change_workload),
      options_(options),
      deployment_(deploy(s)),
      algorithms_(algorithms_of(deployment_.main()->root())),
      processes_(std::min(s.processes.members(), s.processes.count - count_services(deployment_, s.processes.count))),
      chaos_(chaos_of(deployment_.main()->root(), options)),
      has_leader_(has_leader_hook(deployment_.main()->root())),
      is_for_liars_(is_for_liars(deployment_.main()->root())),
      may_restart_(options.custom ? options.custom->restarts : may_recover(deployment_.main()->root())),
      slowest_timer_(std::max<Duration>(slowest_timer(*deployment_.main()), std::chrono::milliseconds(10))) {
  // The faults of the user stay, and so do those that make processes liars, keep twins apart or break an assumption.
  for (const Fault& fault : s.faults)
    if (is_given(fault) || std::holds_alternative<LieFault>(fault.what) || deployment_.has_twins() || options.without)
      fixed_.push_back(fault);
}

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

bool Aimer::has(Habit habit) const {
  constexpr std::array<std::uint64_t, 7> percent{50, 20, 25, 35, 45, 65, 25};  // in the order of Habit
  const auto number = static_cast<std::size_t>(habit);
  return Draws(Key(s_.seed, stream("habit")).of(number)).below(100) < percent.at(number);
}

bool Aimer::is_given(const Fault& fault) const { return given_ && std::ranges::count(given_->faults, fault) > 0; }
bool Aimer::is_fixed(const Fault& fault) const { return std::ranges::count(fixed_, fault) > 0; }
bool Aimer::may_ask() const { return may_change_workload_ && !algorithms_.front()->port->request_infos.empty(); }

bool Aimer::is_service() const {
  const PortInfo& port = *algorithms_.front()->port;
  return port.usage == Usage::Sequential && std::ranges::any_of(port.request_infos, &RequestInfo::has_payload);
}

void Aimer::calm_down() {
  std::erase_if(s_.faults, [&](const Fault& fault) { return !is_fixed(fault); });
  for (Fault& fault : s_.faults) {  // the time of a lie was drawn for the faults that are gone
    if (is_given(fault) || !std::holds_alternative<LieFault>(fault.what) || !has(Habit::Episodes)) continue;
    fault.at = {};
    fault.lasts.reset();
    fixed_.push_back(fault);
  }
  if (given_ || options_.without || !chaos_.late || !(has(Habit::TameNetwork) || has(Habit::Episodes))) return;
  draws_ = Draws(Key(s_.seed, stream("calm")));
  const Duration longest = slowest_timer_ / (has(Habit::Episodes) ? 32 << below(3) : 16 << below(4));
  calm_latency_ = longest * 5 / 8;
  s_.network = {};
  s_.network.base.latency = Distribution{Uniform{longest / 4, longest}, {}, {}};
}

void Aimer::apply(const FaultAim& aim) {
  draws_ = Draws(Key(aim.seed, stream("aim")));
  moment_ = aim.moment;
  take_scale(aim.scale);
  take_events(aim.events);
  const bool is_step = moment_.process != nobody;
  if (!is_step && given_) moment_.at = Time{aim.scale.ready.time_since_epoch() / 2 * static_cast<int>(below(3))};
  last_ = moment_.at + unit_ * (is_step ? 1 << below(3) : static_cast<int>(3 + below(6)));
  if (given_ && unit_ > given_->until.time_since_epoch() / 8)  // the run would become many times as long as it was
    last_ = moment_.at + (last_ - moment_.at) / 3;
  const bool keeps_future = is_step && one_in(5);
  if (keeps_future) change_little();
  else begin_anew();
  choose_end(keeps_future ? s_.until : Time{});
  keep_limit_of_time();
  std::ranges::stable_sort(s_.faults, {}, &Fault::at);
}

void Aimer::insist() {
  if (algorithms_.front()->port->usage != Usage::Sequential) return;
  // The judge misses nothing in the last fifth of a run, so a long run needs much more time.
  const Duration unit = std::max(std::min(slowest_timer_, longest_unit), s_.until.time_since_epoch() / 128);
  std::vector<Work> again;
  for (auto work = s_.workload.rbegin(); work != s_.workload.rend(); ++work) {
    if (std::ranges::count(again, work->by, &Work::by) > 0) continue;
    // The requests of a user may have an order, such as Acquire and Release. A series of commands has none.
    if (!may_change_workload_ && (!is_service() || work->at || work->count < 2)) continue;
    Work& last = again.emplace_back(*work);
    last.at.reset();
    last.start = s_.until;
    last.every = Work{}.every;
    last.think = Distribution{Constant{unit}, {}, {}};
    last.count = 64;
  }
  if (again.empty()) return;
  s_.workload.insert(s_.workload.end(), again.begin(), again.end());
  s_.until += 64 * unit;
  keep_limit_of_time();
}

/// A scenario with longer times could not be read again.
void Aimer::keep_limit_of_time() {
  s_.until = std::min(s_.until, Time{longest_duration});
  std::erase_if(s_.faults, [&](const Fault& fault) { return fault.at > s_.until && !is_fixed(fault); });
  if (s_.until == Time{longest_duration})
    std::erase_if(s_.workload, [&](const Work& work) { return work.first() > s_.until; });
  for (Fault& fault : s_.faults) {
    if (fault.lasts > longest_duration) fault.lasts = longest_duration;
    if (fault.when && fault.when->latest > Time{longest_duration}) fault.when->latest = s_.until;
  }
}

/// Leaves out the events of other stacks.
void Aimer::take_events(const std::vector<EventClass>& events) {
  events_.clear();
  for (const EventClass& event : events) {
    const bool is_timer = event.event == TriggerEvent::Timer;
    const auto has_type = [&](const Algorithm* algorithm) {
      return std::ranges::count(is_timer ? algorithm->timers : algorithm->messages, event.type, &Type::id) > 0;
    };
    if ((!is_timer && !has_peer(event.event)) || std::ranges::any_of(algorithms_, has_type)) events_.push_back(event);
  }
}

/// Adds a few requests or one fault, or moves the end of a fault.
void Aimer::change_little() {
  if (may_ask() && below(5) < 2) return add_probes();
  if (moment_.fault > 0 && one_in(5)) return end_fault_in_force();
  hit_moment();
  if (may_ask() && one_in(2)) add_probes();
}

/// Replaces the future of the run.
void Aimer::begin_anew() {
  const bool is_step = moment_.process != nobody;
  if (moment_.fault > 0 && one_in(4)) end_fault_in_force();
  remove_later_faults();
  if (may_change_workload_ && algorithms_.front()->port->usage == Usage::Sequential && (!is_step || one_in(2)))
    std::erase_if(s_.workload, [&](const Work& work) { return work.first() > moment_.at || (given_ && !is_step); });
  if (is_step && !one_in(6)) hit_moment();
  const bool has_episodes = wants_episodes();
  if (has_episodes) add_episodes();
  else add_single_faults();
  if (!chaos_.late && !chaos_.lost && one_in(2)) add_crash_chain();
  if (one_in(8)) crash_for_good({});
  if (has(Habit::Stragglers)) add_stragglers();
  if (may_ask() && !has_episodes) add_requests();
  if (one_in(3)) add_aftermath();
}

void Aimer::add_single_faults() {
  const bool is_step = moment_.process != nobody;
  for (auto n = below(3) + (is_step ? 0 : 1); n > 0; --n) add_rule();
  if (below(100) < (is_step ? 35 : 60)) add_leader_faults();
  for (auto n = below(is_step ? 2 : 4); n > 0; --n)
    add_timed_fault(moment_.at + any_scale(last_ - moment_.at, is_step ? 3 : 1));
  if (may_restart_ && has(Habit::Restarts)) add_restarts(moment_.at, last_);
}

/// The parameters of a stack tell its time scale. A program hides its timers, so only its runs tell that.
void Aimer::take_scale(const TimeScale& scale) {
  unit_ = slowest_timer_;
  if (given_) {
    const Duration run = given_->until.time_since_epoch();
    unit_ = std::max({std::min(unit_, run / 20), std::min(scale.timer, run / 2), scale.first_answer, Duration(1000)});
  }
  unit_ = std::min(unit_, longest_unit);
  latency_ = scale.latency > Duration{}   ? std::min(scale.latency, unit_)
             : calm_latency_ > Duration{} ? calm_latency_
                                          : unit_ / 64;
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
    if (!is_given(fault))
      calm = std::max(calm, latest_beginning(fault, std::max(s_.until, last_)) + fault.lasts.value_or(Duration{}));
  const Layer& root = deployment_.main()->root();
  const bool ends_calmly = given_ ? one_in(4) : !never_settles(s_, root) && one_in(3) == is_for_liars_;
  if (given_) {
    const Duration run = given_->until.time_since_epoch();
    s_.until = std::max(given_->until, ends_calmly ? calm + std::max(run / 4 * 3, 4 * unit_) : last_ + 2 * unit_);
  } else if (ends_calmly) s_.until = std::max(Time{20 * unit_}, calm + 12 * unit_);
  else s_.until = std::max(last_ + unit_, std::min(kept, calm));
  for (const Fault& fault : s_.faults) s_.until = std::max(s_.until, fault.at);
  for (const Work& work : s_.workload) s_.until = std::max(s_.until, work.first());
}

}  // namespace faultline
