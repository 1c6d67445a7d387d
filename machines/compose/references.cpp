#include "machines/compose/references.hpp"

#include <boost/algorithm/string/trim.hpp>
#include <charconv>
#include <cstdlib>
#include <filesystem>

#include "machines/compose/project.hpp"
#include "run/files/file_kind.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/machines/shell_variables.hpp"

namespace faultline::compose {
namespace {

constexpr std::string_view mark_delimiter = "\uFDD0";  // a noncharacter, which Unicode reserves for internal use
constexpr std::string_view raw_file_prefix = "raw ", env_list_separator = ", ";

/// Whether a string of the scenario is split into words.
bool may_be_command(const Tree& value, const Tree& parent) {
  return parent.key != "environment" && parent.key != "command" && parent.key != "headers" && value.key != "text";
}

/// A placeholder cannot follow a $, stand in braces, or contain any character.
bool can_be_placeholder(const std::string& source, std::string_view before, std::string_view after) {
  const bool is_plain_name = name_of_variable(source) != source || source.find_first_of(".-") == source.npos;
  return is_plain_name && source.find_first_of(":{}\"'\\") == source.npos && !source.contains(env_word_keyword) &&
         length_of_placeholder("{env " + source + "}") > 0 && !before.ends_with('$') &&
         !(before.ends_with('{') && after.starts_with('}'));
}

struct EnvSources {
  std::vector<EnvFile> files{};
  Variables assigned{};
};

EnvSources parse_env_sources(std::string_view list, const Project& project) {
  EnvSources sources;
  while (!list.empty()) {
    std::string item(list.substr(0, list.find(env_list_separator)));
    list.remove_prefix(std::min(item.size() + env_list_separator.size(), list.size()));
    const bool is_raw = item.starts_with(raw_file_prefix);
    if (const std::size_t equals = item.find('='); equals != item.npos)
      sources.assigned[item.substr(0, equals)] = item.substr(equals + 1);
    else sources.files.push_back({project.path_of(item.substr(is_raw ? raw_file_prefix.size() : 0)), is_raw});
  }
  return sources;
}

/// Each start of a program looks up each of its variables, so files are parsed again only if they have changed.
const Variables& variables_in_files(const std::vector<EnvFile>& files, const std::string& key, const Lookup& outer) {
  thread_local std::map<std::string, std::pair<std::vector<std::filesystem::file_time_type>, Variables>> cache;
  std::vector<std::filesystem::file_time_type> times;
  times.reserve(files.size());
  std::error_code none;
  for (const EnvFile& file : files) times.push_back(std::filesystem::last_write_time(file.path, none));
  auto& [known_times, variables] = cache[key];
  if (known_times == times) return variables;
  known_times = times;
  variables.clear();
  Expansions expansions;
  try {
    for (const EnvFile& file : files)
      if (std::filesystem::is_regular_file(file.path, none))
        read_env_file(file.path, file.is_raw, outer, variables, expansions);
  } catch (const Error&) {
    variables.clear();  // so they are reported as missing
  }
  return variables;
}

}  // namespace

std::string Reference::source(const std::string& prefix) const {
  std::string list;
  for (const auto& [path, is_raw] : files) {
    const bool is_relative = !path.starts_with('/') && !path.starts_with('~');
    list.append(env_list_separator)
        .append(is_raw ? raw_file_prefix : "")
        .append(is_relative ? prefix : "")
        .append(path);
  }
  for (const std::string& assignment : assignments) list.append(env_list_separator).append(assignment);
  if (list.empty() && !prefix.empty() && !std::getenv(name.c_str()))
    list.append(env_list_separator).append(prefix).append(".env");
  return list.empty() ? name : name + std::string(env_files_keyword) + list.substr(env_list_separator.size());
}

std::string References::mark(Reference reference) {
  if (reference.value.empty()) return {};
  all_.push_back(std::move(reference));
  return std::string(mark_delimiter).append(std::to_string(all_.size() - 1)).append(mark_delimiter);
}

std::string References::replaced(std::string_view text, const Replacement& replacement) const {
  std::string out;
  for (std::size_t at = text.find(mark_delimiter); at != text.npos; at = text.find(mark_delimiter)) {
    out += text.substr(0, at);
    text.remove_prefix(at + mark_delimiter.size());
    std::size_t number = all_.size();
    const std::string_view rest(std::from_chars(text.begin(), text.end(), number).ptr, text.end());
    if (number >= all_.size() || !rest.starts_with(mark_delimiter)) {
      out += mark_delimiter;
      continue;
    }
    text = rest.substr(mark_delimiter.size());
    out += replacement(Reference(all_[number]), out, text);  // a copy, because the replacement may add marks
  }
  return out.append(text);
}

std::string References::with_values(std::string_view text) const {
  return replaced(text, [](const Reference& reference, auto, auto) {
    return reference.word == 0 ? reference.value : std::string(words_of_value(reference.value)[reference.word - 1]);
  });
}

std::string References::with_names(std::string_view text) const {
  return replaced(text, [](const Reference& reference, auto, auto) { return "$" + reference.name; });
}

std::string References::with_marked_words(std::string_view text) {
  return replaced(text, [this](const Reference& whole, auto, auto) {
    const std::vector<std::string_view> words = words_of_value(whole.value);
    if (whole.word != 0 || (words.size() == 1 && words[0] == whole.value)) return mark(whole);
    std::string out;
    std::string_view rest = whole.value;
    Reference part = whole;
    for (const std::string_view word : words) {
      ++part.word;
      out.append(rest.begin(), word.begin()).append(mark(part));
      rest = {word.end(), rest.end()};
    }
    return out.append(rest);
  });
}

void References::write_placeholders(Tree& value, const Tree& parent, const std::string& directory,
                                    const std::string& prefix) {
  for (Tree& child : value.children) write_placeholders(child, value, directory, prefix);
  if (may_be_command(value, parent)) value.text = with_marked_words(value.text);
  value.text = replaced(value.text, [&](const Reference& reference, std::string_view before, std::string_view after) {
    const std::string source = reference.source(prefix);
    const std::string word = reference.word == 0 ? "" : std::string(env_word_keyword) + std::to_string(reference.word);
    if (can_be_placeholder(source, before, after) && find_variable(source, directory, nullptr) == reference.value)
      return "{env " + source + word + "}";
    if (is_secret(reference.name, reference.value))
      throw Error{value.place, "a scenario cannot refer to " + reference.name +
                                   " here, and must not contain its value; put the whole string into one variable "
                                   "of .env, and use that"};
    return literal_at(value, with_values(mark(reference))).text;
  });
}

void References::write_placeholders(Tree& scenario, const std::string& directory) {
  const std::string project = folder_named_in(std::filesystem::path(directory) / "compose.yaml", ".");
  if (Tree* const machines = scenario.member("machines")) {
    for (Tree& group : machines->children) {
      const std::string here = folder_named_in(project + "/", group.find("here") ? group.find("here")->text : ".");
      const std::string prefix = std::filesystem::path(project).lexically_relative(here).string() + "/";
      write_placeholders(group, *machines, here, prefix == "./" ? "" : prefix);
    }
  }
  write_placeholders(scenario, scenario, project, "");
}

std::optional<std::string> read_from_env_files(const std::string& name, std::string_view files,
                                               const std::string& here) {
  const Project project{here};
  const EnvSources sources = parse_env_sources(files.empty() ? ".env" : files, project);
  const Lookup outer = [&](const std::string& other) -> std::optional<std::string> {
    if (sources.assigned.contains(other)) return sources.assigned.at(other);
    return find_variable(other, files.empty() ? "" : here, nullptr);
  };
  const std::string key = here + '\n' + std::string(files);
  const Variables& variables = variables_in_files(sources.files, key, outer);
  return variables.contains(name) ? std::optional(variables.at(name)) : std::nullopt;
}

NamedValues read_private_files(const Scenario& scenario) {
  NamedValues values;
  const Lookup of_shell = [](const std::string& name) { return find_variable(name, "", nullptr); };
  const std::vector<PlacedMachine> all = placed_machines(scenario);
  for (const PlacedMachine& machine : all) {
    const MachineGroup& group = *machine.group;
    if (machine.index != 0 || group.here.empty()) continue;
    for (const auto& [name, value] : variables_in_files({{group.here + "/.env"}}, group.here + '\n', of_shell))
      if (is_name_of_credential(name) || (value.contains("://") && value.contains('@'))) values.emplace(name, value);
    for (const auto& [path, file] : group.files) {
      if (!path.starts_with("/run/secrets/") || file.from.empty() || !first_reference_in(file.from).empty()) continue;
      const auto text = old_text_of(path_from_here(fill_placeholders(file.from, machine, all), group));
      values.emplace(path, boost::trim_copy(text.value_or("")));
    }
  }
  return values;
}

}  // namespace faultline::compose
