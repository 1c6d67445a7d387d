#include "machines/rpc/summary.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace faultline::rpc {
namespace {

bool is_whitespace_byte(char c) { return c == ' ' || (c >= '\t' && c <= '\r'); }

void cut_summary(std::string& summary) {
  if (summary.size() > longest_summary) summary.resize(longest_summary);
  if (summary.ends_with(' ')) summary.pop_back();
}

}  // namespace

std::string one_line(std::string_view text) {
  std::string line;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte > ' ' && byte <= '~') line += c;
    else if (!is_whitespace_byte(c)) line += fmt::format("\\x{:02x}", byte);
    else if (!line.empty() && line.back() != ' ') line += ' ';
  }
  if (line.ends_with(' ')) line.pop_back();
  return line;
}

bool is_text(std::string_view bytes) {
  return std::ranges::all_of(bytes,
                             [](char c) { return static_cast<unsigned char>(c) >= ' ' || is_whitespace_byte(c); });
}

std::string in_upper_case(std::string_view text) {
  std::string upper(text);
  for (char& c : upper)
    if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
  return upper;
}

void keep_start(std::string& start, std::string_view bytes) {
  start += bytes.substr(0, longest_summary - std::min(start.size(), longest_summary));
}

void append_words(std::string& summary, std::string_view text) {
  if (!summary.empty()) summary += ' ';
  summary += one_line(text);
  cut_summary(summary);
}

std::string short_name(std::string_view name) {
  constexpr std::string_view gap = " ... ";
  constexpr std::size_t head = 200, tail = 95;
  std::string line = one_line(name);
  if (line.size() <= head + gap.size() + tail) return line;
  return one_line(line.replace(head, line.size() - head - tail, gap));
}

Message request_message(std::uint64_t call, std::string_view name, std::string_view values) {
  Message message{.call = call, .name = short_name(name)};
  if (message.name.empty()) message.name = "(empty)";
  message.summary = message.name;
  append_words(message.summary, values);
  return message;
}

Message http_request_message(std::uint64_t call, std::string_view method, std::string_view target,
                             std::string_view body) {
  const std::size_t query = std::min(target.find('?'), target.size());
  Message message = request_message(call, std::string(method).append(" ").append(target.substr(0, query)), "");
  message.summary += one_line(target.substr(query, longest_summary));
  append_words(message.summary, is_text(body) ? body : "");
  return message;
}

Message response_message(std::uint64_t call, std::string_view text, bool is_error) {
  Message message{.call = call, .is_response = true, .is_error = is_error};
  append_words(message.summary, text);
  return message;
}

}  // namespace faultline::rpc
