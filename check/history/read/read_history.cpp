#include "check/history/read/read_history.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "check/history/etcd_model.hpp"
#include "check/history/read/error_words.hpp"
#include "check/history/read/event_source.hpp"
#include "check/history/read/read_input.hpp"
#include "check/history/workloads/workloads.hpp"
#include "sim/core/text_file.hpp"
#include "sim/core/vocabulary.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::history {
namespace {

constexpr std::string_view event_types[] = {"invoke", "ok", "fail", "info"};

// ---- steps of transactions: ["r" key value], ["w" key value], ["append" key value]

/// Jepsen writes "r" and "read", "w" and "write".
std::string_view step_name(std::string_view word) {
  if (word == "read") return "r";
  if (word == "write") return "w";
  return word;
}
bool is_step(const Value& value) {
  const auto* list = value.as<Value::List>();
  const auto* word = list && list->size() == 3 ? (*list)[0].as<std::string>() : nullptr;
  return word && (*word == "r" || *word == "read" || *word == "w" || *word == "write" || *word == "append");
}
bool are_steps(const Value& value) {
  const auto* list = value.as<Value::List>();
  return list && std::ranges::all_of(*list, is_step);
}
/// Gives all steps their short names. Removes the values of reads from an invocation, because they are results.
void tidy_steps(Value& steps, bool is_invocation) {
  for (Value& step : std::get<Value::List>(steps.is)) {
    auto& parts = std::get<Value::List>(step.is);
    parts[0] = step_name(*parts[0].as<std::string>());
    if (is_invocation && parts[0] == Value("r")) parts[2] = {};
  }
}

/// Whether `answer` repeats the steps of the invocation, but for what was read.
bool may_answer(const Value& answer, const Value& invoked) {
  if (!are_steps(answer)) return false;
  return std::ranges::equal(*answer.as<Value::List>(), *invoked.as<Value::List>(), [](const Value& a, const Value& b) {
    const auto &told = *a.as<Value::List>(), &asked = *b.as<Value::List>();
    const auto name = step_name(*told[0].as<std::string>());
    return name == *asked[0].as<std::string>() && told[1] == asked[1] && (name == "r" || told[2] == asked[2]);
  });
}

// ---- keyed values: [key value], as jepsen.independent writes them

enum class Form : std::uint8_t { Keyed, Either, Plain };

/// Infers from one invocation whether the values of the history include keys. A write of ["k" 1] is ambiguous. A read
/// has no argument, but some histories put its result into the invocation. So in a read, both ["k" nil] and ["k" 1]
/// name a key.
Form form_of(const Event& event, const Function& f, const Model& model) {
  const auto* pair = event.value.as<Value::List>();
  if (event.key || !pair || pair->size() != 2) return Form::Plain;
  const Value& second = (*pair)[1];
  const auto* inner = second.as<Value::List>();
  switch (f.takes) {
    case Takes::Nothing:
      return (*pair)[0].as<Value::List>() ? Form::Plain : Form::Keyed;
    case Takes::Value:
      if (!model.wanted || model.wanted(f.name, event.value).empty()) return Form::Either;
      return model.wanted(f.name, second).empty() ? Form::Keyed : Form::Plain;
    case Takes::Number:
      return second.as<std::int64_t>() ? Form::Keyed : Form::Plain;
    case Takes::Text:
      return second.as<std::string>() ? Form::Keyed : Form::Plain;
    case Takes::Pair:
      return inner && inner->size() == 2 && !(*pair)[0].as<Value::List>() ? Form::Keyed : Form::Plain;
    case Takes::Steps:
    case Takes::Appends:
      return are_steps(second) ? Form::Keyed : Form::Plain;
  }
  return Form::Plain;
}
void take_apart(Event& event) {
  auto* pair = event.value.entries() ? nullptr : std::get_if<Value::List>(&event.value.is);
  if (!pair || pair->size() != 2) return;  // :timed-out, for example
  event.key = std::move((*pair)[0]);
  Value value = std::move((*pair)[1]);
  event.value = std::move(value);
}

bool is_odd_output(const Function& f, const Value& output) try {
  if (f.returns != Returns::Nothing) return false;
  if (const auto* number = output.as<std::int64_t>()) return *number < 0 || (*number >= 400 && *number < 600);
  const auto* text = output.as<std::string>();
  return text && f.name != "append" && is_error_value({.kind = edn::Kind::Text, .text = *text});
} catch (const UnfitRecord&) {
  return false;  // the status of a success
}

/// Makes a history of events, or collects what is wrong with them.
class Assembly {
 public:
  Assembly(EventSource& source, Findings& findings, const Model& model, std::optional<Fail> fail)
      : source_(source),
        findings_(findings),
        model_(model),
        fail_(fail),
        is_whole_(findings.complaints.empty()) {
    for (const Function& f : model.functions)
      if (takes_steps(f.takes)) transaction_ = &f;
  }

