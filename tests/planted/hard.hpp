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

inline constexpr std::array<std::string_view, 14> hard{"AbdicatingRaft",
                                                       "FigureEightRaft",
                                                       "FirstAnswerService",
                                                       "ForgetfulHintStore",
                                                       "ForgetfulPromiseMultiPaxos",
                                                       "ForgetfulVoterRaft",
                                                       "HandedOverLeaseRaft",
                                                       "HastyMembersRaft",
                                                       "LazyBroadcastWithoutLatecomers",
                                                       "OvercountingRaft",
                                                       "RecountingDoubleEcho",
                                                       "RepeatedChangeRaft",
                                                       "StalePromiseMultiPaxos",
                                                       "StaleRoundRaft"};

/// The hard bugs that the search of planted_nightly.cpp does not find. Their scenarios follow their descriptions.
inline constexpr std::array<std::string_view, 4> beyond_search{"FirstAnswerService", "HandedOverLeaseRaft",
                                                               "HastyMembersRaft", "StaleRoundRaft"};

/// A thousand runs from seed 1 find these bugs with the strategy swarm, but not with the default strategy. So the quick
/// test takes swarm for them, and planted_nightly.cpp takes the default strategy.
inline constexpr std::array<std::string_view, 3> sooner_by_swarm{"CredulousPbft", "ObedientMultiPaxos",
                                                                 "ShortFlooding"};

/// No random run shows this bug, because it needs an adversary that sees the coin (coin_attack_test.cpp).
inline bool needs_adversary(const Bug& bug) { return bug.name == "EarlyCoinConsensus"; }

inline bool is_sooner_by_swarm(const Bug& bug) { return std::ranges::count(sooner_by_swarm, bug.name) > 0; }
inline bool is_hard(const Bug& bug) { return std::ranges::find(hard, bug.name) != hard.end(); }
inline bool is_beyond_search(const Bug& bug) { return std::ranges::count(beyond_search, bug.name) > 0; }

}  // namespace faultline::planted
