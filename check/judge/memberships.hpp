// memberships.hpp: the members that a replicated service may have. They follow from the changes that clients asked for.
#pragma once
#include "check/check.hpp"

namespace faultline {

/// A service must answer only if a majority of its members is correct. The service itself says who its members are. But
/// it could be wrong: for example, it could carry out an old change of the members again, and so lose its majority.
/// That must not excuse it. So its members count only if the changes that clients asked for can explain them.
class Memberships {
 public:
  explicit Memberships(std::uint32_t processes) : asked_(processes) {}

  void see(const Observation&);  ///< of the outermost module
  void crash(ProcessId p) { asked_[index(p)].reset(); }
  /// The groups of voters that a protocol has. A group is replaced by the members of the last change that was answered,
  /// if no change that may have taken effect last asked for that group.
  std::vector<std::vector<ProcessId>> explained(std::vector<std::vector<ProcessId>> groups) const;

 private:
  struct Change {
    std::vector<ProcessId> members;  ///< in order
    Time asked;
    std::optional<Time> answered{};  ///< a change without an answer may take effect at any time
  };
  bool is_superseded(const Change&) const;

  std::vector<Change> changes_;
  std::vector<std::optional<std::size_t>> asked_;  // by process: the change that its client waits for
};

}  // namespace faultline
