// The command line of `faultline fuzz`.
#include <algorithm>
#include <filesystem>

#include "cli/command_line/command.hpp"
#include "cli/command_line/snapshot_report.hpp"
#include "cli/describe/descriptions.hpp"
#include "cli/fuzz/command.hpp"
#include "nodes/is_node_program.hpp"
#include "run/console/time_limit.hpp"
#include "run/load/scenario_files.hpp"
#include "sim/core/words.hpp"
#include "sim/scenario/maelstrom_workload.hpp"

namespace faultline::cli {
namespace {

const std::vector<std::string> known_models = {"inside", "outside", "maelstrom"};

std::vector<std::string> workload_names() {
  std::vector<std::string> names;
  for (const MaelstromWorkload& w : all_maelstrom_workloads) names.emplace_back(w.name);
  return names;
}

std::vector<std::string> strategy_names() {
  std::vector<std::string> names;
  names.reserve(all_strategies.size());
  for (Strategy s : all_strategies) names.emplace_back(name_of(s));
  return names;
}

}  // namespace

void declare_fuzz(Options& options, FuzzArguments& arguments, const std::string& default_jobs) {
  options.argument(Argument::word_or_file("TARGET", algorithm_names), arguments.target,
                   "An algorithm, which runs in random stacks, workloads and networks; a scenario or Compose file, "
                   "to which faults are added; a Maelstrom node; or an MPI program");
  options.argument(Argument::text("ARGUMENTS"), arguments.program_arguments, "The arguments of an MPI program");
  arguments.mpi.declare(options);
  arguments.suite.declare(options);
  options.option("--workload", Argument::one_of("NAME", workload_names()), arguments.workload,
                 "The Maelstrom workload to run, such as broadcast");
  add_set_option(options, arguments.sets);
  options.option("--runs", Argument::number(1), arguments.runs,
                 "Stop after this many runs. Default: 10000 and the storms between them, or no limit with --for or a "
                 "Linux binary");
  add_time_limit_option(options, arguments.time,
                        "for Linux binaries without --runs, at least 60s and 30 runs, and up to 10min until each fault "
                        "was tried at each syscall and service call");
  options.option("--from", Argument::time(), arguments.from,
                 "Start from the state of the scenario's run at this simulated time. Only shrinking changes what "
                 "precedes it");
  options.option("--seed", Argument::number(), arguments.seed,
                 "The seed of the campaign and its first run, such as a CI build number. Each seed generates different "
                 "runs. Default: 1");
  options.option("--seeds-from", Argument::number(), arguments.seeds_from,
                 "Use consecutive seeds from N instead of --seed. This continues an interrupted campaign with new "
                 "runs, but without its coverage feedback");
  options.option("--jobs", Argument::number(1, 1024), arguments.jobs,
                 "Number of worker processes, which does not affect the results. Default: " + default_jobs);
  add_snapshot_option(options, arguments.snapshot_mib);
  arguments.model.clear();  // the default depends on the target
  options.option("--model", Argument::word_or_file("MODEL", [] { return known_models; }), arguments.model,
                 "The fault model. inside (default): only faults that the protocol tolerates; outside: each run breaks "
                 "one assumption; maelstrom (default for Maelstrom nodes): only partitions; or a JSON file of allowed "
                 "faults, such as {\"crashes\": 2, \"restarts\": true, \"late\": true, \"lost\": true}");
  options.option("--strategy", Argument::one_of("NAME", strategy_names()), arguments.strategy,
                 "How runs are generated: aimed (default) injects faults at rare events of earlier runs; swarm and pct "
                 "generate independent runs; guided mutates earlier runs; mixed alternates among the last three");
  options.option("--property", Argument::word("NAME", property_names), arguments.properties,
                 "Report only violations of this property; may be repeated");
  options.option("--out", Argument::output("DIR", Writes::Failures), arguments.out,
                 "The directory for saved failures. Default: failures");
  options.option("--junit", Argument::output("FILE", Writes::Junit), arguments.junit,
                 "Write a JUnit report for CI to this file");
  options.option("--known", Argument::file("PATH"), arguments.known,
                 "A saved failure, or a directory of them, that is only counted and does not stop or fail the "
                 "campaign; may be repeated");
  options.flag("--keep-going", arguments.keep_going, "Do not stop at the first failure");
  options.flag("--no-shrink", arguments.only_searches,
               "Save each failure as it was found; `faultline shrink` shrinks and explains it later");
  add_json_flag(options, arguments.json);
}

void check_usage(const FuzzArguments& arguments) {
  const std::string& target = arguments.target;
  const bool is_job = MpiOptions(arguments.mpi).take_command({target});
  require(!target.empty(), "fuzz needs a TARGET: an algorithm or a scenario file");
  if (!is_job && !arguments.program_arguments.empty())
    throw Misuse{"one argument too many: \"" + arguments.program_arguments[0] + "\""};
  std::error_code none;
  require(arguments.workload.empty() || catalog().algorithm(target) || std::filesystem::exists(target, none),
          "there is no program " + target);
  require((!is_job && !catalog().algorithm(target) && nodes::is_node_program(target)) == !arguments.workload.empty(),
          "a Maelstrom node (a .wasm, .py or executable file) requires --workload, and other targets do not take it");
  const std::string& model = arguments.model;
  const bool is_file = has_json_ending(model) || std::filesystem::exists(model, none);
  require(model.empty() || std::ranges::contains(known_models, model) || is_file,
          "--model takes inside, outside, maelstrom or a JSON file, found \"" + model + "\"" +
              did_you_mean(model, known_models));
}

}  // namespace faultline::cli
