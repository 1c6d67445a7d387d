#include "run/high/first.hpp"
#include "explain/text.hpp"  // bad: include-direction
