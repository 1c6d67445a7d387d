// leader_texts.hpp: whether a line in the log of a machine begins or ends its leadership.
#pragma once
#include <span>
#include <string>
#include <string_view>

#include "sim/scenario/machines/machines.hpp"

namespace faultline {

/// The texts "leader" and "follower" of a machine. An empty one is in no line.
class LeaderTexts {
 public:
  LeaderTexts() = default;
  /// Throws std::runtime_error if it cannot fill their placeholders.
  LeaderTexts(const PlacedMachine& machine, std::span<const PlacedMachine> all)
      : LeaderTexts({machine.group->leader, machine.group->follower}, machine, all) {}
  /// The same for another role.
  LeaderTexts(const MachineRole& role, const PlacedMachine& machine, std::span<const PlacedMachine> all)
      : leader_(fill_placeholders_on_machine(role.begins, machine, all)),
        follower_(fill_placeholders_on_machine(role.ends, machine, all)) {}

  bool tell_of_ends() const { return !follower_.empty(); }
  /// "leader" does not count in a line with a "follower" that contains it, such as "no longer leader".
  bool begins_leadership(std::string_view line) const {
    const bool is_part_of_follower = follower_ != leader_ && has(follower_, leader_);
    return has(line, leader_) && !(is_part_of_follower && has(line, follower_));
  }
  bool ends_leadership(std::string_view line) const { return has(line, follower_) && !begins_leadership(line); }

 private:
  static bool has(std::string_view line, std::string_view text) {
    return !text.empty() && line.find(text) != std::string_view::npos;
  }

  std::string leader_, follower_;
};

}  // namespace faultline
