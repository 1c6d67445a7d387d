// schedule_keys.cpp: the keys of "schedule": when each process had its turn, or the order of all events.
#include <algorithm>

#include "sim/fault/fault.hpp"
#include "sim/scenario/file/values.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline {

constexpr std::uint64_t most_messages = 1'000'000'000'000;

// ---- indices ------------------------------------------------------------------------------------

namespace is {

constexpr std::string_view schema_of_index = R"({"type": "integer", "minimum": 0})";

template <class Int> static ScenarioReader::Read index_below(ScenarioReader& r, std::uint64_t count, Int& out) {
  return r.whole(out, 0, std::max<std::uint64_t>(count, 1) - 1);
}

constexpr ValueOf<ProcessId> process(
    {schema_of_index},
    [](ScenarioReader& r, Value v, ProcessId& out, Rule) { index_below(r, r.so_far().processes.count, out)(v); },
    [](const ProcessId& p) { return writing::whole(index(p)); });

constexpr ValueOf<std::uint64_t> index_of_fault(
    {schema_of_index},
    [](ScenarioReader& r, Value v, std::uint64_t& out, Rule) { index_below(r, r.so_far().faults.size(), out)(v); },
    [](const std::uint64_t& i) { return writing::whole(i); });

constexpr ValueOf<std::uint32_t> index_of_work(
    {schema_of_index},
    [](ScenarioReader& r, Value v, std::uint32_t& out, Rule) { index_below(r, r.so_far().workload.size(), out)(v); },
    [](const std::uint32_t& i) { return writing::whole(i); });

// ---- the turns of a process ---------------------------------------------------------------------

constexpr ValueOf<std::vector<Time>> turns(
    {.base = &list<time>},
    [](ScenarioReader& r, Value v, std::vector<Time>& out, Rule) {
      r.list(v, "times", [&](Value x) {
        r.moment(out.emplace_back())(x);
        if (out.size() > 1 && out.back() < out[out.size() - 2]) r.wrong(x, ", which is earlier than the previous time");
      });
    },
    write_list<time>);

/// Writes the messages that arrive, or the others. Returns an empty string if there are none.
static std::string write_late_messages(const std::vector<LateMessage>& all, bool arrives) {
  std::vector<std::string> rows;
  for (const LateMessage& m : all)
    if (m.arrives.has_value() == arrives)
      rows.push_back("[" + process.write(m.from) + "," + writing::whole(m.number) +
                     (m.arrives ? "," + writing::time(*m.arrives) : "") + "]");
  return rows.empty() ? "" : writing::array(rows, writing::as_it_is);
}

constexpr ValueOf<std::vector<LateMessage>> late_messages(
    {R"({"type": "array", "items": {"description":
        "[FROM, NUMBER, TIME]: the sender, the message number (from 1, including duplicates) and the arrival time.",
        "type": "array", "items": {"description": "A number, or the time.", "type": ["integer", "string"]},
        "minItems": 3, "maxItems": 3, "examples": [[2, 17, "1.25s"]]}})"},
    [](ScenarioReader& r, Value v, std::vector<LateMessage>& out, Rule) {
      r.list(v, "rows", [&](Value x) {
        LateMessage& late = out.emplace_back();
        r.row(x, ", where [FROM, NUMBER, TIME], a message and the time at which it arrives, is expected",
              {r.as(process, late.from), r.whole(late.number, 1, most_messages), r.moment(late.arrives.emplace())});
      });
    },
    [](const std::vector<LateMessage>& all) { return write_late_messages(all, true); });

constexpr ValueOf<std::vector<LateMessage>> lost_messages(
    {R"({"type": "array", "items": {"description": "[FROM, NUMBER], as in \"late\".", "type": "array",
        "items": {"description": "A process or a message number.", "type": "integer", "minimum": 0},
        "minItems": 2, "maxItems": 2, "examples": [[2, 18]]}})"},
    [](ScenarioReader& r, Value v, std::vector<LateMessage>& out, Rule) {
      r.list(v, "rows", [&](Value x) {
        LateMessage& lost = out.emplace_back();
        r.row(x, ", where [FROM, NUMBER], a message, is expected",
              {r.as(process, lost.from), r.whole(lost.number, 1, most_messages)});
      });
    },
    [](const std::vector<LateMessage>& all) { return write_late_messages(all, false); });

