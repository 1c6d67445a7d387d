"""The system in which each algorithm is explored. `catalogue` runs them, and docs/measured/explored.md shows the results."""

SYSTEMS = {}


def system(algorithms, processes, workload=(), below=None, uses=None, parameters=None, liar=None, faults=(),
           **budget):
    """Adds a system for each of the algorithms. `below` is the outermost algorithm, and `budget` has the options of
    `faultline explore`."""
    for name in algorithms.split():
        protocol = {"algorithm": below or name, "uses": dict(uses or {}), "parameters": parameters or {}}
        scenario = {"processes": processes, "protocol": protocol, "workload": list(workload), "until": "20s"}
        if faults:
            scenario["faults"] = list(faults)
        if liar is not None:  # a budget of lies does not cover a file whose liar changes every message
            says = "nothing" if "lies" in budget else "other"
            scenario["faults"] = [*faults, {"at": 0, "fault": "lie", "target": liar, "says": says}]
        SYSTEMS.setdefault(name, []).append((scenario, budget))


def ask(request, by="all", **more):
    return {"request": request, "by": by, "at": "1ms", **more}


def execute(command, by):
    return ask("Execute", by, commands={command: 1}, keys=1)


two_sends = [ask("Send", 0, to=1)] * 2
one_broadcast = [ask("Broadcast", 0)]
two_broadcasts = [ask("Broadcast", [0, 1])]
proposals = [ask("Propose")]
write_and_read = [ask("Write", 0), ask("Read", 1)]
write_and_reads = [ask("Write", 0), ask("Read", [1, 2])]
put_and_get = [execute("Put", 0), execute("Get", 1)]
updates = [ask("Update", [0, 1]), ask("Update", 0)]
yes = [ask("Propose", fields={"value": True})]
yes_and_no = [ask("Propose", 0, fields={"value": True}), ask("Propose", 1, fields={"value": False})]
all_commit = [ask("Propose", fields={"commit": True})]
one_aborts = [ask("Propose", [0, 1], fields={"commit": True}), ask("Propose", 2, fields={"commit": False})]
plain_raft = {"Raft.pre_vote": False, "Raft.check_quorum": False, "Raft.election_high": "150ms"}
# With equal time-outs, the runs of the file would split the vote for ever. The search covers the pause.
late_voter = [{"at": "140ms", "fault": "pause", "target": 2, "for": "60ms"}]
hierarchy = {"UniformConsensus": "HierarchicalUniformConsensus"}
total_order = {**hierarchy, "UniformReliableBroadcast": "AllAckUniformReliableBroadcast"}

# ---- links and transports
system("DirectLink SequenceNumber", 2, two_sends)
system("NetworkLink RetransmitForever EliminateDuplicates RetransmitUntilAcknowledged LogDelivered Datagrams Tcp",
       2, two_sends, losses=1, duplicates=1, timers=2)
system("Quic", 2, two_sends, crashes=0, losses=1, timers=2)
system("AuthenticateAndFilter AuthenticatedPerfectLink", 3, [ask("Send", [0, 2], to=1)], liar=2, duplicates=1, timers=2)

# ---- failure detectors and leaders
system("ExcludeOnTimeout MonarchicalLeaderElection", 3)
system("ConsensusBasedGroupMembership", 3, uses=hierarchy, crashes=2)
system("IncreasingTimeout PhiAccrual Swim ElectLowerEpoch MonarchicalEventualLeaderDetection", 2, timers=4)
system("LeaderBasedEpochChange LoggedLeaderBasedEpochChange", 2, timers=3)

# ---- routing
system("DistanceVector SpanningTreeProtocol", 2, timers=4)

# ---- batch processing
system("MapReduce", 2, [ask("Submit", 0, fields={"splits": [["a", "b"]]})], timers=2)

# ---- sharding and autoscaling
system("ShardedStore", 2, put_and_get, parameters={"ShardedStore.shards": 1}, timers=2)
system("Autoscaler", 2, [ask("Submit", 1)], parameters={"Autoscaler.slots": 1}, crashes=0)

# ---- clocks and snapshots
system("LamportClock VectorClock MatrixClock HybridLogicalClock", 3,
       [ask("Send", 0, to=1, at=0), ask("Send", 1, to=2, at=0), ask("Stamp", 2, at=0)])  # within one tick of a clock
system("ChandyLamport SnapshotWithoutOrder", 2, [ask("Transfer", 0, to=1), ask("Transfer", 1, to=0), ask("Record", 0)])

