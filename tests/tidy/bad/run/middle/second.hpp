#include "run/high/first.hpp"  // bad: include-cycle
#include "run/low/second.hpp"  // bad: include-cycle
