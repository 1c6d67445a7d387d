// crdt.hpp: all that an algorithm needs, and the ports of this family. See docs/reference/api.md.
#pragma once
#include "faultline/algorithm.hpp"
#include "protocols/crdt/commands.hpp"
#include "protocols/crdt/data_type.hpp"
#include "protocols/crdt/ports.hpp"
