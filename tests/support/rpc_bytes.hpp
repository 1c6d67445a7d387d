// rpc_bytes.hpp: writes the messages of PostgreSQL and the frames of HTTP/2, for the tests of their decoders.
#pragma once
#include <string>
#include <vector>

#include "machines/rpc/frames.hpp"

namespace faultline::testing::postgres_bytes {

using rpc::big_endian_bytes;

inline std::string untyped(const std::string& fields) { return big_endian_bytes(fields.size() + 4, 4) + fields; }
inline std::string typed(char type, const std::string& fields) { return type + untyped(fields); }
inline std::string terminated(const std::string& text) { return text + '\0'; }
inline std::string oids(const std::vector<std::uint64_t>& types) {
  std::string bytes = big_endian_bytes(types.size(), 2);
  for (const std::uint64_t type : types) bytes += big_endian_bytes(type, 4);
  return bytes;
}
inline std::string values(const std::vector<std::string>& all) {
  std::string bytes = big_endian_bytes(all.size(), 2);
  for (const std::string& value : all)
    bytes += value == "NULL" ? std::string(4, '\xff') : big_endian_bytes(value.size(), 4) + value;
  return bytes;
}

inline std::string ssl_request() { return untyped(big_endian_bytes(80877103, 4)); }
inline std::string startup() {
  return untyped(big_endian_bytes(3 << 16, 4) + terminated("user") + terminated("a") + '\0');
}
inline std::string query(const std::string& text) { return typed('Q', terminated(text)); }
inline std::string parse(const std::string& name, const std::string& text, const std::vector<std::uint64_t>& types) {
  return typed('P', terminated(name) + terminated(text) + oids(types));
}
inline std::string describe(const std::string& name) { return typed('D', 'S' + terminated(name)); }
inline std::string bind_text(const std::string& name, const std::vector<std::string>& all) {
  return typed('B', '\0' + terminated(name) + big_endian_bytes(0, 2) + values(all) + big_endian_bytes(0, 2));
}
inline std::string bind_binary(const std::string& name, const std::vector<std::string>& all) {
  return typed('B', '\0' + terminated(name) + big_endian_bytes(0x1'0001, 4) + values(all) + big_endian_bytes(0, 2));
}
inline std::string execute() { return typed('E', std::string(5, '\0')); }
inline std::string sync_message() { return typed('S', ""); }

inline std::string ready() { return typed('Z', "I"); }
inline std::string parameter_types(const std::vector<std::uint64_t>& types) { return typed('t', oids(types)); }
inline std::string row(const std::vector<std::string>& all) { return typed('D', values(all)); }
inline std::string complete(const std::string& tag) { return typed('C', terminated(tag)); }
inline std::string error(const std::string& code, const std::string& text) {
  return typed('E', terminated("SERROR") + 'C' + terminated(code) + 'M' + terminated(text) + '\0');
}

}  // namespace faultline::testing::postgres_bytes

namespace faultline::testing::http2_bytes {

using rpc::big_endian_bytes;

inline std::string frame(char type, char flags, std::uint64_t stream, const std::string& payload) {
  return big_endian_bytes(payload.size(), 3) + type + flags + big_endian_bytes(stream, 4) + payload;
}
/// A text of at most 126 bytes behind its length, as in HPACK and Protocol Buffers.
inline std::string sized(const std::string& text) { return big_endian_bytes(text.size(), 1) + text; }
/// Takes names and values in turn.
inline std::string headers(std::uint64_t stream, const std::vector<const char*>& fields, bool ends_stream = false) {
  std::string block;
  for (std::size_t at = 0; at < fields.size(); at += 2) block += '\x40' + sized(fields[at]) + sized(fields[at + 1]);
  return frame(1, ends_stream ? 5 : 4, stream, block);
}
inline std::string data(std::uint64_t stream, const std::string& bytes, bool ends_stream = false) {
  return frame(0, ends_stream ? 1 : 0, stream, bytes);
}
inline std::string grpc_request(std::uint64_t stream, const char* path) {
  return headers(stream, {":method", "POST", ":path", path, "content-type", "application/grpc"});
}
inline std::string grpc(const std::string& message) { return big_endian_bytes(message.size(), 5) + message; }

}  // namespace faultline::testing::http2_bytes
