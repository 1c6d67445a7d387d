#include "sim/scenario/machines/machine_text.hpp"

#include <algorithm>
#include <charconv>
#include <filesystem>

namespace faultline {
namespace {

constexpr std::string_view spaces_of_commands = " \t\r\n";

bool is_operator_of_shell(std::string_view word) {
  constexpr std::string_view operators[] = {"&&", "||", "|", "&", ";", "<", ">", ">>", "2>", "2>&1"};
  return std::ranges::find(operators, word) != std::end(operators);
}

/// Takes one word from the beginning of the text. Returns false if a quote is not closed.
bool take_word_of_command(std::string_view& text, std::string& word) {
  char quote = 0;
  while (!text.empty() && (quote != 0 || !spaces_of_commands.contains(text[0]))) {
    const char c = text[0];
    const std::size_t placeholder = word.ends_with('$') ? 0 : length_of_placeholder(text);
    const bool may_escape = c == '\\' && text.size() > 1 && quote != '\'';
    std::size_t taken = 1;
    if (placeholder > 0) {
      word += text.substr(0, placeholder);
      taken = placeholder;
    } else if (may_escape && (quote == 0 || text[1] == '"' || text[1] == '\\')) {
      word += text[1];
      taken = 2;
    } else if (quote == 0 && (c == '"' || c == '\'')) {
      quote = c;
    } else if (c == quote) {
      quote = 0;
    } else {
      word += c;
    }
    text.remove_prefix(taken);
  }
  return quote == 0;
}

}  // namespace

std::optional<NameAndPort> split_name_and_port(std::string_view text) {
  const std::size_t colon = text.find(':');
  if (colon == 0 || colon == std::string_view::npos) return std::nullopt;
  const std::string_view digits = text.substr(colon + 1);
  std::uint16_t port = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), port);
  if (error != std::errc{} || end != digits.data() + digits.size() || port == 0) return std::nullopt;
  return NameAndPort{std::string(text.substr(0, colon)), port};
}

std::variant<MachineCommand, std::string> split_command(std::string_view text) {
  MachineCommand words;
  while (true) {
    text.remove_prefix(std::min(text.size(), text.find_first_not_of(spaces_of_commands)));
    if (text.empty()) return words;
    const std::string_view typed = text.substr(0, text.find_first_of(spaces_of_commands));
    if (is_operator_of_shell(typed))
      return ", which contains " + std::string(typed) + ", but no shell runs a command; write \"sh -c '...'\"";
    if (!take_word_of_command(text, words.emplace_back())) return ", in which a quote is not closed";
  }
}

std::vector<MachineCommand> all_commands_of(const MachineGroup& group) {
  std::vector<MachineCommand> all = group.setup;
  all.insert(all.end(), group.commands.begin(), group.commands.end());
  for (const MachineUpgrade& upgrade : group.upgrades)
    all.insert(all.end(), upgrade.commands.begin(), upgrade.commands.end());
  all.insert(all.end(), group.final_commands.begin(), group.final_commands.end());
  return all;
}

std::string folder_named_in(const std::string& file, const std::string& here) {
  namespace fs = std::filesystem;
  fs::path folder = here.empty() ? "." : here;
  if (folder.is_relative()) {
    std::error_code problem;
    folder = fs::absolute(fs::path(file).parent_path() / folder, problem);
    const fs::path real = fs::weakly_canonical(folder, problem);  // ".." behind a link is the parent of its target
    if (!problem) folder = real;
  }
  std::string text = folder.lexically_normal().string();
  if (text.size() > 1 && text.ends_with('/')) text.pop_back();
  return text;
}

}  // namespace faultline
