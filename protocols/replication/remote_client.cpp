// Remote Client: a client of a replicated service that is no member of it. It sends each command to a server over the
// network (Ongaro, "Consensus: Bridging Theory and Practice", 2014, chapter 6).
//
// Model: fail-recovery. Guarantees RSM1 and RSM2 if the service does, and if the network does not lose everything.
// Cost: 2 messages and 2 steps more than a command of the client beside the server.
//
// The clients spread over the servers. A client that gets no answer sends the same command to the next server. The
// servers store the number of the last command of each client, so each command takes effect once.
//
// If servers may lie, the client signs its commands, and waits until `answers` servers have given the same answer
// (Castro and Liskov, OSDI 1999). It then sends a command that is not answered to all servers.
//
// Difference from the source: servers do not name the leader, because a server passes commands to the leader itself.
#include <algorithm>

#include "protocols/replication/ports.hpp"
#include "protocols/replication/session.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {
using namespace std::chrono_literals;

struct RemoteClient {
  using Port = ReplicatedStateMachine;
  static constexpr std::string_view client_of = "LogStateMachine";
  static constexpr About about{.title = "Remote Client",
                               .source = "Ongaro, 2014, chapter 6",
                               .model = Model::FailRecovery,
                               .tolerates = "N",
                               .messages = "",
                               .steps = "",
                               .summary = "Sends its commands to a server, and to the next one if there is no answer."};

  using Messages = types<ClientResponse>;
  struct Retry {
    std::uint64_t number;
  };
  using Timers = types<Retry>;

  Param<Duration> retry{
      100ms,
      "The time after which a client sends a command without an answer to the next server, above 0. It "
      "doubles after every 5 tries, up to 8 times this time."};
  Param<std::uint64_t> patience{
      0, "How often a client sends a command before it gives up and makes its next request. 0 for no limit."};

  Param<std::uint64_t> answers{1,
                               "How many servers must give the same answer. If f of them may lie, f + 1 are enough. "
                               "Above 1, the client signs its commands, and all servers answer. Pbft and HotStuff need "
                               "that, and have f + 1 by default."};

  Stable<std::uint64_t> sessions;      // number of sessions
  std::uint64_t number = 0;            // number of the last command; a new session has higher numbers
  std::optional<Payload> command;      // for which the client waits
  std::uint64_t tries = 0;             // how often it was sent
  std::size_t server = 0;              // index of the server that gets the commands
  std::map<ProcessId, Payload> given;  // answers to the last command, by server

  void on(Context& client, const Start&) {
    number = ++*sessions << 32;
    server = index(client.self()) % client.N();
  }

  void on(Context& client, const ReplicatedStateMachine::Execute& e) {
    if (command) client.trigger(ReplicatedStateMachine::Unknown{});  // it no longer waits for its last command
    ++number;
    command = e.command;
    tries = 0;
    given.clear();
    submit(client);
  }
  void submit(Context& client) {
    const auto doublings = std::min<std::uint64_t>(++tries / 5, 3);
    if (answers <= 1) client.send(client.processes()[server], ClientRequest{number, *command});
    else {
      const SignedSubmission signed_command{client.sign(Submission{client.self(), number, *command})};
      for (ProcessId p : client.processes())
        if (tries > 1 || p == client.processes()[server]) client.send(p, signed_command);
    }
    client.set_timer(*retry * (1 << doublings), Retry{number});
  }
  void on(Context& client, const Retry& t) {
    if (!command || t.number != number) return;
    if (patience > 0 && tries >= patience) {
      command.reset();
      return client.trigger(ReplicatedStateMachine::Unknown{});
    }
    server = (server + 1) % client.N();
    submit(client);
  }
  void on(Context& client, ProcessId from, const ClientResponse& m) {
    if (!command || m.number != number) return;  // the answer to an earlier command, or to one that was sent twice
    given.try_emplace(from, m.response);
    const auto is_same = [&](const auto& other) { return other.second == m.response; };
    const auto needed = std::min<std::uint64_t>(answers, client.N());  // a single server gives a single answer
    if (static_cast<std::uint64_t>(std::ranges::count_if(given, is_same)) < needed) return;
    command.reset();
    client.trigger(ReplicatedStateMachine::Output{m.response});
  }
};

template const Algorithm& algorithm<RemoteClient>();

}  // namespace faultline
