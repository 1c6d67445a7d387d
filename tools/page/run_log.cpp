#include "tools/page/run_log.hpp"

#include <algorithm>

#include "nodes/node_program.hpp"
#include "sim/engine/equipment.hpp"
#include "sim/engine/names.hpp"
#include "sim/fault/machine_event.hpp"
#include "tools/trace/machine_words.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {
namespace {

/// States are written and compared as text, so large ones take time: a gigabyte takes some five seconds.
constexpr std::uint64_t most_state_bytes = 1'000'000'000;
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

bool begins_step(Kind kind) {
  return kind == Kind::Start || kind == Kind::Request || kind == Kind::Deliver || kind == Kind::Fire ||
         kind == Kind::Restart;
}

/// Escapes all characters that are not ASCII, so that positions are the same in C++ and in JavaScript.
std::string in_ascii(const std::string& json) {
  std::string text;
  const auto escape = [&text](std::uint32_t unit) {
    constexpr std::string_view digits = "0123456789abcdef";
    text += "\\u";
    for (int shift = 12; shift >= 0; shift -= 4) text += digits[unit >> shift & 0xf];
  };
  for (std::size_t i = 0; i < json.size(); ++i) {
    const auto first = static_cast<unsigned char>(json[i]);
    if (first < 0x80) {
      text += json[i];
      continue;
    }
    const int more = first >= 0xf0 ? 3 : first >= 0xe0 ? 2 : 1;
    std::uint32_t character = first & (0x3fu >> more);
    for (int k = 0; k < more && i + 1 < json.size(); ++k)
      character = character << 6 | (static_cast<unsigned char>(json[++i]) & 0x3fu);
    if (character < 0x10000) {
      escape(character);
    } else {
      escape(0xd800 + ((character - 0x10000) >> 10));
      escape(0xdc00 + ((character - 0x10000) & 0x3ff));
    }
  }
  return text;
}

std::string json_of(const PayloadView& message) {
  json::Writer writer;
  writer.longest_list = longest_list_of_message;
  const Type* type = find_type(message.type);
  return type && type->json(message.bytes, writer) ? std::move(writer.out) : hex_json(message.bytes);
}

/// Where two states go on alike behind a difference: positions in `before` and in `now`, the ends if there is none. One
/// side has a field there that ends with a comma, and the next characters are the same in both.
std::pair<std::size_t, std::size_t> next_common(std::string_view before, std::string_view now) {
  constexpr std::size_t enough = 32, farthest = 2'000;
  const auto find = [](std::string_view one,
                       std::string_view other) -> std::optional<std::pair<std::size_t, std::size_t>> {
    const std::size_t comma = one.find(',');
    if (comma == one.npos || one.size() - comma < enough) return {};
    const std::size_t at = other.substr(0, farthest).find(one.substr(comma, enough));
    if (at == other.npos) return {};
    return std::pair(comma, at);
  };
  if (const auto found = find(before, now)) return *found;
  if (const auto found = find(now, before)) return {found->second, found->first};
  return {before.size(), now.size()};
}

/// The places where two texts differ, as replacements that are made one after the other.
std::vector<RunLog::StateChange> differences(std::string_view before, std::string_view now) {
  const auto shorter = static_cast<std::ptrdiff_t>(std::min(before.size(), now.size()));
  const auto tail = static_cast<std::size_t>(
      std::mismatch(now.rbegin(), now.rbegin() + shorter, before.rbegin()).first - now.rbegin());
  before.remove_suffix(tail);
  now.remove_suffix(tail);
  std::vector<RunLog::StateChange> changes;
  for (std::size_t a = 0, b = 0; true;) {
    while (a < before.size() && b < now.size() && before[a] == now[b]) {
      ++a;
      ++b;
    }
    if (a == before.size() && b == now.size()) return changes;
    const auto [drop, size] = next_common(before.substr(a), now.substr(b));
    changes.push_back({.keep = b, .drop = drop, .text = std::string(now.substr(b, size))});
    a += drop;
    b += size;
  }
}

}  // namespace

