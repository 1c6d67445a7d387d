// write_machines.cpp: writes the keys "machines" and "host".
#include <algorithm>
#include <sstream>

#include "sim/scenario/machine_text.hpp"
#include "sim/scenario/machines.hpp"
#include "sim/scenario/write_parts.hpp"

namespace faultline::writing {
namespace {

/// A short command that needs no quotes is one string.
std::string machine_command(const MachineCommand& command) {
  constexpr std::size_t longest_line = 80;
  std::string line;
  for (const std::string& word : command) line += (line.empty() ? "" : " ") + word;
  if (line.size() > longest_line) return array(command, quote);
  const auto split = split_command(line);
  const auto* const same = std::get_if<MachineCommand>(&split);
  return same != nullptr && *same == command ? quote(line) : array(command, quote);
}

/// Single words are lists here, because ["a", "b"] looks like one command.
std::string machine_commands(const std::vector<MachineCommand>& commands) {
  return array(commands, [](const MachineCommand& c) { return c.size() == 1 ? array(c, quote) : machine_command(c); });
}

std::string machine_setup(const std::vector<MachineCommand>& setup) {
  const std::string first = machine_command(setup.front());
  return setup.size() == 1 && first.starts_with('"') ? first : machine_commands(setup);
}

std::string machine_file(const MachineFile& file) {
  if (!file.from.empty()) return quote(file.from);
  std::vector<std::string> lines(1);
  for (const char c : file.text) {
    if (c == '\n') lines.emplace_back();
    else lines.back() += c;
  }
  const bool has_whole_lines = lines.size() > 2 && lines.back().empty();
  lines.pop_back();
  return Object().put("text", has_whole_lines ? array(lines, quote) : quote(file.text)).text();
}

std::string machine_files(const std::map<std::string, MachineFile>& files) {
  const std::string folder = std::string(folder_of_machines) + "/";
  Object o;
  for (const auto& [path, file] : files)
    o.put(path.starts_with(folder) ? path.substr(folder.size()) : path, machine_file(file));
  return o.text();
}

std::string preemption_points(const std::map<std::string, std::vector<std::uint64_t>>& points) {
  std::vector<std::string> all;
  for (const auto& [program, addresses] : points)
    for (const std::uint64_t address : addresses)
      all.push_back((std::ostringstream() << program << ":0x" << std::hex << address).str());
  return array(all, quote);
}

std::string texts_by_name(const std::map<std::string, std::string>& texts) {
  Object o;
  for (const auto& [name, text] : texts) o.put(name, quote(text));
  return o.text();
}

std::string one_text_or_list(const std::vector<std::string>& texts) {
  return texts.size() == 1 ? quote(texts.front()) : array(texts, quote);
}

void put_machine_commands(Object& o, const std::vector<MachineCommand>& commands) {
  if (commands.size() == 1) o.put(key_of_program, machine_command(commands.front()));
  else o.put("commands", machine_commands(commands));
}

std::string machine_upgrade(const MachineUpgrade& upgrade) {
  Object o;
  o.put("at", time(upgrade.at)).put("every", upgrade.every, MachineUpgrade{}.every, duration);
  put_machine_commands(o, upgrade.commands);
  return o.text();
}

std::string machine_upgrades(const std::vector<MachineUpgrade>& upgrades) {
  return upgrades.size() == 1 ? machine_upgrade(upgrades.front()) : array(upgrades, machine_upgrade);
}

std::string machine_stalls(const ThreadStalls& stalls) {
  const ThreadStalls usual;
  return Object()
      .put("one_in", stalls.one_in, usual.one_in, whole<std::uint32_t>)
      .put("preempt", stalls.preempts, usual.preempts, flag)
      .put("steps", stalls.steps, usual.steps, whole<std::uint32_t>)
      .put("for", duration(stalls.longest))
      .put("from", stalls.from, usual.from, time)
      .put("to", stalls.to, usual.to, time)
      .text();
}

std::string workload_request(const MachineWorkload::Request& request) {
  return Object()
      .put("at", time(request.at))
      .put("client", whole(request.client))
      .put("f", quote(request.function))
      .put("key", request.key, std::string{}, quote)
      .put("value", request.value, std::string{}, as_it_is)
      .put("node", request.node, std::string{}, quote)
      .text();
}

void put_machine_workload(Object& o, const MachineWorkload& workload) {
  const MachineWorkload usual;
  Object mix;
  for (const auto& [function, weight] : workload.mix) mix.put(function, whole(weight));
  o.put("workload", quote(words_of_machine_workloads[static_cast<std::size_t>(workload.kind)]))
      .put("to", one_text_or_list(workload.to))
      .put("resp", workload.resp, std::string{}, as_it_is)
      .put("http", workload.http, std::string{}, as_it_is)
      .put("mix", mix.text(), Object().text(), as_it_is)
      .put("keys", uses_several_keys(workload.kind) ? workload.keys : usual.keys, usual.keys, whole<std::uint32_t>)
      .put("active_keys", workload.active_keys, usual.active_keys, whole<std::uint32_t>)
      .put("think", workload.think, usual.think, duration)
      .put("timeout", workload.timeout, usual.timeout, duration)
      .put("retries", workload.retries, usual.retries, whole<std::uint32_t>);
  if (workload.requests) o.put("requests", array(*workload.requests, workload_request));
  else o.put("requests", workload.most_requests, whole<std::uint64_t>);
}

void put_history_rules(Object& o, const HistoryRules& history) {
  Object all;
  all.put("model", history.model, std::string{}, quote)
      .put("level", history.level, std::string{}, quote)
      .put("initial", history.initial, std::string{}, as_it_is);
  if (history.level.empty() && history.initial.empty()) o.put("history", history.model, std::string{}, quote);
  else o.put("history", all.text());
  o.put("recovers_within", history.recovers_within, duration);
}

std::string machine_roles(const std::map<std::string, MachineRole>& roles) {
  Object o;
  for (const auto& [name, role] : roles)
    o.put(name, Object().put("begins", quote(role.begins)).put("ends", role.ends, std::string{}, quote).text());
  return o.text();
}

std::string mpi_settings(const MpiSettings& mpi) {
  return mpi == MpiSettings{} ? flag(true) : Object().put("eager_limit", whole(mpi.eager_limit)).text();
}

std::string machine_user(const MachineUser& user) {
  return quote(std::to_string(user.uid) + ":" + std::to_string(user.gid));
}

std::string health_check(const HealthCheck& check) {
  const HealthCheck usual;
  Object o;
  o.put(key_of_program, machine_command(check.command));
  return o.put("every", check.every, usual.every, duration)
      .put("timeout", check.timeout, usual.timeout, duration)
      .text();
}

std::string machine_group(const MachineGroup& group, bool is_batch_job) {
  const MachineGroup usual;
  const auto restart = [](MachineGroup::Restart r) { return quote(words_of_restart[static_cast<std::size_t>(r)]); };
  const bool is_client_anyway = group.workload || !group.history.model.empty();
  Object o;
  if (group.is_numbered || group.count != 1) o.put("count", whole(group.count));
  if (group.is_client && !is_client_anyway) o.put("client", flag(true));
  o.put("mpi", group.mpi, mpi_settings).put("must_finish", group.must_finish, is_batch_job || group.mpi, flag);
  o.put("trusted", group.is_trusted, false, flag).put("aliases", group.aliases, {}, one_text_or_list);
  o.put("setup", group.setup, {}, machine_setup);
  if (group.workload) put_machine_workload(o, *group.workload);
  if (!group.commands.empty()) put_machine_commands(o, group.commands);
  put_history_rules(o, group.history);
  if (group.stalls.any()) o.put("stalls", machine_stalls(group.stalls));
  o.put("environment", group.environment, {}, texts_by_name)
      .put("files", group.files, {}, machine_files)
      .put("root", group.root, std::string{}, quote)
      .put("directory", group.directory, std::string{}, quote)
      .put("user", group.user, machine_user)
      .put("start", group.start, Duration{}, duration)
      .put("after", group.after, {}, one_text_or_list)
      .put("restart", group.restart, usual.restart, restart)
      .put("upgrade", group.upgrades, {}, machine_upgrades)
      .put("finally", group.final_commands, {}, machine_setup)
      .put("accept_unsupported", group.accepted_syscalls, {}, one_text_or_list)
      .put("preempt_at", group.preemption_points, {}, preemption_points)
      .put("tolerates", group.tolerated, {}, one_text_or_list);
  return o.put("ready", group.ready, std::string{}, quote)
      .put("health", group.health, health_check)
      .put("forbid", group.forbidden, {}, one_text_or_list)
      .put("agree", group.agreed, {}, one_text_or_list)
      .put("leader", group.leader, std::string{}, quote)
      .put("follower", group.follower, std::string{}, quote)
      .put("roles", group.roles, {}, machine_roles)
      .put("cpus", group.cpus, usual.cpus, whole<std::uint32_t>)
      .put("here", group.here, std::string{}, quote)
      .text();
}

}  // namespace

std::string processes_by_name(const std::vector<ProcessId>& list, const Scenario& s, bool is_list) {
  if (s.machines.empty() || list.empty()) return processes(list);
  const std::vector<PlacedMachine> all = placed_machines(s);
  std::vector<std::string> names;
  for (std::size_t i = 0; i < list.size();) {
    if (index(list[i]) >= all.size()) return processes(list);
    const PlacedMachine& machine = all[index(list[i])];
    std::size_t run = 1;
    while (i + run < list.size() && index(list[i + run]) == index(list[i]) + run) ++run;
    const bool is_whole_group = machine.index == 0 && run >= machine.group->count;
    names.push_back(is_whole_group ? machine.group->name : machine.name);
    i += is_whole_group ? machine.group->count : 1;
  }
  return names.size() == 1 && !is_list ? quote(names.front()) : array(names, quote);
}

void put_machines(Object& o, const Scenario& s) {
  Object groups;
  const bool is_batch_job = std::ranges::all_of(s.machines, &MachineGroup::is_client);
  for (const MachineGroup& group : s.machines) groups.put(group.name, machine_group(group, is_batch_job));
  o.put("machines", groups.text());

  const std::vector<PlacedMachine> all = placed_machines(s);
  auto others = s.processes.groups;
  for (const PlacedMachine& machine : all) {
    others.erase(machine.name);
    others.erase(machine.group->name);
  }
  Object names;
  for (const auto& [name, list] : others) names.put(name, processes_by_name(list, s));
  Object rest;
  if (s.processes.members() != all.size()) rest.put("count", whole(s.processes.members()));  // the reader refuses it
  if (!others.empty()) rest.put("groups", names.text());
  rest.put("step", s.processes.step, Duration{}, duration);
  if (rest.text() != "{}") o.put("processes", rest.text());
}

std::string host_facts(const HostFacts& host) {
  return Object()
      .put("processor", host.processor, std::string{}, quote)
      .put("features", host.features, {}, [](const auto& features) { return array(features, quote); })
      .put("files", host.files, {}, texts_by_name)
      .put("variables", host.variables, {}, texts_by_name)
      .put("path", host.path, std::string{}, quote)
      .put("directory", host.directory, std::string{}, quote)
      .put("snapshot", host.snapshot, std::string{}, quote)
      .put("environment", host.environment, {}, texts_by_name)
      .put("digest", host.digest, std::string{}, quote)
      .put("configuration", host.configuration, std::string{}, quote)
      .put("nearby_runs", host.nearby_runs, std::uint32_t{0}, whole<std::uint32_t>)
      .put("nearby_failures", host.nearby_failures, std::uint32_t{0}, whole<std::uint32_t>)
      .text();
}

}  // namespace faultline::writing
