// The module `machines`: registers all that Linux binaries need, so that no other directory has to name it.
#include "machines/catalog.hpp"
#include "machines/compose/compose.hpp"
#include "machines/compose/references.hpp"
#include "machines/host/host_facts.hpp"
#include "machines/host/machine_programs.hpp"
#include "machines/report/export_history.hpp"
#include "machines/report/export_pcap.hpp"
#include "machines/report/machines_report.hpp"
#include "machines/run/stdin_trial.hpp"
#include "machines/search/targets.hpp"
#include "machines/systems.hpp"
#include "run/system/modules.hpp"
#include "sim/scenario/machines/project_paths.hpp"
#include "sim/scenario/machines/shell_variables.hpp"

namespace faultline::cli {

void machines_module(Modules& modules) {
  modules.catalogs.push_back(know_machines);
  for (auto& system : make_linux_systems()) modules.systems.push_back(std::move(system));
  modules.formats.push_back({.recognizes = compose::is_compose_file, .load = compose::load_compose_file});
  modules.path_resolvers.push_back([](Scenario& scenario, const std::string& /*file*/) {
    if (!scenario.host.directory.empty()) follow_moved_project(scenario.host, project_directory_of(scenario));
    mask_quoted_secrets(scenario);
  });
  find_in_env_files = compose::read_from_env_files;
  values_in_private_files = compose::read_private_files;
  modules.summary_sections.push_back(print_machines);
  modules.exporters["history"] = export_history;
  modules.exporters["pcap"] = export_pcap;
  modules.pages["syscalls"] = print_syscalls_page;
  modules.job_reads_stdin = job_reads_stdin;
  know_machine_targets();
}

}  // namespace faultline::cli
