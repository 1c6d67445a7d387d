#include "machines/workloads/server_exchange.hpp"

#include <cctype>
#include <utility>

#include "machines/workloads/wire_values.hpp"

namespace faultline::workloads {
namespace {

/// Servers spell it in many ways, such as "not the leader" and "NOT_LEADER".
bool says_not_leader(const std::string& error) {
  std::string letters;
  for (const unsigned char c : error)
    if (std::isalpha(c)) letters += static_cast<char>(std::tolower(c));
  return letters.find("notleader") != letters.npos || letters.find("nottheleader") != letters.npos;
}

bool is_refusal_of_server(const WireAnswer& answer) {
  return answer.kind == WireAnswer::Kind::Failed || answer.is_refusal || says_not_leader(answer.error);
}

}  // namespace

void ServerExchange::begin(kernel::Machine& machine, const WorkloadPlan& plan, std::uint32_t to_server,
                           WireOperation next) {
  operation = std::move(next);
  is_server_alive = false;
  has_responded = false;
  has_missed_server = false;
  follow_ups = 0;
  if (std::exchange(has_left_server, false)) close(machine);
  is_connection_old = std::exchange(server, to_server) == to_server && stage == Stage::Idle;
  if (is_connection_old) return send_operation(machine, plan);
  const bool is_sentinel = !plan.wire->question_for_master().empty();
  connect(machine, plan.servers.at(server), is_sentinel ? Stage::ConnectingToSentinel : Stage::Connecting);
}

std::optional<WireAnswer> ServerExchange::see(kernel::Machine& machine, const WorkloadPlan& plan,
                                              const kernel::MachineOutput::Transfer& transfer) {
  using Kind = kernel::MachineOutput::Transfer::Kind;
  if (stage == Stage::Closed || transfer.connection != connection) return std::nullopt;
  if (stage == Stage::Idle) {  // bytes that come now must not be taken for the next answer
    close(machine);
    return std::nullopt;
  }
  switch (transfer.kind) {
    case Kind::Refused:
      has_missed_server = true;
      return give_up(machine, "the connection was refused");
    case Kind::Closed:
      has_missed_server = transfer.is_reset && is_connection_old && received.empty();
      if (transfer.is_reset) return give_up(machine, "the connection was reset");
      return read(machine, plan, true);
    case Kind::Received:
      received += transfer.bytes;
      return read(machine, plan, false);
    case Kind::Connected:
      if (stage == Stage::ConnectingToSentinel) send(machine, plan.wire->question_for_master(), Stage::AskingSentinel);
      else if (!plan.wire->greeting().empty()) send(machine, plan.wire->greeting(), Stage::Greeting);
      else send_operation(machine, plan);
  }
  return std::nullopt;
}

WireAnswer ServerExchange::time_out(kernel::Machine& machine) {
  has_missed_server = stage == Stage::Connecting || stage == Stage::ConnectingToSentinel;
  if (stage == Stage::Sent) return give_up(machine, "no answer in time");
  if (stage == Stage::AskingSentinel) return give_up(machine, "no answer of the Sentinel in time");
  return give_up(machine, stage == Stage::Greeting ? "no answer to the greeting in time" : "no connection in time");
}

WireAnswer ServerExchange::give_up(kernel::Machine& machine, std::string why) {
  const bool may_have_effect = stage == Stage::Sent && is_writing_operation(operation);
  close(machine);
  return {.kind = may_have_effect ? WireAnswer::Kind::Unknown : WireAnswer::Kind::Failed, .error = std::move(why)};
}

std::optional<WireAnswer> ServerExchange::read(kernel::Machine& machine, const WorkloadPlan& plan, bool is_closed) {
  WireAnswer answer = stage == Stage::AskingSentinel ? plan.wire->read_master(received, is_closed)
                      : stage == Stage::Greeting     ? plan.wire->read_greeting(received, is_closed)
                                                     : plan.wire->read_answer(operation, received, is_closed);
  if (answer.kind == WireAnswer::Kind::Incomplete) return std::nullopt;
  const bool has_served = answer.kind == WireAnswer::Kind::Ok && stage != Stage::Greeting;
  is_server_alive = is_server_alive || has_served || is_refusal_of_server(answer);
  has_responded = has_responded || is_server_alive || (stage == Stage::Sent && !received.empty());
  if (stage == Stage::Sent) {
    if (answer.kind == WireAnswer::Kind::Unknown && !is_writing_operation(operation))
      answer.kind = WireAnswer::Kind::Failed;
    stage = Stage::Idle;
    received.clear();
    if (is_closed || !answer.is_reusable) close(machine);
    if (answer.follow_up && follow(machine, plan, *answer.follow_up)) return std::nullopt;
    return answer;
  }
  if (answer.kind != WireAnswer::Kind::Ok) return give_up(machine, std::move(answer.error));
  if (stage == Stage::Greeting) {
    if (is_closed) return give_up(machine, "the server closed the connection");
    send_operation(machine, plan);
    return std::nullopt;
  }
  const std::optional<WorkloadServer> master = plan.find_server(answer.master_host, answer.master_port);
  if (!master) return give_up(machine, "the Sentinel named " + answer.master_host + ", which is no other machine");
  connect(machine, *master, Stage::Connecting);
  return std::nullopt;
}

bool ServerExchange::follow(kernel::Machine& machine, const WorkloadPlan& plan, const WireFollowUp& next) {
  constexpr std::uint32_t most_follow_ups = 5;  // servers with stale views can redirect in a circle
  const auto to = plan.find_server(next.host.empty() ? peer.name : next.host, next.port == 0 ? peer.port : next.port);
  if (!to || ++follow_ups > most_follow_ups) return false;
  operation = next.operation;
  const bool is_same_peer = to->address == peer.address && to->port == peer.port;
  has_left_server = has_left_server || !is_same_peer;
  if (is_same_peer && stage == Stage::Idle) send_operation(machine, plan);
  else connect(machine, *to, Stage::Connecting);
  return true;
}

void ServerExchange::connect(kernel::Machine& machine, const WorkloadServer& to, Stage next) {
  close(machine);
  peer = to;
  connection = machine.connect(peer.address, peer.port);
  stage = next;
}

void ServerExchange::send(kernel::Machine& machine, const std::string& bytes, Stage next) {
  received.clear();
  machine.send(connection, bytes);
  stage = next;
}

void ServerExchange::send_operation(kernel::Machine& machine, const WorkloadPlan& plan) {
  send(machine, plan.wire->request(operation, peer.name + ":" + std::to_string(peer.port)), Stage::Sent);
}

void ServerExchange::close(kernel::Machine& machine) {
  if (std::exchange(stage, Stage::Closed) != Stage::Closed) machine.close(connection);
  received.clear();
}

}  // namespace faultline::workloads
