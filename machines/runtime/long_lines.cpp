#include "machines/runtime/long_lines.hpp"

#include <algorithm>
#include <utility>

#include "sim/scenario/json_text.hpp"

namespace faultline {

std::optional<LongLines::Text> LongLines::join(const Text& part) {
  Text line = part;
  if (!part.goes_on) {
    if (const auto beginning = beginnings.extract(stream_of_line(part))) line.text.insert(0, beginning.mapped());
    return line;
  }
  std::string& beginning = beginnings[stream_of_line(part)];
  if (beginning.size() > json_text::max_bytes) {
    line.text = std::exchange(beginning, part.text);
    return line;
  }
  beginning += part.text;
  return std::nullopt;
}

std::string_view LongLines::before(const Text& part) const {
  const auto found = beginnings.find(stream_of_line(part));
  return found == beginnings.end() ? std::string_view() : found->second;
}

LongLines::Text LongLines::with_overlap(const Text& part) const {
  constexpr std::size_t overlap = 65536;
  const std::string_view beginning = before(part);
  Text line = part;
  line.text.insert(0, beginning.substr(beginning.size() - std::min(overlap, beginning.size())));
  return line;
}

}  // namespace faultline
