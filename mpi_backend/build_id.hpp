// build_id.hpp: identifies the build of this program, and the machine. Ranks work together only if all of them run the
// same build.
#pragma once
#include <cstdint>
#include <string>

#include "sim/core/build_id.hpp"

namespace faultline::mpi {

/// Returns a text that all processes of this machine share until it boots again.
std::string boot_id();

}  // namespace faultline::mpi
