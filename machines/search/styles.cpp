#include "machines/search/styles.hpp"

#include "machines/search/call_faults.hpp"
#include "machines/search/plan.hpp"
#include "machines/search/random_faults.hpp"
#include "machines/search/syscall_faults.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/reseed.hpp"

namespace faultline {
namespace patterns {
namespace {

struct EpisodeStyle {
  MachinePattern pattern;
  std::uint64_t share;
  int branch_points;  ///< a long pattern has room only after the first ones
};

/// They divide the time in which faults may begin. Each costs a snapshot, and saves simulating the time before it.
constexpr int points_on_trunk = 8;
constexpr Duration delay_after_feature = 1us;  // one syscall

/// A campaign begins with one episode of each row, the harshest first. A pattern that the system or the fault model
/// rules out passes its turn to the next row. Tuned on the published bugs of docs/measured/published_bugs.md.
constexpr std::array<EpisodeStyle, 9> episode_styles{{
    {add_stop_of_all, 5, points_on_trunk},
    {add_stops_at_response, 15, points_on_trunk},
    {add_isolated_responder, 6, 5},
    {add_isolated_leader, 6, 5},
    {add_thread_races, 9, 5},
    {add_interrupted_catch_up, 20, 3},
    {add_stops_at_event, 15, points_on_trunk},
    {add_stalled_return, 12, 3},
    {add_few_faults, 10, points_on_trunk},
}};

/// A setup, an adapter or a final command may know the keys of the scenario.
void vary_key_counts(MachinePlan& plan) {
  constexpr Odds varied{1, 2};
  constexpr std::uint32_t factor = 4, most_keys = 16;  // the final reads ask every server for every key
  const auto may_know_keys = [](const MachineGroup& group) {
    return !group.setup.empty() || may_run_final_check(group);
  };
  if (std::ranges::any_of(plan.scenario.machines, may_know_keys)) return;
  for (MachineGroup& group : plan.scenario.machines) {
    auto& workload = group.workload;
    if (!workload || uses_adapter(*workload) || !uses_several_keys(workload->kind) || workload->requests) continue;
    if (workload->keys > 1 && workload->active_keys == 0 && plan.chance(varied))
      workload->keys = plan.half() ? 1 : std::max(workload->keys, std::min(factor * workload->keys, most_keys));
  }
}

/// Varies what Linux does not promise. Only clock skew is a fault, which the model must allow.
void vary_boot(MachinePlan& plan) {
  constexpr Odds harmless{3, 4}, skewed{1, 4}, synced{1, 3}, fast{7, 8};
  Scenario& s = plan.scenario;
  if (s.randomize.empty())
    for (const BootVariation variation : all_boot_variations) {
      const bool is_fault = variation == BootVariation::ClockSkew;
      if (is_fault ? plan.has_kind(ClockFault::about.name) && plan.chance(skewed) : plan.chance(harmless))
        s.randomize.insert(variation);
    }
  if (plan.chance(synced)) s.sync_when_ready = true;
  if (plan.chance(fast) && !s.fast_from) s.fast_from = Time{};
  for (MachineGroup& group : s.machines)
    if (group.used_alternatives.empty())
      for (const auto& [name, _] : group.alternatives)
        if (plan.half()) group.used_alternatives.push_back(name);
  vary_key_counts(plan);
}

/// Applies one aim of a recipe to the scenario of its parent.
class BranchBuilder {
 public:
  struct Style {
    void (BranchBuilder::*add_faults)();
    RunStyle kind;
  };

  BranchBuilder(Scenario& scenario, const Scenario& given, const FaultAim& aim, const MachinePlanOptions& options)
      : plan_(scenario, aim.seed, options),
        given_(given),
        aim_(aim),
        has_bad_disk_(options.has_bad_disk) {
    if (aim.scale.ready > Time{}) plan_.set_boot_end(aim.scale.ready);
  }

  void build(const Style& style) {
    if (!plan_.can_have_faults()) {
      plan_.scenario.seed = plan_.any_seed();  // only the schedule can vary
      return;
    }
    (this->*(plan_.nodes.empty() ? &BranchBuilder::episode_at_calls : style.add_faults))();  // all may be trusted
    add_missing_stops_after_errors(plan_, given_.faults.size());
    finish_machine_plan(plan_);
    if (!style.kind.is_long && !given_.finish_from) plan_.scenario.finish_from = end_of_load();
  }

