// real_course.hpp: when the faults and the requests of a run of real programs were. Shrinking aims with that.
#pragma once
#include <map>
#include <optional>
#include <vector>

#include "sim/engine/observer.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

struct RealCourse {
  /// A fault that has begun, a time in which a machine was down, an upgrade, or stalls that have an end.
  struct Disturbance {
    Time from{};
    Time to = Time::max();  ///< Time::max() if it has not ended
  };
  struct Request {
    std::string group{};
    MachineWorkload::Request written{};
  };
  std::vector<std::optional<Time>> beginnings{};  ///< by line of the plan
  std::vector<Disturbance> disturbances{};
  std::vector<Request> requests{};     ///< of workloads, in their order, without the final reads
  std::optional<Time> first_answer{};  ///< in the history

  /// When the last disturbance that began before `at` ends. It is later than `at` if one is in force then.
  Time calm_before(Time at) const;

  Time clients_begin{};  ///< when the first client stopped waiting for its servers
  Time final_phase{};    ///< as in Trial
  /// A syscall that a DiskFault has made fail, with the arguments of fault_at_syscall().
  struct FailedSyscall {
    ProcessId process{};
    std::string pattern{}, error{};
    Time at{};
    std::uint64_t nth = 0;
  };
  std::vector<FailedSyscall> failed_syscalls{};
};

class RealCourseWatch final : public Sink, public Observer {
 public:
  /// The scenario must outlive it.
  explicit RealCourseWatch(const Scenario&);
  void add(const Record&) override;
  void observe(const Observation&) override;
  void observe_syscall(const SyscallEvent&) override;
  /// Adds the disturbances that have no records. With RunFacts::last_disturbance, the course is never calm earlier than
  /// RECOVERS takes it to be.
  void finish(Time last_disturbance);

  RealCourse course;
  std::vector<Time> times;  ///< of all records

 private:
  void add_fault(const Record&);
  void add_line(const Record&, const PlacedMachine&);

  const Scenario& scenario_;
  const std::vector<PlacedMachine> machines_;
  std::map<std::uint64_t, std::size_t> of_line_;  // the disturbance of a line of the plan
  std::map<ProcessId, std::size_t> of_machine_;   // of a machine that is down
  std::map<ProcessId, Time> last_waits_;          // by client
  std::vector<std::uint32_t> wait_types_;
  std::map<std::pair<ProcessId, int>, RealCourse::FailedSyscall> open_syscalls_;  // by thread
};

}  // namespace faultline
