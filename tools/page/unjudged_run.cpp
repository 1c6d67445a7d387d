#include "tools/page/unjudged_run.hpp"

#include <algorithm>

#include "check/measure/recorder.hpp"
#include "sim/scenario/read.hpp"
#include "sim/scenario/write.hpp"
#include "tools/command_line/console.hpp"
#include "tools/page/fault_spans.hpp"
#include "tools/page/story_lines.hpp"
#include "tools/report/report.hpp"
#include "tools/trace/live_names.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {
namespace {

/// The parts of the scenario that this program can read. The records say how many processes there were.
Scenario scenario_of_records(const Trace& trace) {
  Scenario scenario = read_partly(trace.header.scenario, "the trace").scenario;
  std::uint32_t count = 1;
  for (const Record& r : trace.records)
    if (r.process != nobody) count = std::max(count, index(r.process) + 1);
  Processes& processes = scenario.processes;
  if (processes.count != count || processes.clients + processes.twins.size() >= count) processes = {};
  processes.count = count;
  if (MachineNames::in_text(trace.header.scenario).empty()) scenario.machines.clear();
  if (scenario.protocol.algorithm.empty()) scenario.protocol.algorithm = "an unknown protocol";
  return scenario;
}

/// Types that this program does not have get the names that the trace has for them.
void add_stored_events(const Trace& trace, RunLog& log) {
  const NoNames no_names;
  const TraceText text(trace, no_names);
  for (const Record& r : trace.records) {
    log.add(r);
    RunLog::Event& event = log.events.back();
    if (r.type != 0 && log.types.texts()[event.type].empty()) event.type = log.types.add(text.type(r.type));
    if (r.type == 0 && r.kind == Kind::Send) {
      event.type = log.types.add("message");
      event.body = log.bodies.add("");
    }
  }
}

/// Finds the answer to each request. Returns false if this program does not know the port, which says what an answer
/// is.
bool measure_stored_operations(const StoredRun& stored, UnjudgedRun& run) {
  const auto read = load_text(stored.trace.header.scenario, stored.path);
  const auto* loaded = std::get_if<Loaded>(&read);
  if (!loaded || loaded->scenario.processes.count != run.processes.count) return false;
  OperationRecorder operations(loaded->deployment);
  for (const Record& r : stored.trace.records) operations.add(r);
  operations.finish(run.measured);
  return true;
}

/// A fault that this program cannot read is shown as the JSON of its record.
ShownFault show_stored_fault(const Record& r, std::uint32_t processes) {
  const std::string body(r.body);
  const PartlyRead read =
      read_partly(R"({"processes": )" + std::to_string(processes) + R"(, "protocol": "Any", "until": ")" +
                      time_text(r.at + std::chrono::seconds(1)) + R"(", "faults": [)" + body + "]}",
                  "the trace");
  const std::vector<Fault>& faults = read.scenario.faults;
  bool is_readable = faults.size() == 1 && (read.problems.empty() || to_json(faults[0]) == body);
  if (is_readable)
    for_each_target(faults[0], [&](const Target& target, std::string_view) {
      if (!std::holds_alternative<std::vector<ProcessId>>(target)) is_readable = false;
    });
  if (is_readable) return show_fault(faults[0], processes);
  return {
      .label = "fault " + std::to_string(r.number), .text = "the fault " + shortened(body, 200), .is_momentary = true};
}

/// Tells what the records say. It draws no conclusion about a property.
class RecordTeller {
 public:
  RecordTeller(const Trace& trace, const UnjudgedRun& run) : trace_(trace), run_(run) {}

  Story tell() {
    tell_first(Kind::Request, "request");
    tell_first(Kind::Send, "message");
    for (std::size_t i = 0; i < trace_.records.size(); ++i) tell_trouble(i);
    const Record& last = trace_.records.back();
    say(trace_.records.size() - 1, Tone::Open, end_text(last) + " No property was judged.");
    story_lines::keep_the_best(story_.lines, Time{}, {});
    for (const Tone tone : {Tone::Fault, Tone::Broken}) {
      const auto line = std::ranges::find(story_.lines, tone, &StoryLine::tone);
      if (line != story_.lines.end()) story_.opening = static_cast<std::size_t>(line - story_.lines.begin());
    }
    const std::string faults = run_.faults.empty() ? "" : " and " + counted(run_.faults.size(), "fault");
    story_.headline = "A stored run with " + counted(count(Kind::Send), "message") + faults + ". It was not judged.";
    return std::move(story_);
  }

