// text_file.hpp: the one way in for text. It makes UTF-8 with LF of the bytes that an editor or a shell has saved.
//
// It reads UTF-8, and UTF-16 in both orders. CRLF and CR become LF. A byte order mark at the start of a line is
// dropped, because joined files have several. So lines and columns are those of a clean file.
#pragma once
#include <cstddef>
#include <cstdint>
#include <istream>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

namespace faultline {

/// Why bytes are no text.
struct TextProblem {
  std::size_t line = 1, column = 1;  ///< from 1; columns count characters
  std::string message;               ///< such as "found the byte 0xE9, which is not UTF-8; ..."
};

/// What happens to NUL and to bytes that are no UTF-8.
enum class StrayBytes {
  Refuse,  ///< for files that people write
  Keep,    ///< for files that quote other programs, such as logs; replacing the bytes would make different values equal
};

enum class TextEncoding : std::uint8_t { Utf8, Utf16LittleEndian, Utf16BigEndian };

/// UTF-16 begins with a byte order mark, or with two characters below U+0100. So four bytes of `start` decide.
TextEncoding encoding_of_text(std::string_view start);

/// Returns the text of these bytes. Such a text is returned as it is.
std::variant<std::string, TextProblem> decode_text(std::string_view bytes, StrayBytes = StrayBytes::Refuse);

/// The same as a stream, in constant memory. It ends where the bytes have a problem or cannot be read. So the caller
/// must ask for `problem()` at the end, and before it reports that the text is cut.
class TextStream : public std::istream {
 public:
  /// `bytes` must outlive this stream.
  explicit TextStream(std::istream& bytes, StrayBytes = StrayBytes::Refuse);
  ~TextStream() override;

  /// The problem at which the stream has ended. Nothing while there is text left before it.
  std::optional<TextProblem> problem() const;
  /// The first stray byte that was kept. It explains why a reader has found nothing in the text.
  std::optional<TextProblem> first_stray() const;

 private:
  class Buffer;
  std::unique_ptr<Buffer> buffer_;
};

}  // namespace faultline
