// Commands that a replicated log handles itself: they change its members or its leader (Ongaro's dissertation,
// 2014, chapters 3.10 and 4). A client sends them like any other command, and they are appended, committed and lost
// in the same way. A state machine answers them with an empty response. A workload contains them only if the
// scenario names them.
#pragma once
#include <set>
#include <vector>

#include "protocols/replication/session.hpp"
#include "sim/process/algorithm_info.hpp"

namespace faultline {

/// Replaces the members of the log. The command is committed when the change is complete. It is ignored if `members` is
/// empty or another change is not complete.
struct ChangeMembers {
  std::vector<ProcessId> members;
  static constexpr bool by_hand = true;
  static constexpr EventTraits traits{.means = EventMeaning::ChangesMembers};
  /// Returns an empty string if this command is valid, and otherwise a description of valid values.
  std::string allowed() const {
    const bool differ = std::set(members.begin(), members.end()).size() == members.size();
    return members.empty() || !differ ? "members: at least one process, and none twice" : "";
  }
};

/// Makes the member `to` the leader as soon as its log is up to date. The transfer may fail even if the command is
/// committed.
struct TransferLeadership {
  ProcessId to;
  static constexpr bool by_hand = true;
  static constexpr EventTraits traits{.means = EventMeaning::ChangesLeader};
};

/// A log may also have commands of its own with these meanings.
inline bool is_for_log(const Payload& command) {
  if (command.is<ChangeMembers>() || command.is<TransferLeadership>()) return true;
  const EventMeaning means = catalog().meaning_of(command.type());
  return means == EventMeaning::ChangesMembers || means == EventMeaning::ChangesLeader;
}
/// Returns the command in a log entry if it is for the log itself, and an empty payload if it is for the state machine.
/// A client may have submitted it, or it may be in the log without a Submission.
inline Payload for_log(const Payload& appended) {
  const auto submission = appended.as<Submission>();
  const Payload& command = submission ? submission->command : appended;
  return is_for_log(command) ? command : Payload();
}

}  // namespace faultline
