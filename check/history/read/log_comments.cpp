#include "check/history/read/log_comments.hpp"

#include <algorithm>

namespace faultline::history {

std::size_t LogComments::find_start(const std::string& line, std::size_t from) {
  if (line.find("/*", from) == line.npos) return line.npos;
  const std::size_t first = line.find_first_not_of(" \t");
  bool is_in_text = false;
  for (std::size_t at = from; at + 1 < line.size(); ++at) {
    if (is_in_text && line[at] == '\\') ++at;
    else if (line[at] == '"') is_in_text = !is_in_text;
    const bool begins_word = at == 0 || line[at - 1] == ' ' || line[at - 1] == '\t';
    if (is_in_text || !begins_word || line.compare(at, 2, "/*") != 0) continue;
    if (at == first || line.find("*/", at + 2) != line.npos) return at;
    has_stray_start_ = true;
    break;
  }
  return line.npos;
}

void LogComments::blank_out(std::string& line) {
  opened_at_.reset();
  for (std::size_t at = 0; at < line.size();) {
    const std::size_t begin = is_open_ ? at : find_start(line, at);
    if (begin == line.npos) break;
    const std::size_t end = line.find("*/", is_open_ ? begin : begin + 2);
    if (!is_open_ && end == line.npos) opened_at_ = begin;
    is_open_ = end == line.npos;
    at = is_open_ ? line.size() : end + 2;
    std::fill_n(line.data() + begin, at - begin, ' ');
  }
  const std::string_view rest =
      std::string_view(line).substr(0, has_stray_start_ ? line.find_last_not_of(" \t") + 1 : 0);
  has_stray_end_ = rest == "*/" || rest.ends_with(" */") || rest.ends_with("\t*/");
}

}  // namespace faultline::history
