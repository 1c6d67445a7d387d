#include "faults/search/planner.hpp"

#include <algorithm>

#include "faults/target.hpp"

namespace faultline {
namespace {

constexpr std::uint64_t first_swarm_replay = 1'000;  // cheap runs find most Byzantine planted bugs before this run
constexpr std::uint64_t runs_per_repeat = 20;        // at least, because clients that keep trying cost many events
constexpr std::uint64_t most_changes_at_once = 3;    // so that the run still resembles its parent
constexpr std::size_t most_events_in_aim = 64;       // keeps recipes small
constexpr std::uint64_t most_storms = 32;            // in one lineage, because each run generates all of them again
constexpr std::uint64_t percent_of_new_storms = 5;
constexpr std::uint64_t race_episodes = 24;       // about every second one finds a simple lost update
constexpr std::size_t most_aims_before_site = 4;  // a deeper site would take too many faults to explain

std::vector<SearchWeights> weight_rows_for(const FuzzOptions& options) {
  if (const SearchWeights* own = describe_target(options).weights) return {*own};
  switch (options.strategy) {
    case Strategy::Swarm:
      return {search_weights::swarm};
    case Strategy::Guided:
      return {search_weights::guided};
    case Strategy::Priorities:
      return {search_weights::pct};
    case Strategy::Mixed:
      return {search_weights::swarm, search_weights::guided, search_weights::pct};
    case Strategy::Aimed:
      return {search_weights::aimed};
  }
  throw std::logic_error("no such strategy");
}

std::uint64_t weight_at(const GrowingWeight& weight, std::uint64_t run) {
  return std::min(weight.first + run / weight.runs_per_step, weight.last);
}

std::vector<EventClass> sample_of_events(std::vector<EventClass> events, Draws& draws) {
  if (events.size() <= most_events_in_aim) return events;
  for (std::size_t i = 0; i < most_events_in_aim; ++i) std::swap(events[i], events[i + draws.below(events.size() - i)]);
  events.resize(most_events_in_aim);
  return events;
}

}  // namespace

SearchPlanner::SearchPlanner(const FuzzOptions& options)
    : options_(options),
      rows_(weight_rows_for(options)),
      pace_(std::ranges::max(rows_, {}, &SearchWeights::guidance)) {
  if (pace_.guidance == Guidance::Moments) {
    planned_.push_back({{.seed = options.seed, .changes = {}, .aimed = AimedRecipe{.is_calm = true}}});
    chosen_runs_ = 1;
  } else if (pace_.guidance == Guidance::Coverage) {
    plan_ahead();
  }
}

bool SearchPlanner::may_plan(std::uint64_t run) const {
  return run < learned_ + (planned_.empty() ? pace_.lookahead.first : planned_.size());
}

PlannedRun SearchPlanner::plan(std::uint64_t run) const {
  PlannedRun task = planned_.empty() ? PlannedRun{independent_run(run)} : planned_.at(run - learned_);
  task.guidance = guidance_of(run);
  return task;
}

void SearchPlanner::learn(const RunFeedback& feedback) {
  const bool was_storm = is_next_storm();
  Draws draws(Key(seed_of_run(options_, was_storm ? learned_ : surveyed_runs_), stream("learn")));
  if (!was_storm) remember_system(feedback);
  ++learned_;
  if (planned_.empty()) return;
  Recipe recipe = std::move(planned_.front().recipe);
  planned_.pop_front();
  if (!was_storm) learn_moments(std::move(recipe), feedback, draws);
  else if (count_mutations(recipe) < most_storms)
    states_.add(feedback.states, std::make_shared<const Recipe>(std::move(recipe)), draws);
  plan_ahead();
}

void SearchPlanner::learn_moments(Recipe recipe, const RunFeedback& feedback, Draws& draws) {
  const RunSurvey& survey = feedback.survey;
  TimeScale scale = scale_;
  scale.latency = survey.scale.latency;
  scale.timer = std::max(scale.timer, survey.scale.timer);  // some timers act only after a fault
  if (pace_.styles) {
    scale.ready = feedback.branch.ready;
    if (tree_) tree_->learn(recipe, feedback.branch);
    else tree_.emplace(pace_.styles(), recipe, feedback.branch);
  }
  const auto run =
      std::make_shared<const SearchCorpus::Run>(SearchCorpus::Run{std::move(recipe), survey.events, scale});
  if (tree_ && count_mutations(run->recipe) < most_aims_before_site) tree_->add_sites(feedback.sites, run);
  const auto& aimed = run->recipe.aimed;
  if (!aimed || !aimed->insists) {
    // Clients that give up early cannot tell a dead service from a slow one.
    if (aimed && survey.has_stalled && repeated_runs_ <= surveyed_runs_ / runs_per_repeat) stalled_ = run->recipe;
    if (count_mutations(run->recipe) < pace_.most_mutations)
      for (const Sighting& seen : survey.sightings) corpus_.add(seen, run, draws);
  }
}

std::uint64_t SearchPlanner::plan_race_episodes() {
  for (std::uint64_t i = 0; i < race_episodes; ++i) {
    planned_.push_back({tree_.value().choose_race_episode(seed_of_run(options_, chosen_runs_++))});
    planned_.back().recipe.activity = activity_;
  }
  return learned_ + planned_.size();
}

void SearchPlanner::remember_system(const RunFeedback& feedback) {
  const RunSurvey& survey = feedback.survey;
  if (learned_ == 0) scale_ = survey.scale;
  if (survey.has_program && pace_.guidance == Guidance::Moments) rows_ = {search_weights::black_box};
  ++surveyed_runs_;
  if (survey.is_for_liars) ++byzantine_runs_;
  if (feedback.allows_storms) ++stormable_runs_;
  has_invariants_ = has_invariants_ || feedback.has_invariants;
  for (const EventClass& event : survey.events)
    if (!std::ranges::contains(events_, event)) events_.push_back(event);
  const auto merge_activity = describe_target(options_).merge_activity;
  if (!activity_) activity_ = feedback.activity;
  else if (feedback.activity && merge_activity != nullptr) merge_activity(*activity_, *feedback.activity);
}

void SearchPlanner::plan_ahead() {
  const std::uint64_t end = std::max(pace_.first_batch, surveyed_runs_ + weight_at(pace_.lookahead, surveyed_runs_));
  while (chosen_runs_ < end) waiting_.push_back(choose(chosen_runs_++));
  while (planned_.size() < end - surveyed_runs_) {
    const std::uint64_t run = learned_ + planned_.size();
    if (is_turn_of_storm(run)) {
      planned_.push_back({storm_run(run), {}, states_.noisy_fields()});
    } else {
      planned_.push_back({std::move(waiting_.front())});
      waiting_.pop_front();
    }
  }
}

/// An invariant shows a bug in the very storm that causes it, so storms then get their full share at once.
bool SearchPlanner::is_turn_of_storm(std::uint64_t run) const {
  const StormShare& share = weights_of(run).storms;
  if (2 * stormable_runs_ <= surveyed_runs_) return false;
  const std::uint64_t storms = has_invariants_ || run >= share.late_run ? share.late
                               : run >= share.first_run                 ? share.early
                                                                        : 0;
  return run % (1 + storms) != 0;
}

Recipe SearchPlanner::storm_run(std::uint64_t run) {
  Draws draws(Key(seed_of_run(options_, run), stream("storm")));
  FaultAim aim{.seed = draws.next(), .scale = scale_};
  aim.scale.latency = {};  // the scenario has its own network
  const StateCorpus::Entry* entry = draws.below(100) < percent_of_new_storms ? nullptr : states_.pick(draws);
  if (entry == nullptr)
    return {.seed = seed_of_run(options_, run), .changes = {}, .aimed = AimedRecipe{.aims = {aim}, .is_stormy = true}};
  aim.moment = {.at = entry->feature.at, .process = entry->feature.process};
  Recipe recipe = *entry->run;
  recipe.aimed->aims.push_back(aim);
  return recipe;
}

Recipe SearchPlanner::choose(std::uint64_t run) {
  if (tree_) return run_in_tree(run);
  const bool is_byzantine = 2 * byzantine_runs_ > surveyed_runs_;
  if (is_byzantine && run >= first_swarm_replay && run % 2 == 0)
    return {.seed = seed_of_run(options_, swarm_runs_++), .changes = {}, .aimed = AimedRecipe{.is_plain_swarm = true}};
  if (std::optional<Recipe> again = std::exchange(stalled_, {})) {
    ++repeated_runs_;
    again->aimed->insists = true;
    return *again;
  }
  const SearchWeights& weights = weights_of(run);
  Draws draws(Key(seed_of_run(options_, run), stream("aimed")));
  if (draws.below(100) < independent_share(run)) return independent_run(run);
  if (draws.below(100) < weight_at(weights.mutated, run))
    if (const SearchCorpus::Entry* entry = corpus_.pick(draws)) return mutated_run(*entry, draws);
  return weights.guidance == Guidance::Moments ? aimed_run(run, draws) : independent_run(run);
}

std::uint64_t SearchPlanner::independent_share(std::uint64_t run) const {
  const SearchWeights& weights = weights_of(run);
  if (learned_ == 0 || run < weights.enough_runs || corpus_.size() < weights.enough_features) return weights.exploring;
  return weights.independent + (weights.exploring - weights.independent) * byzantine_runs_ / surveyed_runs_;
}

Recipe SearchPlanner::run_in_tree(std::uint64_t run) {
  Recipe recipe = tree_->choose(seed_of_run(options_, run), corpus_);
  if (!recipe.activity) recipe.activity = activity_;  // newer activity would change a parent's faults
  return recipe;
}

Recipe SearchPlanner::independent_run(std::uint64_t run) const {
  Recipe recipe{.seed = seed_of_run(options_, run), .priorities = weights_of(run).priorities, .changes = {}};
  if (guidance_of(run) == Guidance::Moments) recipe.aimed.emplace();
  recipe.activity = activity_;
  return recipe;
}

Recipe SearchPlanner::aimed_run(std::uint64_t run, Draws& draws) const {
  TimeScale scale = scale_;
  scale.latency = {};  // the new scenario has its own network
  const FaultAim aim{draws.next(), {}, scale, sample_of_events(events_, draws)};
  return {.seed = seed_of_run(options_, run), .changes = {}, .aimed = AimedRecipe{true, {aim}}};
}

Recipe SearchPlanner::mutated_run(const SearchCorpus::Entry& entry, Draws& draws) const {
  Recipe recipe = entry.run->recipe;
  if (!recipe.aimed) {
    for (auto n = 1 + draws.below(most_changes_at_once); n > 0; --n) recipe.changes.push_back(draws.next());
    return recipe;
  }
  const std::vector<EventClass>& events = draws.below(2) == 0 ? entry.run->events : events_;
  recipe.aimed->aims.push_back({draws.next(), entry.moment, entry.run->scale, sample_of_events(events, draws)});
  return recipe;
}

}  // namespace faultline
