// hard.hpp: the planted bugs that a thousand runs from seed 1 do not find. Each has a scenario (kept.hpp), and
// planted_nightly.cpp hunts them.
#pragma once
#include "tests/planted/hunt.hpp"

namespace faultline::planted {

/// A bug that this many runs find is not hard.
inline constexpr std::uint64_t easy_runs = 1'000;

/// Ends shrinking by its trials and not by the clock, so that the result is the same on every machine.
inline ShrinkOptions at_most_trials(std::uint64_t trials) {
  return {.time = std::chrono::hours(1), .most_trials = trials};
}

/// Is the property one of those that the bug is said to break?
inline bool breaks(const Bug& bug, const std::string& check) {
  return (" " + std::string(bug.breaks) + " ").find(" " + check + " ") != std::string::npos;
}

inline constexpr std::array<std::string_view, 19> hard{"AbdicatingRaft",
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
                                                       "TimelessPaxos"};

/// The hard bugs that the search of planted_nightly.cpp does not find. Their scenarios follow their descriptions.
inline constexpr std::array<std::string_view, 6> beyond_search{"FirstAnswerService",     "HandedOverLeaseRaft",
                                                               "HastyMembersRaft",       "RepeatedChangeRaft",
                                                               "StalePromiseMultiPaxos", "StaleRoundRaft"};

/// No random run shows these bugs. One needs an adversary that sees the coin (coin_attack_test.cpp), and one a leader
/// that acts on an old certificate (stale_leader_test.cpp).
inline bool needs_adversary(const Bug& bug) {
  return bug.name == "EarlyCoinConsensus" || bug.name == "UnlockedHotStuff";
}

inline bool is_hard(const Bug& bug) { return std::ranges::find(hard, bug.name) != hard.end(); }
inline bool is_beyond_search(const Bug& bug) { return std::ranges::count(beyond_search, bug.name) > 0; }

}  // namespace faultline::planted
