// What Machine::watch_streams() sees of a connection, and how it holds or breaks it.
#include "kernel/net/connection.hpp"

namespace faultline::kernel {

void Connection::tap(StreamData::Kind kind, std::string_view bytes) {
  if (stream_ == 0) return;
  if (kind == StreamData::Kind::Closed && holds_ == 0) network_.streams.erase(stream_);
  std::vector<MachineOutput::Event> events = network_.stream_watch({stream_, key.peer_address, kind, bytes});
  if (events.empty()) return;
  ++holds_;
  (kind == StreamData::Kind::Sent ? is_output_held_ : is_input_held_) = true;
  std::ranges::move(events, std::back_inserter(network_.kernel.output.events));
}

void Connection::release() {
  if (holds_ == 0) return;
  if (--holds_ > 0) return;
  if (std::exchange(is_input_held_, false)) ++wakes;
  is_output_held_ = false;
  if (state == State::Closed) network_.streams.erase(stream_);
  transmit();
  schedule();
}

void Connection::break_with(std::optional<std::string_view> last_bytes) {
  const bool would_confuse = received_.size() > 0 && last_bytes && !last_bytes->empty();  // with the unread response
  abort(0);
  received_ = {};
  has_fin_ = last_bytes && !would_confuse;
  if (has_fin_) received_.add(*last_bytes);
  error = has_fin_ ? 0 : ECONNRESET;
  ++wakes;
  holds_ = 1;
  release();
}

}  // namespace faultline::kernel
