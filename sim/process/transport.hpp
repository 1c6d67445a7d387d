// transport.hpp: the port of transports such as TCP, which carry messages over a network that loses them.
//
// A scenario can put a transport below any protocol: `"uses": {"Transport": "Tcp"}`. The process then has one module
// that carries the messages of all others, as an operating system does. So algorithms that send over the network
// itself, such as Raft, need no change. Messages of a process to itself are not carried.
#pragma once
#include "sim/process/algorithm_info.hpp"

namespace faultline {

/// The properties that ports of links and transports combine.
namespace links {
inline constexpr std::string_view reliable_delivery =
    "A message that a correct process sends to a correct process is delivered.";
inline constexpr std::string_view no_duplication = "No message is delivered more often than it was sent.";
inline constexpr std::string_view no_creation =
    "A process delivers a message from p only if p sent this message to it.";
}  // namespace links

struct Transport {
  struct Send {
    ProcessId to;
    std::optional<std::uint64_t> stream;  ///< nothing: the message may overtake all others
    Payload message;
  };
  struct Deliver {
    ProcessId from;
    std::optional<std::uint64_t> stream;
    Payload message;
  };
  /// The transport has given up its connection to `peer`. Messages that were sent to it before may never arrive. The
  /// next message opens a new connection.
  struct Disconnected {
    ProcessId peer;
    std::uint64_t unacknowledged;  ///< the number of messages that were given up
    static constexpr bool is_optional = true;
  };
  using Requests = types<Send>;
  using Indications = types<Deliver, Disconnected>;
  using Answers = types<Deliver>;
  static constexpr PortTraits traits{.carries_messages = true, .has_window = true};
  static constexpr std::string_view source = "RFC 9293 and RFC 9000";
  static constexpr std::string_view summary =
      "Connections with streams of messages. Any protocol can use one instead of the bare network.";
  static constexpr std::string_view by_default = "Tcp";
  static constexpr Property properties[] = {
      {"TP1", "LINKVAL", PropertyKind::Liveness, links::reliable_delivery},
      {"TP2", "NODUP", PropertyKind::Safety, links::no_duplication},
      {"TP3", "NOCREATE", PropertyKind::Safety, links::no_creation},
      {"TP4", "STREAMFIFO", PropertyKind::Safety,
       "No message is delivered after a message that was sent later in the same stream."}};
};

/// A message of another module, as the payload of a transport.
struct Carried {
  std::string path;  ///< of the module
  Payload message;
};

}  // namespace faultline
