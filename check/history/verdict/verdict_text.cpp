#include "check/history/verdict/verdict_text.hpp"

#include <sstream>

#include "check/history/isolation/lost_writes.hpp"
#include "check/history/linearizability/explain.hpp"
#include "check/history/models.hpp"

namespace faultline::history {
namespace {

/// Such as "1,200 reads".
std::string count_in_words(std::uint64_t number, const std::string& noun) {
  std::string text = std::to_string(number);
  for (std::size_t i = text.size(); i > 3; i -= 3) text.insert(i - 3, ",");
  return text + " " + noun + (number == 1 ? "" : "s");
}

/// Users compare the verdict with that of Jepsen, so the report says where the two are known to differ.
std::string note_on_nil(const History& h, const Model& model, const Obstacle& obstacle) {
  const Operation& blocked = h.operations[obstacle.blocked];
  const bool is_register = model.name == Register::name || model.name == CasRegister::name;
  if (!is_register || blocked.function != "read" || !blocked.result.nil()) return "";
  return "A read of nil means that the register was empty. Knossos accepts such a read in any state.\n";
}

std::string note_on_workload(const History& h, const Model& model) {
  const auto workload = accepting_workload(h, model);
  if (!workload) return "";
  return "Jepsen and Maelstrom require less than linearizability: --model " + std::string(*workload) +
         " accepts this history.\n";
}

std::string breach_text(const Breach& breach) {
  if (breach.count == 1) return breach.story + "\n";
  if (breach.elements.empty())
    return breach.story + "\n" + count_in_words(breach.count, "read") + " have this error.\n";
  std::string text = breach.story + "\n" + count_in_words(breach.count, "element") + " have this error:";
  for (const Value& element : breach.elements) text += " " + brief_text(element);
  return text + (breach.count > breach.elements.size() ? " ...\n" : ".\n");
}

}  // namespace

std::string verdict_text(const History& h, const Model& model, const Linearizability& l) {
  switch (l.verdict) {
    case Verdict::Ok:
      return "linearizable (" + std::string(model.name) + "), " + count_in_words(l.judged, "response") + " checked";
    case Verdict::Violated:
      return explain(h, l) + note_on_nil(h, model, *l.obstacle) + note_on_workload(h, model);
    case Verdict::Inconclusive:
      break;
  }
  return l.judged == 0 ? "not exercised: " + l.why : l.why + "\n" + note_on_workload(h, model);
}

std::string verdict_text(const Isolated& i, Isolation level) {
  const auto name = [](Isolation l) { return std::string(isolation_names[static_cast<std::size_t>(l)]); };
  if (i.verdict == Verdict::Inconclusive) return (i.judged == 0 ? "not exercised: " : "") + i.why;
  if (i.verdict == Verdict::Ok)
    return "no anomaly that " + name(level) + " forbids, " + count_in_words(i.judged, "read") + " checked";
  std::string text = "not " + name(level) + "; " +
                     (i.keeps ? "no anomaly at " + name(*i.keeps) + " or weaker levels"
                              : "not even " + name(Isolation::ReadUncommitted)) +
                     "\n";
  if (!i.anomalies.empty() && i.anomalies.front().name == anomaly_of_lost_write) text = "a transaction is lost\n";
  for (const Anomaly& a : i.anomalies) {
    text += a.name + ":\n";
    std::istringstream story(a.story);
    for (std::string line; std::getline(story, line);) text += "  " + line + "\n";
  }
  return text;
}

std::string verdict_text(const WorkloadVerdict& w) {
  std::string text;
  for (const Breach& breach : w.breaches) text += breach_text(breach);
  if (w.verdict == Verdict::Inconclusive) text = w.why + "\n";
  if (w.verdict == Verdict::Ok)
    text =
        w.why + " (" + std::string(w.workload) + "), " + count_in_words(w.judged, std::string(w.unit)) + " checked\n";
  for (const std::string& note : w.notes) text += note + "\n";
  return text;
}

}  // namespace faultline::history
