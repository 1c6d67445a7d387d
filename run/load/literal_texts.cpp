#include "run/load/literal_texts.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <set>

#include "check/judge/missed_plan.hpp"
#include "run/console/problems.hpp"
#include "run/trace/text.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/machines/machine_text.hpp"

namespace faultline {
namespace {

/// Adds NAME for each $NAME and ${NAME}.
void add_dollar_variables(std::string_view text, std::set<std::string>& names) {
  constexpr std::string_view capitals = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
  const auto is_in_name = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  for (std::size_t at = text.find('$'); at != std::string_view::npos; at = text.find('$', at + 1)) {
    const std::string_view rest = text.substr(at + (text.substr(at).starts_with("${") ? 2 : 1));
    const std::string name(rest.begin(), std::ranges::find_if_not(rest, is_in_name));
    const bool has_small_letter = std::ranges::any_of(name, [](unsigned char c) { return std::islower(c) != 0; });
    if (name.find_first_of(capitals) == 0 && !has_small_letter) names.insert(name);
  }
}

/// Stops where another program reads the variables. That may be a later word, as in `timeout 5 sh -c`.
void add_dollar_variables(const MachineCommand& words, std::set<std::string>& names) {
  constexpr std::array shells{"sh", "ash", "bash", "dash", "fish", "ksh", "zsh"};
  constexpr std::array languages{"awk", "gawk", "mawk", "make", "perl", "php"};
  bool is_in_shell = false;
  for (const std::string& word : words) {
    const std::string program = word.substr(word.rfind('/') + 1);
    const bool has_script = word.starts_with('-') && !word.starts_with("--") && word.contains('c');
    if ((is_in_shell && has_script) || std::ranges::contains(languages, program)) return;
    is_in_shell = is_in_shell || std::ranges::contains(shells, program);
    add_dollar_variables(word, names);
  }
}

std::string warning_of_variable(const std::string& name, const MachineGroup& group) {
  return "warning: no shell expands $" + name + " for " + group.name +
         ", so its programs get the literal text. Write {env " + name +
         "} for your shell's variable, or use sh -c for the machine's";
}

std::vector<std::string> warnings_of_expressions(const MachineGroup& group) {
  std::vector<std::string> warnings;
  const auto look_at = [&](const std::string& key, const std::string& text, const std::string& advice = "") {
    if (!looks_like_regular_expression(text)) return;
    warnings.push_back("warning: " + json_text::quote(text) + " in \"" + key + "\" of " + group.name +
                       " looks like a regular expression, but it is matched literally" + advice);
  };
  look_at("ready", group.ready);
  look_at("leader", group.leader);
  look_at("follower", group.follower);
  for (const std::string& text : group.forbidden) look_at("forbid", text, ". Write a list to forbid several strings");
  return warnings;
}

}  // namespace

void warn_of_literal_texts(const Loaded& loaded, const Console& console) {
  for (const MachineGroup& group : loaded.scenario.machines) {
    std::set<std::string> names;
    for (const MachineCommand& command : all_commands_of(group)) add_dollar_variables(command, names);
    for (const auto& [_, value] : group.environment) add_dollar_variables(value, names);
    for (const std::string& name : names)
      complain(printable(loaded.file) + ": " + warning_of_variable(name, group), console);
    for (const std::string& warning : warnings_of_expressions(group))
      complain(printable(loaded.file + ": " + warning), console);
  }
}

}  // namespace faultline
