#include "machines/report/machine_page.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "check/machines/default_checks.hpp"
#include "machines/report/connections.hpp"
#include "machines/report/exchanges.hpp"
#include "run/trace/text.hpp"

namespace faultline {
namespace {
using nlohmann::ordered_json;

/// The numbers of the events on a page without routine events.
class ShownEvents {
 public:
  explicit ShownEvents(const explain::RunLog& log) : log_(log), number_(log.events.size()), cause_(log.events.size()) {
    std::map<ProcessId, std::size_t> last;
    std::size_t shown = 0;
    for (std::size_t i = 0; i < log.events.size(); ++i) {
      const explain::RunLog::Event& e = log.events[i];
      const bool has_hidden_cause = e.cause != explain::RunLog::no_event && log.events[e.cause].is_routine;
      cause_[i] = has_hidden_cause ? cause_[e.cause] : e.cause;
      if (!e.is_routine) last[e.process] = shown++;
      number_[i] = last[e.process];
      if (has_hidden_cause && e.kind == Kind::Note) number_[e.cause] = number_[i];
    }
  }

  /// A routine step is shown as the last line that it has logged, or else as the event before it at its machine.
  std::size_t number_of(std::size_t event) const { return number_.at(std::min(event, number_.size() - 1)); }
  void renumber(ordered_json& event) const {
    if (!event.is_null()) event = number_of(event.get<std::size_t>());
  }

  /// Removes the routine events from the columns.
  void thin_out(explain::EventColumns& columns) const {
    std::vector<std::size_t> events, causes;
    for (std::size_t i = 0; i < log_.events.size(); ++i) {
      if (log_.events[i].is_routine) continue;
      events.push_back(i);
      causes.push_back(cause_[i] == explain::RunLog::no_event ? explain::RunLog::no_event : number_[cause_[i]]);
    }
    columns.thin_out(std::move(events), std::move(causes));
  }

 private:
  const explain::RunLog& log_;
  std::vector<std::size_t> number_;  // by event of the log
  std::vector<std::size_t> cause_;   // the nearest one that is shown, as an event of the log
};

ordered_json connections_json(const explain::RunLog& log, const ShownEvents& shown) {
  static constexpr const char* states[] = {"unanswered", "open",    "half-closed", "closed",
                                           "reset",      "refused", "datagrams"};
  ordered_json all = ordered_json::array();
  for (const MachineConnection& c : connections_of(log))
    all.push_back({{"client", index(c.client)},
                   {"server", index(c.server)},
                   {"ports", {c.client_port, c.server_port}},
                   {"udp", c.is_udp},
                   {"state", states[static_cast<std::size_t>(c.state)]},
                   {"first", shown.number_of(c.first_event)},
                   {"last", shown.number_of(c.last_event)},
                   {"by", c.ended_by == nobody ? ordered_json() : ordered_json(index(c.ended_by))},
                   {"bytes", c.bytes},
                   {"lost", c.lost}});
  return all;
}

ordered_json exchanges_json(const explain::RunLog& log, const ShownEvents& shown) {
  const auto number = [&](const std::optional<std::size_t>& event) {
    return event ? ordered_json(shown.number_of(*event)) : ordered_json();
  };
  ordered_json all = ordered_json::array();
  for (const MachineExchange& e : exchanges_of(log))
    all.push_back({{"call", e.operation.call},
                   {"result", e.operation.result},
                   {"asked", number(e.operation.invoked)},
                   {"ended", number(e.operation.ended)},
                   {"request", number(e.request)},
                   {"answer", number(e.answer)}});
  return all;
}

/// Labels the packet that completes each response, and that of each request that leaves at once.
ordered_json call_labels_json(const explain::RunLog& log, const ShownEvents& shown) {
  constexpr std::size_t longest = 32;  // as for operations
  std::map<std::pair<ProcessId, ProcessId>, std::vector<std::size_t>> with_data;
  for (const explain::RunLog::SentPacket& packet : log.packets) {
    const explain::RunLog::Event& send = log.events[packet.event];
    if (packet.size > 0) with_data[{send.process, send.peer}].push_back(packet.event);
  }
  ordered_json all = ordered_json::array();
  for (const explain::RunLog::Call& call : log.calls) {
    const std::vector<std::size_t>& sends = with_data[{call.caller, call.callee}];
    const auto request = std::ranges::lower_bound(sends, call.event);
    if (request != sends.end() && log.events[*request].at == call.sent)
      all.push_back({shown.number_of(*request), shortened(call.request, longest), false});
    if (!call.returned) continue;
    const explain::RunLog::Event& arrival = log.events[call.event_of_response];
    if (arrival.kind == Kind::Deliver && arrival.cause != explain::RunLog::no_event)
      all.push_back({shown.number_of(arrival.cause), shortened(call.response, longest), true});
  }
  return all;
}

ordered_json upgrades_json(const explain::RunLog& log, const ShownEvents& shown) {
  ordered_json all = ordered_json::array();
  for (const auto& [event, remark] : log.remarks)
    if (!remark.upgrade.empty()) all.push_back({{"record", shown.number_of(event)}, {"label", remark.upgrade}});
  return all;
}

}  // namespace

void show_machines(const MachineNames& names, const explain::RunLog& log, ordered_json& document,
                   explain::EventColumns& events) {
  if (names.empty() || log.events.empty()) return;
  const ShownEvents shown(log);
  shown.thin_out(events);
  document["history"] = ordered_json::parse(log.linearization);
  for (ordered_json& line : document["story"]) {
    shown.renumber(line["record"]);
    for (ordered_json& part : line["parts"]) shown.renumber(part["record"]);
  }
  const auto impossible = log.operations ? log.operations->impossible() : std::nullopt;
  for (ordered_json& verdict : document["verdicts"]) {
    if (impossible && verdict["check"].get<std::string>() == check_of_client_history)
      verdict["record"] = log.operations->record_of(*impossible);
    shown.renumber(verdict["record"]);
  }
  if (!document["history"].is_null())
    for (ordered_json& operation : document["history"]["operations"]) shown.renumber(operation["record"]);
  for (ordered_json& operation : document["operations"]) {  // it begins with its request, and its answer or -1
    shown.renumber(operation[0]);
    if (operation[1] != -1) shown.renumber(operation[1]);
  }
  for (ordered_json& band : document["bands"]) {
    shown.renumber(band["record"]);
    shown.renumber(band["healed"]);
  }
  auto& lanes = document["lanes"].get_ref<ordered_json::array_t&>();
  std::erase_if(lanes, [](const ordered_json& lane) { return lane[3] == "follower"; });  // no log says whom it follows
  document["machines"] = names.all();
  document["connections"] = connections_json(log, shown);
  document["exchanges"] = exchanges_json(log, shown);
  if (!log.calls.empty()) document["callLabels"] = call_labels_json(log, shown);
  if (document.contains("sequence"))
    for (ordered_json& row : document["sequence"]["rows"]) shown.renumber(row["record"]);
  document["upgrades"] = upgrades_json(log, shown);
}

}  // namespace faultline
