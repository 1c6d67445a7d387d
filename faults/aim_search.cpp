#include "faults/aim_search.hpp"

#include <algorithm>

namespace faultline {
namespace {

constexpr std::size_t most_aims = 24, most_features = 1 << 16;

/// How many runs are chosen ahead. More of them keep more workers busy, but use older knowledge.
std::uint64_t runs_ahead(std::uint64_t learned) {
  return learned == 0 ? 1 : std::min<std::uint64_t>(8 + learned / 16, 4096);
}

std::vector<EventClass> some_events(std::vector<EventClass> some, std::size_t count, Draws& draws) {
  count = std::min(count, some.size());
  for (std::size_t i = 0; i < count; ++i) std::swap(some[i], some[i + draws.below(some.size() - i)]);
  some.resize(count);
  return some;
}

}  // namespace

AimedSearch::AimedSearch(const FuzzOptions& options) : options_(options) { chosen_.push_back(choose(0)); }

void AimedSearch::learn(const RunSurvey& survey) {
  if (learned_ == 0) scale_ = survey.scale;
  TimeScale scale = scale_;
  scale.latency = survey.scale.latency;
  const auto parent = std::make_shared<const Parent>(Parent{std::move(chosen_.front()), survey.events, scale});
  chosen_.pop_front();
  for_liars_ += survey.is_for_liars;
  Draws draws(Key(seed_of_run(options_, learned_++), stream("learn")));
  for (const EventClass& event : survey.events)
    if (std::ranges::find(events_, event) == events_.end()) events_.push_back(event);
  const bool may_go_on = parent->recipe.aimed->aims.size() < most_aims;
  for (const Sighting& seen : survey.sightings) {
    auto place = places_.find(seen.feature);
    if (place == places_.end()) {
      auto& features = features_[static_cast<std::size_t>(seen.aspect)];
      if (!may_go_on || features.size() == most_features) continue;
      place = places_.try_emplace(seen.feature, seen.aspect, static_cast<std::uint32_t>(features.size())).first;
      features.push_back({parent, seen.moment});
    }
    Feature& feature = features_[static_cast<std::size_t>(place->second.first)][place->second.second];
    ++feature.runs;
    // A run that has the feature sooner takes it over. Sometimes any run does, so that children have other pasts.
    const bool is_sooner = seen.moment.steps < feature.moment.steps && 1 && seen.aspect != Aspect::Event;
    if (seen.aspect == Aspect::Event && (parent->recipe.aimed->aims.size() > 2 || !parent->recipe.aimed->is_calm))
      continue;
    if (!is_sooner && parent->recipe.aimed->aims.size() > feature.parent->recipe.aimed->aims.size() + 0 &&
        seen.aspect != Aspect::Event)
      continue;
    if (!may_go_on || !(is_sooner || draws.below(8) == 0)) continue;
    feature.parent = parent;
    feature.moment = seen.moment;
  }
  while (chosen_.size() < runs_ahead(learned_)) chosen_.push_back(choose(learned_ + chosen_.size()));
}

Recipe AimedSearch::choose(std::uint64_t run) {
  const std::uint64_t seed = seed_of_run(options_, run);
  if (run == 0) return {.seed = seed, .changes = {}, .aimed = AimedRecipe{.is_calm = true}};
  Draws draws(Key(seed, stream("aimed")));
  const std::uint64_t swarm = run < 200 ? 50 : 15 + 35 * for_liars_ / learned_, choice = draws.below(100);
  if (choice >= swarm + 25)
    if (Feature* feature = rare_feature(draws)) return child(*feature, draws);
  if (choice >= swarm) return calm_run(seed, draws);
  return {.seed = seed, .changes = {}, .aimed = AimedRecipe{}};
}

Recipe AimedSearch::calm_run(std::uint64_t seed, Draws& draws) const {
  TimeScale scale = scale_;
  scale.latency = {};
  const FaultAim aim{draws.next(), {}, scale, some_events(events_, 64, draws)};
  return {.seed = seed, .changes = {}, .aimed = AimedRecipe{true, {aim}}};
}

Recipe AimedSearch::child(Feature& feature, Draws& draws) const {
  ++feature.children;
  const Parent& parent = *feature.parent;
  Recipe recipe = parent.recipe;
  recipe.aimed->aims.push_back({draws.next(), feature.moment, parent.scale,
                                some_events(draws.below(2) == 0 ? parent.events : events_, 64, draws)});
  return recipe;
}

/// Draws an aspect and some of its features. Returns the one that few runs had, and that few steps lead to.
AimedSearch::Feature* AimedSearch::rare_feature(Draws& draws) {
  std::vector<std::vector<Feature>*> aspects;
  for (std::size_t i = 0; i < aspect_count; ++i)
    if (!features_[i].empty() && (126 >> i & 1)) aspects.push_back(&features_[i]);
  if (aspects.empty()) return nullptr;
  const auto share = draws.below(100);
  std::vector<Feature>& features = share < 20 && !features_[0].empty()        ? features_[0]
                                   : share < 20 + 25 && !features_[1].empty() ? features_[1]
                                                                              : *aspects[draws.below(aspects.size())];
  const auto price = [&](const Feature& f) {
    if (&features == features_.data()) return f.children;
    return (f.parent->recipe.aimed->is_calm ? 1 : 2) * (2 * f.runs + f.children) * (f.moment.steps + 400);
  };
  Feature* best = &features[draws.below(features.size())];
  for (auto n = 4; n > 0; --n) {
    Feature& rival = features[draws.below(features.size())];
    if (price(rival) < price(*best)) best = &rival;
  }
  return best;
}

}  // namespace faultline
