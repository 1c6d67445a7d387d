#include "sim/scenario/machines/secret_filter.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <ranges>

#include "sim/scenario/machines/request_text.hpp"
#include "sim/scenario/machines/shell_variables.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {
namespace {

constexpr std::size_t shortest_credential = 6;  // longer than "false" and than any port
constexpr std::size_t shortest_secret = 8;      // under any name
constexpr std::string_view secret_digits = "0123456789";
constexpr std::string_view secret_capitals = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
constexpr std::string_view secret_small_letters = "abcdefghijklmnopqrstuvwxyz";

bool consists_of(std::string_view text, std::initializer_list<std::string_view> alphabets) {
  return std::ranges::all_of(text, [&](char c) {
    return std::ranges::any_of(alphabets, [&](std::string_view alphabet) { return alphabet.contains(c); });
  });
}

/// Base64 can begin with a slash too, but hardly with a directory in lower case.
bool is_value_of_path(std::string_view value) {
  if (!value.starts_with('/') && !value.starts_with("./") && !value.starts_with("../")) return false;
  return consists_of(value.substr(0, value.find('/', 1)), {secret_small_letters, secret_digits, "/._-"}) &&
         value.find_first_of(" ?=") == value.npos;
}

/// Such as "production", "1000000", "10.0.0.1:80" or "http://api:8000".
bool is_ordinary_value(std::string_view value) {
  constexpr std::size_t longest_word = 12;  // "linearizable"
  if (const std::size_t scheme = value.find("://"); scheme != value.npos) {
    const std::string_view host = value.substr(scheme + 3, value.size() - scheme - (value.ends_with('/') ? 4 : 3));
    return consists_of(value.substr(0, scheme), {secret_small_letters}) &&
           consists_of(host, {secret_small_letters, secret_digits, ".:_-"});
  }
  if (consists_of(value, {secret_digits, ".:"}) && value.contains('.')) return true;
  const auto is_in = [&](std::string_view alphabet) { return consists_of(value, {alphabet}); };
  return value.size() <= longest_word &&
         (is_in(secret_digits) || is_in(secret_capitals) || is_in(secret_small_letters));
}

/// A program may log only the password of a URL, an argument of a list of options, or a line of a key.
std::vector<std::string_view> secret_parts_of(std::string_view value) {
  std::vector<std::string_view> parts;
  std::string_view previous;
  for (std::string_view rest = value; !rest.empty();) {
    const std::string_view part = rest.substr(0, rest.find_first_of(" \t\r\n\"'=&?,;{}[]"));
    rest.remove_prefix(std::min(part.size() + 1, rest.size()));
    if (part.empty() || part == ":") continue;
    const bool may_be_secret = is_name_of_credential(previous) || part.find_first_of(secret_digits) != part.npos;
    if (may_be_secret && part != value && !part.starts_with('-') && is_secret(previous, part)) parts.push_back(part);
    previous = part;
  }
  const std::size_t scheme = value.find("://"), end = value.rfind('@');
  const std::size_t colon = value.find(':', scheme == value.npos ? 0 : scheme + 1);
  if (end != value.npos && colon < end && end - colon > shortest_credential)
    parts.push_back(value.substr(colon + 1, end - colon - 1));
  return parts;
}

/// An escape of JSON, C, a URL or XML.
struct SecretEscape {
  std::string bytes{};
  std::size_t size = 0;  ///< 0: there is none
};

SecretEscape escape_at_start(std::string_view text) {
  constexpr std::pair<std::string_view, char> fixed[] = {
      {"\\n", '\n'}, {"\\r", '\r'},   {"\\t", '\t'},    {"+", ' '},      {"&amp;", '&'},   {"&lt;", '<'},
      {"&gt;", '>'}, {"&quot;", '"'}, {"&apos;", '\''}, {"&#39;", '\''}, {"&#x27;", '\''}, {"&#34;", '"'}};
  if (text.empty() || (text[0] != '\\' && text[0] != '%' && text[0] != '&' && text[0] != '+')) return {};
  for (const auto& [escape, byte] : fixed)
    if (text.starts_with(escape)) return {{byte}, escape.size()};
  if (text.starts_with("\\u")) {
    const std::string json = '"' + std::string(text.substr(0, 6)) + '"';
    const auto document = request_text::document_of(json);
    return document ? SecretEscape{document->root().string(), 6} : SecretEscape{};
  }
  if (text.starts_with('%') || text.starts_with("\\x")) {
    const std::size_t size = text.starts_with('%') ? 3 : 4;
    unsigned char byte = 0;
    if (text.size() < size || std::from_chars(&text[size - 2], text.data() + size, byte, 16).ptr != text.data() + size)
      return {};
    return {{static_cast<char>(byte)}, size};
  }
  return text[0] == '\\' && text.size() > 1 ? SecretEscape{{text[1]}, 2} : SecretEscape{};
}

/// How far the start of a text spells a secret.
struct SpeltSecret {
  std::size_t of_text = 0, of_secret = 0;
};

SpeltSecret spelling_of_secret(std::string_view secret, std::string_view text) {
  if (text.starts_with(secret)) return {secret.size(), secret.size()};
  SpeltSecret done;
  while (done.of_secret < secret.size() && done.of_text < text.size()) {
    const SecretEscape escape = escape_at_start(text.substr(done.of_text));
    if (escape.size > 0 && secret.substr(done.of_secret).starts_with(escape.bytes))
      done = {done.of_text + escape.size, done.of_secret + escape.bytes.size()};
    else if (text[done.of_text] == secret[done.of_secret]) done = {done.of_text + 1, done.of_secret + 1};
    else break;
  }
  return done;
}

/// Stars the longest common end of `part` and of the bytes before `end`, unless that is an ordinary value.
void star_common_end(std::string_view part, std::string& bytes, std::size_t end) {
  const auto before = std::string_view(bytes).substr(0, end) | std::views::reverse;
  const std::size_t size = std::ranges::mismatch(before, part | std::views::reverse).in1 - before.begin();
  if (is_secret("", part.substr(part.size() - size))) bytes.replace(end - size, size, size, '*');
}

/// A packet may continue a secret, up to the end of either.
void star_later_parts(std::string_view secret, std::string& bytes) {
  if (secret.size() <= shortest_secret || bytes.size() < shortest_secret) return;
  const std::string_view end = secret.substr(secret.size() - shortest_secret);
  for (std::size_t at = bytes.find(end); at != std::string::npos; at = bytes.find(end, at + 1))
    star_common_end(secret, bytes, at + end.size());
  const std::string last = bytes.substr(bytes.size() - shortest_secret);
  for (std::size_t at = secret.find(last); at != std::string::npos; at = secret.find(last, at + 1))
    star_common_end(secret.substr(0, at + last.size()), bytes, bytes.size());
}

}  // namespace

