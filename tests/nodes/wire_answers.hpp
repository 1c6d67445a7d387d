// wire_answers.hpp: for the tests of the wire formats of workloads.
#pragma once
#include <catch2/catch.hpp>
#include <string>

#include "machines/workloads/wire_format.hpp"

namespace faultline::workloads {

/// The answer in words, such as "ok 3" or "failed LOADING (other server)".
inline std::string told(const WireFormat& format, const WireOperation& operation, const std::string& bytes,
                        bool is_closed = false) {
  const WireAnswer answer = format.read_answer(operation, bytes, is_closed);
  if (answer.kind == WireAnswer::Kind::Incomplete) return "incomplete";
  CHECK(!(answer.is_reusable && answer.wants_other_server));
  const std::string next = answer.wants_other_server ? " (other server)" : answer.is_reusable ? "" : " (close)";
  if (answer.kind == WireAnswer::Kind::Ok) return "ok " + answer.result + next;
  return (answer.kind == WireAnswer::Kind::Failed ? "failed " : "unknown ") + answer.error + next;
}

/// Each beginning of the answer is incomplete, and unknown if the connection ends there.
inline void check_needs_all_bytes(const WireFormat& format, const WireOperation& operation, const std::string& bytes,
                                  const std::string& expected) {
  CHECK(told(format, operation, bytes) == expected);
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    CAPTURE(size);
    CHECK(told(format, operation, bytes.substr(0, size)) == "incomplete");
    CHECK(told(format, operation, bytes.substr(0, size), true).starts_with("unknown"));
  }
}

}  // namespace faultline::workloads
