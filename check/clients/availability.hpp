// availability.hpp: the one rule that decides whether a system serves its clients.
//
// After the last fault, every stream of operations (operation_log.hpp) that keeps trying must succeed within a bound. A
// stream is *stalled* if, since its last success, it has waited for longer than the bound or has kept failing. Under a
// permanent fault the failures need not be consecutive. A stall makes a run inconclusive. It is a violation if the
// system has a deadline, and clients tried for that long.
//
// No threshold is a share of the run, so a longer healthy prefix cannot hide an outage. Healthy systems are slow or
// reject requests too, so a wait or a series of failures must also be twice as long as those that the system has
// overcome since the last fault. Adapters differ only in the AvailabilityTerms that their system model implies.
#pragma once
#include <set>

#include "check/clients/operation_log.hpp"
#include "sim/engine/facts.hpp"

namespace faultline {

/// The bound for a system whose timers are unknown. It outlasts TCP's initial retransmission timeout of 1 s.
inline constexpr Duration default_response_bound = std::chrono::milliseconds(1500);
/// One attempt may find a dead connection and the next a former leader, so only the third failure means anything.
inline constexpr std::size_t few_failures = 3;
/// A service that rejects every other request at random ends one run in a thousand with so many failures.
inline constexpr std::size_t many_failures = 10;

struct AvailabilityTerms {
  Time healed{};                              ///< the last start or end of a fault; 0 if there was none
  bool has_lasting_fault = false;             ///< a crash or cut outlives the run
  bool is_lossless = true;                    ///< false if message loss may explain single failures
  bool needs_every_kind = false;              ///< one failure stalls a kind of operation that has never succeeded
  Duration bound = default_response_bound;    ///< the longest normal wait
  std::size_t least_failures = few_failures;  ///< a shorter series is normal
  Duration deadline{};                        ///< 0: the system promises none, so no stall is a violation
  std::size_t least_evidence = few_failures;  ///< the conclusive failures that a violation needs
  Time load_ends = Time::max();  ///< later successes end no outage, because an overloaded service recovers when idle
  std::set<StreamId> excused{};  ///< such as clients that are cut off
};

/// Points into the log, as does FirstRecovery.
struct ClientStall {
  StreamId stream = whole_service;
  std::vector<const ClientAttempt*> attempts{};  ///< unsuccessful, by time of invocation; never empty
  Time until{};                                  ///< the latest end among them
  std::string text{};
  const ClientAttempt* overdue = nullptr;  ///< the attempt that shows a missed deadline, if any
};
/// The stalls at the end of the log: those with failures from the widest scope down, then the oldest pending operation.
std::vector<ClientStall> find_stalls(const OperationLog&, const AvailabilityTerms&);

/// How a stream fared from the last fault to its next success, for a deadline that a late success misses too.
struct FirstRecovery {
  bool was_tried = false;
  std::optional<Time> at{};
  const ClientAttempt* overdue = nullptr;
};
FirstRecovery find_recovery(const OperationLog&, StreamId, const AvailabilityTerms&);

/// May a client that waits so long give up before a healthy service can respond over this network?
inline bool is_too_short_a_wait(const RunFacts& run, Duration wait) {
  constexpr int message_delays = 10;  // forwarding, an election and a commit
  return wait / message_delays < run.worst_delay_since_disturbance;
}

}  // namespace faultline
