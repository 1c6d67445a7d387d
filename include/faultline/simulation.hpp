// simulation.hpp: runs scenarios and campaigns from a test, with typed results. See docs/reference/api.md.
#pragma once
#include "run/campaign/simulation.hpp"
