// What a connection does with the packets that arrive. They may be late, repeated, or of an earlier connection.
#include "kernel/net/connection.hpp"

#include <netinet/tcp.h>

namespace faultline::kernel {
namespace {

constexpr Duration ack_delay = 40ms;
constexpr Duration time_wait = 60s;
constexpr std::uint64_t most_send_buffer = 4 << 20;

}  // namespace

void refuse_segment(Network::Parts& network, const Packet& packet) {
  if (packet.kind == Packet::Kind::Reset) return;
  Packet reset = reply_to(packet, Packet::Kind::Reset);
  reset.sequence = packet.acknowledged;
  if (packet.kind == Packet::Kind::Syn) reset.acknowledged = packet.sequence + 1;
  network.send(std::move(reset));
}

bool Connection::gives_way_to(const Packet& packet) {
  if (state != State::TimeWait || packet.kind != Packet::Kind::Syn || packet.sequence == peer_start_) return false;
  finish(0);
  return true;
}

void Connection::take(const Packet& packet) {
  if (packet.kind == Packet::Kind::Reset) {
    take_reset(packet);
  } else if (packet.kind == Packet::Kind::Syn) {
    take_syn(packet);
  } else if (!is_opening() || take_handshake(packet)) {
    const bool is_of_this_connection =
        packet.sequence >= peer_start_ && packet.sequence <= window_end_ + 1 && packet.acknowledged <= highest_;
    if (is_of_this_connection) {
      heard_at_ = network_.now();
      probes_ = 0;
      take_acknowledgement(packet);
      if (packet.kind != Packet::Kind::Ack) take_data(packet);
      transmit();
      end_if_done();
    } else if (packet.kind != Packet::Kind::Ack) {
      send_ack();
    }
  }
  schedule();
}

/// If the peer has forgotten this connection, it answers with a Reset.
void Connection::take_syn(const Packet& packet) {
  if (state == State::SynSent) {  // both sides connect at once
    state = State::SynReceived;
    peer_start_ = packet.sequence;
    expected_ = packet.sequence + 1;
  }
  if (is_opening()) send_first_again();
  else send_ack();
}

void Connection::take_reset(const Packet& packet) {
  if (state == State::SynSent) {
    if (packet.acknowledged == highest_) finish(ECONNREFUSED);
  } else if (packet.sequence == expected_ || (has_fin_ && packet.sequence + 1 == expected_)) {
    if (state == State::TimeWait) finish(0);
    else finish(has_fin_ && !is_write_shut_ ? EPIPE : ECONNRESET);
  } else if (packet.sequence > expected_ && packet.sequence <= window_end_ + 1) {
    send_ack();  // the answer is a Reset with the exact number (RFC 5961)
  }
}

/// Returns whether the connection is now open.
bool Connection::take_handshake(const Packet& packet) {
  const std::shared_ptr<Backlog> backlog = backlog_ ? backlog_->lock() : nullptr;
  if (packet.acknowledged != highest_ || (backlog_ && !backlog)) {
    refuse_segment(network_, packet);
    if (backlog_ && !backlog) finish(0);
    return false;
  }
  if (state == State::SynSent) {
    if (packet.kind != Packet::Kind::SynAck) return false;
    peer_start_ = packet.sequence;
    expected_ = window_end_ = packet.sequence + 1;
  }
  if (backlog) {
    // The answer to a later SynAck ends the wait for data.
    const bool waits_for_data = backoff_ < syn_ack_retries && (1 << backoff_) <= options->defer_accept;
    if (backlog->is_full() || (waits_for_data && packet.kind == Packet::Kind::Ack)) return false;
    backlog->ready.push_back(shared_from_this());
    ++backlog->wakes;
  }
  state = State::Open;
  ++wakes;
  advance(packet.acknowledged);
  backoff_ = 0;
  return true;
}

void Connection::take_acknowledgement(const Packet& packet) {
  if (state != State::Open) return;
  const std::uint64_t edge = packet.acknowledged + packet.window;
  const bool opens_window = edge > peer_window_end_;
  if (opens_window && highest_ == unacknowledged_ && retry_at_) {  // the probes are over
    retry_at_.reset();
    backoff_ = 0;
  }
  peer_window_end_ = std::max(peer_window_end_, edge);
  if (packet.acknowledged > unacknowledged_) return advance(packet.acknowledged);
  const bool tells_of_hole = packet.kind == Packet::Kind::Ack && !packet.bytes.empty() &&
                             packet.acknowledged == unacknowledged_ && highest_ > unacknowledged_;
  if (tells_of_hole && !repair_at_)
    repair_at_ = std::max(network_.now(), sent_at_ + *round_trip_) + *round_trip_ / 4 + 1ms;
}

void Connection::advance(std::uint64_t acknowledged) {
  const bool had_room = has_room();
  const std::uint64_t count = acknowledged - unacknowledged_;
  const std::uint64_t sendable = std::min(end_, peer_window_end_) - std::min(end_, unacknowledged_);
  if (2 * sendable >= congestion_window_ && congestion_window_ < most_send_buffer)
    congestion_window_ += congestion_window_ < slow_start_end_ ? count : count * small_segment / congestion_window_;
  if (!options->is_send_buffer_fixed) {
    const auto wanted = static_cast<int>(std::clamp<std::uint64_t>(4 * congestion_window_, 87040, most_send_buffer));
    options->send_buffer = std::max(options->send_buffer, wanted);
  }
  measure(acknowledged);
  sending_.drop(count);
  unacknowledged_ = acknowledged;
  next_ = std::max(next_, acknowledged);
  retry_at_.reset();
  repair_at_.reset();
  if (acknowledged < repair_end_) send_first_again();
  if (!had_room && has_room()) ++transfers.room;
}

/// As in RFC 6298. After a retransmission only a lower bound is known, so the time-out stays doubled until the next
/// exact sample.
void Connection::measure(std::uint64_t acknowledged) {
  const bool is_exact = timed_ && acknowledged >= timed_->end;
  const std::optional<Time> sent = is_exact ? timed_->sent : resent_at_;
  backoff_ = is_exact ? 0 : std::min(backoff_, 1);
  resent_at_.reset();
  if (is_exact) timed_.reset();
  if (!sent) return;
  const Duration sample = network_.now() - *sent;
  if (!round_trip_) {
    round_trip_ = sample;
    variation_ = sample / 2;
  } else if (is_exact || sample > *round_trip_) {
    variation_ += (std::chrono::abs(sample - *round_trip_) - variation_) / 4;
    *round_trip_ += (sample - *round_trip_) / 8;
  }
}

void Connection::take_data(const Packet& packet) {
  const std::uint64_t before = expected_;
  const bool had_hole = !early_.empty();
  if (packet.kind == Packet::Kind::Fin) peer_end_ = packet.sequence;
  if (!packet.bytes.empty() && packet.sequence + packet.bytes.size() > expected_) {
    if (is_read_shut_ && is_write_shut_) return abort(ECONNRESET);
    reassemble(packet.sequence, packet.bytes);
    data_arrived_at = network_.wall_time();
  }
  if (peer_end_ == expected_) {
    ++expected_;
    has_fin_ = is_read_shut_ = true;
  }
  if (expected_ != before) ++(has_fin_ ? wakes : transfers.input);
  const bool may_delay = expected_ != before && !had_hole && !is_local_ && !(has_fin_ && is_write_shut_) &&
                         expected_ - last_ack_sent_ < 2 * small_segment && expected_ + small_segment <= window_end_;
  if (!may_delay) send_ack();
  else if (!ack_at_) ack_at_ = network_.now() + ack_delay;
}

void Connection::reassemble(std::uint64_t sequence, std::string_view bytes) {
  if (sequence > expected_) {
    std::string& kept = early_[sequence];
    if (bytes.size() > kept.size()) kept = bytes;
    return;
  }
  const auto add = [this](std::uint64_t start, std::string_view part) {
    part.remove_prefix(std::min(expected_ - start, part.size()));
    received_.add(part);
    expected_ += part.size();
    if (!part.empty()) tap(StreamData::Kind::Received, part);
  };
  add(sequence, bytes);
  for (auto at = early_.begin(); at != early_.end() && at->first <= expected_; at = early_.erase(at))
    add(at->first, at->second);
}

void Connection::end_if_done() {
  if (state != State::Open || !is_fin_acknowledged()) return;
  if (has_fin_ && !closes_first_) return finish(0);
  if (has_fin_) {
    state = State::TimeWait;
    end_at_ = network_.now() + time_wait;
  } else if (is_orphan_ && !end_at_) {
    const int fin_timeout = options->get(IPPROTO_TCP, TCP_LINGER2);
    if (fin_timeout < 0) return abort(0);
    end_at_ = network_.now() + fin_timeout * 1s;
  }
}

}  // namespace faultline::kernel
