// commands.hpp: translates the commands of state machines (protocols/replication/commands.hpp) and their answers into
// operations of a history. Also has the models for these histories that check/history does not have.
#pragma once
#include "check/history/models.hpp"
#include "sim/process/type.hpp"

namespace faultline {

/// A command as an operation of a model.
struct CommandOperation {
  const history::Model* model;
  std::string function;
  history::Value argument{}, key{};
};
/// A client reports this right after a command that names no key, if it sends the command to one of several objects.
struct KeyOfCommand {
  std::uint64_t key;
};

/// Returns nothing if no model is known for commands of that type.
std::optional<CommandOperation> to_operation(const Payload& command);
/// Returns the result in the response, or nothing if it is no answer to that command.
std::optional<history::Value> to_result(const Payload& command, const Payload& response);
/// Requires a command that to_operation() accepts.
std::string response_type_name(const Payload& command);

/// Registers the models that check/history does not have: locks, list, bank.
void know_command_models();

}  // namespace faultline
