// main.hpp: gives a program every command of `faultline`, with the algorithms that it knows. See docs/reference/api.md.
#pragma once
#include "run/console/program.hpp"
#include "sim/process/algorithm_info.hpp"
