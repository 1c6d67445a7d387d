// hard.hpp: the planted bugs that a thousand runs from seed 1 do not find. `measure` hunts all.
#pragma once
#include "tests/planted/hunt.hpp"

namespace faultline::planted {

inline constexpr std::array<std::string_view, 20> hard{"AbdicatingRaft",
                                                       "FigureEightRaft",
                                                       "FirstAnswerService",
                                                       "ForgetfulHintStore",
                                                       "ForgetfulPromiseMultiPaxos",
                                                       "ForgetfulTwoPhaseCommit",
                                                       "ForgetfulVoterRaft",
                                                       "HandedOverLeaseRaft",
                                                       "HastyMembersRaft",
                                                       "LazyBroadcastWithoutLatecomers",
                                                       "LowestPromiseMultiPaxos",
                                                       "OldVotesRaft",
                                                       "OvercountingRaft",
                                                       "RecountingDoubleEcho",
                                                       "RepeatedChangeRaft",
                                                       "StalePromiseMultiPaxos",
                                                       "StaleReadRaft",
                                                       "StaleRoundRaft",
                                                       "TimelessPaxos",
                                                       "TwoPhaseThreePhaseCommit"};

/// No random run shows this bug, because it needs an adversary that sees the coin. coin_attack_test.cpp has one.
inline bool needs_adversary(const Bug& bug) { return bug.name == "EarlyCoinConsensus"; }

inline bool is_hard(const Bug& bug) { return std::ranges::find(hard, bug.name) != hard.end(); }

}  // namespace faultline::planted