bool is_name_of_credential(std::string_view name) {
  std::string words = "_" + std::string(name) + "_";
  for (char& c : words)
    if (secret_small_letters.contains(c)) c = static_cast<char>(c - 'a' + 'A');
  constexpr std::array anywhere{"PASSW", "SECRET", "_PASS_", "_PW_"};
  constexpr std::array endings{"PASS_", "PWD_", "TOKEN_", "KEY_", "PIN_", "CREDENTIALS_", "_AUTH_", "_SALT_"};
  return std::ranges::any_of(anywhere, [&](const char* part) { return words.contains(part); }) ||
         std::ranges::any_of(endings, [&](const char* ending) { return words.ends_with(ending); });
}

bool is_secret(std::string_view name, std::string_view value) {
  if (is_value_of_path(value)) return false;
  if (is_name_of_credential(name)) return value.size() >= shortest_credential;
  return value.size() >= shortest_secret && !is_ordinary_value(value);
}

SecretFilter::SecretFilter(const Scenario& scenario) {
  if (scenario.machines.empty()) return;
  std::string settings;
  for (const MachineGroup& group : scenario.machines) {
    settings += group.name + '\n';
    for (const std::string& text : texts_with_placeholders(group)) settings += text + '\n';
  }
  NamedValues values;
  for (const auto& [source, value] : variables_of_machines(scenario))
    if (value) values.emplace(name_of_variable(source), *value);
  if (values_in_private_files != nullptr) values.merge(values_in_private_files(scenario));
  for (const auto& [name, value] : values) {
    if (is_value_of_path(value)) continue;
    if (is_secret(name, value) && !settings.contains(value)) add(value, name);
    const std::vector<std::string_view> parts = secret_parts_of(value);
    for (std::size_t i = 0; i < parts.size(); ++i)  // rules over output must still tell the parts apart
      if (!settings.contains(parts[i])) add(parts[i], i == 0 ? name : name + " part " + std::to_string(i + 1));
  }
}

