#include "machines/rpc/resp_reply.hpp"

#include <algorithm>
#include <optional>

#include "sim/scenario/machines/request_text.hpp"

namespace faultline::workloads {
namespace {

/// Removes the plus sign and leading zeros that RESP allows in an integer. Nothing if the text is no integer.
std::optional<std::string> canonical_resp_integer(std::string_view text) {
  const bool is_negative = text.starts_with('-');
  if (is_negative || text.starts_with('+')) text.remove_prefix(1);
  if (text.empty() || text.find_first_not_of("0123456789") != text.npos) return {};
  text.remove_prefix(std::min(text.find_first_not_of('0'), text.size() - 1));
  return std::string(is_negative && text != "0" ? "-" : "").append(text);
}

class RespParser {
 public:
  explicit RespParser(std::string_view bytes) : rest_(bytes) {}

  bool is_malformed() const { return is_malformed_; }
  bool has_more() const { return !rest_.empty(); }

  /// Skips pushes, which occur only between replies, and attributes, which may precede a push or a reply. Returns false
  /// if one of them is malformed or incomplete.
  bool skip_pushes() {
    while (rest_.starts_with('>') || rest_.starts_with('|')) {
      const char type = rest_.front();
      const auto size = take_line();
      if (!size || !sized_value(type, *size, 0)) return false;
    }
    return true;
  }

  /// Nothing if the reply is malformed or not complete.
  std::optional<RespReply> reply(std::size_t depth) {
    constexpr std::string_view types = "+-:$*_#,(!=%~|";
    if (rest_.empty()) return {};
    const char type = rest_.front();
    if (!types.contains(type) || depth > most_depth || ++replies_ > most_replies) return malformed();
    const auto line = take_line();
    if (!line) return {};

    if (type == '+') return RespReply{RespReply::Kind::Text, *line};
    if (type == '-') return RespReply{RespReply::Kind::Error, *line};
    if (type == '_') return line->empty() ? RespReply{} : malformed();
    if (type == '#' && line != "t" && line != "f") return malformed();
    if (type == '#') return RespReply{RespReply::Kind::Text, line == "t" ? "1" : "0"};
    if (type == ':' || type == ',' || type == '(') {
      const std::string number = canonical_resp_integer(*line).value_or(*line);
      if (type == ':' && !request_text::is_whole_number(number)) return malformed();
      return RespReply{RespReply::Kind::Text, number};
    }
    if (line == "-1" && (type == '$' || type == '*')) return RespReply{};
    if (line == "?" && type == '$') return streamed_string();
    if (line == "?" && (type == '*' || type == '~' || type == '%')) return streamed_list(type, depth);
    if (type == '|') return sized_value(type, *line, depth) ? reply(depth + 1) : std::nullopt;  // attributes
    return sized_value(type, *line, depth);
  }

 private:
  static constexpr std::size_t most_depth = 16, most_replies = 1'000'000;

  /// Consumes a line, and returns it without its type byte. Nothing if it is incomplete.
  std::optional<std::string> take_line() {
    const std::size_t end = rest_.find("\r\n");
    if (end == std::string_view::npos) return {};
    std::string line(rest_.substr(1, end - 1));
    rest_.remove_prefix(end + 2);
    return line;
  }

  /// Reads the string or aggregate whose length is in `line`.
  std::optional<RespReply> sized_value(char type, const std::string& line, std::size_t depth) {
    if (!request_text::is_whole_number(line) || line.front() == '-') return malformed();
    const std::uint64_t size = std::stoull(line);
    if (type == '$' || type == '!' || type == '=') return bulk(type, size);
    return list(type == '%' || type == '|' ? 2 * size : size, depth);
  }

  std::optional<RespReply> streamed_string() {
    RespReply out{RespReply::Kind::Text};
    while (rest_.starts_with(';')) {
      const auto size = take_line();
      if (size == "0") return out;
      const auto chunk = size ? sized_value('$', *size, 0) : std::nullopt;
      if (!chunk) return {};
      out.text += chunk->text;
    }
    return rest_.empty() ? std::nullopt : malformed();
  }

  std::optional<RespReply> streamed_list(char type, std::size_t depth) {
    RespReply out{RespReply::Kind::List};
    while (!rest_.starts_with('.')) {
      auto item = reply(depth + 1);
      if (!item) return {};
      out.items.push_back(std::move(*item));
    }
    const auto end = take_line();
    if (!end) return {};
    if (!end->empty() || (type == '%' && out.items.size() % 2 != 0)) return malformed();
    return out;
  }

  std::optional<RespReply> malformed() {
    is_malformed_ = true;
    return {};
  }

  std::optional<RespReply> bulk(char type, std::uint64_t size) {
    if (rest_.size() < size + 2) return {};
    const std::size_t prefix = type == '=' ? 4 : 0;  // such as "txt:"
    if (size < prefix || rest_.substr(size, 2) != "\r\n") return malformed();
    std::string text(rest_.substr(prefix, size - prefix));
    rest_.remove_prefix(size + 2);
    return RespReply{type == '!' ? RespReply::Kind::Error : RespReply::Kind::Text, std::move(text)};
  }

  std::optional<RespReply> list(std::uint64_t size, std::size_t depth) {
    RespReply out{RespReply::Kind::List};
    while (out.items.size() < size) {
      auto item = reply(depth + 1);
      if (!item) return {};
      out.items.push_back(std::move(*item));
    }
    return out;
  }

  std::string_view rest_;
  std::size_t replies_ = 0;
  bool is_malformed_ = false;
};

}  // namespace

RespReplies parse_resp_replies(std::string_view bytes, std::size_t count) {
  RespParser parser(bytes);
  RespReplies out;
  while (out.complete.size() < count && parser.has_more()) {
    auto reply = parser.skip_pushes() ? parser.reply(0) : std::nullopt;
    if (!reply) return {std::move(out.complete), parser.is_malformed(), true};
    out.complete.push_back(std::move(*reply));
  }
  out.has_more = !parser.skip_pushes() || parser.has_more();
  return out;
}

std::string encode_resp_command(const std::vector<std::string>& words) {
  std::string bytes = '*' + std::to_string(words.size()) + "\r\n";
  for (const std::string& word : words) bytes += '$' + std::to_string(word.size()) + "\r\n" + word + "\r\n";
  return bytes;
}

}  // namespace faultline::workloads
