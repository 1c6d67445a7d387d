// The pcap format (pcap-savefile(5)) with raw IPv4 packets. The whole file is big-endian, which its magic number tells.
#include "machines/report/export_pcap.hpp"

#include <algorithm>
#include <ostream>

#include "kernel/machine.hpp"
#include "machines/rpc/frames.hpp"
#include "run/trace/machine_words.hpp"

namespace faultline {
namespace {

enum class IpProtocol : std::uint8_t { Icmp = 1, Tcp = 6, Udp = 17 };
constexpr std::size_t longest_ip_packet = 65535, ip_header_size = 20, tcp_header_size = 20, udp_header_size = 8;

struct HeaderField {
  std::uint64_t value;  ///< its higher bytes are dropped, so a sequence number wraps around as in TCP
  std::size_t size;
};

std::string header_bytes(std::initializer_list<HeaderField> fields) {
  std::string bytes;
  for (const auto& [value, size] : fields) bytes += rpc::big_endian_bytes(value, size);
  return bytes;
}

/// Writes the checksum of RFC 1071 at `offset`.
std::string with_ip_checksum(std::string bytes, std::size_t offset, const std::string& pseudo_header = "") {
  constexpr std::uint64_t all_ones = 0xffff;
  const std::string covered = pseudo_header + bytes;
  std::uint64_t sum = 0;
  for (std::size_t at = 0; at < covered.size(); ++at)
    sum += std::uint64_t{static_cast<unsigned char>(covered[at])} << (at % 2 == 0 ? 8 : 0);
  while (sum > all_ones) sum = (sum & all_ones) + (sum >> 16);
  return bytes.replace(offset, 2, rpc::big_endian_bytes(all_ones - sum, 2));
}

std::string ip_packet(const Packet& packet, IpProtocol protocol, std::string payload) {
  constexpr std::uint64_t version_and_length = 0x45, dont_fragment = 0x4000, time_to_live = 64;
  const auto number = static_cast<std::uint64_t>(protocol);
  const std::string addresses = header_bytes({{packet.from, 4}, {packet.to, 4}});
  const std::string pseudo_header = addresses + header_bytes({{number, 2}, {payload.size(), 2}});
  if (protocol == IpProtocol::Tcp) payload = with_ip_checksum(std::move(payload), 16, pseudo_header);
  if (protocol == IpProtocol::Icmp) payload = with_ip_checksum(std::move(payload), 2);
  const std::string header = header_bytes({{version_and_length, 1}, {0, 1}, {ip_header_size + payload.size(), 2}}) +
                             header_bytes({{0, 2}, {dont_fragment, 2}, {time_to_live, 1}, {number, 1}, {0, 2}});
  return with_ip_checksum(header + addresses, 10) + payload;
}

/// It has no checksum, which IPv4 allows.
std::string udp_packet(const Packet& packet) {
  const std::string data = packet.bytes.substr(0, longest_ip_packet - ip_header_size - udp_header_size);
  const std::string header =
      header_bytes({{packet.from_port, 2}, {packet.to_port, 2}, {udp_header_size + data.size(), 2}, {0, 2}});
  return ip_packet(packet, IpProtocol::Udp, header + data);
}

/// ICMP's "port unreachable" quotes the headers of the datagram that caused it.
std::string port_unreachable_packet(const Packet& packet) {
  const Packet cause{.from = packet.to, .to = packet.from, .from_port = packet.to_port, .to_port = packet.from_port};
  return ip_packet(packet, IpProtocol::Icmp, header_bytes({{3, 1}, {3, 1}, {0, 6}}) + udp_packet(cause));
}

std::uint64_t tcp_flags(Packet::Kind kind) {
  using enum Packet::Kind;
  constexpr std::uint64_t fin = 1, syn = 2, reset = 4, push = 8, ack = 16;
  if (kind == Syn) return syn;
  if (kind == SynAck) return syn | ack;
  if (kind == Data) return push | ack;
  if (kind == Fin) return fin | ack;
  return kind == Reset ? reset | ack : ack;
}

std::string tcp_packet(const Packet& packet, std::size_t offset, std::string_view data) {
  constexpr std::uint64_t window_scale = 7, largest_window = 0xffff;  // Linux's usual scale, which reaches 8 MiB
  const bool is_syn = packet.kind == Packet::Kind::Syn || packet.kind == Packet::Kind::SynAck;
  const std::string options = is_syn ? header_bytes({{1, 1}, {3, 1}, {3, 1}, {window_scale, 1}}) : "";
  const std::uint64_t unit = is_syn ? 1 : 1 << window_scale;
  const std::string header = header_bytes({{packet.from_port, 2},
                                           {packet.to_port, 2},
                                           {packet.sequence + offset, 4},
                                           {packet.acknowledged, 4},
                                           {(tcp_header_size + options.size()) / 4 << 4, 1},
                                           {tcp_flags(packet.kind), 1},
                                           {std::min((packet.window + unit - 1) / unit, largest_window), 2},
                                           {0, 4}});
  return ip_packet(packet, IpProtocol::Tcp, (header + options).append(data));
}

/// The largest simulated segment needs two IP packets.
std::vector<std::string> ip_packets(const Packet& packet) {
  using enum Packet::Kind;
  constexpr std::size_t most_data = longest_ip_packet - ip_header_size - tcp_header_size;
  if (packet.kind == Datagram) return {udp_packet(packet)};
  if (packet.kind == Unreachable) return {port_unreachable_packet(packet)};
  if (packet.kind != Data || packet.bytes.empty()) return {tcp_packet(packet, 0, "")};  // an Ack's bytes are no payload
  std::vector<std::string> packets;
  for (std::size_t offset = 0; offset < packet.bytes.size(); offset += most_data)
    packets.push_back(tcp_packet(packet, offset, std::string_view(packet.bytes).substr(offset, most_data)));
  return packets;
}

}  // namespace

std::optional<std::string> export_pcap(const Trace& trace, std::ostream& out) {
  constexpr std::uint64_t magic_for_nanoseconds = 0xa1b23c4d, linktype_raw = 101, second = 1'000'000'000;
  if (MachineNames::in_text(trace.header.scenario).empty())
    return "the trace has no IP packets, because its scenario has no \"machines\"; for the messages of a protocol, "
           "use --format jsonl";
  out << header_bytes({{magic_for_nanoseconds, 4}, {2, 2}, {4, 2}, {0, 8}, {longest_ip_packet, 4}, {linktype_raw, 4}});
  for (const Record& record : trace.records) {
    const auto packet = record.kind == Kind::Send ? packet_of(record) : std::nullopt;
    if (!packet) continue;
    const auto time = static_cast<std::uint64_t>((record.at - Time{}).count());
    for (const std::string& bytes : ip_packets(*packet))
      out << header_bytes({{time / second, 4}, {time % second, 4}, {bytes.size(), 4}, {bytes.size(), 4}}) << bytes;
  }
  return std::nullopt;
}

}  // namespace faultline
