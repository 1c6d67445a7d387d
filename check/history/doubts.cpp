#include "check/history/doubts.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <tuple>

#include "check/history/form_values.hpp"
#include "check/history/timed_operations.hpp"
#include "sim/core/hash.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::history {
namespace {

/// A name that ends in one of these words is that of an object, such as k, reg or objectId.
constexpr std::string_view words_of_keys =
    " k key keys reg register obj object item entity resource path file var variable cell slot row doc document record "
    "account addr address location name queue topic lock counter set table bucket partition shard pk ";
/// These tell who ran an operation, where and how. So they are neither its key nor its time.
constexpr std::string_view words_of_circumstances =
    " node host hostname server replica peer leader primary coordinator endpoint url ip port src dest region zone dc "
    "datacenter client process thread worker session conn connection pid tid user index seq sequence op operation req "
    "request msg message trace span uuid txn tx error err exception debug status code reason note comment log level "
    "test run phase retry retries attempt attempts try tries latency duration lag rate timeout term epoch ballot "
    "version revision rev consistency isolation mode size bytes count ";

/// The last word of a name in lower case, without an id or a name behind it: "node" of "db/nodeId".
std::string main_word_of(std::string_view name) {
  std::vector<std::string> words;
  bool is_in_word = false, follows_small = false;
  for (const char c : name) {
    const bool is_small = c >= 'a' && c <= 'z', is_capital = c >= 'A' && c <= 'Z';
    if ((is_small || is_capital) && (!is_in_word || (is_capital && follows_small))) words.emplace_back();
    if (is_small || is_capital) words.back() += is_small ? c : static_cast<char>(c - 'A' + 'a');
    is_in_word = is_small || is_capital;
    follows_small = is_small;
  }
  if (words.size() > 1 && std::string_view(" id name no num ").find(" " + words.back() + " ") != std::string::npos)
    words.pop_back();
  return words.empty() ? "" : words.back();
}

bool is_named_by(std::string_view words, std::string_view name) {
  return words.find(" " + main_word_of(name) + " ") != words.npos;
}

std::int64_t hash_of_member(const edn::Form& form) {
  if (form.kind == edn::Kind::Number) return form.number;
  const auto value = FormValues().value_of(form);
  return static_cast<std::int64_t>(hash_of(value.index() == 0 ? to_text(std::get<0>(value)) : form.text));
}

/// When the invocation and the answer of an operation were, by another clock.
struct OtherTimes {
  Stamp call, answer;
};

/// Operations that touch overlap.
void order_by_other_times(History& history, const std::vector<OtherTimes>& times) {
  std::vector<std::tuple<Stamp, bool, std::uint64_t, Moment*>> moments;  // true: a return
  for (std::size_t i = 0; i < times.size(); ++i) {
    Operation& o = history.operations[i];
    moments.emplace_back(times[i].call, false, o.invoked.order, &o.invoked);
    if (o.outcome != Outcome::Unknown) moments.emplace_back(times[i].answer, true, o.returned.order, &o.returned);
  }
  std::ranges::sort(moments);
  for (std::size_t i = 0; i < moments.size(); ++i) std::get<Moment*>(moments[i])->order = i + 1;
  std::ranges::sort(history.operations, {}, [](const Operation& o) { return o.invoked.order; });
}

/// Adds the doubt if the times are possible: no operation returns before its call, and one takes time.
void doubt_order(std::vector<OtherTimes> times, std::string question, Reading& reading) {
  bool takes_time = false;
  for (std::size_t i = 0; i < times.size(); ++i) {
    if (reading.history.operations[i].outcome == Outcome::Unknown) continue;
    if (times[i].answer < times[i].call) return;
    takes_time = takes_time || times[i].call < times[i].answer;
  }
  if (!takes_time) return;
  reading.doubts.push_back(
      {std::move(question), [times = std::move(times)](History& history) { order_by_other_times(history, times); }});
}

/// Collects the values in `value` whose spelling in a log is longer than `start` and begins with it.
void collect_longer(const Value& value, std::string_view start, std::set<Value>& found) {
  if (const auto* list = value.as<Value::List>()) {
    for (const Value& item : *list) collect_longer(item, start, found);
    return;
  }
  const auto* text = value.as<std::string>();
  const std::string spelling = !text ? to_text(value) : text->starts_with('\'') ? text->substr(1) : ":" + *text;
  if (spelling.size() > start.size() && spelling.starts_with(start)) found.insert(value);
}

/// Whether the operations of a counter can reach a number that has one more digit than `read`.
bool can_count_further(const History& history, std::int64_t read) {
  const auto size_of = [](const Value& v) { return v.as<std::int64_t>() ? *v.as<std::int64_t>() : 1; };
  double reach = history.initial ? std::abs(static_cast<double>(size_of(*history.initial))) : 0;
  for (const Operation& o : history.operations)
    if (o.function != "read") reach += std::abs(static_cast<double>(size_of(o.argument)));
  return read != 0 && reach >= 10 * std::abs(static_cast<double>(read));
}

}  // namespace

