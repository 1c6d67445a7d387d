// exploration.hpp: what `faultline explore` has found, for people and as JSON.
#pragma once
#include "explore/explore.hpp"
#include "faults/near_run.hpp"
#include "run/console/console.hpp"
#include "run/load/load.hpp"

namespace faultline::cli {

/// `file` has the scenario of the violation; empty: there is none.
void print_exploration(const Loaded&, const ExploreOptions&, const Exploration&, const std::string& file,
                       const Console&);
std::string exploration_json(const ExploreOptions&, const Exploration&, const std::string& file);

void print_prevention(const Prevention&, const std::string& property, const std::string& file, const Console&);

/// The scenario of the violation, with a name and with its story.
Scenario with_way(const Exploration&, const std::string& title);
Scenario with_way(const Prevention&, const std::string& title, const std::string& property);

/// Was the search complete, without a violation and without a gap, and could it have found one?
bool is_ok(const Exploration&);
void print_near_runs(const Loaded&, std::uint32_t changes, const NearRuns&, const std::string& file, const Console&);

}  // namespace faultline::cli
