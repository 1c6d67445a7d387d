// command_line.hpp: finds the command that a command line names, reads its options and runs it.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/command_line/command.hpp"

namespace faultline::cli {

class CommandLine {
 public:
  CommandLine();
  /// If `only` names a command, the others are left out, because declaring their options slows down every start.
  explicit CommandLine(std::string_view only);
  ~CommandLine();

  /// Runs the command that the arguments name and returns its ExitCode. Reports wrong usage on the error stream.
  /// Throws what the command throws.
  int run(int argc, char** argv, Console&);

  struct Entry {
    std::unique_ptr<Command> command;
    CommandHelp help;
    CLI::App* app;
    std::unique_ptr<Options> options;
  };
  /// All commands in the order of the help.
  const std::vector<Entry>& entries() const { return entries_; }
  /// The command of that name, or null.
  const Entry* find(std::string_view name) const;

 private:
  CLI::App& add_app(const CommandHelp&);
  int parse_and_run(int argc, char** argv, Console&);
  const Entry* parsed() const;

  std::unique_ptr<CLI::App> app_;
  std::vector<Entry> entries_;
  std::optional<Duration> time_limit_;  // of a command that does not declare --for itself
};

/// Prints what a shell offers for the last of `words`, which follow the name of the program: one candidate a line, with
/// a tab before its description. The line ":file" or ":folder" asks the shell to complete paths.
void print_completions(const CommandLine&, const std::vector<std::string>& words, std::ostream&);
/// The same for a program with other commands.
void print_completions(const std::vector<CommandLine::Entry>&, const std::vector<std::string>& words, std::ostream&);

/// Throws Misuse if a value is empty, because `--seeds "$unset"` does not mean the same as no --seeds.
void refuse_empty_values(const CLI::App&);

/// Prints the manual page in the format of man(7).
void print_manual(const CommandLine&, std::ostream&);

/// A command with its options, such as "--seed". Tests use it.
struct CommandWords {
  std::string name;  ///< empty for the options without a command
  std::vector<std::string> options;
};
std::vector<CommandWords> command_words();

}  // namespace faultline::cli