# ---- broadcasts
system("BasicBroadcast EagerReliableBroadcast LazyReliableBroadcast MajorityAckUniformReliableBroadcast "
       "NoWaitingCausalBroadcast WaitingCausalBroadcast UniformNoWaitingCausalBroadcast UniformWaitingCausalBroadcast",
       3, two_broadcasts)
system("AllAckUniformReliableBroadcast", 3, one_broadcast)
system("CausalBroadcastOverFifo", 3, two_broadcasts)
system("GarbageCollectingCausalBroadcast", 2, two_broadcasts)
system("BroadcastWithSequenceNumber UniformBroadcastWithSequenceNumber", 3, one_broadcast * 2)
system("BasicStubbornBroadcast LoggedBasicBroadcast LoggedMajorityAckUniformReliableBroadcast", 3, one_broadcast,
       timers=1)
system("AntiEntropy EagerProbabilisticBroadcast LazyProbabilisticBroadcast LightweightProbabilisticBroadcast "
       "RumourMongering", 3, one_broadcast, timers=2)
system("MerkleAntiEntropy", 3, one_broadcast, timers=2)
system("ConsensusBasedTotalOrderBroadcast", 2, two_broadcasts)
system("ConsensusBasedUniformTotalOrderBroadcast", 2, two_broadcasts, uses=total_order)
system("LoggedTotalOrderBroadcast", 2, one_broadcast, crashes=1, restarts=1, timers=0)
system("ConsensusBasedTerminatingBroadcast", 3, [ask("Broadcast", to=0)], uses=hierarchy)
system("BroadcastBasedViewSynchrony", 2, one_broadcast, uses=hierarchy)
system("ConsensusBasedUniformViewSynchrony", 3, one_broadcast, uses=hierarchy)

# ---- overlays
system("Gnutella", 3, [ask("Search", 0, fields={"file": 1})])
system("Kademlia", 3, [ask("Lookup", 0)])
system("Chord", 2, [ask("Lookup", 0)], timers=1)
system("ChordWithTimeouts KademliaWithTimeouts", 2, [ask("Lookup", 0)], timers=1)

# ---- registers and stores
system("ReadOneWriteAll", 3, write_and_reads)
system("MajorityVotingRegularRegister", 3, write_and_read)
system("ReadImposeWriteAll ReadImposeWriteMajority", 3, write_and_read + [ask("Read", 1)])
system("LoggedMajorityVoting", 3, write_and_read, timers=0)
system("FromOneToManyReaders FromRegularToAtomic", 2, write_and_read, below="FromOneToManyReaders")
system("FromOneToManyWriters", 2, [ask("Write"), ask("Read", 1)], uses={"AtomicRegister": "ReadImposeWriteAll"})
system("ReadImposeWriteConsultAll ReadImposeWriteConsultMajority", 2, [ask("Write"), ask("Read")])
system("QuorumStore", 3, put_and_get, crashes=0, timers=0)
system("ReadYourWritesStore", 2, [execute("Put", 0), execute("Get", 0)], crashes=0, timers=2)
system("CodedStore", 3, [ask("Store", 0), ask("Fetch", 1, fields={"number": 0})],
       parameters={"CodedStore.data": 2, "CodedStore.parity": 1}, timers=0)

# ---- consensus and commit
system("FloodingConsensus HierarchicalConsensus FloodingUniformConsensus HierarchicalUniformConsensus", 3, proposals)
system("UniformAsRegularConsensus", 3, proposals, uses=hierarchy)
system("FastConsensusFromUniform", 3, yes_and_no + [ask("Propose", 2, fields={"value": False})], uses=hierarchy)
system("LeaderDrivenConsensus ReadWriteEpochConsensus", 2, proposals, below="LeaderDrivenConsensus", timers=2)
system("LeaderDrivenConsensus", 3, proposals, crashes=0, timers=0)
system("LayeredEpochConsensus", 2, proposals, below="LeaderDrivenConsensus", timers=1)
system("LoggedLeaderDrivenConsensus LoggedReadWriteEpochConsensus", 2, proposals, below="LoggedLeaderDrivenConsensus",
       crashes=1, restarts=1, timers=0)
