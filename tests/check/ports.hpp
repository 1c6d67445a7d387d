// ports.hpp: the ports whose properties are tried by hand in ports_test.cpp: all there are (catalog_test.cpp).
#pragma once
#include "protocols/batch/ports.hpp"
#include "protocols/broadcast/ports.hpp"
#include "protocols/byzantine/consensus_ports.hpp"
#include "protocols/byzantine/ports.hpp"
#include "protocols/byzantine/variant_ports.hpp"
#include "protocols/clocks/ports.hpp"
#include "protocols/clocks/snapshot.hpp"
#include "protocols/commit/bank.hpp"
#include "protocols/commit/coordinated_attack.hpp"
#include "protocols/commit/ports.hpp"
#include "protocols/consensus/ports.hpp"
#include "protocols/coordination/ports.hpp"
#include "protocols/coordination/token_ring.hpp"
#include "protocols/crdt/ports.hpp"
#include "protocols/detectors/ports.hpp"
#include "protocols/gossip/ports.hpp"
#include "protocols/links/ports.hpp"
#include "protocols/membership/ports.hpp"
#include "protocols/ordering/ports.hpp"
#include "protocols/overlays/ports.hpp"
#include "protocols/registers/ports.hpp"
#include "protocols/replication/ports.hpp"
#include "protocols/routing/ports.hpp"
#include "protocols/scaling/ports.hpp"
#include "protocols/storage/objects.hpp"
#include "protocols/storage/ports.hpp"
#include "protocols/storage/session_store.hpp"

namespace faultline::testing {

using TriedPorts =
    types<FairLossLink, StubbornLink, PerfectLink, FifoLink, LoggedPerfectLink, PerfectFailureDetector, LeaderElection,
          EventuallyPerfectFailureDetector, EventualLeaderDetector, BestEffortBroadcast, ReliableBroadcast,
          UniformReliableBroadcast, FifoReliableBroadcast, FifoUniformReliableBroadcast, CausalReliableBroadcast,
          CausalUniformReliableBroadcast, StubbornBroadcast, LoggedBestEffortBroadcast, LoggedUniformReliableBroadcast,
          Consensus, UniformConsensus, RandomizedConsensus, RandomizedBinaryConsensus, LoggedUniformConsensus,
          UniformFastConsensus, EpochChange, EpochConsensus, LoggedEpochChange, LoggedEpochConsensus, CommonCoin,
          TotalOrderBroadcast, UniformTotalOrderBroadcast, LoggedUniformTotalOrderBroadcast,
          TerminatingReliableBroadcast, GroupMembership, ViewSynchronousBroadcast, UniformViewSynchronousBroadcast,
          RegularRegister, AtomicRegister, OneReaderAtomicRegister, SharedAtomicRegister, LoggedRegularRegister,
          AtomicCommit, NonBlockingAtomicCommit, TransactionalBank, ReplicatedStateMachine, ReplicatedLog, StateMachine,
          ConvergentObject, ConvergentDataType, ProbabilisticBroadcast, LogicalClock, CausalClock, BankSnapshot,
          ConsistentBankSnapshot, EventuallyConsistentStore, ObjectStore, Transport, AuthenticatedLink,
          ByzantineConsistentBroadcast, ByzantineReliableBroadcast, ByzantineConsistentChannel,
          ByzantineTotalOrderBroadcast, FastByzantineConsensus, ByzantineReliableChannel, SafeRegister,
          ByzantineLeaderDetector, ByzantineEpochChange, ByzantineEpochConsensus, WeakByzantineConsensus,
          ByzantineConsensus, CoordinatedAttack, DiningPhilosophers, FileSearch, KeyLookup, ShortestPathRouting,
          SessionStore, StabilizingTokenRing, SpanningTree, WordCountJob, JobService, MutualExclusion>;

}  // namespace faultline::testing
