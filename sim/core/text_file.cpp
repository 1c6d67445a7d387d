#include "sim/core/text_file.hpp"

#include <algorithm>
#include <cstdio>
#include <streambuf>

#include "sim/core/characters.hpp"

namespace faultline {
namespace {

using namespace std::string_view_literals;

constexpr char32_t byte_order_mark = 0xfeff;

/// Says what the file is, if its first bytes show that it is no text that we read. Empty otherwise.
std::string_view foreign_format(std::string_view start) {
  constexpr struct {
    std::string_view signature, what;
  } formats[] = {
      {"\x1f\x8b", "a file that is compressed with gzip; unpack it first"},
      {"\x28\xb5\x2f\xfd", "a file that is compressed with zstd; unpack it first"},
      {"\xfd\x37zXZ", "a file that is compressed with xz; unpack it first"},
      {"\x04\x22\x4d\x18", "a file that is compressed with lz4; unpack it first"},
      {"PK\x03\x04", "a zip archive, or an office document; unpack it, or save it as plain text"},
      {"\xd0\xcf\x11\xe0", "an office document; save it as plain text"},
      {"{\\rtf", "rich text (RTF); save it as plain text"},
      {"%PDF-", "a PDF file, where plain text is expected"},
      {"\177ELF", "a program, where text is expected"},
      {"\0asm"sv, "a WebAssembly program, where text is expected"},
      {"\xff\xfe\0\0"sv, "text in UTF-32; save the file as UTF-8"},
      {"\0\0\xfe\xff"sv, "text in UTF-32; save the file as UTF-8"},
  };
  for (const auto& format : formats)
    if (start.starts_with(format.signature)) return format.what;
  if (start.starts_with("BZh") && start.find("1AY&SY") == 4)
    return "a file that is compressed with bzip2; unpack it first";
  if (start.size() > 262 && start.substr(257, 5) == "ustar" && start[99] == '\0')
    return "a tar archive; unpack it first";
  return {};
}

bool is_plain_ascii(char c) { return (c >= ' ' && c <= '~') || c == '\n' || c == '\r' || c == '\t'; }

/// Does the line begin with eight characters that show another encoding? Two shells that append to one
/// log make such a file, and the lines of one of them would be skipped as noise.
bool changes_encoding(std::string_view line, TextEncoding encoding) {
  for (const std::string_view mark : {"\xef\xbb\xbf", "\xff\xfe", "\xfe\xff"})
    if (line.starts_with(mark)) line.remove_prefix(mark.size());
  constexpr std::size_t enough = 16;
  const auto has_pairs = [&](bool is_first_plain, bool is_second_plain) {
    for (std::size_t i = 0; i < enough; ++i)
      if ((i % 2 == 0 ? is_first_plain : is_second_plain) ? !is_plain_ascii(line[i]) : line[i] != '\0') return false;
    return true;
  };
  return line.size() >= enough && ((encoding != TextEncoding::Utf8 && has_pairs(true, true)) ||
                                   (encoding != TextEncoding::Utf16LittleEndian && has_pairs(true, false)) ||
                                   (encoding != TextEncoding::Utf16BigEndian && has_pairs(false, true)));
}

}  // namespace

/// Without a byte order mark, UTF-16 shows by its characters of ASCII: every second byte of them is NUL.
TextEncoding encoding_of_text(std::string_view start) {
  if (start.starts_with("\xff\xfe")) return TextEncoding::Utf16LittleEndian;
  if (start.starts_with("\xfe\xff")) return TextEncoding::Utf16BigEndian;
  std::size_t little = 0, big = 0;
  for (std::size_t i = 0; i + 1 < start.size(); i += 2) {
    little += is_plain_ascii(start[i]) && start[i + 1] == '\0';
    big += start[i] == '\0' && is_plain_ascii(start[i + 1]);
  }
  if (little > big && 4 * little > start.size()) return TextEncoding::Utf16LittleEndian;
  if (big > little && 4 * big > start.size()) return TextEncoding::Utf16BigEndian;
  // A log may have colours, and a block of NUL from a crash. It does not have many of the other control characters.
  const auto controls = static_cast<std::size_t>(
      std::ranges::count_if(start, [](char c) { return (c > 0 && c < '\a') || (c > '\r' && c < '\x1b'); }));
  const bool is_binary = start.contains('\0') && controls > 2 && 50 * controls > start.size();
  return is_binary ? TextEncoding::Binary : TextEncoding::Utf8;
}

class TextDecoder {
 public:
  explicit TextDecoder(StrayBytes stray) : stray_(stray) {}

  /// Appends the text of the next piece to `out`, up to the first problem. Only the last piece is not full.
  void decode(std::string_view piece, std::string& out) {
    const bool is_last = piece.size() < text_piece_bytes;
    const bool is_first = !encoding_;
    if (is_first) begin(piece);
    rest_ += piece;
    std::string_view bytes = rest_;
    constexpr std::size_t lookahead = 32;  // enough for a character, and for changes_encoding()
    while (!problem_ && bytes.size() >= (is_last ? 1 : lookahead)) {
      if ((column_ == 1 || returns_ > 0) && changes_encoding(bytes, *encoding_))
        refuse("found a file that mixes several encodings, such as UTF-8 and UTF-16; save all of it as UTF-8");
      else bytes.remove_prefix(encoding_ == TextEncoding::Utf8 ? take_utf8(bytes, out) : take_utf16(bytes, out));
    }
    rest_.erase(0, rest_.size() - bytes.size());
    if (is_last || problem_) end_lines(out);
    if (!is_first) return;
    if (const std::string_view what = foreign_format(out); !what.empty()) {  // after a byte order mark
      problem_ = {1, 1, "found " + std::string(what)};
      out.clear();
    }
  }

