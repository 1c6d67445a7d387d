#include "tools/page/page.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "sim/engine/names.hpp"
#include "sim/scenario/json_text.hpp"
#include "tools/page/faults.hpp"
#include "tools/page/machine_page.hpp"
#include "tools/page/operations.hpp"
#include "tools/page/page_file.hpp"
#include "tools/page/page_story.hpp"
#include "tools/page/unjudged_run.hpp"
#include "tools/report/machines_report.hpp"
#include "tools/report/report.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {
namespace {
using nlohmann::ordered_json;

std::int64_t nanoseconds(Time at) { return at.time_since_epoch().count(); }
std::int64_t number_of(ProcessId p) { return p == nobody ? -1 : std::int64_t{index(p)}; }
ordered_json event_or_null(const std::optional<std::size_t>& event) { return event ? ordered_json(*event) : nullptr; }

// ---- the parts of the document that tools/page/web/data.js reads -------------------------------------

/// A list for each column. Times and causes are differences, which compress better.
ordered_json events_json(const RunLog& log) {
  std::vector<std::int64_t> at, cause;
  std::vector<std::int32_t> kind, process, peer, type, body;
  std::int64_t before = 0;
  for (std::size_t i = 0; i < log.events.size(); ++i) {
    const RunLog::Event& e = log.events[i];
    at.push_back(nanoseconds(e.at) - before);
    before = nanoseconds(e.at);
    kind.push_back(static_cast<std::int32_t>(e.kind));
    process.push_back(static_cast<std::int32_t>(number_of(e.process)));
    peer.push_back(static_cast<std::int32_t>(number_of(e.peer)));
    cause.push_back(e.cause == RunLog::no_event ? 0 : static_cast<std::int64_t>(i - e.cause));
    type.push_back(static_cast<std::int32_t>(e.type));
    body.push_back(static_cast<std::int32_t>(e.body));
  }
  return {{"t", at}, {"kind", kind}, {"p", process}, {"q", peer}, {"cause", cause}, {"type", type}, {"body", body}};
}

ordered_json states_json(const RunLog& log) {
  ordered_json events = ordered_json::array(), process = events, keep = events, drop = events, text = events;
  for (const RunLog::StateChange& s : log.states) {
    events.push_back(s.events);
    process.push_back(index(s.process));
    keep.push_back(s.keep ? static_cast<std::int64_t>(*s.keep) : -1);
    drop.push_back(s.drop);
    text.push_back(s.text);
  }
  return {{"records", events}, {"process", process}, {"keep", keep}, {"drop", drop}, {"text", text}};
}

/// The colour of each type of message. Most messages of a run are of few types, and these have colour 0. The most
/// frequent of the other types have the colours 1 to 4.
std::vector<int> colours_of_types(const RunLog& log) {
  constexpr int colours = 4;
  constexpr std::uint64_t rare = 20;  // at most one message in so many
  std::vector<std::uint64_t> sent(log.types.texts().size());
  std::uint64_t all = 0;
  for (const RunLog::Event& e : log.events) {
    if (e.kind != Kind::Send || e.is_routine) continue;
    ++sent[e.type];
    ++all;
  }
  std::vector<std::size_t> order;
  for (std::size_t type = 0; type < sent.size(); ++type)
    if (sent[type] > 0 && sent[type] * rare <= all) order.push_back(type);
  std::ranges::stable_sort(order, std::greater(), [&](std::size_t type) { return sent[type]; });
  std::vector<int> colour(sent.size());
  for (std::size_t i = 0; i < order.size() && i < colours; ++i) colour[order[i]] = static_cast<int>(i) + 1;
  return colour;
}

/// The leadership of a process at that time, or its first one after that.
const Leadership* leadership_at(const Measurements& m, ProcessId leader, Time at) {
  const Leadership* found = nullptr;
  for (const Leadership& l : m.leaderships)
    if (l.leader == leader && (!found || l.from <= at)) found = &l;
  return found;
}

/// [process, from, to, what, term, phase]: what each process did over time. `what` is "leader", "follower", "phase" or
/// "down". Later lanes of a process are drawn over earlier ones.
ordered_json lanes_json(const Deployment& deployment, const Measurements& m, const RunLog& log) {
  ordered_json lanes = ordered_json::array();
  const auto add = [&](ProcessId p, Time from, Time to, const char* what, std::uint64_t term,
                       const std::string& phase) {
    if (from < to) lanes.push_back({index(p), nanoseconds(from), nanoseconds(to), what, term, phase});
  };
  std::map<ProcessId, const RunLog::Role*> roles;
  const auto end_role = [&](const RunLog::Role& role, Time to) {
    const bool leads = role.leader == deployment.identity(role.process);
    const Leadership* leadership = role.leader && !leads ? leadership_at(m, *role.leader, role.from) : nullptr;
    if (leadership) add(role.process, role.from, to, "follower", leadership->term.value_or(0), "");
    if (!leads && !role.phase.empty()) add(role.process, role.from, to, "phase", 0, role.phase);
  };
  for (const RunLog::Role& role : log.roles) {
    const RunLog::Role*& before = roles[role.process];
    if (before) end_role(*before, role.from);
    before = &role;
  }
  for (const auto& [_, role] : roles) end_role(*role, m.end);
  for (const Leadership& l : m.leaderships)
    add(l.leader, l.from, std::min(l.to, m.end), "leader", l.term.value_or(0), "");

  std::map<ProcessId, Time> down;
  const auto end_down = [&](ProcessId p, Time at) {
    const auto since = down.find(p);
    if (since == down.end()) return;
    add(p, since->second, at, "down", 0, "");
    down.erase(since);
  };
  for (const RunLog::Event& e : log.events) {
    if (e.kind == Kind::Crash) down.emplace(e.process, e.at);
    if (e.kind == Kind::Restart) end_down(e.process, e.at);
  }
  while (!down.empty()) end_down(down.begin()->first, m.end);
  return lanes;
}

/// The faults as they took effect, each with the processes that it hit.
ordered_json faults_json(const std::map<std::uint64_t, ShownFault>& shown, const RunLog& log, Time end) {
  std::map<std::uint64_t, ordered_json> by_line;
  for (std::size_t i = 0; i < log.events.size(); ++i) {
    const RunLog::Event& e = log.events[i];
    if (e.kind == Kind::Fault && shown.contains(e.number)) {
      const ShownFault& fault = shown.at(e.number);
      by_line[e.number] = {{"from", nanoseconds(e.at)},
                           {"to", nanoseconds(fault.is_momentary ? e.at : end)},
                           {"record", i},
                           {"healed", nullptr},
                           {"hit", fault.hit},
                           {"crash", fault.is_crash},
                           {"label", fault.label},
                           {"text", fault.text}};
    }
    if (e.kind == Kind::Heal && by_line.contains(e.number)) {
      if (!shown.at(e.number).is_momentary) by_line[e.number]["to"] = nanoseconds(e.at);
      by_line[e.number]["healed"] = i;
    }
  }
  ordered_json faults = ordered_json::array();
  for (auto& [_, fault] : by_line) faults.push_back(std::move(fault));
  return faults;
}

ordered_json operations_json(const Measurements& m) {
  ordered_json operations = ordered_json::array();
  for (const ClientOperation& o : m.operations)
    if (o.result != OperationResult::Refused)
      operations.push_back({o.request, o.is_answered() ? static_cast<std::int64_t>(o.answer) : -1});
  return operations;
}

/// The sentence of the violation. Messages in it are in words and not in JSON.
std::string in_words(Violation violation, std::size_t longest) {
  for (Detail& value : violation.values)
    if (auto* text = std::get_if<std::string>(&value)) *text = shortened(value_in_words(*text), longest);
  return violation.sentence();
}

ordered_json verdicts_json(const RunResult& result) {
  const std::size_t longest = result.machines.empty() ? 100 : 10'000;  // a line of a log is one value
  ordered_json verdicts = ordered_json::array();
  for (const Finding& f : result.findings)
    verdicts.push_back({{"module", f.module},
                        {"label", f.label},
                        {"check", f.check},
                        {"verdict", name_of(f.verdict)},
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
          {"bodies", log.bodies.texts()},
          {"events", events_json(log)},
          {"lanes", lanes_json(deployment, m, log)},
          {"operations", operations_json(m)},
          {"history", ordered_json::parse(log.linearization)},
          {"bands", faults_json(faults, log, m.end)},
          {"states", states_json(log)}};
}

/// An empty object if the text is no JSON object. Parts that are nested very deep are left out.
ordered_json scenario_json(const std::string& text) {
  const auto is_shallow = [](int depth, ordered_json::parse_event_t, ordered_json&) { return depth <= 200; };
  const ordered_json scenario = ordered_json::parse(json_text::plain(text), is_shallow, false, true);
  return scenario.is_object() ? scenario : ordered_json::object();
}

ordered_json document(const Loaded& loaded, const RunResult& result, const RunLog& log) {
  const Processes& processes = loaded.scenario.processes;
  std::map<std::uint64_t, ShownFault> faults;
  for (const RunLog::Event& e : log.events)
    if (e.kind == Kind::Fault && e.number < result.plan.size())
      faults.emplace(e.number, show_fault(result.plan[e.number], processes.count));
  ordered_json data =
      common_document(processes, loaded.deployment, *result.measured, log, faults, tell_story(loaded, result, log));
  data.update({{"name", title_text(loaded)},
               {"system", processes_text(loaded.scenario)},
               {"seed", result.seed},
               {"digest", digest_text(result.digest)},
               {"scenario", scenario_json(loaded.text)},
               {"verdict", name_of(result.verdict)},
               {"verdicts", verdicts_json(result)},
               {"missedLimits", missed_limits_json(result)},
               {"missing", nullptr},
               {"hasCauses", true}});
  if (!result.facts.gaps.empty()) data["gaps"] = joined_gaps(result.facts.gaps);
  show_machines(result.machine_names, log, data);
  return data;
}

ordered_json document(const UnjudgedRun& run) {
  const Deployment none(nullptr);  // only roles need it, and the log has none
  ordered_json data = common_document(run.processes, none, run.measured, run.log, run.faults, run.story);
  data.update({{"name", run.name},
               {"system", run.system},
               {"seed", run.header.seed},
               {"digest", digest_text(run.digest)},
               {"scenario", scenario_json(run.header.scenario)},
               {"verdict", "not judged"},
               {"verdicts", ordered_json::array()},
               {"missedLimits", ordered_json::array()},
               {"missing", run.missing},
               {"hasCauses", run.has_causes}});
  show_machines(run.machines, run.log, data);
  return data;
}

std::string text_of(const ordered_json& json) {
  return json.dump(-1, ' ', false, ordered_json::error_handler_t::replace);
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
    if (log.operations) log.operations->see(judge);
    if (!clients) return;
    const MachineHistory* const machines = log.operations ? judge.machine_history() : nullptr;
    log.linearization =
        machines ? operations_of_machines_json(*clients, *machines, *log.operations) : linearization_json(*clients);
  };
  return options;
}

PageRun page_run(const Loaded& loaded, const RunResult& result, const RunLog& log) {
  return page_run(loaded, result, log, {});
}

PageRun page_run(const Loaded& loaded, const RunResult& result, const RunLog& log, const std::string& note) {
  ordered_json data = document(loaded, result, log);
  if (!note.empty()) data["note"] = note;
  PageRun run{.name = data["name"],
              .headline = data["headline"],
              .verdict = data["verdict"],
              .seed = result.seed,
              .data = pack_for_page(text_of(data))};
  for (const Finding& f : result.findings)
    if (f.verdict == Verdict::Violated) run.broken.push_back(f.check);
  return run;
}

PageRun page_run(const UnjudgedRun& run) {
  const ordered_json data = document(run);
  return {.name = run.name,
          .headline = data["headline"],
          .verdict = data["verdict"],
          .seed = run.header.seed,
          .data = pack_for_page(text_of(data))};
}

}  // namespace faultline::tools
