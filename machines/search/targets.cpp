#include "machines/search/targets.hpp"

#include "faults/search/known_targets.hpp"
#include "faults/shrinking/passes.hpp"
#include "machines/search/activity.hpp"
#include "machines/search/mpi_job.hpp"
#include "machines/search/open_results.hpp"
#include "machines/search/random_faults.hpp"
#include "machines/search/runs.hpp"
#include "machines/search/shrink_plan.hpp"
#include "machines/search/styles.hpp"
#include "machines/search/summary.hpp"

namespace faultline {
namespace {

TargetDescription describe_native_nodes() {
  TargetDescription target = actor_target();
  target.cost.takes_seconds = true;
  target.cost.limits = limits_for_real_programs();
  target.uses_host_processes = true;
  target.shrink_plan = shrinking::quick_plan;
  target.why_unfinished = why_nodes_are_unfinished;
  target.why_undecided = why_nodes_are_undecided;
  return target;
}

/// What servers and MPI jobs have in common.
TargetDescription describe_commands() {
  TargetDescription target = describe_native_nodes();
  target.cost.checker_steps = RunFacts{}.most_search;
  target.declares_protocol = false;
  target.why_unfinished = why_machines_are_unfinished;
  target.why_undecided = why_machines_are_undecided;
  target.why_idle = why_machines_are_idle;
  target.why_missed = why_servers_were_missed;
  target.merge_activity = add_new_kinds_of_moment;
  target.title = [](const Scenario& scenario) { return scenario.machines.front().name; };
  return target;
}

TargetDescription describe_machines() {
  TargetDescription target = describe_commands();
  target.data_message = packet_of_stream;
  target.fault_kinds = kinds_of_machine_faults;
  target.can_branch = true;
  target.generate = generate_machine_run;
  target.observe = observe_machine_run;
  target.weights = &machine_search_weights;
  target.shrink_plan = shrinking::machine_plan;
  target.find_stop = has_kill_or_crash;
  target.classify_fault = classify_machine_fault;
  target.fit_summary = fit_machine_summary;
  return target;
}

/// A run is short and has no boot to share, so all runs are independent.
TargetDescription describe_mpi_job() {
  TargetDescription target = describe_commands();
  target.fault_kinds = kinds_of_job_faults;
  target.generate = generate_job_run;
  target.observe = observe_job_run;
  target.weights = &job_search_weights;
  target.shrink_plan = shrinking::job_plan;
  target.fit_summary = fit_job_summary;
  return target;
}

}  // namespace

void know_machine_targets() {
  static const LinuxTargets targets{describe_native_nodes(), describe_machines(), describe_mpi_job()};
  know_linux_targets(targets);
}

}  // namespace faultline
