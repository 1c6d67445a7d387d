#include "faults/plan/continuation.hpp"

#include <algorithm>

#include "sim/fault/fault.hpp"
#include "sim/scenario/reseed.hpp"

namespace faultline {

void set_last_reseed(Scenario& scenario, Time at, std::uint64_t seed) {
  std::erase_if(scenario.reseeds, [&](const ScenarioReseed& reseed) { return reseed.at >= at; });
  set_reseed(scenario, at, seed);
}

Scenario continuation_of(const Scenario& given, Time from, const Scenario& generated) {
  Scenario s = given;
  s.expect = generated.expect;
  s.until = std::max(given.until, generated.until);
  if (generated.finish_from) s.finish_from = std::max(from, *generated.finish_from);
  set_last_reseed(s, from, seed_at(generated, from));
  for (const ScenarioReseed& reseed : generated.reseeds)
    if (reseed.at > from) set_reseed(s, reseed.at, reseed.seed);
  for (const Fault& fault : generated.faults)
    if (fault.at >= from && !std::ranges::contains(given.faults, fault)) s.faults.push_back(fault);
  remove_orphans(s.faults);
  for (const Work& work : generated.workload)
    if (work.first() >= from && !std::ranges::contains(given.workload, work)) s.workload.push_back(work);
  for (std::size_t i = 0; i < s.machines.size(); ++i)
    if (const ThreadStalls& stalls = generated.machines.at(i).stalls;
        stalls.from >= from && !s.machines[i].stalls.any())
      s.machines[i].stalls = stalls;
  return s;
}

}  // namespace faultline
