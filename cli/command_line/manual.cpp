// The manual page, made from what the commands say of themselves.
#include <ostream>
#include <sstream>

#include "cli/command_line/command_line.hpp"

namespace faultline::cli {
namespace {

/// `text` as man(7) needs it: a plain hyphen, no escapes, and no line that begins with a request.
std::string escaped(const std::string& text) {
  std::string result;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool begins_line = i == 0 || text[i - 1] == '\n';
    if (begins_line && (text[i] == '.' || text[i] == '\'')) result += "\\&";
    if (text[i] == '-') result += "\\-";
    else if (text[i] == '\\') result += "\\e";
    else result += text[i];
  }
  return result;
}

void print_sentence(const std::string& text, std::ostream& out) {
  out << escaped(text) << (text.ends_with('.') ? "\n" : ".\n");
}

/// Lines such as "  0  the same events" as a list.
void print_exit_codes(const std::string& lines, std::ostream& out) {
  std::istringstream all(lines);
  int code = 0;
  while (all >> code) {
    std::string text;
    std::getline(all >> std::ws, text);
    out << ".TP\n" << code << '\n' << escaped(text) << '\n';
  }
}

void print_command(const CommandLine::Entry& entry, std::ostream& out) {
  out << ".SS faultline " << entry.help.name;
  for (const Options::Declared& d : entry.options->declared())
    if (d.is_argument) out << ' ' << d.name << (d.repeats ? "..." : "");
  out << '\n';
  print_sentence(entry.help.summary, out);
  if (!entry.help.details.empty()) print_sentence(entry.help.details, out);
  for (const Options::Declared& d : entry.options->declared()) {
    out << ".TP\n.B " << escaped(d.name);
    if (!d.is_argument && !d.is_flag) out << " \\fI" << escaped(d.value.name) << "\\fR";
    out << '\n';
    print_sentence(d.text, out);
  }
  if (!entry.help.exit_codes.empty() && entry.help.exit_codes != usual_exit_codes) {
    out << ".PP\nExit status:\n";
    print_exit_codes(entry.help.exit_codes, out);
  }
  out << ".PP\nExamples:\n.EX\n" << escaped(entry.help.examples) << ".EE\n";
}

}  // namespace

void print_manual(const CommandLine& line, std::ostream& out) {
  out << R"(.TH FAULTLINE 1 "" "Faultline" "User Commands"
.SH NAME
faultline \- test distributed systems by deterministic simulation, fault injection and model checking
.SH SYNOPSIS
.B faultline
.I COMMAND
.RI [ options ]
.SH DESCRIPTION
A scenario is a JSON file that specifies the protocol, processes, network, faults and expected result of a run.
The same file reproduces the run bit for bit; runs of Linux binaries also depend on the host. A digest identifies a run.
.SH COMMANDS
)";
  for (const auto& entry : line.entries()) print_command(entry, out);
  out << R"(.SS Every command
.TP
.BR \-h ", " \-\-help
Explain the command, with examples.
.TP
.BR \-V ", " \-\-version
Print the version. Only without a command.
.SH EXIT STATUS
)";
  print_exit_codes(usual_exit_codes, out);
  out << R"(.SH ENVIRONMENT
.TP
NO_COLOR
A non-empty value disables coloured output.
)";
}

}  // namespace faultline::cli
