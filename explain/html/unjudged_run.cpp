#include "explain/html/unjudged_run.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "check/measure/recorder.hpp"
#include "explain/html/story/html_timeline.hpp"
#include "explain/html/story/story_lines.hpp"
#include "explain/summary/report.hpp"
#include "run/console/console.hpp"
#include "run/trace/live_names.hpp"
#include "run/trace/machine_vocabulary.hpp"
#include "run/trace/text.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline::explain {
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

/// The timeline between the first events and the end. It draws no conclusion about a property.
Story summarize_records(const Scenario& scenario, const UnjudgedRun& stored) {
  RunResult no_verdicts;
  no_verdicts.machine_names = stored.machines;
  const Run run{scenario, no_verdicts, stored.log, std::nullopt, stored.faults};
  const auto& events = stored.log.events;
  const auto count = [&](Kind kind, const char* noun) {
    return counted(static_cast<std::uint64_t>(std::ranges::count(events, kind, &RunLog::Event::kind)), noun);
  };
  Timeline timeline = build_timeline(run);
  for (const auto& [kind, noun, place] : {std::tuple(Kind::Request, "request", "at"), {Kind::Send, "message", "from"}})
    if (const auto first = std::ranges::find(events, kind, &RunLog::Event::kind); first != events.end())
      timeline.push_back(
          run.entry(Topic::Step, static_cast<std::size_t>(first - events.begin()),
                    fmt::format("the first of {} was {}, {} {}", count(kind, noun),
                                short_name(stored.log.types.texts()[first->type]), place, run.name(first->process))));
  const bool was_interrupted = events.back().number == static_cast<std::uint64_t>(EndReason::Interrupted);
  std::string end = was_interrupted ? "the run was interrupted" : "the run ended";
  if (events.back().kind != Kind::End) end = "the records end here, before the end of the run";
  timeline.push_back(run.entry(Topic::Step, events.size() - 1, end + ". No property was checked"));

  Story story;
  add_html_lines(run, timeline, stored.measured.end, story.lines);
  story.lines.back().tone = Tone::Open;
  story_lines::keep_the_best(story.lines, Time{}, {});
  for (const Tone tone : {Tone::Fault, Tone::Broken})
    if (const auto line = std::ranges::find(story.lines, tone, &StoryLine::tone); line != story.lines.end())
      story.opening = static_cast<std::size_t>(line - story.lines.begin());
  story.headline = fmt::format("A stored run with {}{}. It was not checked.", count(Kind::Send, "message"),
                               stored.faults.empty() ? "" : " and " + counted(stored.faults.size(), "fault"));
  return story;
}

}  // namespace

UnjudgedRun make_unjudged_run(const StoredRun& stored, const std::string& why) {
  const Trace& trace = stored.trace;
  const Scenario scenario = scenario_of_records(trace);
  UnjudgedRun run;
  run.name = printable(scenario.name.empty() ? stored.path : scenario.name);
  run.machines = MachineNames::in_text(trace.header.scenario);
  const VocabularyScope names(vocabulary_of(run.machines, " "));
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
  run.story = summarize_records(scenario, run);
  run.missing = "This report shows only the stored records, because " + why + ". It has no verdicts, " +
                (has_latencies ? "" : "latencies, ") + "leaders or process states.";
  if (trace.missing) run.missing += " " + *trace.missing;
  return run;
}

}  // namespace faultline::explain
