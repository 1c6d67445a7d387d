// on_demand.hpp: lets the partial program of a clone build what a command needs.
//
// The program knows the needs for which it was built (cmake/on_demand.cmake). If a command has another one, the program
// replaces itself with tools/faultline, which builds again and restarts the command. When in doubt it asks for more, so
// that a partial program gives exactly the results of the complete one. In particular, it never runs an algorithm or a
// port that has properties and no checker before all checkers are built (tests/suite/partial_build).
#pragma once
#include <set>
#include <string>

#include "run/system/modules.hpp"

namespace faultline::cli {

/// `script` is the path of tools/faultline.
void enable_on_demand_build(Modules&, std::string script, std::set<std::string> built_needs);

}  // namespace faultline::cli
