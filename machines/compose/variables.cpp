#include "machines/compose/variables.hpp"

#include <algorithm>
#include <charconv>

#include "run/files/read_text.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/machines/secret_filter.hpp"

namespace faultline::compose {
namespace {

constexpr auto nowhere = std::string_view::npos;
constexpr std::string_view decimal_digits = "0123456789";

std::string_view name_at_start(std::string_view text) {
  if (text.substr(0, 1).find_first_of(decimal_digits) == 0) return {};
  return text.substr(0, text.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"));
}

struct Interpolator {
  const Lookup& lookup;
  Expansions& expansions;
  Place place;
  std::string file{};

  std::string expand(std::string_view text, std::size_t depth = 0) const {
    std::string out;
    while (!text.empty()) {
      const std::string_view name = text[0] == '$' ? name_at_start(text.substr(1)) : "";
      const std::size_t before = out.size();
      std::size_t length = 1;
      if (text.starts_with("${")) {
        length = length_of_braces(text);
        out += braced(text.substr(0, length), depth);
      } else if (!name.empty()) {
        length += name.size();
        out += value(std::string(name));
      } else {
        if (text.starts_with("$$")) ++length;
        out += text[0];
      }
      if (length > 1) expansions.bytes += out.size() - before;
      if (expansions.bytes > json_text::max_bytes)
        fail(text, ", which expands to more than 16 MiB with all other references");
      text.remove_prefix(length);
    }
    return out;
  }

  [[noreturn]] void fail(std::string_view reference, const std::string& why) const {
    const std::string found = file.empty() ? json_text::quote(json_text::shorten(reference, 60)) : "a string";
    throw Error{place, "found " + found + why, file};  // any part of an env file may be a secret
  }

  std::size_t length_of_braces(std::string_view text) const {
    std::size_t open = 0;
    for (std::size_t i = 1; i < text.size(); ++i) {
      if (text[i] == '{') ++open;
      if (text[i] == '}') --open;
      if (open == 0) return i + 1;
    }
    fail(text, ", which has no closing brace; write $$ for a literal $");
  }

  std::string value(const std::string& name) const {
    const auto found = lookup(name);
    if (!found) expansions.unset.insert(name);
    return found.value_or("");
  }

  std::string braced(std::string_view whole, std::size_t depth) const {
    if (depth == json_text::max_depth) fail(whole, " nested in too many other references");
    std::string_view rest = whole.substr(2, whole.size() - 3);
    const std::string name(name_at_start(rest));
    rest.remove_prefix(name.size());
    if (!name.empty() && rest.empty()) return value(name);
    const bool needs_text = rest.starts_with(':');
    if (needs_text) rest.remove_prefix(1);
    if (name.empty() || rest.find_first_of("-+?") != 0)
      fail(whole,
           ", where ${NAME}, ${NAME:-default}, ${NAME:+other} or ${NAME:?error} is expected; write $$ for a "
           "literal $");
    const auto found = lookup(name);
    const bool is_set = found && !(needs_text && found->empty());
    if (rest[0] == '+') return is_set ? expand(rest.substr(1), depth + 1) : "";
    if (is_set) return *found;
    if (rest[0] == '-') return expand(rest.substr(1), depth + 1);
    fail(whole, ", but " + name + " has no value; set it in your shell or in .env");
  }
};

std::string_view without_blanks(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
  return text.substr(0, text.find_last_not_of(" \t") + 1);
}

/// Resolves the escapes of a value in double quotes. A literal $ becomes $$, because interpolation follows.
std::string without_escapes(std::string_view text) {
  constexpr std::string_view letters = "abfnrtv\\", meanings = "\a\b\f\n\r\t\v\\";
  std::string out;
  while (!text.empty()) {
    const char next = text.size() > 1 && text[0] == '\\' ? text[1] : ' ';
    const std::string_view octal = next == '0' ? text.substr(2, 3) : "";
    std::size_t length = 2;
    if (letters.find(next) != nowhere) {
      out += meanings[letters.find(next)];
    } else if (next == '$') {
      out += "$$";
    } else if (octal.size() == 3 && octal[0] <= '1' && octal.find_first_not_of("01234567") == nowhere) {
      out += static_cast<char>(std::stoi(std::string(octal), nullptr, 8));
      length += octal.size();
    } else {
      out += text[0];
      length = 1;
    }
    text.remove_prefix(length);
  }
  return out;
}

/// Removes a value in quotes, which may span lines, from the start of `rest`.
std::string take_quoted_value(std::string_view& rest, const Interpolator& interpolator) {
  const char mark = rest[0];
  std::string value;
  for (std::size_t i = 1; i < rest.size(); ++i) {
    if (rest[i] == mark) {
      rest.remove_prefix(i + 1);
      return mark == '"' ? interpolator.expand(without_escapes(value)) : value;
    }
    if (rest[i] == '\\' && i + 1 < rest.size()) {
      ++i;
      if (rest[i] != mark) value += '\\';
    }
    value += rest[i];
  }
  throw Error{interpolator.place, "found a quote that is never closed", interpolator.file};
}

/// Removes one assignment, comment or empty line from the start of `rest`.
void take_assignment(std::string_view& rest, bool is_raw, const Interpolator& interpolator, Variables& variables) {
  const std::string_view start = rest;
  std::string_view line = rest.substr(0, rest.find('\n'));
  rest.remove_prefix(std::min(line.size() + 1, rest.size()));
  if (without_blanks(line).empty() || without_blanks(line).starts_with('#')) return;
  const std::size_t equals = line.find_first_of(is_raw ? "=" : "=:");
  std::string name(without_blanks(line.substr(0, equals)));
  if (name.starts_with("export ")) name = std::string(without_blanks(name.substr(name.find(' '))));
  if (name.empty() || name.find_first_of(" \t\"'$#{},;") != nowhere)
    interpolator.fail(name, ", where NAME=value is expected");
  if (equals == nowhere) {
    if (const auto inherited = interpolator.lookup(name)) variables[name] = *inherited;
    return;
  }
  line.remove_prefix(equals + 1);
  const std::string_view value = without_blanks(line);
  if (is_raw) {
    variables[name] = line;
  } else if (value.starts_with('"') || value.starts_with('\'')) {
    rest = start.substr(static_cast<std::size_t>(value.data() - start.data()));
    variables[name] = take_quoted_value(rest, interpolator);
  } else {
    variables[name] = interpolator.expand(without_blanks(value.substr(0, value.find(" #"))));
  }
}

/// Reads the integers of YAML 1.1, as Compose does: 0x1f, 0o17, 017 and 0b11.
std::optional<std::uint64_t> yaml_integer(std::string_view digits) {
  int base = digits.starts_with('0') ? 8 : 10;
  if (digits.size() > 2 && digits[0] == '0' && digits.find_first_of("xXoObB") == 1) {
    if (digits.find_first_of("xX") == 1) base = 16;
    if (digits.find_first_of("bB") == 1 && base != 16) base = 2;
    digits.remove_prefix(2);
  }
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(digits.begin(), digits.end(), number, base);
  return error == std::errc{} && end == digits.end() ? std::optional(number) : std::nullopt;
}

bool is_yaml_date(std::string_view text) {
  const std::string_view date = text.substr(0, text.find_first_of("Tt "));
  return date.find('-') == 4 && date.size() >= 8 && date.size() <= 10 && std::ranges::count(date, '-') == 2 &&
         date.find_first_not_of("0123456789-") == nowhere;
}

/// The keys that lead to a value. An item of a list repeats the list's key.
using KeyPath = std::vector<std::string_view>;

bool is_any_key(std::string_view key, std::initializer_list<std::string_view> keys) {
  return std::ranges::contains(keys, key);
}

/// Whether a scenario fills in placeholders there. Other values, such as names, ports and times, are its structure.
bool takes_any_reference(const KeyPath& path) {
  if (path.size() < 3 || (path[0] == "x-faultline" && path[1] == "faults")) return false;
  if (path.size() > 3 && is_any_key(path[path.size() - 2], {"environment", "actions", "roles", "headers"})) return true;
  if (path.back() == "text") return std::ranges::contains(path, "files");
  return is_any_key(path.back(), {"command", "commands", "entrypoint", "test", "health", "setup", "finally",
                                  "arguments", "content", "ready", "forbid", "leader", "follower", "connect"});
}

/// Request templates are checked without their references, and a trigger matches masked lines.
bool takes_secret_reference(const KeyPath& path) {
  const auto settings = std::ranges::find(path, "x-faultline");
  return std::any_of(settings, path.end(),
                     [](std::string_view key) { return is_any_key(key, {"resp", "http", "text"}); });
}

/// In "NAME=value", only the value may be a reference.
void resolve_name_of_assignment(Tree& item, const References& references) {
  const std::size_t end = std::min(item.text.find('='), item.text.size());
  const std::string name = references.with_values(item.text.substr(0, end));
  if (const std::size_t equals = name.find('=');
      equals != nowhere && is_secret(name.substr(0, equals), name.substr(equals + 1)))
    reject(item, ", whose value a scenario must not contain; write NAME=${VALUE}");
  item.text.replace(0, end, name);
}

void interpolate_at(KeyPath& path, Tree& tree, const Lookup& lookup, Expansions& expansions) {
  for (Tree& child : tree.children) {
    path.emplace_back(tree.is_list() && !path.empty() ? path.back() : std::string_view(child.key));
    interpolate_at(path, child, lookup, expansions);
    path.pop_back();
    if (tree.is_list() && tree.key == "environment") resolve_name_of_assignment(child, expansions.references);
  }
  if (tree.text.find('$') == nowhere) return;
  const Lookup value_or_mark = [&](const std::string& name) {
    auto value = lookup(name);
    const bool refers =
        value && (takes_any_reference(path) || (takes_secret_reference(path) && is_secret(name, *value)));
    return refers ? expansions.refer(name) : value;
  };
  tree.text = Interpolator{value_or_mark, expansions, tree.place}.expand(tree.text);
  tree.is_interpolated = true;
  if (json_text::malformed_utf8(tree.text)) throw Error{tree.place, "found a variable whose value is not UTF-8"};
}

}  // namespace

void interpolate(Tree& tree, const Lookup& lookup, Expansions& expansions) {
  KeyPath path;
  interpolate_at(path, tree, lookup, expansions);
}

void read_env_file(const std::string& file, bool is_raw, const Lookup& outer, Variables& variables,
                   Expansions& expansions) {
  const auto read = read_text_file(file);
  if (const auto* problem = std::get_if<Problem>(&read))
    throw Error{{problem->line, problem->column}, problem->message, file};
  expansions.bytes += std::get<std::string>(read).size();
  if (expansions.bytes > json_text::max_bytes)
    throw Error{{}, "this file expands the project to more than 16 MiB, because each use of it counts", file};
  const Lookup lookup = [&](const std::string& name) {
    const auto value = outer(name);
    return value || !variables.contains(name) ? value : variables.at(name);
  };
  Interpolator interpolator{lookup, expansions, {}, file};
  for (std::string_view rest = std::get<std::string>(read); !rest.empty();) {
    const std::string_view before = rest;
    take_assignment(rest, is_raw, interpolator, variables);
    if (variables.size() > most_keys) throw Error{interpolator.place, "found more than 5,000 variables", file};
    const std::string_view taken = before.substr(0, before.size() - rest.size());
    interpolator.place.line += static_cast<std::size_t>(std::ranges::count(taken, '\n'));
  }
}

std::string value_of_variable(const Tree& value) {
  const std::string& text = text_of(value);
  if (value.kind != Tree::Kind::Plain || value.is_interpolated) return text;
  if (text == "True" || text == "TRUE") return "true";
  if (text == "False" || text == "FALSE") return "false";
  if (is_yaml_date(text)) reject(value, ", which YAML reads as a date; put it in quotes");
  const std::string sign = text.starts_with('-') ? "-" : "";
  std::string digits = text.substr(text.find_first_of("+-") == 0 ? 1 : 0);
  if (digits.find_first_of(".0123456789") != 0) return text;
  std::erase(digits, '_');
  if (const auto integer = yaml_integer(digits)) return (*integer == 0 ? "" : sign) + std::to_string(*integer);
  double number = 0;
  const char* const end = digits.data() + digits.size();
  const auto parsed = std::from_chars(digits.data(), end, number);
  if (parsed.ec != std::errc{} || parsed.ptr != end) return text;
  constexpr double smallest = 1e-4, largest = 1e6;  // beyond them, Compose prints an exponent
  const bool has_exponent = number != 0 && (number < smallest || number >= largest);
  char printed[32];
  const auto format = has_exponent ? std::chars_format::scientific : std::chars_format::fixed;
  return sign + std::string(printed, std::to_chars(printed, std::end(printed), number, format).ptr);
}

}  // namespace faultline::compose
