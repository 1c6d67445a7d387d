#include "explain/timeline/run_log.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <cstring>
#include <nlohmann/json.hpp>

#include "explain/timeline/explainer.hpp"
#include "explain/timeline/outline_limits.hpp"
#include "explain/timeline/state_changes.hpp"
#include "nodes/node_program.hpp"
#include "run/trace/begins_step.hpp"
#include "run/trace/machine_words.hpp"
#include "run/trace/text.hpp"
#include "sim/core/characters.hpp"
#include "sim/engine/equipment.hpp"
#include "sim/fault/machine_event.hpp"
#include "sim/trace/names.hpp"

namespace faultline::explain {
namespace {

/// If a list is longer than its limit, the page shows only its last elements.
constexpr std::size_t longest_list_of_state = 100, longest_list_of_message = 20;
constexpr std::size_t longest_body = 2'000;
/// A page finds a state from the last whole one before it.
constexpr std::size_t changes_of_a_whole_state = 200;

/// The type that a program has given its message, such as "broadcast".
std::string type_in_body(const std::string& message) {
  auto part = JsonBody::as<json::Object>(json::parse(message).value_or(json::Value{}));
  for (const char* member : {"line", "body"})
    if (part) part = JsonBody(*part).get<json::Object>(member);
  return part ? JsonBody(*part).type() : "NodeMessage";
}

/// Escapes all characters that are not ASCII, so that positions are the same in C++ and in JavaScript.
std::string in_ascii(const std::string& json) {
  std::string text;
  for (const char16_t unit : to_utf16(json)) {
    if (unit < 0x80) text += static_cast<char>(unit);
    else text += fmt::format("\\u{:04x}", unsigned{unit});
  }
  return text;
}

std::string json_of(const PayloadView& message) {
  json::Writer writer;
  writer.longest_list = longest_list_of_message;
  const Type* type = find_type(message.type);
  return type && type->json(message.bytes, writer) ? std::move(writer.out) : hex_json(message.bytes);
}

bool is_all_ascii(std::string_view text) {
  constexpr std::uint64_t high_bits = 0x8080'8080'8080'8080;
  std::uint64_t seen = 0;
  for (; text.size() >= sizeof seen; text.remove_prefix(sizeof seen)) {
    std::uint64_t eight = 0;
    std::memcpy(&eight, text.data(), sizeof eight);
    seen |= eight;
  }
  for (const char c : text) seen |= static_cast<unsigned char>(c);
  return (seen & high_bits) == 0;
}

}  // namespace

std::string shown_state(const Process& process, std::string* phase) {
  json::Writer writer;
  writer.longest_list = longest_list_of_state;
  process.put(writer);
  if (phase && !writer.enumerators.empty()) *phase = writer.enumerators.front();
  return is_all_ascii(writer.out) ? std::move(writer.out) : in_ascii(writer.out);
}

std::uint32_t TextTable::add(const std::string& text) {
  const std::size_t hash = std::hash<std::string>{}(text);
  for (auto [at, end] = numbers_.equal_range(hash); at != end; ++at)
    if (texts_[at->second] == text) return at->second;
  texts_.push_back(text);
  return numbers_.emplace(hash, static_cast<std::uint32_t>(texts_.size() - 1))->second;
}

RunLog::RunLog(const Scenario& scenario, Scope wanted) : scope(wanted) { prepare(scenario); }

void RunLog::prepare(const Scenario& scenario) { explainer_of(system_of(scenario)).prepare_log(scenario, *this); }

void RunLog::see(const Judge& judge) {
  if (operations) operations->see(judge);
}

void RunLog::watch(const Simulator& run) {
  runs_.push_back(&run);
  prepare(run.equipment().scenario());
  if (window) budget_ = StateBudget(StateBudget::allowance_of_window);
  known_.resize(run.processes());
  for (std::uint32_t p = 0; p < run.processes(); ++p) known_[p].role.process = ProcessId{p};
}

void RunLog::add(const Record& r) {
  if (operations) operations->add(r);
  if (auto remark = r.kind == Kind::Note ? remark_for_story(r.body) : std::nullopt)
    remarks.emplace(events.size(), *std::move(remark));
  if (const auto seen = r.kind == Kind::Note ? machine_event_in(r.body) : std::nullopt)
    if (seen->event == TriggerEvent::Syscall) held_syscalls[events.size()] = seen->text;
  if (scope == Scope::Outline) return add_to_outline(r);
  if (scope == Scope::Payloads) payloads_.emplace_back(r.type, r.kind == Kind::Store || packet_of(r) ? "" : r.body);
  const bool is_note_of_fault = r.kind == Kind::Note && r.cause && r.cause.process == nobody;
  const bool changes_state = begins_step(r.kind) || (has_states_ && is_note_of_fault);  // as a corruption does
  const bool ends_step =
      changes_state || r.kind == Kind::Crash || r.kind == Kind::Fault || r.kind == Kind::Heal || r.kind == Kind::End;
  if (ends_step && !runs_.empty()) end_step(r);
  if (r.kind == Kind::Crash && !runs_.empty())
    keep_role(known_[index(r.process)], r.at, known_[index(r.process)].first_phase, {});
  Event event{.at = r.at, .kind = r.kind, .process = r.process, .peer = r.peer, .number = r.number};
  if (r.kind == Kind::Drop) {
    event.process = sender_of(r);
    event.peer = receiver_of(r);
  }
  event.cause = index_.find(r.cause).value_or(no_event);
  const bool continues =
      r.kind == Kind::Deliver || r.kind == Kind::Drop || r.kind == Kind::Duplicate || r.kind == Kind::Fire;
  event.is_routine = continues ? event.cause != no_event && events[event.cause].is_routine : is_routine_of_machine(r);
  if (!add_packet(r, event) && !add_note_of_machine(r, event)) add_content(r, event);
  index_.add(r);
  if (changes_state) stepped_ = events.size();
  events.push_back(event);
}

/// Of the other notes, the first one of each step stays, without its text, because a leader change may happen there.
/// Once a call has been decoded, log lines stay with their text, because they may carry its values.
void RunLog::add_to_outline(const Record& r) {
  constexpr Kind kept[] = {Kind::Start,   Kind::Fault,  Kind::Heal,    Kind::Crash,
                           Kind::Restart, Kind::Resume, Kind::Failure, Kind::End};
  const std::uint64_t position = records_++;
  const bool is_new_step = events.empty() || events.back().at != r.at || events.back().process != r.process;
  const bool is_kept_note = remarks.contains(events.size()) ||
                            (r.kind == Kind::Note && operations && (is_new_step || operations->is_event(r)));
  const bool keeps_text = r.kind == Kind::Note && !calls.empty() && bodies.texts().size() < most_texts_in_outline &&
                          !machine_event_in(r.body) && !(operations && operations->is_event(r));
  if (!is_kept_note && !keeps_text && std::ranges::count(kept, r.kind) == 0) return;
  Event event{.at = r.at, .kind = r.kind, .process = r.process, .number = r.number};
  event.is_routine = is_kept_note && !keeps_text;
  add_content(r, event);
  events.push_back(event);
  positions_.push_back(position);
}

/// Returns false if the record is no Send of a packet or MPI frame.
bool RunLog::add_packet(const Record& r, Event& event) {
  if (const auto text = r.kind == Kind::Send ? text_of_mpi_frame(r) : std::nullopt) {
    event.type = types.add(std::string(find_type(r.type)->name));
    event.body = bodies.add(json_string(*text));
    return true;
  }
  const auto packet = r.kind == Kind::Send ? packet_of(r) : std::nullopt;
  if (!packet) return false;
  packets.push_back(
      {events.size(), packet->kind, packet->from_port, packet->to_port, packet->sequence, packet->bytes.size()});
  const Type* const known = find_type(r.type);
  event.type = types.add(known ? std::string(known->name) : "");
  event.body = bodies.add(event.is_routine ? "" : json_string(packet_text(*packet)));
  return true;
}

/// Returns false unless the record is an event of the history or a MachineEvent. Their types keep them out of the logs.
bool RunLog::add_note_of_machine(const Record& r, Event& event) {
  if (operations && operations->is_event(r)) {
    event.type = types.add("HistoryEvent");
    event.body = bodies.add(json_string(words_for_history_line(r.body)));
    event.peer = operations->server_at(events.size());
    return true;
  }
  if (r.kind != Kind::Note || !machine_event_in(r.body)) return false;
  event.type = types.add("MachineEvent");
  event.body = bodies.add(json_string(r.body.substr(1, r.body.size() - 2)));
  return true;
}

/// Adds the content of the record to the event, as JSON. If links wrap a message, only the innermost message is shown.
void RunLog::add_content(const Record& r, Event& event) {
  if (r.kind == Kind::Send && !event.is_routine) {
    if (last_send_ != no_event && r.type == last_message_type_ && r.body == last_message_) {
      event.type = events[last_send_].type;
      event.body = events[last_send_].body;
      return;
    }
    last_send_ = events.size();
    last_message_type_ = r.type;
    last_message_ = r.body;
  }
  std::string json;
  std::uint32_t type = r.type;
  switch (r.kind) {
    case Kind::Send:
    case Kind::Request:
    case Kind::Indication:
    case Kind::SetTimer:
    case Kind::Skipped: {
      const PayloadView message =
          r.kind == Kind::Send ? messages_.innermost(r.type, r.body) : PayloadView{r.type, r.body};
      type = message.type;
      json = json_of(message);
      break;
    }
    case Kind::Deliver: {
      if (r.number == 0) break;  // the page takes the content from the Send
      const PayloadView lie = messages_.innermost(r.type, r.body);
      type = lie.type;
      json = json_of(lie);
      break;
    }
    case Kind::Crash:
      if (is_kill_record(r)) json = json_string("killed");
      else if (!r.cause || r.cause.process != nobody) json = json_string(r.body);
      break;
    case Kind::Drop:
      json = json_string(drop_reason_name(r.number));
      break;
    case Kind::Unreadable:
    case Kind::Failure:
    case Kind::Note:
      json = json_string(shortened(std::string(r.body), longest_body * 3 / 4));
      break;
    default:
      break;
  }
  if (event.is_routine) json.clear();
  event.is_abridged = json.size() > longest_body;
  if (event.is_abridged)
    json = json_string(json.substr(0, longest_body / 4) + "... (" + std::to_string(json.size()) + " characters)");
  const Type* const known = find_type(type);
  event.type = types.add(type == type_of<NodeMessage>.id ? type_in_body(json) : known ? std::string(known->name) : "");
  event.body = bodies.add(json);
}

const Process& RunLog::process_of(ProcessId p) const { return runs_[runs_.size() == 1 ? 0 : index(p)]->process(p); }

/// Keeps how the last step has changed its process. The log also catches up with states that it has left out: when
/// the window begins, before a crash destroys one, and when the run ends.
void RunLog::end_step(const Record& next) {
  if (stepped_) keep_step(*stepped_);
  stepped_.reset();
  if (!has_states_) return;
  const bool is_shown = !window || (window->from <= next.at && next.at <= window->to);
  if (window && next.at >= window->from && !std::exchange(has_window_begun_, true)) {
    for (Known& known : known_) {
      if (known.is_behind) read_state(known, events.back().at, false);
      if (!known.state.empty()) keep_state(known, std::exchange(known.state, {}));
    }
  }
  if (next.kind == Kind::Crash && known_[index(next.process)].is_behind)
    read_state(known_[index(next.process)], next.at, is_shown);
  if (next.kind != Kind::End) return;
  for (Known& known : known_)
    if (known.is_behind) read_state(known, next.at, is_shown);
}

/// The step has the events from `first` on.
void RunLog::keep_step(std::size_t first) {
  const Time at = events[first].at;
  Known& known = known_[index(events[first].process)];
  const std::optional<ProcessId> leader = process_of(known.role.process).leader();
  if (!has_states_) return keep_role(known, at, "", leader);
  const bool is_shown = !window || (window->from <= at && at <= window->to);
  // A phase without a leader, such as "Candidate", is short and tells much.
  const bool is_special = leader != known.role.leader || (!leader && !known.role.phase.empty());
  StateBudget& budget = is_shown ? budget_ : budget_outside_;
  const bool is_allowed = budget.allows_state(shape_of_step(first), ++known.steps, is_special);
  if (is_allowed || known.state.empty()) return read_state(known, at, is_shown);
  if (is_shown && !states_until) states_until = at;
  known.is_behind = true;
  begin_gap(known);
  if (leader != known.role.leader) keep_role(known, at, "", leader);  // the old phase is probably over
}

/// See StateBudget::allows_state().
std::uint64_t RunLog::shape_of_step(std::size_t first) const {
  constexpr std::uint64_t odd = 0x9e37'79b9'7f4a'7c15;
  const Event& handled = events[first];
  std::uint64_t effects = 0;  // a bit for each kind and type
  for (std::size_t i = first; i < events.size(); ++i)
    effects |= std::uint64_t{1} << ((events[i].type * kinds + static_cast<std::uint8_t>(events[i].kind)) * odd >> 58);
  const std::uint32_t type = handled.cause == no_event ? handled.type : events[handled.cause].type;
  return (effects * odd + type) * odd + index(handled.process);
}

/// Reads the present state of a process for its phase, and keeps the state if `is_shown`.
void RunLog::read_state(Known& known, Time at, bool is_shown) {
  const Process& process = process_of(known.role.process);
  std::string phase;
  std::string now = shown_state(process, &phase);
  if (known.state.empty()) known.first_phase = phase;
  keep_role(known, at, phase, process.leader());
  known.is_behind = false;
  if (is_shown) return keep_state(known, std::move(now));
  budget_outside_.spend(now.size(), 0);
  begin_gap(known);
  known.state = std::move(now);
}

void RunLog::keep_state(Known& known, std::string now) {
  if (known.gap) state_gaps[*known.gap].until = events.size();
  known.gap.reset();
  std::vector<StateChange> changes;
  if (now != known.state) {
    if (known.changes++ % changes_of_a_whole_state == 0) changes.push_back({.keep = {}, .text = now});
    else changes = changes_of_state(known.state, now);
  }
  constexpr std::size_t bytes_of_numbers = 16;
  std::size_t kept = 0;
  for (StateChange& change : changes) {
    kept += change.text.size() + bytes_of_numbers;
    change.events = events.size();
    change.process = known.role.process;
    states.push_back(std::move(change));
  }
  budget_.spend(now.size(), kept);
  known.state = std::move(now);
}

void RunLog::begin_gap(Known& known) {
  if (known.gap) return;
  known.gap = state_gaps.size();
  state_gaps.push_back({.process = known.role.process, .from = events.size()});
}

void RunLog::keep_role(Known& known, Time at, const std::string& phase, std::optional<ProcessId> leader) {
  Role now{.from = at, .process = known.role.process, .phase = phase, .leader = leader};
  if (phase == known.first_phase) now.phase.clear();
  if (now.phase == known.role.phase && now.leader == known.role.leader) return;
  known.role = now;
  roles.push_back(std::move(now));
}

std::size_t RunLog::event_of(std::optional<std::uint64_t> record) const {
  if (!record) return events.size() - 1;
  if (scope != Scope::Outline) return std::min<std::size_t>(*record, events.size() - 1);
  const auto next = std::upper_bound(positions_.begin() + 1, positions_.end(), *record);
  return static_cast<std::size_t>(next - positions_.begin()) - 1;
}

std::string RunLog::text_of(std::size_t event) const {
  const auto body = nlohmann::json::parse(bodies.texts()[events[event].body], nullptr, false);
  return body.is_string() ? body.get<std::string>() : "";
}

bool RunLog::is_kill(std::size_t event) const {
  return events[event].kind == Kind::Crash && text_of(event) == "killed";
}

std::optional<std::size_t> RunLog::event_at(ProcessId p, Time at) const {
  auto event = std::ranges::lower_bound(events, at, {}, &Event::at);
  while (event != events.end() && event->process != p) ++event;
  if (event == events.end()) return {};
  return static_cast<std::size_t>(event - events.begin());
}

}  // namespace faultline::explain
