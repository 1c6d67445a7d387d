// machine_step.hpp: what a machine that runs programs does in one step (linux_machine.cpp).
#pragma once
#include "machines/computer/command_numbers.hpp"
#include "machines/computer/ports.hpp"
#include "machines/group/computer_of_group.hpp"
#include "machines/group/machine_packets.hpp"
#include "machines/rpc/call_errors.hpp"
#include "machines/runtime/machine_log.hpp"
#include "machines/runtime/sent_requests.hpp"

namespace faultline {

struct MachineTimer {
  /// The first command may start.
  struct Begin {};
  /// A command that has ended starts again.
  struct Again {
    std::uint32_t command;
  };
  /// An upgrade, a SIGKILL or the finale may be due. `at` is a time of the run.
  struct Agenda {
    Time at;
  };
  /// An attempt of the health check starts or times out. Only the latest timer counts.
  struct Health {
    std::uint32_t number;
  };
};

/// The commands of a machine.
struct MachinePrograms {
  static constexpr bool runs_program = true;  ///< see Algorithm::runs_program
  struct Running {
    std::uint32_t command;
    nodes::LastWords last;
    UnhandledErrorWatch errors{};
    kernel::StopCause cause = kernel::StopCause::Own;  ///< of its end
  };
  /// The traffic since a main command last started.
  struct Startup {
    bool has_called_server = false, has_heard_client = false;
    std::optional<Time> first_response{};  ///< from a server
    bool has_caller = false;               ///< another group has connected to it
  };
  struct Recovery {
    std::uint64_t ready_lines;  ///< MachineLog::ready_lines at its beginning
  };
  /// The main commands were told to end.
  struct Stop {
    std::optional<Time> kills_at;  ///< nothing: they have got SIGKILL
  };
  struct Health {
    std::uint32_t timers = 0;             ///< that were set
    std::optional<std::int32_t> attempt;  ///< the latest one, by the number of Machine::start()
    bool is_running = false, has_passed = false;
    nodes::LastWords last;
    std::string failure;  ///< the latest one that was logged
  };
  struct Action {
    std::string name;
    nodes::LastWords last{};
    bool is_running = true;
  };
  /// The command that serves MachineGroup::adapter_port.
  struct Adapter {
    struct Request {
      std::int32_t connection;
      std::string line;
    };
    std::optional<std::int32_t> command;
    bool is_ready = false;
    std::string unread;                                    ///< of its stdout
    std::map<std::int32_t, std::string> partial_requests;  ///< by connection
    std::vector<Request> waiting;
    std::optional<std::int32_t> served;  ///< the connection whose request it has
  };
  /// The runs of MachineGroup::suite.
  struct Suite {
    struct Run {
      Time began;
      std::uint64_t faults, faults_within_calls;  ///< at its beginning
      bool is_after_recovery;
      std::uint32_t signals = 0;  ///< that it has got, because it is overdue
      bool has_used_server = false;
      bool may_have_written = false;   ///< it has sent something other than a GET or HEAD request
      bool may_have_met_data = false;  ///< set at its end
    };
    struct Usual {
      Duration length;
      rpc::CallErrors errors;
      std::vector<std::string> passed;  ///< by the JUnit report
      std::int32_t status;
    };
    std::optional<Run> run;
    std::optional<Usual> usual;  ///< from the first run that has passed
    std::uint32_t runs = 0, passes_in_a_row = 0;
    Time last_end{};                  ///< of a run, or of the wait before the first
    bool has_met_fault = false;       ///< the last run has
    bool may_have_left_data = false;  ///< since a run has failed, none has passed
    bool has_aborted_write = false;   ///< a fault has disturbed a run that may have written, and none has passed since
    bool has_tried_again = false, has_failed = false;
    SentRequests requests;
    std::string awaited;  ///< as in MachineReport::Waits
  };
  std::map<std::int32_t, Running> running;  ///< by the number of Machine::start()
  std::map<std::int32_t, Running> daemons;  ///< the same, of those with MachineReport::Ended::leaves_daemon
  std::set<std::int32_t> living;            ///< the same numbers, of the main commands that still have a process
  std::set<std::uint32_t> restarting;       ///< commands that wait for MachineTimer::Again
  std::set<std::uint32_t> succeeded;        ///< main commands
  std::optional<ProcessId> awaited;         ///< for may_start()
  bool has_come_to_commands = false;        ///< it neither waits nor is in its set-up
  bool has_come_to_finals = false;
  std::optional<Stop> stop;
  std::optional<Time> looks_at;  ///< the earliest MachineTimer::Agenda
  MachineLog log;
  PacketSender sender;
  Health health;
  Startup startup;
  Time started_at{};                       ///< of the main commands
  std::optional<Recovery> recovery;        ///< it has started again, and shown no sign of service since
  std::map<std::int32_t, Action> actions;  ///< by the number of Machine::start()
  Adapter adapter;
  Suite suite;
};

class MachineStep {
 public:
  MachineStep(Context&, MachinePrograms&);

