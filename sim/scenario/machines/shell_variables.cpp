#include "sim/scenario/machines/shell_variables.hpp"

#include <algorithm>
#include <cstdlib>

#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

std::string name_of_variable(std::string_view source) {
  return std::string(source.substr(0, source.find(env_files_keyword)));
}

std::optional<std::string> find_variable(const std::string& source, const std::string& here, const HostFacts* host) {
  if (host && host->environment.contains(source)) return host->environment.at(source);
  const std::string name = name_of_variable(source);
  const bool reads_files = find_in_env_files != nullptr && !here.empty();
  if (reads_files && name != source)
    if (auto value = find_in_env_files(name, source.substr(name.size() + env_files_keyword.size()), here)) return value;
  if (const char* const value = std::getenv(name.c_str())) return value;
  return reads_files ? find_in_env_files(name, "", here) : std::nullopt;
}

std::vector<std::string_view> words_of_value(std::string_view value) {
  std::vector<std::string_view> words;
  while (!value.empty()) {
    const std::size_t end = std::min(value.find_first_of(" \t\r\n\"'\\"), value.size());
    if (end > 0) words.push_back(value.substr(0, end));
    const std::size_t separator = value.substr(end).starts_with('\\') ? 2 : 1;
    value.remove_prefix(std::min(end + separator, value.size()));
  }
  return words;
}

std::string_view first_reference_in(std::string_view json) {
  const std::size_t at = json.find("{env ");
  return at == json.npos ? std::string_view() : json.substr(at, json.find('}', at) + 1 - at);
}

std::vector<std::string> texts_with_placeholders(const MachineGroup& group) {
  std::vector<std::string> texts = group.forbidden;
  texts.insert(texts.end(), {group.leader, group.follower, group.ready, group.root, group.directory});
  if (group.health) texts.insert(texts.end(), group.health->command.begin(), group.health->command.end());
  for (const auto& [name, action] : group.actions)
    texts.insert(texts.end(), action.command.begin(), action.command.end());
  for (const auto& [used, alternative] : group.alternatives) {
    if (!std::ranges::contains(group.used_alternatives, used)) continue;
    texts.insert(texts.end(), alternative.arguments.begin(), alternative.arguments.end());
    for (const auto& [name, value] : alternative.environment) texts.emplace_back(value);
  }
  for (const auto& [name, role] : group.roles) texts.insert(texts.end(), {role.begins, role.ends});
  for (const MachineCommand& command : all_commands_of(group))
    texts.insert(texts.end(), command.begin(), command.end());
  for (const auto& [name, value] : group.environment) texts.emplace_back(value);
  for (const auto& [path, file] : group.files) texts.emplace_back(file.from.empty() ? file.text : file.from);
  const std::string templates = group.workload ? group.workload->resp + group.workload->http : "";
  for (std::string_view rest = templates; !first_reference_in(rest).empty();) {
    const std::string_view reference = first_reference_in(rest);
    texts.emplace_back(reference);
    rest = {reference.end(), rest.end()};
  }
  return texts;
}

std::map<std::string, std::optional<std::string>> variables_of_machines(const Scenario& scenario) {
  std::map<std::string, std::optional<std::string>> variables;
  const std::vector<PlacedMachine> all = placed_machines(scenario);
  for (const PlacedMachine& machine : all) {
    if (machine.index != 0) continue;  // the machines of a group have the same texts
    for (const std::string& text : texts_with_placeholders(*machine.group))
      for (const std::string& source : variables_in_placeholders(text, machine, all))
        if (!variables[source]) variables[source] = find_variable(source, machine.group->here, machine.host);
  }
  return variables;
}

}  // namespace faultline