  History assemble() {
    const auto entries = source_.entries();
    const auto invocations = std::ranges::count(entries, EventRole::Invocation, &StoredEvent::role);
    history_.operations.reserve(static_cast<std::size_t>(invocations));
    const bool keyed = are_keyed();
    const bool has_only_answers = transaction_ && invocations == 0 && any_is_ok();
    are_named_ = has_only_answers || std::ranges::any_of(entries, [](auto& e) { return e.client != no_client; });
    // Some histories of transactions tell only their answers. Then all are taken to have overlapped.
    for (std::size_t i = 0; has_only_answers && i < entries.size() && !findings_.is_full(); ++i) {
      Event event = named(source_.at(i));
      event.client = i;
      event.type = "invoke";
      number_ = entries[i].number;
      add(event);
    }
    for (std::size_t i = 0; i < entries.size() && !findings_.is_full(); ++i) {
      Event event = named(source_.take(i));
      if (has_only_answers) event.client = i;
      if (keyed) take_apart(event);
      number_ = entries[i].number;
      add(event);
    }
    note_keys_that_look_alike();
    if (has_only_answers) events_.clear();
    return std::move(history_);
  }
  /// Of each operation. Empty if the text has no invocations.
  const std::vector<EventNumbers>& events() const { return events_; }
  /// Of operations with call and return times whose Output may tell of a success as well as of an error.
  void doubt_outputs(Reading& reading) {
    for (const Operation& o : reading.history.operations) odd_writes_.erase(o.argument);
    if (reading.history.initial) odd_writes_.erase(*reading.history.initial);
    const auto unanswer = [writes = odd_writes_](History& h) {
      for (const auto& [_, i] : writes) h.operations[i].outcome = Outcome::Unknown, h.operations[i].returned = {};
    };
    const auto answer_reads = [reads = odd_reads_](History& h) {
      for (const auto& [i, told] : reads) h.returns(i, told[1], at(Time(Duration(*told[0].as<std::int64_t>()))));
      h = with_open_ties(std::move(h));
    };
    const auto ask = [&](const std::string& what, std::size_t i, const char* remedy, const auto& apply) {
      const std::string place = to_text(reading.history.operations[i].invoked);
      reading.doubts.push_back({Doubt::Topic::Value, "whether " + what + ", as in " + place + remedy, apply});
    };
    if (!odd_writes_.empty())
      ask("the Output of a write is an error", odd_writes_.begin()->second, "; write an Error or {}", unanswer);
    if (!odd_reads_.empty())
      ask("a read with an Error and a value succeeded", odd_reads_.begin()->first, "; remove one", answer_reads);
  }

