#include "cli/history/history_report.hpp"

#include <nlohmann/json.hpp>

#include "check/history/verdict/verdict_text.hpp"
#include "check/judge/expected.hpp"
#include "explain/summary/json_document.hpp"
#include "run/console/console.hpp"

namespace faultline::cli {

using nlohmann::ordered_json;

namespace {

ordered_json operation_json(const history::History& h, std::size_t i) {
  const history::Operation& o = h.operations[i];
  ordered_json json{{"operation", i}, {"client", o.client}, {"text", to_text(o)}};
  json["invoked_line"] = o.invoked.line;
  json["returned_line"] = o.outcome == history::Outcome::Unknown ? ordered_json() : ordered_json(o.returned.line);
  return json;
}

}  // namespace

std::string history_text(const history::History& h, const history::Model& model, const history::Linearizability& l) {
  return history::verdict_text(h, model, l);
}
std::string history_text(const history::Isolated& i, history::Isolation level) {
  return history::verdict_text(i, level);
}
std::string history_text(const history::WorkloadVerdict& w) { return history::verdict_text(w); }

ordered_json history_json(const std::string& file, const history::History& h, const history::Linearizability& l) {
  ordered_json json{{"version", explain::json_output_version},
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
  ordered_json json{{"version", explain::json_output_version},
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
  ordered_json json{{"version", explain::json_output_version},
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

}  // namespace faultline::cli
