// rate_limits.hpp: finds the lines of a scenario that ask for more events than a run can have.
//
// Such a run would take gigabytes or hours before it fails. The limits count events and not their distance, so a short
// burst may have any rate.
#pragma once
#include <string_view>
#include <vector>

#include "sim/engine/workload.hpp"

namespace faultline {

/// The parameters whose timer comes again and again until the run ends. Other times may be as short
/// as they like, because their timers stop or their times grow.
inline constexpr std::string_view endless_periods[] = {"AntiEntropy.period",
                                                       "BullyWithRecovery.timeout",
                                                       "Chord.period",
                                                       "ChordWithTimeouts.period",
                                                       "CodedStore.period",
                                                       "DeltaReplication.period",
                                                       "DijkstraRing.period",
                                                       "DetectorFromTerminatingBroadcast.period",
                                                       "DistanceVector.period",
                                                       "ElectLowerEpoch.period",
                                                       "ExcludeOnTimeout.period",
                                                       "KademliaWithTimeouts.refresh",
                                                       "LightweightProbabilisticBroadcast.period",
                                                       "MaelstromBroadcast.read_every",
                                                       "MaelstromGSet.read_every",
                                                       "MerkleAntiEntropy.period",
                                                       "MultiPaxos.heartbeat",
                                                       "PhiAccrual.period",
                                                       "Raft.heartbeat",
                                                       "ReadYourWritesStore.period",
                                                       "RetransmitForever.period",
                                                       "ShardedStore.retry",
                                                       "SpanningTreeProtocol.period",
                                                       "StateReplication.period",
                                                       "Swim.period"};

/// Returns a problem for the line of the workload with which too many requests are due in one second, for what a
/// process would repeat too often, and for each of the endless periods that makes too many timers. `plans` are those of
/// the scenario.
std::vector<ScenarioError> find_excessive_rates(const Scenario&, const std::vector<WorkPlan>& plans);

}  // namespace faultline
