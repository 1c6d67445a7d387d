#include "cli/run/machine_options.hpp"

#include <algorithm>
#include <filesystem>

#include "run/files/output_guard.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/text.hpp"
#include "sim/core/json.hpp"
#include "sim/core/words.hpp"

namespace faultline::cli {

static void declare_stop(StopOptions& stop, Options& options) {
  options.option("--stop-at", Argument::text("WHEN"), stop.when,
                 "Stop at a simulated time such as 620ms, or before record:N of the trace or step:N of the timeline. "
                 "Actors print their states; the run counts as interrupted");
  options.flag("--gdb", stop.gdb, "With --stop-at, run under gdb and break in the next handler of an actor");
  options.option("--exec", Argument::text("MACHINE:COMMAND"), stop.exec,
                 "With --stop-at, run this shell command on the machine, while all other machines stand still");
  options.option("--shell", Argument::text("MACHINE"), stop.shell, "The same for each line of stdin");
}

void MachineOptions::declare(Options& options) {
  options.option("--logs", Argument::output("DIR", Writes::Logs), logs,
                 "Write the log of each machine to DIR/NAME.log, with simulated timestamps");
  options.option("--files", Argument::output("DIR", Writes::NewFolder), files,
                 "At the end, copy the files of each machine to DIR/NAME; DIR must be new or empty");
  options.option("--calls", Argument::text("MACHINE"), calls,
                 "Print the syscalls of this machine to stderr; may be repeated");
  if (stop) declare_stop(*stop, options);
  else options.option("--stop-at", Argument::time(), stop_at, "Stop at this simulated time");
  options.option("--core", Argument::output("DIR", Writes::NewFolder), cores,
                 "At the end, write a core file of each process of each machine to DIR, and print the "
                 "commands for gdb; DIR must be new or empty");
  options.flag("--attach", attach,
               "At the end, leave all processes of the machines stopped for `gdb -p`, and wait for Enter or Ctrl-C");
}

void read_stop(MachineOptions& options) {
  const auto [when, _, gdb, exec, shell] = *options.stop;
  require(!when.empty() || (!gdb && exec.empty() && shell.empty()), "--gdb, --exec and --shell need --stop-at");
  require(!exec.empty() + !shell.empty() + options.attach + gdb <= 1,
          "give only one of --gdb, --exec, --shell and --attach");
  require(exec.empty() || exec.find(':') < exec.size() - 1, "--exec takes MACHINE:COMMAND, such as 'db0:ls -l /data'");
  if (when.empty()) options.stop.reset();
  if (when.empty() || when.starts_with("step:") || when.starts_with("record:")) return;
  options.stop_at = json::duration_from(when);
  require(options.stop_at > Duration{},
          "--stop-at takes a time with a unit, such as 10s, or record:N or step:N, found \"" + when + "\"");
}

std::string MachineOptions::first_given() const {
  for (const auto& [is_given, option] :
       {std::pair(!logs.empty(), "--logs"), std::pair(!files.empty(), "--files"), std::pair(!calls.empty(), "--calls"),
        std::pair(!cores.empty(), "--core"), std::pair(attach, "--attach")})
    if (is_given) return option;
  if (stop && stop->has_shell()) return stop->shell_option();
  return stop || stop_at ? "--stop-at" : "";
}

void MachineOptions::check(const Loaded& loaded) const {
  if (first_given().empty()) return;
  const std::vector<std::string> names = names_of_computers(loaded.scenario);
  require(!names.empty() || first_given() == "--stop-at",
          first_given() + " applies only to Linux binaries, but this scenario has no \"machines\"");
  require(names.empty() || !stop || !stop->gdb,
          "--gdb applies only to actors; use --attach or --core for Linux binaries");
  const auto require_machine = [&](const std::string& option, const std::string& name) {
    require(std::ranges::contains(names, name), option + ": there is no machine \"" + name + "\"" +
                                                    did_you_mean(name, names) +
                                                    " (machines: " + shortened(enumerate(names), 200) + ")");
  };
  for (const std::string& name : calls) require_machine("--calls", name);
  if (stop && stop->has_shell()) require_machine(stop->shell_option(), stop->machine_with_shell());
  if (stop_at)
    require(Time{*stop_at} <= loaded.scenario.until,
            "--stop-at " + time_text(*stop_at) + " is after the end of the run at " + time_text(loaded.scenario.until));
  std::error_code none;
  if (logs.empty() || !std::filesystem::exists(logs, none)) return;
  for (const std::string& name : names) note_output({"--logs", log_file_of(name), Writes::Log});
}

std::vector<std::string> names_of_computers(const Scenario& scenario) {
  return system_of(scenario).computer_names(scenario);
}

}  // namespace faultline::cli
