// checker_guard.hpp: names a checker that crashes while a scenario is loaded.
//
// To learn the names of the properties, load() lets the checkers judge a run without events. That is the first call of
// a user's checker.
#pragma once
#include <functional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "run/console/usage.hpp"
#include "run/load/load.hpp"

namespace faultline {

/// property_names(). In a WatchedCommand, it throws CheckerError if a checker crashes.
std::set<std::string> guarded_property_names(const Deployment&);

/// Why a scenario cannot run.
struct NotLoaded {
  std::vector<Problem> problems;
  ExitCode code = bad_input;  ///< own_failure if a checker is the cause, open_question if memory is
};
/// Calls `loader`, which loads `file`. A CheckerError or a lack of memory becomes a problem of this file, so that other
/// files can go on.
std::variant<Loaded, NotLoaded> try_to_load(const std::string& file,
                                            const std::function<std::variant<Loaded, std::vector<Problem>>()>& loader);

}  // namespace faultline
