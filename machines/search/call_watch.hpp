// call_watch.hpp: learns the kinds of call of a run, for the search of call_faults.hpp.
#pragma once
#include <map>
#include <set>

#include "faults/plan/machine_activity.hpp"
#include "sim/engine/observer.hpp"

namespace faultline {

class CallWatch {
 public:
  explicit CallWatch(const Scenario&);
  void see(const CallEvent&);
  void see_connection(ProcessId from, ProcessId to, Time at);
  /// Adds all connections, and the calls from `begin` on.
  void add_to(MachineActivity&, Time begin) const;
  /// Adds the calls before `end` as kinds of their own.
  void add_boot_to(MachineActivity&, Time end) const;

 private:
  struct Seen {
    std::vector<Time> times;
    std::size_t order;
  };

  void add(ProcessId from, ProcessId to, std::string_view pattern, Time at);

  const Scenario& scenario_;                                // whose end changes when a snapshot resumes as a longer run
  std::vector<std::size_t> groups_;                         // by process
  std::set<std::pair<std::size_t, std::size_t>> searched_;  // the groups of caller and callee
  std::map<CallName, Seen> kinds_;
  Duration longest_lease_{};
};

/// Appends the kinds of a run with faults that `known` lacks, up to a limit.
void add_new_kinds_of_call(MachineActivity& known, const MachineActivity& later);

}  // namespace faultline