/// In Base64, as in HTTP's basic authentication, a value has one spelling for each of the three offsets in a block.
void SecretFilter::add(std::string_view value, const std::string& name) {
  by_first_byte_.resize(256);
  const auto add_spelling = [&](std::string bytes) {
    by_first_byte_[static_cast<unsigned char>(bytes[0])].push_back({bytes, name});
  };
  add_spelling(std::string(value));
  for (std::size_t offset = 0; offset < 3; ++offset) {
    const std::size_t begin = (8 * offset + 5) / 6, end = 8 * (offset + value.size()) / 6;
    add_spelling(request_text::to_base64(std::string(offset, ' ').append(value)).substr(begin, end - begin));
  }
}

std::optional<SecretFilter::Match> SecretFilter::longest_match_at(std::string_view text, std::size_t at,
                                                                  bool may_end_inside) const {
  const auto is_digit_at = [&](std::size_t i) { return i < text.size() && secret_digits.contains(text[i]); };
  std::optional<Match> longest;
  const auto try_those_with = [&](char first) {
    for (const Secret& secret : by_first_byte_[static_cast<unsigned char>(first)]) {
      const auto [size, matched] = spelling_of_secret(secret.bytes, text.substr(at));
      if (matched < shortest_credential || (longest && longest->size >= size)) continue;
      const std::string_view after = text.substr(at + size);
      const bool is_whole = matched == secret.bytes.size();
      const std::string_view start = std::string_view(secret.bytes).substr(0, matched);
      const bool is_cut = after.empty()
                              ? may_end_inside && is_secret(secret.name, start)
                              : (after.starts_with("...") || after.starts_with("\"...")) && is_secret("", start);
      const bool is_other_number =
          consists_of(secret.bytes, {secret_digits}) && (!is_whole || is_digit_at(at - 1) || is_digit_at(at + size));
      if ((is_whole || is_cut) && !is_other_number) longest = Match{at, size, &secret};
    }
  };
  try_those_with(text[at]);
  if (const SecretEscape escape = escape_at_start(text.substr(at)); escape.size > 0) try_those_with(escape.bytes[0]);
  return longest;
}

std::vector<SecretFilter::Match> SecretFilter::matches_in(std::string_view text, bool may_end_inside) const {
  std::vector<Match> matches;
  for (std::size_t at = 0; !empty() && at < text.size();) {
    const auto match = longest_match_at(text, at, may_end_inside);
    if (match) matches.push_back(*match);
    at += match ? match->size : 1;
  }
  return matches;
}

std::string SecretFilter::masked(std::string_view text) const {
  std::string out;
  std::size_t copied = 0;
  for (const Match& match : matches_in(text, false)) {
    out.append(text.substr(copied, match.at - copied)).append("{env " + match.secret->name + "}");
    copied = match.at + match.size;
  }
  return out.append(text.substr(copied));
}

std::string SecretFilter::starred(std::string_view bytes) const {
  std::string out(bytes);
  for (const Match& match : matches_in(bytes, true)) out.replace(match.at, match.size, match.size, '*');
  for (const Secret& secret : by_first_byte_ | std::views::join) star_later_parts(secret.bytes, out);
  return out;
}

bool SecretFilter::occurs_in(std::string_view content) const {
  return std::ranges::any_of(matches_in(content, false), [](const Match& match) {
    return match.size >= match.secret->bytes.size() && is_secret("", match.secret->bytes);
  });
}

}  // namespace faultline
