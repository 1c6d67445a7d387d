#include "explain/timeline/state_steps.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "explain/timeline/selection.hpp"
#include "explain/violation/contents.hpp"
#include "run/trace/begins_step.hpp"
#include "run/trace/live_names.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain {
namespace {
using StateJson = nlohmann::ordered_json;
using violation::Values;

/// The weights of steps.
enum Relevance : std::uint8_t { ChangesNothing, ChangesState, PrecedesCrash, Restarts, MovesValue, LosesValue };

violation::Content content_of(const RunLog& log, std::size_t event) {
  return {log.types.texts()[log.events[event].type], log.bodies.texts()[log.events[event].body]};
}

Values find_followed_values(const Run& run) {
  constexpr std::size_t latest_requests = 8;
  const std::size_t last = run.focus && !run.focus->is_liveness ? run.focus->event : run.log.events.size() - 1;
  std::vector<std::string> in_order;
  std::map<std::string, int> counts;
  for (std::size_t event = 0; event <= last; ++event) {
    if (run.log.events[event].kind != Kind::Request) continue;
    const Values all = violation::distinctive_values(content_of(run.log, event).json);
    for (const std::string& value : all) {
      const auto is_part = [&](const std::string& other) { return other != value && value.find(other) != value.npos; };
      if (++counts[value] == 1 && std::ranges::none_of(all, is_part)) in_order.push_back(value);
    }
  }
  std::erase_if(in_order, [&](const std::string& value) { return counts[value] > 1; });
  Values named;
  for (const Finding& finding : run.result.findings)
    for (const std::string& value : in_order)
      if (finding.verdict == Verdict::Violated && finding.text.find(value) != value.npos) named.insert(value);
  named.insert(in_order.end() - std::ptrdiff_t(std::min(named.empty() ? latest_requests : 0, in_order.size())),
               in_order.end());
  return named;
}

/// Words the differences between two states, such as "log loses (key k0, value 7); view 0 -> 1".
class FieldChanges {
 public:
  FieldChanges(const std::string& before, const std::string& after, const Values& followed) : followed_(followed) {
    compare("", StateJson::parse(before, nullptr, false), StateJson::parse(after, nullptr, false));
  }

  std::string text() const {
    constexpr std::size_t most = 5;  // about two lines
    std::vector<std::string> shown;
    for (const auto& [_, change] : changes_)
      if (shown.size() < most && !std::ranges::contains(shown, change)) shown.push_back(change);
    return fmt::format("{}{}", fmt::join(shown, "; "), shown.size() == most && changes_.size() > most ? "; ..." : "");
  }

 private:
  /// Of a long value, only the part with a followed value stays.
  std::string words(const StateJson& value) const {
    constexpr std::size_t longest = 90;
    const auto is_followed = [&](const StateJson& part) { return violation::carries(part.dump(), followed_); };
    const StateJson* part = &value;
    while (part->is_structured() && part->dump().size() > 2 * longest &&
           std::any_of(part->begin(), part->end(), is_followed))
      part = &*std::find_if(part->begin(), part->end(), is_followed);
    return (part == &value ? "" : "... ") + shortened(violation::json_text_in_words(part->dump()), longest);
  }
  /// Changes of followed values come first, then those of single values such as a view or a role, and times last.
  void add(const StateJson& one, const StateJson& other, std::string text) {
    const bool is_followed = violation::carries(one.dump(), followed_) != violation::carries(other.dump(), followed_);
    const bool is_time = one.is_string() && json::duration_from(one.get<std::string>());
    changes_.emplace(is_followed ? 0 : is_time ? 3 : one.is_structured() || other.is_null() ? 2 : 1, std::move(text));
  }
  /// A map is written as a list of pairs.
  static bool is_map(const StateJson& list) {
    const auto is_pair = [](const StateJson& e) { return e.is_array() && e.size() == 2; };
    return list.is_array() && std::all_of(list.begin(), list.end(), is_pair) && by_key("", list).size() == list.size();
  }
  static StateJson by_key(const std::string& name, const StateJson& map) {
    StateJson fields = StateJson::object();
    for (const StateJson& pair : map)
      fields[name + "[" + violation::json_text_in_words(pair.front().dump()) + "]"] = pair.back();
    return fields;
  }
  void add_missing(const std::string& verb, const StateJson& from, const StateJson& in) {
    StateJson missing = StateJson::array();
    for (const StateJson& element : from)
      if (std::find(in.begin(), in.end(), element) == in.end()) missing.push_back(element);
    if (!missing.empty()) add(missing, {}, verb + words(missing.size() == 1 ? missing.front() : missing));
  }
  // NOLINTNEXTLINE(misc-no-recursion)
  void compare(const std::string& name, const StateJson& before, const StateJson& after) {
    if (before == after) return;
    if (is_map(before) && is_map(after)) {
      compare("", by_key(name, before), by_key(name, after));
    } else if (before.is_array() && after.is_array() && before.size() == after.size() && before.front().is_object() &&
               !violation::carries(before.dump() + after.dump(), followed_)) {
      for (std::size_t i = 0; i < before.size(); ++i) compare(fmt::format("{}[{}]", name, i), before[i], after[i]);
    } else if (before.is_array() && after.is_array()) {
      add_missing(name + " loses ", before, after);
      add_missing(name + " gains ", after, before);
    } else if (before.is_object() && after.is_object()) {
      // A field is named with its parent, unless that is an algorithm or a type.
      const std::string parent = name.substr(name.rfind('.') + 1);
      const std::string prefix = parent == capitalized(parent) || parent.find("::") != parent.npos ? "" : parent + ".";
      for (const auto& [key, value] : before.items())
        if (after.contains(key)) compare(prefix + key, value, after[key]);
        else add(value, {}, fmt::format("{}{} {} is removed", prefix, key, words(value)));
      for (const auto& [key, value] : after.items())
        if (!before.contains(key)) add(value, {}, fmt::format("{}{} becomes {}", prefix, key, words(value)));
    } else {
      add(before, after, fmt::format("{} {} -> {}", name, words(before), words(after)));
    }
  }

