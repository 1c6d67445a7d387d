#include "explain/timeline/machine_operations.hpp"

#include <algorithm>

#include "check/history/read/history_line.hpp"
#include "check/machines/history_notes.hpp"
#include "run/trace/text.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline::explain {
namespace {

/// The end of a long result matters as much as its beginning, because the latest elements are there.
std::string without_middle(const std::string& text) {
  constexpr std::size_t side = 60;
  const std::size_t head = text.find(' ', side);
  const std::size_t tail = text.size() > 3 * side ? text.find(' ', text.size() - side) : text.npos;
  if (tail == text.npos || head >= tail) return shortened(text, 3 * side);
  return shortened(text.substr(0, head), 2 * side) + " ..." + text.substr(tail);
}

bool is_only_acknowledged(const history::Operation& o) { return o.result.nil() && !o.argument.nil(); }

}  // namespace

MachineOperations::MachineOperations(const Scenario& scenario) : names_(scenario) {
  for (const PlacedMachine& machine : placed_machines(scenario)) has_history_.push_back(has_history(*machine.group));
}

bool MachineOperations::is_event(const Record& r) const {
  return r.kind == Kind::Note && index(r.process) < has_history_.size() && has_history_[index(r.process)] &&
         is_history_line(r.body);
}

void MachineOperations::add(const Record& r) {
  const std::uint64_t position = records_++;
  follow_crashes(r, position);
  if (!is_event(r)) return;
  const HistoryLine event = parse_history_line(r.body);
  const auto name = std::ranges::find(names_.all(), event.node);
  if (name != names_.all().end())
    servers_[position] = ProcessId{static_cast<std::uint32_t>(name - names_.all().begin())};
  const std::pair client(r.process, event.process + " " + std::to_string(event.command));
  if (event.type == HistoryLine::Type::Invoke) {
    open_[client] = &notes_.emplace(std::pair(r.process, r.at), Notes{position})->second;
  } else if (const auto open = open_.extract(client)) {
    Notes& notes = *open.mapped();
    notes.ended = position;
    const ProcessId server = server_at(servers_.contains(position) ? position : notes.invoked);
    if (has_crashed_after_answer(server, r.process, notes.invoked)) after_crash_.insert(position);
  }
}

void MachineOperations::follow_crashes(const Record& r, std::uint64_t position) {
  if (r.kind == Kind::Crash) crashes_[r.process] = {position, r.serial};
  if (r.kind == Kind::Restart) crashes_[r.process].is_over = true;
  if (r.kind == Kind::Deliver && r.cause) delivered_[{r.peer, r.process}] = r.cause.number;
}

/// A server that is up again may have answered after its restart. The last packet from it tells that.
bool MachineOperations::has_crashed_after_answer(ProcessId server, ProcessId client, std::uint64_t invoked) const {
  const auto crash = crashes_.find(server);
  if (crash == crashes_.end() || crash->second.position < invoked) return false;
  const auto last = delivered_.find({server, client});
  return last != delivered_.end() && (!crash->second.is_over || last->second < crash->second.serial);
}

void MachineOperations::see(const Judge& judge) {
  const auto clients = judge.history();
  if (!clients || !judge.machine_history()) return;
  history_ = *clients->history;
  places_ = *judge.machine_history();
  auto unused = notes_;
  for (std::size_t i = 0; i < places_.places.size(); ++i) {
    MachineHistory::Place& place = places_.places[i];
    const auto [notes, end] = unused.equal_range({place.machine, history_.operations.at(i).invoked.at});
    if (notes == end) continue;
    place.invoked = notes->second.invoked;
    if (place.ended && notes->second.ended) place.ended = notes->second.ended;
    unused.erase(notes);
  }
}

std::uint64_t MachineOperations::record_of(std::size_t operation) const {
  const MachineHistory::Place& place = places_.places.at(operation);
  return place.ended.value_or(place.invoked);
}

ProcessId MachineOperations::server_at(std::uint64_t record) const {
  const auto server = servers_.find(record);
  return server == servers_.end() ? nobody : server->second;
}

ProcessId MachineOperations::find_server(std::size_t operation) const {
  const MachineHistory::Place& place = places_.places.at(operation);
  const ProcessId server = place.ended ? server_at(*place.ended) : nobody;
  return server == nobody ? server_at(place.invoked) : server;
}

