// judged_position.hpp: the position in the trace from which a violation that is reported now is certain.
#pragma once
#include <cstdint>
#include <optional>
#include <utility>

namespace faultline {

/// While it lives, the checkers of this thread know no event after this position of the trace.
class JudgedPosition {
 public:
  explicit JudgedPosition(std::optional<std::uint64_t> record) : outer_(std::exchange(position, record)) {}
  ~JudgedPosition() { position = outer_; }
  JudgedPosition(const JudgedPosition&) = delete;
  JudgedPosition& operator=(const JudgedPosition&) = delete;

  static std::optional<std::uint64_t> current() { return position; }

 private:
  static inline thread_local std::optional<std::uint64_t> position;
  std::optional<std::uint64_t> outer_;
};

}  // namespace faultline