  const Values& followed_;
  std::multimap<int, std::string> changes_;  // by rank
};

/// Without `has_fields`, it names only the type of the message, timer or request.
std::string sentence_of_handler(const Run& run, std::size_t event, bool has_fields) {
  const RunLog::Event& e = run.log.events[event];
  const bool has_input = e.kind != Kind::Request && e.kind != Kind::Restart && e.cause != RunLog::no_event;
  const bool is_in_cause = e.kind == Kind::Drop || (has_input && e.number == 0);
  const violation::Content input = content_of(run.log, is_in_cause ? e.cause : event);
  const std::string name = run.name(e.process),
                    what = has_fields ? violation::message_in_words(input) : std::string(short_name(input.type));
  if (e.kind == Kind::Request) return fmt::format("{} handles the request {}", name, what);
  if (e.kind == Kind::Deliver) return fmt::format("{} handles {} from {}", name, what, run.name(e.peer));
  if (e.kind == Kind::Fire) return fmt::format("{} handles the timer {}", name, what);
  if (e.kind == Kind::Drop) return fmt::format("{} from {} to {} is lost", what, name, run.name(e.peer));
  return name + (e.kind == Kind::Start ? " starts" : " restarts");
}

/// Calls `visit` with the event that begins each step that has changed a state, and the states before and after it.
template <class Visit> void for_each_change(const RunLog& log, const Visit& visit) {
  std::map<ProcessId, std::string> states;
  for (auto change = log.states.begin(); change != log.states.end() && !log.window;) {
    const RunLog::StateChange& first = *change;
    std::string& state = states[first.process];
    const std::string before = state;
    for (; change != log.states.end() && change->events == first.events && change->process == first.process; ++change)
      if (change->keep) state.replace(*change->keep, change->drop, change->text);
      else state = change->text;
    std::size_t event = first.events - 1;
    while (event > 0 && !begins_step(log.events[event].kind)) --event;
    if (log.states_until && log.events[event].at >= *log.states_until) return;
    if (!before.empty() && log.events[event].process == first.process) visit(event, before, state);
  }
}

bool has_effect(const RunLog& log, std::size_t step, Kind kind) {
  for (std::size_t i = step + 1; i < log.events.size() && !begins_step(log.events[i].kind); ++i)
    if (log.events[i].kind == kind) return true;
  return false;
}

/// For each sender, receiver and followed value, the first event at which it arrived.
using Handovers = std::map<std::tuple<ProcessId, ProcessId, std::string>, std::size_t>;

Handovers find_handovers(const RunLog& log, const Values& followed) {
  Handovers all;
  for (std::size_t event = 0; event < log.events.size(); ++event) {
    const RunLog::Event& e = log.events[event];
    if (e.kind != Kind::Deliver || e.cause == RunLog::no_event) continue;
    const std::string_view message = log.bodies.texts()[log.events[e.cause].body];
    for (const std::string& value : followed)
      if (message.find(value) != message.npos) all.try_emplace({e.peer, e.process, value}, event);
  }
  return all;
}

// A timer that neither sends nor stores only counts time. It is no loss if a client forgets its request when it
// indicates the response, or a sender forgets a value when its receiver replies, unless another one replaces it.
Timeline weigh_handler_calls(const Run& run, const Values& followed) {
  const RunLog& log = run.log;
  Timeline steps;
  for (std::size_t event = 0; event < log.events.size(); ++event)
    if (const RunLog::Event& e = log.events[event];
        begins_step(e.kind) || (e.kind == Kind::Drop && e.cause != RunLog::no_event))
      steps.emplace_back(run.entry(Topic::Step, event, "")).kind = sentence_of_handler(run, event, false);
  const Handovers handovers = find_handovers(log, followed);
  for_each_change(log, [&](std::size_t event, const std::string& before, const std::string& after) {
    const RunLog::Event& e = log.events[event];
    const bool is_tick =
        e.kind == Kind::Fire && !has_effect(log, event, Kind::Send) && !has_effect(log, event, Kind::Store);
    int& weight = std::ranges::lower_bound(steps, event, {}, &Entry::event)->weight;
    weight = e.kind == Kind::Restart ? Restarts : is_tick ? ChangesNothing : ChangesState;
    const auto arrives = [&](const std::string& v) { return before.find(v) == v.npos && after.find(v) != v.npos; };
    const bool may_hand_over = e.kind == Kind::Deliver && std::ranges::none_of(followed, arrives);
    for (const std::string& value : followed) {
      const bool had = before.find(value) != value.npos, has = after.find(value) != value.npos;
      const auto handover = handovers.find({e.process, e.peer, value});
      const bool is_handed_over = may_hand_over && handover != handovers.end() && handover->second < event;
      if (had && !has && !is_handed_over && !has_effect(log, event, Kind::Indication)) weight = LosesValue;
      if (has && !had && weight != LosesValue) weight = MovesValue;
    }
  });
  return steps;
}

void word_changes(const Run& run, const Values& followed, Timeline& steps) {
  for (Entry& step : steps) step.text = printable(sentence_of_handler(run, step.event, true));
  for_each_change(run.log, [&](std::size_t event, const std::string& before, const std::string& after) {
    if (const auto step = std::ranges::find(steps, event, &Entry::event); step != steps.end())
      step->context = ": " + printable(FieldChanges(before, after, followed).text());
  });
}

}  // namespace

