// frames.hpp: reads binary protocols whose frames have a fixed-size header with a length.
#pragma once
#include <algorithm>
#include <optional>
#include <utility>

#include "machines/rpc/protocols.hpp"

namespace faultline::rpc {

/// Removes and returns `count` bytes, or all if there are fewer.
inline std::string_view take_bytes(std::string_view& bytes, std::uint64_t count) {
  const std::string_view taken = bytes.substr(0, count);
  bytes.remove_prefix(taken.size());
  return taken;
}

inline std::uint64_t big_endian(std::string_view bytes) {
  std::uint64_t number = 0;
  for (const char c : bytes) number = number << 8 | static_cast<unsigned char>(c);
  return number;
}

inline std::uint64_t little_endian(std::string_view bytes) {
  return big_endian(std::string(bytes.rbegin(), bytes.rend()));
}

inline std::string big_endian_bytes(std::uint64_t number, std::size_t count) {
  std::string bytes;
  while (count-- > 0) bytes += static_cast<char>(number >> (8 * count));
  return bytes;
}

struct FrameFormat {
  std::size_t header_size, length_offset, length_size;
  std::size_t header_bytes_in_length = 0;
  bool is_little_endian = false;
};

struct WireFrame {
  std::string header{};
  std::string payload{};   ///< at most its first longest_unit bytes
  std::uint64_t size = 0;  ///< of the whole payload
};

class FrameSplitter {
 public:
  /// Consumes bytes up to the end of the next frame. Returns nothing if they end earlier, or after an invalid length.
  std::optional<WireFrame> take(std::string_view& bytes, const FrameFormat& format) {
    if (frame_.header.size() < format.header_size) {
      frame_.header += take_bytes(bytes, format.header_size - frame_.header.size());
      if (frame_.header.size() < format.header_size) return {};
      const std::string field = frame_.header.substr(format.length_offset, format.length_size);
      const std::uint64_t length = format.is_little_endian ? little_endian(field) : big_endian(field);
      is_broken_ = length < format.header_bytes_in_length;
      missing_ = frame_.size = length - format.header_bytes_in_length;
    }
    if (is_broken_) return {};
    const std::string_view part = take_bytes(bytes, missing_);
    frame_.payload += part.substr(0, longest_unit - frame_.payload.size());
    missing_ -= part.size();
    if (missing_ > 0) return {};
    return std::exchange(frame_, {});
  }

  bool is_between_frames() const { return frame_.header.empty(); }

 private:
  WireFrame frame_;
  std::uint64_t missing_ = 0;
  bool is_broken_ = false;
};

}  // namespace faultline::rpc
