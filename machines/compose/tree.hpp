// tree.hpp: a YAML or JSON value that knows its place in a Compose file.
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace faultline::compose {

/// A member of a map has the place of its key.
struct Place {
  std::size_t line = 1, column = 1;
};

inline constexpr std::size_t most_keys = 5000;  ///< of a map or a list, which are searched linearly

struct Tree {
  /// A Plain scalar had no quotes, so it may be a number or a boolean.
  enum class Kind : std::uint8_t { Null, Plain, String, List, Map };
  Kind kind = Kind::Null;
  Place place{};
  std::string text{};
  std::string key{};  ///< of a member of a map
  std::vector<Tree> children{};
  bool is_interpolated = false;
  enum class Merge : std::uint8_t { Usual, Override, Reset };  ///< by its YAML tag
  Merge merge = Merge::Usual;

  bool is_null() const { return kind == Kind::Null; }
  bool is_scalar() const { return kind == Kind::Plain || kind == Kind::String; }
  bool is_list() const { return kind == Kind::List; }
  bool is_map() const { return kind == Kind::Map; }

  /// The member, also if it is null.
  const Tree* member(std::string_view name) const;
  Tree* member(std::string_view name);
  /// The member, unless it is null.
  const Tree* find(std::string_view name) const;
  /// Adds or replaces a member.
  Tree& set(std::string name, Tree value);
  void erase(std::string_view name);
};

/// Thrown for what the user must change.
struct Error {
  Place place;
  std::string message;
  std::string file{};  ///< empty: the Compose file
};

/// Throws "found VALUE" and `why`.
[[noreturn]] void reject(const Tree& value, const std::string& why);

/// Throws if the map or list has more than `most_keys` entries. Call it wherever one grows.
void check_size(const Tree&);

// These return the value, or throw an Error if it has another type.
const std::string& text_of(const Tree&);
bool flag_of(const Tree&);
const std::vector<Tree>& items_of(const Tree&);    ///< of a list; null has none
const std::vector<Tree>& members_of(const Tree&);  ///< of a map; null has none
/// The items of a list, or else the value itself.
std::vector<Tree> one_or_more(const Tree&);
/// Throws unless the value is a map of which each key is in `keys` or begins with "x-".
void allow_keys(const Tree&, const std::vector<std::string>& keys);

inline Tree string_at(const Tree& origin, std::string text) {
  return {.kind = Tree::Kind::String, .place = origin.place, .text = std::move(text)};
}
inline Tree plain_at(const Tree& origin, std::string text) {
  return {.kind = Tree::Kind::Plain, .place = origin.place, .text = std::move(text)};
}
inline Tree list_at(const Tree& origin) { return {.kind = Tree::Kind::List, .place = origin.place}; }
inline Tree map_at(const Tree& origin) { return {.kind = Tree::Kind::Map, .place = origin.place}; }

std::string json_of(const Tree&);

/// Parses one YAML document, and resolves its aliases and merge keys. Throws an Error.
Tree parse_yaml(const std::string& text);

}  // namespace faultline::compose
