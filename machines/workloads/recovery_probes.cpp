#include "machines/workloads/recovery_probes.hpp"

#include <algorithm>
#include <utility>

#include "check/clients/availability.hpp"

namespace faultline::workloads {
namespace {

std::uint64_t count_objects(const WorkloadPlan& plan) { return plan.final_reads.size(); }

/// A client probes every n-th key. If there are more clients than keys, they share them.
std::uint64_t count_probes(const WorkloadPlan& plan) {
  const std::uint64_t clients = plan.self.group->count;
  return (count_objects(plan) + clients - 1) / clients * plan.mix.size();
}

/// A cas comes last, so that it can expect the value of the write.
std::string function_of_probe(const WorkloadPlan& plan, std::uint64_t probe) {
  auto functions = plan.mix;
  std::ranges::stable_sort(functions, {}, [&](const auto& weighted) {
    return std::pair(weighted.first != plan.final_reads.front().function, weighted.first == "cas");
  });
  return functions[probe % functions.size()].first;
}

}  // namespace

void RecoveryProbes::follow(std::optional<Time> settled) {
  if (settled != since) *this = {.since = settled};
}

bool RecoveryProbes::have_succeeded(const WorkloadPlan& plan) const { return succeeded == count_probes(plan); }

bool RecoveryProbes::has_next(const WorkloadPlan& plan) const {
  return since && is_endless(plan.workload) && failed < many_failures && !have_succeeded(plan);
}

WireOperation RecoveryProbes::begin(const WorkloadPlan& plan, std::uint64_t i, const SeenValues& seen) {
  is_open = true;
  const std::uint64_t key = plan.self.index + succeeded / plan.mix.size() * plan.self.group->count;
  return operation_on_key(plan, i, seen, function_of_probe(plan, succeeded), key % count_objects(plan));
}

void RecoveryProbes::see(const WorkloadPlan& plan, const WireOperation& operation, const WireAnswer& answer) {
  if (!std::exchange(is_open, false)) return;
  if (answer.kind != WireAnswer::Kind::Ok) {
    ++failed;
  } else if (operation.function == "cas" && answer.result != "true") {  // another client has written the key
    ++failed;
    succeeded -= succeeded % plan.mix.size();
  } else {
    ++succeeded;
  }
}

}  // namespace faultline::workloads