  void refuse(std::string message) { problem_ = {line_ + returns_, returns_ > 0 ? 1 : column_, std::move(message)}; }
  const std::optional<TextProblem>& problem() const { return problem_; }

 private:
  void begin(std::string_view start) {
    encoding_ = encoding_of_text(start);
    if (const std::string_view what = foreign_format(start); !what.empty()) refuse("found " + std::string(what));
    else if (encoding_ == TextEncoding::Binary) refuse("found a binary file, where text is expected");
  }

  /// Decodes some bytes from the start, and returns their number.
  std::size_t take_utf8(std::string_view bytes, std::string& out) {
    const auto end = std::ranges::find_if(bytes, [](char c) { return c < ' ' || c > '~'; });
    if (const auto plain = static_cast<std::size_t>(end - bytes.begin()); plain > 0) {
      end_lines(out);
      out += bytes.substr(0, plain);
      column_ += plain;
      return plain;
    }
    if (const auto character = first_character(bytes)) {
      put(character->code, out);
      return character->size;
    }
    end_lines(out);
    if (stray_ == StrayBytes::Keep) {
      out += bytes[0];
      ++column_;
    } else {
      char byte[8];
      std::snprintf(byte, sizeof byte, "0x%02X", static_cast<unsigned char>(bytes[0]));
      refuse("found the byte " + std::string(byte) +
             ", which is not UTF-8, but may be Latin-1 or Windows-1252; save the file as UTF-8");
    }
    return 1;
  }

  std::size_t take_utf16(std::string_view bytes, std::string& out) {
    const auto unit = [&](std::size_t at) {
      const char32_t first = static_cast<unsigned char>(bytes[at]), second = static_cast<unsigned char>(bytes[at + 1]);
      return encoding_ == TextEncoding::Utf16BigEndian ? first << 8 | second : second << 8 | first;
    };
    if (bytes.size() < 2) {
      refuse("found half a character at the end of a UTF-16 file; the file is truncated or mixes encodings");
      return 1;
    }
    if (unit(0) < 0xd800 || unit(0) >= 0xe000) {
      put(unit(0), out);
      return 2;
    }
    if (unit(0) < 0xdc00 && bytes.size() >= 4 && unit(2) >= 0xdc00 && unit(2) < 0xe000) {
      put(0x10000 + ((unit(0) - 0xd800) << 10) + (unit(2) - 0xdc00), out);
      return 4;
    }
    refuse("found one half of a surrogate pair in UTF-16, which is not a character");
    return 2;
  }

  void put(char32_t code, std::string& out) {
    if (code == '\r') {
      ++returns_;
      return;
    }
    if (code == '\n') returns_ = 1;  // also CR CR LF, which a second conversion to CRLF makes, is one end of a line
    end_lines(out);
    if (code == '\n' || (code == byte_order_mark && column_ == 1)) return;
    if (code == 0 && stray_ == StrayBytes::Refuse) return refuse("found a NUL byte, which is not valid in text");
    append_character(out, code);
    ++column_;
  }

  void end_lines(std::string& out) {
    if (returns_ == 0) return;
    out.append(returns_, '\n');
    line_ += returns_;
    column_ = 1;
    returns_ = 0;
  }

  StrayBytes stray_;
  std::optional<TextEncoding> encoding_;
  std::string rest_;         // the bytes at the end of a piece, which are decoded with the next one
  std::size_t returns_ = 0;  // CRs of which it is not yet known whether LF follows
  std::size_t line_ = 1, column_ = 1;
  std::optional<TextProblem> problem_;
};

std::variant<std::string, TextProblem> decode_text(std::string_view bytes, StrayBytes stray) {
  TextDecoder decoder(stray);
  std::string text;
  text.reserve(bytes.size());
  for (std::size_t at = 0; at <= bytes.size(); at += text_piece_bytes) {
    decoder.decode(bytes.substr(at, text_piece_bytes), text);
    if (decoder.problem()) return *decoder.problem();
  }
  return text;
}

class TextStream::Buffer : public std::streambuf {
 public:
  Buffer(std::istream& bytes, StrayBytes stray) : bytes_(bytes), decoder_(stray) {}

  std::optional<TextProblem> problem() const { return gptr() == egptr() ? decoder_.problem() : std::nullopt; }

 private:
  int_type underflow() override {
    text_.clear();
    while (text_.empty() && !has_ended_ && !decoder_.problem()) {
      piece_.resize(text_piece_bytes);
      bytes_.read(piece_.data(), static_cast<std::streamsize>(piece_.size()));
      piece_.resize(static_cast<std::size_t>(bytes_.gcount()));
      has_ended_ = piece_.size() < text_piece_bytes;
      decoder_.decode(piece_, text_);
      if (bytes_.bad()) decoder_.refuse("the rest of the file cannot be read");
    }
    setg(text_.data(), text_.data(), text_.data() + text_.size());
    return text_.empty() ? traits_type::eof() : traits_type::to_int_type(text_.front());
  }

  std::istream& bytes_;
  TextDecoder decoder_;
  std::string piece_, text_;
  bool has_ended_ = false;
};

TextStream::TextStream(std::istream& bytes, StrayBytes stray)
    : std::istream(nullptr),
      buffer_(std::make_unique<Buffer>(bytes, stray)) {
  rdbuf(buffer_.get());
  exceptions(badbit);  // or else lack of memory would look like the end of the text
}

TextStream::~TextStream() = default;

std::optional<TextProblem> TextStream::problem() const { return buffer_->problem(); }

}  // namespace faultline
