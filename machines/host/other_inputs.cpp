#include "machines/host/other_inputs.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <ostream>
#include <set>
#include <sstream>

#include "machines/host/host_facts.hpp"
#include "run/console/problems.hpp"
#include "run/trace/text.hpp"
#include "sim/scenario/machines/calendar_date.hpp"
#include "sim/scenario/machines/certificates.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/machines/shell_path.hpp"

namespace faultline {
namespace {

/// Without links. Empty if there is none.
std::string program_in_folders(const std::string& name, const std::string& search) {
  std::istringstream folders(search);
  std::error_code error;
  for (std::string folder; std::getline(folders, folder, ':');) {
    const std::filesystem::path file = std::filesystem::path(folder) / name;
    if (std::filesystem::is_regular_file(file, error) && access(file.c_str(), X_OK) == 0)
      return std::filesystem::canonical(file, error);
  }
  return "";
}

std::set<std::string> programs_in_default_path(const Scenario& scenario) {
  std::set<std::string> names;
  const std::vector<PlacedMachine> all = placed_machines(scenario);
  for (const PlacedMachine& machine : all) {
    if (machine.group->environment.contains("PATH") || !machine.group->root.empty()) continue;
    for (const MachineCommand& command : all_commands_of(*machine.group)) {
      try {
        const std::string program = fill_placeholders(command.front(), machine, all);
        if (!program.contains('/')) names.insert(program);
      } catch (const std::runtime_error&) {
        continue;  // the start of the command reports it
      }
    }
  }
  return names;
}

}  // namespace

std::string setting_for_shell_path(const HostFacts& saved) {
  const std::vector<std::string> before = split_search_path(default_path_of_machines(saved));
  std::vector<std::string> after = shell_search_path();
  for (const std::string& directory : before)
    if (!std::ranges::contains(after, directory)) after.push_back(directory);
  return after == before || !saved.snapshot.empty() ? "" : "host.path=" + join_search_path(after);
}

void warn_of_shadowed_programs(const Scenario& scenario, const Console& console) {
  const std::string saved = default_path_of_machines(scenario.host), today = default_path_of_machines({});
  if (saved == today || !scenario.host.snapshot.empty()) return;
  for (const std::string& name : programs_in_default_path(scenario)) {
    const std::string taken = program_in_folders(name, saved), other = program_in_folders(name, today);
    if (taken.empty() || other.empty() || taken == other) continue;
    complain(printable(std::string("warning: this run starts ").append(taken) + ", as the saved one did, and not " +
                       other + R"(; to use your PATH, remove "path" from "host")"),
             console);
  }
}

void warn_of_unread_files(const Scenario& scenario, const RunFacts& run, const Console& console) {
  std::vector<std::string> unread;
  std::error_code error;
  for (const auto& [path, hash] : scenario.host.files)
    if (!std::ranges::binary_search(run.host_files, path) && std::filesystem::exists(path, error))
      unread.push_back(path);
  if (unread.empty() || !sentences_of(changes_since(scenario.host)).empty()) return;  // a change has its own warning
  const std::string more = unread.size() == 1 ? "" : " and " + std::to_string(unread.size() - 1) + " more";
  console.out.flush();
  complain("warning: this run differs from the saved one, which also read " + printable(unread.front()) + more +
               "; has the scenario been moved or changed, or does a symlink point elsewhere?",
           console);
}

void warn_of_future_certificate(const Scenario& scenario, const RunFacts& run, const Console& console) {
  for (const std::string& file : run.host_files) {
    const auto day = first_day_of_certificate(file);
    if (day <= scenario.date) continue;
    console.out.flush();
    return complain("warning: the certificate " + printable(file) +
                        R"( may not be valid yet on the machines; set "date": ")" + format_calendar_date(*day) + "\"",
                    console);
  }
}

void warn_of_other_digest(const Scenario& scenario, std::uint64_t digest, const Console& console) {
  if (scenario.host.digest.empty() || scenario.host.digest == digest_text(digest)) return;
  console.out.flush();
  complain("warning: this run has digest " + digest_text(digest) + ", but the packed run had " +
               printable(scenario.host.digest) + "; the archive contains only the files of that run",
           console);
}

}  // namespace faultline