constexpr ValueOf<std::map<std::uint64_t, Time>> times_by_fault(
    {R"({"type": "array", "items": {"description": "[FAULT, TIME]: an index in \"faults\", from 0, and a time.",
        "type": "array", "items": {"description": "A number, or the time.", "type": ["integer", "string"]},
        "minItems": 2, "maxItems": 2, "examples": [[0, "1.5s"]]}})"},
    [](ScenarioReader& r, Value v, std::map<std::uint64_t, Time>& out, Rule) {
      r.list(v, "rows", [&](Value x) {
        std::uint64_t line = 0;
        Time at{};
        r.row(x, ", where [FAULT, TIME], a fault and the time at which the process learns its targets, is expected",
              {r.as(index_of_fault, line), r.moment(at)});
        out.emplace(line, at);
      });
    },
    [](const std::map<std::uint64_t, Time>& all) {
      return writing::array(
          all, [](const auto& row) { return "[" + writing::whole(row.first) + "," + writing::time(row.second) + "]"; });
    });

}  // namespace is

static ScenarioKeys keys_of(ProcessSchedule& process) {
  return {
      ScenarioKey("turns", process.at, is::turns,
                  "The times at which the process handled all events that were due, in the order of their due times. "
                  "After the last turn it handles each event on time.",
                  {.required = true}),
      ScenarioKey("late", process.late, is::late_messages,
                  "Messages that arrived later than the first turn after their due time."),
      ScenarioKey("lost", process.late, is::lost_messages,
                  "Messages that never arrived, although the scenario does not drop them."),
      ScenarioKey("decided", process.targets_known, is::times_by_fault,
                  R"(The times at which the process learned the targets in "meant".)"),
      ScenarioKey("killed", process.killed, is::flag,
                  "The process was killed after its last turn, and never restarted. Default: $default."),
  };
}

static ScenarioKeys keys_of(ScheduledFault& meant) {
  return {
      ScenarioKey("fault", meant.fault, is::index_of_fault, R"(The index in "faults", from 0.)", {.required = true}),
      ScenarioKey("targets", meant.targets, is::list<is::processes>,
                  "The processes of each target. Default: none, so the fault has no effect.",
                  {.expected = "processes"}),
  };
}

// ---- the order of events ------------------------------------------------------------------------

/// The first keys name the kinds, in the order of ScheduledEvent::Kind. The kind decides which keys are allowed.
static ScenarioKeys keys_of(ScheduledEvent& event) {
  using Kind = ScheduledEvent::Kind;
  const auto names = [&](Kind kind) {
    return KeyRule{
        .least = 1, .most = most_messages, .is_allowed = event.kind == kind, .is_written = event.kind == kind};
  };
  const bool has_link = event.kind == Kind::Message || event.kind == Kind::Lost || event.kind == Kind::Lie;
  const bool is_timer = event.kind == Kind::Timer;
  const bool is_request = event.kind == Kind::Request;
  return {
      ScenarioKey("start", event.process, is::process,
                  "The first step of this process, if it ends in a crash. All processes start before any other event.",
                  names(Kind::Start)),
      ScenarioKey("request", event.process, is::process, "The client of this process makes its next request.",
                  names(Kind::Request)),
      ScenarioKey("message", event.number, is::any_count,
                  "A message arrives. Messages from one process to another are numbered from 1. A message that is "
                  "listed twice is duplicated.",
                  names(Kind::Message)),
      ScenarioKey("lost", event.number, is::any_count, R"(This message is lost. It is numbered as in "message".)",
                  names(Kind::Lost)),
      ScenarioKey("lie", event.number, is::any_count,
                  "This message arrives with strings and flags altered by its Byzantine sender. It is numbered as in "
                  R"("message".)",
                  names(Kind::Lie)),
      ScenarioKey("timer", event.process, is::process, "A timer of this process fires.", names(Kind::Timer)),
      ScenarioKey("fault", event.number, is::index_of_fault,
                  R"(The fault with this index in "faults" starts. Indices count from 0.)", names(Kind::Fault)),
      ScenarioKey("from", event.from, is::process, "The sender of the message.",
                  {.required = has_link, .is_allowed = has_link, .is_written = has_link}),
      ScenarioKey("to", event.process, is::process, "The receiver of the message.",
                  {.required = has_link, .is_allowed = has_link, .is_written = has_link}),
      ScenarioKey(
          "number", event.number, is::any_count, "The timer to fire, where 1 is the next one. Default: $default.",
          {.least = 1, .most = most_messages, .is_allowed = is_timer, .is_written = is_timer && event.number != 1}),
      ScenarioKey("line", event.line, is::optional<is::index_of_work>,
                  "The index of the request's workload entry, from 0. Default: the entry that is due first.",
                  {.is_allowed = is_request, .is_written = is_request && event.line}),
      ScenarioKey("sends", event.sends, is::optional<is::any_count>,
                  "The process crashes after sending this many messages in the step. The crash is the next event.",
                  {.most = most_messages, .is_allowed = event.kind != Kind::Lost}),
  };
}

