#include "sim/scenario/reseed.hpp"

#include <algorithm>

#include "sim/core/random.hpp"

namespace faultline {

std::uint64_t seed_at(const Scenario& scenario, Time time) {
  const ScenarioReseed* last = nullptr;
  for (const ScenarioReseed& reseed : scenario.reseeds)
    if (reseed.at <= time && (!last || reseed.at >= last->at)) last = &reseed;
  if (!last) return scenario.seed;
  const auto repeats = std::ranges::count_if(
      scenario.reseeds, [&](const ScenarioReseed& r) { return r.seed == last->seed && r.at < last->at; });
  return Key(scenario.seed, stream("reseed")).of(last->seed, static_cast<std::uint64_t>(repeats)).value;
}

void set_reseed(Scenario& scenario, Time at, std::uint64_t seed) {
  std::vector<ScenarioReseed>& all = scenario.reseeds;
  std::erase_if(all, [&](const ScenarioReseed& r) { return r.at == at; });
  all.insert(std::ranges::find_if(all, [&](const ScenarioReseed& r) { return r.at > at; }), {at, seed});
}

}  // namespace faultline
