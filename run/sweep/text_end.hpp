// text_end.hpp: how a file of text ends. With that, a line can be appended in the form in which an editor has saved it.
#pragma once
#include <cstdint>
#include <iosfwd>
#include <string>
#include <string_view>

#include "sim/core/text_file.hpp"

namespace faultline {

struct TextEnd {
  TextEncoding encoding = TextEncoding::Utf8;
  std::string line_break = "\n";  ///< the last one: LF, CRLF or CR
  std::uint64_t whole_bytes = 0;  ///< up to the end of the last line break
  std::uint64_t size = 0;         ///< in bytes

  /// Returns the bytes that the file needs for a text in UTF-8 with LF.
  std::string encode(std::string_view text) const;
};

/// The stream must be able to seek, and is at its beginning afterwards.
TextEnd end_of_text(std::istream& bytes);

}  // namespace faultline
