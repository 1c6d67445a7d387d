#include "machines/runtime/node_machines.hpp"

#include <filesystem>

#include "machines/computer/computer.hpp"
#include "machines/computer/machine_setup.hpp"
#include "machines/computer/ports.hpp"
#include "machines/computer/visible_paths.hpp"
#include "machines/runtime/machine_log.hpp"
#include "nodes/mark_line.hpp"
#include "nodes/node_program.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/machines/project_paths.hpp"

namespace faultline::nodes {
namespace {

/// It runs one command.
class ComputerOfNode final : public Computer {
 public:
  using Computer::Computer;
  int command = 0;  ///< the number of Machine::start()
  LastWords last{};
  EarlyMarks early_marks{};
  LongLines long_lines{};

 private:
  void set_timer(Context& ctx, Duration after, const MachineWake& timer) const override {
    ctx.set_timer(after, NodeTimer::Wake{timer.at});
  }
};

ComputerOfNode& computer_of_node(const Context& ctx) {
  return dynamic_cast<ComputerOfNode&>(*ctx.step().equipment->find(ctx.self()));
}

Reaction reaction_of_node(ComputerOfNode& computer, const kernel::MachineOutput& output) {
  Reaction reaction;
  const auto see_unfinished = [&](const kernel::MachineOutput::Text& part) {
    const kernel::MachineOutput::Text text = computer.long_lines.with_overlap(part);
    if (computer.early_marks.judges_now(text)) reaction.log += text.text + "\n";
  };
  for (const kernel::MachineOutput::Text& part : output.texts) {
    if (part.command != computer.command) continue;  // it was killed
    if (part.goes_on) see_unfinished(part);
    const auto text = computer.long_lines.join(part);
    if (!text || computer.early_marks.has_judged(*text)) continue;
    if (text->is_error) reaction.log += text->text + "\n";
    else reaction.output += text->text;
    if (text->is_error && !text->text.empty() && !is_mark_line(text->text)) computer.last.see(text->text);
  }
  for (const kernel::MachineOutput::Text& part : output.unfinished)
    if (part.command == computer.command && part.is_error) see_unfinished(part);
  for (const kernel::MachineOutput::End& end : output.ends) {
    reaction.ended = "it " + words_for_status(end.status);
    reaction.last_words = computer.last.clause();
  }
  for (const kernel::MachineOutput::Crash& crash : output.crashes) {
    if (crash.command != computer.command) continue;
    reaction.ended = "its child " + crash.program + " " + words_for_status(crash.status);
    reaction.last_words = computer.last.clause();
    break;
  }
  if (!output.sanitizer_reports.empty()) reaction.ended = "it reported " + output.sanitizer_reports.front().summary;
  return reaction;
}

Reaction start_node(Context& ctx, const std::string& file, std::vector<std::string> arguments) {
  const std::filesystem::path program = std::filesystem::absolute(file).lexically_normal();
  const std::string name = "n" + std::to_string(index(ctx.self()));
  ComputerOfNode& computer = Computer::of<ComputerOfNode>(ctx, [&] {
    const std::uint32_t address = address_of_process(ctx.self());
    kernel::MachineSetup setup{.name = name, .address = address, .hosts = {{name, address}}};
    const HostFacts& saved = ctx.step().equipment->scenario().host;
    const HostView view = host_view_of(saved);
    setup.snapshot = view.snapshot();
    setup.here = view.view_path(std::filesystem::canonical(program.parent_path()));
    add_host_paths(setup, saved, {{view.view_path(program)}}, {});
    return setup;
  });
  computer.forget_timers();
  arguments.insert(arguments.begin(), here_on_machines / program.filename());
  const HostFacts& host = ctx.step().equipment->scenario().host;
  const kernel::Command command{
      .arguments = std::move(arguments), .environment = default_environment_of_machine(name, host), .has_input = true};
  const auto started = computer.start(ctx, 0, command);
  if (!started) {
    Reaction reaction;
    reaction.ended = "its machine " + started.error();
    return reaction;
  }
  computer.command = *started;
  computer.last = {};
  computer.long_lines = {};
  return reaction_of_node(computer, computer.go_on(ctx));
}

Reaction give_to_node(Context& ctx, std::string_view input) {
  ComputerOfNode& computer = computer_of_node(ctx);
  computer.at(ctx).give_input(computer.command, input);
  return reaction_of_node(computer, computer.go_on(ctx));
}

Reaction wake_node(Context& ctx, Time timer) {
  ComputerOfNode& computer = computer_of_node(ctx);
  return reaction_of_node(computer, computer.wake(ctx, {timer, 0}));
}

}  // namespace

constinit const NodeMachines simulated_node_machines = {.start = start_node, .give = give_to_node, .wake = wake_node};

}  // namespace faultline::nodes
