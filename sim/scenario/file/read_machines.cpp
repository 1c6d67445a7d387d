// read_machines.cpp: reads the keys "machines" and "host", and a "protocol" that has a command.
#include <algorithm>
#include <filesystem>

#include "sim/fault/fault.hpp"
#include "sim/scenario/file/machine_values.hpp"
#include "sim/scenario/file/reader.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

using json_text::JsonType;

namespace {

constexpr std::size_t longest_name_of_group = 60;  // with its number, the name of a machine is a label of DNS

std::string quoted_name(std::string_view name) { return json_text::quote(json_text::shorten(name, 40)); }

/// Empty if the name is a good one.
std::string why_no_name_of_group(const std::string& name) {
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  const auto fits = [&](char c) { return is_letter(c) || (c >= '0' && c <= '9') || c == '-' || c == '_'; };
  if (name.empty() || !is_letter(name[0]) || !std::ranges::all_of(name, fits))
    return "a letter is expected, then letters, digits, - and _";
  if (name.size() > longest_name_of_group) return "a machine name can have at most 60 characters";
  if (name == "localhost") return "it means each machine itself, choose another";
  if (name == "all" || name == "random" || name == "leader" || name == RoleTarget::follower)
    return "it already means something as a target, choose another";
  return {};
}

std::string path_on_machine(const std::string& path) {
  std::string all = (std::filesystem::path(folder_of_machines) / path).lexically_normal().string();
  if (all.size() > 1 && all.ends_with('/')) all.pop_back();
  return all;
}

/// Whether the group has a workload but no client for it, and another group may run its adapter.
bool needs_remote_adapter(json_text::Value group, json_text::Value all) {
  if (!group.is(JsonType::Object) || !group.find("workload")) return false;
  if (group.find("resp") || group.find("http") || group.find(key_of_program)) return false;
  for (const json_text::Value other : all.children())
    if (other.is(JsonType::Object) && other.find("adapter_port")) return true;
  return false;
}

}  // namespace

bool ScenarioReader::has_command_as_protocol(Value root) {
  const auto protocol = root.is(JsonType::Object) ? root.find("protocol") : std::nullopt;
  return protocol && protocol->is(JsonType::Object) && (protocol->find(key_of_program) || protocol->find("commands"));
}

void ScenarioReader::machines(Value v) {
  if (!v.is(JsonType::Object))
    return wrong(v, R"(, where a map from names to machines is expected, such as {"db": {"command": "./db"}})");
  std::uint32_t count = 0;
  for (const Value member : v.children()) {
    if (full()) return;
    MachineGroup group;
    group.name = member.name();
    if (const std::string why = why_no_name_of_group(group.name); !why.empty())
      problem(member.key(), "found " + quoted_name(group.name) + " as a name; " + why);
    if (needs_remote_adapter(member, v)) group.workload.emplace().is_adapter_remote = true;
    named_group(member, group);
    count += group.count;
    if (count > most_machines) return problem(member.key(), "found more than 1,000 machines in all");
    out_.machines.push_back(std::move(group));
  }
  const auto is_server = [](const MachineGroup& group) { return !group.is_client; };
  if (count == 0) problem(v, "found no machine; name at least one");
  else if (std::ranges::none_of(out_.machines, is_server)) read_as_batch_job(v);
  std::ranges::stable_partition(out_.machines, is_server);
  place_machines(v);
  check_names_of_groups(v);
  check_names_of_roles(v);
}

void ScenarioReader::machines_of_protocol(Value processes, Value protocol) {
  MachineGroup group;
  group.name = "n";
  group.is_numbered = true;
  const auto count = processes.is(JsonType::Object) ? processes.find("count") : processes;
  if (count) whole(group.count, 1, most_machines)(*count);
  machine_group(protocol, "a \"protocol\" with a command", group, false);
  out_.machines.push_back(std::move(group));
  place_machines(protocol);
  if (!processes.is(JsonType::Object)) return;
  Members keys = members(keys_of(out_.processes));
  keys.front() = {"count", [](Value) {}, required};
  object(processes, "\"processes\"", keys);
}

void ScenarioReader::processes_beside_machines(Value v) {
  const auto count = v.is(JsonType::Object) ? v.find("count") : v;
  if (count) return wrong(*count, R"( beside "machines", where each group has its own "count")");
  Members keys = members(keys_of(out_.processes));
  keys.erase(keys.begin());
  object(v, R"("processes" beside "machines")", keys);
}

ScenarioReader::Read ScenarioReader::not_with_machines(std::string_view why) {
  return [this, why](Value v) {
    problem(v.key(), "found " + quoted_name(v.name()) + " in a scenario with machines, " + std::string(why));
  };
}

