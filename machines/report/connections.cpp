#include "machines/report/connections.hpp"

#include <algorithm>
#include <map>

namespace faultline {
namespace {

class ConnectionFinder {
 public:
  explicit ConnectionFinder(const explain::RunLog& log) : log_(log) {}

  std::vector<MachineConnection> find() {
    std::map<std::size_t, std::size_t> by_send;
    for (const explain::RunLog::SentPacket& sent : log_.packets)
      if (const Known* known = add(sent)) by_send.emplace_hint(by_send.end(), sent.event, known->number);
    for (const explain::RunLog::Event& e : log_.events)
      if (e.kind == Kind::Drop && by_send.contains(e.cause)) ++all_[by_send.at(e.cause)].lost;
    return std::move(all_);
  }

 private:
  using PacketKind = Packet::Kind;
  using State = MachineConnection::State;
  using End = std::pair<ProcessId, std::uint16_t>;
  struct Known {
    std::size_t number = 0;                            // in `all_`
    std::uint64_t syn = 0;                             // the sequence number of its Syn
    std::array<std::optional<std::uint64_t>, 2> next;  // the first byte that each side has not sent yet
  };

  /// Returns the connection of the packet, if it has one.
  const Known* add(const explain::RunLog::SentPacket& sent) {
    const explain::RunLog::Event& e = log_.events[sent.event];
    const End from{e.process, sent.from_port}, to{e.peer, sent.to_port};
    const bool is_udp = sent.kind == PacketKind::Datagram || sent.kind == PacketKind::Unreachable;
    const std::tuple<bool, End, End> key{is_udp, std::min(from, to), std::max(from, to)};
    const auto found = known_.find(key);
    const bool is_known = found != known_.end();
    const bool begins = sent.kind == PacketKind::Syn ? !is_known || !repeats_syn(sent, found->second)
                                                     : sent.kind == PacketKind::Datagram && !is_known;
    if (!begins && !is_known) return nullptr;
    Known& known = known_[key];
    if (begins) {
      known = {.number = all_.size(), .syn = sent.sequence, .next = {}};
      all_.push_back({.client = from.first,
                      .server = to.first,
                      .client_port = from.second,
                      .server_port = to.second,
                      .state = is_udp ? State::Datagrams : State::Unanswered,
                      .is_udp = is_udp,
                      .first_event = sent.event,
                      .last_event = sent.event});
    }
    MachineConnection& connection = all_[known.number];
    const std::size_t side = from == End{connection.client, connection.client_port} ? 0 : 1;
    if (sent.kind != PacketKind::Unreachable)  // it only quotes a datagram
      connection.bytes[side] += is_udp ? sent.size : count_new_bytes(sent, known.next[side]);
    const std::optional<State> next = state_after(sent.kind, e.process, connection);
    if (!next) return &known;
    const bool ends = *next == State::HalfClosed || *next == State::Reset || *next == State::Refused;
    if (ends) connection.ended_by = e.process;
    connection.state = *next;
    connection.last_event = sent.event;
    return &known;
  }

  bool repeats_syn(const explain::RunLog::SentPacket& syn, const Known& known) const {
    const State state = all_[known.number].state;
    return syn.sequence == known.syn && (state == State::Unanswered || state == State::Open || state == State::Refused);
  }

  static std::uint64_t count_new_bytes(const explain::RunLog::SentPacket& sent, std::optional<std::uint64_t>& next) {
    if (sent.size == 0) return 0;
    const std::uint64_t before = next.value_or(sent.sequence);
    next = std::max(before, sent.sequence + sent.size);
    return *next - before;
  }

  /// Nothing if the packet changes nothing.
  static std::optional<State> state_after(PacketKind kind, ProcessId sender, const MachineConnection& connection) {
    const State state = connection.state;
    if (kind == PacketKind::Datagram) return State::Datagrams;
    if (kind == PacketKind::Unreachable) return State::Refused;
    if (kind == PacketKind::SynAck && (state == State::Unanswered || state == State::Refused)) return State::Open;
    if (kind == PacketKind::Fin && state == State::Open) return State::HalfClosed;
    if (kind == PacketKind::Fin && state == State::HalfClosed && sender != connection.ended_by) return State::Closed;
    if (kind != PacketKind::Reset) return {};
    if (state == State::Unanswered) return sender == connection.server ? State::Refused : State::Reset;
    if (state == State::Open || state == State::HalfClosed) return State::Reset;
    return {};
  }

  const explain::RunLog& log_;
  std::map<std::tuple<bool, End, End>, Known> known_;  // the newest connection between two ends
  std::vector<MachineConnection> all_;
};

}  // namespace

std::vector<MachineConnection> connections_of(const explain::RunLog& log) { return ConnectionFinder(log).find(); }

}  // namespace faultline
