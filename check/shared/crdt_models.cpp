#include "check/shared/crdt_models.hpp"

#include <algorithm>

namespace faultline::crdt {
namespace {

using Entries = std::map<std::string, std::set<std::string>>;

/// What a command does to a key.
struct KeyChange {
  std::string key;
  std::optional<std::string> text;  // nothing: it removes the key
};

std::optional<KeyChange> change_of(const Payload& command) {
  if (const auto c = command.as<Set::Add>()) return KeyChange{std::to_string(c->element), ""};
  if (const auto c = command.as<Set::Remove>()) return KeyChange{std::to_string(c->element), {}};
  if (const auto c = command.as<Register::Write>()) return KeyChange{"", std::to_string(c->value)};
  if (const auto c = command.as<KeyValue::Put>()) return KeyChange{c->key, c->value};
  if (const auto c = command.as<ConvergentMap::Remove>()) return KeyChange{c->key, {}};
  return {};
}

Entries entries_of(const Payload& value) {
  Entries entries;
  if (auto map = value.as<ConvergentMap::Value>()) return std::move(map->entries);
  if (const auto set = value.as<Set::Elements>())
    for (const std::uint64_t element : set->elements) entries[std::to_string(element)].emplace();
  if (const auto several = value.as<ConvergentRegister::Values>())
    for (const std::uint64_t number : several->values) entries[""].insert(std::to_string(number));
  if (const auto one = value.as<Register::Value>(); one && one->value) entries[""].insert(std::to_string(*one->value));
  return entries;
}

/// Says in words what a key should have. `value` tells whether the key belongs to a set, a map or a register.
std::string key_in_words(const Payload& value, const std::string& key, const std::set<std::set<std::string>>& allowed) {
  if (value.is<Set::Elements>()) return (allowed.contains({}) ? "a set without " : "a set with ") + key;
  std::string words;
  for (const auto& texts : allowed) {
    std::string together;
    for (const std::string& text : texts) together += (together.empty() ? "" : " and ") + text;
    words += (words.empty() ? "" : " or ") + (texts.empty() ? "nothing" : together);
  }
  return value.is<ConvergentMap::Value>() ? words + " under " + key : words;
}

std::string text_in_quotes(const std::vector<std::string>& characters) {
  constexpr std::size_t longest = 160;
  std::string text;
  for (std::size_t i = 0; i < std::min(characters.size(), longest); ++i) text += characters[i];
  return json::encode(text) + (characters.size() > longest ? "..." : "");
}

}  // namespace

// ---- counters

bool SumModel::add(const Update& update) {
  if (const auto plus = update.command.as<Counter::Add>()) sum_ += plus->amount;
  else if (const auto minus = update.command.as<ConvergentCounter::Subtract>()) sum_ -= minus->amount;
  else return false;
  return true;
}

bool SumModel::is_value(const Payload& value) {
  return value.is<Counter::Value>() || value.is<ConvergentCounter::Value>();
}

std::optional<std::string> SumModel::problem(const Payload& value) const {
  if (const auto growing = value.as<Counter::Value>(); growing && growing->value == sum_) return {};
  if (const auto falling = value.as<ConvergentCounter::Value>(); falling && falling->value == sum_) return {};
  std::string digits;
  for (Wide rest = sum_ < 0 ? -sum_ : sum_; rest > 0 || digits.empty(); rest /= 10)
    digits.insert(digits.begin(), static_cast<char>('0' + static_cast<int>(rest % 10)));
  const bool fits =
      value.is<Counter::Value>() ? sum_ == static_cast<std::uint64_t>(sum_) : sum_ == static_cast<std::int64_t>(sum_);
  return (sum_ < 0 ? "-" : "") + digits + (fits ? "" : ", which does not fit into the counter");
}

// ---- sets, maps and registers

bool KeyModel::add(const std::shared_ptr<const Update>& shared) {
  const Update& update = *shared;
  auto change = change_of(update.command);
  if (!change) return false;
  Key& key = keys_[change->key];
  if (change->text) key.was_written = true;
  else raise_to(key.removes, {{update.origin, update.number}});
  if (!change->text && update.has_target) key.was_removed_after_write = true;
  std::erase_if(key.latest, [&](const Write& old) { return update.has_seen(*old.update); });
  if (std::ranges::none_of(key.latest, [&](const Write& other) { return other.update->has_seen(update); }))
    key.latest.push_back({shared, std::move(change->text)});
  return true;
}

bool KeyModel::has_had(const Payload& command) const {
  const auto change = change_of(command);
  const auto key = change ? keys_.find(change->key) : keys_.end();
  return key != keys_.end() && key->second.was_written;
}

std::vector<CrdtSpecification> KeyModel::specifications_for(const Payload& value) {
  using enum CrdtSpecification;
  if (value.is<Set::Elements>()) return {AddWins, LastWriteWins, RemoveWins, TwoPhase, RemoveIsFinal};
  if (value.is<ConvergentMap::Value>()) return {AddWins, LastWriteWins, RemoveWins};
  if (value.is<ConvergentRegister::Values>()) return {AddWins};
  if (value.is<Register::Value>()) return {LastWriteWins};
  return {};
}

std::set<KeyModel::Texts> KeyModel::allowed(const Key& key, CrdtSpecification specification) {
  using enum CrdtSpecification;
  std::set<Texts> choices;
  if (specification == LastWriteWins) {
    for (const Write& write : key.latest) choices.insert(write.text ? Texts{*write.text} : Texts{});
    return choices;
  }
  const bool is_gone = (specification == TwoPhase && key.was_removed_after_write) ||
                       (specification == RemoveIsFinal && !key.removes.empty());
  Texts texts;
  for (const Write& write : key.latest) {
    const bool loses = specification == RemoveWins && !includes(write.update->past, key.removes);
    if (write.text && !is_gone && !loses) texts.insert(*write.text);
  }
  choices.insert(std::move(texts));
  return choices;
}

std::optional<std::string> KeyModel::problem(const Payload& value, CrdtSpecification specification) const {
  Entries entries = entries_of(value);
  for (const auto& [name, key] : keys_) {
    const std::set<Texts> choices = allowed(key, specification);
    const auto entry = entries.extract(name);
    if (!choices.contains(entry ? entry.mapped() : Texts{})) return key_in_words(value, name, choices);
  }
  for (const auto& [name, texts] : entries)  // keys without an update
    if (!texts.empty()) return key_in_words(value, name, std::set<Texts>{Texts{}});
  return {};
}

// ---- texts

void TextModel::describe(Update& update) const {
  const auto command = update.command.as<Document::Delete>();
  if (!command || command->position >= last_.size()) return;
  update.has_target = true;
  update.character = last_[command->position];
  const auto left = static_cast<std::uint64_t>(std::ranges::count(last_, update.character)) - 1;
  update.gone = counts_.at(update.character).inserted - left;
}

bool TextModel::add(const Update& update) {
  if (const auto insert = update.command.as<Document::Insert>()) {
    for (const std::string& character : Document::characters(insert->text)) ++counts_[character].inserted;
    return true;
  }
  if (!update.command.is<Document::Delete>()) return false;
  if (!update.has_target) return true;
  Count& count = counts_[update.character];
  count.least_deleted = std::max(count.least_deleted, update.gone);
  ++count.most_deleted;
  just_deleted_.insert(update.character);
  return true;
}

std::optional<std::string> TextModel::problem(const Document::Value& value, const Update* own) {
  Characters text = Document::characters(value.text);
  auto wrong = own ? wrong_edit(text, *own) : wrong_count(text);
  if (!wrong && !own) wrong = wrong_order(text);
  last_ = std::move(text);
  just_deleted_.clear();
  return wrong;
}

std::optional<std::string> TextModel::wrong_edit(const Characters& text, const Update& own) const {
  Characters expected = last_;
  const auto place = [&](std::uint64_t position) {
    return expected.begin() + static_cast<std::ptrdiff_t>(std::min<std::uint64_t>(position, expected.size()));
  };
  if (const auto insert = own.command.as<Document::Insert>()) {
    const Characters inserted = Document::characters(insert->text);
    expected.insert(place(insert->position), inserted.begin(), inserted.end());
  } else if (const auto command = own.command.as<Document::Delete>(); command && own.has_target) {
    expected.erase(place(command->position));
  }
  if (text == expected) return {};
  return text_in_quotes(expected);
}

std::optional<std::string> TextModel::wrong_count(const Characters& text) const {
  std::map<std::string_view, std::uint64_t> found;
  for (const std::string& character : text) ++found[character];
  for (const auto& [character, count] : counts_) {
    const std::uint64_t times = found[character];
    found.erase(character);
    const bool has_too_few = times + count.most_deleted < count.inserted;
    if (has_too_few || times + count.least_deleted > count.inserted)
      return std::string("a text with ") + (has_too_few ? "more " : "fewer ") + json::encode(character);
  }
  if (found.empty()) return {};
  return "a text without " + json::encode(std::string(found.begin()->first));
}

std::optional<std::string> TextModel::wrong_order(const Characters& text) const {
  auto next = text.begin();
  for (const std::string& character : last_) {
    if (just_deleted_.contains(character)) continue;
    next = std::find(next, text.end(), character);
    if (next == text.end()) return "a text that keeps the order of " + text_in_quotes(last_);
    ++next;
  }
  return {};
}

}  // namespace faultline::crdt
