// read_machine_rules.cpp: reads when the programs of a group of machines run, and what they must not do.
#include <algorithm>
#include <set>

#include "sim/scenario/file/machine_values.hpp"
#include "sim/scenario/file/reader.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machine_waits.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

using json_text::JsonType;

namespace {

/// Null if neither a group nor one of its machines has this name.
const MachineGroup* group_with_name(const std::string& name, const Scenario& scenario) {
  const auto named = scenario.processes.groups.find(name);
  if (named == scenario.processes.groups.end() || named->second.empty()) return nullptr;
  std::size_t end = 0;
  for (const MachineGroup& group : scenario.machines) {
    end += group.count;
    if (index(named->second.front()) < end) return &group;
  }
  return nullptr;
}

std::string hint_of_other_groups(const std::string& name, const Scenario& scenario) {
  std::vector<std::string> names;
  for (const MachineGroup& group : scenario.machines)
    if (!group.workload) names.push_back(group.name);
  return did_you_mean(name, names) + (names.empty() ? "" : " (there are " + enumerate(names) + ")");
}

bool ends_before(Time end, const MachineUpgrade& upgrade, std::uint32_t machines) {
  if (upgrade.at >= end) return false;
  return machines == 1 || upgrade.every <= (end - upgrade.at - Duration{1}) / (machines - 1);
}

/// The groups that must be ready before a group starts.
class GroupWaits {
 public:
  explicit GroupWaits(const Scenario& scenario) : scenario_(scenario) {}

  /// Groups of which each waits for the next, and the last for the first. Empty if there are none.
  std::vector<const MachineGroup*> cycle() {
    for (const MachineGroup& group : scenario_.machines)
      if (leads_to_cycle(group)) break;
    return path_;
  }

 private:
  bool leads_to_cycle(const MachineGroup& group) {
    if (const auto again = std::ranges::find(path_, &group); again != path_.end()) {
      path_.erase(path_.begin(), again);
      return true;
    }
    if (!visited_.insert(&group).second) return false;
    path_.push_back(&group);
    for (const MachineGroup& next : scenario_.machines)
      if (group_awaits(group, next) && leads_to_cycle(next)) return true;
    path_.pop_back();
    return false;
  }

  const Scenario& scenario_;
  std::vector<const MachineGroup*> path_;
  std::set<const MachineGroup*> visited_;
};

}  // namespace

void ScenarioReader::one_or_list(Value v, const Read& item) {
  if (v.is(JsonType::Array)) list(v, "items", item);
  else item(v);
}

void ScenarioReader::distinct_texts(Value v, std::vector<std::string>& out, std::string_view expected,
                                    const Read& check) {
  std::set<std::string> seen;
  one_or_list(v, [&](Value item) {
    if (!item.is(JsonType::String)) return wrong(item, ", where " + std::string(expected) + " is expected");
    if (!seen.insert(item.string()).second) return wrong(item, " twice in one list");
    out.push_back(item.string());
    if (check) check(item);
  });
}

void ScenarioReader::machine_upgrade(Value v, MachineGroup& group) {
  const std::size_t before = problems_.size() + more_;
  MachineUpgrade upgrade;
  object_of(v, "an upgrade", keys_of(upgrade));
  if (problems_.size() + more_ > before) return;
  if (upgrade.commands.empty()) problem(v, R"(an upgrade needs the key "command", which is missing)");
  if (v.find(key_of_program) && v.find("commands"))
    problem(v.find("commands")->key(), R"(found "commands" beside "command"; keep one of them)");
  if (!group.upgrades.empty() && upgrade.at <= group.upgrades.back().at)
    wrong(*v.find("at"), ", which is not after the previous upgrade; list them in chronological order");
  if (out_.until > Time{} && !ends_before(out_.until, upgrade, group.count))
    problem(v, "found an upgrade that does not reach the last machine before the end of the run (\"every\" is " +
                   format_duration(upgrade.every) + ", and \"until\" is " +
                   format_duration(out_.until.time_since_epoch()) + ")");
  group.upgrades.push_back(std::move(upgrade));
}

void ScenarioReader::machine_stalls(Value v, ThreadStalls& out) {
  const std::size_t before = problems_.size() + more_;
  object_of(v, R"("stalls")", keys_of(out));
  if (problems_.size() + more_ != before) return;
  if (!out.any()) problem(v, R"("stalls" needs the key "one_in", or "preempt": true)");
  if (v.find("to") && out.to <= out.from)
    wrong(*v.find("to"), R"(, which is not after "from"; the stalls would end before they begin)");
}

void ScenarioReader::check_names_of_groups(Value v) {
  const std::size_t before = problems_.size() + more_;
  for (const Value group : v.children()) {
    if (!group.is(JsonType::Object)) continue;
    if (const auto after = group.find("after")) one_or_list(*after, [this](Value x) { check_awaited_group(x); });
    if (const auto to = group.find("to")) one_or_list(*to, [this](Value x) { check_server_of_workload(x); });
  }
  if (problems_.size() + more_ > before) return;
  refuse_cycle_of_groups(v);
  for (const MachineGroup& group : out_.machines) {
    if (!group.workload || !group.workload->is_adapter_remote) continue;
    const auto written = v.find(group.name)->find("to");
    if (!written) continue;  // the key is missing or misspelt, which another problem says
    for (const std::string& to : group.workload->to)
      if (const auto server = split_name_and_port(to);
          server && group_with_name(server->name, out_)->adapter_port != server->port)
        problem(*written, "found " + json_text::quote(to) +
                              R"(, which is no "adapter_port"; for any other server, add "resp", "http" or "command")");
  }
  for (const MachineGroup& group : out_.machines)
    if (group.workload && group.workload->requests)
      if (const auto requests = v.find(group.name)->find("requests"))
        check_nodes_of_requests(*requests, *group.workload);
}

void ScenarioReader::check_awaited_group(Value name) {
  if (!name.is(JsonType::String)) return;
  const MachineGroup* const group = group_with_name(name.string(), out_);
  if (group == nullptr) wrong(name, ", which is not a group of machines" + hint_of_other_groups(name.string(), out_));
  else if (!name.reads(group->name)) wrong(name, ", which is one machine; name its group \"" + group->name + "\"");
}

void ScenarioReader::check_server_of_workload(Value to) {
  const auto server = to.is(JsonType::String) ? split_name_and_port(to.string()) : std::nullopt;
  if (!server) return;
  const MachineGroup* const group = group_with_name(server->name, out_);
  if (group == nullptr) wrong(to, ", which names no group and no machine" + hint_of_other_groups(server->name, out_));
  else if (group->workload) wrong(to, ", whose machines have a workload and serve no requests; name the servers");
}

void ScenarioReader::refuse_cycle_of_groups(Value v) {
  std::vector<const MachineGroup*> cycle = GroupWaits(out_).cycle();
  const auto first = std::ranges::find_if(cycle, [](const MachineGroup* group) { return !group->after.empty(); });
  if (first == cycle.end()) return;
  std::ranges::rotate(cycle, first);
  std::vector<std::string> waits;
  std::string hint;
  for (std::size_t i = 0; i < cycle.size(); ++i) {
    waits.push_back(cycle[i]->name + " waits for " + cycle[(i + 1) % cycle.size()]->name);
    if (cycle[i]->after.empty()) hint = "; give " + cycle[i]->name + R"( an "after", or it waits for the servers)";
  }
  const Value group = v.find(cycle.front()->name).value_or(v);
  problem(group.find("after").value_or(group), "found groups that can never start, because " + enumerate(waits) + hint);
}

}  // namespace faultline
