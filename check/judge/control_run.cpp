#include "check/judge/control_run.hpp"

#include <algorithm>

#include "sim/fault/fault.hpp"

namespace faultline {
namespace {

RunFacts run_control(Scenario scenario, const Deployment& deployment, const JudgedRunOptions& options, JudgedRun& run) {
  scenario.faults.clear();
  scenario.finish_from.reset();
  for (MachineGroup& group : scenario.machines) group.final_commands.clear();  // they may shut a server down
  Simulator control(scenario, deployment, {.digest = false, .stop = options.stop});
  for (std::uint64_t events = 1; control.step(); ++events) {
    if (options.heartbeat != nullptr && events % events_per_heartbeat == 0) options.heartbeat();
    if (options.stop != nullptr && *options.stop) control.interrupt();
  }
  if (control.ended() == EndReason::Interrupted) {
    run.ended = EndReason::Interrupted;
    return {};
  }
  RunFacts facts = control.facts();
  std::vector<std::string> files;  // the verdict depends on those of both runs
  std::ranges::set_union(run.facts.host_files, facts.host_files, std::back_inserter(files));
  run.facts.host_files = std::move(files);
  return facts;
}

}  // namespace

std::function<const RunFacts&()> control_on_demand(const Scenario& scenario, const Deployment& deployment,
                                                   const JudgedRunOptions& options, JudgedRun& run) {
  return [&, control = std::optional<RunFacts>()]() mutable -> const RunFacts& {
    if (scenario.faults.empty()) return run.facts;
    if (!control) control = run_control(scenario, deployment, options, run);
    return *control;
  };
}

}  // namespace faultline
