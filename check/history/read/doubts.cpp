#include "check/history/read/doubts.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <set>
#include <tuple>

#include "check/history/read/form_values.hpp"
#include "check/history/read/member_names.hpp"
#include "sim/core/hash.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::history {
namespace {

constexpr std::int64_t hash_of_no_member = std::numeric_limits<std::int64_t>::min();
/// Limits the memory for members that the first invocation lacks.
constexpr std::size_t most_late_columns = 64;
/// A member is not the end of operations if so many more answers lack it than have it.
constexpr std::size_t most_without_end = 64;

/// Appends the numbers in a form of any shape, so that the texts of two times sort as the times do.
void append_sortable(std::string& out, const edn::Form& form) {
  constexpr std::string_view digits = "0123456789";
  const std::string text = form.kind == edn::Kind::Number ? std::to_string(form.number) : form.text;
  for (std::size_t at = text.find_first_of(digits); at != text.npos; at = text.find_first_of(digits, at)) {
    const std::size_t end = std::min(text.find_first_not_of(digits, at), text.size());
    const bool is_fraction = at > 0 && (text[at - 1] == '.' || text[at - 1] == ',');
    out += is_fraction ? '!' : static_cast<char>('A' + std::min<std::size_t>(end - at, 25));
    out += text.substr(at, end - at) + ' ';
    at = end;
  }
  for (const edn::Form& item : form.items) append_sortable(out, item);
}

/// Whether operations with the same `part`, such as their client, have the same key.
template <class T> bool follows_from(T Operation::* part, const History& history, std::span<const std::int64_t> keys) {
  std::map<T, std::int64_t> first;
  for (std::size_t i = 0; i < keys.size(); ++i)
    if (first.try_emplace(history.operations[i].*part, keys[i]).first->second != keys[i]) return false;
  return true;
}

/// Whether several reads return what was last written under another key, and not under their own.
bool are_keys_crossed(const History& history, std::span<const std::int64_t> keys) {
  constexpr int enough = 3;
  std::map<Value, std::int64_t> key_of_value;
  std::map<std::int64_t, Value> value_of_key;
  int crossings = 0;
  for (std::size_t i = 0; i < keys.size() && crossings < enough; ++i) {
    const Operation& o = history.operations[i];
    if (o.outcome == Outcome::Failed || (o.function == "cas" && o.result == Value(false))) continue;
    if (o.argument.nil()) {
      crossings +=
          key_of_value.contains(o.result) && key_of_value[o.result] != keys[i] && value_of_key[keys[i]] != o.result;
      continue;
    }
    const auto* pair = o.function == "cas" ? o.argument.as<Value::List>() : nullptr;
    const Value& written = pair ? pair->back() : o.argument;
    if (!written.nil()) key_of_value[written] = keys[i];
    value_of_key[keys[i]] = written;
  }
  return crossings == enough;
}

/// The members that do not count, and those of the maps among them under names such as "meta.ts".
struct UnusedMember {
  std::string name;
  const edn::Form* form;
  bool is_inner = false;
};
std::vector<UnusedMember> unused_members_of(const edn::Form& map, const EventMembers& used) {
  std::vector<UnusedMember> members;
  for (std::size_t i = 0; i + 1 < map.items.size(); i += 2) {
    const edn::Form& form = map.items[i + 1];
    if (form.kind == edn::Kind::Nil || used.has(form)) continue;
    members.push_back({map.items[i].text, &form});
    for (std::size_t j = 0; form.kind == edn::Kind::Map && j + 1 < form.items.size(); j += 2)
      if (form.items[j + 1].kind != edn::Kind::Nil && !used.has(form.items[j + 1]))
        members.push_back({map.items[i].text + "." + form.items[j].text, &form.items[j + 1], true});
  }
  return members;
}

/// For a member that --field time=NAME cannot read.
std::string question_of_odd_time(const std::string& name) {
  return "whether the field " + json_text::shorten(name, 40) +
         " is the time; use --field time=none if it is not, or else give each invocation and response an integer in "
         "the field time";
}

/// `role` is "key" or "time".
std::string question_of_member(const std::string& name, const std::string& role) {
  const std::string member = json_text::shorten(name, 40), option = "--field " + role + "=";
  return "whether the field " + member + " is the " + role + "; use " + option + member + " or " + option + "none";
}

std::int64_t hash_of_member(const edn::Form& form) {
  if (form.kind == edn::Kind::Number) return form.number;
  const auto value = FormValues().value_of(form);
  return static_cast<std::int64_t>(hash_of(value ? to_text(*value) : form.text));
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

Doubt doubt_of_order(std::string question, std::vector<OtherTimes> times) {
  return {Doubt::Topic::Order, std::move(question),
          [times = std::move(times)](History& history) { order_by_other_times(history, times); }};
}

/// Adds the doubt if the times are possible: no operation returns before its call, and one takes time.
bool doubt_order(std::vector<OtherTimes> times, std::string question, Reading& reading) {
  bool takes_time = false;
  for (std::size_t i = 0; i < times.size(); ++i) {
    if (reading.history.operations[i].outcome == Outcome::Unknown) continue;
    if (times[i].answer < times[i].call) return false;
    takes_time = takes_time || times[i].call < times[i].answer;
  }
  if (takes_time) reading.doubts.push_back(doubt_of_order(std::move(question), std::move(times)));
  return takes_time;
}

/// For a member with a time in each invocation and answer. Returns whether it has added the doubt.
bool doubt_stamps(std::span<const Stamp> stamps, std::span<const EventNumbers> events, const std::string& question,
                  Reading& reading) {
  std::vector<OtherTimes> times;
  std::vector<std::pair<std::uint64_t, Stamp>> by_order;
  for (std::size_t i = 0; i < events.size(); ++i) {
    const Operation& o = reading.history.operations[i];
    times.push_back({stamps[events[i].invocation], {}});
    by_order.emplace_back(o.invoked.order, times.back().call);
    if (o.outcome == Outcome::Unknown) continue;
    times.back().answer = stamps[events[i].answer];
    by_order.emplace_back(o.returned.order, times.back().answer);
  }
  std::ranges::sort(by_order);
  const bool agrees_with_lines = std::ranges::is_sorted(by_order, {}, &std::pair<std::uint64_t, Stamp>::second);
  const auto is_like_first = [&](const OtherTimes& t) { return t.call == times.front().call; };
  if (agrees_with_lines || std::ranges::all_of(times, is_like_first)) return false;
  return doubt_order(std::move(times), question, reading);
}

/// For joined logs of which only the starts of operations are known, or only their ends. An operation lasted at most
/// until the next start of its client, or since its last end. So this tries the shortest and the longest operations.
void doubt_single_times(const std::vector<std::string>& times, bool are_ends, const std::string& question,
                        Reading& reading) {
  const std::vector<Operation>& operations = reading.history.operations;
  if (times.size() != operations.size() || std::ranges::is_sorted(times)) return;
  std::vector<std::string_view> sorted(times.begin(), times.end());
  std::ranges::sort(sorted);
  std::size_t different = 0;
  for (std::size_t i = 0; i < sorted.size(); ++i) different += sorted[i] != (i == 0 ? "" : sorted[i - 1]);
  if (are_ends && (different < 2 || 4 * different <= times.size())) return;  // such as a status, or a rare remark
  const auto rank = [&](std::size_t i) { return 2 * (std::ranges::lower_bound(sorted, times[i]) - sorted.begin()); };
  constexpr std::int64_t never = std::numeric_limits<std::int64_t>::max();
  std::vector<OtherTimes> shortest(times.size()), longest(times.size());
  std::int64_t later = never;  // the rank of the next greater time of this client
  for (std::size_t i = times.size(); i-- > 0;) {
    if (i + 1 == times.size() || operations[i + 1].client != operations[i].client) later = never;
    else if (times[i + 1] != times[i]) later = rank(i + 1);
    const bool has_earlier = i > 0 && operations[i - 1].client == operations[i].client;
    shortest[i] = {{rank(i)}, {rank(i)}};
    longest[i] = {{rank(i)}, {later - 1}};
    if (!are_ends) continue;
    const bool follows_tie = has_earlier && std::ranges::equal_range(sorted, times[i - 1]).size() > 1;
    longest[i].call = {has_earlier ? rank(i - 1) + (follows_tie ? 0 : 1) : -1};
    const bool has_own_time = has_earlier ? times[i] != times[i - 1] : !times[i].empty();
    longest[i].answer = {has_own_time ? rank(i) : later};
  }
  reading.doubts.push_back(doubt_of_order(question, std::move(shortest)));
  reading.doubts.push_back(doubt_of_order(question, std::move(longest)));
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

void UnusedMembers::Column::add(const edn::Form& form, const StoredEvent& event, bool is_of_new_client) {
  last_event = event.number;
  if (endpoint == Endpoint::End) {  // until now, the operation has the previous end of its client, or an empty string
    std::string time;
    append_sortable(time, form);
    if (event.role == EventRole::Invocation || time < endpoints.back()) endpoint = Endpoint::None;
    ++answers;
    endpoints.back() = std::move(time);
    return;
  }
  if (event.role == EventRole::Invocation) {
    has_single_values = has_single_values && form.items.empty();
    may_be_key = may_be_key && form.kind != edn::Kind::Boolean && form.kind != edn::Kind::Map;
    if (endpoint == Endpoint::Start) {
      std::string start;
      append_sortable(start, form);
      const bool ascends = is_of_new_client || endpoints.empty() || endpoints.back() < start;
      if (start.empty() || !ascends) endpoint = Endpoint::None;
      endpoints.push_back(std::move(start));
    }
    if (may_be_key) {
      hashes.resize(event.number + 1, hash_of_no_member);
      hashes.back() = hash_of_member(form);
    }
  }
  if (!may_be_time || event.role == EventRole::Info) return;
  const std::optional<Stamp> stamp = stamp_of_member(form);
  may_be_time = stamp.has_value();
  stamps.resize(event.number + 1);
  stamps.back() = stamp.value_or(Stamp());
}

/// Whether a member of an answer is new, and may be the time at which the operation ended.
bool UnusedMembers::may_be_end(const std::string& name, const StoredEvent& answer) {
  return are_grouped_ && invocations_ > 0 && invocations_ <= most_without_end && answer.at == Moment::untimed &&
         names_in_answers_.insert(name).second && hint_of_name(name) == NameHint::None;
}

void UnusedMembers::add(const edn::Form& map, const EventMembers& used, const StoredEvent& event) {
  const bool invokes = event.role == EventRole::Invocation;
  const bool is_first = invokes && ++invocations_ == 1;
  if (are_grouped_ && std::exchange(client_, event.client) != event.client)
    are_grouped_ = clients_.insert(event.client).second;
  const bool is_of_new_client = invokes && std::exchange(invoker_, event.client) != event.client;
  for (const auto& [name, form, is_inner] : unused_members_of(map, used)) {
    if (is_first) {
      const bool is_open = !is_inner && hint_of_name(name) != NameHint::Circumstance;
      const bool may_be_time = hint_of_name(name) == NameHint::None && event.at == Moment::untimed;
      columns_[name] = {.may_be_key = is_open && !used.key,
                        .may_be_time = may_be_time,
                        .endpoint = may_be_time ? Endpoint::Start : Endpoint::None};
      columns_[name].is_named_as_key = !is_inner && hint_of_name(name) == NameHint::Key;
    } else if (!invokes && may_be_end(name, event)) {
      columns_.try_emplace(
          name,
          Column{.endpoint = Endpoint::End, .is_in_all = false, .endpoints = std::vector<std::string>(invocations_)});
    } else if (invokes && !is_inner && !used.key && columns_.size() < most_late_columns && !columns_.contains(name) &&
               hint_of_name(name) == NameHint::Key) {
      columns_[name] = {.may_be_key = true, .is_in_all = false, .is_named_as_key = true};
    }
    if (const auto column = columns_.find(name); column != columns_.end())
      column->second.add(*form, event, is_of_new_client);
  }
  for (auto& [_, column] : columns_) {
    if (event.role == EventRole::Answer && column.last_event != event.number) column.may_be_time = false;
    if (!are_grouped_) column.endpoint = Endpoint::None;
    if (!invokes || column.last_event == event.number) continue;
    if (std::exchange(column.is_in_all, false)) column.endpoint = Endpoint::None;
    if (2 * column.answers + most_without_end < invocations_) column.endpoint = Endpoint::None;
    if (column.endpoint == Endpoint::End) column.endpoints.push_back(is_of_new_client ? "" : column.endpoints.back());
  }
  std::erase_if(columns_, [](const auto& column) {
    return !column.second.is_in_all && !column.second.is_named_as_key && column.second.endpoint == Endpoint::None;
  });
}

std::string UnusedMembers::names() const {
  std::string names;
  for (const auto& [name, column] : columns_)
    if (column.has_single_values && column.is_in_all) names += (names.empty() ? "" : ", ") + name;
  return names;
}

void UnusedMembers::doubt_key(const std::string& name, const Column& column, std::span<const EventNumbers> events,
                              Reading& reading) {
  if (std::ranges::any_of(reading.history.operations, [](const Operation& o) { return !o.key.nil(); })) return;
  const auto advances = [&](const EventNumbers& e) {
    return e.answer < column.stamps.size() && column.stamps.at(e.invocation) < column.stamps[e.answer];
  };
  if (!column.may_be_key || (column.may_be_time && std::ranges::any_of(events, advances))) return;
  std::vector<std::int64_t> keys;
  keys.reserve(events.size());
  for (const EventNumbers& numbers : events)
    keys.push_back(numbers.invocation < column.hashes.size() ? column.hashes[numbers.invocation] : hash_of_no_member);
  const std::size_t different = std::set(keys.begin(), keys.end()).size();
  const bool is_named_so = column.is_named_as_key;
  // What differs in all operations is their number, their time or the like.
  const bool is_unlike_key = different == keys.size() || follows_from(&Operation::function, reading.history, keys);
  if (different < 2 || (is_unlike_key && !is_named_so)) return;
  const bool is_of_client = !is_named_so && follows_from(&Operation::client, reading.history, keys);
  const bool spares_ok = is_of_client || (!is_named_so && are_keys_crossed(reading.history, keys));
  const auto apply = [keys = std::move(keys)](History& history) {
    for (std::size_t i = 0; i < keys.size(); ++i) history.operations[i].key = keys[i];
  };
  reading.doubts.push_back({Doubt::Topic::Key, question_of_member(name, "key"), apply, spares_ok});
}

void UnusedMembers::doubt_keys(std::span<const EventNumbers> events, Reading& reading) const {
  for (const auto& [name, column] : columns_) doubt_key(name, column, events, reading);
}

void UnusedMembers::doubt_named_keys(std::span<const EventNumbers> events, Reading& reading) const {
  for (const auto& [name, column] : columns_)
    if (column.is_named_as_key) doubt_key(name, column, events, reading);
}

void UnusedMembers::doubt_times(std::span<const EventNumbers> events, Reading& reading) const {
  for (const auto& [name, column] : columns_) {
    const std::string question = column.may_be_time ? question_of_member(name, "time") : question_of_odd_time(name);
    if (column.may_be_time && doubt_stamps(column.stamps, events, question, reading)) continue;
    if (column.endpoint != Endpoint::None)
      doubt_single_times(column.endpoints, column.endpoint == Endpoint::End, question, reading);
  }
}

void doubt_sorting(std::span<const EventNumbers> events, Reading& reading) {
  std::vector<OtherTimes> times;
  times.reserve(events.size());
  for (const EventNumbers& numbers : events) times.push_back({{numbers.invocation}, {numbers.answer}});
  doubt_order(std::move(times),
              "whether the lines or the times define the order; use --order times if the clients have a common clock, "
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
  const std::string remedy = "; add a line break if it is complete, or else remove the line";
  const std::string question =
      "whether " + value + ", in line " + std::to_string(cut.place.line) + ", is truncated" + remedy;

  std::set<Value> longer;
  if (reading.history.initial) collect_longer(*reading.history.initial, cut.spelling, longer);
  for (const Operation& o : operations) {
    collect_longer(o.argument, cut.spelling, longer);
    collect_longer(o.result, cut.spelling, longer);
    if (longer.size() > most_tried)
      return findings.complain(cut.place, "found " + value + ", which may be the start of many others" + remedy);
  }
  for (const Value& whole : longer)
    reading.doubts.push_back(
        {Doubt::Topic::Value, question, [=](History& history) { history.operations[index].result = whole; }});

  // A counter or a log returns numbers that no operation names.
  const auto* number = last->result.as<std::int64_t>();
  const bool counts =
      last->function == "send" || std::ranges::contains(model.functions, Takes::Number, &Function::takes);
  if (!number || !counts || !can_count_further(reading.history, *number)) return;
  reading.doubts.push_back({Doubt::Topic::Value, question, [=](History& history) {
                              Operation& o = history.operations[index];
                              o.outcome = Outcome::Unknown;
                              o.result = {};
                              o.returned = {};
                            }});
}

}  // namespace faultline::history