std::string shown_state(const Process& process, std::string* phase) {
  json::Writer writer;
  writer.longest_list = longest_list_of_state;
  process.put(writer);
  if (phase && !writer.enumerators.empty()) *phase = writer.enumerators.front();
  const bool is_ascii = std::ranges::all_of(writer.out, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
  return is_ascii ? std::move(writer.out) : in_ascii(writer.out);
}

std::uint32_t TextTable::add(const std::string& text) {
  const auto [at, is_new] = numbers_.try_emplace(text, static_cast<std::uint32_t>(texts_.size()));
  if (is_new) texts_.push_back(text);
  return at->second;
}

void RunLog::watch(const Simulator& run) {
  runs_.push_back(&run);
  has_machines_ = !run.equipment().scenario().machines.empty();
  if (has_machines_ && !operations) operations.emplace(run.equipment().scenario());
  known_.resize(run.processes());
  for (std::uint32_t p = 0; p < run.processes(); ++p) known_[p].role.process = ProcessId{p};
}

void RunLog::add(const Record& r) {
  const bool ends_step = begins_step(r.kind) || r.kind == Kind::Crash || r.kind == Kind::Fault ||
                         r.kind == Kind::Heal || r.kind == Kind::End;
  if (ends_step) keep_state();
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
  if (operations) operations->add(r);
  if (!add_packet(r, event) && !add_note_of_machine(r, event)) add_content(r, event);
  index_.add(r);
  if (begins_step(r.kind)) stepped_ = events.size();
  events.push_back(event);
}

/// Returns false if the record is no Send of a packet.
bool RunLog::add_packet(const Record& r, Event& event) {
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
      break;
    case Kind::Drop:
      json = json_string(drop_reason_name(r.number));
      break;
    case Kind::Unreadable:
    case Kind::Failure:
    case Kind::Note:
      json = json_string(has_machines_ ? shortened(std::string(r.body), longest_body * 3 / 4) : std::string(r.body));
      break;
    default:
      break;
  }
  if (event.is_routine) json.clear();
  if (json.size() > longest_body)
    json = json_string(json.substr(0, longest_body / 4) + "... (" + std::to_string(json.size()) + " characters)");
  const Type* const known = find_type(type);
  event.type = types.add(type == type_of<NodeMessage>.id ? type_in_body(json) : known ? std::string(known->name) : "");
  event.body = bodies.add(json);
}

/// Keeps how the last step has changed its process.
void RunLog::keep_state() {
  if (!stepped_ || states_until || runs_.empty()) return;
  const ProcessId p = events[*stepped_].process;
  const Time at = events[*stepped_].at;
  stepped_.reset();
  const Process& process = runs_[runs_.size() == 1 ? 0 : index(p)]->process(p);
  Known& known = known_[index(p)];
  if (has_machines_) return keep_role(known, at, "", process.leader());
  std::string phase;
  std::string now = shown_state(process, &phase);
  if (known.state.empty()) known.first_phase = phase;
  keep_role(known, at, phase, process.leader());

  state_bytes_ += now.size();
  if (state_bytes_ > most_state_bytes) {
    states_until = at;
    return;
  }
  if (now == known.state) return;
  if (known.changes++ % changes_of_a_whole_state == 0) {
    states.push_back({.events = events.size(), .process = p, .keep = {}, .text = now});
  } else {
    for (StateChange& change : differences(known.state, now)) {
      change.events = events.size();
      change.process = p;
      states.push_back(std::move(change));
    }
  }
  known.state = std::move(now);
}

void RunLog::keep_role(Known& known, Time at, const std::string& phase, std::optional<ProcessId> leader) {
  Role now{.from = at, .process = known.role.process, .phase = phase, .leader = leader};
  if (phase == known.first_phase) now.phase.clear();
  if (now.phase == known.role.phase && now.leader == known.role.leader) return;
  known.role = now;
  roles.push_back(std::move(now));
}

std::optional<std::size_t> RunLog::event_at(ProcessId p, Time at) const {
  auto event = std::ranges::lower_bound(events, at, {}, &Event::at);
  while (event != events.end() && event->process != p) ++event;
  if (event == events.end()) return {};
  return static_cast<std::size_t>(event - events.begin());
}

}  // namespace faultline::tools
