// Checks the key "roles" of a group of machines, and reads the fault targets that combine a role with machines.
#include <algorithm>

#include "sim/scenario/file/reader.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

using json_text::JsonType;

void ScenarioReader::check_names_of_roles(Value v) {
  constexpr std::string_view reserved[] = {"all", "random", "leader", RoleTarget::follower};
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  for (const MachineGroup& group : out_.machines) {
    if (group.roles.empty()) continue;
    const auto written = v.find(group.name).value().find("roles");
    if (!written) continue;  // the key is misspelt, which has been reported
    const Value roles = *written;
    if (group.is_client) problem(roles.key(), R"(found "roles" in a group of clients, but only servers have roles)");
    for (const Value entry : roles.children()) {
      const std::string name = entry.name();
      if (name.empty() || !is_letter(name.front())) wrong(entry.key(), " as a role; its name must begin with a letter");
      else if (named(name) || std::ranges::contains(reserved, name) || event_role_of(RoleTarget{name}))
        wrong(entry.key(), " as a role; it already means something as a target, choose another");
    }
  }
}

bool ScenarioReader::role_with_companions(Value v, Target& out) {
  if (!v.is(JsonType::Array) || out_.machines.empty()) return false;
  std::set<std::string> roles = machine_roles_of(out_);
  roles.insert({"leader", std::string(RoleTarget::follower)});
  std::vector<Value> found, others;
  for (const Value entry : v.children()) {
    const bool is_role = entry.is(JsonType::String) && roles.contains(entry.string()) && !named(entry.string());
    (is_role ? found : others).push_back(entry);
  }
  if (found.empty()) return false;
  if (found.size() > 1) wrong(found[1], ", but a list can contain only one role");
  target(out)(found.front());
  if (auto* role = std::get_if<RoleTarget>(&out))
    for (const Value entry : others) append(entry, role->companions);
  return true;
}

}  // namespace faultline
