// modules.hpp: how modules add to the core, which names none of them.
//
// The core runs a scenario of actors. A top-level directory DIR becomes a module through its file module.cpp, whose
// function DIR_module(Modules&) fills in its part of this registry. The build generates the calls, which run before
// main() (cmake/modules.cmake). A program lacks a module only in a clone that has not needed it yet.
#pragma once
#include <functional>
#include <iosfwd>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "sim/scenario/problem.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

class Judge;
struct Trace;

class RunTimeline;
class SystemUnderTest;
struct Console;
struct GuardedSeedRuns;
struct Loaded;
struct Ranks;
struct RegressionReport;
struct RunResult;
struct ScenarioRunOptions;
struct SeedRuns;
namespace cli {
class Command;
struct MachineOptions;
struct RunArguments;
}  // namespace cli

/// Another kind of file that stands for a scenario.
struct ScenarioFormat {
  using LoadResult = std::variant<Loaded, std::vector<Problem>>;
  bool (*recognizes)(const std::string& bytes, const std::string& file);
  /// Translates the file, and passes the scenario's JSON to `load_scenario`.
  LoadResult (*load)(const std::string& bytes, const std::string& file,
                     const std::function<LoadResult(std::string json)>& load_scenario);
};

/// The options of `run` whose code is outside the core.
struct RunExtensions {
  RegressionReport (*check_regression)(const cli::RunArguments&, const Loaded&, RunResult&, const Console&);
  std::shared_ptr<RunTimeline> (*make_timeline)(const Scenario&);
  bool (*is_history_file)(const std::string& path);
  std::optional<std::string> (*write_history)(const Judge&, const std::string& path);
  GuardedSeedRuns (*run_seeds_on_ranks)(const Ranks&, const Loaded&, std::uint64_t first, std::uint64_t last,
                                        const std::function<void(const SeedRuns&)>& progress, bool measure);
  Scenario (*without_process)(const Scenario&, ProcessId);
  void (*locate_stop)(cli::MachineOptions&, const Loaded&, std::uint64_t seed);
  std::shared_ptr<void> (*stop_actors)(const cli::RunArguments&, const Loaded&, const Console&, ScenarioRunOptions&);
};

/// Only the partial program of a clone has these (cli/on_demand/on_demand.cpp). Unless the program already contains
/// the code, each of them builds it and restarts the command, so they must be called before any output.
struct OnDemandBuild {
  void (*for_command)(const std::vector<std::string>& arguments);
  void (*for_scenario)(const Scenario&);
  /// A partial catalog may be the cause of a problem with a name, or may give poor advice on it.
  void (*for_wrong_names)(const Scenario&);
  void (*for_extensions)();
  void (*for_anything)();
};

struct Modules {
  std::vector<std::unique_ptr<cli::Command> (*)()> commands;
  /// These add algorithms and checkers. They run in main(), because a program's own algorithms must be known first.
  std::vector<void (*)()> catalogs;
  std::vector<std::shared_ptr<const SystemUnderTest>> systems;
  std::vector<ScenarioFormat> formats;
  /// These turn the paths in a scenario from `file` into paths on this host, in this order.
  std::vector<void (*)(Scenario&, const std::string& file)> path_resolvers;
  /// Each returns an object that lives while the command runs. `progress` is null if the command shows none.
  std::vector<std::shared_ptr<void> (*)(const std::string& command, const Console* progress)> command_scopes;
  /// Each prints its part of a run's summary, if the result has any.
  std::vector<void (*)(const RunResult&, const Console&)> summary_sections;
  /// By the name for `export --format`. An exporter returns a sentence and writes nothing if the trace does not fit.
  std::map<std::string, std::optional<std::string> (*)(const Trace&, std::ostream&)> exporters;
  /// By the name for `describe --page`.
  std::map<std::string, void (*)(std::ostream&)> pages;
  /// Whether an MPI job reads its stdin. It takes a run to find out.
  bool (*job_reads_stdin)(Scenario) = nullptr;
  std::optional<RunExtensions> run_extensions;
  std::optional<OnDemandBuild> on_demand;
};

Modules& modules();

/// Throws std::logic_error in a program that neither contains the extensions nor can build them.
const RunExtensions& run_extensions();

}  // namespace faultline
