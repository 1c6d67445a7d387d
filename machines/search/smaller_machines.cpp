#include "machines/search/smaller_machines.hpp"

#include <algorithm>
#include <set>

#include "check/history/read/workload_notes.hpp"
#include "faults/shrinking/shrink.hpp"

namespace faultline::smaller_machines {
namespace {
using Request = MachineWorkload::Request;

std::uint64_t count_written_between(const Scenario& s, Time from, Time to) {
  std::uint64_t count = 0;
  each_written_list(s, [&](const std::vector<Request>& all) {
    for (const Request& request : all) count += request.at >= from && request.at <= to ? 1 : 0;
  });
  return count;
}

}  // namespace

Time end_for_finale(Time finale) {
  const Duration least = std::max<Duration>(finale.time_since_epoch() * 5 / 4, std::chrono::milliseconds(1));
  return Time{rounded(least + least / 20, 2)};
}

void remove_client(Scenario& s, std::size_t group, std::uint32_t client) {
  const std::vector<PlacedMachine> before = placed_machines(s);
  ProcessId gone = nobody;
  std::vector<std::string> names;
  for (const PlacedMachine& machine : before) {
    if (machine.group != &s.machines[group]) continue;
    if (machine.index == client) gone = machine.process;
    if (machine.group->is_numbered) names.push_back(machine.name);
  }
  s = without_process(s, gone);
  MachineGroup& rest = s.machines[group];
  if (auto& requests = rest.workload->requests) {
    std::erase_if(*requests, [&](const Request& r) { return r.client == client; });
    for (Request& request : *requests) request.client -= request.client > client ? 1 : 0;
  }
  if (--rest.count == 0) {
    const std::string name = rest.name;
    s.machines.erase(s.machines.begin() + static_cast<std::ptrdiff_t>(group));
    for (MachineGroup& other : s.machines) std::erase(other.after, name);
  }
  for (const std::string& name : names) s.processes.groups.erase(name);
  const std::vector<PlacedMachine> all = placed_machines(s);
  for (const PlacedMachine& machine : all) s.processes.groups.try_emplace(machine.name, std::vector{machine.process});
  s.protocol = protocol_of_machines(all);
}

void stop_requests_at(Scenario& s, const RealCourse& course, Time at) {
  for (MachineGroup& group : s.machines) {
    if (!group.workload || group.workload->requests) continue;
    std::vector<std::uint64_t> made(group.count);
    bool has_later = false;
    for (const auto& [name, request] : course.requests) {
      if (name != group.name) continue;
      if (request.at <= at) ++made.at(request.client);
      else has_later = true;
    }
    if (has_later) group.workload->most_requests = std::ranges::max(made);
  }
}

void write_requests_out(Scenario& s, const RealCourse& course) {
  for (MachineGroup& group : s.machines) {
    if (!group.workload || group.workload->requests) continue;
    group.workload->most_requests.reset();
    std::vector<Request>& written = group.workload->requests.emplace();
    for (const auto& [name, request] : course.requests)
      if (name == group.name) written.push_back(request);
  }
  if (!s.finish_from) return;
  s.finish_from.reset();  // with written requests, it would make the final reads inconclusive
  end_scenario_at(s, std::min(s.until, end_for_finale(course.final_phase)));
}

void keep_requests(Scenario& s, const RealCourse& course,
                   const std::function<bool(const Request&, std::size_t)>& stays) {
  const Scenario before = s;
  std::size_t number = 0;
  each_written_list(s, [&](std::vector<Request>& all) {
    std::vector<Request> kept;
    for (const Request& request : all)
      if (stays(request, number++)) kept.push_back(request);
    all = std::move(kept);
  });
  for (std::size_t line = 0; line < s.faults.size(); ++line) {
    Fault& fault = s.faults[line];
    const std::optional<Time> began = course.beginnings.at(line);
    if (!fault.when || !began) continue;
    const std::uint64_t had = count_written_between(before, fault.at, *began);
    if (had == 0) continue;
    fault.when->nth = std::max<std::uint64_t>(1, fault.when->nth * count_written_between(s, fault.at, *began) / had);
  }
}

void remove_unused_keys(Scenario& s) {
  std::set<std::string> used;
  for (const MachineGroup& group : s.machines) {
    if (!group.workload) continue;
    if (!group.workload->requests) return;
    for (const Request& request : *group.workload->requests) used.insert(request.key);
  }
  if (used.contains("")) return;  // there is one object, or the keys are inside of the values
  each_written_list(s, [&](std::vector<Request>& all) {
    for (Request& request : all)
      request.key = history::name_of_workload_key(
          static_cast<std::uint64_t>(std::distance(used.begin(), used.find(request.key))));
  });
  for (MachineGroup& group : s.machines) {
    if (!group.workload) continue;
    group.workload->keys = std::max(static_cast<std::uint32_t>(used.size()), std::uint32_t{1});
    group.workload->active_keys = 0;
  }
}

}  // namespace faultline::smaller_machines
