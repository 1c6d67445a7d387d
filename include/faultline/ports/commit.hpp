// commit.hpp: all that an algorithm needs, and the ports of this family. See docs/reference/api.md.
#pragma once
#include "faultline/algorithm.hpp"
#include "protocols/commit/bank.hpp"
#include "protocols/commit/coordinated_attack.hpp"
#include "protocols/commit/ports.hpp"
