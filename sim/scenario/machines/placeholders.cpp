// placeholders.cpp: fills in "{name}" and the like, and finds those that are misspelt.
#include <algorithm>
#include <charconv>
#include <set>
#include <stdexcept>

#include "sim/core/words.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/machines/project_paths.hpp"
#include "sim/scenario/machines/shell_variables.hpp"

namespace faultline {
namespace {

bool is_letter_of_placeholder(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

/// Is the word the keyword, but for capitals and for one letter that is wrong, missing, added or swapped?
bool resembles_keyword(std::string_view word, std::string_view keyword) {
  std::string small(word);
  for (char& c : small) c = static_cast<char>(c | 0x20);
  word = small;
  while (!word.empty() && !keyword.empty() && word.front() == keyword.front()) {
    word.remove_prefix(1);
    keyword.remove_prefix(1);
  }
  while (!word.empty() && !keyword.empty() && word.back() == keyword.back()) {
    word.remove_suffix(1);
    keyword.remove_suffix(1);
  }
  if (word.size() <= 1 && keyword.size() <= 1) return true;
  return word.size() == 2 && keyword.size() == 2 && word[0] == keyword[1] && word[1] == keyword[0];
}

/// The form of the placeholder that a text means, which begins behind a brace. Empty: the brace is an ordinary one.
std::string_view form_of_placeholder(std::string_view text) {
  const std::string_view word(text.begin(), std::ranges::find_if_not(text, is_letter_of_placeholder));
  const std::string_view rest = text.substr(word.size());
  if (rest.starts_with('}')) {
    for (const std::string_view keyword : {"name", "address", "index", "here"})
      if (resembles_keyword(word, keyword)) return keyword;
    if (word == "addr" || resembles_keyword(word, "adress")) return "address";
  } else if (rest.size() > 1 && rest[0] == ' ' && (is_letter_of_placeholder(rest[1]) || rest[1] == '{')) {
    if (resembles_keyword(word, "address")) return "address of NAME";
    if (resembles_keyword(word, "each")) return "each GROUP: text";
    if (resembles_keyword(word, "env") && word != "end") return "env NAME";
  } else if (word == "env" && rest.starts_with(" _")) {
    return "env NAME";
  }
  return {};
}

/// The place of the brace that closes the one at `open`, or npos.
std::size_t end_of_placeholder(std::string_view text, std::size_t open) {
  std::size_t depth = 0;
  for (std::size_t i = open; i < text.size(); ++i) {
    if (text[i] == '{') ++depth;
    if (text[i] == '}') --depth;
    if (depth == 0) return i;
  }
  return std::string_view::npos;
}

class PlaceholderFiller {
 public:
  /// A filler that only checks reads no variable, and looks only at the first and the last machine of a group.
  enum class Purpose : std::uint8_t { Check, Host, Machine };
  PlaceholderFiller(std::span<const PlacedMachine> all, Purpose purpose)
      : all_(all),
        only_checks_(purpose == Purpose::Check),
        is_for_machine_(purpose == Purpose::Machine) {}

  std::string fill(std::string_view text, const PlacedMachine& machine, int depth = 0) {
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
      const bool may_begin = text[i] == '{' && (i == 0 || text[i - 1] != '$');
      const std::string_view form = may_begin ? form_of_placeholder(text.substr(i + 1)) : std::string_view();
      if (form.empty()) {
        out += text[i];
        continue;
      }
      const std::size_t end = end_of_placeholder(text, i);
      if (end == std::string_view::npos) refuse(text.substr(i), ", which has no closing brace");
      const std::string_view whole = text.substr(i, end + 1 - i);
      if (i > 0 && text[i - 1] == '{' && text.substr(end + 1).starts_with('}')) {
        out += whole.substr(1);  // the first of the two braces is there already
        i = end + 1;
        continue;
      }
      if (depth == most_depth) refuse(whole, " nested in too many other placeholders");
      if (is_for_machine_ && whole == "{here}" && !leaves_fixed_ancestors(path_at(text.substr(end + 1))))
        out += here_on_machines;
      else out += value(whole, form, machine, depth + 1);
      if (out.size() > json_text::max_bytes) refuse(whole, ", which expands to more than 16 MiB");
      i = end;
    }
    if (depth == 0 && !missing_.empty()) refuse_missing_variables();
    return out;
  }

  /// The sources in the placeholders {env NAME} that fill() has met.
  const std::set<std::string>& variables() const { return variables_; }

 private:
  static constexpr int most_depth = 4;

  static std::string_view path_at(std::string_view text) { return text.substr(0, text.find_first_of(" \n:{")); }

  [[noreturn]] static void refuse(std::string_view placeholder, const std::string& why) {
    throw std::runtime_error("found " + json_text::shorten(placeholder, 60) + why);
  }

  std::string value(std::string_view whole, std::string_view form, const PlacedMachine& machine, int depth) {
    const std::string_view inside = whole.substr(1, whole.size() - 2);
    if (inside == "name") return machine.name;
    if (inside == "address") return dotted_address(machine.address);
    if (inside == "index") return std::to_string(machine.index);
    if (inside == "here") return machine.group->here;
    if (inside.starts_with("address of ")) return address_of(whole, fill(inside.substr(11), machine, depth));
    const std::size_t colon = inside.find(':');
    std::optional<std::string_view> text;
    if (colon != std::string_view::npos) text = inside.substr(colon + 1);
    if (text && text->starts_with(' ')) text->remove_prefix(1);
    const std::string_view head = inside.substr(0, colon);
    if (head.starts_with("each ") && text) return each(whole, head.substr(5), *text, depth);
    if (head.starts_with("env ")) {
      const auto otherwise = text ? std::optional(fill(*text, machine, depth)) : std::nullopt;
      return variable(whole, head.substr(4), otherwise, machine);
    }
    refuse(whole, ", which is not a placeholder; did you mean {" + std::string(form) +
                      "}? Double the braces to keep the text as it is");
  }

  std::string address_of(std::string_view whole, const std::string& name) const {
    const auto found = std::ranges::find(all_, name, &PlacedMachine::name);
    if (found != all_.end()) return dotted_address(found->address);
    std::vector<std::string> names;
    for (const PlacedMachine& machine : all_) names.push_back(machine.name);
    refuse(whole, ", but there is no machine " + json_text::quote(json_text::shorten(name, 40)) + choices(name, names));
  }

  std::string each(std::string_view whole, std::string_view group, std::string_view text, int depth) {
    std::string out;
    bool is_known = false;
    for (const PlacedMachine& machine : all_) {
      if (machine.group->name != group) continue;
      if (only_checks_ && machine.index != 0 && machine.index + 1 != machine.group->count) continue;
      out += (is_known ? "," : "") + fill(text, machine, depth);
      is_known = true;
      if (out.size() > json_text::max_bytes) break;  // the caller refuses it
    }
    if (is_known) return out;
    std::vector<std::string> names;
    for (const PlacedMachine& machine : all_)
      if (machine.index == 0) names.push_back(machine.group->name);
    refuse(whole, ", but there is no such group of machines" + choices(group, names));
  }

  std::string variable(std::string_view whole, std::string_view reference, const std::optional<std::string>& otherwise,
                       const PlacedMachine& machine) {
    const std::string source(reference.substr(0, reference.find(env_word_keyword)));
    const auto fits = [](char c) { return is_letter_of_placeholder(c) || (c >= '0' && c <= '9') || c == '_'; };
    if (!source.contains(env_files_keyword) && !std::ranges::all_of(source, fits))
      refuse(whole, ", but a variable name may contain only letters, digits and _");
    variables_.insert(source);
    if (only_checks_) return otherwise.value_or("");
    const auto value = find_variable(source, machine.group->here, machine.host);
    if (!value && !otherwise && !std::ranges::contains(missing_, source)) missing_.push_back(source);
    if (!value || source == reference) return value.value_or(otherwise.value_or(""));
    const std::vector<std::string_view> words = words_of_value(*value);
    std::size_t number = 0;
    std::from_chars(reference.begin() + source.size() + env_word_keyword.size(), reference.end(), number);
    if (number == 0 || number > words.size()) refuse(whole, ", but the variable has no such word");
    return std::string(words[number - 1]);
  }

  [[noreturn]] void refuse_missing_variables() const {
    const bool is_one = missing_.size() == 1;
    throw std::runtime_error((is_one ? "the variable " : "the variables ") + enumerate(missing_) +
                             (is_one ? " is not set; set it" : " are not set; set them") + " in your shell or in .env");
  }

  static std::string choices(std::string_view name, std::vector<std::string> names) {
    constexpr std::size_t most_shown = 12;
    const std::string guess = did_you_mean(name, names);
    if (names.size() > most_shown) {
      names.resize(most_shown);
      names.emplace_back("more");
    }
    return guess + " (there are: " + enumerate(names) + ")";
  }

  std::span<const PlacedMachine> all_;
  bool only_checks_, is_for_machine_;
  std::set<std::string> variables_;
  std::vector<std::string> missing_;
};

}  // namespace

std::size_t length_of_placeholder(std::string_view text) {
  if (!text.starts_with('{') || form_of_placeholder(text.substr(1)).empty()) return 0;
  return std::min(end_of_placeholder(text, 0), text.size() - 1) + 1;
}

std::string fill_placeholders(std::string_view text, const PlacedMachine& machine, std::span<const PlacedMachine> all) {
  return PlaceholderFiller(all, PlaceholderFiller::Purpose::Host).fill(text, machine);
}

std::string fill_placeholders_on_machine(std::string_view text, const PlacedMachine& machine,
                                         std::span<const PlacedMachine> all) {
  return PlaceholderFiller(all, PlaceholderFiller::Purpose::Machine).fill(text, machine);
}

std::optional<std::string> why_wrong_placeholders(std::string_view text, const PlacedMachine& machine,
                                                  std::span<const PlacedMachine> all) {
  try {
    PlaceholderFiller(all, PlaceholderFiller::Purpose::Check).fill(text, machine);
    return std::nullopt;
  } catch (const std::runtime_error& e) {
    return e.what();
  }
}

std::set<std::string> variables_in_placeholders(std::string_view text, const PlacedMachine& machine,
                                                std::span<const PlacedMachine> all) {
  PlaceholderFiller filler(all, PlaceholderFiller::Purpose::Check);
  try {
    filler.fill(text, machine);
  } catch (const std::runtime_error&) {  // why_wrong_placeholders() reports it
    return filler.variables();
  }
  return filler.variables();
}

}  // namespace faultline
