// text_file.hpp: the one way in for text. It makes UTF-8 with LF of the bytes that an editor or a shell has saved.
//
// It reads UTF-8, and UTF-16 in both orders, with or without a byte order mark. CRLF and CR become LF. A byte order
// mark at the start of a line is dropped, because joined files have several. So lines and columns are those of a clean
// file.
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
  std::string message;               ///< such as "found a file that is compressed with gzip; unpack it first"
};

/// What happens to NUL and to bytes that are no UTF-8. A file that is compressed or binary is refused in both cases.
enum class StrayBytes {
  Refuse,  ///< for files that people write
  Keep,    ///< for files that quote other programs, such as logs; replacing the bytes would make different values equal
};

enum class TextEncoding : std::uint8_t { Utf8, Utf16LittleEndian, Utf16BigEndian, Binary };

/// Bytes are decoded in pieces of this size.
inline constexpr std::size_t text_piece_bytes = std::size_t{1} << 16;
/// `start` is the first piece of a file.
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

 private:
  class Buffer;
  std::unique_ptr<Buffer> buffer_;
};

}  // namespace faultline
