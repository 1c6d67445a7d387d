// leader_by_log.hpp: which machine leads, by the texts "leader" and "follower" in the logs.
#pragma once
#include "machines/group/computer_of_group.hpp"
#include "machines/runtime/leader_texts.hpp"
#include "sim/core/json.hpp"

namespace faultline {

/// The leader as one machine sees it. A line in the log of another machine changes it, so it looks at the computers.
class LeaderByLog {
 public:
  LeaderByLog() {}
  LeaderByLog(const EquipmentOfRun&, ProcessId self);

  /// Takes a line of the log of this machine, which may also begin or end its other roles.
  void see(std::string_view line) const;
  /// The machine whose log has named it the leader last. If logs also say when a leadership ends, a machine holds
  /// itself for the leader until then.
  std::optional<ProcessId> leader() const;

  template <class Out> void put(Out& out) const {
    if constexpr (std::is_same_v<Out, json::Writer>) out.put(leader());
    else codec::put(out, leader());
  }
  void get(codec::Reader& in) { in.fail("a machine cannot be read from bytes"); }

 private:
  const EquipmentOfRun* all_ = nullptr;
  ProcessId self_{};
  std::vector<ProcessId> rivals_;
  LeaderTexts texts_;
  std::map<std::string, LeaderTexts> other_roles_;
};

}  // namespace faultline
