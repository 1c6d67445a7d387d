#include "sim/core/text_file.hpp"

#include <algorithm>
#include <cstdio>
#include <streambuf>

#include "sim/core/characters.hpp"

namespace faultline {
namespace {

constexpr char32_t byte_order_mark = 0xfeff;
constexpr std::size_t text_piece_bytes = std::size_t{1} << 16;

std::string stray_byte_message(unsigned char byte) {
  char found[48] = "found a NUL byte";
  if (byte != 0) std::snprintf(found, sizeof found, "found the byte 0x%02X, which is not UTF-8", byte);
  return std::string(found) + "; the file may be compressed, binary or in another encoding, so save it as UTF-8 text";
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

TextEncoding encoding_of_text(std::string_view start) {
  if (start.starts_with("\xff\xfe")) return TextEncoding::Utf16LittleEndian;
  if (start.starts_with("\xfe\xff")) return TextEncoding::Utf16BigEndian;
  std::string zeros(start.substr(0, 4));
  for (char& byte : zeros) byte = byte == '\0' ? '0' : 'x';
  if (zeros == "x0x0" || zeros == "x0") return TextEncoding::Utf16LittleEndian;
  if (zeros == "0x0x" || zeros == "0x") return TextEncoding::Utf16BigEndian;
  return TextEncoding::Utf8;
}

class TextDecoder {
 public:
  explicit TextDecoder(StrayBytes stray) : stray_(stray) {}

  /// Appends the text of the next piece to `out`, up to the first problem. Only the last piece is not full.
  void decode(std::string_view piece, std::string& out) {
    const bool is_last = piece.size() < text_piece_bytes;
    if (!encoding_) encoding_ = encoding_of_text(piece);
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
  }

  void refuse(std::string message) { problem_ = problem_here(std::move(message)); }
  const std::optional<TextProblem>& problem() const { return problem_; }
  const std::optional<TextProblem>& first_stray() const { return first_stray_; }

 private:
  TextProblem problem_here(std::string message) const {
    return {line_ + returns_, returns_ > 0 ? 1 : column_, std::move(message)};
  }

  void take_stray(unsigned char byte, std::string& out) {
    end_lines(out);
    if (!first_stray_) first_stray_ = problem_here(stray_byte_message(byte));
    if (stray_ == StrayBytes::Refuse) {
      problem_ = first_stray_;
      return;
    }
    out += static_cast<char>(byte);
    ++column_;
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
    take_stray(bytes[0], out);
    return 1;
  }

  std::size_t take_utf16(std::string_view bytes, std::string& out) {
    if (bytes.size() < 2) {
      refuse("found half a character at the end of a UTF-16 file; the file is truncated or mixes encodings");
      return 1;
    }
    std::u16string units;
    for (std::size_t at = 0; at + 1 < bytes.size() && units.size() < 2; at += 2) {
      const unsigned char first = bytes[at], second = bytes[at + 1];
      units +=
          static_cast<char16_t>(encoding_ == TextEncoding::Utf16BigEndian ? first << 8 | second : second << 8 | first);
    }
    if (const auto character = first_character(units)) {
      put(character->code, out);
      return 2 * character->size;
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
    if (code == 0) return take_stray(0, out);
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
  std::optional<TextProblem> problem_, first_stray_;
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
  std::optional<TextProblem> first_stray() const { return decoder_.first_stray(); }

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
std::optional<TextProblem> TextStream::first_stray() const { return buffer_->first_stray(); }

}  // namespace faultline
