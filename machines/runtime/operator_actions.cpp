// Runs the "actions" of a group. Their commands are no part of the system under test, and may fail during a fault.
#include <algorithm>
#include <utility>

#include "machines/computer/machine_setup.hpp"
#include "machines/computer/ports.hpp"
#include "machines/runtime/machine_step.hpp"
#include "sim/process/context.hpp"

namespace faultline {

void MachineStep::start_due_actions() {
  for (const std::string& name : std::exchange(computer_.due_actions, {})) {
    const auto action = group_.actions.find(name);
    const auto position = static_cast<std::uint32_t>(std::distance(group_.actions.begin(), action));
    const auto command =
        starting_machine([&] { return command_of_machine(scenario(), ctx_.self(), action->second.command); });
    // The health check has the number after the final commands.
    const auto started = computer_.start(ctx_, numbers_of_final_commands(group_).end + 1 + position, command);
    if (!started) ctx_.note("[" + started.error() + "]");
    else state_.actions[*started] = {name};
    if (started) computer_.running_actions.insert(name);
    has_new_input_ = true;
  }
}

bool MachineStep::has_running_action() const {
  return std::ranges::any_of(state_.actions, [](const auto& action) { return action.second.is_running; });
}

void MachineStep::take_action_output(kernel::MachineOutput& output) {
  for (auto& [started, action] : state_.actions) {
    for (const auto& line : output.texts)
      if (line.command == started && !line.text.empty())
        action.last.see(ctx_.step().equipment->secrets().masked(line.text));
    for (const auto& end : output.ends) {
      if (end.command != started) continue;
      action.is_running = false;
      computer_.running_actions.erase(action.name);
      if (end.status == 0) computer_.effective_actions.insert(action.name);
      ctx_.note("[the action " + action.name + " " + words_for_status(end.status) + action.last.clause() + "]");
      ctx_.report(MachineReport::ActionEnded{action.name, end.status == 0});
      if (time_of_run() >= final_phase()) continue;  // the system would have no time to recover
      computer_.note_upgrade();
      if (end.status == 0 && group_.actions.at(action.name).restarts) computer_.termination = TerminateFault{}.grace;
    }
    erase_output_of(started, output);
  }
}

}  // namespace faultline
