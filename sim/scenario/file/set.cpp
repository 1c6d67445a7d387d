#include "sim/scenario/file/set.hpp"

#include <algorithm>
#include <vector>

#include "sim/core/characters.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/machines/machine_text.hpp"

namespace faultline {
namespace {

using json_text::JsonType;

std::vector<std::string> split_path(std::string_view path) {
  if (path.find('/') != path.npos)
    return json_text::split_pointer(path.starts_with('/') ? std::string(path) : "/" + std::string(path));
  std::vector<std::string> keys;
  while (true) {
    const bool names_follow =
        keys.size() == 2 && keys[0] == "protocol" && (keys[1] == "uses" || keys[1] == "parameters");
    const bool is_in_group = (keys.size() == 3 && keys[0] == "machines") || (keys.size() == 2 && keys[0] == "protocol");
    const bool file_follows = is_in_group && keys.back() == "files";
    const std::size_t dot = names_follow || file_follows ? path.npos : path.find('.');
    keys.emplace_back(path.substr(0, dot));
    if (dot == path.npos) return keys;
    path.remove_prefix(dot + 1);
  }
}

/// The value as JSON text; nothing if it begins like JSON and is none.
std::optional<std::string> as_json(std::string_view value) {
  const auto parsed = json_text::parse(value);
  if (const auto* document = std::get_if<json_text::Document>(&parsed)) return json_text::compact(document->root());
  const bool is_object = value.starts_with('{') && length_of_placeholder(value) == 0;
  const bool meant_as_json = is_object || value.starts_with('[') || value.starts_with('"');
  if (meant_as_json || value.find('\0') != value.npos) return {};
  return json_text::quote(value);
}

/// The value, wrapped in the objects that are missing on the way to it.
std::string wrapped(const std::vector<std::string>& keys, std::size_t from, std::string value) {
  for (std::size_t i = keys.size(); i > from; --i) value = "{" + json_text::quote(keys[i - 1]) + ": " + value + "}";
  return value;
}

/// Puts `addition` behind the last child of a list or object.
void append(std::string& text, json_text::Value container, const std::string& addition) {
  std::size_t at = container.begin() + 1;
  for (json_text::Value child : container.children()) at = child.end();
  text.insert(at, container.size() > 0 ? ", " + addition : addition);
}

/// Removes a member of an object with one comma. The lines after it keep their numbers.
void remove_member(std::string& text, json_text::Value object, json_text::Value removed) {
  std::size_t begin = removed.key().begin();
  std::size_t end = object.size() == 1 ? object.end() - 1 : removed.end();
  for (const json_text::Value other : object.children()) {
    if (other.begin() < removed.begin()) begin = other.end();
    if (other.begin() <= removed.begin()) continue;
    begin = removed.key().begin();
    end = other.key().begin();
    break;
  }
  const auto lines = std::ranges::count(std::string_view(text).substr(begin, end - begin), '\n');
  text.replace(begin, end - begin, static_cast<std::size_t>(lines), '\n');
}

bool is_key_of_machine_group(std::string_view pointer, std::string_view key) {
  const std::vector<std::string> keys = json_text::split_pointer(pointer);
  return keys.size() == 3 && keys[0] == "machines" && keys[2] == key;
}

std::optional<std::string> object_for_short_form(json_text::Value value) {
  if (value.truth() && is_key_of_machine_group(value.pointer(), "resp")) return "{}";
  const auto key = key_of_shorthand(value.pointer());
  if (!key) return std::nullopt;
  return "{" + json_text::quote(*key) + ": " + std::string(value.text()) + "}";
}

/// One try on the text. Gives an error, or done, or not done: a shorthand was written out, try again.
struct Outcome {
  std::string error;
  bool done = true;
};

Outcome assign(std::string& text, const std::vector<std::string>& keys, const std::string& value) {
  const auto parsed = json_text::parse(text);
  const auto* document = std::get_if<json_text::Document>(&parsed);
  if (document == nullptr) return {};
  json_text::Value at = document->root();
  for (std::size_t i = 0; i < keys.size(); ++i) {
    const std::string& key = keys[i];
    if (at.is(JsonType::Object)) {
      const auto member = at.find(key);
      if (!member) return append(text, at, json_text::quote(key) + ": " + wrapped(keys, i + 1, value)), Outcome{};
      if (i + 1 == keys.size() && value == "null") {
        remove_member(text, at, *member);
        return {};
      }
      at = *member;
    } else if (at.is(JsonType::Array)) {
      if (key == "-") return append(text, at, wrapped(keys, i + 1, value)), Outcome{};
      const std::size_t size = at.size();
      std::size_t n = 0;
      std::optional<json_text::Value> item;
      for (json_text::Value child : at.children())
        if (std::to_string(n++) == key) item = child;
      if (!item)
        return {"found " + json_text::quote(key) + " as an index of the list " + at.pointer() + ", which has " +
                std::to_string(size) + (size == 1 ? " item" : " items") + "; expected " +
                (size > 1    ? "0 to " + std::to_string(size - 1) + " or "
                 : size == 1 ? "0 or "
                             : "") +
                "- to append"};
      at = *item;
    } else {
      if (const auto object = object_for_short_form(at)) {
        text.replace(at.begin(), at.end() - at.begin(), *object);
        return {"", false};
      }
      return {at.pointer() + " is " + json_text::shorten(at.text(), 40) + ", which has no " + json_text::quote(key) +
              " inside; set " + at.pointer() + " itself"};
    }
  }
  text.replace(at.begin(), at.end() - at.begin(), value);
  return {};
}

}  // namespace

std::optional<std::string_view> key_of_shorthand(std::string_view pointer) {
  for (const Shorthand& shorthand : shorthands)
    if (shorthand.pointer == pointer) return shorthand.key;
  if (is_key_of_machine_group(pointer, "history")) return "model";
  return std::nullopt;
}

std::optional<Problem> apply_set(std::string& text, std::string_view assignment) {
  const auto problem = [](std::size_t column, std::string message) {
    return Problem{.file = "--set", .column = column, .pointer = "", .message = std::move(message), .setting = ""};
  };
  const std::size_t equals = assignment.find('=');
  if (equals == assignment.npos || equals == 0)
    return problem(1, "found " + json_text::quote(json_text::shorten(assignment, 60)) +
                          "; write path=value, such as network.loss=5%");
  if (const auto byte = json_text::malformed_utf8(assignment))
    return problem(*byte + 1,
                   "found a byte that is not UTF-8, but may be Latin-1; set the terminal or the script to UTF-8");
  const auto value = as_json(assignment.substr(equals + 1));
  if (!value)
    return problem(equals + 2, "found " + json_text::quote(json_text::shorten(assignment.substr(equals + 1), 60)) +
                                   ", which begins like JSON but is not valid JSON; put the whole assignment in single "
                                   "quotes in the shell" +
                                   lookalike_hint(assignment));
  const auto keys = split_path(assignment.substr(0, equals));
  if (keys.size() > json_text::max_depth) return problem(1, "found a path with more than 64 names");
  for (const std::string& key : keys)
    if (key.empty())
      return problem(1, "found an empty name in the path " + json_text::quote(assignment.substr(0, equals)));
  std::string changed = text;
  Outcome outcome;
  do outcome = assign(changed, keys, *value);
  while (!outcome.done);
  if (!outcome.error.empty()) return problem(1, outcome.error);
  text = std::move(changed);
  return {};
}

bool is_set_by(std::string_view assignment, std::string_view pointer) {
  auto keys = split_path(assignment.substr(0, assignment.find('=')));
  if (keys.back() == "-") keys.pop_back();  // it stands at the end of the list
  const auto place = json_text::split_pointer(std::string(pointer));
  return keys.size() <= place.size() && std::equal(keys.begin(), keys.end(), place.begin());
}

}  // namespace faultline
