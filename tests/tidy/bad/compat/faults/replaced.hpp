#include "faults/moved.hpp"