 private:
  void note_keys_that_look_alike() {
    std::set<std::string_view> texts;
    for (const Operation& o : history_.operations)
      if (const auto* text = o.key.as<std::string>()) texts.insert(*text);
    const auto number = std::ranges::find_if(history_.operations, [&](const Operation& o) {
      return !texts.empty() && o.key.as<std::int64_t>() && texts.contains(to_text(o.key));
    });
    if (number == history_.operations.end()) return;
    findings_.note("the number " + to_text(number->key) + " and the same digits in quotes are two keys");
  }
  /// Some tools answer a write with what was written, and others with a number of the database.
  void note_other_value(const Operation& o, const Event& answer) {
    const bool is_of_same_kind = answer.value.is.index() == o.argument.is.index();
    if (o.function != "write" || !is_of_same_kind || answer.value == o.argument) return;
    findings_.note("an ok of a write has a different value than its invocation; the invocation's value is used");
  }
  void complain(const Event& event, std::string message) {
    refused_.insert(client_of(event));
    findings_.complain({event.offset, event.line, event.column}, std::move(message));
  }
  /// Complains that an event does not follow from those before it. It says nothing if one of them was refused, because
  /// that one may be the reason.
  void complain_of_order(const Event& event, std::string message) {
    if (is_whole_ && !refused_.contains(client_of(event))) complain(event, std::move(message));
  }
  static std::uint64_t client_of(const Event& event) { return event.client.value_or(nobody); }

  /// Elle's histories need no :f. Others call a transaction that only reads :read.
  Event named(Event event) const {
    if (!transaction_ || !are_steps(event.value)) return event;
    if (event.function.empty() || !event.value.as<Value::List>()->empty()) event.function = transaction_->name;
    return event;
  }
  bool are_keyed() const {
    bool any = false;
    for (std::size_t i = 0; i < source_.entries().size(); ++i) {
      if (source_.entries()[i].role != EventRole::Invocation) continue;
      const Event event = named(source_.at(i));
      const Function* f = model_.find(event.function);
      const Form form = f ? form_of(event, *f, model_) : Form::Either;
      if (form == Form::Plain) return false;
      any = any || form == Form::Keyed;
    }
    return any && !source_.are_timed_operations();
  }
  bool any_is_ok() const {
    for (std::size_t i = 0; i < source_.entries().size(); ++i)
      if (source_.at(i).type == "ok") return true;
    return false;
  }
  /// Such an event comes from the fault injector, such as Jepsen's nemesis.
  void skip_info() { findings_.skip("an info without process completes no operation"); }

  void add(Event& event) {
    if (std::ranges::find(event_types, event.type) == std::end(event_types))
      return complain(
          event, "found the type \"" + json_text::shorten(event.type, 40) + "\", expected invoke, ok, fail or info");
    if (are_named_ && !event.client) {
      if (event.type == "info") return skip_info();
      return complain(event, "found an event without process; others in this file have one");
    }
    if (event.type == "invoke") return invoke(event);
    const auto open = open_.find(event.client ? *event.client : find_asker(event));
    if (open == open_.end()) return complain_of_answer(event);
    const std::size_t operation = open->second;
    const std::string& asked = history_.operations[operation].function;
    if (!event.function.empty() && event.function != asked)
      return complain_of_order(event, "found " + event.type + " of " + json_text::shorten(event.function, 40) + "; " +
                                          process_text(open->first) + " had invoked " + asked + " in " +
                                          line_text(operation));
    const Value& key = history_.operations[operation].key;
    if (event.type == "ok" && event.key && !event.key->nil() && *event.key != key)
      return complain_of_order(event, "found ok for the key " + json_text::shorten(to_text(*event.key), 40) + "; " +
                                          line_text(operation) + " had requested " +
                                          json_text::shorten(to_text(key), 40));
    open_.erase(open);
    answer(operation, event);
  }
  std::string process_text(std::uint64_t client) const {
    const std::vector<std::string>& names = Vocabulary::current().history_clients;
    return client < names.size() ? names[client] : "process " + source_.name_of(client);
  }
  std::string line_text(std::size_t operation) const { return Vocabulary::current().line(line_of(operation)); }
  void complain_of_answer(const Event& event) {
    if (event.client)
      return complain_of_order(
          event, "found " + event.type + " of " + process_text(*event.client) + ", which has no pending operation");
    if (event.type == "info") return skip_info();
    complain_of_order(event, "found " + event.type + " without process, which " +
                                 (open_.empty() ? "matches no pending operation"
                                                : "may match several operations; add the process to all events"));
  }
  /// The client whose open operation an answer without process belongs to; none if there is not exactly one.
  std::uint64_t find_asker(const Event& event) const {
    std::uint64_t found = nobody;
    for (const auto& [client, operation] : open_) {
      const Operation& o = history_.operations[operation];
      const Function& f = *model_.find(o.function);
      if (!event.function.empty() && event.function != o.function) continue;
      if (f.returns == Returns::Nothing && !event.value.nil() && event.value != o.argument) continue;
      if (takes_steps(f.takes) && !event.value.nil() && !may_answer(event.value, o.argument)) continue;
      if (std::exchange(found, client) != nobody) return nobody;
    }
    return found;
  }

