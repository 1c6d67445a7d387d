// read_schedule.cpp: reads the schedule of a recorded run, or of a run that a search has found.
#include "sim/scenario/reader.hpp"

#include "sim/fault/fault.hpp"

namespace faultline {

using json_text::JsonType;

constexpr std::uint64_t most_messages = 1'000'000'000'000;

ScenarioReader::Read ScenarioReader::process(ProcessId& out) {
  return whole(out, 0, std::max<std::uint64_t>(out_.processes.count, 1) - 1);
}

/// A list of so many values, each of its own kind.
void ScenarioReader::row(Value v, std::string_view what, const std::vector<Read>& columns) {
  if (!v.is(JsonType::Array) || v.size() != columns.size())
    return wrong(v, ", where " + std::string(what) + " is expected");
  for (auto column = columns.begin(); Value cell : v.children()) (*column++)(cell);
}

void ScenarioReader::meaning(Value v, ScheduledFault& out) {
  const auto side = [this](Value x, std::vector<ProcessId>& targets) { some(targets)(x); };
  object(v, "an entry of \"meant\"",
         {{"fault", whole(out.fault, 0, std::max<std::size_t>(out_.faults.size(), 1) - 1), required},
          {"targets", each(out.targets, "processes", side)}});
}

void ScenarioReader::turns(Value v, ProcessSchedule& out) {
  object(v, "the schedule of a process",
         {
             {"turns",
              [&](Value list) {
                each(out.at, "times", [&](Value x, Time& at) {
                  moment(at)(x);
                  if (out.at.size() > 1 && at < out.at[out.at.size() - 2])
                    wrong(x, ", which is earlier than the previous time");
                })(list);
              },
              required},
             {"late", each(out.late, "rows",
                           [&](Value x, LateMessage& late) {
                             row(x, "[FROM, NUMBER, TIME], a message and the time at which it arrives,",
                                 {process(late.from), whole(late.number, 1, most_messages),
                                  moment(late.arrives.emplace())});
                           })},
             {"lost",
              [&](Value rows) {
                list(rows, "rows", [&](Value x) {
                  LateMessage& lost = out.late.emplace_back();
                  row(x, "[FROM, NUMBER], a message,", {process(lost.from), whole(lost.number, 1, most_messages)});
                });
              }},
             {"decided",
              [&](Value rows) {
                list(rows, "rows", [&](Value x) {
                  std::uint64_t fault = 0;
                  Time at{};
                  row(x, "[FAULT, TIME], a fault and the time at which the process learns its targets,",
                      {whole(fault, 0, std::max<std::size_t>(out_.faults.size(), 1) - 1), moment(at)});
                  out.targets_known.emplace(fault, at);
                });
              }},
             {"killed", flag(out.killed)},
         });
}

/// An event has a key for its kind, such as {"request": 0} or {"message": 1, "from": 0, "to": 2}.
void ScenarioReader::scheduled_event(Value v, ScheduledEvent& out) {
  using Kind = ScheduledEvent::Kind;
  const Member sends{"sends", [&](Value x) { whole(out.sends.emplace(), 0, most_messages)(x); }};
  const Member from{"from", process(out.from), required}, to{"to", process(out.process), required};
  const Read number = whole(out.number, 1, most_messages);
  const std::uint64_t last_fault = std::max<std::size_t>(out_.faults.size(), 1) - 1;
  const std::uint64_t last_line = std::max<std::size_t>(out_.workload.size(), 1) - 1;
  const Member line{"line", [&](Value x) { whole(out.line.emplace(), 0, last_line)(x); }};
  const std::vector<std::pair<Kind, Members>> kinds = {
      {Kind::Start, {{"start", process(out.process)}, sends}},
      {Kind::Request, {{"request", process(out.process)}, line, sends}},
      {Kind::Message, {{"message", number}, from, to, sends}},
      {Kind::Lost, {{"lost", number}, from, to}},
      {Kind::Lie, {{"lie", number}, from, to, sends}},
      {Kind::Timer, {{"timer", process(out.process)}, {"number", number}, sends}},
      {Kind::Fault, {{"fault", whole(out.number, 0, last_fault)}, sends}},
  };
  if (!v.is(JsonType::Object)) return wrong(v, ", where an event is expected, such as {\"request\": 0}");
  for (const auto& [kind, members] : kinds) {
    if (!v.find(members.front().key)) continue;
    out.kind = kind;
    return object(v, "an event with " + json_text::quote(members.front().key), members);
  }
  std::vector<std::string> keys;
  for (const auto& [_, members] : kinds) keys.emplace_back(members.front().key);
  problem(v, "an event of the schedule needs a key for its kind: " + enumerate(keys, "or"));
}

ScenarioReader::Read ScenarioReader::schedule(Schedule& out) {
  return [this, &out](Value v) {
    const auto numbers = [this](Value list, std::vector<std::uint64_t>& to) {
      each(to, "numbers", [this](Value x, std::uint64_t& n) { whole(n, 0, ~std::uint64_t{0})(x); })(list);
    };
    object(v, "\"schedule\"",
           {{"meant", each(out.faults, "objects", [this](Value x, ScheduledFault& to) { meaning(x, to); })},
            {"processes", each(out.processes, "objects", [this](Value x, ProcessSchedule& to) { turns(x, to); })},
            {"events", each(out.events, "events", [this](Value x, ScheduledEvent& to) { scheduled_event(x, to); })},
            {"liars", each(out.liars, "processes", [this](Value x, ProcessId& to) { process(to)(x); })},
            {"random", each(out.random, "lists, one for each process,", numbers)}});
    if (v.is(JsonType::Object) && v.find("processes").has_value() == v.find("events").has_value())
      problem(v, "\"schedule\" needs either the key \"processes\" or the key \"events\"");
    if (const auto list = v.find("processes"); list && out_.processes.count && list->is(JsonType::Array) &&
                                               out.processes.size() != out_.processes.count && !full())
      problem(*list, "found the schedule of " + std::to_string(out.processes.size()) + " processes, and there are " +
                         std::to_string(out_.processes.count) + "; give one for each, in order");
  };
}

}  // namespace faultline
