// This file is linked into faultline_sim, because a program may read and write scenarios without knowing any algorithm.
#include <algorithm>

#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/maelstrom_workload.hpp"

namespace faultline {
namespace {

constexpr MaelstromWorkload maelstrom_workloads[] = {
    {"echo", "MaelstromEcho"},
    {"unique-ids", "MaelstromUniqueIds", true},
    {"broadcast", "MaelstromBroadcast"},
    {"g-set", "MaelstromGSet"},
    {"g-counter", "MaelstromGCounter", true},
    {"pn-counter", "MaelstromPnCounter", true},
    {"lin-kv", "MaelstromLinKv", true},
    {"kafka", "MaelstromKafka", true, {"Send", "Poll", "Commit", "Resume"}},
    {"txn-rw-register", "MaelstromTxnRwRegister", true},
    {"txn-list-append", "MaelstromTxnListAppend", true}};

std::string legacy_parameter(const Protocol& p) { return p.algorithm + ".legacy_requests"; }

std::vector<Work> default_node_workload(const MaelstromWorkload& workload, bool is_legacy) {
  Work work;
  work.every = {Exponential{std::chrono::milliseconds(100)}, {}, {}};
  work.count = work.default_count();
  std::vector<Work> lines;
  for (const std::string_view request : workload.requests) {
    work.request = request;
    if (!request.empty() || lines.empty()) lines.push_back(work);
  }
  if (is_legacy || workload.name != "pn-counter") return lines;
  work.fields["amount"] = "-5";  // Maelstrom's lowest delta; random amounts are rarely negative
  lines.push_back(work);
  return lines;
}

/// The fuzzer describes each failure that it saves, and lists its requests.
bool is_saved_node_failure(const Scenario& s, bool has_workload) {
  const auto is_violation = [](const auto& named) { return named.second == Verdict::Violated; };
  return has_workload && (!s.name.empty() || !s.about.empty()) &&
         (s.expect.verdict == Verdict::Violated || std::ranges::any_of(s.expect.properties, is_violation));
}

}  // namespace

constinit const std::span<const MaelstromWorkload> all_maelstrom_workloads = maelstrom_workloads;
constinit const std::string_view algorithm_of_services = "MaelstromServices";
constinit const std::string_view algorithm_of_machines = "LinuxMachine";
constinit const std::string_view algorithm_of_client_machines = "LinuxClient";
constinit const std::string_view algorithm_of_workload_machines = "WorkloadClient";
constinit const std::string_view algorithm_of_mpi_machines = "MpiRank";

std::string program_parameter(std::string_view algorithm) { return std::string(algorithm) + ".program"; }

void complete_node_scenario(Scenario& s, bool has_workload) {
  const MaelstromWorkload* const workload = find_workload(s.protocol.algorithm);
  if (!workload) return;
  const char* const by_default = is_saved_node_failure(s, has_workload) ? "true" : "false";
  const auto parameter = s.protocol.parameters.emplace(legacy_parameter(s.protocol), by_default).first;
  if (!has_workload) s.workload = default_node_workload(*workload, parameter->second == "true");
  if (parameter->second == "false") s.protocol.parameters.erase(parameter);
}

Protocol with_stated_requests(Protocol p) {
  if (find_workload(p.algorithm)) p.parameters.emplace(legacy_parameter(p), "false");
  return p;
}

std::string migrate_stored_scenario(std::string text, std::string_view tool) {
  if (tool != "0.1.0" && tool != "0.5.0") return text;  // the releases between them store 0.1.0
  auto read = read_scenario(text, "");
  auto* const s = std::get_if<Scenario>(&read);
  const MaelstromWorkload* const workload = s ? find_workload(s->protocol.algorithm) : nullptr;
  if (!workload) return text;
  if (s->workload == default_node_workload(*workload, false)) s->workload = default_node_workload(*workload, true);
  s->protocol.parameters[legacy_parameter(s->protocol)] = "true";
  return to_json(*s);
}

}  // namespace faultline
