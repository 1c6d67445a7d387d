// job_checker.hpp: checks FINISHES, AGREES and EXCLUSIVE, which apply to servers and clients alike.
#pragma once
#include <map>

#include "check/check.hpp"
#include "machines/checkers/output_rules.hpp"

namespace faultline {

class JobChecker {
 public:
  void see(const Observation&, Tally&);
  void crash(ProcessId);
  void finish(const RunFacts&, Tally&) const;

 private:
  struct Machine {
    std::string name{};
    bool must_finish = false, must_not_deadlock = false;
    bool has_started = false, is_down = false;
  };

  std::string describe_machines(const RunFacts&, bool is_deadlock) const;

  std::map<ProcessId, Machine> machines_;
  OutputRules rules_;
  bool has_failure_ = false;  // then a deadlock is only its consequence
};

}  // namespace faultline
