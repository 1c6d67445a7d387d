// stack_plan.hpp: a plan for a stack of modules, whose declarations determine the fault model and the requests.
#pragma once
#include "faults/plan/plan.hpp"
#include "sim/process/stack.hpp"

namespace faultline::patterns {

/// "Broadcast" for the type ReliableBroadcast::Broadcast.
std::string short_name(const Type&);
/// The unit of time of a protocol: its slowest timer.
Duration unit_of(const Stack&);
/// The custom model, or else what the stack tolerates. The number of crashes is StackPlan::tolerated_crashes().
CustomModel fault_model_of(const Layer& root, const GenerateOptions&);

class StackPlan : public Plan {
 public:
  StackPlan(Scenario& s, Key key, GenerateOptions chosen) : Plan(s, key), options(std::move(chosen)) {}
  void set_stack(std::shared_ptr<const Stack>);
  /// Lets faults hit the first `count` processes.
  void set_nodes(std::uint32_t count);

  const Layer& root() const { return stack->root(); }
  const PortInfo& port() const { return *root().algorithm->port; }
  std::uint32_t tolerated_crashes() const;

  /// The request that executes commands. Null if the port has none, or if neither the port nor a command of the
  /// outermost algorithm declares that commands concern leaders and members.
  const RequestInfo* command_request() const;
  bool can_request(EventMeaning) const;
  /// Requests new members or a new leader. Requires can_request().
  void request_command(EventMeaning, const Nodes& subject, ProcessId by, Time);

  const GenerateOptions options;
  std::shared_ptr<const Stack> stack;
  std::vector<const Algorithm*> algorithms;  ///< the outermost first
  std::vector<const CommandInfo*> commands;  ///< of all algorithms
  Duration unit{};                           ///< outlasts the timers
};

}  // namespace faultline::patterns
