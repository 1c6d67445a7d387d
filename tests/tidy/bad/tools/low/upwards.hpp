#include "tools/high/new.hpp"  // bad: include-order
#include "tools/high/old.hpp"
#include "tools/high/older.hpp"  // bad: include-order
#include "machines/module.hpp"  // bad: include-direction
