#include "explain/html/page.hpp"
#include "explain/timeline/fault_spans.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "check/judge/excuses.hpp"
#include "check/measure/waits.hpp"
#include "explain/html/operations.hpp"
#include "explain/html/page_cause.hpp"
#include "explain/html/page_data.hpp"
#include "explain/html/page_lanes.hpp"
#include "explain/html/page_sequence.hpp"
#include "explain/html/story/page_story.hpp"
#include "explain/html/unjudged_run.hpp"
#include "explain/summary/gaps.hpp"
#include "explain/summary/report.hpp"
#include "explain/timeline/explainer.hpp"
#include "explain/timeline/faults.hpp"
#include "explain/timeline/text.hpp"
#include "run/console/measured_text.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/machine_vocabulary.hpp"
#include "run/trace/text.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/trace/names.hpp"

namespace faultline::explain {
namespace {
using nlohmann::ordered_json;

std::int64_t nanoseconds(Time at) { return at.time_since_epoch().count(); }
ordered_json event_or_null(const std::optional<std::size_t>& event) { return event ? ordered_json(*event) : nullptr; }

// ---- the parts of the document that explain/html/web/data.js reads -------------------------------------

/// The sentence of the violation. Messages in it are in words and not in JSON.
std::string in_words(Violation violation, std::size_t longest) {
  for (Detail& value : violation.values)
    if (auto* text = std::get_if<std::string>(&value)) *text = shortened(value_in_words(*text), longest);
  return violation.sentence();
}

ordered_json verdicts_json(const RunResult& result) {
  const std::size_t longest = system_of(result.machine_names).words().longest_finding;
  ordered_json verdicts = ordered_json::array();
  for (const Finding& f : result.findings)
    verdicts.push_back({{"module", f.module},
                        {"label", f.label},
                        {"check", f.check},
                        {"verdict", name_of(f.verdict)},
                        {"reason", name_of(f.reason)},
                        {"judged", f.judged},
                        {"record", f.record ? ordered_json(*f.record) : nullptr},
                        {"text", f.violation ? in_words(*f.violation, longest) : readable(f.text)}});
  return verdicts;
}

/// The limits of the scenario that the run missed, in sentences.
ordered_json missed_limits_json(const RunResult& result) {
  ordered_json missed = ordered_json::array();
  for (const LimitFinding& limit : result.limits)
    if (!limit.holds) missed.push_back(limit.sentence());
  return missed;
}

/// The percentiles as `run` prints them: "p50 30.2 ms, p99 >17.0 s". Empty if no answer took any time.
std::string percentiles_for_page(const Measurements& m) {
  const Waits waits = waits_for_answers(m);
  if (waits.arrived == 0 || waits.max.time == Duration{}) return "";
  return "p50 " + rounded(waits.p50) + ", p99 " + rounded(waits.p99);
}

ordered_json story_json(const Story& story) {
  static constexpr const char* tones[] = {"broken", "open", "fault", "leader", "ok", "clients"};
  ordered_json lines = ordered_json::array();
  for (const StoryLine& line : story.lines) {
    ordered_json parts = ordered_json::array();
    for (const StoryPart& part : line.parts)
      parts.push_back({{"text", part.text}, {"record", event_or_null(part.event)}});
    lines.push_back({{"at", nanoseconds(line.at)},
                     {"tone", tones[static_cast<std::size_t>(line.tone)]},
                     {"parts", parts},
                     {"window", {nanoseconds(line.from), nanoseconds(line.to)}},
                     {"record", event_or_null(line.event)},
                     {"process", line.process ? ordered_json(index(*line.process)) : nullptr},
                     {"span", nullptr},
                     {"checks", line.checks}});
    if (line.ring) lines.back()["ring"] = {{"places", line.ring->places}, {"path", line.ring->path}};
    if (line.span) lines.back()["span"] = {nanoseconds(line.span->from), nanoseconds(line.span->to), line.span->text};
  }
  return lines;
}

/// The parts of the document that a page has whether the run was judged or not.
ordered_json common_document(const Processes& processes, const Deployment& deployment, const Measurements& m,
                             const RunLog& log, const std::map<std::uint64_t, ShownFault>& faults, const Story& story) {
  Time last_work{};
  for (const RunLog::Event& e : log.events)
    if (e.kind == Kind::Request || e.kind == Kind::Indication) last_work = e.at;
  for (const Outage& outage : longest_outages(m, 10))
    if (!outage.ended) last_work = std::max(last_work, outage.to);  // the clients still waited
  std::vector<std::string> kind_names;
  for (std::uint8_t kind = 0; kind < kinds; ++kind) kind_names.push_back(kind_name(static_cast<Kind>(kind)));
  return {{"processes", processes.count},
          {"members", processes.count - processes.clients},
          {"twins", processes.twins},
          {"end", nanoseconds(m.end)},
          {"lastWork", nanoseconds(last_work == Time{} ? m.end : last_work)},
          {"statesUntil", log.states_until ? ordered_json(nanoseconds(*log.states_until)) : nullptr},
          {"headline", story.headline},
          {"story", story_json(story)},
          {"opening", story.opening},
          {"kinds", kind_names},
          {"types", log.types.texts()},
          {"styles", colours_of_types(log)},
          {"lanes", page_lanes(deployment, m, log)},
          {"operations", page_operations(m, log)},
          {"percentiles", percentiles_for_page(m)},
          {"bands", page_bands(faults, log, m.end)}};
}

/// An empty object if the text is no JSON object. Parts that are nested very deep are left out.
ordered_json scenario_json(const std::string& text) {
  const auto is_shallow = [](int depth, ordered_json::parse_event_t, ordered_json&) { return depth <= 200; };
  const ordered_json scenario = ordered_json::parse(json_text::plain(text), is_shallow, false, true);
  return scenario.is_object() ? scenario : ordered_json::object();
}

ordered_json document(const Loaded& loaded, const RunResult& result, const RunLog& log, const DecisiveStep* decisive) {
  const Processes& processes = loaded.scenario.processes;
  const VocabularyScope names(vocabulary_of(result.machine_names));
  const std::map<std::uint64_t, ShownFault> faults = show_faults(result.plan, processes.count, log);
  Story story = tell_story(loaded, result, log);
  add_cause({loaded.scenario, result, log, focus_of(loaded.scenario, result, log)}, decisive, story);
  ordered_json data = common_document(processes, loaded.deployment, *result.measured, log, faults, story);
  data.update({{"name", title_text(loaded)},
               {"system", processes_text(loaded.scenario)},
               {"regions", page_regions(loaded.scenario)},
               {"seed", result.seed},
               {"digest", digest_text(result.digest)},
               {"scenario", scenario_json(loaded.text)},
               {"verdict", name_of(result.verdict)},
               {"verdicts", verdicts_json(result)},
               {"missedLimits", missed_limits_json(result)},
               {"missing", nullptr},
               {"hasCauses", true}});
  if (auto sequence = sequence_json(loaded.scenario, result, log); !sequence.is_null())
    data["sequence"] = std::move(sequence);
  if (!result.facts.gaps.empty()) data["gaps"] = joined_gaps(result.facts.gaps);
  for (const Finding& f : result.findings)
    if (!f.preceded_by.empty()) data["note"] = "Note: " + readable(note_on_missing_features(f)) + ".";
  return data;
}

ordered_json document(const UnjudgedRun& run) {
  const Deployment none(nullptr);  // only roles need it, and the log has none
  ordered_json data = common_document(run.processes, none, run.measured, run.log, run.faults, run.story);
  data.update({{"name", run.name},
               {"system", run.system},
               {"regions", ordered_json::array()},
               {"seed", run.header.seed},
               {"digest", digest_text(run.digest)},
               {"scenario", scenario_json(run.header.scenario)},
               {"verdict", "not judged"},
               {"verdicts", ordered_json::array()},
               {"missedLimits", ordered_json::array()},
               {"missing", run.missing},
               {"hasCauses", run.has_causes}});
  return data;
}

/// Sentences about the parts of the run that the page does not have.
std::string omissions_text(const RunLog& log, Time end) {
  std::string text;
  if (log.window)
    text = "This report contains only the messages and states from " + json::to_text(log.window->from - Time{}) +
           " to " + json::to_text(std::min(log.window->to, end) - Time{}) +
           ". The timeline, verdicts and operations cover the whole run. ";
  if (log.states_until)
    text += "The run is large, so from " + rounded(*log.states_until) +
            " on, process states and phases are sampled. A report with " +
            (log.window ? "a shorter window" : "--from and --to") + " contains all states in that window. ";
  if (!text.empty()) text.pop_back();
  return text;
}

/// Completes the document, and packs it with the events and states of the log.
PageRun finish_run(ordered_json data, const MachineNames& machines, const RunLog& log, Time end, std::string note) {
  EventColumns events(log);
  const SystemUnderTest& system = system_of(machines);
  data["nouns"] = {{"process", system.words().process}, {"processes", system.words().processes}};
  data["has"] = {{"states", true}, {"logs", false}, {"packets", false}, {"clientProcesses", false}};
  explainer_of(system).extend_page(machines, log, data, events);
  if (log.window) data["window"] = {nanoseconds(log.window->from), nanoseconds(std::min(log.window->to, end))};
  const std::string omissions = omissions_text(log, end);
  note += (note.empty() || omissions.empty() ? "" : " ") + omissions;
  if (!note.empty()) data["note"] = note;
  return {.name = data["name"],
          .headline = data["headline"],
          .verdict = data["verdict"],
          .seed = data["seed"],
          .data = pack_run(data, events, log)};
}

}  // namespace

ScenarioRunOptions options_for_page(RunLog& log, std::uint64_t seed) {
  ScenarioRunOptions options;
  options.seed = seed;
  options.measure = true;
  options.sinks.push_back(&log);
  options.before = [&log](const Simulator& run) { log.watch(run); };
  options.after = [&log](const Judge& judge) {
    const auto clients = judge.history();
    log.see(judge);
    if (!clients) return;
    const MachineHistory* const machines = log.operations ? judge.machine_history() : nullptr;
    log.linearization =
        machines ? operations_of_machines_json(*clients, *machines, *log.operations) : linearization_json(*clients);
  };
  return options;
}

PageRun page_run(const Loaded& loaded, const RunResult& result, const RunLog& log, const std::string& note,
                 const DecisiveStep* decisive) {
  PageRun run =
      finish_run(document(loaded, result, log, decisive), result.machine_names, log, result.measured->end, note);
  for (const Finding& f : result.findings)
    if (f.verdict == Verdict::Violated) run.broken.push_back(f.check);
  return run;
}

PageRun page_run(const UnjudgedRun& run) {
  return finish_run(document(run), run.machines, run.log, run.measured.end, "");
}

}  // namespace faultline::explain
