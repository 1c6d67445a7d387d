// recovery_log.hpp: the history of Linux clients as an operation log, with the terms that their scenario declares.
#pragma once
#include "check/clients/availability.hpp"
#include "machines/group/recovery.hpp"

namespace faultline {

inline constexpr const char* advice_to_run_longer = R"(a later "until" would show whether that lasts)";

/// The kinds are writes and reads, and their parts are functions and keys.
struct RecoveryLog {
  RecoveryLog(const HistoryOfRun&, const history::Model&, const RecoveryRules&);

  OperationLog log;
  AvailabilityTerms terms;
  StreamId writes, reads;
  std::vector<std::size_t> origins;  ///< by ClientAttempt::number: the index in History::operations
};

/// A cas that did not match says nothing about writes. Many programs print it as "fail", but a workload never does.
bool may_be_mismatch(const HistoryOfRun&, const history::Model&, std::size_t operation);

/// Why a healthy system may stall so too, and what to do about it. Empty if it may not.
std::string doubt_about_stall(const ClientStall&, const RecoveryLog&, const HistoryOfRun&, const RecoveryRules&);

/// A sentence if writes end in nothing but refusals, such as "insufficient funds". Otherwise the empty string. Single
/// refusals are normal, so the log does not count them as failures.
std::string find_refused_writes(const HistoryOfRun&, const history::Model&, const RecoveryRules&);

// Who takes no part leaves no stall in the log. These return a sentence about one, or the empty string.
/// A server of a workload that has neither served nor rejected a final read.
std::string find_dead_server(const HistoryOfRun&, const RecoveryRules&);
/// A client program that still runs, although the history has ceased without final reads.
std::string find_silent_program(const HistoryOfRun&, const RecoveryRules&);

}  // namespace faultline
