// read_machines.cpp: reads the keys "machines" and "host", and a "protocol" that has a command.
#include <algorithm>
#include <charconv>
#include <filesystem>
#include <iterator>

#include "sim/scenario/machine_text.hpp"
#include "sim/scenario/machines.hpp"
#include "sim/scenario/reader.hpp"

namespace faultline {

using json_text::JsonType;

namespace {

constexpr std::uint32_t most_cpus_of_machine = 64;
constexpr std::size_t longest_name_of_group = 60;  // with its number, the name of a machine is a label of DNS
constexpr std::size_t most_preemption_points = 4;  // the debug registers of x86-64
constexpr std::string_view keys_of_adapter[] = {
    key_of_program, "environment", "files", "root", "directory", "user", "cpus", "accept_unsupported", "preempt_at"};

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

bool is_host_name(std::string_view name) {
  constexpr std::size_t longest_name = 253;  // RFC 1035
  constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
  return name.size() <= longest_name && name.find_first_not_of(allowed) == std::string_view::npos &&
         ("." + std::string(name) + ".").find("..") == std::string::npos && name != "localhost";
}

std::string path_on_machine(const std::string& path) {
  std::string all = (std::filesystem::path(folder_of_machines) / path).lexically_normal().string();
  if (all.size() > 1 && all.ends_with('/')) all.pop_back();
  return all;
}

/// Splits a string such as "server:0x401a2c".
std::optional<std::pair<std::string, std::uint64_t>> parse_preemption_point(const std::string& text) {
  constexpr std::string_view separator = ":0x";
  const std::size_t at = text.rfind(separator);
  if (at == 0 || at == std::string::npos) return std::nullopt;
  std::uint64_t address = 0;
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data() + at + separator.size(), end, address, 16);
  if (error != std::errc{} || rest != end) return std::nullopt;
  return std::pair{text.substr(0, at), address};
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
  machine_group(protocol, "a \"protocol\" with a command", group, {});
  out_.machines.push_back(std::move(group));
  place_machines(protocol);
  if (!processes.is(JsonType::Object)) return;
  object(processes, "\"processes\"",
         {{"count", [](Value) {}, required},
          {"groups", named_lists(out_.processes.groups, "groups")},
          {"step", duration(out_.processes.step)}});
}

void ScenarioReader::processes_beside_machines(Value v) {
  const auto count = v.is(JsonType::Object) ? v.find("count") : v;
  if (count) return wrong(*count, R"( beside "machines", where each group has its own "count")");
  object(v, R"("processes" beside "machines")",
         {{"groups", named_lists(out_.processes.groups, "groups")}, {"step", duration(out_.processes.step)}});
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
  MachineWorkload unused;
  MachineWorkload& workload = has("workload") ? out.workload.emplace() : unused;
  Members members{{"count", whole(out.count, 1, most_machines)},
                  {"client", flag(out.is_client)},
                  {"after", distinct_texts(out.after, "the name of a group", [](Value) {})},
                  {"history", [&](Value x) { history_rules(x, out.history); }},
                  {"recovers_within", optional(out.history.recovers_within, &ScenarioReader::positive)},
                  {"workload", kind_of_workload(workload.kind)},
                  {"roles", [&](Value x) { machine_roles(x, out.roles); }},
                  {"mpi", [&](Value x) { mpi_settings(x, out.mpi); }}};
  std::ranges::move(keys_of_workload(workload), std::back_inserter(members));
  machine_group(v, "a group of machines", out, std::move(members));
  if (problems_.size() + more_ == before) check_client(v, out);
  if (problems_.size() + more_ == before && out.mpi) finish_mpi_group(v, out);
}

ScenarioReader::Members ScenarioReader::keys_of_programs(MachineGroup& out) {
  const Read restart = [this, &out](Value x) {
    const auto* const word = std::ranges::find(words_of_restart, x.is(JsonType::String) ? x.string() : "");
    if (word == std::end(words_of_restart)) wrong(x, R"(, where "no", "on-failure" or "always" is expected)");
    else out.restart = static_cast<MachineGroup::Restart>(word - std::begin(words_of_restart));
  };
  const Read preemption_point = [this, &out](Value x) {
    const auto point = parse_preemption_point(x.is(JsonType::String) ? x.string() : "");
    if (!point) return wrong(x, R"(, where a program and a code address are expected, such as "server:0x401a2c")");
    std::vector<std::uint64_t>& addresses = out.preemption_points[point->first];
    addresses.push_back(point->second);
    if (addresses.size() > most_preemption_points) wrong(x, ", but a program can have at most 4 preemption points");
  };
  const Read alias = [this](Value x) {
    if (!is_host_name(x.string())) wrong(x, R"(, where a host name is expected, such as "db.internal")");
  };
  Members keys{{key_of_program, [this, &out](Value x) { out.commands.push_back(machine_command(x)); }},
               {"commands", [this, &out](Value x) { machine_commands(x, out.commands); }},
               {"setup", [this, &out](Value x) { machine_setup(x, out.setup); }},
               {"environment", [this, &out](Value x) { machine_environment(x, out.environment); }},
               {"files", [this, &out](Value x) { machine_files(x, out.files); }},
               {"root", [this, &out](Value x) { out.root = machine_text(x); }},
               {"restart", restart},
               {"trusted", flag(out.is_trusted)},
               {"aliases", distinct_texts(out.aliases, "a host name", alias)},
               {"must_finish", flag(out.must_finish)},
               {"cpus", whole(out.cpus, 1, most_cpus_of_machine)},
               {"finally", [this, &out](Value x) { machine_setup(x, out.final_commands); }},
               {"upgrade", [this, &out](Value x) { one_or_list(x, [&](Value one) { machine_upgrade(one, out); }); }},
               {"tolerates", tolerated_faults(out.tolerated)},
               {"accept_unsupported", distinct_texts(out.accepted_syscalls, "the name of a syscall", [](Value) {})},
               {"preempt_at", [this, preemption_point](Value x) { one_or_list(x, preemption_point); }},
               {"stalls", [this, &out](Value x) { machine_stalls(x, out.stalls); }}};
  const Members of_log{{"ready", line_of_log(out.ready)},
                       {"forbid", forbidden_texts(out.forbidden)},
                       {"agree", forbidden_texts(out.agreed)},
                       {"leader", line_of_log(out.leader)},
                       {"follower", line_of_log(out.follower)}};
  keys.insert(keys.end(), of_log.begin(), of_log.end());
  std::ranges::move(keys_of_containers(out), std::back_inserter(keys));
  return keys;
}

void ScenarioReader::machine_group(Value v, std::string_view what, MachineGroup& out, Members members) {
  const std::size_t first_text = machine_texts_.size();
  const std::size_t before = problems_.size() + more_;
  std::string here;
  Time start{};
  const bool has_adapter = out.workload && v.find(key_of_program);
  for (Member& member : keys_of_programs(out)) {
    if (out.workload && !(has_adapter && std::ranges::count(keys_of_adapter, member.key) > 0))
      member.read = [this, has_adapter](Value x) {
        problem(x.key(), "found " + quoted_name(x.name()) + R"( beside "workload", whose machines run )" +
                             (has_adapter ? "only its adapter" : "no program") +
                             "; give the program a group of its own");
      };
    members.push_back(std::move(member));
  }
  members.push_back({"start", moment_before_end(start)});
  members.push_back({"here", text(here)});
  object(v, what, members);
  out.start = start.time_since_epoch();
  out.here = folder_named_in(file_, here);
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
}

ScenarioReader::Read ScenarioReader::line_of_log(std::string& out) {
  return [this, &out](Value v) {
    out = machine_text(v);
    if (v.is(JsonType::String) && (out.empty() || out.find('\n') != std::string::npos))
      wrong(v, ", where a substring of a log line is expected");
  };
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
  if (value.find('\0') != std::string::npos) wrong(v, ", which contains a NUL character");
  else if (value.find('{') != std::string::npos) machine_texts_.push_back({v, value, {}});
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
    if (name.empty() || path == "/" || name.find('\0') != std::string::npos)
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
  const Read contents = [&](Value x) {
    if (x.is(JsonType::Array)) {
      list(x, "lines", [&](Value line) {
        std::string one;
        text(one)(line);
        out.text += one + "\n";
      });
    } else {
      text(out.text)(x);
    }
    machine_texts_.push_back({x, out.text, {}});
  };
  object(v, "a file", {{"text", contents, required}});
}

void ScenarioReader::host(Value v) {
  HostFacts& out = out_.host;
  object(v, "\"host\"",
         {{"processor", text(out.processor)},
          {"features", each(out.features, "features", [this](Value x, std::string& feature) { text(feature)(x); })},
          {"files", texts(out.files, "a map from files to hashes", false)},
          {"variables", texts(out.variables, "a map from variables to hashes", false)},
          {"path", text(out.path)},
          {"directory", text(out.directory)},
          {"snapshot", text(out.snapshot)},
          {"environment", texts(out.environment, "a map from variables to values", false)},
          {"digest", text(out.digest)},
          {"configuration", text(out.configuration)},
          {"nearby_runs", whole(out.nearby_runs, 0, UINT32_MAX)},
          {"nearby_failures", whole(out.nearby_failures, 0, UINT32_MAX)}});
}

}  // namespace faultline
