// decision_chance.hpp: how likely a randomized consensus is to decide soon, if the network is as bad as it can be.
//
// An adversary chooses which message arrives next. It has seen all random numbers that were drawn before, but not those
// that will be drawn. The result is the exact probability that all processes decide before any process begins another
// round, in the schedule that is worst for them.
#pragma once
#include "explore/system_states.hpp"

namespace faultline {

class DecisionChance {
 public:
  /// `states` must have no faults.
  DecisionChance(SystemStates& states, std::uint32_t rounds) : states_(states), rounds_(rounds) {}

  /// The probability. Returns nothing if `go_on` returned false. Throws std::invalid_argument if a run can go on for
  /// ever within these rounds, or if a process draws from more than eight numbers.
  std::optional<double> calculate(const std::function<bool(std::uint64_t states)>& go_on);

 private:
  struct Next {
    std::string state;
    std::uint32_t draw;
    double chance;
  };
  struct Frame {
    std::uint64_t fingerprint;
    std::vector<Next> next;
    std::size_t done = 0;
  };
  class Collector;
  std::optional<double> known_end(std::uint32_t history);
  Frame frame(const std::string& state);
  double worst(const std::vector<Next>&) const;

  SystemStates& states_;
  const std::uint32_t rounds_;
  std::unordered_map<std::uint64_t, double> known_;  // by fingerprint; -1: it is not known yet
};

}  // namespace faultline
