// decisive_step.hpp: finds the step after which a run fails anyway.
//
// A *branch* equals the failing run up to a time. Then all faults end, except that a crashed process restarts only as
// planned; no other fault begins; and all randomness is new. The requests stay. If most branches from a time still
// violate the property, the damage is done by then. Bisection finds the first such time, first among the steps of the
// timeline and then among all steps, so that a short budget still gives a range. The share of failing branches need not
// grow steadily, so the counts are part of the result.
#pragma once
#include <chrono>

#include "explain/timeline/timeline.hpp"

namespace faultline::explain {

inline constexpr std::chrono::seconds default_branching_time{15};

struct DecisiveStep {
  struct Count {
    std::uint32_t failures = 0, runs = 0;
    std::optional<Scenario> passing{};
    bool follows_step = false;  ///< by a nanosecond
  };
  /// By the time from which the branches differ.
  std::map<Time, Count> counts{};
  /// The branches from `safe` mostly pass, and those from `doomed` mostly fail. Either may not have been found.
  std::optional<Time> safe{}, doomed{};
  bool is_complete = false;     ///< the budget sufficed
  std::optional<Entry> step{};  ///< the last step before `doomed`
  std::size_t number = 0;       ///< of that step in the timeline; 0 if it is not there
  Timeline differences{};       ///< the first steps of a passing branch from `safe` that the failing run lacks

  const Scenario* passing() const { return safe && counts.at(*safe).passing ? &*counts.at(*safe).passing : nullptr; }
  /// Whether `step` is decisive. It is not if half of the branches fail even before it.
  bool is_sharp() const { return is_complete && step && 2 * counts.at(safe.value()).failures < counts.at(*safe).runs; }
};

/// Returns nothing if the run cannot be branched, as with a fixed schedule or a handler that crashes. `goes_on` is
/// called ten times a second.
std::optional<DecisiveStep> find_decisive_step(const Run&, Duration budget, const std::function<bool()>& goes_on);

/// The result, the counts and the differences, each as a sentence without a capital.
std::vector<std::string> sentences_of(const DecisiveStep&);
/// The same as one text for print_steps().
std::string text_of(const DecisiveStep&);

}  // namespace faultline::explain
