// decoder.hpp: recognizes the calls on one TCP connection, from the bytes that its client sends and receives.
//
// A decoder only observes, so it cannot change a run. It accepts any bytes in any pieces, keeps a bounded amount of
// them, and reports nothing more once the connection leaves its protocol, such as after an upgrade to TLS or WebSocket.
//
// Faults act on the bytes that complete a request or response (call_tap.hpp). So a request is reported no later than
// with the bytes that let the server act on it, and a response no later than with those from which the client learns
// the outcome.
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace faultline::rpc {

/// Summaries are single lines of printable ASCII, cut to this length.
inline constexpr std::size_t longest_summary = 400;

struct Message {
  std::uint64_t call = 0;  ///< counts the requests of the connection from 0; a response repeats its request's number
  bool is_response = false;
  /// A request with its values, such as `POST /orders/17?once {"n": 1}`, `SET lock w0 NX PX 1000`,
  /// `insert into orders values ($1) [17]` or `/shop.Bank/Charge 17 "EUR"`. A response such as `500 oops`, `OK`, `nil`,
  /// `INSERT 0 1` or `UNAVAILABLE`.
  std::string summary{};
  /// Of a request: the prefix of `summary` that names the operation, such as `POST /orders/17`, `SET lock`,
  /// `insert into orders values ($1)` or `/shop.Bank/Charge`. The summary continues with a space or "?", if at all.
  std::string name{};
  bool is_error = false;   ///< of a response
  bool is_opaque = false;  ///< of an unknown protocol, so `name` contains no id, and a response may be an error
  bool operator==(const Message&) const = default;
};
using Messages = std::vector<Message>;

class Decoder {
 public:
  virtual ~Decoder() = default;
  /// Each takes the next bytes of one direction, and appends the messages that they complete.
  virtual void sent(std::string_view bytes, Messages&) = 0;
  virtual void received(std::string_view bytes, Messages&) = 0;
  /// The bytes with which a server would reject the latest request as temporarily unavailable, before it closes the
  /// connection. Empty if the client could take them for anything else, such as the response to an earlier request.
  virtual std::string rejection() const = 0;
  /// Whether the connection has switched to another protocol.
  virtual bool has_switched() const { return false; }
};

/// A decoder for a new connection, which detects HTTP/1.1, HTTP/2 with gRPC, RESP, PostgreSQL or MySQL from the first
/// bytes. With `follows_any`, it takes the turns of all other protocols for calls.
std::unique_ptr<Decoder> make_decoder(bool follows_any = false);

}  // namespace faultline::rpc
