#include "machines/rpc/call_tap.hpp"

#include <algorithm>
#include <utility>

#include "machines/computer/machine_setup.hpp"
#include "machines/rpc/lease.hpp"
#include "machines/rpc/summary.hpp"
#include "sim/engine/observer.hpp"
#include "sim/fault/call_pattern.hpp"
#include "sim/fault/machine_event.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline::rpc {
namespace {

/// GraphQL and JSON-RPC report their errors with the status 200, in a body that may follow its header later.
void count_errors_in_bytes(std::string_view bytes, CallErrors& errors) {
  const std::string text = in_upper_case(bytes);
  if (text.contains("CONTENT-ENCODING:")) errors.has_opaque = true;
  for (std::size_t at = text.find("ERROR"); at != std::string::npos; at = text.find("ERROR", at + 1))
    ++errors.others["the word"];
}

void count_error(const std::string& pattern, const Message& response, CallErrors& errors) {
  const std::string outcome = response.summary.substr(0, response.summary.find(' '));
  if (response.is_opaque) errors.has_opaque = true;
  if (response.is_opaque || !response.is_error) return;
  const std::string error = pattern + " got " + outcome;
  if (!outcome.starts_with('5')) ++errors.others[error];
  else if (outcome == "500") ++errors.of_server[error];
  else errors.add_unavailable(error);
}

}  // namespace

CallTap::CallTap(kernel::Machine& machine, EquipmentOfRun& run, ProcessId self)
    : machine_(machine),
      run_(run),
      self_(self),
      group_(group_of_process(run.scenario(), self)) {
  machine.watch_streams([this](const kernel::StreamData& data) { return see(data); });
}

/// Replicas exchange streams rather than calls, and the operations of other clients are in their history.
bool CallTap::follows_any_protocol(ProcessId callee) const {
  return group_.suite || (!group_.is_client && &group_ != &group_of_process(run_.scenario(), callee));
}

bool CallTap::has_open_call() const {
  return std::ranges::any_of(streams_, [](const auto& stream) { return !stream.second.open.empty(); });
}

std::vector<kernel::MachineOutput::Event> CallTap::see(const kernel::StreamData& data) {
  if (data.kind == kernel::StreamData::Kind::Closed) {
    const auto closed = streams_.extract(data.connection);
    if (!group_.suite) return {};
    if (!closed) errors_.add_unavailable("a connection failed");
    else
      for (const auto& [_, call] : closed.mapped().open) errors_.add_unavailable(call.pattern + " got no response");
    return {};
  }
  Stream& stream = streams_[data.connection];
  if (!stream.decoder) stream.decoder = make_decoder(follows_any_protocol(process_at_address(data.peer)));
  if (group_.suite && data.kind == kernel::StreamData::Kind::Received) count_errors_in_bytes(data.bytes, errors_);
  Messages messages;
  const std::string bytes = run_.secrets().starred(data.bytes);
  if (data.kind == kernel::StreamData::Kind::Sent) stream.decoder->sent(bytes, messages);
  else stream.decoder->received(bytes, messages);
  std::vector<kernel::MachineOutput::Event> events;
  for (const Message& message : messages)
    if (auto event = report(message, stream, process_at_address(data.peer))) events.push_back(*std::move(event));
  if (!events.empty()) {
    held_.push_back(data.connection);
    held_at_ = run_.current_record();
  }
  return events;
}

/// Returns the event at which the machine must stop, if a trigger awaits the message.
std::optional<kernel::MachineOutput::Event> CallTap::report(const Message& message, Stream& stream, ProcessId callee) {
  constexpr std::size_t most_open_calls = 1024;  // some commands never get a response
  if (!message.is_response) {
    if (stream.open.size() == most_open_calls) stream.open.erase(stream.open.begin());
    stream.open[message.call] = {calls_++, message.summary,
                                 message.is_opaque ? message.name : pattern_of_call(message.name)};
  }
  const auto found = stream.open.find(message.call);
  if (found == stream.open.end()) return {};
  const OpenCall call = message.is_response ? std::move(stream.open.extract(found).mapped()) : found->second;
  if (group_.suite && message.is_response) count_error(call.pattern, message, errors_);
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
  using Kind = kernel::MachineOutput::Event::Kind;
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
  if (fault.effect == CallFault::Effect::Close) machine_.close_stream(connection);
  else machine_.break_stream(connection, rejects ? stream->second.decoder->rejection() : "");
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
