// checker.hpp: all that a checker of a port needs. See docs/reference/api.md.
#pragma once
#define FAULTLINE_HIDES_RESEED  // see the end of sim/scenario/scenario.hpp
#include "check/linearizability_check.hpp"
#include "check/progress.hpp"
#include "check/tally_of.hpp"
#undef FAULTLINE_HIDES_RESEED
