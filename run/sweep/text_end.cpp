#include "run/sweep/text_end.hpp"

#include <algorithm>
#include <istream>

#include "sim/core/characters.hpp"

namespace faultline {
namespace {

std::string bytes_between(std::istream& in, std::uint64_t begin, std::uint64_t end) {
  std::string bytes(end - begin, '\0');
  in.seekg(static_cast<std::streamoff>(begin)).read(bytes.data(), std::ssize(bytes));
  return bytes;
}

}  // namespace

std::string TextEnd::encode(std::string_view text) const {
  std::string lines;
  for (const char c : text) {
    if (c == '\n') lines += line_break;
    else lines += c;
  }
  if (encoding == TextEncoding::Utf8) return lines;
  std::string bytes;
  for (const char16_t unit : to_utf16(lines)) {
    const char high = static_cast<char>(unit >> 8), low = static_cast<char>(unit & 0xff);
    bytes += encoding == TextEncoding::Utf16BigEndian ? std::string{high, low} : std::string{low, high};
  }
  return bytes;
}

TextEnd end_of_text(std::istream& bytes) {
  TextEnd end;
  end.size = static_cast<std::uint64_t>(std::max<std::streamoff>(bytes.seekg(0, std::ios::end).tellg(), 0));
  end.encoding = encoding_of_text(bytes_between(bytes, 0, std::min<std::uint64_t>(end.size, 4)));
  const std::string lf = end.encode("\n"), cr = end.encode("\r");
  const std::size_t unit = lf.size();
  constexpr std::uint64_t piece = 1 << 16;
  for (std::uint64_t to = end.size - end.size % unit; to > 0 && end.whole_bytes == 0;) {
    const std::uint64_t from = to - std::min(to, piece);
    const std::string part = bytes_between(bytes, from, to);
    for (std::size_t at = part.size(); at > 0 && end.whole_bytes == 0; at -= unit) {
      const std::string_view character = std::string_view(part).substr(at - unit, unit);
      if (character == lf || character == cr) end.whole_bytes = from + at;
    }
    to = from;
  }
  const std::string last =
      bytes_between(bytes, end.whole_bytes - std::min<std::uint64_t>(end.whole_bytes, 2 * unit), end.whole_bytes);
  if (last == cr + lf) end.line_break = "\r\n";
  else if (last.ends_with(cr)) end.line_break = "\r";
  bytes.clear();
  bytes.seekg(0);
  return end;
}

}  // namespace faultline
