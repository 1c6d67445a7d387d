#include <algorithm>

#include "sim/core/characters.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::json_text {
namespace {

constexpr std::size_t max_troubles = 20;

bool digit(char c) { return c >= '0' && c <= '9'; }
bool letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }

/// Recursive descent; a function returns false when it has reported an error of the grammar.
class Parser {
 public:
  Parser(std::string_view text, std::vector<Trouble>& repeated) : text_(text), repeated_(repeated) {}

  std::variant<Document, std::vector<Trouble>> run() {
    // Every node but the root follows one of these. A growing vector would leave as much memory behind as it uses.
    std::size_t most = 1;
    for (const char c : text_) most += c == ',' || c == ':' || c == '[' || c == '{' ? 1 : 0;
    nodes_.reserve(std::min(most, max_nodes));
    if (text_.starts_with("\xef\xbb\xbf")) at_ = 3;
    space();
    if (value(0, 0)) {
      space();
      if (at_ != text_.size()) {
        innermost_ = 0;
        fail("found " + here() + " after the end of the document; a file holds one JSON value");
      }
    }
    if (!troubles_.empty()) return std::move(troubles_);
    return Document(text_, std::move(nodes_));
  }

 private:
  bool value(std::uint32_t parent, std::size_t depth) {
    innermost_ = parent;
    if (nodes_.size() >= max_nodes) return fail("the file holds more than 1,000,000 values and keys");
    const auto index = static_cast<std::uint32_t>(nodes_.size());
    const auto type = type_here();
    if (!type) return false;
    nodes_.push_back({static_cast<std::uint32_t>(at_), 0, parent, 0, *type});
    bool good = true;
    switch (*type) {
      case JsonType::Object:
        good = depth < max_depth ? object(index, depth) : too_deep();
        break;
      case JsonType::Array:
        good = depth < max_depth ? array(index, depth) : too_deep();
        break;
      case JsonType::String:
        good = string();
        break;
      case JsonType::Number:
        good = number();
        break;
      default:
        at_ += text_[at_] == 'f' ? 5 : 4;
    }
    close(index);
    innermost_ = parent;
    return good;
  }

  void close(std::uint32_t index) {
    nodes_[index].end = static_cast<std::uint32_t>(at_);
    nodes_[index].next = static_cast<std::uint32_t>(nodes_.size());
  }

  std::optional<JsonType> type_here() {
    const char c = peek();
    if (c == '{') return JsonType::Object;
    if (c == '[') return JsonType::Array;
    if (c == '"') return JsonType::String;
    if (c == '-' || digit(c)) return JsonType::Number;
    std::size_t end = at_;
    while (end < text_.size() && letter(text_[end])) ++end;
    const std::string_view word = text_.substr(at_, end - at_);
    if (word == "true" || word == "false") return JsonType::Boolean;
    if (word == "null") return JsonType::Null;
    fail("found " + here() +
         " where a value is expected: a string in double quotes, a number, true, false, "
         "a list [...] or an object {...}");
    return {};
  }

  bool object(std::uint32_t index, std::size_t depth) {
    ++at_;
    while (true) {
      space();
      innermost_ = index;
      if (peek() == '}') break;
      if (peek() != '"')
        return fail("found " + here() + " where a key is expected, which is a string in double quotes");
      const auto key = static_cast<std::uint32_t>(nodes_.size());
      nodes_.push_back({static_cast<std::uint32_t>(at_), 0, index, 0, JsonType::String});
      if (!string()) return false;
      close(key);
      space();
      if (peek() != ':')
        return fail_after_string("found " + here() + " where a colon is expected, between a key and its value");
      ++at_;
      space();
      if (!value(index, depth + 1) || !check_end_of_number()) return false;
      space();
      if (peek() == '}') break;
      if (peek() != ',')
        return fail_after_string("found " + here() + " where a comma or the closing } of the object is expected");
      ++at_;
    }
    ++at_;
    close(index);
    note_repeated_keys(index);
    return true;
  }

  bool array(std::uint32_t index, std::size_t depth) {
    ++at_;
    while (true) {
      space();
      innermost_ = index;
      if (peek() == ']') break;
      if (!value(index, depth + 1)) return false;
      space();
      if (peek() == ']') break;
      if (peek() != ',')
        return fail_after_string("found " + here() + " where a comma or the closing ] of the list is expected");
      ++at_;
    }
    ++at_;
    return true;
  }

