// dead_parts.hpp: the stalls of check/clients/availability.hpp, as release 60d002a3 reported them.
#pragma once
#define FAULTLINE_HIDES_STALL  // see the end of check/clients/availability.hpp
#include "machines/runtime/recovery_log.hpp"
#undef FAULTLINE_HIDES_STALL

namespace faultline {

/// Operations of one kind, which have all failed since some time.
struct DeadOperations {
  std::string noun{};                   ///< such as `write of the key "k0"`
  std::vector<std::size_t> attempts{};  ///< numbers of History::operations, in the order of their beginnings
  std::string doubt{};                  ///< why a healthy system may fail so too; empty if it may not
};

/// The stalled kinds, functions and keys. `since` is the time at which the system had recovered from the last fault.
std::vector<DeadOperations> find_dead_operations(const HistoryOfRun&, const history::Model&, const RecoveryRules&,
                                                 Time since);
/// A sentence about an operation that hangs. Empty if there is none.
std::string find_hanging_operation(const HistoryOfRun&, const RecoveryRules&);
/// A sentence about the writes if they are stalled, and otherwise empty.
std::string find_unanswered_writes(const HistoryOfRun&, const history::Model&, const RecoveryRules&);

}  // namespace faultline
