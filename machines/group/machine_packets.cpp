#include "machines/group/machine_packets.hpp"

#include "machines/computer/machine_setup.hpp"
#include "machines/computer/ports.hpp"
#include "sim/process/context.hpp"

namespace faultline {
namespace {

void send_packet_as_message(Context& ctx, Packet packet) {
  const ProcessId to = process_at_address(packet.to);
  const auto send_as = [&]<class Message>(Message message) {
    message.packet = std::move(packet);
    ctx.send(to, message);
  };
  switch (packet.kind) {
    case Packet::Kind::Syn:
      return send_as(IpPacket::Syn{});
    case Packet::Kind::SynAck:
      return send_as(IpPacket::SynAck{});
    case Packet::Kind::Data:
      return send_as(IpPacket::Data{});
    case Packet::Kind::Ack:
      return send_as(IpPacket::Ack{});
    case Packet::Kind::Fin:
      return send_as(IpPacket::Fin{});
    case Packet::Kind::Reset:
      return send_as(IpPacket::Reset{});
    case Packet::Kind::Datagram:
      return send_as(IpPacket::Datagram{});
    case Packet::Kind::Unreachable:
      return send_as(IpPacket::Unreachable{});
  }
}

}  // namespace

/// Computing takes no simulated time. So without a limit, a run with a flood would take hours.
void PacketSender::count(Context& ctx, ComputerOfGroup& computer, ProcessId to) {
  constexpr std::uint64_t most_in_second = 100'000;
  if (monotonic_time_of(ctx) - counted_since >= std::chrono::seconds(1)) {
    counted_since = monotonic_time_of(ctx);
    packets = 0;
  }
  if (++packets == most_in_second) {
    computer.give_up(ctx, "floods the network with 100,000 packets in a second, so its programs were ended");
    ctx.report(MachineReport::WasGivenUp{});
  }
  computer.destinations.insert(to);
}

void PacketSender::send(Context& ctx, ComputerOfGroup& computer, Packet packet) {
  count(ctx, computer, process_at_address(packet.to));
  send_packet_as_message(ctx, std::move(packet));
}

}  // namespace faultline
