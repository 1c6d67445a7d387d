// testing.hpp: runs an algorithm in a test that decides the order of events. See docs/api.md.
#pragma once
#include "protocols/catalog.hpp"
#include "sim/process/world.hpp"
