// replication.hpp: all that an algorithm needs, and the ports of this family. See docs/reference/api.md.
#pragma once
#include "faultline/algorithm.hpp"
#include "protocols/replication/commands.hpp"
#include "protocols/replication/machine.hpp"
#include "protocols/replication/ports.hpp"