  void episode_on_trunk() {
    constexpr Odds thread_stalls{1, 5}, also_single_faults{1, 8}, also_actions{1, 2};
    const int points = episode_styles.at(aim_.style).branch_points;
    begin_on_trunk(points);
    // Restarts expose what a stall left half done, so the stalls come first, if the pattern leaves room.
    const bool stalls = points == points_on_trunk && plan_.chance(thread_stalls) && add_stalls(plan_);
    if (stalls && plan_.is_brief) plan_.begin_episode(in_whole_milliseconds(plan_.ready + plan_.tenth() / 4));
    const MachinePattern pattern = add_disk_faults(plan_, has_bad_disk_) ? nullptr : add_first_possible_pattern();
    if (plan_.has_kind(ActionFault::about.name) && plan_.chance(also_actions)) add_operator_actions(plan_);
    if (pattern == add_thread_races) return;  // other faults would hide a lost update
    if (pattern != add_few_faults && plan_.chance(also_single_faults)) add_few_faults(plan_);
  }

  /// The episode replaces the parent's later faults.
  void episode_at_feature() {
    constexpr Odds immediate{3, 4};
    const Time at = aim_.moment.at + delay_after_feature;
    keep_faults_before(at);
    branch_at(at);
    plan_.begin_episode(at);
    if (plan_.chance(immediate)) add_immediate_fault(plan_, aim_.moment.process);
    else add_few_faults(plan_);
  }

  /// The faults wait for their calls from the end of the boot on, so that the run can end soon. A call that only an
  /// earlier episode has made needs the faults of that episode.
  void episode_at_calls() {
    const bool has_parent = aim_.pair && aim_.pair->visit;
    const auto pair = aim_.pair ? std::optional(as_call_fault(*aim_.pair)) : std::nullopt;
    if (pair && pair->call.is_of_boot) {
      add_call_fault(plan_, *pair);
      plan_.ready = in_whole_milliseconds(plan_.ready + plan_.tenth());  // the load lasts at least until then
      return;
    }
    if (has_parent) keep_faults_before(Time::max());
    else branch_at(plan_.ready);
    plan_.begin_episode(has_parent ? aim_.pair->visit->at : plan_.ready);
    if (pair) add_call_fault(plan_, *pair);
    else if (!add_call_combination(plan_, aim_.step)) add_few_faults(plan_);
  }

  /// Without a reseed, the run is that of its parent until the syscall.
  void episode_at_syscall() {
    const SitePair& pair = aim_.pair.value();
    if (pair.site.kind == SiteName::Kind::Action) {
      begin_on_trunk(points_on_trunk);
      const auto group = std::ranges::find(plan_.scenario.machines, pair.site.group, &MachineGroup::name);
      return add_operator_action(plan_, *group, pair.site.pattern, false);
    }
    keep_faults_before(pair.visit.value().at + 1ns);
    make_room_for_syscall_fault(plan_, pair);
    plan_.begin_episode(pair.visit->at);
    add_syscall_fault(plan_, pair);
  }

  void long_run_on_trunk() {
    branch_at(plan_.ready);
    add_machine_patterns(plan_, has_bad_disk_);
  }

  /// The faults leave time for a slower boot than the first run's, so that this run can become a trunk.
  void long_run_from_boot() {
    plan_.ready = in_whole_milliseconds(plan_.ready + plan_.tenth());
    add_machine_patterns(plan_, has_bad_disk_);
  }

  void episode_during_boot() {
    if (has_bad_disk_ || !add_boot_fault(plan_)) long_run_from_boot();
    else plan_.ready = in_whole_milliseconds(plan_.ready + plan_.tenth());  // the load lasts at least until then
  }

 private:
  void keep_faults_before(Time at) {
    std::vector<Fault>& faults = plan_.scenario.faults;
    while (faults.size() > given_.faults.size() && faults.back().at >= at) faults.pop_back();
    plan_.keep_faults();
    plan_.model.crashes = 0;  // the parent may have used them
  }

  void branch_at(Time at) {
    if (!std::ranges::contains(given_.reseeds, at, &ScenarioReseed::at))
      set_reseed(plan_.scenario, at, plan_.any_seed());
  }

  /// Chooses the start of the episode, and branches at the last point before it. A young trunk offers only its first
  /// points, so that the work of aging it is spread over many runs.
  void begin_on_trunk(int most_points) {
    constexpr std::uint32_t turns_per_point = 2;
    const Time first = plan_.ready;
    const Duration spacing =
        std::chrono::floor<std::chrono::milliseconds>((plan_.last_beginning - first) / points_on_trunk);
    plan_.last_beginning = first + spacing * std::min<std::int64_t>(1 + aim_.turn / turns_per_point, most_points) - 1ms;
    Time start = any_start();
    if (start < first + spacing / 4) start = any_start();  // so early, there is little data to lose
    branch_at(start - (start - first) % spacing);
    plan_.begin_episode(start);
  }