  void invoke(Event& event) {
    if (event.unreadable) return complain_of_value(event);
    if (event.function.empty()) return complain(event, "found an event without f, its function");
    const Function* f = model_.find(event.function);
    if (f && f->takes == Takes::Nothing) event.value = {};  // some histories put a read's result into its invocation
    if (f && takes_steps(f->takes) && are_steps(event.value)) tidy_steps(event.value, true);
    if (auto wrong = model_.unfit(event.function, event.value))
      return complain(event, *wrong + workload_hint(model_, event.function));
    const std::uint64_t client = event.client ? *event.client : free_client();
    const auto [at, fresh] = open_.try_emplace(client, history_.operations.size());
    if (!fresh)
      return complain_of_order(event, "found invoke of " + process_text(client) + ", whose operation of " +
                                          line_text(at->second) + " is still pending; a process runs one at a time");
    history_.invoke(client, std::move(event.function), std::move(event.value), event.key.value_or(Value()),
                    moment_of(event));
    history_.operations.back().is_final = event.is_final;
    events_.push_back({number_, number_});
  }
  void complain_of_value(Event& event) { complain(event, std::move(event.unreadable->message)); }
  std::uint64_t free_client() const {
    std::uint64_t client = 0;
    for (const auto& [taken, _] : open_)
      if (taken == client) ++client;
    return client;
  }
  void answer(std::size_t operation, Event& event) {
    const Function& f = *model_.find(history_.operations[operation].function);
    events_[operation].answer = number_;
    if (event.is_final) history_.operations[operation].is_final = true;
    const auto* told = source_.are_timed_operations() ? event.value.as<Value::List>() : nullptr;
    if (event.type == "info" && told) odd_reads_.emplace(operation, *told);
    if (source_.are_timed_operations() && is_odd_output(f, event.value)) odd_writes_.emplace(event.value, operation);
    if (event.type == "info" || (event.type == "fail" && event.value == Value("timed-out"))) return;
    if (event.type == "fail") {
      if (f.returns == Returns::Success && fail_.value_or(event.fail) == Fail::Refused)
        return history_.returns(operation, false, moment_of(event));
      return history_.fails(operation, moment_of(event));
    }
    note_other_value(history_.operations[operation], event);
    if (f.returns == Returns::Nothing) event.value = {};
    else if (f.returns == Returns::Success && !event.value.as<bool>()) event.value = true;
    else if (event.unreadable) return complain_of_value(event);
    if (f.name == "read" && event.value.nil()) event.value = value_of_absent_object(model_);
    if (takes_steps(f.takes)) {
      if (!may_answer(event.value, history_.operations[operation].argument))
        return complain(event, "found a response with the value " + json_text::shorten(to_text(event.value), 60) +
                                   "; it must repeat the steps of " + line_text(operation) + " with the values read");
      tidy_steps(event.value, false);
    }
    history_.returns(operation, std::move(event.value), moment_of(event));
  }