std::string to_json(const ScheduledEvent& event) { return writing::laid_out(write_object(event), json_text::one_line); }

namespace is {

constexpr ValueOf<ScheduledEvent> scheduled_event(
    {.base = &object<ScheduledEvent>},
    [](ScenarioReader& r, Value v, ScheduledEvent& out, Rule) {
      if (!v.is(JsonType::Object)) return r.wrong(v, R"(, where an event is expected, such as {"request": 0})");
      std::vector<std::string> kinds;
      for (const ScenarioKey& key : default_keys<ScheduledEvent>()) {
        if (key.name == "from") break;
        if (v.find(key.name)) {
          out.kind = static_cast<ScheduledEvent::Kind>(kinds.size());
          return r.object_of(v, "an event with " + json_text::quote(key.name), keys_of(out));
        }
        kinds.emplace_back(key.name);
      }
      r.problem(v, "an event of the schedule needs a key for its kind: " + enumerate(kinds, "or"));
    },
    write_object<ScheduledEvent>);

constexpr ValueOf<std::vector<std::uint64_t>> random_numbers(
    {R"({"type": "array", "items": {"description": "A number.", "type": "integer", "minimum": 0}})"},
    [](ScenarioReader& r, Value v, std::vector<std::uint64_t>& out, Rule) {
      list<any_count>.read(r, v, out, {.most = UINT64_MAX, .expected = "numbers"});
    },
    write_list<any_count>);

}  // namespace is

// ---- the whole ----------------------------------------------------------------------------------

static ScenarioKeys keys_of(Schedule& schedule) {
  return {
      ScenarioKey("meant", schedule.faults, is::list<is::object<ScheduledFault>>,
                  R"(The processes that dynamic fault targets, such as "leader" and "random", resolved to.)",
                  {.what = R"(an entry of "meant")", .expected = "objects", .item = "One fault."}),
      ScenarioKey("processes", schedule.processes, is::list<is::object<ProcessSchedule>>,
                  "One entry per process, in order.",
                  {.what = "the schedule of a process", .expected = "objects", .item = "The schedule of one process."}),
      ScenarioKey("events", schedule.events, is::list<is::scheduled_event>,
                  "These events happen first, in this order. Until they are done, only a timer advances the clock of "
                  "its process.",
                  {.expected = "events", .item = "One event, whose first key is its type."}),
      ScenarioKey("liars", schedule.liars, is::list<is::process>,
                  "These processes are Byzantine, even if no event alters their messages.",
                  {.expected = "processes", .item = "A process."}),
      ScenarioKey("random", schedule.random, is::list<is::random_numbers>,
                  "The first random numbers of each process. Later numbers come from the seed.",
                  {.expected = "lists, one for each process,", .item = "The numbers of one process, in order."}),
  };
}

constinit const ValueOf<Schedule> is::schedule(
    {.base = &object<Schedule>},
    [](ScenarioReader& r, Value v, Schedule& out, Rule) {
      r.object_of(v, R"("schedule")", keys_of(out));
      const auto all = v.find("processes");
      if (v.is(JsonType::Object) && all.has_value() == v.find("events").has_value())
        r.problem(v, R"("schedule" needs either the key "processes" or the key "events")");
      const std::uint32_t count = r.so_far().processes.count;
      if (all && count > 0 && all->is(JsonType::Array) && out.processes.size() != count && !r.full())
        r.problem(*all, "found the schedule of " + std::to_string(out.processes.size()) + " processes, and there are " +
                            std::to_string(count) + "; give one for each, in order");
    },
    [](const Schedule& value) { return write_object(value); });

}  // namespace faultline