  bool string() {
    const std::size_t start = at_++;
    for (; at_ < text_.size() && text_[at_] != '"'; ++at_) {
      if (static_cast<unsigned char>(text_[at_]) < 0x20)
        return fail_after_string("found " + here() +
                                 " inside a string; is its closing quote missing? (write \\n for a new line)");
      if (text_[at_] == '\\' && !escape()) return false;
    }
    if (at_ == text_.size()) {
      if (find_curly_quote()) return fail_after_string("");
      at_ = start;
      return fail("found a string whose closing quote is missing");
    }
    ++at_;
    return true;
  }

  /// Leaves at_ on the last character of the escape.
  bool escape() {
    const char c = at_ + 1 < text_.size() ? text_[at_ + 1] : ' ';
    if (c == 'u') {
      const auto character = escaped_character(text_.substr(at_));
      if (!character) return fail("found \\u without four hexadecimal digits");
      if (character->code == 0) return fail("found \\u0000 in a string; NUL is not allowed");
      if (is_surrogate(character->code)) return fail("found one half of a surrogate pair, which is not a character");
      at_ += character->size - 1;
      return true;
    }
    if (std::string_view("\"\\/bfnrt").find(c) == std::string_view::npos)
      return fail(
          "found a backslash that starts no escape; expected one of \\\" \\\\ \\/ \\b \\f \\n \\r \\t and \\u0041");
    ++at_;
    return true;
  }

  bool number() {
    const std::size_t start = at_;
    const auto digits = [&] {
      const std::size_t from = at_;
      while (digit(peek())) ++at_;
      return at_ > from;
    };
    if (peek() == '-') ++at_;
    const std::size_t whole = at_;
    bool good = digits() && !(text_[whole] == '0' && at_ - whole > 1);
    if (good && peek() == '.') {
      ++at_;
      good = digits();
    }
    if (good && (peek() | 32) == 'e') {
      ++at_;
      if (peek() == '+' || peek() == '-') ++at_;
      good = digits();
    }
    if (good && !letter(peek()) && peek() != '.') return true;
    const bool is_grouped = good && (peek() == '.' || peek() == '_') && digit(peek(1));
    at_ = start;
    if (is_grouped) return refuse_separators();
    return fail("found " + here() +
                ", which is not a JSON number; put it in double quotes if it has a unit, such as "
                "\"5ms\"");
  }

  /// Refuses a number such as 0,5 or 1 000 as the value of a key. In a list, 0,5 is two numbers.
  bool check_end_of_number() {
    const Node& last = nodes_.back();
    const bool is_separator = peek() == ',' || peek() == ' ' || peek() == '\'';
    if (last.type != JsonType::Number || last.end != at_ || !is_separator || !digit(peek(1))) return true;
    at_ = last.begin;
    return refuse_separators();
  }

  bool refuse_separators() {
    const std::string_view rest = text_.substr(at_, 30),
                           all = rest.substr(0, rest.find_first_not_of("-0123456789.,_' "));
    return fail("found " + std::string(all.substr(0, all.find_last_of("0123456789") + 1)) +
                ", which is not a JSON number; write a decimal point, as in 0.5, and no thousands separator");
  }

  void note_repeated_keys(std::uint32_t index) {
    std::vector<std::pair<std::string, std::size_t>> keys;
    const Value object{text_, nodes_, index};
    for (Value member : object.children()) keys.emplace_back(member.name(), member.key().begin());
    std::sort(keys.begin(), keys.end());
    for (std::size_t i = 1; i < keys.size() && repeated_.size() < max_troubles; ++i)
      if (keys[i].first == keys[i - 1].first)
        repeated_.push_back({keys[i].second, object.pointer(),
                             "the key " + quote(shorten(keys[i].first, 60)) +
                                 " occurs twice in one object, first in line " +
                                 std::to_string(place(text_, keys[i - 1].second).line) + "; keep one of them"});
  }

