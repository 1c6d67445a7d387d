#include "cli/mpi/fuzz.hpp"

#include "cli/mpi/spread.hpp"
#include "cli/mpi/system_on_ranks.hpp"
#include "faults/target.hpp"
#include "mpi_backend/rank_worker_pool.hpp"
#include "run/console/problems.hpp"
#include "run/console/usage.hpp"
#include "run/files/output_guard.hpp"
#include "run/load/load.hpp"
#include "sim/core/codec.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline::cli {
namespace {

/// What a campaign runs. Rank 0 sends it to the other ranks, so they need not read files.
struct CampaignTarget {
  std::string algorithm;  ///< its name; empty if the target is a scenario
  std::string scenario;   ///< its text; empty if the target is an algorithm
  bool outside = false;
  std::optional<CustomModel> custom;
  std::vector<std::string> properties;
  bool may_change_workload = false, has_native_program = false;
  std::uint64_t snapshot_memory = 0;
};

std::string encode_target(const FuzzTarget& target, const FuzzOptions& options) {
  return codec::encode(CampaignTarget{target.algorithm ? std::string(target.algorithm->name) : std::string(),
                                      target.scenario ? to_json(*target.scenario) : std::string(), target.outside,
                                      target.custom, options.properties, target.may_change_workload,
                                      target.has_native_program, options.snapshot_memory});
}

/// Returns the function that runs a task. It refers to `target`, which must outlive it.
Workers::Work make_work(const std::string& encoded_target, FuzzTarget& target) {
  const auto received = codec::decode<CampaignTarget>(encoded_target).value();
  target.algorithm = received.algorithm.empty() ? nullptr : catalog().algorithm(received.algorithm);
  if (!received.scenario.empty())
    target.scenario = std::get<Loaded>(load_text(received.scenario, "the scenario")).scenario;
  target.outside = received.outside;
  target.custom = received.custom;
  target.may_change_workload = received.may_change_workload;
  target.has_native_program = received.has_native_program;
  return work_with_snapshots(target, received.properties, received.snapshot_memory);
}

int fuzz_with_guard(const FuzzArguments& arguments, Console& console) {
  try {
    const OutputGuard guard(arguments.files);
    return fuzz(arguments, console);
  } catch (const Misuse& misuse) {
    complain(misuse.sentence, console);
    return bad_input;
  }
}

}  // namespace

int fuzz_on_ranks(const FuzzArguments& arguments, Console& console, bool& can_finalize) {
  mpi::Transport transport;
  const mpi::PrintError print_error = [&](const std::string& sentence) {
    complain(sentence, console);
    console.err.flush();
  };
  const unsigned workers = arguments.jobs ? arguments.jobs : 1;

  if (transport.rank() != 0) {
    FuzzTarget target;
    std::shared_ptr<void> leftovers;
    const auto work = [&](const std::string& encoded) {
      Workers::Work made = make_work(encoded, target);
      if (target.scenario) leftovers = guard_workers_of(*target.scenario);
      return made;
    };
    const auto limits = [&] { return options_for_target({}, target).limits; };
    return mpi::serve_with_limits(transport, workers, work, print_error, limits, can_finalize).value_or(open_question);
  }

  leave_process_group();
  FuzzArguments on_ranks = arguments;
  on_ranks.jobs = workers;
  on_ranks.between = [&] { mpi::send_heartbeats(transport); };
  on_ranks.campaign = [&](const FuzzTarget& target, const FuzzOptions& options) {
    Workers own(workers, work_with_snapshots(target, options.properties, options.snapshot_memory), options.limits);
    mpi::RankWorkerPool pool(transport, encode_target(target, options), own, workers, print_error);
    const FuzzReport report = fuzz(options, pool);
    pool.end();
    can_finalize = !report.interrupted && pool.are_all_alive();
    return report;
  };
  const int exit_code = fuzz_with_guard(on_ranks, console);
  console.out.flush();
  mpi::shut_down(transport, exit_code, can_finalize);
  return exit_code;
}

}  // namespace faultline::cli
