// text_window.hpp: the part of a stream that a reader has before it, and its place in the text.
#pragma once
#include <cstddef>
#include <iosfwd>
#include <string>
#include <string_view>

namespace faultline::history {

struct TextPlace {
  std::size_t offset = 0;            ///< in bytes
  std::size_t line = 1, column = 1;  ///< columns count characters
};

class TextWindow {
 public:
  static constexpr std::size_t max_bytes = std::size_t{64} << 20;

  explicit TextWindow(std::istream& text) : stream_(text) {}

  /// What has been read from the stream and not yet passed. Valid until the window grows.
  std::string_view rest() const { return std::string_view(buffer_).substr(begin_); }
  /// Makes rest() longer. Returns false at the end of the stream, and if rest() has max_bytes.
  bool grow();
  /// Whether grow() has failed because of max_bytes.
  bool has_overflowed() const { return has_overflowed_; }
  void pass(std::size_t bytes);
  /// The place of an offset in rest().
  TextPlace place(std::size_t offset) const;

 private:
  std::istream& stream_;
  std::string buffer_;
  std::size_t begin_ = 0;  // of rest()
  TextPlace place_;        // of rest()
  bool has_overflowed_ = false;
};

}  // namespace faultline::history
