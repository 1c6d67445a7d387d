#include "run/console/safe_stream.hpp"

#include <algorithm>
#include <random>
#include <utility>

#include "sim/core/safe_text.hpp"

namespace faultline {

const std::string& SafeStream::pass() {
  static const std::string secret = [] {
    std::random_device random;
    return "\033" + std::to_string(random()) + std::to_string(random());
  }();
  return secret;
}

void SafeStream::pass_on(std::string_view text) {
  for (auto at = text.find(pass()); at != text.npos; at = text.find(pass())) {
    target_ << terminal_text(text.substr(0, at)) << text.substr(at + pass().size(), 1);
    text.remove_prefix(std::min(at + pass().size() + 1, text.size()));
  }
  target_ << terminal_text(text);
}

std::streamsize SafeStream::xsputn(const char* bytes, std::streamsize count) {
  const std::string_view text(bytes, static_cast<std::size_t>(count));
  const auto is_plain = [](unsigned char c) { return (c >= ' ' && c <= '~') || c == '\n'; };
  if (unfinished_.empty() && std::ranges::all_of(text, is_plain)) {
    target_.write(bytes, count);
  } else {
    const std::string all = unfinished_.append(text);
    const std::size_t whole = all.size() - unfinished_character(all);
    pass_on(std::string_view(all).substr(0, whole));
    unfinished_ = all.substr(whole);
  }
  return target_ ? count : 0;
}

std::streambuf::int_type SafeStream::overflow(std::streambuf::int_type byte) {
  using Traits = std::char_traits<char>;
  if (byte == Traits::eof()) return 0;
  const char c = Traits::to_char_type(byte);
  return xsputn(&c, 1) == 1 ? byte : Traits::eof();
}

int SafeStream::sync() {
  if (!unfinished_.empty()) pass_on(std::exchange(unfinished_, {}));
  return target_.flush() ? 0 : -1;
}

}  // namespace faultline
