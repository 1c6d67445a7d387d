// recovery.hpp: judges RECOVERS, which says that the system serves its clients again after the last fault.
#pragma once
#include <set>

#include "check/check.hpp"
#include "machines/group/history_events.hpp"

namespace faultline {

struct RecoveryRules {
  Time calm{};                ///< the last beginning or end of a fault; 0 if there was none
  std::string lasting{};      ///< why the faults are not over, such as "a server is down"; empty if they are
  Duration limit{};           ///< 0: there is none, and the property cannot be violated
  Time end{};                 ///< of the run
  std::string usual_error{};  ///< since `calm`, as the end of a sentence
  Time finale{};
  std::set<std::string> servers{};   ///< of all workloads, as in OperationContact
  bool allows_late_success = false;  ///< `limit` applies only to an outage that lasts until the end
};

void judge_recovery(const HistoryOfRun&, const history::Model&, const RecoveryRules&, Tally&);

}  // namespace faultline
