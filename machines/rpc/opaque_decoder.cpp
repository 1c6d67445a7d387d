// Any protocol over TCP, including TLS. A call begins when the client writes, and returns when the server writes next.
#include <algorithm>
#include <bit>
#include <utility>

#include "machines/rpc/protocols.hpp"
#include "machines/rpc/summary.hpp"

namespace faultline::rpc {
namespace {

bool is_tls_record(std::string_view bytes) {
  constexpr char first_type = 20, last_type = 23, major_version = 3;
  return bytes.size() > 1 && bytes[0] >= first_type && bytes[0] <= last_type && bytes[1] == major_version;
}

/// Sizes tell the operations of a protocol apart, and their ranges hide the lengths of most ids.
std::string range_of_size(std::size_t size) {
  const std::size_t width = std::max<std::size_t>(8, std::bit_floor(size) / 4), low = size / width * width;
  return std::to_string(low) + "-" + std::to_string(low + width - 1) + " bytes";
}

/// Empty unless the bytes are a line of text, such as "get key\r\n".
std::string_view command_word_of(std::string_view bytes) {
  constexpr std::string_view letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz_-";
  const std::string_view line = bytes.substr(0, bytes.find('\n'));
  const std::string_view word = line.substr(0, line.find_first_of(" \r"));
  const bool is_word = line.size() < bytes.size() && word.find_first_not_of(letters) == std::string_view::npos;
  return is_word && is_text(line) ? word : "";
}

class OpaqueDecoder final : public Decoder {
 public:
  explicit OpaqueDecoder(std::uint64_t first_call) : call_(first_call) {}

  void sent(std::string_view bytes, Messages& out) override {
    if (bytes.empty() || std::exchange(is_open_, true)) return;
    const std::string_view start = bytes.substr(0, longest_summary), word = command_word_of(start);
    const std::string protocol = is_tls_record(bytes) ? "tls " : "tcp ";
    out.push_back(word.empty() ? request_message(call_, protocol + range_of_size(bytes.size()), "")
                               : request_message(call_, protocol + std::string(word), start.substr(word.size())));
    out.back().is_opaque = true;
  }

  void received(std::string_view bytes, Messages& out) override {
    if (bytes.empty() || !std::exchange(is_open_, false)) return;
    const std::string_view start = bytes.substr(0, longest_summary);
    out.push_back(response_message(call_++, is_text(start) ? start : "(not decoded)", false));
    out.back().is_opaque = true;
  }

  std::string rejection() const override { return {}; }

 private:
  std::uint64_t call_;
  bool is_open_ = false;
};

}  // namespace

std::unique_ptr<Decoder> make_opaque_decoder(std::uint64_t first_call) {
  return std::make_unique<OpaqueDecoder>(first_call);
}

}  // namespace faultline::rpc