void UnusedMembers::Column::add(const edn::Form& form, const StoredEvent& event) {
  last_event = event.number;
  if (event.role == EventRole::Invocation) {
    has_single_values = has_single_values && form.items.empty();
    may_be_key = may_be_key && form.kind != edn::Kind::Boolean && form.kind != edn::Kind::Map;
    if (may_be_key) {
      hashes.resize(event.number + 1);
      hashes.back() = hash_of_member(form);
    }
  }
  if (!may_be_time || event.role == EventRole::Info) return;
  const std::optional<Stamp> stamp = stamp_of_member(form);
  may_be_time = stamp.has_value();
  stamps.resize(event.number + 1);
  stamps.back() = stamp.value_or(Stamp());
}

void UnusedMembers::add(const edn::Form& map, const EventMembers& used, const StoredEvent& event) {
  const bool invokes = event.role == EventRole::Invocation;
  const bool is_first = invokes && !std::exchange(has_invocation_, true);
  if (!is_first && columns_.empty()) return;
  for (std::size_t i = 0; i + 1 < map.items.size(); i += 2) {
    const std::string& name = map.items[i].text;
    const edn::Form& form = map.items[i + 1];
    if (form.kind == edn::Kind::Nil || used.has(form)) continue;
    if (is_first) {
      const bool is_open = !is_named_by(words_of_circumstances, name);
      columns_[name] = {.may_be_key = is_open && !used.key, .may_be_time = is_open && event.at == Moment::untimed};
    }
    if (const auto column = columns_.find(name); column != columns_.end()) column->second.add(form, event);
  }
  if (invokes) std::erase_if(columns_, [&](const auto& column) { return column.second.last_event != event.number; });
  for (auto& [_, column] : columns_)
    if (event.role == EventRole::Answer && column.last_event != event.number) column.may_be_time = false;
}

std::string UnusedMembers::names() const {
  std::string names;
  for (const auto& [name, column] : columns_)
    if (column.has_single_values) names += (names.empty() ? "" : ", ") + name;
  return names;
}

void UnusedMembers::doubt_keys(std::span<const EventNumbers> events, Reading& reading) const {
  if (std::ranges::any_of(reading.history.operations, [](const Operation& o) { return !o.key.nil(); })) return;
  for (const auto& [name, column] : columns_) {
    const auto advances = [&](const EventNumbers& e) {
      return e.answer < column.stamps.size() && column.stamps.at(e.invocation) < column.stamps[e.answer];
    };
    if (!column.may_be_key || (column.may_be_time && std::ranges::any_of(events, advances))) continue;
    std::vector<std::int64_t> keys;
    keys.reserve(events.size());
    for (const EventNumbers& numbers : events) keys.push_back(column.hashes.at(numbers.invocation));
    const std::size_t different = std::set(keys.begin(), keys.end()).size();
    // What differs in all operations is their number, their time or the like.
    if (different < 2 || (different == keys.size() && !is_named_by(words_of_keys, name))) continue;
    const std::string shown_name = json_text::shorten(name, 40);
    reading.doubts.push_back(
        {"whether the member " + shown_name + " is the key; say --key-field " + shown_name + " or --key-field none",
         [keys = std::move(keys)](History& history) {
           for (std::size_t i = 0; i < keys.size(); ++i) history.operations[i].key = keys[i];
         }});
  }
}

