// protocol.hpp: all that a port or an algorithm needs, and the ports and commands of Faultline. See
// docs/reference/api.md.
//
// The algorithms of Faultline need no header. An algorithm uses a port, and a scenario chooses an algorithm by name.
#pragma once
#include "faultline/ports/batch.hpp"
#include "faultline/ports/broadcast.hpp"
#include "faultline/ports/byzantine.hpp"
#include "faultline/ports/clocks.hpp"
#include "faultline/ports/commit.hpp"
#include "faultline/ports/consensus.hpp"
#include "faultline/ports/coordination.hpp"
#include "faultline/ports/crdt.hpp"
#include "faultline/ports/detectors.hpp"
#include "faultline/ports/gossip.hpp"
#include "faultline/ports/links.hpp"
#include "faultline/ports/membership.hpp"
#include "faultline/ports/ordering.hpp"
#include "faultline/ports/overlays.hpp"
#include "faultline/ports/registers.hpp"
#include "faultline/ports/replication.hpp"
#include "faultline/ports/routing.hpp"
#include "faultline/ports/scaling.hpp"
#include "faultline/ports/storage.hpp"
