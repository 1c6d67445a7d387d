#include "machines/compose/tree.hpp"

#include <algorithm>

#include "sim/core/words.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::compose {

const Tree* Tree::member(std::string_view name) const {
  const auto found = std::ranges::find(children, name, &Tree::key);
  return is_map() && found != children.end() ? &*found : nullptr;
}

Tree* Tree::member(std::string_view name) {
  const auto found = std::ranges::find(children, name, &Tree::key);
  return is_map() && found != children.end() ? &*found : nullptr;
}

const Tree* Tree::find(std::string_view name) const {
  const Tree* const found = member(name);
  return found && !found->is_null() ? found : nullptr;
}

Tree& Tree::set(std::string name, Tree value) {
  value.key = std::move(name);
  Tree* const old = member(value.key);
  if (old) *old = std::move(value);
  else children.push_back(std::move(value));
  check_size(*this);
  return old ? *old : children.back();
}

void check_size(const Tree& tree) {
  if (tree.children.size() > most_keys)
    throw Error{tree.children[most_keys].place, "found more than 5,000 entries in one map or list"};
}

void Tree::erase(std::string_view name) {
  std::erase_if(children, [&](const Tree& child) { return child.key == name; });
}

void reject(const Tree& value, const std::string& why) {
  constexpr std::size_t longest_shown = 60;
  std::string found = json_text::quote(json_text::shorten(value.text, longest_shown));
  if (value.is_null()) found = "no value";
  if (value.is_list()) found = "a list";
  if (value.is_map()) found = "a map";
  if (!value.key.empty()) found += " for " + json_text::quote(value.key);
  throw Error{value.place, "found " + found + why};
}

const std::string& text_of(const Tree& value) {
  if (!value.is_scalar()) reject(value, ", where a string is expected");
  return value.text;
}

bool flag_of(const Tree& value) {
  for (const char* word : {"true", "True", "TRUE", "yes", "on"})
    if (value.text == word) return true;
  for (const char* word : {"false", "False", "FALSE", "no", "off"})
    if (value.text == word) return false;
  reject(value, ", where true or false is expected");
}

const std::vector<Tree>& items_of(const Tree& value) {
  if (!value.is_list() && !value.is_null()) reject(value, ", where a list is expected");
  return value.children;
}

const std::vector<Tree>& members_of(const Tree& value) {
  if (!value.is_map() && !value.is_null()) reject(value, ", where a map is expected");
  return value.children;
}

std::vector<Tree> one_or_more(const Tree& value) { return value.is_list() ? value.children : std::vector{value}; }

void allow_keys(const Tree& value, const std::vector<std::string>& keys) {
  for (const Tree& member : members_of(value)) {
    if (member.key.starts_with("x-") || std::ranges::contains(keys, member.key)) continue;
    throw Error{member.place, "found the unsupported key " + json_text::quote(member.key) + "; remove it, or use " +
                                  enumerate(keys, "or") + did_you_mean(member.key, keys)};
  }
}

std::string json_of(const Tree& value) {
  if (value.is_null()) return "null";
  if (value.kind == Tree::Kind::Plain) {
    if (value.text == "True" || value.text == "TRUE") return "true";
    if (value.text == "False" || value.text == "FALSE") return "false";
    const auto parsed = json_text::parse(value.text);
    const auto* const document = std::get_if<json_text::Document>(&parsed);
    using enum json_text::JsonType;
    if (document && (document->root().is(Number) || document->root().is(Boolean)) &&
        document->root().text() == value.text)
      return value.text;
  }
  if (value.is_scalar()) return json_text::quote(value.text);
  std::string inside;
  for (const Tree& child : value.children) {
    if (!inside.empty()) inside += ',';
    if (value.is_map()) inside += json_text::quote(child.key) + ':';
    inside += json_of(child);
  }
  return value.is_map() ? '{' + inside + '}' : '[' + inside + ']';
}

}  // namespace faultline::compose
