#include "faults/aim_search.hpp"

#include <algorithm>

namespace faultline {
namespace {

constexpr std::size_t most_aims = 24, most_features_of_aspect = 1 << 16;

/// How many runs are chosen ahead. More of them keep more workers busy, but use older knowledge.
std::uint64_t runs_ahead(std::uint64_t learned) { return std::min<std::uint64_t>(8 + learned / 16, 4096); }

std::vector<EventClass> some_events(std::vector<EventClass> events, Draws& draws) {
  constexpr std::size_t most = 64;
  if (events.size() <= most) return events;
  for (std::size_t i = 0; i < most; ++i) std::swap(events[i], events[i + draws.below(events.size() - i)]);
  events.resize(most);
  return events;
}

}  // namespace

/// The first run has no faults, so it shows the time scale of the system.
AimedSearch::AimedSearch(const FuzzOptions& options) : options_(options) {
  chosen_.push_back({.seed = options.seed, .changes = {}, .aimed = AimedRecipe{.is_calm = true}});
}

// ---- learning

void AimedSearch::learn(std::span<const std::uint32_t> /*coverage*/, const RunSurvey& survey) {
  if (learned_ == 0) scale_ = survey.scale;
  has_program_ = has_program_ || survey.has_program;
  for_liars_ += survey.is_for_liars ? 1 : 0;
  for (const EventClass& event : survey.events)
    if (std::ranges::find(events_, event) == events_.end()) events_.push_back(event);
  TimeScale scale = scale_;
  scale.latency = survey.scale.latency;
  scale.timer = std::max(scale.timer, survey.scale.timer);  // some timers act only after a fault
  const auto run = std::make_shared<const Parent>(Parent{std::move(chosen_.front()), survey.events, scale});
  chosen_.pop_front();
  Draws draws(Key(seed_of_run(options_, learned_++), stream("learn")));
  // Clients that give up cannot tell a dead service from a slow one, unless they go on for long. That takes many
  // events.
  const bool insists = run->recipe.aimed->insists;
  if (survey.has_stalled && !insists && insisting_ <= learned_ / 20) stalled_ = run->recipe;
  if (!insists && run->recipe.aimed->aims.size() < most_aims)
    for (const Sighting& seen : survey.sightings) add(seen, run, draws);
  while (chosen_.size() < runs_ahead(learned_)) chosen_.push_back(choose(learned_ + chosen_.size()));
}

/// A run that has the feature sooner takes it over. Sometimes another simple run does, so that the children of a
/// feature have different pasts.
void AimedSearch::add(const Sighting& seen, const std::shared_ptr<const Parent>& run, Draws& draws) {
  std::vector<Feature>& features = features_[static_cast<std::size_t>(seen.aspect)];
  auto& places = places_[static_cast<std::size_t>(seen.aspect)];
  const auto place = places.find(seen.feature);
  if (place == places.end()) {
    if (features.size() == most_features_of_aspect) return;
    places.emplace(seen.feature, features.size());
    features.push_back({run, seen.moment});
    return;
  }
  Feature& feature = features[place->second];
  ++feature.runs;
  const AimedRecipe& recipe = *run->recipe.aimed;
  const bool is_event = seen.aspect == Aspect::Event;
  const bool is_sooner = !is_event && seen.moment.steps < feature.moment.steps;
  const bool is_simple = is_event ? recipe.is_calm && recipe.aims.size() <= 2
                                  : recipe.aims.size() <= feature.parent->recipe.aimed->aims.size();
  if (!is_sooner && !(is_simple && draws.below(8) == 0)) return;
  feature.parent = run;
  feature.moment = seen.moment;
}

std::uint64_t AimedSearch::count_features() const {
  std::uint64_t count = 0;
  for (const auto& features : features_) count += features.size();
  return count;
}

// ---- choosing

/// The share of runs that are drawn as in a swarm. They find shallow bugs soonest, they differ more from each other
/// than the children of few features, and only they draw new lies together with their faults. But they do not know the
/// time scale of a program.
std::uint64_t AimedSearch::percent_of_swarm(std::uint64_t run) const {
  constexpr std::uint64_t early_runs = 200, few_features = 500, least = 15, most = 55;
  if (!has_program_ && (run < early_runs || count_features() < few_features)) return most;
  return least + (most - least) * for_liars_ / learned_;
}

/// Of the other runs, the share that go on from a feature. At first, new scenarios find more. But they cannot aim at
/// the leader of a program, and they learn nothing.
std::uint64_t AimedSearch::percent_that_go_on(std::uint64_t run) const {
  constexpr std::uint64_t least = 15, most = 50, runs_for_one_more = 1'000;
  return has_program_ ? most : std::min(least + run / runs_for_one_more, most);
}

Recipe AimedSearch::choose(std::uint64_t run) {
  if (std::optional<Recipe> again = std::exchange(stalled_, {})) {
    ++insisting_;
    again->aimed->insists = true;
    return *again;
  }
  const std::uint64_t seed = seed_of_run(options_, run);
  Draws draws(Key(seed, stream("aimed")));
  if (draws.below(100) < percent_of_swarm(run)) return {.seed = seed, .changes = {}, .aimed = AimedRecipe{}};
  Feature* feature = draws.below(100) < percent_that_go_on(run) ? rare_feature(draws) : nullptr;
  if (feature) return child(*feature, draws);
  TimeScale scale = scale_;
  scale.latency = {};  // the new scenario has its own network
  const FaultAim aim{draws.next(), {}, scale, some_events(events_, draws)};
  return {.seed = seed, .changes = {}, .aimed = AimedRecipe{true, {aim}}};
}

Recipe AimedSearch::child(Feature& feature, Draws& draws) const {
  ++feature.children;
  const Parent& parent = *feature.parent;
  Recipe recipe = parent.recipe;
  const std::vector<EventClass>& events = draws.below(2) == 0 ? parent.events : events_;
  recipe.aimed->aims.push_back({draws.next(), feature.moment, parent.scale, some_events(events, draws)});
  return recipe;
}

/// Draws an aspect and some of its features, and returns the one with the lowest price. Each kind of event gets the
/// same number of children. Of the other features, those are cheap that few runs had and that few steps lead to.
/// Returns null if no run has shown a feature.
AimedSearch::Feature* AimedSearch::rare_feature(Draws& draws) {
  constexpr std::array<std::size_t, aspect_count> weights{4, 7, 2, 2, 2, 2};
  std::vector<std::size_t> aspects;
  for (std::size_t i = 0; i < aspect_count; ++i)
    if (!features_[i].empty()) aspects.insert(aspects.end(), weights[i], i);
  if (aspects.empty()) return nullptr;
  const std::size_t aspect = aspects[draws.below(aspects.size())];
  const auto price = [&](const Feature& f) {
    constexpr std::uint64_t later_steps = 400;  // that a child takes after the moment
    if (static_cast<Aspect>(aspect) == Aspect::Event) return f.children;
    return (2 * f.runs + f.children) * (f.moment.steps + later_steps) * (f.parent->recipe.aimed->is_calm ? 1 : 2);
  };
  std::vector<Feature>& features = features_[aspect];
  Feature* best = &features[draws.below(features.size())];
  for (int rivals = 4; rivals > 0; --rivals) {
    Feature& rival = features[draws.below(features.size())];
    if (price(rival) < price(*best)) best = &rival;
  }
  return best;
}

}  // namespace faultline
