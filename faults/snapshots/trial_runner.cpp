#include "faults/snapshots/trial_runner.hpp"

#include "faults/snapshots/cache.hpp"
#include "sim/core/codec.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline::snapshots {
namespace {

struct TrialTask {
  std::string scenario;
  std::set<Time> branch_points;
};

PreparedRun prepare_trial(std::string_view bytes) {
  const auto task = codec::decode<TrialTask>(bytes).value();
  return {std::get<Scenario>(read_scenario(task.scenario, "")), task.branch_points};
}

Workers::Work trial_work(const TrialOptions& wanted, std::uint64_t memory) {
  const auto execute = [wanted](ActiveRun& run) {
    TrialOptions options = options_for_real_programs(run.scenario, wanted);
    options.between_events = run.between_events;
    return codec::encode(try_with_course(run.scenario, options));
  };
  return [cache = std::make_shared<Cache>(Job{prepare_trial, execute}, memory)](std::string_view task) {
    RealTrial trial = codec::decode<RealTrial>(cache->run(task)).value();
    trial.snapshots = cache->take_usage();
    return codec::encode(trial);
  };
}

}  // namespace

TrialRunner::TrialRunner(const TrialOptions& options, std::uint64_t memory)
    : options_{.properties = options.properties, .liveness = options.liveness},
      memory_(memory) {}

std::optional<RealTrial> TrialRunner::run(const Scenario& scenario, const std::set<Time>& branch_points,
                                          const std::function<bool()>& goes_on) {
  const TrialTask task{to_json(scenario), branch_points};
  if (!std::holds_alternative<Scenario>(read_scenario(task.scenario, "")))  // a program may have built it
    return try_real_programs(scenario, options_, goes_on);
  if (!worker_) worker_.emplace(1, trial_work(options_, memory_), limits_for_real_programs());
  std::optional<RealTrial> trial = real_trial_in(ask_worker(*worker_, codec::encode(task), goes_on));
  if (trial) usage_.add(trial->snapshots);
  else worker_.reset();
  return trial;
}

}  // namespace faultline::snapshots
