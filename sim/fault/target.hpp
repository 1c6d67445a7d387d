// target.hpp: which processes a fault hits.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/core/compiled_once.hpp"
#include "sim/core/types.hpp"

namespace faultline {

/// So many processes, drawn at random when the fault begins.
struct RandomTarget {
  std::uint32_t count = 1;
  bool operator==(const RandomTarget&) const = default;
};
/// The process that has a role when the fault begins. The "leader" is the one that most processes hold for the leader.
/// A "follower" is drawn among the other members that are up. If there is no leader, each of them is a follower.
/// Any other role is one of MachineGroup::roles, and means the machine that took it last and still has it.
struct RoleTarget {
  static constexpr std::string_view follower = "follower";
  std::string role;
  std::vector<ProcessId> companions{};  ///< also part of the target, such as the clients on the leader's side
  bool operator==(const RoleTarget&) const = default;
};
/// The processes of a group or of a region of the scenario.
struct GroupTarget {
  std::string group;
  bool operator==(const GroupTarget&) const = default;
};
/// A list names its processes; an empty list means every process. All other targets are resolved to a list when the
/// fault begins.
using Target = CompiledOnce<std::variant<std::vector<ProcessId>, RandomTarget, RoleTarget, GroupTarget>>;

inline bool is_follower(const Target& target) {
  const auto* named = std::get_if<RoleTarget>(&target);
  return named != nullptr && named->role == RoleTarget::follower;
}

inline std::vector<ProcessId> companions_of(const Target& target) {
  const auto* named = std::get_if<RoleTarget>(&target);
  return named != nullptr ? named->companions : std::vector<ProcessId>{};
}

/// The processes of a target that has been resolved; an empty list means every process.
inline const std::vector<ProcessId>& resolved(const Target& target) { return std::get<std::vector<ProcessId>>(target); }

}  // namespace faultline
