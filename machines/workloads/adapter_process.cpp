#include "machines/workloads/adapter_process.hpp"

#include <spdlog/fmt/fmt.h>

#include <utility>

#include "check/violation.hpp"
#include "machines/computer/machine_setup.hpp"
#include "machines/computer/ports.hpp"
#include "machines/workloads/adapter_protocol.hpp"
#include "machines/workloads/wire_values.hpp"
#include "sim/process/context.hpp"

namespace faultline::workloads {

void AdapterProcess::start(Context& ctx, Computer& computer, const WorkloadPlan& plan) {
  if (stage != Stage::Absent) computer.at(ctx).kill_programs();
  kernel::Command program = starting_machine([&] {
    return command_of_machine(ctx.step().equipment->scenario(), ctx.self(), plan.self.group->commands.at(0));
  });
  program.has_input = true;
  const auto started = computer.start(ctx, 0, program);
  if (!started) fail(ctx, plan, "cannot restart, because its machine " + started.error());
  *this = {.stage = Stage::Starting, .command = *started, .started_at = ctx.step().equipment->now(), .routes = routes};
}

void AdapterProcess::send(kernel::Machine& machine, const WireOperation& operation, const WorkloadServer& server,
                          Duration timeout) {
  stage = Stage::Busy;
  machine.give_input(command, adapter_request(operation, server, timeout) + '\n');
}

std::optional<WireAnswer> AdapterProcess::see(Context& ctx, const WorkloadPlan& plan, const WireOperation& operation,
                                              const kernel::MachineOutput& output) {
  const SecretFilter& secrets = ctx.step().equipment->secrets();
  for (const kernel::MachineOutput::Text& part : output.texts) {
    if (part.command != command || part.is_cut || part.text.empty()) continue;
    if (part.is_error || part.is_of_sdk) {
      const std::string line = secrets.masked(part.text);
      ctx.note("[adapter: " + line + "]");  // with brackets, no reader of the trace takes it for a history event
      last_words.see(line);
    } else {
      unread += part.text;
    }
  }
  for (const kernel::MachineOutput::End& end : output.ends)
    fail(ctx, plan,
         words_for_status(end.status) + last_words.clause() + R"(; it must keep running, and report errors as "info")");
  if (unread.size() > most_bytes_of_answer)
    fail(ctx, plan, fmt::format("printed a line of more than {} MiB", most_bytes_of_answer >> 20));
  std::optional<WireAnswer> answer;
  for (std::size_t end = unread.find('\n'); end != unread.npos; end = unread.find('\n')) {
    answer = see_line(ctx, plan, operation, secrets.masked(unread.substr(0, end)));
    unread.erase(0, end + 1);
  }
  return answer;
}

std::optional<WireAnswer> AdapterProcess::see_line(const Context& ctx, const WorkloadPlan& plan,
                                                   const WireOperation& operation, const std::string& line) {
  const std::string printed = "printed `" + nodes::shortened(line) + "`";
  const Stage before = std::exchange(stage, Stage::Idle);
  if (before == Stage::Idle) fail(ctx, plan, printed + " without a pending request; logs belong on stderr");
  if (before == Stage::Starting) {
    const auto greeting = read_adapter_greeting(line);
    if (!greeting) fail(ctx, plan, printed + R"( first, expected {"type": "ready"})");
    routes = greeting->routes;
    return {};
  }
  try {
    return read_adapter_response(plan.workload.kind, operation, line);
  } catch (const std::invalid_argument& expected) {
    fail(ctx, plan, fmt::format("{} in response to {}, expected {}", printed, operation.function, expected.what()));
  }
}

void AdapterProcess::fail(const Context& ctx, const WorkloadPlan& plan, const std::string& what) {
  throw MachineCannotStart(
      fmt::format("at {}, the adapter of {} {}", text_of(ctx.step().equipment->now()), plan.self.name, what));
}

}  // namespace faultline::workloads
