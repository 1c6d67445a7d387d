#include "sim/scenario/machines/request_text.hpp"

#include <sodium.h>

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <stdexcept>
#include <vector>

#include "sim/core/whole_number.hpp"
#include "sim/core/words.hpp"

namespace faultline::request_text {
namespace {

constexpr std::string_view letters_and_digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

/// "{name}", "{form name}" or "{form 'text'}".
struct RequestPlaceholder {
  std::string_view whole{}, form{}, argument{};
  bool is_quoted = false;
};

std::string_view leading_word(std::string_view text) {
  if (text.empty() || text.front() < 'a' || text.front() > 'z') return {};
  return text.substr(0, text.find_first_not_of(letters_and_digits));
}

[[noreturn]] void refuse_request_text(std::string_view whole, const std::string& why) {
  throw std::invalid_argument("found " + json_text::shorten(whole, 40) + why);
}

/// Nothing if the text does not begin with a placeholder. Other braces, as those of JSON and Lua, are ordinary text.
std::optional<RequestPlaceholder> leading_placeholder(std::string_view text) {
  if (!text.starts_with('{')) return {};
  const std::string_view first = leading_word(text.substr(1));
  if (first.empty()) return {};
  const std::size_t end = 1 + first.size();
  if (text.substr(end).starts_with('}')) return RequestPlaceholder{text.substr(0, end + 1), {}, first};
  if (text.substr(end).starts_with(" '")) {
    const std::size_t close = text.find('\'', end + 2);
    if (close == std::string_view::npos || !text.substr(close).starts_with("'}"))
      refuse_request_text(text, ", where a quoted string must end with '}");
    return RequestPlaceholder{text.substr(0, close + 2), first, text.substr(end + 2, close - end - 2), true};
  }
  if (!text.substr(end).starts_with(' ')) return {};
  const std::string_view second = leading_word(text.substr(end + 1));
  const std::size_t last = end + 1 + second.size();
  if (second.empty() || !text.substr(last).starts_with('}')) return {};
  return RequestPlaceholder{text.substr(0, last + 1), first, second};
}

const std::string& json_of_placeholder(const RequestPlaceholder& p, const Values& values, std::set<std::string>* used) {
  const auto found = values.find(p.argument);
  if (found == values.end()) {
    std::vector<std::string> names;
    for (const auto& entry : values) names.push_back("{" + entry.first + "}");
    const std::string known = names.empty() ? "no placeholder" : enumerate(names, "or");
    refuse_request_text(p.whole, ", where " + known + " is expected; two braces, {{ and }}, stand for one");
  }
  if (used) used->insert(found->first);
  return found->second;
}

std::string text_of_placeholder(const RequestPlaceholder& p, const Values& values, std::set<std::string>* used) {
  std::string text;
  if (p.is_quoted) {
    text = fill(p.argument, values, used);
    if (p.form == "json") return json_text::quote(text);
  } else {
    const std::string& json = json_of_placeholder(p, values, used);
    if (p.form == "json") return json;
    const auto document = document_of(json);
    if (!document) throw std::logic_error("the value of a placeholder is not JSON: " + json);
    text = stored_text(document->root());
  }
  if (p.form.empty()) return text;
  if (p.form == "base64") return to_base64(text);
  if (p.form == "url") return percent_encoded(text);
  refuse_request_text(p.whole, ", where the form base64, url or json is expected");
}

}  // namespace

std::string fill(std::string_view text, const Values& values, std::set<std::string>* used) {
  std::string out;
  std::size_t open_pairs = 0;
  while (!text.empty()) {
    std::size_t length = 1;
    if (text.starts_with("{{") || (open_pairs > 0 && text.starts_with("}}"))) {
      open_pairs = text.front() == '{' ? open_pairs + 1 : open_pairs - 1;
      out += text.front();
      length = 2;
    } else if (const auto placeholder = leading_placeholder(text)) {
      out += text_of_placeholder(*placeholder, values, used);
      length = placeholder->whole.size();
    } else {
      out += text.front();
    }
    text.remove_prefix(length);
  }
  return out;
}

std::string fill_json(json_text::Value v, const Values& values, std::set<std::string>* used) {
  if (v.is(json_text::JsonType::String)) {
    const std::string text = v.string();
    const auto placeholder = leading_placeholder(text);
    const bool is_json = placeholder && placeholder->form == "json" && placeholder->whole == text;
    return is_json ? fill(text, values, used) : json_text::quote(fill(text, values, used));
  }
  const bool is_object = v.is(json_text::JsonType::Object);
  if (!is_object && !v.is(json_text::JsonType::Array)) return std::string(v.text());
  std::string inside;
  for (const json_text::Value child : v.children()) {
    if (!inside.empty()) inside += ',';
    if (is_object) inside += json_text::quote(fill(child.name(), values, used)) + ':';
    inside += fill_json(child, values, used);
  }
  return is_object ? '{' + inside + '}' : '[' + inside + ']';
}

std::vector<std::string> split_words(std::string_view command) {
  std::vector<std::string> words;
  char quote = 0;
  bool is_in_word = false;
  for (std::string_view rest = command; !rest.empty();) {
    const auto placeholder = leading_placeholder(rest);
    const std::string_view piece = placeholder ? placeholder->whole : rest.substr(0, 1);
    const char c = piece.front();
    rest.remove_prefix(piece.size());
    const bool is_space = quote == 0 && (c == ' ' || c == '\t' || c == '\n');
    if (!is_space && !is_in_word) words.emplace_back();
    is_in_word = !is_space;
    if (is_space) continue;
    if (quote == 0 && (c == '"' || c == '\'')) quote = c;
    else if (quote != 0 && c == quote) quote = 0;
    else words.back() += piece;
  }
  if (quote != 0) refuse_request_text(command, ", in which a quote is not closed");
  return words;
}

std::optional<json_text::Document> document_of(std::string_view json) {
  auto parsed = json_text::parse(json);
  if (auto* document = std::get_if<json_text::Document>(&parsed)) return std::move(*document);
  return {};
}

std::string stored_text(json_text::Value v) {
  if (v.is(json_text::JsonType::String)) return v.string();
  if (v.is(json_text::JsonType::Number)) return whole_digits(v.text()).value_or(std::string(v.text()));
  return json_text::compact(v);
}

bool is_whole_number(std::string_view text) {
  std::int64_t number = 0;
  const auto result = std::from_chars(text.data(), text.data() + text.size(), number);
  return result.ec == std::errc{} && std::to_string(number) == text;
}

std::string to_base64(std::string_view bytes) {
  std::string text(sodium_base64_encoded_len(bytes.size(), sodium_base64_VARIANT_ORIGINAL), '\0');
  return sodium_bin2base64(text.data(), text.size(), reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(),
                           sodium_base64_VARIANT_ORIGINAL);
}

std::optional<std::string> from_base64(std::string_view text) {
  if (text.size() % 4 == 0 && text.ends_with('=')) text.remove_suffix(text.ends_with("==") ? 2 : 1);
  // libsodium 1.0.18 takes the bytes beyond ASCII for digits.
  if (std::ranges::any_of(text, [](unsigned char c) { return c >= 0x80; })) return {};
  std::string digits(text), bytes(text.size(), '\0');
  std::ranges::replace(digits, '-', '+');
  std::ranges::replace(digits, '_', '/');
  std::size_t size = 0;
  if (sodium_base642bin(reinterpret_cast<unsigned char*>(bytes.data()), bytes.size(), digits.data(), digits.size(),
                        nullptr, &size, nullptr, sodium_base64_VARIANT_ORIGINAL_NO_PADDING) != 0)
    return {};
  return bytes.substr(0, size);
}

std::string percent_encoded(std::string_view bytes, std::string_view kept) {
  constexpr std::string_view hexadecimal = "0123456789ABCDEF";
  std::string text;
  for (const char c : bytes) {
    const auto byte = static_cast<unsigned char>(c);
    if (letters_and_digits.contains(c) || kept.contains(c)) text += c;
    else text += {'%', hexadecimal[byte / 16], hexadecimal[byte % 16]};
  }
  return text;
}

}  // namespace faultline::request_text
