#include "machines/run/stdin_trial.hpp"

#include "machines/computer/computer.hpp"
#include "sim/engine/simulator.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

bool job_reads_stdin(Scenario scenario) {
  const auto group = std::ranges::find_if(scenario.machines, [](const auto& one) { return one.mpi.has_value(); });
  if (group == scenario.machines.end() || !group->input.empty()) return false;
  group->input = "\n";
  const ProcessId first_rank = mpi_ranks_of(scenario).front();
  try {
    Simulator run(scenario, deploy(scenario), {.digest = false});
    while (run.step())
      if (const Computer* rank = Computer::find(run.equipment(), first_rank); rank && rank->machine().has_read_input())
        return true;
  } catch (const std::runtime_error&) {
    return false;  // the real run reports it
  }
  return false;
}

}  // namespace faultline
