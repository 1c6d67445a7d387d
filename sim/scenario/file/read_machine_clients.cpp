// read_machine_clients.cpp: checks the workload of a group of machines, and the rules for its history.
#include <algorithm>

#include "sim/scenario/file/machine_keys.hpp"
#include "sim/scenario/file/reader.hpp"
#include "sim/scenario/file/request_templates.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/machines/workload_servers.hpp"

namespace faultline {

using json_text::JsonType;

namespace {

std::string words_for_workload(const MachineWorkload& workload) {
  return "the workload " + std::string(words_of_machine_workloads[static_cast<std::size_t>(workload.kind)]);
}

bool needs_adapter(MachineWorkload::Kind kind) {
  using enum MachineWorkload::Kind;
  return kind == Log || kind == Bank || kind == Lock;
}

/// A bank's total covers all accounts, and the holder of a retired lock would never release it.
bool can_retire_keys(MachineWorkload::Kind kind) {
  return uses_several_keys(kind) && kind != MachineWorkload::Kind::Bank && kind != MachineWorkload::Kind::Lock;
}

/// The others compute with their values, or append them to each other.
bool has_opaque_values(MachineWorkload::Kind kind) {
  using enum MachineWorkload::Kind;
  return kind == Register || kind == Set || kind == Queue || kind == ListAppend;
}

/// The value at the pointer, which begins at `at`, or else the last one on the way to it.
json_text::Value innermost_value_at(json_text::Value at, std::string_view pointer) {
  for (const std::string& key : json_text::split_pointer(pointer)) {
    if (!at.is(JsonType::Object) && !at.is(JsonType::Array)) break;
    std::optional<json_text::Value> next;
    std::size_t position = 0;
    for (const json_text::Value child : at.children())
      if (key == (at.is(JsonType::Object) ? child.name() : std::to_string(position++))) next = child;
    if (!next) break;
    at = *next;
  }
  return at;
}

}  // namespace

void ScenarioReader::check_client(Value v, const MachineGroup& group) {
  const auto history = v.find("history");
  if (!group.is_client && (group.workload || history))
    wrong(*v.find("client"), std::string(", but a group with ") + (group.workload ? "a workload" : "a history") +
                                 " is always a client; remove this key");
  if (group.workload) return check_workload(v, group);
  for (const ScenarioKey& key : default_keys_of_group())
    if (const auto found = v.find(key.name); found && key.rule.scope == KeyScope::Workload)
      problem(found->key(), "found " + json_text::quote(key.name) + R"( without "workload"; only a workload uses it)");
  if (history && group.history.model.empty()) problem(*history, R"("history" needs the key "model", which is missing)");
  if (const auto limit = v.find("recovers_within"); limit && !history && !group.suite)
    problem(limit->key(), R"(found "recovers_within" without "workload" or "history", which record the responses)");
}

void ScenarioReader::check_workload(Value v, const MachineGroup& group) {
  const MachineWorkload& workload = *group.workload;
  if (workload.to.empty())
    problem(v.find("to").value_or(v), R"(a workload needs its servers, such as "to": "db:6379")");
  std::vector<std::string> clients{"resp", "http", "command"};
  std::erase_if(clients, [&](const std::string& key) { return !v.find(key); });
  if (clients.size() > 1)
    return problem(v.find(clients[1])->key(), "found " + json_text::quote(clients[1]) + " beside " +
                                                  json_text::quote(clients[0]) + "; keep one of them");
  if (group.commands.empty() && needs_adapter(workload.kind) && !workload.is_adapter_remote)
    return problem(v, words_for_workload(workload) + R"( has no built-in client, so it needs an adapter in "command")");
  if (clients.empty() && !workload.is_adapter_remote)
    return problem(v, R"(a workload needs "resp": true for a server like Redis, "http" with its requests, or an )"
                      R"(adapter in "command")");
  if (const auto keys = v.find("keys"); keys && !uses_several_keys(workload.kind))
    problem(keys->key(), R"(found "keys", but )" + words_for_workload(workload) + " has one object; remove this key");
  if (const auto active = v.find("active_keys"); active && !can_retire_keys(workload.kind))
    problem(active->key(),
            R"(found "active_keys", but )" + words_for_workload(workload) + " needs fixed keys; remove this key");
  else if (active && v.find("keys")) problem(active->key(), R"(found "active_keys" beside "keys"; keep one of them)");
  if (const auto bytes = v.find("value_bytes"); bytes && !has_opaque_values(workload.kind))
    problem(bytes->key(),
            R"(found "value_bytes", but the values of )" + words_for_workload(workload) + " cannot be padded");
  if (!uses_adapter(workload) && !check_templates(*v.find(clients[0]), workload)) return;
  const std::vector<std::string> offered = functions_with_template(workload);
  if (const auto mix = v.find("mix"))
    for (const Value entry : mix->children())
      check_function(mix->is(JsonType::Object) ? entry.key() : entry, workload, offered);
  if (!workload.requests) return;
  auto request = workload.requests->begin();
  for (const Value written : v.find("requests")->children()) {
    if (full()) return;
    if (check_function(*written.find("f"), workload, offered)) check_request(written, *request, group);
    ++request;
  }
}

bool ScenarioReader::check_templates(Value v, const MachineWorkload& workload) {
  const std::vector<TemplateProblem> problems = check_request_templates(workload);
  for (const TemplateProblem& found : problems) problem(innermost_value_at(v, found.pointer), found.message);
  return problems.empty();
}

bool ScenarioReader::check_function(Value name, const MachineWorkload& workload,
                                    const std::vector<std::string>& offered) {
  const std::string function = name.string();
  if (std::ranges::contains(offered, function)) return true;
  const std::vector<std::string> all = functions_of_workload(workload.kind);
  if (std::ranges::contains(all, function))
    wrong(name, std::string(", for which ") + (workload.http.empty() ? R"("resp")" : R"("http")") +
                    " has no template; add one, or choose among " + enumerate(offered));
  else
    wrong(name, ", which is not a function of " + words_for_workload(workload) + did_you_mean(function, all) +
                    " (it has " + enumerate(all) + ")");
  return false;
}

void ScenarioReader::check_request(Value v, const MachineWorkload::Request& request, const MachineGroup& group) {
  if (request.client >= group.count)
    wrong(*v.find("client"), ", but the last client of " + group.name + " is " + std::to_string(group.count - 1) +
                                 R"(; they are numbered from 0, and "count" sets how many there are)");
  const MachineWorkload& workload = *group.workload;
  const bool needs_key = has_keyed_requests(workload.kind);
  if (needs_key && request.key.empty())
    problem(v, "a request of " + words_for_workload(workload) + R"( needs a key, such as "key": "k0")");
  if (!needs_key && !request.key.empty())
    wrong(*v.find("key"), ", but a request of " + words_for_workload(workload) + " has no key; remove it");
  if (std::string why = check_request_value(workload.kind, request.function, request.value); !why.empty())
    problem(v.find("value").value_or(v), std::move(why));
}

void ScenarioReader::check_nodes_of_requests(Value requests, const MachineWorkload& workload) {
  std::vector<std::string> names;
  for (const WorkloadServer& server : servers_of_workload(workload, placed_machines(out_)))
    names.push_back(server.name);
  for (const Value request : requests.children()) {
    const auto node = request.is(JsonType::Object) ? request.find("node") : std::nullopt;
    if (full()) return;
    if (!node || !node->is(JsonType::String) || names.empty() || std::ranges::contains(names, node->string())) continue;
    wrong(*node, R"(, which is not a machine in "to")" + did_you_mean(node->string(), names) + " (there are " +
                     json_text::shorten(enumerate(names), 200) + ")");
  }
}

}  // namespace faultline
