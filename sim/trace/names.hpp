// names.hpp: names for the numbers in a trace, for people who read it.
#pragma once
#include <string>

#include "sim/trace/record.hpp"

namespace faultline {

/// Returns a name such as "Send", or "Kind(31)" if there is no such kind.
std::string kind_name(Kind kind);
/// Returns a name such as "Loss", or "DropReason(9)" if there is no such reason.
std::string drop_reason_name(std::uint64_t number);
/// Returns a name such as "Until", or "EndReason(9)" if there is no such reason.
std::string end_reason_name(std::uint64_t number);

/// Shows bytes whose type is not known, such as {"hex":"00ff"}.
std::string hex_json(std::string_view bytes);

/// Gives names to the types and modules of a trace, and shows its messages.
struct Names {
  virtual ~Names() = default;
  /// The name of the type with that id. Empty if it is not known.
  virtual std::string type_name(std::uint32_t type) const = 0;
  /// The name of the algorithm at a path inside a process. Empty if it is not known.
  virtual std::string module_name(std::string_view path) const = 0;
  /// The value that `body` encodes, as JSON. Returns hex_json(body) if it cannot be read.
  virtual std::string json(std::uint32_t type, std::string_view body) const = 0;
};

/// Knows no names. It is for tests, and for traces of protocols that this program does not have.
struct NoNames final : Names {
  std::string type_name(std::uint32_t) const override { return {}; }
  std::string module_name(std::string_view) const override { return {}; }
  std::string json(std::uint32_t, std::string_view body) const override { return hex_json(body); }
};

}  // namespace faultline