Timeline list_handler_calls(const Run& run) { return weigh_handler_calls(run, find_followed_values(run)); }
void word_handler_calls(const Run& run, Timeline& steps) { word_changes(run, find_followed_values(run), steps); }

void add_lost_values(const Run& run, Timeline& timeline) {
  if (!run.focus || run.log.states.empty()) return;
  const Values followed = find_followed_values(run);
  Timeline evidence;
  std::map<ProcessId, Entry> last_changes;
  for (Entry& step : weigh_handler_calls(run, followed)) {
    if (step.event > run.focus->event && !run.focus->is_liveness) break;
    if (step.weight == ChangesNothing) continue;
    const auto last = last_changes.extract(step.process);
    if (last && run.log.events[step.event].kind == Kind::Restart) evidence.push_back(last.mapped());
    if (step.weight == Restarts || step.weight == LosesValue) evidence.push_back(step);
    else (last_changes[step.process] = step).weight = PrecedesCrash;
  }
  std::ranges::sort(evidence, std::greater(), [](const Entry& step) { return std::pair(step.weight, step.event); });
  evidence.resize(std::min(evidence.size(), most_timeline_steps));
  word_changes(run, followed, evidence);
  std::erase_if(timeline, [&](const Entry& entry) {
    return (entry.topic == Topic::Step || entry.topic == Topic::Recovery) &&
           std::ranges::contains(evidence, entry.event, &Entry::event);
  });
  std::set<ProcessId> waiting;
  for (auto entry = timeline.rbegin(); entry != timeline.rend(); ++entry) {  // add_steps() adds the latest one first
    const Kind kind = run.log.events[entry->event].kind;
    if (kind != Kind::Request && kind != Kind::Indication) continue;
    const bool has_value = violation::carries(content_of(run.log, entry->event).json, followed);
    if (kind == Kind::Request && has_value) waiting.insert(entry->process);
    const bool is_awaited = kind == Kind::Indication && waiting.erase(entry->process) > 0;
    if (has_value || is_awaited) entry->weight = 1;
  }
  for (Entry& step : evidence) {
    step.topic = Topic::Evidence;
    step.text += std::exchange(step.context, {});
    timeline.push_back(std::move(step));
  }
}

}  // namespace faultline::explain
