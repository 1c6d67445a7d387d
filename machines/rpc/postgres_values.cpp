#include "machines/rpc/postgres_values.hpp"

#include "machines/rpc/frames.hpp"
#include "machines/rpc/summary.hpp"
#include "sim/core/safe_text.hpp"

namespace faultline::rpc {
namespace {

/// From pg_type.dat.
enum PostgresOid : std::uint16_t {
  BoolOid = 16,
  Int8Oid = 20,
  Int2Oid = 21,
  Int4Oid = 23,
  UuidOid = 2950,
  JsonbOid = 3802
};

/// `binary_type` is 0 for a value in text format, or of unknown type.
std::string text_of_postgres_value(std::string_view value, std::uint64_t binary_type) {
  const auto has = [&](PostgresOid type, std::size_t size) { return binary_type == type && value.size() == size; };
  if (has(BoolOid, 1)) return value.front() == 0 ? "f" : "t";
  if (has(Int2Oid, 2)) return std::to_string(static_cast<std::int16_t>(big_endian(value)));
  if (has(Int4Oid, 4)) return std::to_string(static_cast<std::int32_t>(big_endian(value)));
  if (has(Int8Oid, 8)) return std::to_string(static_cast<std::int64_t>(big_endian(value)));
  if (has(UuidOid, 16)) {
    std::string text = hex_text(value);
    for (const std::size_t at : {20U, 16U, 12U, 8U}) text.insert(at, 1, '-');
    return text;
  }
  if (binary_type == JsonbOid) take_bytes(value, 1);  // its version
  value = value.substr(0, longest_summary);
  if (value.empty()) return "''";
  return is_text(value) ? std::string(value) : "0x" + hex_text(value);
}

std::string text_of_postgres_values(std::string_view fields, const std::vector<std::uint64_t>& binary_types) {
  constexpr std::uint64_t null_length = 0xffff'ffff;
  const std::uint64_t count = big_endian(take_bytes(fields, 2));
  std::string text;
  for (std::size_t at = 0; at < count && !fields.empty() && text.size() < longest_summary; ++at) {
    const std::uint64_t length = big_endian(take_bytes(fields, 4));
    text += at == 0 ? "[" : ", ";
    if (length == null_length) text += "NULL";
    else text += text_of_postgres_value(take_bytes(fields, length), at < binary_types.size() ? binary_types[at] : 0);
  }
  return text.empty() ? text : text + "]";
}

}  // namespace

std::string_view take_postgres_string(std::string_view& fields) {
  const std::string_view text = take_bytes(fields, fields.find('\0'));
  take_bytes(fields, 1);
  return text;
}

std::vector<std::uint64_t> take_postgres_numbers(std::string_view& fields, std::size_t size) {
  constexpr std::size_t most = longest_summary / std::string_view("1, ").size();
  const std::uint64_t count = big_endian(take_bytes(fields, 2));
  std::string_view bytes = take_bytes(fields, count * size);
  std::vector<std::uint64_t> numbers;
  while (!bytes.empty() && numbers.size() < most) numbers.push_back(big_endian(take_bytes(bytes, size)));
  return numbers;
}

std::string text_of_postgres_parameters(std::string_view fields, const std::vector<std::uint64_t>& types) {
  // No format means text, and a single one applies to all parameters.
  std::vector<std::uint64_t> formats = take_postgres_numbers(fields, 2);
  const std::uint64_t common_format = formats.size() == 1 ? formats.front() : 0;
  formats.resize(types.size(), common_format);
  std::vector<std::uint64_t> binary_types = types;
  for (std::size_t at = 0; at < types.size(); ++at)
    if (formats[at] == 0) binary_types[at] = 0;
  return text_of_postgres_values(fields, binary_types);
}

std::string text_of_postgres_row(std::string_view fields) { return text_of_postgres_values(fields, {}); }

std::string text_of_postgres_error(std::string_view fields) {
  std::string text;
  while (!fields.empty()) {
    const std::string_view field = take_postgres_string(fields);
    if (field.find_first_of("SCMD") == 0) append_words(text, field.substr(1));  // severity, code, message, detail
  }
  return text;
}

}  // namespace faultline::rpc
