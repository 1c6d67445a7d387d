// byzantine.hpp: all that an algorithm needs, and the ports of this family. See docs/reference/api.md.
#pragma once
#include "faultline/algorithm.hpp"
#include "protocols/byzantine/consensus_ports.hpp"
#include "protocols/byzantine/ports.hpp"
#include "protocols/byzantine/variant_ports.hpp"
