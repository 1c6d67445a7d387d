// machine_state.hpp: the final state of each machine and of its commands, as RunResult stores it.
#pragma once
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/types.hpp"

namespace faultline {

struct MachineLogLine {
  Time at{};
  std::string text{};
};

struct CommandSummary {
  /// Crashed and Killed: by a fault. Stopped: by an upgrade, or for the final commands.
  enum class State : std::uint8_t { NotStarted, Runs, Ended, Crashed, Killed, Stopped };
  struct Failure {
    Time at{};
    std::int32_t status = 0;                   ///< as wait4 gives it
    bool is_fatal = false;                     ///< it was a signal, or the command does not restart
    std::vector<MachineLogLine> last_lines{};  ///< of its machine
  };
  std::string program{};  ///< without its folder
  bool is_setup = false;
  State state = State::NotStarted;
  Time since{};             ///< of the state
  std::int32_t status = 0;  ///< if it has ended
  std::uint64_t starts = 0, failures = 0;
  std::optional<Failure> failure{};  ///< the first fatal one, or else the last one
  bool is_final = false;
  std::size_t upgrade = 0;  ///< that it belongs to, from 1
};

struct MachineSummary {
  std::string name{}, address{};
  bool is_client = false, is_down = false, is_paused = false;
  std::vector<CommandSummary> commands{};  ///< in the order of all_commands_of()
  std::deque<MachineLogLine> last_lines{};
  std::string missing_ready{};                   ///< the text of "ready", if it has never logged it
  std::optional<MachineLogLine> almost_ready{};  ///< the first line that has this text, if capital letters do not count
};

}  // namespace faultline