  // Call go_on() after each of these.
  void boot();
  /// Starts the first command, or waits for the groups that must be ready.
  void begin();
  void start_again(std::uint32_t command);
  void receive(const Packet&);
  void look(const MachineTimer::Agenda&);
  void check_health(const MachineTimer::Health&);
  void receive(ProcessId from, const MpiFrame&);
  /// Kills the programs, because their MPI job was aborted.
  void leave_job();

  void go_on();
  void wake(const MachineWake&);

 private:
  const Scenario& scenario() const;
  Time time_of_run() const;
  /// Starts this command of the set-up, or else the main commands.
  void start_from(std::size_t command);
  void start_main_commands();
  void start(std::uint32_t command);

  /// Null if the command has ended.
  MachinePrograms::Running* find_running(int started);
  MachineLog::Writer writer_of(const kernel::MachineOutput::Text&);
  void carry_out(kernel::MachineOutput);
  /// For a command that is no part of the system under test, so that no checker sees it.
  static void erase_output_of(int started, kernel::MachineOutput&);
  void note_crash(const kernel::MachineOutput::Crash&);
  void note_end(const kernel::MachineOutput::End&);
  void note_end_of_last_process(int started, kernel::StopCause);
  void note_if_nothing_runs();
  void report_end(const MachinePrograms::Running&, int status, const std::string& last_words, bool leaves_daemon);
  void note_if_ready();
  void begin_recovery();
  void note_if_serving_again();

  // ---- crash_excuses.cpp defines these
  void note_received(const Packet&);
  void note_sent(const Packet&);
  bool is_crash(const MachinePrograms::Running&, int status) const;
  bool has_stopped_for_fault(const MachinePrograms::Running&, int status) const;
  bool has_stopped_for_injected_error(const MachinePrograms::Running&, int status) const;
  bool awaits_dependency() const;
  bool accepts_crash(const std::string& report) const;

  // ---- upgrades and the finale. machine_agenda.cpp defines these
  void follow_agenda();
  Time time_of_upgrade(const MachineUpgrade&) const;
  std::size_t count_due_upgrades() const;
  /// Is it a client whose final commands now take the place of the others?
  bool has_only_finals_left() const;
  void take_due_upgrade();
  void stop_main_commands(const std::string& why, Duration before_kill);
  void signal_main_commands(int signal);
  void go_on_with_stop();
  bool may_start_finals();
  void set_agenda_timer();
  Time final_phase() const;
  void publish_stage();

  // ---- health_check.cpp defines these
  bool awaits_health() const;
  bool repeats_health_checks() const;
  Duration time_to_next_health_check() const;
  void begin_health_checks();
  void pass_health_check();
  void set_health_timer(Duration after);
  /// Kills what is left of the attempt.
  void stop_health_check();
  void fail_health_check(const std::string& how);
  /// Removes what belongs to the attempt.
  void take_health_output(kernel::MachineOutput&);

  // ---- operator_actions.cpp defines these
  void start_due_actions();
  bool has_running_action() const;
  /// Removes what belongs to the actions.
  void take_action_output(kernel::MachineOutput&);

  // ---- suite_runs.cpp defines these
  struct SuiteResult {
    bool has_passed = false;
    std::string how;  ///< as in MachineReport::SuiteEnded
    std::vector<std::string> passed{}, failed{};
  };
  SuiteResult read_suite_result(int status, const std::string& last_words) const;
  void follow_suite();
  FaultsSoFar faults_for_suite() const;
  std::string what_suite_awaits() const;
  bool is_suite_due() const;
  bool is_suite_done() const;
  void interrupt_overdue_suite();
  bool may_data_explain_failure(const rpc::CallErrors&) const;
  MachineReport::SuiteEnded::Outcome judge_failed_suite(const rpc::CallErrors&, const std::string& error_of_server);
  /// Returns whether the run is a violation.
  bool end_suite_run(int status, const std::string& last_words);

  // ---- served_adapter.cpp defines these
  /// Passes requests to the adapter and responses to the clients, and removes the responses from the log.
  void take_adapter_output(kernel::MachineOutput&);
  void take_adapter_line(const std::string& line);
  void take_adapter_transfer(const kernel::MachineOutput::Transfer&);

  // ---- the ranks of an MPI job. machines/runtime/rank_step.cpp defines these
  void take_frame(const kernel::MachineOutput::ChannelData&);
  void send_frame(const nodes::FrameHeader&, std::string text, std::string_view payload);
  void abort_job();

  Context& ctx_;
  MachinePrograms& state_;
  ComputerOfGroup& computer_;
  const MachineGroup& group_;
  bool has_new_input_ = false;  // a command has started or has got a signal, since the last go_on()
};

}  // namespace faultline
