#include <nlohmann/json.hpp>

#include "check/assumptions.hpp"
#include "explain/summary/json_document.hpp"
#include "explain/summary/measurements.hpp"
#include "explain/summary/report.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/text.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline::explain {

using nlohmann::ordered_json;

ordered_json report_json(const Loaded& loaded, const RunResult& result) {
  const RunCounts& c = result.counts;
  ordered_json report;
  report["version"] = json_output_version;
  report["scenario"] = loaded.scenario.name;
  report["file"] = loaded.file;
  report["seed"] = result.seed;
  report["processes"] = loaded.scenario.processes.count;
  report["protocol"] = loaded.scenario.protocol.algorithm;
  report["verdict"] = name_of(result.verdict);
  report["expected"] = result.expected;
  report["surprises"] = result.surprises;
  report["exit"] = exit_code(result);
  report["digest"] = digest_text(result.digest);
  report["ended"] = end_reason_name(static_cast<std::uint64_t>(result.ended));
  if (const auto& early = result.facts.early_finish)
    report["early_finish"] = {{"final_phase_ns", early->at.time_since_epoch().count()},
                              {"complete", early->is_complete}};
  report["failure"] = result.failure;
  report["properties"] = ordered_json::array();
  for (const Finding& f : result.findings) {
    ordered_json row{{"module", f.module},
                     {"port", f.port},
                     {"label", f.label},
                     {"check", f.check},
                     {"kind", f.kind == PropertyKind::Safety ? "safety" : "liveness"},
                     {"verdict", name_of(f.verdict)},
                     {"judged", f.judged},
                     {"text", f.text}};
    if (f.reason != Reason::None) row["reason"] = name_of(f.reason);
    if (f.missing > 0) row["missing"] = f.missing, row["missing_since_ns"] = f.missing_since.time_since_epoch().count();
    if (f.broken_assumptions != Needs::None) row["assumptions"] = names_of(f.broken_assumptions);
    if (!f.mark.empty()) row["mark"] = f.mark;
    for (const MissingFeature& feature : f.preceded_by)
      row["unavailable"].push_back({{"machine", feature.machine}, {"name", feature.name}});
    if (f.violation) {
      row["code"] = f.violation->code;
      row["processes"] = ordered_json::array();
      for (const ProcessId p : f.violation->processes()) row["processes"].push_back(index(p));
    }
    row["record"] = f.record ? ordered_json(*f.record) : ordered_json();
    report["properties"].push_back(std::move(row));
  }
  report["limits"] = ordered_json::array();
  for (const LimitFinding& l : result.limits) {
    report["limits"].push_back({{"name", l.name},
                                {"limit", l.limit},
                                {"measured", l.measured},
                                {"holds", l.holds},
                                {"operations", l.operations}});
    if (l.false_pass) report["limits"].back()["false_pass"] = *l.false_pass;
  }
  report["faults"] = ordered_json::array();
  for (const FaultReport& f : result.faults) {
    report["faults"].push_back(
        {{"fault", ordered_json::parse(f.fault)}, {"began", f.began}, {"counted", f.what}, {"count", f.effects}});
    for (const auto& [key, trigger] : {std::pair{"when", f.when}, std::pair{"until", f.until}}) {
      if (trigger.needed == 0) continue;
      ordered_json& event = report["faults"].back()[key] = {{"came", trigger.has_fired()}, {"events", trigger.seen}};
      if (!trigger.has_fired()) continue;
      event["at_ns"] = trigger.at.time_since_epoch().count();
      if (trigger.process != nobody) event["process"] = index(trigger.process);
      if (trigger.peer != nobody) event["peer"] = index(trigger.peer);
    }
  }
  report["messages"] = {{"sent", c.sent},
                        {"delivered", c.delivered},
                        {"duplicated", c.duplicated},
                        {"corrupted", c.corrupted},
                        {"lost", c.lost},
                        {"cut", c.cut},
                        {"to_down", c.to_down},
                        {"queue_full", c.queue_full}};
  report["traffic"] = ordered_json::array();
  for (const Traffic& t : result.traffic)
    report["traffic"].push_back(
        {{"type", t.type}, {"module", t.module}, {"message", t.message}, {"sent", t.sent}, {"bytes", t.bytes}});
  report.update(measurements_json(result));
  const SystemUnderTest& system = system_of(loaded.scenario);
  system.add_state_json(result, report);
  if (!result.history_explanation.empty()) report["history_explanation"] = result.history_explanation;
  system.add_host_json(loaded.scenario, report);
  report["unreadable"] = result.unreadable;
  report["counts"] = {{"events", c.events},           {"records", c.records},     {"requests", c.requests},
                      {"skipped", c.skipped},         {"abandoned", c.abandoned}, {"overdue", c.overdue},
                      {"indications", c.indications}, {"timers", c.timers},       {"stores", c.stores}};
  const Unanswered open = unanswered(result);
  report["unanswered"] = {{"requests", open.requests},
                          {"longest_ns", open.requests ? (result.facts.end - open.since).count() : 0}};
  if (result.went_on_until) report["went_on_until_ns"] = result.went_on_until->time_since_epoch().count();
  report["virtual_ns"] = result.facts.end.time_since_epoch().count();
  report["real_seconds"] = result.real_seconds;
  return report;
}

std::string divergence_json(const Loaded& loaded, std::uint64_t seed, const Divergence& d) {
  ordered_json report{{"version", json_output_version},
                      {"scenario", loaded.scenario.name},
                      {"file", loaded.file},
                      {"seed", seed},
                      {"deterministic", false},
                      {"record", d.record},
                      {"one", d.a},
                      {"other", d.b}};
  if (d.call)
    report["call"] = {
        {"machine", d.call->machine}, {"number", d.call->number}, {"at_ns", d.call->at.time_since_epoch().count()},
        {"difference", d.call->what}, {"before", d.call->before}, {"changed_files", d.call->changed_files}};
  if (d.process != nobody)
    report["state"] = {{"process", index(d.process)},
                       {"path", d.path},
                       {"one", ordered_json::parse(d.state_a)},
                       {"other", ordered_json::parse(d.state_b)}};
  return json_document(report) + "\n";
}

}  // namespace faultline::explain
