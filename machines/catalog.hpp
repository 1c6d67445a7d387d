// catalog.hpp: the algorithms that run Linux binaries.
#pragma once

namespace faultline {

/// Adds them and their checkers. It is the part of know_nodes() that needs the simulated kernel.
void know_machines();

}  // namespace faultline
