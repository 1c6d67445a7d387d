// What shells offer. The scripts in completion/ ask for it with `faultline --complete WORDS...`.
#include <algorithm>
#include <ostream>
#include <set>

#include "cli/command_line/command_line.hpp"

namespace faultline::cli {
namespace {

using Declared = Options::Declared;
using Entries = std::vector<CommandLine::Entry>;

/// The context of the word to complete. It follows from the earlier words.
struct Position {
  const CommandLine::Entry* command = nullptr;
  std::string group;                 ///< such as "history", if only that was typed
  const Declared* option = nullptr;  ///< whose value is the last word
  std::size_t arguments = 0;         ///< of the command, before the last word
};

const Declared* find_option(const CommandLine::Entry& command, std::string_view name) {
  const auto& all = command.options->declared();
  const auto found = std::ranges::find(all, name, [](const Declared& d) { return std::string_view(d.name); });
  return found == all.end() || found->is_argument ? nullptr : &*found;
}

Position find_position(const Entries& entries, const std::vector<std::string>& words) {
  Position at;
  for (std::size_t i = 0; i + 1 < words.size(); ++i) {
    const std::string& word = words[i];
    if (at.option) {
      at.option = nullptr;  // this word is its value
    } else if (!at.command) {
      if (word.starts_with('-')) continue;
      const std::string name = at.group.empty() ? word : at.group + " " + word;
      const auto found = std::ranges::find(entries, name, [](const auto& entry) { return entry.help.name; });
      at.command = found == entries.end() ? nullptr : &*found;
      at.group = name;
    } else if (word.starts_with("--")) {
      const Declared* option = find_option(*at.command, word);
      if (option && !option->is_flag) at.option = option;
    } else {
      ++at.arguments;
    }
  }
  return at;
}

/// The argument number `index` of the command, or null.
const Declared* find_argument(const CommandLine::Entry& command, std::size_t index) {
  const Declared* last = nullptr;
  for (const Declared& d : command.options->declared()) {
    if (!d.is_argument) continue;
    last = &d;
    if (index-- == 0) return last;
  }
  return last && last->repeats ? last : nullptr;
}

class Printer {
 public:
  Printer(std::string_view typed, std::ostream& out) : typed_(typed), out_(out) {}

  /// Prints the word if what is typed is its beginning. Returns whether it is.
  bool offer(const std::string& word, std::string_view text = {}) {
    if (!word.starts_with(typed_)) return false;
    out_ << word;
    if (!text.empty()) out_ << '\t' << text;
    out_ << '\n';
    return true;
  }
  /// `before` is what stands before the value in the same word, such as "--log=".
  void offer(const Argument& value, const std::string& before = {}) {
    bool is_word = false;
    if (value.words)
      for (const std::string& word : value.words()) is_word = offer(before + word) || is_word;
    if (is_word) return;
    if (value.kind == Argument::Kind::File) out_ << ":file\n";
    if (value.kind == Argument::Kind::Folder) out_ << ":folder\n";
  }

 private:
  std::string_view typed_;
  std::ostream& out_;
};

void offer_commands(const Entries& entries, const std::string& group, Printer& printer) {
  std::set<std::string> groups;
  for (const auto& entry : entries) {
    const std::string& name = entry.help.name;
    const auto blank = name.find(' ');
    if (!group.empty()) {
      if (name.starts_with(group + " ")) printer.offer(name.substr(blank + 1), entry.help.summary);
    } else if (blank == name.npos) {
      printer.offer(name, entry.help.summary);
    } else if (groups.insert(name.substr(0, blank)).second) {
      printer.offer(name.substr(0, blank), entry.help.group_summary);
    }
  }
}

}  // namespace

void print_completions(const CommandLine& line, const std::vector<std::string>& words, std::ostream& out) {
  print_completions(line.entries(), words, out);
}

void print_completions(const Entries& entries, const std::vector<std::string>& words, std::ostream& out) {
  const std::string typed = words.empty() ? "" : words.back();
  Printer printer(typed, out);
  const Position at = find_position(entries, words);
  if (at.option) return printer.offer(at.option->value);
  if (typed.starts_with('-')) {
    const auto equals = typed.find('=');
    if (at.command && equals != typed.npos) {
      const Declared* option = find_option(*at.command, typed.substr(0, equals));
      if (option) printer.offer(option->value, typed.substr(0, equals + 1));
      return;
    }
    printer.offer("--help", "Print the help");
    if (!at.command && at.group.empty()) printer.offer("--version", "Print the version");
    if (!at.command) return;
    for (const Declared& d : at.command->options->declared())
      if (!d.is_argument) printer.offer(d.name, d.text.substr(0, d.text.find_first_of(";:")));
    return;
  }
  if (!at.command) return offer_commands(entries, at.group, printer);
  if (const Declared* argument = find_argument(*at.command, at.arguments)) printer.offer(argument->value);
}

}  // namespace faultline::cli
