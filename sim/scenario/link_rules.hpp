// link_rules.hpp: which rules of a scenario's network apply to a link.
#pragma once
#include <chrono>
#include <string_view>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace faultline {

/// The latency of a link for which no rule gives one.
inline constexpr Duration default_link_latency = std::chrono::milliseconds(1);

/// The median of some samples. They do not depend on the seed, so all runs of a scenario have the same.
Duration usual_latency(const Distribution&);

/// Is the process in the list? An empty list has all processes.
bool covers(const std::vector<ProcessId>& list, ProcessId);

class LinkRules {
 public:
  /// The scenario must live longer than this.
  explicit LinkRules(const Scenario&);

  /// Returns the rules of `between` and of `links` that change the base of this link. Later rules win.
  std::vector<const LinkModel*> of(ProcessId from, ProcessId to) const;

 private:
  const Network* network_;
  std::vector<std::string_view> regions_;  // by process; empty if no rule names a region
};

}  // namespace faultline
