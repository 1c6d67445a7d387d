// syscall_watch.hpp: learns the syscall sites of a run, and a sample of the visits to each.
#pragma once
#include <map>

#include "faults/plan/aim.hpp"
#include "sim/fault/syscall_site.hpp"

namespace faultline {

struct SeenSyscall {
  struct Visit {
    SiteVisit visit;
    bool can_be_short, is_of_child, is_at_leader;
  };
  SyscallClass kind{};
  std::uint64_t count = 0;
  std::vector<Visit> visits{};  ///< in their order
};

class SyscallWatch {
 public:
  void see(const SyscallEvent&, const std::string& group);
  /// The sites with their visits from `begin` to before `end`, unless there are none.
  std::map<SiteName, SeenSyscall> between(Time begin, Time end) const;

 private:
  /// Of one machine. The sample is thinned out as it grows, so that it spans the whole run.
  struct Sample {
    std::vector<SeenSyscall::Visit> visits;
    Duration least_gap{};
  };
  struct Site {
    SyscallClass kind{};
    std::uint64_t count = 0;
    std::map<ProcessId, Sample> samples{};
  };

  std::map<SiteName, Site> sites_;
};

}  // namespace faultline