  char peek(std::size_t ahead = 0) const { return at_ + ahead < text_.size() ? text_[at_ + ahead] : '\0'; }
  /// Skips blanks and comments. Stays before a comment that never ends, so that the caller reports it.
  void space() {
    while (at_ < text_.size()) {
      const std::string_view rest = text_.substr(at_);
      if (std::string_view(" \n\r\t").find(rest[0]) != std::string_view::npos) {
        ++at_;
      } else if (rest.starts_with("//")) {
        at_ += std::min(rest.find_first_of("\n\r"), rest.size());
      } else if (rest.starts_with("/*")) {
        const std::size_t end = rest.find("*/", 2);
        if (end == rest.npos) return;
        at_ += end + 2;
      } else {
        return;
      }
    }
  }

  /// Describes the text at the current position for an error message, such as "the end of the line".
  std::string here() const {
    if (at_ == text_.size()) return "the end of the file";
    const char c = text_[at_];
    if (c == '\n' || c == '\r') return "the end of the line";
    if (c == '\t') return "a tab";
    if (static_cast<unsigned char>(c) < 0x20) return "a control character";
    if (text_.substr(at_).starts_with("/*")) return "a comment whose closing */ is missing";
    const auto in_word = [](char x) { return letter(x) || digit(x) || x == '+' || x == '-' || x == '.' || x == '%'; };
    std::size_t end = at_;
    while (end < text_.size() && in_word(text_[end])) ++end;
    if (end > at_) return shorten(text_.substr(at_, end - at_), 30);
    do ++end;
    while (end < text_.size() && (static_cast<unsigned char>(text_[end]) & 0xc0) == 0x80);
    return std::string(text_.substr(at_, end - at_));
  }

  bool too_deep() { return fail("found more than 64 nested lists and objects"); }

  /// The offset of a curly quote in the string that is being read, or that has just ended.
  std::optional<std::size_t> find_curly_quote() const {
    const Node& last = nodes_.back();
    const bool is_near = last.end == 0 || (last.end == at_ && at_ < text_.size());
    if (last.type != JsonType::String || !is_near) return {};
    const std::string_view read = text_.substr(last.begin, at_ - last.begin);
    const std::size_t quote = std::min(read.find("\u201c"), read.find("\u201d"));
    return quote == std::string_view::npos ? std::nullopt : std::optional(last.begin + quote);
  }

  /// A string that a curly quote was meant to close goes on to the next straight one. Then that quote is the cause.
  bool fail_after_string(std::string message) {
    if (const auto quote = find_curly_quote(); quote && peek() != '"') at_ = *quote;
    return fail(std::move(message));
  }

  /// Reports the message, unless the character at this place has a better one.
  bool fail(std::string message) {
    if (const auto odd = leading_lookalike(text_.substr(at_))) message = "found " + odd->name + "; " + odd->remedy;
    if (peek() == '#') message = "found #; a comment begins with //";
    troubles_ = repeated_;
    if (troubles_.size() == max_troubles) troubles_.pop_back();
    const std::string pointer = nodes_.empty() ? "" : Value(text_, nodes_, innermost_).pointer();
    troubles_.push_back({at_, pointer, std::move(message)});
    return false;
  }

  std::string_view text_;
  std::vector<Trouble>& repeated_;
  std::size_t at_ = 0;
  std::uint32_t innermost_ = 0;
  std::vector<Node> nodes_;
  std::vector<Trouble> troubles_;
};

}  // namespace

std::variant<Document, std::vector<Trouble>> parse(std::string_view text) {
  std::vector<Trouble> repeated;
  auto parsed = parse_with_repeats(text, repeated);
  if (std::holds_alternative<Document>(parsed) && !repeated.empty()) return repeated;
  return parsed;
}

std::variant<Document, std::vector<Trouble>> parse_with_repeats(std::string_view text, std::vector<Trouble>& repeated) {
  const auto refuse = [](std::size_t offset, std::string message) {
    return std::vector<Trouble>{{offset, "", std::move(message)}};
  };
  if (text.size() > max_bytes)
    return refuse(0, "the file has " + std::to_string(text.size()) + " bytes; at most 16 MiB are read");
  if (const auto nul = text.find('\0'); nul != text.npos)
    return refuse(nul, "found a NUL byte; a scenario is a JSON text in UTF-8");
  if (const auto bad = malformed_utf8(text))
    return refuse(*bad, "found bytes that are not UTF-8; save the file as UTF-8");
  return Parser(text, repeated).run();
}

}  // namespace faultline::json_text
