// safe_stream.hpp: a stream through which no text can give orders to a terminal.
#pragma once
#include <ostream>
#include <string>
#include <string_view>

namespace faultline {

/// Passes the terminal_text() of what is written on to another stream. It holds back only an unfinished character.
class SafeStream final : private std::streambuf, public std::ostream {
 public:
  explicit SafeStream(std::ostream& target) : std::ostream(this), target_(target) {}

  /// The byte after this text is passed on as it is, if both are written in one piece. The text is random, so that no
  /// input can contain it.
  static const std::string& pass();

 private:
  std::streamsize xsputn(const char* bytes, std::streamsize count) override;
  std::streambuf::int_type overflow(std::streambuf::int_type byte) override;
  int sync() override;
  void pass_on(std::string_view text);

  std::ostream& target_;
  std::string unfinished_;
};

}  // namespace faultline