std::string MachineOperations::server_of(std::size_t operation) const {
  const ProcessId server = find_server(operation);
  return server == nobody ? "" : names_.of(server);
}

MachineOperations::Told MachineOperations::told(std::size_t operation) const {
  const history::Operation& o = history_.operations.at(operation);
  const MachineHistory::Place& place = places_.places.at(operation);
  const std::string& client = places_.clients.at(o.client);
  const std::string server = server_of(operation);
  const std::string call = printable(without_middle(invocation_text(o)));
  if (o.outcome == history::Outcome::Unknown || !place.ended) {
    const std::string invocation = client + " invokes " + call + (server.empty() ? "" : " on " + server);
    return {.record = place.invoked,
            .at = o.invoked.at,
            .client = place.machine,
            .text = invocation + (place.ended ? ", which ends without a definite result at " + time_text(place.ended_at)
                                              : " and gets no response"),
            .is_impossible = places_.impossible == operation,
            .asked_at = o.invoked.at,
            .open_invocation = invocation};
  }
  const std::string by = server.empty() ? "" : " by " + server;
  std::string text = call + " by " + client;
  if (o.outcome == history::Outcome::Failed) text += " fails" + (server.empty() ? "" : " at " + server);
  else if (is_only_acknowledged(o)) text += " is acknowledged" + by;
  else text += " returns " + printable(without_middle(to_text(o.result))) + (server.empty() ? "" : " from " + server);
  text += " (invoked at " + time_text(o.invoked.at);
  if (o.outcome == history::Outcome::Returned && after_crash_.contains(*place.ended))
    text += "; " + server + " had sent the response before it went down";
  return {*place.ended, place.ended_at, place.machine, text + ")", places_.impossible == operation, o.invoked.at};
}

std::vector<MachineOperations::Brief> MachineOperations::in_brief() const {
  constexpr std::size_t longest = 32;
  std::vector<Brief> all;
  for (std::size_t i = 0; i < history_.operations.size(); ++i) {
    const history::Operation& o = history_.operations[i];
    const MachineHistory::Place& place = places_.places.at(i);
    all.push_back({.client = place.machine,
                   .server = find_server(i),
                   .invoked = place.invoked,
                   .ended = place.ended,
                   .call = printable(shortened(invocation_text(o), longest)),
                   .has_failed = o.outcome == history::Outcome::Failed});
    if (o.outcome == history::Outcome::Returned)
      all.back().result = is_only_acknowledged(o) ? "ok" : printable(shortened(to_text(o.result), longest));
  }
  return all;
}

std::size_t MachineOperations::count_final_reads() const {
  return static_cast<std::size_t>(std::ranges::count(history_.operations, true, &history::Operation::is_final));
}

std::vector<MachineOperations::Told> MachineOperations::tell() const {
  constexpr std::size_t few = 8, most_witnesses = 4;
  std::set<std::size_t> chosen;
  for (std::size_t i = 0; i < history_.operations.size() && chosen.size() <= few; ++i)
    if (!history_.operations[i].is_final) chosen.insert(i);
  if (chosen.size() > few) chosen.clear();
  for (std::size_t i = 0; i < std::min(most_witnesses, places_.contradicted.size()); ++i)
    chosen.insert(places_.contradicted[i]);
  if (places_.impossible) chosen.insert(*places_.impossible);
  std::vector<Told> all;
  all.reserve(chosen.size());
  for (const std::size_t operation : chosen) all.push_back(told(operation));
  std::ranges::sort(all, {}, &Told::record);
  return all;
}

std::string words_for_history_line(std::string_view line) {
  const HistoryLine event = parse_history_line(line);
  if (event.type == HistoryLine::Type::Invalid) return "prints " + without_middle(std::string(line));
  constexpr const char* verbs[] = {"", "asks", "gets ok", "gets fail", "gets no definite result"};  // by type
  std::string text = verbs[static_cast<std::size_t>(event.type)];
  if (!event.node.empty()) text += (event.type == HistoryLine::Type::Invoke ? " " : " from ") + event.node;
  text += ":";
  for (const std::string& part : {event.function, event.key, event.value})
    if (!part.empty()) text += " " + shortened(part, 200);
  if (!event.error.empty()) text += " (" + shortened(event.error, 200) + ")";
  return text;
}

}  // namespace faultline::explain
