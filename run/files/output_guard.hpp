// output_guard.hpp: refuses an output that would destroy something, before the command does its work.
//
// There is one rule: an output replaces only an empty file or our own earlier output of its kind (file_kind.hpp), and
// never a saved failure. A command declares its outputs with Argument::output(), and the command line makes the guard.
// write_file() applies the rule again, also to a name that nobody declared. Each function that reads a user's file
// calls note_input(), so the guard also knows the files that other files name.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "run/console/usage.hpp"

namespace faultline {

/// There is one at a time. Without one, the functions below do nothing.
class OutputGuard {
 public:
  /// Takes the inputs and outputs that the command line names. Throws Misuse if an output cannot be written, or if it
  /// breaks the rule, is an input or another output, or is being resumed by another command.
  explicit OutputGuard(const std::vector<NamedFile>&);
  ~OutputGuard();
  OutputGuard(const OutputGuard&) = delete;
  OutputGuard& operator=(const OutputGuard&) = delete;
};

/// The command reads this file, or will. "-" is the standard input. Throws Misuse if it is an output, by any name.
void note_input(const std::string& file);

/// Sets the output of an option, if the command chooses its name or its kind. Call it before the command reads files.
/// Throws as the guard does.
void note_output(const NamedFile&);

/// Lets the command read an output of its own, to go on where it was. Call it after all inputs were read.
void resume_output(const std::string& file);

/// Returns a sentence if writing the file now would break the rule.
std::optional<std::string> why_not_replaceable(const std::string& file);

/// Is the file an output of the command, by any name?
bool is_output(const std::string& file);

bool has_outputs();

}  // namespace faultline
