// command.hpp: the interface of a command of `faultline`.
//
// A new command is one new file, cli/NAME/command.cpp, and no other change. The build finds the file and calls its
// function NAME_command(). Help, shell completion and the manual page are made from what the command declares.
// cli/diff/command.cpp is a short example.
#pragma once
#include <memory>
#include <string>
#include <vector>

#include "cli/command_line/options.hpp"
#include "run/console/console.hpp"
#include "run/console/usage.hpp"

namespace faultline::cli {

/// The section of the help that lists a command. Sections have this order, and a section lists its commands by name.
enum class Topic : std::uint8_t { Run, Explain, FindBugs, Catalogue };

struct CommandHelp {
  std::string name;                ///< as typed: "run", or "history check" for `check` in the group `history`
  Topic topic = Topic::Run;        ///< where the help lists the command
  std::string summary;             ///< what the command does, in a line without a full stop
  std::string details = {};        ///< what else users must know, in sentences; the manual page has it
  std::string examples = {};       ///< command lines, each indented by two blanks and ending in a line break
  std::string exit_codes = {};     ///< lines such as "  0  the same events\n", or usual_exit_codes
  std::string group_summary = {};  ///< for "history check": what the commands of the group `history` do
};

/// What the numbers of ExitCode mean for a command that runs a scenario.
extern const char* const usual_exit_codes;

class Command {
 public:
  virtual ~Command() = default;
  /// What the help, the completion and the manual page say of the command.
  virtual CommandHelp help() const = 0;

  /// Declares arguments and options, and where their values go. Called once, before run().
  virtual void declare(Options&) = 0;

  /// Runs the command after all values were read. Returns an ExitCode. Throws Misuse if the values make no sense.
  virtual int run(Console&) = 0;
};

/// All commands: one for each file of tools/command and machines/command (cmake/modules.cmake).
std::vector<std::unique_ptr<Command>> all_commands();

}  // namespace faultline::cli
