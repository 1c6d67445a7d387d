#include "tools/report/history_report.hpp"

#include <nlohmann/json.hpp>
#include <sstream>

#include "check/expected.hpp"
#include "check/history/explain.hpp"
#include "check/history/models.hpp"
#include "tools/command_line/console.hpp"
#include "tools/report/json_version.hpp"

namespace faultline::tools {

using nlohmann::ordered_json;

namespace {

/// Users compare the verdict with that of Jepsen, so the report says where the two are known to differ.
std::string note_on_nil(const history::History& h, const history::Model& model, const history::Obstacle& obstacle) {
  const history::Operation& blocked = h.operations[obstacle.blocked];
  const bool is_register = model.name == history::Register::name || model.name == history::CasRegister::name;
  if (!is_register || blocked.function != "read" || !blocked.result.nil()) return "";
  return "A read of nil says that the register was empty. Knossos accepts such a read in any state.\n";
}

std::string note_on_workload(const history::History& h, const history::Model& model) {
  const auto workload = history::accepting_workload(h, model);
  if (!workload) return "";
  return "Jepsen and Maelstrom ask for less than linearizability: --model " + std::string(*workload) +
         " accepts this history.\n";
}

ordered_json operation_json(const history::History& h, std::size_t i) {
  const history::Operation& o = h.operations[i];
  ordered_json json{{"operation", i}, {"client", o.client}, {"text", to_text(o)}};
  json["invoked_line"] = o.invoked.line;
  json["returned_line"] = o.outcome == history::Outcome::Unknown ? ordered_json() : ordered_json(o.returned.line);
  return json;
}

std::string breach_text(const history::Breach& breach) {
  if (breach.count == 1) return breach.story + "\n";
  if (breach.elements.empty()) return breach.story + "\n" + counted(breach.count, "read") + " have this error.\n";
  std::string text = breach.story + "\n" + counted(breach.count, "element") + " have this error:";
  for (const history::Value& element : breach.elements) text += " " + history::brief_text(element);
  return text + (breach.count > breach.elements.size() ? " ...\n" : ".\n");
}

}  // namespace

std::string history_text(const history::History& h, const history::Model& model, const history::Linearizability& l) {
  switch (l.verdict) {
    case Verdict::Ok:
      return "linearizable (" + std::string(model.name) + "), " + counted(l.judged, "answer") + " judged";
    case Verdict::Violated:
      return explain(h, l) + note_on_nil(h, model, *l.obstacle) + note_on_workload(h, model);
    case Verdict::Inconclusive:
      break;
  }
  return l.judged == 0 ? "not exercised: " + l.why : l.why + "\n" + note_on_workload(h, model);
}

std::string history_text(const history::Isolated& i, history::Isolation level) {
  const auto name = [](history::Isolation l) {
    return std::string(history::isolation_names[static_cast<std::size_t>(l)]);
  };
  if (i.verdict == Verdict::Inconclusive) return (i.judged == 0 ? "not exercised: " : "") + i.why;
  if (i.verdict == Verdict::Ok)
    return "no anomaly that " + name(level) + " forbids, " + counted(i.judged, "read") + " judged";
  std::string text = "not " + name(level) + "; " +
                     (i.keeps ? "no anomaly at " + name(*i.keeps) + " or weaker levels"
                              : "not even " + name(history::Isolation::ReadUncommitted)) +
                     "\n";
  for (const history::Anomaly& a : i.anomalies) {
    text += a.name + ":\n";
    std::istringstream story(a.story);
    for (std::string line; std::getline(story, line);) text += "  " + line + "\n";
  }
  return text;
}

std::string history_text(const history::WorkloadVerdict& w) {
  std::string text;
  for (const history::Breach& breach : w.breaches) text += breach_text(breach);
  if (w.verdict == Verdict::Inconclusive) text = w.why + "\n";
  if (w.verdict == Verdict::Ok)
    text = w.why + " (" + std::string(w.workload) + "), " + counted(w.judged, std::string(w.unit)) + " judged\n";
  for (const std::string& note : w.notes) text += note + "\n";
  return text;
}

ordered_json history_json(const std::string& file, const history::History& h, const history::Linearizability& l) {
  ordered_json json{{"version", json_output_version},
                    {"file", file},
                    {"verdict", name_of(l.verdict)},
                    {"why", l.why},
                    {"judged", l.judged}};
  json.update({{"objects", l.objects}, {"steps", l.steps}, {"configurations", l.configurations}, {"bytes", l.bytes}});
  json["order"] = ordered_json::array();
  for (const history::Placed& p : l.order) json["order"].push_back(p.operation);
  if (!l.obstacle) return json;
  ordered_json states = ordered_json::array();
  for (const history::Possible& p : l.obstacle->possible)
    states.push_back({{"state", p.state}, {"would_answer", p.response}});
  json["obstacle"] = {{"last", operation_json(h, l.obstacle->last)},
                      {"blocked", operation_json(h, l.obstacle->blocked)},
                      {"shortest", l.obstacle->shortest},
                      {"states", l.obstacle->states},
                      {"possible", states},
                      {"finding", l.obstacle->finding}};
  return json;
}

ordered_json history_json(const std::string& file, const history::Isolated& i) {
  ordered_json json{{"version", json_output_version},
                    {"file", file},
                    {"verdict", name_of(i.verdict)},
                    {"why", i.why},
                    {"judged", i.judged}};
  json["keeps"] = i.keeps ? ordered_json(history::isolation_names[static_cast<std::size_t>(*i.keeps)]) : ordered_json();
  json["steps"] = i.steps;
  json["anomalies"] = ordered_json::array();
  for (const history::Anomaly& a : i.anomalies)
    json["anomalies"].push_back({{"name", a.name}, {"story", a.story}, {"transactions", a.transactions}});
  return json;
}

ordered_json history_json(const std::string& file, const history::History& h, const history::WorkloadVerdict& w) {
  ordered_json json{{"version", json_output_version},
                    {"file", file},
                    {"verdict", name_of(w.verdict)},
                    {"why", w.verdict == Verdict::Inconclusive ? w.why : ""},
                    {"judged", w.judged}};
  json["workload"] = w.workload;
  json["errors"] = ordered_json::array();
  for (const history::Breach& b : w.breaches) {
    ordered_json elements = ordered_json::array();
    for (const history::Value& element : b.elements) elements.push_back(to_text(element));
    json["errors"].push_back({{"name", b.kind},
                              {"story", b.story},
                              {"read", operation_json(h, b.read)},
                              {"count", b.count},
                              {"elements", std::move(elements)}});
  }
  json["notes"] = w.notes;
  return json;
}

std::string history_text(const history::Remarks& remarks) {
  std::string text;
  for (const auto& [why, count] : remarks.skipped) text += "skipped " + counted(count, "event") + ": " + why + "\n";
  if (remarks.skipped_lines > 0)
    text += "skipped " + counted(remarks.skipped_lines, "line") + " of the log: not an event\n";
  for (const std::string& note : remarks.notes) text += "note: " + note + "\n";
  return text;
}

ordered_json history_json(const history::Remarks& remarks) {
  std::uint64_t events = 0;
  ordered_json reasons = ordered_json::array();
  for (const auto& [why, count] : remarks.skipped) {
    events += count;
    reasons.push_back({{"events", count}, {"why", why}});
  }
  return {{"skipped", {{"events", events}, {"reasons", std::move(reasons)}, {"lines", remarks.skipped_lines}}},
          {"reading_notes", remarks.notes}};
}

}  // namespace faultline::tools
