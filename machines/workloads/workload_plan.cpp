#include "machines/workloads/workload_plan.hpp"

#include <algorithm>

#include "check/history/read/workload_notes.hpp"
#include "machines/computer/cannot_start.hpp"
#include "machines/workloads/wire_values.hpp"
#include "sim/core/json.hpp"
#include "sim/scenario/file/template_reader.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/shell_variables.hpp"
#include "sim/scenario/reseed.hpp"

namespace faultline::workloads {
namespace {

std::vector<std::pair<std::string, std::uint32_t>> weights_of_functions(const MachineWorkload& workload) {
  std::vector<std::pair<std::string, std::uint32_t>> weights;
  for (const std::string& function : functions_with_template(workload)) {
    const auto named = workload.mix.find(function);
    if (workload.mix.empty()) weights.emplace_back(function, 1);
    else if (named != workload.mix.end() && named->second > 0) weights.emplace_back(*named);
  }
  if (weights.empty()) throw std::logic_error("a workload has no function");
  return weights;
}

/// The keys of random requests, and those of written ones. For transactions they are JSON texts.
std::set<std::string> keys_to_read(const MachineWorkload& workload) {
  const bool are_in_steps = workload.kind == MachineWorkload::Kind::ListAppend;
  std::set<std::string> keys;
  for (std::uint32_t i = 0; i < workload.keys; ++i)
    keys.insert(are_in_steps ? json::encode(name_of_key(i)) : name_of_key(i));
  if (!workload.requests) return keys;
  for (const MachineWorkload::Request& request : *workload.requests) {
    if (!are_in_steps) keys.insert(request.key);
    else
      for (const TransactionStep& step : steps_of_transaction({request.function, request.key, request.value}))
        keys.insert(step.values.at("key"));
  }
  return keys;
}

std::vector<WireOperation> reads_of_everything(const MachineWorkload& workload) {
  using Kind = MachineWorkload::Kind;
  const std::string function = request_text::reading_function(workload.kind);
  if (!has_keyed_requests(workload.kind) && workload.kind != Kind::ListAppend) return {{function}};
  std::vector<WireOperation> reads;
  for (const std::string& key : keys_to_read(workload)) {
    if (workload.kind == Kind::ListAppend) reads.push_back({"txn", {}, "[[\"r\"," + key + ",null]]"});
    else reads.push_back({function, key});
  }
  return reads;
}

/// Fills in the references of the request templates, which are JSON, and in which two braces stand for one.
MachineWorkload with_variables(MachineWorkload workload, const PlacedMachine& self,
                               std::span<const PlacedMachine> all) {
  std::string& json = workload.http.empty() ? workload.resp : workload.http;
  std::string filled;
  std::string_view rest = json;
  while (!first_reference_in(rest).empty()) {
    const std::string_view reference = first_reference_in(rest);
    const std::string value =
        json_text::quote(starting_machine([&] { return fill_placeholders(reference, self, all); }));
    filled.append(rest.begin(), reference.begin());
    for (const char c : value.substr(1, value.size() - 2)) filled.append(c == '{' ? 2 : 1, c);
    rest = {reference.end(), rest.end()};
  }
  json = filled.append(rest);
  return workload;
}

}  // namespace

WorkloadPlan::WorkloadPlan(const Scenario& scenario, ProcessId p) : WorkloadPlan(scenario, p, Time{}) {}

WorkloadPlan::WorkloadPlan(const Scenario& scenario, ProcessId p, Time now)
    : machines(placed_machines(scenario)),
      self(machines.at(index(p))),
      workload(self.group->workload.value()),
      wire(uses_adapter(workload) && !workload.is_adapter_remote
               ? nullptr
               : make_wire_format(with_variables(workload, self, machines))),
      key(Key(seed_at(scenario, now), stream("workload of machines"))
              .of(self.group - scenario.machines.data(), self.index)),
      servers(servers_of_workload(workload, machines)),
      mix(weights_of_functions(workload)),
      final_reads(reads_of_everything(workload)),
      finale(finale_of(scenario)),
      final_reads_from(finale + (scenario.until - finale) / 4),  // the last writes need time to reach all replicas
      end(scenario.until) {
  if (servers.empty()) throw std::logic_error("a workload has no server");
  for (const PlacedMachine& machine : machines)
    if (machine.process < p && machine.group->workload) ++number;
  written = written_requests_of(workload, self.index, end);
}

std::optional<WorkloadServer> WorkloadPlan::find_server(std::string_view host, std::uint16_t port) const {
  for (const PlacedMachine& machine : machines)
    if (machine.process != self.process && (machine.name == host || dotted_address(machine.address) == host))
      return WorkloadServer{machine.name, machine.address, port};
  return std::nullopt;
}

std::string name_of_key(std::uint64_t index) { return history::name_of_workload_key(index); }

}  // namespace faultline::workloads