void UnusedMembers::doubt_times(std::span<const EventNumbers> events, Reading& reading) const {
  for (const auto& [name, column] : columns_) {
    if (!column.may_be_time) continue;
    std::vector<OtherTimes> times;
    std::vector<std::pair<std::uint64_t, Stamp>> by_order;
    for (std::size_t i = 0; i < events.size(); ++i) {
      const Operation& o = reading.history.operations[i];
      times.push_back({column.stamps.at(events[i].invocation), {}});
      by_order.emplace_back(o.invoked.order, times.back().call);
      if (o.outcome == Outcome::Unknown) continue;
      times.back().answer = column.stamps.at(events[i].answer);
      by_order.emplace_back(o.returned.order, times.back().answer);
    }
    std::ranges::sort(by_order);
    const bool agrees_with_lines = std::ranges::is_sorted(by_order, {}, &std::pair<std::uint64_t, Stamp>::second);
    const auto is_like_first = [&](const OtherTimes& t) { return t.call == times.front().call; };
    if (agrees_with_lines || std::ranges::all_of(times, is_like_first)) continue;
    const std::string shown_name = json_text::shorten(name, 40);
    doubt_order(
        std::move(times),
        "whether the member " + shown_name + " is the time; say --time-field " + shown_name + " or --time-field none",
        reading);
  }
}

void doubt_sorting(std::span<const EventNumbers> events, Reading& reading) {
  std::vector<OtherTimes> times;
  times.reserve(events.size());
  for (const EventNumbers& numbers : events) times.push_back({{numbers.invocation}, {numbers.answer}});
  doubt_order(std::move(times),
              "whether the lines or the times give the order; say --order times if the clients have a common clock, "
              "or else --order lines",
              reading);
}

void doubt_last_value(const CutValue& cut, const Model& model, Reading& reading, Findings& findings) {
  constexpr std::size_t most_tried = 20;
  const std::vector<Operation>& operations = reading.history.operations;
  const auto last = std::ranges::find_if(operations, [&](const Operation& o) {
    return o.outcome == Outcome::Returned && o.returned.line == cut.place.line;
  });
  if (last == operations.end() || model.find(last->function)->returns != Returns::Value) return;
  const auto index = static_cast<std::size_t>(last - operations.begin());
  const std::string value = "the value " + json_text::shorten(cut.spelling, 40) + " at the end of the file";
  const std::string remedy = "; add a line break if it is whole, or else remove the line";
  const std::string question = "whether " + value + ", in line " + std::to_string(cut.place.line) + ", is cut" + remedy;

  std::set<Value> longer;
  if (reading.history.initial) collect_longer(*reading.history.initial, cut.spelling, longer);
  for (const Operation& o : operations) {
    collect_longer(o.argument, cut.spelling, longer);
    collect_longer(o.result, cut.spelling, longer);
    if (longer.size() > most_tried)
      return findings.complain(cut.place, "found " + value + ", which may be the start of many others" + remedy);
  }
  for (const Value& whole : longer)
    reading.doubts.push_back({question, [=](History& history) { history.operations[index].result = whole; }});

  // A counter returns numbers that no operation names.
  const auto* number = last->result.as<std::int64_t>();
  const bool counts = std::ranges::any_of(model.functions, [](const Function& f) { return f.takes == Takes::Number; });
  if (!number || !counts || !can_count_further(reading.history, *number)) return;
  reading.doubts.push_back({question, [=](History& history) {
                              Operation& o = history.operations[index];
                              o.outcome = Outcome::Unknown;
                              o.result = {};
                              o.returned = {};
                            }});
}

}  // namespace faultline::history
