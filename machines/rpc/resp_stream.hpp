// resp_stream.hpp: splits one direction of a RESP connection into values, in linear time and bounded memory.
//
// It follows only the lengths. The parser of resp_reply.hpp then reads an abridged copy of each value, which has the
// start of each string and the first items of each aggregate.
#pragma once
#include <optional>

#include "machines/rpc/resp_reply.hpp"

namespace faultline::rpc {

class RespStream {
 public:
  /// A client may also send inline commands, which become lists.
  explicit RespStream(bool is_client) : is_client_(is_client) {}

  /// Consumes bytes up to the end of the next value, skipping pushes and attributes. Returns nothing if the bytes end
  /// earlier, and ever after malformed input or stop().
  std::optional<workloads::RespReply> take(std::string_view& bytes);
  void stop() { is_stopped_ = true; }
  bool is_stopped() const { return is_stopped_; }
  bool is_between_values() const { return !is_stopped_ && line_.empty() && open_.empty() && bulk_missing_ == 0; }

 private:
  struct Aggregate {
    std::uint64_t missing = 0;
    bool is_kept = false;
    bool is_value = false;  ///< not a push or an attribute
  };

  bool take_line(std::string_view& bytes);
  /// Both return whether a value has ended.
  bool take_bulk(std::string_view& bytes);
  bool begin_value(std::string_view line);
  /// Counts a finished value in its aggregates. Returns whether the outermost value has ended.
  bool end_value();
  bool has_room() const;

  bool is_client_, is_stopped_ = false;
  std::string line_, bulk_, abridged_;
  char bulk_type_ = '$';
  std::uint64_t bulk_missing_ = 0;  ///< including the CRLF behind it
  std::vector<Aggregate> open_;
};

}  // namespace faultline::rpc
