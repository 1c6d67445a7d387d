#include "run/high/second.hpp"
#include "run/middle/second.hpp"
