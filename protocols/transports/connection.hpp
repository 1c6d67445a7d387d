// connection.hpp: how the two ends of a connection know which messages belong to it.
//
// Each end draws a random number for the connection, as TCP draws its initial sequence number and QUIC its connection
// id. A message names both numbers. So what is left of an old connection cannot disturb a new one.
#pragma once
#include <map>
#include <optional>

#include "sim/process/context.hpp"

namespace faultline {

/// The numbers of a connection at its two ends.
struct ConnectionIds {
  std::uint64_t own = 0;
  std::optional<std::uint64_t> peer;  ///< unknown until the first answer

  /// Does a message from the other end, which has these numbers, belong to this connection?
  bool match(const ConnectionIds& other) const {
    return other.peer.value_or(own) == own && peer.value_or(other.own) == other.own;
  }
};

/// The process that sent a message of this connection does not know it: it has restarted.
struct Reset {
  std::uint64_t connection;  ///< the number at the receiver
};
/// Asks a process that opens a connection whether it still knows the old one (the challenge ACK of RFC 5961).
struct Challenge {
  ConnectionIds ids;
};

/// Returns the connection to which a message from process `from` belongs, or null. Opens a connection if the message
/// does. Answers a message of another connection: with a reset if that is over, and with a challenge if it is new.
template <class Connection>
Connection* find_connection(Context& ctx, std::map<ProcessId, Connection>& connections, ProcessId from,
                            const ConnectionIds& sender) {
  const bool opens = !sender.peer;
  const auto known = connections.find(from);
  if (known == connections.end() && opens) {
    Connection& made = connections[from];
    made.ids = {ctx.random_id(), sender.own};
    return &made;
  }
  if (known != connections.end() && known->second.ids.match(sender)) {
    known->second.ids.peer = sender.own;
    return &known->second;
  }
  if (opens) ctx.send(from, Challenge{known->second.ids});
  else ctx.send(from, Reset{sender.own});
  return nullptr;
}

}  // namespace faultline
