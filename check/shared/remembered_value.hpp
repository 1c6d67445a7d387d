// remembered_value.hpp: a value that a checker keeps only to name it in a violation.
#pragma once
#include "check/goals.hpp"

namespace faultline {

inline std::string show_command(const Payload& command) { return command.empty() ? "an empty command" : show(command); }

/// Keeps only the size of a large value, because all versions of a growing set would take quadratic memory.
class RememberedValue {
 public:
  RememberedValue() = default;
  explicit RememberedValue(const Payload& value) : size_(value.bytes().size()) {
    if (size_ <= max_bytes) value_ = value;
  }
  std::string text() const { return size_ <= max_bytes ? show(value_) : "<" + std::to_string(size_) + " bytes>"; }
  std::string command_text() const { return size_ <= max_bytes ? show_command(value_) : text(); }

 private:
  static constexpr std::size_t max_bytes = 256;
  Payload value_;
  std::size_t size_ = 0;
};

}  // namespace faultline
