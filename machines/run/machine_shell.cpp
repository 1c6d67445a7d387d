#include "machines/run/machine_shell.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <iostream>

#include "machines/computer/machine_setup.hpp"
#include "run/trace/text.hpp"

namespace faultline {
namespace {

/// Prints the output of one line. Returns false if the shell has exited.
bool run_shell_line(Computer& computer, int shell, const std::string& line, const SecretFilter& secrets,
                    const Console& console) {
  constexpr std::chrono::seconds longest{60};
  const std::string end = "faultline: exit status ";
  kernel::Machine& machine = computer.machine();
  machine.give_input(shell, "command eval " + quoted(line) + " </dev/null; echo \"" + end + "$?\" >&2\n");
  for (Time now = machine.now(), deadline = now + longest; now <= deadline;) {
    const kernel::MachineOutput output = computer.go_on_alone(now);
    for (const kernel::MachineOutput::Text& text : output.texts) {
      if (text.command != shell) continue;
      if (!text.is_error) console.out << secrets.masked(text.text) << std::flush;
      else if (text.text != end + "0") console.err << secrets.masked(text.text) << '\n' << std::flush;
      if (text.is_error && text.text.contains(end)) return true;
    }
    if (const auto exit = std::ranges::find(output.ends, shell, &kernel::MachineOutput::End::command);
        exit != output.ends.end()) {
      if (exit->status != 0) console.err << end << WEXITSTATUS(exit->status) << '\n';
      return false;
    }
    now = output.wakes.value_or(Time::max());
  }
  throw std::runtime_error("the command has not ended after " + time_text(longest) +
                           " of simulated time; it cannot reach other machines");
}

}  // namespace

void run_shell(Computer& computer, const Scenario& scenario, ProcessId p, const std::string& command,
               const Console& console) {
  std::signal(SIGINT, SIG_DFL);  // a command may never yield, and there is no result to finish
  kernel::Command sh{.arguments = {"sh"}, .environment = {"PATH=/usr/bin:/bin"}};  // for a Maelstrom node
  if (!scenario.machines.empty()) sh = command_of_machine(scenario, p, {"sh"});
  sh.arguments = {"sh"};
  sh.has_input = true;
  const int shell = computer.machine().start(sh);
  const SecretFilter secrets(scenario);
  if (!command.empty()) {
    run_shell_line(computer, shell, command, secrets, console);
    return;
  }
  for (std::string line;;) {
    if (isatty(STDIN_FILENO) != 0) console.err << computer.name() << "$ " << std::flush;
    if (!std::getline(std::cin, line) || !run_shell_line(computer, shell, line, secrets, console)) return;
  }
}

}  // namespace faultline
