#include "check/history/read/event_source.hpp"

#include <algorithm>
#include <utility>

#include <spdlog/fmt/fmt.h>
#include "check/history/etcd_model.hpp"
#include "check/history/models.hpp"
#include "check/history/read/error_words.hpp"
#include "check/history/read/field_mapping.hpp"
#include "check/history/read/timed_operations.hpp"
#include "check/history/read/vocabulary.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::history {
namespace {

constexpr std::size_t max_operations = 1'000'000;
/// Marks a client with a name while the numbers of the others are not all known.
constexpr std::uint64_t has_name_bit = std::uint64_t{1} << 63;

bool looks_like_fault(std::string_view process, std::string_view function) {
  return std::ranges::any_of(vocabulary::faults, [&](std::string_view word) {
    return process.find(word) != process.npos || function.find(word) != function.npos;
  });
}

bool is_name(const edn::Form& form) {
  if (form.kind != edn::Kind::Other) return form.kind == edn::Kind::Keyword || form.kind == edn::Kind::Text;
  const char first = form.text[0];  // of a symbol
  return (first >= 'a' && first <= 'z') || (first >= 'A' && first <= 'Z');
}

bool is_nemesis(const edn::Form* process) {
  return process && (process->text == "nemesis" || process->text == ":nemesis" || process->text == "Nemesis");
}

bool is_true_member(const edn::Form* form) { return form && form->kind == edn::Kind::Boolean && form->number != 0; }

std::string word_of_member(const edn::Form* form, const char* name) {
  if (!form || form->kind == edn::Kind::Nil) return "";
  if (!is_name(*form)) throw UnfitRecord(*form, std::string(name) + " must be a word, found " + shown(*form));
  return form->text;
}

Time time_of_member(const edn::Form* form) {
  if (!form || form->kind == edn::Kind::Nil) return Moment::untimed;
  const auto number = whole_number_or_text(*form);
  if (number == -1) return Moment::untimed;  // as Jepsen writes a history without times
  if (!number || *number < 0)
    throw UnfitRecord(*form,
                      "time must be a non-negative integer in nanoseconds, found " + shown(*form) +
                          (!number && stamp_of_member(*form) ? "; --field time=time takes fractions and dates" : ""));
  return Time(Duration(*number));
}

void remove_errors(edn::Form& map) {
  for (std::size_t i = 0; map.kind == edn::Kind::Map && i + 1 < map.items.size(); i += 2) {
    const std::string& name = map.items[i].text;
    if (is_spelling_of("err", name) || is_spelling_of("error", name)) map.items[i + 1] = {};
    if (is_spelling_of("output", name) || is_spelling_of("result", name)) remove_errors(map.items[i + 1]);
  }
}

/// [Return result] of a read that has a result beside its Error, or else nil.
edn::Form answer_despite_error(edn::Form record, const Model& model) try {
  remove_errors(record);
  Findings ignored;
  const auto read = read_timed_operation(record, model, ignored);
  const Function* f = read && read->result && model.name != EtcdStore::name ? model.find(read->function) : nullptr;
  if (!f || f->returns != Returns::Value || is_unset_value(*read->result)) return {};
  const edn::Form time{.kind = edn::Kind::Number, .number = read->returned.time_since_epoch().count()};
  return {.kind = edn::Kind::List, .items = {time, *read->result}};
} catch (const UnfitRecord&) {
  return {};  // it can only be read as an error
}

}  // namespace

EventSource::EventSource(const Model* model, Findings& findings, ReadingOptions options)
    : model_(model),
      findings_(findings),
      options_(std::move(options)),
      values_(model && !model->find("add") && !model->find("broadcast")) {
  if (!options_.result_field) options_.result_field = options_.value_field;
  if (options_.initial) initial_ = edn::Reader(*options_.initial).next();
}

void EventSource::read(TextWindow& window, Format format) {
  is_json_ = format == Format::Jsonl;
  RecordReader records(window, format, findings_);
  while (!is_past_limit_) {
    std::optional<Record> record = records.next();
    if (!record) break;
    try {
      const bool is_operation = model_ && !options_.type_field &&
                                is_timed_operation(record->map, !are_timed_operations_ && !store_.entries.empty());
      if (is_operation) read_operation(*record, window);
      else read_event(*record, window);
    } catch (const UnfitRecord& wrong) {
      findings_.complain(window.place(wrong.offset), wrong.what());
    }
  }
  if (is_past_limit_) return;
  cut_value_ = records.cut_value();
  check_mapped_values();
  rank_chosen_times();
  if (initial_) error_outputs_.add_written(*initial_);
  error_outputs_.complain(findings_);
  if (unanswered_ > 0)
    findings_.note(
        "operations with an Error or without Return may take effect at any later time, or never; there are " +
        std::to_string(unanswered_));
  note_unused_members();
  number_named_clients();
  survey_values();
}

