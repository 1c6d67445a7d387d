// The lines get the numbers of their clients and their simulated times, and the reader of `history check` does the
// rest.
#include "machines/group/history_events.hpp"

#include <algorithm>
#include <sstream>

#include "check/history/read/history_line.hpp"
#include "check/history/read/read_history.hpp"
#include "check/history/run_rules.hpp"
#include "check/vocabulary_scope.hpp"
#include "sim/core/json.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline {
namespace {

/// A source, and the value of "process" as JSON text.
using ClientOfHistory = std::pair<HistoryEvents::Source, std::string>;

struct ParsedEvent {
  const HistoryEvents::Line* line = nullptr;
  ClientOfHistory client{};
  std::string model_fields{};
};

class HistoryAssembler {
 public:
  HistoryAssembler(const std::map<ProcessId, HistoryEvents::Writer>& machines,
                   const std::map<HistoryEvents::Source, Time>& ends)
      : machines_(machines),
        ends_(ends) {}

  /// Takes the lines in the order of their times.
  std::optional<UnreadableEvent> add(const HistoryEvents::Line& line) {
    using enum HistoryLine::Type;
    HistoryLine parsed = parse_history_line(line.text);
    if (parsed.type == Invalid) return unreadable(line, parsed.problem);
    ParsedEvent event{&line, {line.source, parsed.process}, std::move(parsed.model_fields)};
    if (event.client.second == "nemesis") return {};
    auto& places = result_.of_machines.places;
    std::optional<std::size_t>& open = clients_[event.client].open;
    if (parsed.type == Invoke && open)
      return unreadable(line,
                        R"(its "process" has a pending operation; complete it with "ok", "fail" or "info" first, )"
                        R"(or give each thread a "process" of its own)");
    if (parsed.type != Invoke && !open)
      return unreadable(line, R"(its "process" has no pending operation; print an "invoke" before each request)");
    if (open) {
      places[*open].ended = line.record;
      places[*open].ended_at = line.at;
      if (parsed.type != Ok && !parsed.error.empty()) result_.errors[*open] = parsed.error;
      result_.contacts[*open] = line.contact;
      open.reset();
    } else {
      open = places.size();
      places.push_back({line.source.machine, line.record, {}, std::max(line.at, ends_.at(line.source))});
      result_.contacts.push_back(line.contact);
      result_.command_ends.push_back(ends_.at(line.source));
    }
    events_.push_back(std::move(event));
    return {};
  }

  std::variant<HistoryOfRun, UnreadableEvent> finish(const history::Model& model, const std::string& initial) {
    name_clients();
    std::stringstream text;
    for (const ParsedEvent& event : events_)
      text << "{\"process\": " << clients_.at(event.client).number << event.model_fields << "}\n";
    const history::ReadingOptions options{.format = history::Format::Jsonl,
                                          .order = history::EventOrder::Lines,
                                          .initial = history::edn_of_json_text(initial)};
    const auto line_text = [&](std::size_t number) {
      return "the line at " + json::to_text(line_at(number).at.time_since_epoch());
    };
    const VocabularyScope names({.history_clients = result_.of_machines.clients, .history_line = line_text});
    auto read = history::read_history(text, "", model, options);
    if (const auto* problems = std::get_if<1>(&read)) return unreadable(problems->front());
    result_.history = std::move(std::get<0>(read).history);
    result_.records.resize(result_.history.events);
    for (history::Operation& o : result_.history.operations) {
      put_into_run(o.invoked);
      if (o.outcome != history::Outcome::Unknown) put_into_run(o.returned);
    }
    return std::move(result_);
  }

 private:
  struct Client {
    std::size_t number = 0;
    std::optional<std::size_t> open{};
  };

  UnreadableEvent unreadable(const HistoryEvents::Line& line, const std::string& why) const {
    return {machines_.at(line.source.machine).name, line.text, why, line.at, line.record};
  }
  UnreadableEvent unreadable(const Problem& problem) const {
    return unreadable(line_at(problem.line), problem.message);
  }
  const HistoryEvents::Line& line_at(std::size_t number) const {
    return *events_.at(std::max<std::size_t>(number, 1) - 1).line;
  }

  /// The name has the "process" only if the machine has several.
  void name_clients() {
    std::map<ProcessId, std::set<std::string>> processes;
    for (const auto& [client, _] : clients_) processes[client.first.machine].insert(client.second);
    std::vector<std::string>& names = result_.of_machines.clients;
    for (auto& [id, client] : clients_) {
      client.number = names.size();
      names.push_back(machines_.at(id.first.machine).name);
      if (processes[id.first.machine].size() > 1 && !id.second.empty()) names.back() += "/" + id.second;
    }
  }

  void put_into_run(history::Moment& moment) {
    const HistoryEvents::Line& line = *events_.at(moment.line - 1).line;
    result_.records.at(moment.order - 1) = line.record;
    moment.at = line.at;
    moment.line = 0;
  }

  const std::map<ProcessId, HistoryEvents::Writer>& machines_;
  const std::map<HistoryEvents::Source, Time>& ends_;
  std::map<ClientOfHistory, Client> clients_;
  std::vector<ParsedEvent> events_;
  HistoryOfRun result_;
};

}  // namespace

std::string HistoryOfRun::usual_error(const std::function<bool(const history::Operation&)>& is_chosen) const {
  std::map<std::string, std::size_t> counts;
  for (const auto& [operation, error] : errors)
    if (is_chosen(history.operations[operation])) ++counts[error];
  const auto usual = std::ranges::max_element(counts, {}, [](const auto& counted) { return counted.second; });
  return usual == counts.end()
             ? ""
             : "; the most common error was " + json_text::quote(json_text::shorten(usual->first, 200));
}

void HistoryEvents::boot(ProcessId machine, const std::string& name) {
  machines_[machine].name = name;
  ++machines_[machine].boots;
}

void HistoryEvents::add(ProcessId machine, const HistoryReport::Line& line, Time at, std::uint64_t record) {
  const Source source{machine, machines_.at(machine).boots, line.command};
  ends_[source] = Time::max();  // the children of a command may go on after its end
  lines_.push_back({source, line.text, at, record, line.contact});
}

void HistoryEvents::end(ProcessId machine, std::optional<std::int32_t> command, Time at) {
  const auto known = machines_.find(machine);
  if (known == machines_.end()) return;
  const Source first{machine, known->second.boots, command.value_or(0)};
  for (auto it = ends_.lower_bound(first); it != ends_.end() && it->first.machine == machine; ++it) {
    if (command && it->first.command != command) break;
    it->second = std::min(it->second, at);
  }
}

std::variant<HistoryOfRun, UnreadableEvent> HistoryEvents::read(const history::Model& model,
                                                                const std::string& initial) const {
  std::vector<const Line*> sorted;  // a slow step shows its events after those of later steps
  sorted.reserve(lines_.size());
  for (const Line& line : lines_) sorted.push_back(&line);
  std::ranges::stable_sort(sorted, {}, &Line::at);
  HistoryAssembler assembler(machines_, ends_);
  for (const Line* line : sorted)
    if (auto wrong = assembler.add(*line)) return *std::move(wrong);
  return assembler.finish(model, initial);
}

}  // namespace faultline
