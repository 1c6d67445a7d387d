// ports.hpp: the ports of machines that run programs of Linux, and what such a machine reports to their checker.
#pragma once
#include <string>

#include "kernel/machine.hpp"
#include "sim/machines/machine_messages.hpp"
#include "sim/process/algorithm_info.hpp"

namespace faultline {

inline constexpr Property property_of_batch_jobs{"M6", "FINISHES", PropertyKind::Safety,
                                                 "No command that must finish is blocked forever."};
inline constexpr Property property_of_agreed_lines{"M7", "AGREES", PropertyKind::Safety,
                                                   "The log lines that must agree are equal."};
inline constexpr Property property_of_exclusive_roles{"M9", "EXCLUSIVE", PropertyKind::Safety,
                                                      "No two machines have an exclusive role at the same time."};

struct LinuxServers {
  using Requests = types<>;
  using Indications = types<>;
  static constexpr std::string_view source = "Linux";
  static constexpr std::string_view summary = "Machines whose programs are the system under test.";
  static constexpr Property properties[] = {
      {"M1", "RUNS", PropertyKind::Safety, "No command is killed by a signal or exits with a non-zero code."},
      {"M3", "LOGS", PropertyKind::Safety, "No log line contains a string that the scenario forbids."},
      property_of_batch_jobs,
      property_of_agreed_lines,
      property_of_exclusive_roles};
};

struct LinuxClients {
  using Requests = types<>;
  using Indications = types<>;
  static constexpr std::string_view source = "Linux";
  static constexpr std::string_view summary = "Machines whose programs use the system under test, and check it.";
  static constexpr Property properties[] = {
      {"M2", "CLIENTS", PropertyKind::Safety, "Every client command exits with code 0."},
      {"M3", "LOGS", PropertyKind::Safety, "No log line contains a string that the scenario forbids."},
      {"M4", "HISTORY", PropertyKind::Safety, "The responses that clients received satisfy the consistency model."},
      {"M5", "RECOVERS", PropertyKind::Safety, "After the last fault, the system serves its clients again in time."},
      property_of_batch_jobs,
      property_of_agreed_lines,
      property_of_exclusive_roles};
};

/// Commands are numbered within their machine; see numbered_commands.hpp.
struct MachineReport {
  /// The machine is on, and is going to start these commands.
  struct Booted {
    std::string machine;
    std::uint32_t commands;
    std::uint32_t final_commands = 0;
    bool need_not_end = false;  ///< a client whose commands may run until the end
    bool forbids_texts = false;
    std::string ready{};  ///< the text that it must log
    bool must_finish = false, must_not_deadlock = false;
    Duration recovers_within{};  ///< 0: the scenario has no limit
    bool is_suite = false;
    std::string group{};
    std::vector<std::string> agreed{};  ///< the texts of "agree"
    std::string exclusive{};            ///< the text with which its exclusive role begins
  };
  /// It cannot start yet. The text is such as `db1 to log "ready"`, and empty when the wait is over.
  struct Waits {
    std::string what;
  };
  struct BecameReady {};
  /// A server without a health check has started again. Only with Scenario::must_recover.
  struct MustServeAgain {
    bool has_listened;  ///< before. Otherwise its only sign of service is "ready", which it may log only once
  };
  /// A health check has passed. Only with Scenario::must_recover.
  struct WasHealthy {
    bool is_last = false;  ///< there are no more checks, because the commands have ended
  };
  /// The commands were told to end, because an upgrade is due.
  struct BeganUpgrade {};
  /// It is going to start these commands in place of the earlier ones.
  struct Upgraded {
    std::uint32_t commands;
  };
  struct WroteForbiddenText {
    std::string text, line;
  };
  struct WroteAgreedText {
    std::string group, text;
    std::string rest;  ///< of the line, from the text on
    std::string key{};
  };
  struct WroteExclusiveText {
    std::string role;  ///< the text with which it begins
    std::string key, line;
    bool begins, can_end;
    std::optional<std::uint32_t> command;  ///< nothing if the writer has outlived its command
    std::uint64_t write;                   ///< the same for the lines of one write
  };
  struct Started {
    std::uint32_t command;
    bool is_setup;
    bool is_final = false;
  };
  struct Ended {
    std::uint32_t command;
    std::string program;
    std::int32_t status;     ///< as wait4 gives it
    std::string last_words;  ///< LastWords::clause()
    bool restarts, is_setup;
    bool leaves_daemon = false;  ///< a command of a server has succeeded, and its other processes go on
    bool is_final = false;
    bool was_told = false;     ///< Faultline has told it to end, and no signal that means a bug ended it
    bool is_crash = false;     ///< by a signal or an unhandled error that nothing excuses (unhandled_error.hpp)
    bool is_accepted = false;  ///< by MachineGroup::accepted_crashes
    std::string frames{};      ///< LastWords::frames
  };
  /// The last of those processes has ended.
  struct DaemonEnded {
    std::uint32_t command;
  };
  /// A process that is not the first one of its command was ended by a signal such as SIGSEGV.
  struct ChildCrashed {
    std::string program;
    std::int32_t status;
    std::string last_words;
  };
  struct SanitizerReported {
    std::string program, summary;
  };
  struct ActionEnded {
    std::string name;
    bool has_succeeded;
  };
  /// One run of a test suite has ended.
  struct SuiteEnded {
    enum class Outcome : std::uint8_t {
      Passed,          ///< with no fault during it or shortly before
      Excused,         ///< it shows nothing, whether it has passed or not
      Failed,          ///< before any fault
      FailedAgain,     ///< the same, but an earlier run had passed
      UsedNoServer,    ///< it has passed without sending a packet
      FailedLater,     ///< although the system has had time to recover
      FailedSilently,  ///< during a fault, which none of its calls has shown
      Undecided        ///< as FailedLater, but data that an earlier run has left behind may be the cause
    };
    Outcome outcome;
    Time began;
    std::string how;                   ///< such as: ended with exit code 1, after it wrote "..."
    std::vector<std::string> tests{};  ///< that have failed, by the JUnit report
    std::string error{};               ///< of a server, which the first run did not get
    bool has_passed_test = false;      ///< by the JUnit report
  };
  struct WasGivenUp {};  ///< Computer::give_up() has ended its programs
  struct JobAborted {};  ///< its programs are killed, because a rank has failed or called MPI_Abort
  struct WroteWrongMark {
    std::string why;
  };
};

/// "ended with exit code 1", or "was ended by SIGSEGV".
std::string words_for_status(std::int32_t status);

}  // namespace faultline