void EventSource::note_unused_members() {
  const std::string names = unused_.names();
  if (names.empty() || (options_.key_field && options_.time_field)) return;
  findings_.note("each invocation has unused fields: " + json_text::shorten(names, 80) +
                 "; --field ROLE=NAME maps one, such as the key");
}

void EventSource::add_doubts(std::span<const EventNumbers> events, Sorting sorting, Reading& reading) const {
  const bool is_indexed = signs_.does_index_ascend();
  if (!options_.key_field && is_json_) unused_.doubt_keys(events, reading);
  else if (!options_.key_field && !is_indexed) unused_.doubt_named_keys(events, reading);
  if (!options_.time_field && !options_.order && !is_indexed) unused_.doubt_times(events, reading);
  if (sorting.may_be_skewed) doubt_sorting(events, reading);
  if (cut_value_) doubt_last_value(*cut_value_, *model_, reading, findings_);
}

Time EventSource::chosen_time(const edn::Form* time) {
  if (!time || time->kind == edn::Kind::Nil) return Moment::untimed;
  const std::optional<Stamp> stamp = stamp_of_member(*time);
  if (!stamp)
    throw UnfitRecord(*time, "a time must be a number, or a date such as 2024-01-06T15:07:52Z, found " + shown(*time) +
                                 "; convert it, or sort the lines and use --order lines instead");
  chosen_times_.resize(store_.entries.size() + 1);
  chosen_times_.back() = *stamp;
  return Time(Duration(stamp->whole));
}

/// The unit of times with fractions is not known. So each event gets the rank of its time.
void EventSource::rank_chosen_times() {
  if (std::ranges::all_of(chosen_times_, [](const Stamp& stamp) { return stamp.fraction == 0; })) return;
  std::vector<Stamp> sorted = chosen_times_;
  std::ranges::sort(sorted);
  for (StoredEvent& event : store_.entries)
    if (event.at != Moment::untimed)
      event.at = Time(Duration(std::ranges::lower_bound(sorted, chosen_times_[event.number]) - sorted.begin()));
}

/// Complains only of the first event that lacks one, because the name is more likely wrong than the events.
bool EventSource::has_chosen_members(const EventMembers& members, const RawEvent& event) {
  using enum FieldRole::Required;
  for (const FieldRole& role : field_roles) {
    const std::optional<std::string>& name = options_.*role.field;
    if (!name || name == no_field) continue;
    if (role.required == EachButInfo ? event.type == "info" : event.type != (role.required == SomeOk ? "ok" : "invoke"))
      continue;
    if (members.*role.member) {
      seen_roles_.insert(role.name);
    } else if (role.required == SomeInvocation || role.required == SomeOk) {
      first_without_role_.try_emplace(role.name, event.place);
    } else {
      if (!std::exchange(lacks_chosen_member_, true))
        findings_.complain(event.place, fmt::format("found an event without the field {}, which is mapped to {}; "
                                                    "add it to the events, or correct the mapping",
                                                    json_text::shorten(*name, 40), role.name));
      return false;
    }
  }
  return true;
}

void EventSource::check_mapped_values() {
  for (const FieldRole& role : field_roles) {
    const auto first = first_without_role_.find(role.name);
    if (first == first_without_role_.end() || seen_roles_.contains(role.name)) continue;
    findings_.complain(first->second,
                       fmt::format("found no {} event with the field {}; map the right one with --field {}=NAME",
                                   role.required == FieldRole::Required::SomeOk ? "ok" : "invoke",
                                   json_text::shorten(*(options_.*role.field), 40), role.name));
  }
}

