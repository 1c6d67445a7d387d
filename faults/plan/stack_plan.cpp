#include "faults/plan/stack_plan.hpp"

#include <spdlog/fmt/fmt.h>

#include "check/judge/judge.hpp"
#include "sim/process/declared.hpp"
#include "sim/process/fault_bound.hpp"

namespace faultline::patterns {

std::string short_name(const Type& type) { return std::string(type.name.substr(type.name.rfind(':') + 1)); }

Duration unit_of(const Stack& stack) { return std::max<Duration>(slowest_timer(stack), std::chrono::milliseconds(10)); }

CustomModel fault_model_of(const Layer& root, const GenerateOptions& options) {
  const Chaos chaos = allowed_in(root);
  return options.custom.value_or(CustomModel{.restarts = may_recover(root), .late = chaos.late, .lost = chaos.lost});
}

void StackPlan::set_stack(std::shared_ptr<const Stack> chosen) {
  stack = std::move(chosen);
  model = fault_model_of(root(), options);
  algorithms = algorithms_of(root());
  has_fault_bound = !options.custom && fault_bound_of(*stack, 1).has_value();
  commands.clear();
  for (const Algorithm* algorithm : algorithms)
    for (const CommandInfo& command : algorithm->commands) commands.push_back(&command);
}

void StackPlan::set_nodes(std::uint32_t count) {
  nodes.clear();
  for (std::uint32_t p = 0; p < count; ++p) nodes.push_back(ProcessId{p});
}

std::uint32_t StackPlan::tolerated_crashes() const {
  return options.custom ? model.crashes : tolerated_by(root(), std::min(size(), scenario.processes.members()));
}

const RequestInfo* StackPlan::command_request() const {
  const auto has_meaning = [](const CommandInfo& command) { return command.means != EventMeaning::None; };
  if (!port().traits.executes_commands && std::ranges::none_of(root().algorithm->commands, has_meaning)) return nullptr;
  const auto request = std::ranges::find_if(port().request_infos, &RequestInfo::has_payload);
  return request == port().request_infos.end() ? nullptr : &*request;
}

bool StackPlan::can_request(EventMeaning means) const {
  // A service that lists its own commands accepts no others, even if it uses a log that does.
  const auto own = root().algorithm->commands;
  if (!own.empty() && !std::ranges::contains(own, means, &CommandInfo::means)) return false;
  return command_request() && find_command_that(means, *stack);
}

void StackPlan::request_command(EventMeaning means, const Nodes& subject, ProcessId by, Time at) {
  const CommandInfo& command = *find_command_that(means, *stack);
  const RequestInfo& request = *command_request();
  const std::string value =
      means == EventMeaning::ChangesMembers ? json::encode(subject) : json::encode(subject.front());
  Work& work = scenario.workload.emplace_back();
  work.request = short_name(*request.type);
  work.by = {by};
  work.at = at;
  work.fields.emplace(request.payload_field,
                      fmt::format(R"({{"{}":{{"{}":{}}}}})", short_name(*command.type), command.first_field, value));
}

}  // namespace faultline::patterns
