#include "tools/low/upwards.hpp"
#include "tools/unlisted/file.hpp"  // bad: include-order
