// systems.hpp: the systems under test that consist of Linux binaries.
#pragma once
#include <memory>
#include <vector>

#include "run/system/system_under_test.hpp"

namespace faultline {

/// Maelstrom nodes that are Linux binaries, groups of machines, and MPI jobs.
std::vector<std::shared_ptr<const SystemUnderTest>> make_linux_systems();

}  // namespace faultline