  /// Some episodes start shortly before an event of a random kind, or else few would contain a rare one.
  Time any_start() {
    constexpr Odds before_event{1, 4};
    std::vector<Time> times;
    for (const KindOfMoment& kind : plan_.activity.kinds)
      if (!kind.times.empty()) times.push_back(in_whole_milliseconds(plan_.one_of(kind.times) - plan_.tenth() / 4));
    std::erase_if(times, [&](Time t) { return t < plan_.ready || t > plan_.last_beginning; });
    return !times.empty() && plan_.chance(before_event) ? plan_.one_of(times) : plan_.any_time();
  }

  MachinePattern add_first_possible_pattern() {
    for (std::size_t i = 0; i < episode_styles.size(); ++i) {
      const MachinePattern pattern = episode_styles[(aim_.style + i) % episode_styles.size()].pattern;
      if (pattern(plan_)) return pattern;
    }
    return nullptr;
  }

  /// The run itself waits for the faults to end and for the recovery. Some damage shows only under further load.
  Time end_of_load() {
    constexpr Odds further_load{1, 5};
    if (plan_.added().empty()) return plan_.ready;
    const Fault& last = plan_.added().back();
    const Time at = std::max(last.at, plan_.ready);
    if (!plan_.chance(further_load)) return at;
    return at + with_two_digits(last.lasts.value_or(Duration{}) + plan_.between({}, 2 * plan_.tenth()));
  }

  MachinePlan plan_;
  const Scenario& given_;
  const FaultAim& aim_;
  const bool has_bad_disk_;
};

/// These follow the episodes on the trunk. Long runs find what needs many faults, or shows long after a fault.
/// Syscalls get half of the work until all are tried. If an application makes calls, these get at least 60 %.
constexpr std::array<BranchBuilder::Style, 6> other_styles{{
    {&BranchBuilder::episode_at_feature, {.origin = RunStyle::Origin::Feature, .share = 13}},
    {&BranchBuilder::long_run_on_trunk, {.origin = RunStyle::Origin::Trunk, .share = 4, .is_long = true}},
    {&BranchBuilder::long_run_from_boot, {.origin = RunStyle::Origin::Boot, .share = 13, .is_long = true}},
    {&BranchBuilder::episode_during_boot, {.origin = RunStyle::Origin::Boot, .share = 1}},
    {&BranchBuilder::episode_at_calls, {.origin = RunStyle::Origin::Call, .share = 430}},
    {&BranchBuilder::episode_at_syscall, {.origin = RunStyle::Origin::Syscall, .share = 143}},
}};

BranchBuilder::Style machine_style(std::size_t index) {
  if (index >= episode_styles.size()) return other_styles.at(index - episode_styles.size());
  const EpisodeStyle& style = episode_styles[index];
  return {&BranchBuilder::episode_on_trunk,
          {.origin = RunStyle::Origin::Trunk, .share = style.share, .finds_races = style.pattern == add_thread_races}};
}

std::vector<RunStyle> machine_run_styles() {
  std::vector<RunStyle> styles(episode_styles.size() + other_styles.size());
  for (std::size_t i = 0; i < styles.size(); ++i) styles[i] = machine_style(i).kind;
  return styles;
}

}  // namespace
}  // namespace patterns

const SearchWeights machine_search_weights{.guidance = Guidance::Moments,
                                           .most_mutations = 8,
                                           .lookahead = {.first = 2, .last = 256},
                                           .first_batch = 16,
                                           .styles = patterns::machine_run_styles};

Scenario generate_machine_run(const FuzzTarget& target, const Recipe& recipe) {
  const MachinePlanOptions options{recipe.activity.value_or(MachineActivity{}), target.custom, target.outside};
  Scenario scenario = *target.scenario;
  scenario.seed = recipe.seed;
  if (!recipe.aimed) return recipe.activity ? with_machine_faults(scenario, recipe.seed, options) : scenario;
  if (recipe.aimed->varies_boot) {
    patterns::MachinePlan plan(scenario, recipe.seed, options);
    patterns::vary_boot(plan);
  } else if (!recipe.aimed->aims.empty() && !scenario.fast_from) {
    const FaultAim& first = recipe.aimed->aims.front();  // the first run must remain the same up to a feature
    scenario.fast_from = std::max(first.scale.ready, first.moment.at + patterns::delay_after_feature);
  }
  for (const FaultAim& aim : recipe.aimed->aims)
    patterns::BranchBuilder(scenario, *target.scenario, aim, options).build(patterns::machine_style(aim.style));
  return scenario;
}

}  // namespace faultline
