// connection.hpp: one end of a connection of TCP, with the times and limits of Linux. It may outlive its socket.
//
// Differences from RFC 9293: sequence numbers have 64 bits and never wrap, a Fin has no data, and a segment has up to
// 64 KiB. The congestion window is that of NewReno. There is no algorithm of Nagle, and no urgent data.
#pragma once
#include "kernel/net/parts.hpp"

namespace faultline::kernel {

class ByteQueue {
 public:
  std::size_t size() const { return bytes_.size() - start_; }
  std::string_view view() const { return std::string_view(bytes_).substr(start_); }
  void add(std::string_view bytes) { bytes_ += bytes; }
  void drop(std::size_t count) {
    start_ += std::min(count, size());
    if (start_ >= size()) bytes_.erase(0, std::exchange(start_, 0));
  }

 private:
  std::string bytes_;
  std::size_t start_ = 0;
};

/// The connections of a listener that accept() has not taken.
struct Backlog {
  bool is_full() const { return ready.size() > most; }

  std::size_t most = 0;
  std::deque<std::shared_ptr<Connection>> ready{};
  Edges wakes{};
};

/// The caller of each function holds a shared pointer to the connection, and calls deliver_local() afterwards.
class Connection : public std::enable_shared_from_this<Connection> {
 public:
  enum class State : std::uint8_t { SynSent, SynReceived, Open, TimeWait, Closed };
  static constexpr int most_receive_buffer = 6 << 20;  ///< net.ipv4.tcp_rmem

  Connection(Network::Parts&, const ConnectionKey&, std::shared_ptr<SocketOptions>);

  // ---- for its socket
  void connect();
  void answer(const Packet& syn, const std::shared_ptr<Backlog>&);
  std::size_t most_to_write() const;
  long write(std::string_view bytes);
  long read(std::string& out, std::size_t most, bool peeks);
  void shutdown(bool reading, bool writing);
  /// The socket is gone. The connection still sends what it has.
  void close();
  /// Ends at once, and tells the peer.
  void abort(int error_for_socket);
  /// Sets the timer anew, after something has changed.
  void schedule();
  void options_changed();
  /// Sends the data that TCP_CORK has held back.
  void push();
  unsigned events() const;
  void describe(tcp_info&) const;
  bool is_opening() const { return state == State::SynSent || state == State::SynReceived; }
  bool is_over() const { return state == State::TimeWait || state == State::Closed; }
  bool is_fin_acknowledged() const { return unacknowledged_ > end_; }
  std::size_t unread() const { return is_input_held_ ? 0 : received_.size(); }
  std::size_t unacknowledged() const { return sending_.size(); }

  // ---- for Machine::release_stream() and Machine::break_stream()
  void release();
  void break_with(std::optional<std::string_view> last_bytes);

  // ---- for the network
  void take(const Packet&);
  /// Ends the connection if it is over and the packet begins a new one.
  bool gives_way_to(const Packet&);
  void ring();

  const ConnectionKey key;
  const std::shared_ptr<SocketOptions> options;
  State state = State::SynSent;
  int error = 0;
  Duration data_arrived_at{};  ///< on the wall clock; coalesced segments have the timestamp of the last one
  Edges wakes;                 ///< changes of the state, which wake all waiters
  DirectedEdges transfers;

 private:
  static constexpr std::uint64_t small_segment = 1460, large_segment = 65536;
  static constexpr int syn_ack_retries = 5;
  static constexpr Duration least_timeout = 200ms, most_timeout = 120s;

  struct Timed {
    std::uint64_t end;
    Time sent;
  };

  // connection.cpp
  void send(Packet::Kind, std::uint64_t sequence, std::string_view bytes = {});
  void send_ack() { send(Packet::Kind::Ack, highest_); }
  void send_probe() { send(Packet::Kind::Data, unacknowledged_ - 1); }
  std::uint64_t send_from(std::uint64_t sequence, std::uint64_t limit);
  void send_first_again();
  void transmit();
  std::uint64_t end_of_first_burst();
  void resume();
  void finish(int error_for_socket);
  void retry();
  void repair();
  void keep_alive();
  void grow_receive_buffer(std::size_t read);
  std::uint64_t segment_size() const;
  std::uint64_t possible_window_end() const;
  Duration timeout() const;
  std::optional<Time> keepalive_time() const;
  std::optional<Time> user_deadline() const;
  bool has_room() const;
  bool is_below_notsent_lowat(std::uint64_t factor) const;

  // connection_input.cpp
  void take_syn(const Packet&);
  void take_reset(const Packet&);
  bool take_handshake(const Packet&);
  void take_acknowledgement(const Packet&);
  void advance(std::uint64_t acknowledged);
  void measure(std::uint64_t acknowledged);
  void take_data(const Packet&);
  void reassemble(std::uint64_t sequence, std::string_view bytes);
  void end_if_done();

  // connection_tap.cpp
  void tap(StreamData::Kind, std::string_view bytes = {});

  Network::Parts& network_;
  const bool is_local_;
  std::optional<std::weak_ptr<Backlog>> backlog_;  ///< of the listener, if the peer has begun
  bool is_orphan_ = false, is_read_shut_ = false, is_write_shut_ = false;
  bool has_fin_ = false;       ///< the Fin of the peer and all before it have arrived
  bool closes_first_ = false;  ///< so it ends in TimeWait

  // ---- for Machine::watch_streams()
  int stream_ = 0;  ///< its number; 0 if it is not watched
  int holds_ = 0;
  bool is_output_held_ = false, is_input_held_ = false;

  // ---- sending. The Syn has the first sequence number, and the Fin has `end_`
  ByteQueue sending_;  ///< from `unacknowledged_` to `end_`
  std::uint64_t unacknowledged_, next_, highest_, end_;
  std::uint64_t peer_window_end_ = 0;  ///< the end of the window of the peer
  std::uint64_t congestion_window_, slow_start_end_ = UINT64_MAX;
  std::uint64_t repair_end_ = 0;  ///< each acknowledgement below it shows another lost segment
  std::uint64_t pushed_ = 0;      ///< TCP_CORK holds no data below it
  bool is_held_by_cork_ = false;

  // ---- receiving
  ByteQueue received_;
  std::map<std::uint64_t, std::string> early_;  ///< segments after a hole
  std::uint64_t peer_start_ = 0, expected_ = 0;
  std::uint64_t last_ack_sent_ = 0,
                window_end_ = 0;  ///< the last acknowledgement that was sent, and the end of its window
  std::optional<std::uint64_t> peer_end_;
  std::uint64_t read_in_round_ = 0;
  std::size_t receive_lowat_ = options->receive_lowat;  ///< a copy, to detect that the option was lowered

  // ---- time
  std::optional<Duration> round_trip_;
  Duration variation_{};
  std::optional<Timed> timed_;
  std::optional<Time> resent_at_;
  Time sent_at_{}, heard_at_{}, probed_at_{}, stalled_at_{}, round_began_at_{};
  int backoff_ = 0, probes_ = 0;   ///< doublings of the time-out; probes without an answer
  std::optional<Time> resume_at_;  ///< of sending, between two parts of a write
  std::optional<Time> retry_at_, repair_at_, ack_at_, end_at_, scheduled_at_;
};

/// Answers a segment that belongs to no connection.
void refuse_segment(Network::Parts&, const Packet&);

}  // namespace faultline::kernel
