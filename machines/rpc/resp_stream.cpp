#include "machines/rpc/resp_stream.hpp"

#include <charconv>

#include "machines/rpc/frames.hpp"
#include "machines/rpc/summary.hpp"

namespace faultline::rpc {
namespace {

/// Removes what follows a backslash inside double quotes, and returns the byte that it denotes.
char take_inline_escape(std::string_view& line) {
  unsigned char byte = 0;
  const bool may_be_hex = line.size() >= 3 && line.front() == 'x';
  if (may_be_hex && std::from_chars(&line[1], &line[1] + 2, byte, 16).ptr == &line[1] + 2) {
    line.remove_prefix(3);
    return static_cast<char>(byte);
  }
  const char letter = take_bytes(line, 1).front();
  const std::size_t known = std::string_view("nrtba").find(letter);
  return known == std::string_view::npos ? letter : "\n\r\t\b\a"[known];
}

/// Splits a line as sdssplitargs() of Redis does.
workloads::RespReply inline_command(std::string_view line) {
  using workloads::RespReply;
  RespReply command{RespReply::Kind::List};
  bool is_in_word = false;
  char quote = 0;
  while (!line.empty()) {
    const char c = take_bytes(line, 1).front();
    const bool is_blank = quote == 0 && (c == ' ' || (c >= '\t' && c <= '\r'));
    if (!is_blank && !is_in_word) command.items.push_back({RespReply::Kind::Text});
    is_in_word = !is_blank;
    if (is_blank) continue;
    std::string& word = command.items.back().text;
    if (quote == 0 && (c == '"' || c == '\'')) quote = c;
    else if (quote != 0 && c == quote) quote = 0;
    else if (c == '\\' && quote == '"' && !line.empty()) word += take_inline_escape(line);
    else if (c == '\\' && quote == '\'' && line.starts_with('\'')) word += take_bytes(line, 1);
    else word += c;
  }
  return command;
}

bool is_one_of_types(char type, std::string_view types) { return types.contains(type); }

}  // namespace

std::optional<workloads::RespReply> RespStream::take(std::string_view& bytes) {
  while (!bytes.empty() && !is_stopped_) {
    bool has_ended = false;
    if (bulk_missing_ > 0) {
      has_ended = take_bulk(bytes);
    } else if (take_line(bytes)) {
      const std::string line = std::exchange(line_, {});
      if (is_client_ && open_.empty() && !line.starts_with('*')) return inline_command(line);
      has_ended = begin_value(line);
    }
    if (!has_ended || !end_value()) continue;
    workloads::RespReplies parsed = workloads::parse_resp_replies(std::exchange(abridged_, {}), 1);
    if (!parsed.complete.empty()) return std::move(parsed.complete.front());
    stop();
  }
  return {};
}

bool RespStream::take_line(std::string_view& bytes) {
  line_ += take_bytes(bytes, std::min(bytes.find('\n'), longest_unit) + 1);
  if (line_.size() > longest_unit) stop();
  return !is_stopped_ && line_.ends_with('\n');
}

bool RespStream::take_bulk(std::string_view& bytes) {
  constexpr std::uint64_t crlf = 2;
  const std::string_view part = take_bytes(bytes, bulk_missing_);
  keep_start(bulk_, part.substr(0, std::max(bulk_missing_, crlf) - crlf));
  bulk_missing_ -= part.size();
  if (bulk_missing_ > 0) return false;
  if (has_room()) abridged_ += bulk_type_ + std::to_string(bulk_.size()) + "\r\n" + bulk_ + "\r\n";
  bulk_.clear();
  return true;
}

bool RespStream::begin_value(std::string_view line) {
  constexpr std::size_t most_depth = 16;
  const char type = line.front();
  const bool is_line = line.ends_with("\r\n");
  if (is_line && (is_one_of_types(type, "+-:_#,(") || line == "$-1\r\n" || line == "*-1\r\n")) {
    if (has_room()) abridged_ += line;
    return true;
  }
  std::uint32_t size = 0;
  const auto [end, error] = std::from_chars(line.data() + 1, line.data() + line.size(), size);
  const bool has_size = is_line && error == std::errc() && end == &line[line.size() - 2];
  if (!has_size || !is_one_of_types(type, "$!=*~%>|") || open_.size() == most_depth) {
    stop();
    return false;
  }
  if (is_one_of_types(type, "$!=")) {
    bulk_type_ = type;
    bulk_missing_ = std::uint64_t{size} + 2;
    return false;
  }
  const bool is_value = !is_one_of_types(type, ">|");
  const std::uint64_t items = std::uint64_t{size} * (is_one_of_types(type, "%|") ? 2 : 1);
  // The header counts as one more item that ends at once, so that an empty aggregate needs no special case.
  open_.push_back({.missing = items + 1, .is_kept = is_value && has_room(), .is_value = is_value});
  if (open_.back().is_kept) abridged_ += "*?\r\n";
  return true;
}

bool RespStream::end_value() {
  while (!open_.empty()) {
    if (--open_.back().missing > 0) return false;
    const Aggregate ended = open_.back();
    open_.pop_back();
    if (ended.is_kept) abridged_ += ".\r\n";
    if (!ended.is_value) return false;
  }
  return true;
}

bool RespStream::has_room() const {
  constexpr std::size_t longest_copy = 8 * longest_summary;  // the syntax takes more bytes than short items do
  return abridged_.size() < longest_copy && (open_.empty() || open_.back().is_kept);
}

}  // namespace faultline::rpc