void ScenarioReader::refuse_lies_of_machines(Value root) {
  const auto faults = root.find("faults");
  if (!faults || !faults->is(JsonType::Array)) return;
  for (const Value fault : faults->children()) {
    const auto kind = fault.is(JsonType::Object) ? fault.find("fault") : std::nullopt;
    if (kind && kind->is(JsonType::String) && kind->reads(LieFault::about.name))
      wrong(*kind, " in a scenario with machines, but Faultline does not understand their messages");
  }
}

/// Fills in the processes and the protocol, and checks what needs the names of all machines.
void ScenarioReader::place_machines(Value v) {
  const std::vector<PlacedMachine> all = placed_machines(out_);
  out_.processes.count = static_cast<std::uint32_t>(all.size());
  out_.protocol = protocol_of_machines(all);
  auto& names = out_.processes.groups;
  for (const PlacedMachine& machine : all) names[machine.group->name].push_back(machine.process);
  for (const PlacedMachine& machine : all) {
    if (!machine.group->is_numbered || names.emplace(machine.name, std::vector{machine.process}).second) continue;
    problem(v.find(machine.group->name).value_or(v).key(),
            "found a group whose machine " + quoted_name(machine.name) + " has the name of another machine or group");
  }
  for (const MachineText& text : machine_texts_) {
    std::optional<std::string> why;
    for (const PlacedMachine& machine : all) {
      const bool is_first_or_last = machine.index == 0 || machine.index + 1 == machine.group->count;
      if (!why && is_first_or_last && machine.group->name == text.group)
        why = why_wrong_placeholders(text.text, machine, all);
    }
    if (why) problem(text.at, *why);
    if (full()) break;
  }
  machine_texts_.clear();
}

void ScenarioReader::named_group(Value v, MachineGroup& out) {
  const std::size_t before = problems_.size() + more_;
  const auto has = [&](std::string_view key) { return v.is(JsonType::Object) && v.find(key); };
  out.is_numbered = has("count");
  out.is_client = has("workload") || has("history");
  if (has("workload") && !out.workload) out.workload.emplace();
  machine_group(v, "a group of machines", out, true);
  if (problems_.size() + more_ == before && out.suite) {
    for (const char* key : {"workload", "history", "commands", "finally", "upgrade", "restart", "mpi"})
      if (has(key)) problem(v.find(key)->key(), "found " + quoted_name(key) + R"( beside "suite"; remove one of them)");
    out.is_client = true;
  }
  if (problems_.size() + more_ == before) check_client(v, out);
  if (problems_.size() + more_ == before && out.mpi) finish_mpi_group(v, out);
}

void ScenarioReader::machine_group(Value v, std::string_view what, MachineGroup& out, bool is_named) {
  const std::size_t first_text = machine_texts_.size();
  const std::size_t before = problems_.size() + more_;
  const bool has_adapter = out.workload && v.find(key_of_program);
  const Read reject = [&](Value x) {
    problem(x.key(), "found " + quoted_name(x.name()) + R"( beside "workload", whose machines run )" +
                         (has_adapter ? "only its adapter" : "no program") + "; give the program a group of its own");
  };
  MachineWorkload unused;
  Members keys;
  for (const ScenarioKey& key : keys_of_group(out, out.workload ? *out.workload : unused)) {
    const KeyScope scope = key.rule.scope;
    if (!is_named && needs_named_group(scope)) continue;
    const bool needs_program = scope == KeyScope::Program || (scope == KeyScope::Adapter && !has_adapter);
    keys.push_back(out.workload && needs_program ? Member{key.name, reject} : member(key));
  }
  object(v, what, keys);
  out.is_trusted = out.is_trusted || out.is_managed;
  out.here = folder_named_in(file_, out.here);
  for (std::size_t i = first_text; i < machine_texts_.size(); ++i) machine_texts_[i].group = out.name;
  if (problems_.size() + more_ > before || out.workload) return;
  const bool has_requests = v.find("to") || v.find("resp") || v.find("http");
  if (out.commands.empty() && (!out.is_client || out.final_commands.empty()))
    problem(v, std::string(what) + " needs the key " + (has_requests ? R"("workload")" : R"("command")") +
                   ", which is missing");
  if (v.find(key_of_program) && v.find("commands"))
    problem(v.find("commands")->key(), R"(found "commands" beside "command"; keep one of them)");
  if (v.find("follower") && !v.find("leader"))
    problem(v.find("follower")->key(), R"(found "follower" without "leader", which says when a leadership begins)");
  for (const std::string& name : out.used_alternatives)
    if (!out.alternatives.contains(name))
      problem(*v.find("use_alternatives"), "found " + quoted_name(name) + R"(, which is not among "alternatives")");
}

void ScenarioReader::line_of_log(Value v, std::string& out) {
  out = machine_text(v);
  if (v.is(JsonType::String) && (out.empty() || out.contains('\n')))
    wrong(v, ", where a substring of a log line is expected");
}

/// A string that the system gets, or a number in its place.
std::string ScenarioReader::machine_text(Value v) {
  if (v.is(JsonType::Number)) return std::string(v.text());
  std::string value;
  text(value)(v);
  note_machine_text(v, value);
  return value;
}

