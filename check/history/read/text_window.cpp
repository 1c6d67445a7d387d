#include "check/history/read/text_window.hpp"

#include <algorithm>
#include <istream>

namespace faultline::history {

bool TextWindow::grow() {
  if (stream_.peek() == std::istream::traits_type::eof()) return false;
  const std::size_t had = rest().size();
  has_overflowed_ = had >= max_bytes;
  if (has_overflowed_) return false;
  buffer_.erase(0, begin_);
  begin_ = 0;
  // A reader starts a cut event again. So the window grows by a factor, which keeps the time linear.
  buffer_.resize(std::clamp(4 * had, std::size_t{1} << 16, max_bytes));
  stream_.read(&buffer_[had], static_cast<std::streamsize>(buffer_.size() - had));
  buffer_.resize(had + static_cast<std::size_t>(stream_.gcount()));
  return true;
}

void TextWindow::pass(std::size_t bytes) {
  place_ = place(bytes);
  begin_ += std::min(bytes, rest().size());
}

TextPlace TextWindow::place(std::size_t offset) const {
  std::string_view before = rest().substr(0, offset);
  TextPlace place = place_;
  place.offset += before.size();
  for (std::size_t end = before.find('\n'); end != before.npos; end = before.find('\n')) {
    before.remove_prefix(end + 1);
    ++place.line;
    place.column = 1;
  }
  place.column += static_cast<std::size_t>(std::ranges::count_if(before, [](char c) { return (c & 0xc0) != 0x80; }));
  return place;
}

}  // namespace faultline::history
