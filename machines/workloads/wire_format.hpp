// wire_format.hpp: the bytes that say an operation of a workload to a server, and what the bytes of the answer mean.
// These are pure functions. A connection carries one request at a time.
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "sim/scenario/machine_group.hpp"

namespace faultline::workloads {

struct WireOperation {
  std::string function{};  ///< one of functions_with_template()
  std::string key{};       ///< empty if the workload has one object: "{key}" is then "set", "counter" or "queue"
  std::string value{};     ///< the argument as JSON text, which check_request_value() accepts; empty if there is none
  // An operation may take several requests. These come from the responses so far.
  std::string redirected_path{};                   ///< of HTTP
  bool is_asking = false;                          ///< Redis has responded with ASK
  std::map<std::string, std::string> from_read{};  ///< the placeholders of HttpTemplate::from_read, as JSON text
  std::string id{};                                ///< "{id}": unique in the run, and the same in each retry
};

/// The next request of an operation that has had no effect so far.
struct WireFollowUp {
  WireOperation operation{};
  std::string host{};      ///< empty: the same machine
  std::uint16_t port = 0;  ///< 0: the same port
};

struct WireAnswer {
  enum class Kind : std::uint8_t {
    Incomplete,  ///< more bytes are needed
    Ok,
    Failed,  ///< the operation has certainly had no effect
    Unknown
  };
  Kind kind = Kind::Incomplete;
  /// If Ok, as JSON text: what was read ("null" for no value), "true" or "false" for cas, the steps of a transaction
  /// with the lists that were read, and otherwise the argument.
  std::string result{};
  std::string error{};              ///< if Failed or Unknown: one short line of ASCII
  bool is_reusable = false;         ///< the connection may carry the next request; otherwise close it
  bool wants_other_server = false;  ///< this server does not serve now; `is_reusable` is then false
  std::string master_host{};        ///< of an Ok from read_master(): a name or an IP address
  std::uint16_t master_port = 0;
  bool is_refusal = false;  ///< an HTTP status says that the server works, but does not serve this request
  /// If Ok, and the answer has nothing where the template looks for a value: its beginning, as one line of ASCII.
  std::string answer_without_value{};
  std::optional<WireFollowUp> follow_up{};  ///< the other fields count only if it cannot be sent
};

/// Each read function takes all bytes that have arrived since the request was sent. `is_closed` says that the server
/// has closed the connection in order (not by a reset); the answer is then never Incomplete.
class WireFormat {
 public:
  virtual ~WireFormat() = default;

  /// `host` is the server with its port, such as "db0:2379".
  virtual std::string request(const WireOperation&, std::string_view host) const = 0;
  virtual WireAnswer read_answer(const WireOperation&, std::string_view received, bool is_closed) const = 0;

  /// If this is not empty, send it first on each new connection to a server, and wait for an Ok from read_greeting().
  virtual std::string greeting() const { return {}; }
  virtual WireAnswer read_greeting(std::string_view /*received*/, bool /*is_closed*/) const { return {}; }

  /// If this is not empty, the workload's `to` names Sentinels. Before each connection to a server, send it to one of
  /// them, without a greeting. An Ok from read_master() names the server.
  virtual std::string question_for_master() const { return {}; }
  virtual WireAnswer read_master(std::string_view /*received*/, bool /*is_closed*/) const { return {}; }
};

/// Throws std::invalid_argument if the templates have a problem (check_request_templates()).
std::shared_ptr<const WireFormat> make_wire_format(const MachineWorkload&);

}  // namespace faultline::workloads
