// algorithm.hpp: all that a port or an algorithm needs, without any built-in port. See docs/reference/api.md.
#pragma once
#include "sim/process/algorithm.hpp"