void ScenarioReader::note_machine_text(Value v, const std::string& value) {
  if (value.contains('\0')) wrong(v, ", which contains a NUL character");
  else if (value.contains('{')) check_placeholders_later(v, value);
}

MachineCommand ScenarioReader::machine_command(Value v) {
  const std::size_t before = problems_.size() + more_;
  MachineCommand command;
  if (v.is(JsonType::Array)) {
    list(v, "words", [&](Value argument) { command.push_back(machine_text(argument)); });
  } else if (v.is(JsonType::String)) {
    auto split = split_command(v.string());
    if (const auto* why = std::get_if<std::string>(&split)) wrong(v, *why);
    else command = std::get<MachineCommand>(std::move(split));
    for (const std::string& argument : command) note_machine_text(v, argument);
  } else {
    wrong(v, R"(, where a command is expected, such as "sleep 5" or ["sleep", "5"])");
  }
  if (problems_.size() + more_ > before) return command;
  if (command.empty() || command[0].empty()) problem(v, "found a command without a program");
  else if (command[0].starts_with('-'))
    problem(v, "found " + quoted_name(command[0]) + " as a program; a command is one string, or a list of its own");
  return command;
}

void ScenarioReader::machine_commands(Value v, std::vector<MachineCommand>& out) {
  if (v.is(JsonType::Array) && v.size() == 0) return problem(v, "found an empty list of commands; name at least one");
  list(v, "commands", [&](Value command) { out.push_back(machine_command(command)); });
}

void ScenarioReader::machine_setup(Value v, std::vector<MachineCommand>& out) {
  if (!v.is(JsonType::Array)) return out.push_back(machine_command(v));
  bool is_flat = v.size() > 1;
  for (const Value item : v.children()) is_flat = is_flat && !item.is(JsonType::Array);
  if (is_flat && (*v.children().begin()).text().find(' ') == std::string_view::npos)
    return problem(v, R"(found a list that may be one command or several; write [["a", "b"]] or [["a"], ["b"]])");
  list(v, "commands", [&](Value command) { out.push_back(machine_command(command)); });
}

void ScenarioReader::machine_environment(Value v, std::map<std::string, std::string>& out) {
  const auto add = [&](Value at, const std::string& name, const std::string& value) {
    if (name.empty() || name.find_first_of(std::string_view("= \0", 3)) != std::string::npos)
      problem(at, "found " + quoted_name(name) + " as the name of a variable; a word without = is expected");
    else if (!out.emplace(name, value).second) problem(at, "found the variable " + quoted_name(name) + " twice");
  };
  if (v.is(JsonType::Object)) {
    for (const Value value : v.children())
      add(value.key(), value.name(), value.is(JsonType::Boolean) ? std::string(value.text()) : machine_text(value));
    return;
  }
  if (!v.is(JsonType::Array)) return wrong(v, R"(, where {"NAME": "value"} or ["NAME=value"] is expected)");
  list(v, "variables", [&](Value item) {
    const std::string line = item.is(JsonType::String) ? item.string() : "";
    const std::size_t equals = line.find('=');
    if (equals == std::string::npos)
      return wrong(item, R"(, where "NAME=value" is expected; "NAME={env NAME}" passes a variable on)");
    note_machine_text(item, line.substr(equals + 1));
    add(item, line.substr(0, equals), line.substr(equals + 1));
  });
}

void ScenarioReader::machine_files(Value v, std::map<std::string, MachineFile>& out) {
  if (!v.is(JsonType::Object))
    return wrong(v, R"(, where a map from paths on the machine to files is expected, such as {"a": "conf/a"})");
  for (const Value member : v.children()) {
    if (full()) return;
    const std::string name = member.name();
    const std::string path = path_on_machine(name);
    const std::size_t brace = std::min(name.find('{'), name.size());
    if (name.empty() || path == "/" || name.contains('\0'))
      problem(member.key(), "found " + quoted_name(name) + ", where the path of a file on the machine is expected");
    else if (length_of_placeholder(name.substr(brace)) > 0)
      problem(member.key(), "found " + quoted_name(name) + ", but a path on the machine cannot contain a placeholder");
    else if (out.contains(path)) problem(member.key(), "found the file " + quoted_name(path) + " twice");
    MachineFile file;
    machine_file(member, file);
    const bool is_directory = name.ends_with('/') && file == MachineFile{};
    out[is_directory ? path + "/" : path] = std::move(file);
  }
}

void ScenarioReader::machine_file(Value v, MachineFile& out) {
  if (v.is(JsonType::String) && !v.reads("")) {
    out.from = machine_text(v);
    return;
  }
  if (!v.is(JsonType::Object)) return wrong(v, R"(, where the path of a file or {"text": "..."} is expected)");
  object_of(v, "a file", keys_of(out));
}

}  // namespace faultline
