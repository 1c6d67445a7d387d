// The side of a connection that its socket and its timers drive. connection_input.cpp has the packets that arrive.
#include "kernel/net/connection.hpp"

#include <netinet/tcp.h>

namespace faultline::kernel {
namespace {

// What tcp_retries2 = 15 and tcp_orphan_retries = 8 come to.
constexpr Duration retransmission_limit = 924'600ms, orphan_retransmission_limit = 102'200ms;
constexpr int most_window_probes = 15;
// The payload of a frame of Ethernet, if TCP has timestamps.
constexpr std::uint64_t payload_of_frame = 1448, one_split_in = 8;
constexpr Duration pause_between_bursts = 100us;

}  // namespace

Connection::Connection(Network::Parts& network, const ConnectionKey& key, std::shared_ptr<SocketOptions> options)
    : key(key),
      options(std::move(options)),
      network_(network),
      is_local_(network.is_own(key.peer_address)),
      unacknowledged_((network.draws.next() >> 8) + 1),
      next_(unacknowledged_),
      highest_(unacknowledged_),
      end_(unacknowledged_ + 1),
      congestion_window_(10 * (is_local_ ? large_segment : small_segment)) {}

void Connection::connect() {
  network_.connections[key] = shared_from_this();
  if (network_.stream_watch && !is_local_ && !backlog_) {
    stream_ = ++network_.last_stream;
    network_.streams[stream_] = weak_from_this();
  }
  next_ = send_from(next_, end_);
  schedule();
}

void Connection::answer(const Packet& syn, const std::shared_ptr<Backlog>& backlog) {
  backlog_ = backlog;
  state = State::SynReceived;
  peer_start_ = syn.sequence;
  expected_ = syn.sequence + 1;
  connect();
}

// ---- calls of the socket

/// Linux fills a whole segment once it has begun it.
std::size_t Connection::most_to_write() const {
  const auto buffer = static_cast<std::size_t>(options->send_buffer);
  if (sending_.size() >= buffer || !is_below_notsent_lowat(1)) return 0;
  const std::size_t segment = std::min(buffer, large_segment);
  return options->notsent_lowat > 0 ? segment : std::max(buffer - sending_.size(), segment);
}

long Connection::write(std::string_view bytes) {
  if (error != 0) return -std::exchange(error, 0);
  if (is_write_shut_) return -EPIPE;
  if (is_opening()) return -EAGAIN;
  if (bytes.empty()) return 0;
  if (most_to_write() == 0) return -EAGAIN;
  bytes = bytes.substr(0, most_to_write());
  sending_.add(bytes);
  end_ += bytes.size();
  tap(StreamData::Kind::Sent, bytes);
  transmit();
  schedule();
  return static_cast<long>(bytes.size());
}

long Connection::read(std::string& out, std::size_t most, bool peeks) {
  if (is_input_held_) return -EAGAIN;
  if (received_.size() == 0) {
    if (has_fin_) return 0;
    if (error != 0) return -std::exchange(error, 0);
    return is_read_shut_ ? 0 : -EAGAIN;
  }
  out = received_.view().substr(0, most);
  if (peeks) return static_cast<long>(out.size());
  received_.drop(out.size());
  grow_receive_buffer(out.size());
  const std::uint64_t window = window_end_ - std::min(window_end_, expected_);
  const std::uint64_t gain = possible_window_end() - window_end_;
  if (state == State::Open && !has_fin_ && gain > std::min<std::uint64_t>(window, options->receive_buffer / 4)) {
    send_ack();
    schedule();
  }
  return static_cast<long>(out.size());
}

/// The buffer holds four times what the program reads in a round trip.
void Connection::grow_receive_buffer(std::size_t read) {
  if (options->is_receive_buffer_fixed || is_local_) return;
  if (network_.now() - round_began_at_ >= round_trip_.value_or(0s)) {
    round_began_at_ = network_.now();
    read_in_round_ = 0;
  }
  read_in_round_ += read;
  const auto wanted = static_cast<int>(std::min<std::uint64_t>(4 * read_in_round_, most_receive_buffer));
  options->receive_buffer = std::max(options->receive_buffer, wanted);
}

void Connection::shutdown(bool reading, bool writing) {
  is_read_shut_ |= reading;
  ++wakes;
  if (writing && !is_write_shut_) {
    is_write_shut_ = true;
    closes_first_ = !has_fin_;
    transmit();
  }
  schedule();
}

void Connection::close() {
  is_orphan_ = true;
  if (is_over()) return;
  const bool drops_data = options->lingers.l_onoff != 0 && options->lingers.l_linger == 0;
  if (is_opening() || drops_data || received_.size() != 0) return abort(0);
  end_if_done();
  shutdown(true, true);
}

void Connection::abort(int error_for_socket) {
  if (state == State::SynReceived || state == State::Open) send(Packet::Kind::Reset, highest_);
  finish(error_for_socket);
}

void Connection::finish(int error_for_socket) {
  if (state == State::Closed) return;
  if (state != State::TimeWait) ++wakes;
  state = State::Closed;
  error = error_for_socket;
  is_read_shut_ = is_write_shut_ = true;
  sending_ = {};
  early_.clear();
  tap(StreamData::Kind::Closed);
  schedule();
  network_.connections.erase(key);
}

bool Connection::is_below_notsent_lowat(std::uint64_t factor) const {
  const std::uint64_t unsent = end_ - std::min(end_, highest_);
  return options->notsent_lowat <= 0 || factor * unsent < static_cast<std::uint64_t>(options->notsent_lowat);
}

/// Linux wakes a writer only at half of TCP_NOTSENT_LOWAT.
bool Connection::has_room() const {
  return sending_.size() * 3 / 2 <= static_cast<std::size_t>(options->send_buffer) && is_below_notsent_lowat(2);
}

void Connection::options_changed() {
  const std::size_t before = std::exchange(receive_lowat_, options->receive_lowat);
  if (receive_lowat_ <= received_.size() && received_.size() < before) ++transfers.input;
  schedule();
}

void Connection::push() {
  pushed_ = end_;
  if (!is_held_by_cork_) return;
  transmit();
  schedule();
}

unsigned Connection::events() const {
  if (is_input_held_) return has_room() ? Socket::writable : 0;
  unsigned events = error != 0 ? POLLERR : 0;
  if (is_read_shut_ && is_write_shut_) events |= POLLHUP;
  if (is_read_shut_) events |= Socket::readable | POLLRDHUP;
  if (received_.size() >= receive_lowat_) events |= Socket::readable;
  if (!is_opening() && (is_write_shut_ || has_room())) events |= Socket::writable;
  return events;
}

void Connection::describe(tcp_info& info) const {
  if (is_over()) info.tcpi_state = TCP_CLOSE;
  else if (is_opening()) info.tcpi_state = state == State::SynSent ? TCP_SYN_SENT : TCP_SYN_RECV;
  else if (!is_write_shut_) info.tcpi_state = has_fin_ ? TCP_CLOSE_WAIT : TCP_ESTABLISHED;
  else if (has_fin_) info.tcpi_state = closes_first_ ? TCP_CLOSING : TCP_LAST_ACK;
  else info.tcpi_state = is_fin_acknowledged() ? TCP_FIN_WAIT2 : TCP_FIN_WAIT1;
  info.tcpi_retransmits = info.tcpi_backoff = backoff_;
  info.tcpi_probes = probes_;
  info.tcpi_rto = timeout() / 1us;
  info.tcpi_rtt = round_trip_.value_or(0s) / 1us;
  info.tcpi_rttvar = variation_ / 1us;
  info.tcpi_snd_mss = info.tcpi_rcv_mss = info.tcpi_advmss = small_segment;
  info.tcpi_snd_cwnd = congestion_window_ / small_segment;
  info.tcpi_unacked = (highest_ - unacknowledged_ + small_segment - 1) / small_segment;
  info.tcpi_last_data_sent = (network_.now() - sent_at_) / 1ms;
  info.tcpi_last_data_recv = info.tcpi_last_ack_recv = (network_.now() - heard_at_) / 1ms;
}

// ---- sending

/// The window never shrinks, and it grows only by a useful amount.
std::uint64_t Connection::possible_window_end() const {
  const auto buffer = static_cast<std::uint64_t>(options->receive_buffer);
  const std::uint64_t room = buffer - std::min(buffer, received_.size());
  const std::uint64_t window = options->window_clamp == 0 ? room : std::min<std::uint64_t>(room, options->window_clamp);
  return std::max(window_end_, expected_ + (room < std::min(buffer / 2, small_segment) ? 0 : window));
}

void Connection::send(Packet::Kind kind, std::uint64_t sequence, std::string_view bytes) {
  // As a selective acknowledgement does, an Ack tells where a hole ends.
  if (kind == Packet::Kind::Ack && !early_.empty()) bytes = bytes_of(early_.begin()->first);
  window_end_ = possible_window_end();
  last_ack_sent_ = expected_;
  ack_at_.reset();
  network_.send({.kind = kind,
                 .from = key.address,
                 .to = key.peer_address,
                 .from_port = key.port,
                 .to_port = key.peer_port,
                 .sequence = sequence,
                 .acknowledged = expected_,
                 .window = static_cast<std::uint32_t>(window_end_ - expected_),
                 .bytes = std::string(bytes)});
}

/// Segments grow with the congestion window, so that one of them never takes a slow link for longer than a round trip.
std::uint64_t Connection::segment_size() const {
  return std::clamp(congestion_window_ / 2, small_segment, large_segment);
}

/// Sends one segment, whose data end at `limit` or before. Returns the sequence number after it.
std::uint64_t Connection::send_from(std::uint64_t sequence, std::uint64_t limit) {
  std::uint64_t size = 1;
  if (is_opening()) {
    send(state == State::SynSent ? Packet::Kind::Syn : Packet::Kind::SynAck, sequence);
  } else if (sequence == end_) {
    send(Packet::Kind::Fin, sequence);
  } else {
    size = std::min(std::min(limit, end_) - sequence, segment_size());
    send(Packet::Kind::Data, sequence, sending_.view().substr(sequence - unacknowledged_, size));
  }
  sent_at_ = network_.now();
  if (sequence < highest_) {
    timed_.reset();
    resent_at_ = sent_at_;
  } else if (!timed_) {
    timed_ = {sequence + size, sent_at_};
  }
  highest_ = std::max(highest_, sequence + size);
  return sequence + size;
}

void Connection::send_first_again() { next_ = std::max(next_, send_from(unacknowledged_, highest_)); }

/// On a real path, a segment is many frames, and the peer may read between any two. That matters for the last segment.
std::uint64_t Connection::end_of_first_burst() {
  const std::uint64_t size = end_ - next_;
  const bool may_split = !is_local_ && next_ == highest_ && size > payload_of_frame && size <= segment_size();
  if (!may_split || network_.draws.below(one_split_in) != 0) return end_;
  resume_at_ = network_.now() + pause_between_bursts;
  return next_ + (1 + network_.draws.below((size - 1) / payload_of_frame)) * payload_of_frame;
}

void Connection::resume() {
  resume_at_.reset();
  transmit();
}

void Connection::transmit() {
  if (state != State::Open || is_output_held_) return;
  const std::uint64_t limit = std::min(peer_window_end_, unacknowledged_ + congestion_window_);
  const bool had_room = has_room();
  const bool was_waiting_for_cork = std::exchange(is_held_by_cork_, false) && highest_ == unacknowledged_;
  while (next_ < std::min(end_, limit) && !resume_at_) {
    is_held_by_cork_ = options->is_corked && !is_write_shut_ && next_ >= std::max(pushed_, highest_) &&
                       end_ - next_ < payload_of_frame;
    if (is_held_by_cork_) break;
    if (was_waiting_for_cork) retry_at_.reset();
    const bool is_cut_short = limit < std::min(end_, next_ + segment_size());
    if (is_cut_short && next_ > unacknowledged_) break;  // the next acknowledgement makes room for a whole segment
    next_ = send_from(next_, std::min(limit, end_of_first_burst()));
  }
  if (next_ == end_ && is_write_shut_) next_ = send_from(next_, limit);
  if (!had_room && has_room()) ++transfers.room;
}

// ---- timers

Duration Connection::timeout() const {
  const Duration first = round_trip_ ? *round_trip_ + std::max(4 * variation_, least_timeout) : 1s;
  return std::min(std::min(first, most_timeout) * (1 << std::min(backoff_, 10)), most_timeout);
}

std::optional<Time> Connection::keepalive_time() const {
  if (!options->keeps_alive || state != State::Open || retry_at_ || is_orphan_) return std::nullopt;
  return probes_ == 0 ? heard_at_ + options->keepalive_idle * 1s : probed_at_ + options->keepalive_interval * 1s;
}

std::optional<Time> Connection::user_deadline() const {
  if (options->user_timeout == 0 || !retry_at_ || (is_opening() && backlog_)) return std::nullopt;
  return stalled_at_ + options->user_timeout * 1ms;
}

void Connection::schedule() {
  if (is_over() || std::max(highest_, end_) <= unacknowledged_) {
    retry_at_.reset();
  } else if (!retry_at_) {
    stalled_at_ = network_.now();
    retry_at_ = stalled_at_ + timeout();
  }
  std::optional<Time> due;
  if (state == State::TimeWait) due = end_at_;
  if (!is_over())
    for (const auto& time : {resume_at_, retry_at_, repair_at_, ack_at_, end_at_, keepalive_time(), user_deadline()})
      keep_earliest(due, time);
  if (due == scheduled_at_) return;
  if (scheduled_at_) network_.timers->waiting.erase({*scheduled_at_, key});
  if (due) network_.timers->waiting[{*due, key}] = this;
  scheduled_at_ = due;
}

void Connection::ring() {
  const auto has_come = [this](std::optional<Time> time) { return time && *time <= network_.now(); };
  if (has_come(end_at_)) finish(0);
  else if (has_come(user_deadline())) finish(ETIMEDOUT);
  else if (has_come(resume_at_)) resume();
  else if (has_come(retry_at_)) retry();
  else if (has_come(repair_at_)) repair();
  else if (has_come(keepalive_time())) keep_alive();
  else if (has_come(ack_at_)) send_ack();
  schedule();
}

void Connection::retry() {
  if (is_held_by_cork_ && highest_ == unacknowledged_) return push();  // the 200 ms ceiling of tcp(7)
  if (is_opening()) {
    if (backoff_ >= (backlog_ ? syn_ack_retries : options->syn_retries)) return finish(ETIMEDOUT);
    send_first_again();
  } else if (highest_ == unacknowledged_) {  // the window of the peer is closed
    if (is_orphan_ && timeout() == most_timeout) return abort(0);
    if (probes_ >= most_window_probes) return finish(ETIMEDOUT);
    ++probes_;
    send_probe();
  } else {
    const Duration limit = is_orphan_ ? orphan_retransmission_limit : retransmission_limit;
    if ((is_orphan_ || options->user_timeout == 0) && network_.now() - stalled_at_ >= limit) return finish(ETIMEDOUT);
    if (congestion_window_ > 2 * small_segment) slow_start_end_ = std::max(congestion_window_ / 2, 4 * small_segment);
    congestion_window_ = 2 * small_segment;
    repair_at_.reset();
    repair_end_ = 0;
    next_ = send_from(unacknowledged_, highest_);
  }
  backoff_ = std::min(backoff_ + 1, 255);
  retry_at_ = network_.now() + timeout();
}

/// The peer has told of a hole, and no late segment has filled it.
void Connection::repair() {
  repair_at_.reset();
  repair_end_ = highest_;
  congestion_window_ = slow_start_end_ = std::max(congestion_window_ * 7 / 10, 4 * small_segment);
  send_first_again();
}

void Connection::keep_alive() {
  const bool gives_up = options->user_timeout == 0
                            ? probes_ >= options->keepalive_count
                            : probes_ > 0 && network_.now() - heard_at_ >= options->user_timeout * 1ms;
  if (gives_up) return abort(ETIMEDOUT);
  ++probes_;
  probed_at_ = network_.now();
  send_probe();
}

}  // namespace faultline::kernel
