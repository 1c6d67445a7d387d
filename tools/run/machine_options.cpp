#include "tools/run/machine_options.hpp"

#include <algorithm>
#include <filesystem>

#include "sim/core/words.hpp"
#include "tools/load/output_guard.hpp"
#include "tools/system/system_under_test.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {

void MachineOptions::declare(Options& options) {
  options.option("--logs", Argument::output("DIR", Writes::Logs), logs,
                 "Write the log of each machine to DIR/NAME.log, with simulated timestamps");
  options.option("--files", Argument::output("DIR", Writes::NewFolder), files,
                 "At the end, copy the files of each machine to DIR/NAME; DIR must be new or empty");
  options.option("--calls", Argument::text("MACHINE"), calls,
                 "Print the syscalls of this machine to stderr; may be repeated");
  options.option("--stop-at", Argument::time(), stop_at,
                 "Stop the machines at this simulated time, for --core, --attach or --files; the run counts as "
                 "interrupted");
  options.option("--core", Argument::output("DIR", Writes::NewFolder), cores,
                 "At the end, write a core file of each process of each machine to DIR, and print the "
                 "commands for gdb; DIR must be new or empty");
  options.flag("--attach", attach,
               "At the end, leave all processes of the machines stopped for `gdb -p`, and wait for Enter or Ctrl-C");
}

std::string MachineOptions::first_given() const {
  for (const auto& [is_given, option] :
       {std::pair(!logs.empty(), "--logs"), std::pair(!files.empty(), "--files"), std::pair(!calls.empty(), "--calls"),
        std::pair(stop_at.has_value(), "--stop-at"), std::pair(!cores.empty(), "--core"),
        std::pair(attach, "--attach")})
    if (is_given) return option;
  return {};
}

void MachineOptions::check(const Loaded& loaded) const {
  if (first_given().empty()) return;
  const std::vector<std::string> names = names_of_computers(loaded.scenario);
  require(!names.empty(), first_given() + " applies only to Linux binaries, but this scenario has no \"machines\"");
  for (const std::string& name : calls)
    require(std::ranges::count(names, name) > 0, "--calls: there is no machine \"" + name + "\"" +
                                                     did_you_mean(name, names) +
                                                     " (machines: " + shortened(enumerate(names), 200) + ")");
  if (stop_at)
    require(Time{*stop_at} <= loaded.scenario.until,
            "--stop-at " + time_text(*stop_at) + " is after the end of the run at " + time_text(loaded.scenario.until));
  std::error_code none;
  if (logs.empty() || !std::filesystem::exists(logs, none)) return;
  for (const std::string& name : names) note_output({"--logs", log_file_of(name), Writes::File});
}

std::vector<std::string> names_of_computers(const Scenario& scenario) {
  return system_of(scenario).computer_names(scenario);
}

}  // namespace faultline::tools
