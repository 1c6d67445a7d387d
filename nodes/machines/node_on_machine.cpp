#include "nodes/machines/node_on_machine.hpp"

#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "nodes/machines/computer.hpp"
#include "nodes/machines/ports.hpp"
#include "nodes/mark_line.hpp"
#include "nodes/native_program.hpp"
#include "nodes/node_program.hpp"
#include "nodes/wasm/interpreter.hpp"
#include "sim/core/confinement.hpp"
#include "sim/scenario/machines.hpp"

namespace faultline::nodes {
namespace {

Computer& computer_of_node(const Context& ctx) { return *Computer::find(*ctx.step().equipment, ctx.self()); }

Reaction reaction_of_node(Computer& computer, const MachineOutput& output) {
  Reaction reaction;
  for (const MachineOutput::Text& text : output.texts) {
    if (text.command != computer.node.command) continue;  // it was killed
    if (text.is_error) reaction.log += text.text + "\n";
    else reaction.output += text.text;
    if (text.is_error && !text.text.empty() && !is_mark_line(text.text)) computer.node.last.see(text.text);
  }
  for (const MachineOutput::End& end : output.ends) {
    reaction.ended = "it " + words_for_status(end.status);
    reaction.last_words = computer.node.last.clause();
  }
  for (const MachineOutput::Crash& crash : output.crashes) {
    if (crash.command != computer.node.command) continue;
    reaction.ended = "its child " + crash.program + " " + words_for_status(crash.status);
    reaction.last_words = computer.node.last.clause();
    break;
  }
  return reaction;
}

}  // namespace

bool runs_on_machine(const std::string& file) {
  if (native_programs().mode != NativePrograms::Mode::Refuse || why_forbidden(file)) return false;
  std::error_code none;
  if (!std::filesystem::is_regular_file(file, none)) return false;
  if (const auto python = interpreter_of(file); python && std::filesystem::exists(*python, none)) return false;
  std::string start(4, '\0');
  std::ifstream(file, std::ios::binary).read(start.data(), std::ssize(start));
  return start == "\177ELF" || start.starts_with("#!");
}

std::optional<std::string> problem_on_machine(const std::string& file) {
  if (is_confined()) return file + " is a native program, and a server starts only WebAssembly programs";
  if (access(file.c_str(), X_OK) != 0) return file + " is not executable; `chmod +x` changes that";
  return Machine::why_impossible();
}

bool is_on_machine(const Context& ctx) { return ctx.step().equipment && ctx.step().equipment->find(ctx.self()); }

Reaction start_on_machine(Context& ctx, const std::string& file, std::vector<std::string> arguments) {
  const std::filesystem::path program = std::filesystem::absolute(file).lexically_normal();
  const std::string name = "n" + std::to_string(index(ctx.self()));
  Computer& computer = Computer::of(ctx, [&] {
    const std::uint32_t address = first_address_of_machines + index(ctx.self());
    MachineSetup setup{.name = name, .address = address, .hosts = {{name, address}}};
    setup.visible = {program.parent_path(), std::filesystem::canonical(program).parent_path()};
    return setup;
  });
  computer.listens_after_kill = false;
  computer.set_timer = [](Context& own, Duration after, const MachineWake& timer) {
    own.set_timer(after, NodeTimer::Wake{timer.at});
  };
  computer.forget_timers();
  arguments.insert(arguments.begin(), program);
  const Command command{.arguments = std::move(arguments),
                        .environment = {"HOME=/data", "HOSTNAME=" + name, "PATH=" + default_path_of_machines()},
                        .has_input = true};
  const auto started = computer.start(ctx, 0, command);
  if (const auto* why = std::get_if<std::string>(&started)) {
    Reaction reaction;
    reaction.ended = "its machine " + *why;
    return reaction;
  }
  computer.node = {std::get<int>(started), {}};
  return reaction_of_node(computer, computer.go_on(ctx));
}

Reaction give_on_machine(Context& ctx, std::string_view input) {
  Computer& computer = computer_of_node(ctx);
  computer.at(ctx).give_input(computer.node.command, input);
  return reaction_of_node(computer, computer.go_on(ctx));
}

Reaction wake_on_machine(Context& ctx, Time timer) {
  Computer& computer = computer_of_node(ctx);
  return reaction_of_node(computer, computer.wake(ctx, {timer, 0}));
}

}  // namespace faultline::nodes