system("IdealCoin LocalCoin", 3, [ask("Release")])
system("BenOr BindingRandomizedConsensus", 3, yes)
system("BenOr RandomizedBinaryConsensusWithCoin BindingRandomizedConsensus", 2, yes_and_no, draws=4)
system("RandomizedConsensusWithLargeDomain RandomizedAsUniformConsensus", 2, proposals, draws=4)
for votes in (all_commit, one_aborts):
    system("TwoPhaseCommit", 3, votes, crashes=1, restarts=1, timers=2)
    system("ThreePhaseCommit", 3, votes)
    system("ConsensusBasedNonBlockingAtomicCommit NonBlockingAsAtomicCommit", 3, votes, uses=hierarchy)
system("BankOverAtomicCommit", 2, [ask("Execute", keys=2)], timers=1)

# ---- coordination
system("BullyElection", 2)
system("BullyElection", 3, timers=2)
system("BullyWithRecovery", 2, timers=2)
system("LamportMutex RicartAgrawala SuzukiKasami", 3, [ask("Enter")], crashes=0)
system("ChandyMisra", 3, [ask("Hungry")], crashes=0)
system("DijkstraRing", 2, crashes=0, timers=5)
system("TwoGenerals", 2, all_commit, crashes=0)
system("FlexiblePaxos", 2, proposals, below="LeaderDrivenConsensus", timers=1)
system("FastPaxos", 2, proposals, timers=1)
system("ConsensusFromTotalOrder", 2, proposals)
system("DetectorFromTerminatingBroadcast", 2, uses=hierarchy, timers=0)

# ---- replication
system("Raft LogStateMachine", 3, put_and_get, below="LogStateMachine", parameters=plain_raft, faults=late_voter,
       crashes=0, timers=1)
system("Raft", 3, below="LogStateMachine", parameters=plain_raft, timers=2)
system("MultiPaxos", 3, [execute("Put", 0)], below="LogStateMachine", crashes=0, timers=1, no_luck=True)
system("MultiPaxos", 2, put_and_get, below="LogStateMachine", crashes=0, timers=2, no_luck=True)
system("ViewstampedReplication KafkaReplication", 3, put_and_get, crashes=0, timers=0)
system("BroadcastStateMachine AppendLog BankMachine CounterMachine KeyValueStore LockMachine QueueMachine "
       "RegisterMachine SetMachine", 2, [ask("Execute")], below="BroadcastStateMachine", uses=total_order)
system("StateReplication GCounter GSet LWWMap LWWRegister MVRegister ORMap ORSet PNCounter SharedText TwoPhaseSet", 2,
       updates, below="StateReplication", crashes=0, timers=2)
system("OperationReplication", 2, updates)
system("OperationalTransformation", 3, [ask("Update", [1, 2])])
system("DeltaReplication", 2, updates, timers=2)
system("CausalTree", 2, updates, below="StateReplication", crashes=0, timers=2)

# ---- processes that lie
system("AuthenticatedEchoBroadcast SignedEchoBroadcast AuthenticatedDoubleEchoBroadcast ChannelOfConsistentBroadcasts "
       "ChannelOfReliableBroadcasts OralMessages", 4, one_broadcast, liar=0, memory=1000)
system("SignedMessages", 3, one_broadcast, liar=0)
system("ByzantineMaskingQuorum", 5, write_and_read, liar=4)
system("AuthenticatedDataByzantineQuorum AuthenticatedDataReadImpose", 4, write_and_read, liar=3)
system("DoubleWriteByzantineQuorum", 4, [ask("Write", 0), ask("Read", 0)], liar=3, lies=1)
system("ByzantineQuorumWithListeners", 2, write_and_read)
system("ThresholdCoin", 4, [ask("Release", fields={"domain": 2})], liar=3)
system("SignatureFreeConsensus", 2, yes_and_no, draws=1)
system("ByzantineRandomizedBinaryConsensus", 2, yes_and_no, draws=3)
system("ByzantineLeaderDrivenConsensus ByzantineLeaderBasedEpochChange ByzantineReadWriteEpochConsensus "
       "RotatingByzantineLeaderDetection", 2, proposals, below="ByzantineLeaderDrivenConsensus", timers=1)
system("StrongByzantineLeaderDrivenConsensus", 2, proposals, timers=0)
system("FastConsensusFromByzantine", 2, [ask("Propose", fields={"value": "attack"})], timers=0)
system("RotatingSenderByzantineBroadcast", 1, one_broadcast * 2, timers=0)
system("Pbft", 4, [execute("Put", 1)], below="LogStateMachine", liar=0, timers=0, memory=400)
system("HotStuff", 4, [execute("Put", 0)], below="LogStateMachine", crashes=0, timers=0)
system("Pbft HotStuff", 2, put_and_get, below="LogStateMachine", timers=2)
