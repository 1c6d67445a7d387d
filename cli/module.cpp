// The module `cli`: the extensions of `run`, and Maelstrom nodes. The build registers its commands.
#include <filesystem>

#include "cli/run/check_regression.hpp"
#include "cli/run/stop_point.hpp"
#include "explain/timeline/run_timeline.hpp"
#include "faults/shrinking/shrink.hpp"
#include "nodes/catalog.hpp"
#include "nodes/wasm/compile_notice.hpp"
#include "nodes/wasm/loaded_programs.hpp"
#include "run/nodes/maelstrom_system.hpp"
#include "run/nodes/programs.hpp"
#include "run/single/client_history.hpp"
#include "run/sweep/seeds_on_ranks.hpp"
#include "run/system/modules.hpp"

namespace faultline::cli {
namespace {

void show_compiling(const std::string& file, const Console& console) {
  const std::string name = std::filesystem::path(file).filename().string();
  console.show_progress(file.empty() ? "" : "compiling " + name + " once; later runs take it from the cache");
}

std::shared_ptr<void> keep_programs(const std::string& command, const Console* /*progress*/) {
  if (command == "serve") return {};  // each request is for the program as it is then
  return std::make_shared<nodes::KeptPrograms>();
}

std::shared_ptr<void> announce_compiling(const std::string& /*command*/, const Console* progress) {
  if (progress == nullptr) return {};
  return std::make_shared<nodes::CompileNotice>([=](const std::string& file) { show_compiling(file, *progress); });
}

}  // namespace

void cli_module(Modules& modules) {
  modules.catalogs.push_back(know_maelstrom_nodes);
  modules.systems.push_back(std::make_shared<MaelstromSystem>());
  modules.path_resolvers.push_back(find_programs);
  modules.command_scopes.push_back(keep_programs);
  modules.command_scopes.push_back(announce_compiling);
  modules.run_extensions = {
      .check_regression = check_regression,
      .make_timeline =
          [](const Scenario& scenario) {
            return explain::make_run_timeline(scenario, explain::RunLog::Scope::Outline);
          },
      .is_history_file = is_history_file,
      .write_history = [](const Judge& judge,
                          const std::string& path) { return write_history_file(judge.history(), path); },
      .run_seeds_on_ranks = run_seeds_on_ranks,
      .without_process = without_process,
      .locate_stop = locate_stop,
      .stop_actors = stop_actors};
}

}  // namespace faultline::cli