 private:
  std::uint64_t count(Kind kind) const {
    return static_cast<std::uint64_t>(std::ranges::count(trace_.records, kind, &Record::kind));
  }
  std::string name_of_process(const Record& r) const {
    return r.process == nobody ? "the run" : process_in_words(run_.processes, r.process);
  }

  void say(std::size_t event, Tone tone, const std::string& text) {
    constexpr Duration before = std::chrono::milliseconds(30), after = std::chrono::milliseconds(120);
    const Time at = trace_.records[event].at;
    story_.lines.push_back({.at = at,
                            .tone = tone,
                            .parts = {{capitalized(text)}},
                            .from = std::max(Time{}, at - before),
                            .to = std::min(at + after, run_.measured.end),
                            .event = event});
  }

  void tell_first(Kind kind, const char* noun) {
    const auto first = std::ranges::find(trace_.records, kind, &Record::kind);
    if (first == trace_.records.end()) return;
    const auto event = static_cast<std::size_t>(first - trace_.records.begin());
    const std::string type(short_name(run_.log.types.texts()[run_.log.events[event].type]));
    say(event, Tone::Clients,
        "The first of " + counted(count(kind), noun) + " was " + type + (kind == Kind::Send ? ", from " : ", at ") +
            name_of_process(*first) + ".");
  }

  /// Faults, crashes that no fault explains, and failures of handlers.
  void tell_trouble(std::size_t event) {
    const Record& r = trace_.records[event];
    const auto reason = [&r] { return shortened(std::string(r.body), 200) + "."; };
    if (r.kind == Kind::Failure) say(event, Tone::Broken, name_of_process(r) + " failed: " + reason());
    if (r.kind == Kind::Crash && !(r.cause && r.cause.process == nobody))
      say(event, Tone::Fault, name_of_process(r) + " crashed, because " + reason());
    if (r.kind != Kind::Fault) return;
    const ShownFault& fault = run_.faults.at(r.number);
    const FaultSpan& span = spans_.at(r.number);
    say(event, Tone::Fault, fault.text + (span.healed ? length_in_words(span, run_.log) : "") + ".");
    if (!fault.hit.empty() && fault.hit.front() < run_.processes.count)
      story_.lines.back().process = ProcessId{fault.hit.front()};
  }

  static std::string end_text(const Record& last) {
    if (last.kind != Kind::End) return "The records end here, before the end of the run.";
    return last.number == static_cast<std::uint64_t>(EndReason::Interrupted) ? "The run was interrupted."
                                                                             : "The run ended.";
  }

  const Trace& trace_;
  const UnjudgedRun& run_;
  const std::map<std::uint64_t, FaultSpan> spans_ = find_fault_spans(run_.faults, run_.log);
  Story story_;
};

}  // namespace

UnjudgedRun make_unjudged_run(const StoredRun& stored, const std::string& why) {
  const Trace& trace = stored.trace;
  const Scenario scenario = scenario_of_records(trace);
  UnjudgedRun run;
  run.name = printable(scenario.name.empty() ? stored.path : scenario.name);
  run.machines = MachineNames::in_text(trace.header.scenario);
  run.system = processes_text(scenario);
  run.header = trace.header;
  run.digest = trace.digest;
  run.processes = scenario.processes;
  run.has_causes = !stored.is_recorded;
  run.measured.end = std::max(trace.records.back().at, Time{std::chrono::milliseconds(1)});
  add_stored_events(trace, run.log);
  for (const Record& r : trace.records)
    if (r.kind == Kind::Fault) run.faults.emplace(r.number, show_stored_fault(r, run.processes.count));
  const bool has_latencies = !stored.is_recorded && measure_stored_operations(stored, run);
  run.story = RecordTeller(trace, run).tell();
  run.missing = "This page shows only the stored records, because " + why + ". It has no verdicts, " +
                (has_latencies ? "" : "latencies, ") + "leaders or states of processes.";
  if (trace.missing) run.missing += " " + *trace.missing;
  return run;
}

}  // namespace faultline::tools
