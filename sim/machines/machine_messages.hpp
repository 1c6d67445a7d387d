// machine_messages.hpp: the messages and the timer of machines, which are part of the trace format.
#pragma once
#include <string>

#include "sim/core/types.hpp"
#include "sim/machines/packet.hpp"
#include "sim/process/type.hpp"

namespace faultline {

/// The packets between machines have a type for each kind, so that reports and faults can name them.
struct IpPacket {
  struct Syn {
    Packet packet;
  };
  struct SynAck {
    Packet packet;
  };
  struct Data {
    Packet packet;
  };
  struct Ack {
    Packet packet;
  };
  struct Fin {
    Packet packet;
  };
  struct Reset {
    Packet packet;
  };
  struct Datagram {
    Packet packet;
  };
  struct Unreachable {
    Packet packet;
  };
  using All = types<Syn, SynAck, Data, Ack, Fin, Reset, Datagram, Unreachable>;
};

struct MpiFrame {
  std::string text;  ///< for people and triggers, such as "tag 7: 1, 2, 3"
  std::uint64_t stream = 0, number = 0;
  std::uint64_t checksum = 0;  ///< of the payload
  std::string payload{};
};

/// Each kind has a type, so that reports and faults can name it.
struct Mpi {
  struct Message {
    MpiFrame frame;
  };
  struct Collective {
    MpiFrame frame;
  };
  struct Window {
    MpiFrame frame;
  };
  /// A receive has matched a synchronous send.
  struct Acknowledgement {
    MpiFrame frame;
  };
  struct Abort {};
};

/// The timer that lets a machine continue.
struct MachineWake {
  Time at;
  std::uint64_t calls;  ///< Machine::digest(), so that the digest of the run depends on each system call
};

}  // namespace faultline
