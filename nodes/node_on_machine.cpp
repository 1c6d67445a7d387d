#include "nodes/node_on_machine.hpp"

#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "nodes/native_program.hpp"
#include "nodes/node_host.hpp"
#include "nodes/wasm/interpreter.hpp"
#include "sim/core/confinement.hpp"
#include "sim/engine/equipment.hpp"
#include "sim/process/process.hpp"

namespace faultline {

Time monotonic_time_of(const Context& ctx) { return ctx.now() - ctx.step().clock_set_by; }

namespace nodes {
namespace {

const NodeMachines* known_node_machines = nullptr;

const NodeMachines& node_machines() {
  if (known_node_machines == nullptr) throw std::logic_error("a Linux binary needs know_nodes()");
  return *known_node_machines;
}

}  // namespace

void know_node_machines(const NodeMachines& machines) { known_node_machines = &machines; }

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
  return {};
}

bool is_on_machine(const Context& ctx) { return ctx.step().equipment && ctx.step().equipment->find(ctx.self()); }

Reaction start_on_machine(Context& ctx, const std::string& file, std::vector<std::string> arguments) {
  return node_machines().start(ctx, file, std::move(arguments));
}

Reaction give_on_machine(Context& ctx, std::string_view input) { return node_machines().give(ctx, input); }

Reaction wake_on_machine(Context& ctx, Time timer) { return node_machines().wake(ctx, timer); }

}  // namespace nodes
}  // namespace faultline