void EventSource::read_event(Record& record, const TextWindow& window) {
  EventMembers members = members_of_event(record.map, options_);
  if (is_nemesis(members.process)) return findings_.skip(nemesis_skipped);
  RawEvent event{.place = window.place(record.map.offset), .fail = record.fail};
  event.type = word_of_member(members.type, "type");
  const bool is_stranger = members.process && is_name(*members.process) && !whole_number_or_text(*members.process) &&
                           !named_.contains(members.process->text);
  event.function = is_stranger && event.type == "info" ? "" : word_of_member(members.f, "f");
  if (is_stranger && skips_stranger(*members.process, event, members.value)) return;
  event.client = client_of(members.process);
  event.at = options_.time_field ? chosen_time(members.time) : time_of_member(members.time);
  const auto is_list_of_maps = [](const edn::Form& f) { return !f.items.empty() && f.items[0].kind == edn::Kind::Map; };
  if (event.type.empty() && !members.f && std::ranges::any_of(record.map.items, is_list_of_maps))
    throw UnfitRecord(record.map, "found a list of events inside a map or an object; pass only the list");
  if (!has_chosen_members(members, event)) return;
  if (event.type.empty())
    throw UnfitRecord(record.map,
                      "found an event without type (invoke, ok, fail or info); --field type=NAME maps another field");
  if (are_timed_operations_) throw UnfitRecord(record.map, "found an event among operations with Call and Return");
  if (model_ && model_->name == EtcdStore::name)
    throw UnfitRecord(record.map, "found an event; the model etcd reads the reports of etcd's robustness tests");
  signs_.add(members, event, store_.entries.empty() ? nullptr : &store_.entries.back());
  if (members.key) event.key = *members.key;  // copied, because a mapped key may be part of the value
  if (edn::Form* value = event.type == "invoke" ? members.value : members.result) event.value = std::move(*value);
  event.is_final = is_true_member(members.is_final) || (event.function == "assign" && is_true_member(members.seeks));
  if (!signs_.follows_stamps() && event.at == Moment::untimed) members.stamp = nullptr;  // an unused member, then
  keep(event);
  if (!is_past_limit_) unused_.add(record.map, members, store_.entries.back());
}

/// A process with a name becomes a client with its first event that may be a client's. Others inject faults.
bool EventSource::skips_stranger(const edn::Form& process, const RawEvent& event, const edn::Form* value) {
  if (event.type == "info") {
    findings_.skip("its process has a name and has invoked nothing");
    return true;
  }
  const bool may_be_steps = value && !value->items.empty() && !value->items[0].items.empty();
  if (model_ && !event.function.empty() && !may_be_steps && !model_->find(event.function) &&
      !find_function(event.function)) {
    if (!looks_like_fault(process.text, event.function))
      throw UnfitRecord(process, "found the process " + shown(process) + ", which may be a client, with the function " +
                                     to_text(Value(json_text::shorten(event.function, 40))) + ", which a " +
                                     std::string(model_->name) +
                                     " does not support; if it is not a client, name it nemesis");
    bystanders_.insert(process.text);
    findings_.skip("its process has a name and only injects faults");
    return true;
  }
  if (bystanders_.erase(process.text) > 0)
    findings_.complain(event.place, "found the client " + shown(process) +
                                        ", which has also called a function that a " + std::string(model_->name) +
                                        " does not support");
  return false;
}

void EventSource::read_operation(const Record& record, const TextWindow& window) {
  if (!are_timed_operations_ && !store_.entries.empty())
    throw UnfitRecord(record.map, "found an operation with Call and Return among events");
  are_timed_operations_ = true;
  if (has_field_mapping(options_))
    throw UnfitRecord(record.map, "found an operation with Call and Return, whose fields cannot be mapped");
  if (is_nemesis(client_member(record.map))) return findings_.skip(nemesis_skipped);
  std::optional<TimedOperation> operation = read_timed_operation(record.map, *model_, findings_);
  if (!operation) return;
  error_outputs_.add_written(operation->argument);
  error_outputs_.add_output(*operation, *model_, window);
  const std::uint64_t client = client_of(client_member(record.map));
  if (client == no_client) first_named_ = std::max<std::uint64_t>(first_named_, 1);
  RawEvent event{.place = window.place(record.map.offset),
                 .client = client == no_client ? 0 : client,
                 .at = operation->call,
                 .type = "invoke",
                 .function = std::move(operation->function),
                 .key = std::move(operation->key),
                 .value = std::move(operation->argument)};
  keep(event);
  unanswered_ += !operation->result;
  event.type = operation->result ? "ok" : "info";
  event.at = operation->result ? operation->returned : operation->call;
  event.value = operation->result ? std::move(*operation->result) : answer_despite_error(record.map, *model_);
  event.key.reset();
  keep(event);
}

