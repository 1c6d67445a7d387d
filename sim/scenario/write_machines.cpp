// write_machines.cpp: writes the keys "machines" and "host".
#include <algorithm>

#include "sim/scenario/calendar_date.hpp"
#include "sim/scenario/machine_keys.hpp"
#include "sim/scenario/machine_text.hpp"
#include "sim/scenario/machines.hpp"
#include "sim/scenario/write_parts.hpp"

namespace faultline {

std::string write_machine_keys(const MachineKeys& keys, const MachineKeys& defaults) {
  writing::Object o;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    const MachineKey& key = keys[i];
    if (key.rule.is_written.value_or(key.rule.required || !key.kind->equal(key.field, defaults[i].field)))
      o.put(key.name, key.kind->write(key.field));
  }
  return o.text();
}

namespace writing {
namespace {

std::string machine_group(MachineGroup group, bool is_batch_job) {
  MachineGroup usual;
  usual.must_finish = is_batch_job || group.mpi;
  MachineWorkload usual_workload;
  MachineWorkload workload = group.workload.value_or(usual_workload);
  if (!uses_several_keys(workload.kind)) workload.keys = usual_workload.keys;
  return write_machine_keys(keys_of_group(group, workload), keys_of_group(usual, usual_workload));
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

void put_machine_options(Object& o, const Scenario& s) {
  const auto one_variation = [](BootVariation v) { return quote(name_of(v)); };
  o.put("sync_when_ready", s.sync_when_ready, false, flag)
      .put("must_recover", s.must_recover, !s.is_application, flag)
      .put("date", s.date, [](std::int32_t days) { return quote(format_calendar_date(days)); })
      .put("randomize", s.randomize, {}, [&](const auto& set) { return array(set, one_variation); });
}

std::string host_facts(const HostFacts& host) { return write_machine_object(host); }

}  // namespace writing
}  // namespace faultline
