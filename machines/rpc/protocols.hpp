// protocols.hpp: the decoder of each protocol. decoder.cpp chooses one from the first bytes of a connection.
#pragma once
#include "machines/rpc/decoder.hpp"

namespace faultline::rpc {

/// The most that a decoder keeps of one line, header block or frame. Servers have similar limits for the first two.
inline constexpr std::size_t longest_unit = std::size_t{64} * 1024;
/// The most unanswered calls, or prepared statements, that a decoder remembers.
inline constexpr std::size_t most_remembered = 4096;

/// Stands for a response that has arrived, but with which the connection has left what the decoder understands.
inline Message undecoded_response(std::uint64_t call) {
  return {.call = call, .is_response = true, .summary = "(not decoded)"};
}

inline constexpr std::string_view http2_preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

/// The codes with which a PostgreSQL client can begin.
inline constexpr std::uint64_t postgres_ssl_request = 80877103, postgres_gss_request = 80877104;
constexpr bool is_postgres_version(std::uint64_t code) { return code >> 16 == 3; }

std::unique_ptr<Decoder> make_http1_decoder();
/// The client's bytes must begin with http2_preface.
std::unique_ptr<Decoder> make_http2_decoder();
std::unique_ptr<Decoder> make_postgres_decoder();
std::unique_ptr<Decoder> make_resp_decoder();
/// Whether the first bytes of a server are those of MySQL or MariaDB.
bool is_mysql_greeting(std::string_view);
std::unique_ptr<Decoder> make_mysql_decoder();
/// For any protocol: a call is what the client writes until the server writes.
std::unique_ptr<Decoder> make_opaque_decoder(std::uint64_t first_call);

}  // namespace faultline::rpc
