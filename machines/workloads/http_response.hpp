// http_response.hpp: the syntax of a response in HTTP/1.1.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace faultline::workloads {

struct HttpResponse {
  enum class State : std::uint8_t { Incomplete, Complete, Malformed, TooLong, Undecodable };
  State state = State::Incomplete;
  std::uint32_t status = 0;
  std::string body{};       ///< decompressed; if Malformed or Undecodable: why
  bool has_length = false;  ///< otherwise the body ends with the connection, so a crash may have cut it
  bool is_reusable = false;
  std::vector<std::pair<std::string, std::string>> headers{};

  /// The value of the first header with this name, in any case. Null if there is none.
  const std::string* find_header(const std::string& name) const;
};

/// Reads the first response with a status of 200 or more. Takes any bytes.
HttpResponse parse_http_response(std::string_view bytes, bool is_closed);

}  // namespace faultline::workloads
