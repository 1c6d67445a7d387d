// computer_of_group.hpp: the computer of a machine of the key "machines". It has what outlasts a crash of its process.
#pragma once
#include "machines/computer/computer.hpp"
#include "machines/group/finish_progress.hpp"
#include "machines/group/served_ports.hpp"
#include "machines/mpi/endpoint.hpp"
#include "sim/fault/fault.hpp"

namespace faultline {

namespace rpc {
class CallTap;
}
namespace workloads {
struct WorkloadPlan;
}

class ComputerOfGroup final : public Computer {
 public:
  ComputerOfGroup(EquipmentOfRun&, const kernel::MachineSetup&);
  /// Null if the process has none.
  static ComputerOfGroup* find(const EquipmentOfRun&, ProcessId);

  /// Ends all programs, because the simulation cannot go on with them. `why` follows the name of the machine.
  void give_up(Context&, const std::string& why);
  /// A server may wait for clients forever, but a rank has no others.
  bool must_not_deadlock() const { return group_.must_finish || group_.mpi; }
  /// Is it a server that must serve again after the last fault?
  bool must_stay_up() const;
  /// Updates `ports`. Call it after its programs have run.
  void watch_ports();
  /// A command of a server has started, which is not of its set-up.
  void note_serving();
  /// All programs have ended by themselves, and none will start again.
  void note_idle() { end_span(false); }
  /// An upgrade begins or ends now. That is a disturbance of the run.
  void note_upgrade() { last_upgrade_ = run().now(); }
  Time last_upgrade() const { return last_upgrade_; }
  rpc::CallTap& calls() const { return *calls_; }
  /// Its log has begun a role of its group, or "leader".
  void take_role(const std::string& role);
  /// Ends its leadership and its other roles, because its programs have ended.
  void lose_roles();

  std::string lose_power(Time monotonic) override;
  /// It still answers packets afterwards.
  bool kill(Context&) override;
  bool wipe_disk() override;
  void set_condition(const ProcessCondition&) override;
  std::uint64_t disturb(Context&, const Fault&, std::size_t line, bool begins) override;
  void add_facts(RunFacts&) const override;
  std::optional<Duration> handle_loss(ProcessId from, std::string_view bytes) override;
  std::optional<Time> has_role_since(const std::string& role) const override;
  void reseed(Key) override;
  bool can_amend(const Scenario&) const override;
  void amend() override;

  bool is_set_up = false;             ///< its set-up commands have succeeded, and its disk was not wiped since
  bool is_setting_up = false;         ///< its set-up has begun, and has not succeeded yet
  std::optional<Time> leads_since{};  ///< by its log; in the time of the run
  bool was_ready = false;             ///< at any time of the run (readiness.hpp)
  bool has_listened = false;          ///< on a port of TCP, at any time of the run
  bool has_lost_programs = false;     ///< by a kill or by give_up(), since its last start
  std::size_t upgrades = 0;           ///< that it has taken
  std::set<std::uint32_t> ended_finals{};
  std::shared_ptr<const workloads::WorkloadPlan> workload{};  ///< null if the machine runs programs
  std::uint64_t requests_made = 0;                            ///< by its workload
  /// A violation can rest on it, because it is a client or has an assertion, a forbidden line or a failed program.
  bool is_witness = false;
  std::set<ProcessId> destinations{};  ///< of its packets
  FinishProgress finish{};
  ServedPorts ports{};
  bool has_planned_requests = false;  ///< its workload has started
  struct Restart {
    Time at{};
    Duration delay{};
  };
  std::map<std::uint32_t, Restart> restarts{};  ///< by command: the latest one since the machine booted
  MpiEndpoint mpi{};
  std::map<std::string, Time> roles_since{};  ///< as `leads_since`, for the other roles
  std::optional<Duration> termination{};      ///< the grace period of a TerminateFault that its next step carries out
  bool is_terminating = false;                ///< until its commands start again
  bool has_finished = false;                  ///< its commands have once ended for good, by themselves and with success
  Duration first_start_took{};                ///< until a server was ready
  std::vector<std::string> due_actions{};     ///< of ActionFaults, which its next step starts
  std::set<std::string> running_actions{};
  std::set<std::string> effective_actions{};  ///< as in RunFacts
  bool was_called = false;                    ///< another machine has tried to connect to it
  std::set<std::string> xml_files{};          ///< that its test suite has written, for JUnit reports
  /// The faults that have broken a call of a server while a call of its test suite was open.
  std::uint64_t faults_within_calls = 0;

 private:
  void set_timer(Context&, Duration after, const MachineWake&) const override;
  void note_excuses() override;
  void before_running() override;
  void note_file_change(const std::string& path) override;
  void note_failed_disk(const std::string& fault);
  bool can_affect_verdict() const override;
  bool uses(const ComputerOfGroup&) const;
  bool has_port_moved(const kernel::OpenPort&) const;
  void add_closed_ports(RunFacts&) const;
  void end_span(bool was_stopped);
  bool see_syscall(SyscallEvent&);
  bool begin_call_fault(const CallFault&, std::size_t line);
  void move();
  void update_addresses();

  const MachineGroup& group_;
  const ProcessId process_;
  const std::shared_ptr<rpc::CallTap> calls_;
  bool has_failed_disk_ = false;
  std::uint32_t moves_ = 0;
  std::map<std::uint32_t, std::uint32_t> moved_hosts_;  // as in MachineSetup
  HostNames changed_names_;                             // by dns faults
  Time last_upgrade_{};
  std::vector<ServerSpan> spans_;
  std::vector<DiskLoss> disk_losses_;
  std::map<std::string, std::vector<Time>> roles_taken_;
  std::vector<std::string> recent_syscalls_;  // since `millisecond_of_syscalls_`
  Time millisecond_of_syscalls_{};
  std::optional<std::uint64_t> step_of_held_syscall_;  // by its record
};

}  // namespace faultline
