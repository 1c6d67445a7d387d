// The only file of faults/ that tells the kinds of system apart.
#include "faults/target.hpp"

#include "faults/search/fuzz_options.hpp"
#include "faults/search/known_targets.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

const TargetDescription& select_description(bool has_machines, bool has_linux_binary, bool has_mpi_job) {
  if (has_machines) return has_mpi_job ? linux_targets().mpi_job : linux_targets().machines;
  return has_linux_binary ? linux_targets().native_nodes : actor_target();
}

}  // namespace

const TargetDescription& describe_target(const Scenario& scenario, bool has_linux_binary) {
  return select_description(!scenario.machines.empty(), has_linux_binary, has_mpi_job(scenario));
}

const TargetDescription& describe_target(const FuzzTarget& target) {
  return select_description(target.has_machines(), target.has_native_program,
                            target.scenario && has_mpi_job(*target.scenario));
}

const TargetDescription& describe_target(const FuzzOptions& options) {
  return select_description(options.has_machines, options.has_real_programs, options.has_mpi_job);
}

FuzzOptions options_for_target(FuzzOptions options, const FuzzTarget& target) {
  options.has_machines = target.has_machines();
  options.has_real_programs = target.has_real_programs();
  options.has_mpi_job = target.scenario && has_mpi_job(*target.scenario);
  const TargetDescription& description = describe_target(target);
  if (description.cost.takes_seconds) options.limits = description.cost.limits;
  if (description.uses_host_processes) options.judges_memory = false;  // a worker's memory is only the simulator's
  return options;
}

TrialOptions trial_options_for(const TargetDescription& target) {
  return {.has_real_programs = target.uses_host_processes};
}

TargetDescription describe_trial(const Scenario& scenario, const TrialOptions& options) {
  TargetDescription target = describe_target(scenario, options.has_real_programs);
  target.uses_host_processes = options.has_real_programs;
  return target;
}

}  // namespace faultline
