#include "check/history/verdict/history_verdict.hpp"

#include <algorithm>
#include <sstream>

#include <set>
#include "check/history/isolation/isolation_levels.hpp"
#include "check/history/isolation/lost_writes.hpp"
#include "check/history/linearizability/explain.hpp"
#include "check/history/verdict/verdict_text.hpp"
#include "sim/core/vocabulary.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::history {
namespace {

std::string first_line_of(const std::string& text) {
  std::string line = text.substr(0, text.find('\n'));
  if (line.ends_with('.')) line.pop_back();
  return line;
}

/// Each run of blanks and newlines becomes one blank.
std::string as_one_line(const std::string& text) {
  std::string line;
  for (const char c : text)
    if (c != ' ' && c != '\n') line += c;
    else if (!line.empty() && line.back() != ' ') line += ' ';
  while (line.ends_with(' ') || line.ends_with('.')) line.pop_back();
  return line;
}

/// The story of an anomaly in one line. Its conclusion comes first, because the end of a long story is left out.
std::string story_as_sentences(const Anomaly& anomaly) {
  constexpr std::size_t enough = 1000, longest_line = 400;
  std::vector<std::string> lines;
  std::istringstream stream(anomaly.story);
  for (std::string line; std::getline(stream, line);)
    if (!as_one_line(line).empty()) lines.push_back(json_text::shorten(as_one_line(line), longest_line));
  if (!anomaly.conclusion.empty()) {
    lines.back() = anomaly.conclusion;
    std::rotate(lines.begin(), lines.end() - 1, lines.end());
  }
  std::string text;
  for (const std::string& line : lines) {
    if (text.size() > enough) return text + "; and so on";
    if (!text.empty()) text += text.ends_with(':') || text.ends_with(',') ? " " : ". ";
    text += line;
  }
  return text;
}

bool writes_value(const Operation& o, const Value& value, const Model& model) {
  const auto* pair = model.find(o.function)->takes == Takes::Pair ? o.argument.as<Value::List>() : nullptr;
  return is_write(o, model) && (pair ? pair->back() : o.argument) == value;
}

/// Says how the value that a register has returned came about. A lost write and a stale read are one kind, because only
/// later reads tell them apart, and a shorter history may lack those.
void blame_read_of_register(const History& history, const Model& model, HistoryVerdict& result) {
  const Operation& read = history.operations[result.impossible];
  if (read.result.nil() || read.result == Value("") || read.result == history.initial) return;
  std::optional<std::size_t> failed;
  for (std::size_t i = 0; i < history.operations.size(); ++i) {
    const Operation& o = history.operations[i];
    if (o.key != read.key || read.precedes(o)) continue;
    if (o.function == "append" || o.function == "txn") return;
    if (!writes_value(o, read.result, model)) continue;
    if (o.outcome != Outcome::Failed && !was_refused(o, model)) return;
    failed = i;
  }
  result.kind = failed ? "failed-write-was-read" : "invented";
  if (!failed) return;
  result.contradicted = {*failed};
  result.certain_at = std::max(result.certain_at, history.operations[*failed].returned.order);
}

/// The last write of the object that was acknowledged before the operation began.
std::vector<std::size_t> last_write_before(const History& history, const Model& model, const Obstacle& obstacle) {
  std::vector<std::size_t> last;
  for (const std::size_t i : obstacle.among) {
    const Operation& o = history.operations[i];
    if (o.outcome != Outcome::Returned || !is_write(o, model) || was_refused(o, model)) continue;
    if (!o.precedes(history.operations[obstacle.blocked])) continue;
    if (last.empty() || history.operations[last[0]].returned.order < o.returned.order) last = {i};
  }
  return last;
}

/// The operations that the finding of a collection names, such as the add of a lost element. It leaves out the blocked
/// one, and those that began after it.
std::vector<std::size_t> named_in_finding(const History& history, const FindingFacts& facts, std::size_t blocked) {
  std::vector<std::size_t> named;
  for (const std::size_t i : std::set(facts.operations.begin(), facts.operations.end()))
    if (i != blocked && !history.operations[blocked].precedes(history.operations[i])) named.push_back(i);
  return named;
}

/// client 1's read("k") returned 3
std::string answer_in_words(const Operation& o) {
  return Vocabulary::current().client(o.client) + "'s " + json_text::shorten(to_text(o, " returned "), 100);
}

std::string end_in_words(const Operation& o) { return " (" + to_text(o.returned) + ")"; }

/// The last read between the write and this read that has seen another value than both.
const Operation* find_newer_read(const History& history, const Model& model, const Operation& read,
                                 const Operation* write) {
  const Operation* last = nullptr;
  for (const Operation& o : history.operations) {
    if (o.outcome != Outcome::Returned || !o.precedes(read) || o.key != read.key) continue;
    if (o.function != read.function || o.argument != read.argument || o.result == read.result) continue;
    if (write != nullptr && (!write->precedes(o) || writes_value(*write, o.result, model))) continue;
    if (last == nullptr || last->returned.order < o.returned.order) last = &o;
  }
  return last;
}

/// What speaks against the read of a register. Empty if no single operation does.
std::string objection_to_read(const History& history, const Model& model, const HistoryVerdict& verdict) {
  if (verdict.kind == "invented") return "nobody had written that value";
  const Operation& read = history.operations[verdict.impossible];
  const Operation* write = verdict.contradicted.empty() ? nullptr : &history.operations[verdict.contradicted.front()];
  if (write != nullptr && verdict.kind == "failed-write-was-read")
    return answer_in_words(*write) + end_in_words(*write);
  if (const Operation* newer = find_newer_read(history, model, read, write))
    return answer_in_words(*newer) + " before" + end_in_words(*newer);
  if (write == nullptr || writes_value(*write, read.result, model)) return "";
  return answer_in_words(*write) + (write->result.nil() ? " was acknowledged" : "") + " before" + end_in_words(*write);
}

/// The answer that fits nowhere. If a later answer is needed to show that, the sentence is that of the explanation.
std::string obstacle_in_words(const History& history, const Obstacle& obstacle, const std::string& explanation) {
  if (obstacle.last != obstacle.blocked) return first_line_of(explanation);
  const Operation& o = history.operations[obstacle.blocked];
  return answer_in_words(o) + " (" + interval_text(o) + "), which cannot be linearized" +
         expected_responses(obstacle, o) + (obstacle.shortest ? "" : " (an earlier response may already be wrong)");
}

HistoryVerdict verdict_on_object(const History& history, const Model& model, const SearchLimits& limits) {
  const Linearizability l = linearizable_with_success(history, model, limits);
  HistoryVerdict result{l.verdict, l.judged, verdict_text(history, model, l)};
  if (l.verdict != Verdict::Violated) return result;
  const Obstacle& obstacle = *l.obstacle;
  result.impossible = obstacle.blocked;
  result.certain_at = history.operations[obstacle.last].returned.order;
  // The finding may be about a later operation than the first one that fits nowhere. The sentence then leaves
  // that operation out, so that it blames only one.
  const std::string finding = first_line_of(obstacle.finding);
  const FindingFacts& facts = obstacle.facts;
  const bool is_about_it = std::ranges::contains(facts.operations, obstacle.blocked);
  result.sentence = is_about_it ? finding : obstacle_in_words(history, obstacle, result.explanation);
  if (!is_about_it && !finding.empty()) result.sentence += "; " + (facts.premise.empty() ? finding : facts.premise);
  result.kind = facts.kind;
  result.contradicted = named_in_finding(history, facts, obstacle.blocked);
  if (!result.kind.empty()) return result;
  result.kind = "not-linearizable";
  if (obstacle.states == 1 && obstacle.possible.size() == 1)
    result.sentence += "; the object then held " + json_text::shorten(obstacle.possible[0].state, 60);
  const bool is_register = model.find("write") || model.find("put");
  if (!is_register) return result;
  result.contradicted = last_write_before(history, model, obstacle);
  const Operation& read = history.operations[obstacle.blocked];
  if (!model.find(read.function)->pure) return result;
  blame_read_of_register(history, model, result);
  if (const std::string objection = objection_to_read(history, model, result); !objection.empty())
    result.sentence = answer_in_words(read) + end_in_words(read) + ", although " + objection;
  return result;
}

HistoryVerdict verdict_on_workload(const History& history, const WorkloadVerdict& w) {
  HistoryVerdict result{w.verdict, w.judged, verdict_text(w), false};
  if (w.verdict != Verdict::Violated) return result;
  const Breach& first = w.breaches.front();
  const Operation& read = history.operations[first.read];
  result.kind = first.kind;
  result.sentence = first_line_of(first.story);
  result.impossible = first.read;
  result.certain_at = read.returned.order;
  for (std::size_t i = 0; i < history.operations.size(); ++i) {
    const Operation& o = history.operations[i];
    if (o.key != read.key || !std::ranges::contains(first.elements, o.argument) || o.argument.nil()) continue;
    result.contradicted.push_back(i);
    if (o.outcome == Outcome::Failed) result.certain_at = std::max(result.certain_at, o.returned.order);
  }
  return result;
}

HistoryVerdict verdict_on_transactions(const History& history, const Isolated& i, Isolation level) {
  HistoryVerdict result{i.verdict, i.judged, verdict_text(i, level)};
  if (i.verdict != Verdict::Violated) return result;
  const Anomaly& worst = i.anomalies.at(0);
  result.kind = worst.name;
  // The order of a process is a part of real time, and it is chance whether a cycle needs more than one process.
  if (rules_of(level).order == Order::RealTime && result.kind.ends_with("-process"))
    result.kind = result.kind.substr(0, result.kind.rfind('-')) + "-realtime";
  const std::string head = worst.name == anomaly_of_lost_write
                               ? ""
                               : "not " + std::string(isolation_names[static_cast<std::size_t>(level)]) +
                                     ", because of " + worst.name + ": ";
  result.sentence = head + story_as_sentences(worst);
  if (!worst.conclusion.empty()) result.summary = head + worst.conclusion;
  for (const std::size_t t : worst.transactions) {
    const Operation& o = history.operations[t];
    const std::uint64_t last = o.outcome == Outcome::Unknown ? o.invoked.order : o.returned.order;
    if (last <= result.certain_at) continue;
    result.certain_at = last;
    result.impossible = t;
  }
  for (const std::size_t t : worst.transactions)
    if (t != result.impossible) result.contradicted.push_back(t);
  return result;
}

}  // namespace

HistoryVerdict judge_history(const History& history, const Model& model, Isolation level, const SearchLimits& limits) {
  if (const auto workload = judge_workload(history, model)) return verdict_on_workload(history, *workload);
  if (is_transactional(model)) return verdict_on_transactions(history, isolated(history, model, level, limits), level);
  return verdict_on_object(history, model, limits);
}

Linearizability linearizable_with_success(const History& history, const Model& model, const SearchLimits& limits) {
  Linearizability l = linearizable(history, model, limits);
  const auto succeeded = [&](const Operation& o) { return o.outcome == Outcome::Returned && !was_refused(o, model); };
  if (l.verdict != Verdict::Ok || std::ranges::any_of(history.operations, succeeded)) return l;
  l.verdict = Verdict::Inconclusive;
  l.judged = 0;
  l.why = "no operation succeeded";
  return l;
}

}  // namespace faultline::history