  static Moment moment_of(const Event& event) { return {.at = event.at, .line = event.line}; }
  std::uint64_t line_of(std::size_t operation) const { return history_.operations[operation].invoked.line; }

  static constexpr std::uint64_t nobody = ~std::uint64_t{0};
  EventSource& source_;
  Findings& findings_;
  const Model& model_;
  std::optional<Fail> fail_;
  const Function* transaction_ = nullptr;  // the function that takes steps, if the model has one
  bool are_named_ = false;                 // the events have a process field
  History history_;
  std::vector<EventNumbers> events_;
  std::map<std::size_t, Value::List> odd_reads_;  // the Return and the result beside an Error
  std::multimap<Value, std::size_t> odd_writes_;  // by an Output that may be an error
  std::uint32_t number_ = 0;                      // of the event that is being added
  std::map<std::uint64_t, std::size_t> open_;     // by client
  bool is_whole_;                                 // no event of the text was unreadable
  std::set<std::uint64_t> refused_{};             // clients with an event that was refused
};

template <class E, std::size_t N> std::optional<E> named(const std::string_view (&names)[N], std::string_view name) {
  const auto at = std::ranges::find(names, name);
  return at == std::end(names) ? std::nullopt : std::optional(static_cast<E>(at - std::begin(names)));
}

std::vector<Problem> problems_of(std::vector<Complaint> complaints, const std::string& file) {
  std::ranges::stable_sort(complaints, {}, &Complaint::offset);
  complaints.resize(std::min(complaints.size(), max_complaints));
  std::vector<Problem> problems;
  problems.reserve(complaints.size());
  for (Complaint& c : complaints) problems.push_back({file, c.line, c.column, "", std::move(c.message)});
  return problems;
}

}  // namespace

std::optional<Format> format_named(std::string_view name) { return named<Format>(format_names, name); }
std::optional<Fail> fail_named(std::string_view name) { return named<Fail>(fail_names, name); }
std::optional<EventOrder> event_order_named(std::string_view name) {
  return named<EventOrder>(event_order_names, name);
}
Fail usual_fail(Format format) { return format == Format::EtcdLog ? Fail::Refused : Fail::Absent; }

std::variant<Reading, std::vector<Problem>> read_uncompressed_history(std::istream& bytes, const std::string& file,
                                                                      const Model& model,
                                                                      const ReadingOptions& options) {
  TextStream text(bytes, StrayBytes::Keep);  // because the other lines of a log may have any bytes
  TextWindow window(text);
  window.grow();
  const auto format = options.format ? options.format : guess_format(window.rest(), file);
  Findings findings;
  EventSource source(&model, findings, options);
  if (format) source.read(window, *format);
  const bool is_all_noise = source.entries().empty() && format.value_or(Format::EtcdLog) == Format::EtcdLog;
  if (auto wrong = is_all_noise && text.first_stray() ? text.first_stray() : text.problem())
    return std::vector<Problem>{{file, wrong->line, wrong->column, "", std::move(wrong->message)}};
  if (!format)
    return std::vector<Problem>{{file, 0, 0, "",
                                 "does not look like a history: found no Jepsen log lines, EDN maps or JSON objects; "
                                 "select the format with --format"}};
  Reading reading;
  const Sorting sorting = source.arrange();
  reading.has_guessed_ties = sorting.has_guessed_ties;
  Assembly assembly(source, findings, model, options.fail);
  reading.history = assembly.assemble();
  reading.history.initial = source.initial();
  if (findings.complaints.empty()) source.add_doubts(assembly.events(), sorting, reading);
  assembly.doubt_outputs(reading);
  if (!findings.complaints.empty()) return problems_of(std::move(findings.complaints), file);
  if (model.name == EtcdStore::name) narrow_unanswered_requests(reading.history);
  reading.remarks = std::move(findings.remarks);
  return reading;
}

}  // namespace faultline::history
