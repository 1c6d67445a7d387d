#include "check/machines/premature.hpp"

#include <algorithm>

#include "check/history/isolation/lost_writes.hpp"
#include "check/history/run_rules.hpp"
#include "check/history/workloads/file_models.hpp"
#include "check/machines/default_checks.hpp"

namespace faultline {
namespace {

/// A random workload with reads in its mix may send the same request to the same server right after a write.
bool has_special_final_reads(const MachineGroup& group) {
  if (!group.workload) return !group.history.model.empty();
  const auto is_read = [](const auto& weighted) {
    return (weighted.first == "read" || weighted.first == "get" || weighted.first == "txn") && weighted.second > 0;
  };
  const MachineWorkload& workload = *group.workload;
  return !is_endless(workload) || (!workload.mix.empty() && std::ranges::none_of(workload.mix, is_read));
}

}  // namespace

bool requires_only_convergence(const Scenario& scenario) {
  return history::is_workload_model(history::rules_of_run(scenario).model);
}

bool may_be_stale_read(std::string_view code, const Scenario& scenario) {
  const auto model = history::file_model(history::rules_of_run(scenario).model);
  return requires_only_convergence(scenario) ||
         (code == history::anomaly_of_lost_write && model && history::is_transactional(*model));
}

bool may_be_premature(std::string_view check, std::optional<std::uint64_t> record, const Scenario& scenario,
                      const RunFacts& run) {
  if (!run.early_finish) return false;
  const bool is_of_history = check == check_of_client_history;
  if (check == check_of_recovery || (is_of_history && requires_only_convergence(scenario))) return true;
  if (record && *record < run.early_finish->record) return false;
  return std::ranges::any_of(scenario.machines, is_of_history ? has_special_final_reads : may_run_final_check);
}

}  // namespace faultline
