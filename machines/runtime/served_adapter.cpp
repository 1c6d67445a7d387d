// Serves "adapter_port": the lines from clients go to the adapter's stdin, one at a time, and its responses go back.
//
// The port is open while the adapter runs and is ready. So clients see a crash of an embedded store as they would see
// that of a server.
#include <algorithm>
#include <utility>

#include "check/violation.hpp"
#include "machines/runtime/machine_step.hpp"
#include "machines/workloads/adapter_protocol.hpp"
#include "machines/workloads/wire_values.hpp"

namespace faultline {
namespace {

/// Removes the first line of the buffer, and returns it with its end.
std::optional<std::string> take_first_line(std::string& buffer) {
  const std::size_t end = buffer.find('\n');
  if (end == std::string::npos) return {};
  std::string line = buffer.substr(0, end + 1);
  buffer.erase(0, end + 1);
  return line;
}

}  // namespace

void MachineStep::take_adapter_output(kernel::MachineOutput& output) {
  MachinePrograms::Adapter& adapter = state_.adapter;
  if (!adapter.command || computer_.has_lost_programs) return;
  const auto is_response = [&](const kernel::MachineOutput::Text& part) {
    return part.command == adapter.command && !part.is_error && !part.is_of_sdk;
  };
  for (const auto& part : output.texts)
    if (is_response(part)) adapter.unread += part.text;
  std::erase_if(output.texts, is_response);
  while (const auto line = take_first_line(adapter.unread)) take_adapter_line(*line);
  if (adapter.unread.size() > workloads::most_bytes_of_answer)
    throw MachineCannotStart("the adapter of " + computer_.name() + " printed a line of more than 4 MiB");
  for (const auto& transfer : output.transfers) take_adapter_transfer(transfer);
  if (std::ranges::contains(output.ends, *adapter.command, &kernel::MachineOutput::End::command)) {
    computer_.at(ctx_).listen(0);
    adapter = {};
    has_new_input_ = true;
  } else if (!adapter.served && !adapter.waiting.empty()) {
    adapter.served = adapter.waiting.front().connection;
    computer_.at(ctx_).give_input(*adapter.command, adapter.waiting.front().line);
    adapter.waiting.erase(adapter.waiting.begin());
    has_new_input_ = true;
  }
}

void MachineStep::take_adapter_line(const std::string& line) {
  MachinePrograms::Adapter& adapter = state_.adapter;
  has_new_input_ = true;
  if (const auto client = std::exchange(adapter.served, {})) return computer_.at(ctx_).send(*client, line);
  if (adapter.is_ready || !workloads::read_adapter_greeting(line))
    throw MachineCannotStart("at " + text_of(time_of_run()) + ", the adapter of " + computer_.name() + " printed `" +
                             nodes::shortened(line.substr(0, line.size() - 1)) + "` " +
                             (adapter.is_ready ? "without a pending request" : R"(first, expected {"type": "ready"})") +
                             "; logs belong on stderr");
  adapter.is_ready = true;
  try {
    computer_.at(ctx_).listen(static_cast<std::uint16_t>(group_.adapter_port));
  } catch (const kernel::CannotStart& error) {
    throw MachineCannotStart("the adapter of " + computer_.name() + " " + error.what());
  }
}

void MachineStep::take_adapter_transfer(const kernel::MachineOutput::Transfer& transfer) {
  MachinePrograms::Adapter& adapter = state_.adapter;
  if (transfer.kind == kernel::MachineOutput::Transfer::Kind::Closed) {
    adapter.partial_requests.erase(transfer.connection);
    std::erase_if(adapter.waiting, [&](const auto& request) { return request.connection == transfer.connection; });
    return;
  }
  std::string& partial = adapter.partial_requests[transfer.connection] += transfer.bytes;
  while (auto line = take_first_line(partial)) adapter.waiting.push_back({transfer.connection, std::move(*line)});
}

}  // namespace faultline
