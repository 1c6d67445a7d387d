// resp_reply.hpp: the syntax of RESP, the protocol of Redis, in its versions 2 and 3.
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace faultline::workloads {

struct RespReply {
  /// Numbers and truth values are Text. A map is a List of its keys and values in turn.
  enum class Kind : std::uint8_t { Nil, Text, Error, List };
  Kind kind = Kind::Nil;
  std::string text{};
  std::vector<RespReply> items{};
};

struct RespReplies {
  std::vector<RespReply> complete{};
  bool is_malformed = false;  ///< what follows the complete replies is not RESP
  bool has_more = false;      ///< bytes follow the complete replies
};

/// Reads at most `count` replies, and skips the RESP3 pushes before and after them. Takes any bytes.
RespReplies parse_resp_replies(std::string_view bytes, std::size_t count);

std::string encode_resp_command(const std::vector<std::string>& words);

}  // namespace faultline::workloads
