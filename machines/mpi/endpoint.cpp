#include "machines/mpi/endpoint.hpp"

#include <algorithm>

#include "sim/core/codec.hpp"
#include "sim/core/hash.hpp"
#include "sim/process/step.hpp"
#include "sim/process/type.hpp"

namespace faultline {

MpiFrame MpiEndpoint::make_frame(ProcessId to, std::uint64_t stream, std::string text, std::string_view payload) {
  return {std::move(text), stream, sent_[{to, stream}]++, hash_of(payload), std::string(payload)};
}

std::vector<std::string> MpiEndpoint::receive(ProcessId from, const MpiFrame& frame) {
  Incoming& stream = incoming_[{from, frame.stream}];
  if (frame.number >= stream.next && frame.checksum == hash_of(frame.payload))
    stream.early[frame.number] = frame.payload;
  std::vector<std::string> due;
  for (; stream.early.contains(stream.next); ++stream.next)
    if (auto payload = std::move(stream.early.extract(stream.next).mapped())) due.push_back(*std::move(payload));
  return due;
}

std::optional<Duration> MpiEndpoint::handle_loss(ProcessId from, std::string_view bytes) {
  constexpr Duration retransmission_delay = std::chrono::milliseconds(10);
  Wire wire;
  if (!wire.read(bytes)) return {};
  for (const std::uint32_t reliable :
       {type_of<Mpi::Collective>.id, type_of<Mpi::Window>.id, type_of<Mpi::Acknowledgement>.id, type_of<Mpi::Abort>.id})
    if (wire.type == reliable) return retransmission_delay;
  if (wire.type != type_of<Mpi::Message>.id) return {};
  if (const auto message = codec::decode<Mpi::Message>(wire.body)) {
    Incoming& stream = incoming_[{from, message->frame.stream}];
    if (message->frame.number >= stream.next) stream.early.try_emplace(message->frame.number);
  }
  return {};
}

bool MpiEndpoint::has_early_frames() const {
  const auto has_arrived = [](const auto& frame) { return frame.second.has_value(); };
  return std::ranges::any_of(incoming_,
                             [&](const auto& one) { return std::ranges::any_of(one.second.early, has_arrived); });
}

}  // namespace faultline