std::uint64_t EventSource::client_of(const edn::Form* process) {
  if (!process || process->kind == edn::Kind::Nil) return no_client;
  const auto number = whole_number_or_text(*process);
  if (number && *number >= 0) {
    first_named_ = std::max(first_named_, static_cast<std::uint64_t>(*number) + 1);
    return static_cast<std::uint64_t>(*number);
  }
  if (is_name(*process)) return has_name_bit | named_.try_emplace(process->text, named_.size()).first->second;
  throw UnfitRecord(*process,
                    "process must be a non-negative integer, found " + shown(*process) + "; a name is allowed too");
}

void EventSource::keep(const RawEvent& event) {
  if (is_past_limit_) return;
  const bool invokes = event.type == "invoke";
  is_past_limit_ = (invokes ? invocations_ : store_.entries.size() - invocations_) == max_operations;
  if (is_past_limit_)
    return findings_.complain(event.place, "found more than 1,000,000 operations, which is the limit");
  invocations_ += invokes;
  if (event.key) values_.collect(*event.key);
  values_.collect(event.value);
  store_.add(event);
}

void EventSource::number_named_clients() {
  if (named_.empty()) return;
  for (StoredEvent& event : store_.entries)
    if (event.client != no_client && event.client >= has_name_bit) event.client += first_named_ - has_name_bit;
  constexpr std::size_t most_shown = 20;
  std::string note = "processes with names are clients:";
  for (std::uint64_t i = 0; i < std::min(named_.size(), most_shown); ++i)
    note += (i == 0 ? " " : ", ") + std::to_string(first_named_ + i) + " is " + name_of(first_named_ + i);
  findings_.note(note + (named_.size() > most_shown ? ", and so on in the order of their first lines" : ""));
}

std::string EventSource::name_of(std::uint64_t client) const {
  for (const auto& [name, number] : named_)
    if (first_named_ + number == client) return to_text(Value(json_text::shorten(name, 40)));
  return std::to_string(client);
}

std::optional<Value> EventSource::initial() const {
  if (!initial_) return std::nullopt;
  auto value = values_.value_of(*initial_);
  return value ? std::optional(*std::move(value)) : std::nullopt;
}

void EventSource::survey_values() {
  if (initial_) values_.collect(*initial_);
  if (initial_) values_.find_clashes(*initial_);
  for (std::size_t i = 0; values_.needs_second_pass() && i < store_.entries.size(); ++i) {
    const RawEvent event = store_.at(i);
    if (event.key) values_.find_clashes(*event.key);
    values_.find_clashes(event.value);
  }
  for (const std::string& note : values_.notes()) findings_.note(note);
}

Sorting EventSource::arrange() {
  const std::optional<EventOrder> wish = options_.order;
  if (is_past_limit_) {
    store_.entries.clear();  // nothing else is worth the time
    return {};
  }
  if (!are_timed_operations_) {
    const bool does_time_go_back = !std::ranges::is_sorted(store_.entries, {}, &StoredEvent::at);
    if (signs_.goes_back() && !wish && !does_time_go_back && !signs_.does_index_ascend()) signs_.complain(findings_);
    // Jepsen numbers its events in their true order. Its threads read the clock a moment earlier or later.
    if (!wish && signs_.does_index_ascend()) {
      if (does_time_go_back || signs_.goes_back())
        findings_.note(
            "a time goes back, but the index ascends, so the lines define the order; --order times sorts them");
      return {};
    }
    return order_events(store_, wish, findings_);
  }
  if (wish == EventOrder::Lines)
    findings_.complain({}, "found operations with Call and Return, which are ordered only by time; omit --order");
  if (model_->by_client) return order_events(store_, EventOrder::Times, findings_);
  order_operations(store_, first_named_ + named_.size(), findings_);
  return {};
}

Event EventSource::at(std::size_t entry) const {
  RawEvent raw = store_.at(entry);
  Event event;
  event.offset = raw.place.offset, event.line = raw.place.line, event.column = raw.place.column;
  if (raw.client != no_client) event.client = raw.client;
  event.type = std::move(raw.type), event.function = std::move(raw.function);
  event.at = raw.at, event.is_final = raw.is_final, event.fail = raw.fail;
  const auto value_of = [&](const edn::Form& form) {
    auto value = values_.value_of(form);
    if (value) return *std::move(value);
    event.unreadable = {event.offset, std::move(value).error(), event.line, event.column};
    return Value();
  };
  if (raw.key) event.key = value_of(*raw.key);
  event.value = value_of(raw.value);
  return event;
}

Event EventSource::take(std::size_t entry) {
  Event event = at(entry);
  store_.release(entry);
  return event;
}

}  // namespace faultline::history
