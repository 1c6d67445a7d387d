// setup_markdown.hpp: the sections of a maintainer's report on the programs, settings, disks and logs of machines.
#pragma once
#include "explain/timeline/timeline.hpp"

namespace faultline::explain {

std::string describe_machines(const Run&);

}  // namespace faultline::explain
