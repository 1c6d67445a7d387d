// json_nesting.hpp: finds the end of a JSON value in a stream of bytes.
#pragma once
#include <cstddef>

namespace faultline {

/// Follows a text of JSON byte by byte. It does not check the syntax.
class JsonNesting {
 public:
  void see(char byte) {
    if (is_after_backslash_) is_after_backslash_ = false;
    else if (byte == '"') is_in_string_ = !is_in_string_;
    else if (is_in_string_) is_after_backslash_ = byte == '\\';
    else if (byte == '{' || byte == '[') ++depth_;
    else if ((byte == '}' || byte == ']') && depth_ > 0) --depth_;
  }
  bool is_in_string() const { return is_in_string_; }
  bool is_after_backslash() const { return is_after_backslash_; }
  /// The number of lists and objects that are open.
  std::size_t depth() const { return depth_; }

 private:
  std::size_t depth_ = 0;
  bool is_in_string_ = false, is_after_backslash_ = false;
};

}  // namespace faultline
