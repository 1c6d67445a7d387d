// checker.hpp: all that a checker of a port needs. See docs/reference/api.md.
#pragma once
#include "check/judge/progress.hpp"
#include "check/linearizability_check.hpp"
#include "check/tally_of.hpp"
