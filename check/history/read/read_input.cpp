// The entry points of the history reader, which decompress gzipped input.
#include "check/history/read/read_input.hpp"

#include <limits>
#include <sstream>

#include "check/history/read/inflate.hpp"

namespace faultline::history {

std::variant<Reading, std::vector<Problem>> read_history(std::istream& bytes, const std::string& file,
                                                         const Model& model, const ReadingOptions& options) {
  constexpr int gzip_id1 = 0x1f;  // RFC 1952; no text begins with this control character
  if (bytes.peek() != gzip_id1) return read_uncompressed_history(bytes, file, model, options);
  InflateStream inflated(bytes, DeflateWrapper::Gzip);
  auto reading = read_uncompressed_history(inflated, file, model, options);
  inflated.ignore(std::numeric_limits<std::streamsize>::max());  // a wrong checksum explains earlier syntax errors
  if (inflated.error().empty()) return reading;
  return std::vector<Problem>{{file, 0, 0, "", "is a damaged gzip file: " + inflated.error()}};
}

std::variant<History, std::vector<Problem>> read_history(std::string_view text, const std::string& file, Format format,
                                                         const Model& model, std::optional<Fail> fail) {
  std::istringstream bytes{std::string(text)};
  auto read = read_history(bytes, file, model, {.format = format, .fail = fail});
  if (auto* reading = std::get_if<Reading>(&read)) return std::move(reading->history);
  return std::get<1>(std::move(read));
}

}  // namespace faultline::history
