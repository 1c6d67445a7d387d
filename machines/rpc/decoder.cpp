// Detects the protocol of a connection from the first bytes of its client.
#include "machines/rpc/decoder.hpp"

#include "machines/rpc/frames.hpp"
#include "machines/rpc/protocols.hpp"
#include "machines/rpc/summary.hpp"

namespace faultline::rpc {
namespace {

enum class Detected : std::uint8_t { NotYet, Unknown, Http1, Http2, Postgres, Resp };

/// Whether a connection that begins with this word sends inline commands to Redis. Many text protocols look alike, so
/// only common commands count, and not in the lower-case spelling of memcached.
bool begins_inline_commands(std::string_view word) {
  constexpr std::string_view of_memcached = " append decr get incr set ";
  constexpr std::string_view of_redis =
      " APPEND AUTH BLMOVE BLPOP BRPOP BRPOPLPUSH BZPOPMIN CLIENT CLUSTER CONFIG DBSIZE DECR DECRBY DEL ECHO EVAL"
      " EVALSHA EXISTS EXPIRE FCALL FLUSHALL FLUSHDB GET GETDEL GETSET HDEL HELLO HEXISTS HGET HGETALL HINCRBY HMGET"
      " HMSET HSET HSETNX INCR INCRBY INFO KEYS LINDEX LLEN LMOVE LPOP LPUSH LRANGE LREM LTRIM MGET MSET MULTI PEXPIRE"
      " PING PSETEX PTTL PUBLISH ROLE RPOP RPOPLPUSH RPUSH SADD SCAN SCARD SCRIPT SELECT SENTINEL SET SETEX SETNX"
      " SDIFF SINTER SISMEMBER SMEMBERS SMOVE SPOP SREM STRLEN SUNION TTL TYPE UNLINK WAIT WATCH XACK XADD XAUTOCLAIM"
      " XGROUP XLEN XPENDING XRANGE XREAD XREADGROUP"
      " ZADD ZCARD ZINCRBY ZPOPMIN ZRANGE ZRANGEBYSCORE ZREM ZSCORE ";
  const std::string spaced = std::string(" ").append(word).append(" ");
  return !of_memcached.contains(spaced) && of_redis.contains(in_upper_case(spaced));
}

Detected detect_postgres(std::string_view start) {
  constexpr std::uint64_t longest_startup = 10'000;  // the server's limit
  if (start.size() < 8) return Detected::NotYet;
  const std::uint64_t length = big_endian(start.substr(0, 4)), code = big_endian(start.substr(4, 4));
  if (code == postgres_ssl_request || code == postgres_gss_request)
    return length == 8 ? Detected::Postgres : Detected::Unknown;
  // Kafka's Metadata request has the same code, but continues with a small binary number instead of a parameter name.
  if (!is_postgres_version(code) || length > longest_startup) return Detected::Unknown;
  if (start.size() == 8) return Detected::NotYet;
  return start[8] >= 'A' && start[8] <= 'z' ? Detected::Postgres : Detected::Unknown;
}

Detected detect_resp_array(std::string_view start) {
  constexpr std::string_view after_count = "\r\n$";
  constexpr std::size_t most_digits = 10;
  const std::size_t end = std::min(start.find_first_not_of("0123456789", 1), start.size());
  const std::string_view rest = start.substr(end, after_count.size());
  if (end > 1 + most_digits || !after_count.starts_with(rest)) return Detected::Unknown;
  return rest == after_count ? Detected::Resp : Detected::NotYet;
}

Detected detect_by_first_line(std::string_view start) {
  constexpr std::string_view letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz-";
  constexpr std::size_t longest_word = 24;  // more than any method or command
  const std::string_view word = start.substr(0, std::min(start.find_first_not_of(letters), longest_word));
  if (word.size() == start.size()) return Detected::NotYet;
  if (word.empty() || (start[word.size()] != ' ' && start[word.size()] != '\r')) return Detected::Unknown;
  const std::size_t end = start.find('\n');
  if (end == std::string_view::npos) return Detected::NotYet;
  const std::string_view line = start.substr(0, end);
  if (line.ends_with(" HTTP/1.1\r") || line.ends_with(" HTTP/1.0\r")) return Detected::Http1;
  return line.ends_with('\r') && begins_inline_commands(word) ? Detected::Resp : Detected::Unknown;
}

Detected detect_protocol(std::string_view start) {
  if (start.starts_with(http2_preface)) return Detected::Http2;
  if (http2_preface.starts_with(start)) return Detected::NotYet;
  if (start.front() == '\0') return detect_postgres(start);
  return start.front() == '*' ? detect_resp_array(start) : detect_by_first_line(start);
}

class DetectingDecoder final : public Decoder {
 public:
  explicit DetectingDecoder(bool follows_any) : follows_any_(follows_any) {}

  void sent(std::string_view bytes, Messages& out) override {
    if (is_detecting_) detect(bytes, out);
    if (chosen_) chosen_->sent(bytes, out);
    follow_switch(out);
  }

  void received(std::string_view bytes, Messages& out) override {
    if (is_detecting_ && !bytes.empty()) detect_greeting(bytes, out);
    if (chosen_) chosen_->received(bytes, out);
    follow_switch(out);
  }

  std::string rejection() const override { return chosen_ ? chosen_->rejection() : ""; }

 private:
  /// Consumes the bytes that it examines.
  void detect(std::string_view& bytes, Messages& out) {
    start_ += take_bytes(bytes, longest_unit - start_.size());
    const Detected protocol = detect_protocol(start_);
    if (protocol == Detected::NotYet && start_.size() < longest_unit) return;
    if (protocol == Detected::Http2) choose(make_http2_decoder(), out);
    else if (!greeting_.empty()) choose(nullptr, out);
    else if (protocol == Detected::Http1) choose(make_http1_decoder(), out);
    else if (protocol == Detected::Postgres) choose(make_postgres_decoder(), out);
    else choose(protocol == Detected::Resp ? make_resp_decoder() : nullptr, out);
  }

  /// An HTTP/2 server may speak first too, with a few short frames. Their length begins with a zero byte.
  void detect_greeting(std::string_view bytes, Messages& out) {
    constexpr std::size_t longest_greeting = 1024;
    const std::string all = greeting_ + std::string(bytes.substr(0, longest_greeting));
    if (start_.empty() && is_mysql_greeting(all)) choose(make_mysql_decoder(), out);
    else if (all.front() != '\0' || all.size() >= longest_greeting) choose(nullptr, out);
    else greeting_ = all;
  }

  void choose(std::unique_ptr<Decoder> decoder, Messages& out) {
    is_detecting_ = false;
    const std::string start = std::move(start_), greeting = std::move(greeting_);
    chosen_ = decoder || !follows_any_ ? std::move(decoder) : make_opaque_decoder(0);
    if (!chosen_) return;
    chosen_->received(greeting, out);
    chosen_->sent(start, out);
  }

  void follow_switch(const Messages& out) {
    if (!out.empty()) calls_ = std::max(calls_, out.back().call + 1);
    if (follows_any_ && chosen_ && chosen_->has_switched()) chosen_ = make_opaque_decoder(calls_);
  }

  const bool follows_any_;
  bool is_detecting_ = true;
  std::string start_, greeting_;  ///< of the client and the server
  std::unique_ptr<Decoder> chosen_;
  std::uint64_t calls_ = 0;
};

}  // namespace

std::unique_ptr<Decoder> make_decoder(bool follows_any) { return std::make_unique<DetectingDecoder>(follows_any); }

}  // namespace faultline::rpc
