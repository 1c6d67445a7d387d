#include "machines/rpc/call_tap.hpp"

#include <algorithm>
#include <utility>

#include "machines/rpc/lease.hpp"
#include "machines/runtime/machine_setup.hpp"
#include "sim/engine/observer.hpp"
#include "sim/fault/call_pattern.hpp"
#include "sim/fault/machine_event.hpp"
#include "sim/scenario/machines.hpp"

namespace faultline::rpc {

CallTap::CallTap(nodes::Machine& machine, EquipmentOfRun& run, ProcessId self)
    : machine_(machine),
      run_(run),
      self_(self) {
  machine.watch_streams([this](const nodes::StreamData& data) { return see(data); });
}

std::vector<nodes::MachineOutput::Event> CallTap::see(const nodes::StreamData& data) {
  if (data.kind == nodes::StreamData::Kind::Closed) {
    streams_.erase(data.connection);
    return {};
  }
  Stream& stream = streams_[data.connection];
  Messages messages;
  if (data.kind == nodes::StreamData::Kind::Sent) stream.decoder->sent(data.bytes, messages);
  else stream.decoder->received(data.bytes, messages);
  std::vector<nodes::MachineOutput::Event> events;
  for (const Message& message : messages)
    if (auto event = report(message, stream, process_at_address(data.peer))) events.push_back(*std::move(event));
  if (!events.empty()) {
    held_.push_back(data.connection);
    held_at_ = run_.current_record();
  }
  return events;
}

/// Returns the event at which the machine must stop, if a trigger awaits the message.
std::optional<nodes::MachineOutput::Event> CallTap::report(const Message& message, Stream& stream, ProcessId callee) {
  constexpr std::size_t most_open_calls = 1024;  // some commands never get a response
  if (!message.is_response) {
    if (stream.open.size() == most_open_calls) stream.open.erase(stream.open.begin());
    stream.open[message.call] = {calls_++, message.summary, pattern_of_call(message.name)};
  }
  const auto found = stream.open.find(message.call);
  if (found == stream.open.end()) return {};
  const OpenCall call = message.is_response ? std::move(stream.open.extract(found).mapped()) : found->second;
  const CallEvent event{.at = run_.now(),
                        .record = run_.current_record(),
                        .caller = self_,
                        .callee = callee,
                        .id = call.id,
                        .is_response = message.is_response,
                        .request = call.summary,
                        .pattern = call.pattern,
                        .response = message.is_response ? message.summary : std::string_view(),
                        .is_error = message.is_error,
                        .lease = message.is_response ? lease_in_call(call.summary) : Duration{}};
  if (!run_.on_call || !run_.on_call(event)) return {};
  using Kind = nodes::MachineOutput::Event::Kind;
  const std::string peer = placed_machines(run_.scenario()).at(index(callee)).name;
  return {{message.is_response ? Kind::Returns : Kind::Calls, text_of_call_event({peer, call.summary})}};
}

void CallTap::begin_step() {
  if (held_.empty() || held_at_ == run_.current_record()) return;
  for (const int connection : std::exchange(held_, {})) machine_.release_stream(connection);
}

bool CallTap::begin_fault(const CallFault& fault, std::size_t line) {
  if (held_.empty()) return false;
  const int connection = held_.back();
  held_.pop_back();
  if (fault.effect == CallFault::Effect::Delay) {
    delayed_[line] = connection;
    return true;
  }
  const auto stream = streams_.find(connection);
  const bool rejects = fault.effect == CallFault::Effect::Fail && stream != streams_.end();
  machine_.break_stream(connection, rejects ? stream->second.decoder->rejection() : "");
  return true;
}

void CallTap::end_fault(std::size_t line) {
  if (const auto delayed = delayed_.extract(line)) machine_.release_stream(delayed.mapped());
}

/// A delayed request counts as being in the network, so it survives its sender.
void CallTap::kill() {
  for (const int connection : std::exchange(held_, {})) machine_.break_stream(connection, "");
}

void CallTap::lose_power() {
  streams_.clear();
  held_.clear();
  delayed_.clear();
}

}  // namespace faultline::rpc
