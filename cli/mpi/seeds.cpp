#include "cli/mpi/seeds.hpp"

#include "cli/run/command.hpp"
#include "run/files/output_guard.hpp"
#include "run/load/scenario_files.hpp"
#include "run/load/scenario_inputs.hpp"

namespace faultline::cli {

int run_with_seeds(const SeedsArguments& asked, const Ranks& ranks, Console& console) {
  RunArguments arguments;
  arguments.seeds = seeds_from(asked.seeds);
  arguments.sets = asked.sets;
  arguments.junit = asked.junit;
  arguments.json = asked.json;
  arguments.quiet = asked.quiet;
  arguments.ranks = &ranks;
  const std::vector<std::string> files = scenario_files(asked.paths, console);
  if (files.size() > 1) {
    note_scenarios(files, arguments.sets);
    return run_files(arguments, files, console);
  }
  arguments.file = files.front();
  return run(arguments, console);
}

}  // namespace faultline::cli
