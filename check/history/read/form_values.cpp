#include "check/history/read/form_values.hpp"

#include <algorithm>

#include "sim/scenario/json_text.hpp"

namespace faultline::history {
namespace {

bool is_among(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::contains(words, word);
}

/// Whether the list is a step of a transaction, such as [:r :x nil]. Its first word is a name and no value.
bool is_step_form(const edn::Form& form) {
  return form.kind == edn::Kind::List && form.items.size() == 3 && form.items[0].kind == edn::Kind::Keyword &&
         is_among(form.items[0].text, {"r", "w", "read", "write", "append"});
}

std::string character_named(const std::string& spelling) {
  constexpr std::pair<std::string_view, char> names[] = {{"\\newline", '\n'},  {"\\return", '\r'},
                                                         {"\\space", ' '},     {"\\tab", '\t'},
                                                         {"\\formfeed", '\f'}, {"\\backspace", '\b'}};
  for (const auto& [name, character] : names)
    if (spelling == name) return {'\\', character};
  return spelling;
}

/// Characters, regular expressions and symbols become texts that show what they were: \a, #"a" and 'a.
std::expected<Value, std::string> value_of_atom(const std::string& spelling) {
  if (spelling == "NaN") return *number_value("##NaN");
  if (spelling == "Infinity") return *number_value("##Inf");
  if (spelling == "-Infinity") return *number_value("##-Inf");
  if (auto number = number_value(spelling)) return *std::move(number);
  const std::size_t first = std::min(spelling.find_first_not_of("+-."), spelling.size());
  if (spelling[first] >= '0' && spelling[first] <= '9')
    return std::unexpected("found " + json_text::shorten(spelling, 40) +
                           ", which is not a number such as 1, 1N, 1.5, 1.5M, 1e3 or 1/3");
  if (is_among(spelling, {"null", "NULL", "None", "Nil", "undefined", "True", "False"}))
    return std::unexpected("found " + spelling + "; EDN has nil, true and false");
  if (spelling.starts_with('\\')) return Value(character_named(spelling));
  return Value(spelling.starts_with('#') ? spelling : "'" + spelling);
}

std::expected<Value, std::string> map_of_items(Value::List items) {
  std::vector<std::pair<Value, Value>> entries;
  entries.reserve(items.size() / 2);
  for (std::size_t i = 0; i + 1 < items.size(); i += 2)
    entries.emplace_back(std::move(items[i]), std::move(items[i + 1]));
  std::ranges::sort(entries, {}, &std::pair<Value, Value>::first);
  const auto twice = std::ranges::adjacent_find(entries, {}, &std::pair<Value, Value>::first);
  if (twice == entries.end()) return map_value(std::move(entries));
  return std::unexpected("found a map that has the key " + json_text::shorten(to_text(twice->first), 40) + " twice");
}

}  // namespace

void FormValues::collect(const edn::Form& form) {
  // Readers and models know these words by name.
  if (form.kind == edn::Kind::Keyword && !is_among(form.text, {"timed-out", "from", "to", "amount"}))
    keywords_.insert(form.text);
  if (form.kind == edn::Kind::Set && are_sets_values_)
    if (auto value = FormValues().value_of(form)) sets_.insert(*std::move(value));
  for (std::size_t i = is_step_form(form) ? 1 : 0; i < form.items.size(); ++i) collect(form.items[i]);
}

void FormValues::find_clashes(const edn::Form& form) {
  if (form.kind == edn::Kind::Text && keywords_.contains(form.text)) clashing_.insert(form.text);
  while (form.kind == edn::Kind::Text && form.text.starts_with(keyword_mark_)) keyword_mark_ += keyword_mark_;
  if (form.kind == edn::Kind::List && !sets_.empty() && !do_sets_clash_) {
    const auto value = FormValues().value_of(form);
    do_sets_clash_ = value && sets_.contains(*value);
  }
  for (const edn::Form& item : form.items) find_clashes(item);
}

std::vector<std::string> FormValues::notes() const {
  std::vector<std::string> notes;
  if (!clashing_.empty()) {
    const std::string word = json_text::shorten(*clashing_.begin(), 40);
    notes.push_back("the keyword :" + word + " and the string " + to_text(Value(word)) +
                    " are different values; the keyword is shown as " + to_text(Value(keyword_mark_ + word)));
  }
  if (do_sets_clash_)
    notes.emplace_back(
        R"(a set and a list of the same elements are different values; a set is shown as {"set" [1 2]})");
  return notes;
}

std::expected<Value, std::string> FormValues::value_of(const edn::Form& form) const {
  using edn::Kind;
  switch (form.kind) {
    case Kind::Nil:
      return Value();
    case Kind::Boolean:
      return Value(form.number != 0);
    case Kind::Number:
      return Value(form.number);
    case Kind::Text:
      return Value(form.text);
    case Kind::Keyword:
      return Value(clashing_.contains(form.text) ? keyword_mark_ + form.text : form.text);
    case Kind::Other:
      return value_of_atom(form.text);
    case Kind::List:
    case Kind::Set:
    case Kind::Map:
      break;
  }
  Value::List items;
  items.reserve(form.items.size());
  for (const edn::Form& item : form.items) {
    auto value = value_of(item);
    if (!value) return value;
    items.push_back(*std::move(value));
  }
  if (is_step_form(form)) items[0] = form.items[0].text;
  if (form.kind == Kind::Map) return map_of_items(std::move(items));
  if (form.kind == Kind::List) return Value(std::move(items));
  std::sort(items.begin(), items.end());
  if (do_sets_clash_) return map_value({{Value("set"), Value(std::move(items))}});
  return Value(std::move(items));
}

}  // namespace faultline::history
