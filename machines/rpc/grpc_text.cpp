#include "machines/rpc/grpc_text.hpp"

#include <array>
#include <bit>
#include <charconv>
#include <cmath>

#include "machines/rpc/frames.hpp"
#include "machines/rpc/summary.hpp"

namespace faultline::rpc {
namespace {

std::optional<std::uint64_t> take_protobuf_varint(std::string_view& bytes) {
  std::uint64_t number = 0;
  for (unsigned shift = 0; shift < 64 && !bytes.empty(); shift += 7) {
    const std::uint64_t byte = big_endian(take_bytes(bytes, 1));
    number |= (byte & 0x7f) << shift;
    if (byte < 0x80) return number;
  }
  return {};
}

/// Takes the bits for a floating-point number if that has an everyday magnitude, and otherwise for an integer.
template <class Float, class Integer> std::optional<std::string> take_protobuf_fixed(std::string_view& bytes) {
  constexpr Float least = 1e-6F, most = 1e12F;
  if (bytes.size() < sizeof(Float)) return {};
  const std::string_view little = take_bytes(bytes, sizeof(Float));
  const auto bits = static_cast<Integer>(big_endian(std::string(little.rbegin(), little.rend())));
  const auto number = std::bit_cast<Float>(bits);
  if (!(std::abs(number) >= least && std::abs(number) <= most)) return std::to_string(bits);
  std::array<char, 32> text{};
  return std::string(text.data(), std::to_chars(text.data(), text.data() + text.size(), number).ptr);
}

std::string take_protobuf_fields(std::string_view& bytes, int depth);

std::string text_of_protobuf_bytes(std::string_view bytes, int depth) {
  constexpr int most_depth = 4;
  // A nested message usually begins with field 1 or 2, whose tags are control characters.
  const bool is_string = is_text(bytes) && (bytes.empty() || static_cast<unsigned char>(bytes.front()) >= ' ');
  if (is_string) return std::string("\"").append(bytes).append("\"");
  std::string fields = depth < most_depth ? take_protobuf_fields(bytes, depth + 1) : "";
  return bytes.empty() ? fields.insert(0, 1, '{').append("}") : "(bytes)";
}

std::optional<std::string> take_protobuf_field(std::string_view& bytes, int depth) {
  enum WireType : std::uint8_t { Varint = 0, Fixed64 = 1, Delimited = 2, Fixed32 = 5 };
  const std::uint64_t tag = take_protobuf_varint(bytes).value_or(0), type = tag % 8;
  if (tag / 8 == 0) return {};
  if (type == Fixed64) return take_protobuf_fixed<double, std::int64_t>(bytes);
  if (type == Fixed32) return take_protobuf_fixed<float, std::int32_t>(bytes);
  const auto number = take_protobuf_varint(bytes);
  if (number && type == Varint) return std::to_string(static_cast<std::int64_t>(*number));
  // Only the outermost message can be truncated by the decoder.
  if (!number || type != Delimited || (depth > 0 && *number > bytes.size())) return {};
  return text_of_protobuf_bytes(take_bytes(bytes, *number), depth);
}

/// Stops before the first invalid field.
std::string take_protobuf_fields(std::string_view& bytes, int depth) {
  std::string text;
  for (std::string_view rest = bytes; const auto field = take_protobuf_field(rest, depth); bytes = rest)
    text.append(text.empty() ? "" : " ").append(*field);
  return text;
}

std::string without_percent_escapes(std::string_view text) {
  std::string plain;
  while (!text.empty()) {
    unsigned char byte = 0;
    const bool is_escape = text.size() >= 3 && text.front() == '%' &&
                           std::from_chars(&text[1], &text[1] + 2, byte, 16).ptr == &text[1] + 2;
    plain += is_escape ? static_cast<char>(byte) : text.front();
    text.remove_prefix(is_escape ? 3 : 1);
  }
  return plain;
}

}  // namespace

std::string text_of_grpc_status(std::string_view code, std::string_view message) {
  constexpr std::array<std::string_view, 17> names = {
      "OK",        "CANCELLED",      "UNKNOWN",           "INVALID_ARGUMENT",   "DEADLINE_EXCEEDED",
      "NOT_FOUND", "ALREADY_EXISTS", "PERMISSION_DENIED", "RESOURCE_EXHAUSTED", "FAILED_PRECONDITION",
      "ABORTED",   "OUT_OF_RANGE",   "UNIMPLEMENTED",     "INTERNAL",           "UNAVAILABLE",
      "DATA_LOSS", "UNAUTHENTICATED"};
  std::string text = "UNKNOWN";
  for (std::size_t number = 0; number < names.size(); ++number)
    if (code == std::to_string(number)) text = names[number];
  append_words(text, without_percent_escapes(message));
  return text;
}

std::string text_of_grpc_message(std::string_view body) {
  if (big_endian(take_bytes(body, 1)) != 0) return {};
  const std::uint64_t length = big_endian(take_bytes(body, 4));
  body = body.substr(0, length);
  if (body.starts_with('{') && is_text(body)) return std::string(body);  // application/grpc+json
  return take_protobuf_fields(body, 0);
}

}  // namespace faultline::rpc
