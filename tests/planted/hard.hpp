// hard.hpp: the planted bugs that a thousand runs from seed 1 do not find, for the strategies swarm and aimed.
// Those of swarm have a scenario (kept.hpp), and planted_nightly.cpp hunts them all.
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
                                                       "OldestCertificatePbft",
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

/// The same two lists for the strategy aimed.
inline constexpr std::array<std::string_view, 6> hard_for_aimed{"FirstAnswerService",    "ForgetfulHintStore",
                                                                "HandedOverLeaseRaft",   "HastyMembersRaft",
                                                                "OldestCertificatePbft", "RepeatedChangeRaft"};
inline constexpr std::array<std::string_view, 1> beyond_aimed{"FirstAnswerService"};

/// No random run shows this bug, because it needs an adversary that sees the coin (coin_attack_test.cpp).
inline bool needs_adversary(const Bug& bug) { return bug.name == "EarlyCoinConsensus"; }

/// What the tests demand of a strategy.
struct Demands {
  Strategy strategy;
  std::span<const std::string_view> hard, beyond_search;

  bool is_hard(const Bug& bug) const { return std::ranges::count(hard, bug.name) > 0; }
  bool is_beyond_search(const Bug& bug) const { return std::ranges::count(beyond_search, bug.name) > 0; }
  /// Only the strategy aimed draws the lies with old certificates that UnlockedHotStuff needs.
  bool can_show(const Bug& bug) const {
    return !needs_adversary(bug) && (strategy == Strategy::Aimed || bug.name != "UnlockedHotStuff");
  }
};
inline constexpr Demands of_swarm{Strategy::Swarm, hard, beyond_search};
inline constexpr Demands of_aimed{Strategy::Aimed, hard_for_aimed, beyond_aimed};

inline bool is_hard(const Bug& bug) { return of_swarm.is_hard(bug); }

}  // namespace faultline::planted
