#include "explain/summary/measurements.hpp"

#include <algorithm>
#include <cstdio>
#include <map>
#include <nlohmann/json.hpp>
#include <numeric>
#include <ostream>
#include <set>

#include "check/assumptions.hpp"
#include "check/measure/protocol_metrics.hpp"
#include "explain/summary/clients_report.hpp"
#include "explain/summary/detection_report.hpp"
#include "explain/summary/event_words.hpp"
#include "explain/summary/report.hpp"
#include "run/console/measured_text.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/machine_vocabulary.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"

namespace faultline::explain {
namespace {

using nlohmann::ordered_json;

double seconds(Duration span) { return std::chrono::duration<double>(span).count(); }
std::string process_name(ProcessId p) { return "process " + std::to_string(index(p)); }
std::int64_t to_nanoseconds(Time at) { return at.time_since_epoch().count(); }

double answers_per_second(const Measurements& m) {
  std::uint64_t answers = 0;
  for (const ClientOperation& o : m.operations) answers += o.is_answered();
  const Duration span = time_of_load(m);
  return span > Duration{} ? static_cast<double>(answers) / seconds(span) : 0;
}

// ---- outages ------------------------------------------------------------------------------------

Time first_request(const Measurements& m) {
  return std::ranges::min_element(m.operations, {}, &ClientOperation::due)->due;
}

/// ", after the fault at 5 s (process 2 crashes)"
std::string cause_text(const RunResult& result, const Outage& outage) {
  if (!outage.fault || *outage.fault >= result.plan.size()) return "";
  const std::vector<std::size_t> lines = faults_at_once(*result.measured, *outage.fault);
  const SystemUnderTest& system = system_of(result.machine_names);
  const VocabularyScope names(vocabulary_of(result.machine_names));
  std::string text;
  for (std::size_t i = 0; i < lines.size() && i < 3; ++i)
    text += (i > 0 ? "; " : "") + system.fault_sentence(result.plan[lines[i]]);
  return (lines.size() > 1 ? ", after the faults at " : ", after the fault at ") +
         rounded(beginning_of(result.plan[*outage.fault], result.faults[*outage.fault])) + " (" + text +
         (lines.size() > 3 ? "; ...)" : ")");
}

std::string outage_text(const RunResult& result, const Outage& outage) {
  const MachineNames& machines = result.machine_names;
  std::string who = "all clients";
  if (outage.client) who = machines.find(*outage.client).value_or("client of " + process_name(*outage.client));
  if (result.plan.empty() && outage.to < result.measured->end)
    return who + ": the longest gap between responses is " + rounded(outage.length()) + ", from " +
           rounded(outage.from);
  return who + ": no response for " + rounded(outage.length()) + " from " + rounded(outage.from) +
         (outage.to < result.measured->end ? "" : ", to the end") + cause_text(result, outage);
}

/// The answers over time as bars, with a mark below each fault. Left out if no outage is wide enough to be seen, or if
/// there are fewer answers than bars.
void print_chart(const Measurements& m, Duration longest_outage, const Console& console) {
  constexpr std::size_t most = 60;
  static constexpr const char* bars[] = {" ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
  const Time first = first_request(m), last = first + time_of_load(m);
  const Duration width = (last - first) / most + Duration{1};
  if (last <= first || longest_outage < width) return;
  const auto column = [&](Time at) { return static_cast<std::size_t>((at - first) / width); };
  std::vector<std::uint64_t> answers(column(last) + 1);
  for (const ClientOperation& o : m.operations)
    if (o.is_answered()) ++answers[column(o.ended)];
  if (std::accumulate(answers.begin(), answers.end(), std::uint64_t{0}) < answers.size()) return;
  const std::uint64_t highest = *std::ranges::max_element(answers);
  std::string bar, marks(answers.size(), ' ');
  for (const std::uint64_t n : answers) bar += bars[(n * 8 + highest - 1) / highest];
  bool has_mark = false;
  for (const auto& [at, line] : m.faults) {
    if (at < first || at > last || std::ranges::count(m.idle_faults, line) > 0) continue;
    marks[column(at)] = '^';
    has_mark = true;
  }
  console.out << "  responses  " << bar << "  " << rounded(first) << " to " << rounded(last) << '\n';
  if (has_mark) console.out << "  faults     " << marks.substr(0, marks.find_last_of('^') + 1) << '\n';
}

/// Prints the longest outage of all clients, up to two that came after other faults, and the longest one of a client.
void print_outages(const RunResult& result, const Console& console) {
  const Measurements& m = *result.measured;
  std::vector<Outage> outages;
  std::set<std::optional<std::size_t>> faults{std::nullopt};  // that were named, and none
  for (const Outage& o : longest_outages(m, 10))
    if (outages.size() < 3 && (faults.insert(o.fault).second || outages.empty())) outages.push_back(o);
  const Duration longest = outages.empty() ? Duration{} : outages.front().length();
  print_chart(m, longest, console);
  const std::vector<Outage> of_clients = longest_outage_of_each_client(m);
  const bool is_same = !of_clients.empty() && of_clients.front().length() == longest;  // nobody was answered
  if (!of_clients.empty() && !is_same) outages.push_back(of_clients.front());
  for (const Outage& outage : outages) print_wrapped(outage_text(result, outage), Style::Plain, console);
  const Downtime all = downtime(m);
  if (all.outages < 2) return;
  char part[32];
  std::snprintf(part, sizeof part, "%.3g %%", 100 * seconds(all.total) / seconds(m.end - first_request(m)));
  print_wrapped("all clients: no response for " + rounded(all.total) + " in total, " + part + " of the time, in " +
                    grouped(all.outages) + " outages of more than " + rounded(all.longer_than),
                Style::Plain, console);
}

// ---- leaders ------------------------------------------------------------------------------------

std::string term_text(const Leadership& l) { return l.term ? "term " + std::to_string(*l.term) : ""; }

void print_leaders(const Measurements& m, const MachineNames& machines, const Console& console) {
  const SystemWords words = system_of(machines).words();
  if ((!m.knows_leaders || words.no_leader.empty()) && m.leaderships.empty()) return;
  console.heading("Leaders");
  if (m.leaderships.empty()) console.out << "  " << words.no_leader << '\n';
  constexpr std::size_t most = 6;
  const std::size_t skipped = m.leaderships.size() > most ? m.leaderships.size() - most : 0;
  if (skipped > 0) {
    const auto longest = std::ranges::max_element(m.leaderships, {}, [](const Leadership& l) { return l.to - l.from; });
    console.out << "  " << grouped(m.leaderships.size()) << " times a " << words.process
                << " became leader, for at most " << rounded(longest->to - longest->from) << "; the last " << most
                << ":\n";
  }
  ConsoleTable table;
  for (std::size_t i = skipped; i < m.leaderships.size(); ++i) {
    const Leadership& l = m.leaderships[i];
    const std::string to = l.to >= m.end ? "to the end" : "to " + rounded(l.to);
    table.row({{machines.find(l.leader).value_or(process_name(l.leader))},
               {term_text(l)},
               {"from " + rounded(l.from)},
               {to}});
  }
  table.print(console);
}

ordered_json json_of(const RunResult& result, const Outage& o) {
  ordered_json row{{"from_ns", to_nanoseconds(o.from)},
                   {"to_ns", to_nanoseconds(o.to)},
                   {"length_ns", o.length().count()},
                   {"ended", o.ended}};
  if (o.client) row["client"] = index(*o.client);
  if (o.fault && *o.fault < result.plan.size()) {
    row["fault"] = *o.fault;
    row["fault_text"] = sentence(result.plan[*o.fault]);
  }
  return row;
}

}  // namespace

/// A few events wait in most runs whose steps take time, so only a longer queue is worth a line.
static void print_longest_queue(const std::optional<LongestQueue>& queue, const Console& console) {
  constexpr std::uint64_t least_shown = 20;
  if (!queue || queue->events < least_shown) return;
  console.out << "  longest queue: " << grouped(queue->events) << " events waited at process " << index(queue->process)
              << " at " << rounded(queue->at) << '\n';
}

static void print_protocol_metrics(const Measurements& m, const Console& console) {
  if (m.metrics.empty()) return;
  console.heading("Metrics");
  ConsoleTable table;
  for (const auto& [name, samples] : m.metrics)
    table.row({{name}, {counted(samples.size(), "sample"), Style::Plain, true}, {metric_summary(samples)}});
  table.print(console);
}

void print_measurements(const RunResult& result, const Console& console) {
  if (!result.measured) return;
  const Measurements& m = *result.measured;
  const auto print_costly_defaults = [&] {
    for (const std::string& sentence : result.costly_defaults) print_wrapped(sentence, Style::Doubt, console);
  };
  if (!m.operations.empty() || !m.unmeasured.empty()) console.heading("Clients");
  if (!m.unmeasured.empty()) print_wrapped("no latencies, because " + m.unmeasured, Style::Doubt, console);
  if (!m.operations.empty()) {
    print_operations(m, result.machine_names, console);
    const OperationSummary all = summarize_all(m);
    const bool has_responses = all.latency.max > Duration{} || all.open + all.unknown > 0;  // unlike a broadcast
    if (const double rate = answers_per_second(m); has_responses && rate >= 1)
      console.out << "  " << counted(static_cast<std::uint64_t>(rate + 0.5), "response") << " per second\n";
    print_costly_defaults();
    for (const std::string& sentence : explain_outage(result)) print_wrapped(sentence, Style::Doubt, console);
    if (has_responses) print_outages(result, console);
    print_longest_queue(result.longest_queue, console);
  }
  print_deliveries(m, console);
  if (m.operations.empty()) print_costly_defaults();
  print_leaders(m, result.machine_names, console);
  print_detection(result, console);
  print_protocol_metrics(m, console);
}

ordered_json measurements_json(const RunResult& result) {
  if (!result.measured) return ordered_json::object();
  ordered_json report;
  const Measurements& m = *result.measured;
  add_clients_json(m, report);
  report["answers_per_second"] = answers_per_second(m);
  report["outages"] = ordered_json::array();
  for (const Outage& o : longest_outages(m, 10)) report["outages"].push_back(json_of(result, o));
  const Downtime all = downtime(m);
  report["downtime"] = {
      {"total_ns", all.total.count()}, {"outages", all.outages}, {"longer_than_ns", all.longer_than.count()}};
  report["client_outages"] = ordered_json::array();
  for (const Outage& o : longest_outage_of_each_client(m)) report["client_outages"].push_back(json_of(result, o));
  report["leaders"] = ordered_json::array();
  for (const Leadership& l : m.leaderships) {
    ordered_json row{
        {"process", index(l.leader)}, {"from_ns", to_nanoseconds(l.from)}, {"to_ns", to_nanoseconds(l.to)}};
    if (l.term) row["term"] = *l.term;
    report["leaders"].push_back(std::move(row));
  }
  if (m.between_regions) report["messages_between_regions"] = *m.between_regions;
  if (const auto& queue = result.longest_queue; queue && queue->events > 0)
    report["longest_queue"] = {
        {"events", queue->events}, {"process", index(queue->process)}, {"at_ns", to_nanoseconds(queue->at)}};
  report["explanations"] = explain_outage(result);
  report["costly_defaults"] = result.costly_defaults;
  add_detection_json(m, report);
  for (const auto& [name, samples] : m.metrics) {
    ordered_json& metric =
        report["metrics"][name] = {{"samples", samples.size()}, {"mean", metric_statistic(samples, "")}};
    for (const std::string_view quantile : Limits::quantiles)
      metric[std::string(quantile)] = metric_statistic(samples, quantile);
  }
  return report;
}

/// Says why no client was answered, if the reason is an election time-out that is too short for the network. It is not
/// the reason if there was no majority, or if links were cut to the end.
static std::optional<std::string> explain_elections(const RunResult& result) {
  const Measurements& m = *result.measured;
  const RunFacts& run = result.facts;
  const bool has_elections = m.knows_leaders || std::ranges::any_of(result.findings, [](const Finding& f) {
                               return f.port == "ReplicatedLog";
                             });
  const bool is_answered = std::ranges::any_of(m.operations, &ClientOperation::is_answered);
  if (!has_elections || m.operations.empty() || is_answered) return {};
  if (!has(held(run), Needs::Fair | Needs::Majority) || !run.bound || run.worst_delay <= *run.bound) return {};
  Duration longest{};
  for (const Leadership& l : m.leaderships) longest = std::max(longest, l.to - l.from);
  if (longest > 2 * run.worst_delay) return {};  // this leader had time for a round trip
  const std::string what =
      m.leaderships.empty() ? "no process became leader" : "no leader lasted longer than " + rounded(longest);
  return what + ": the election timeout is too short for this network. A round trip takes up to " +
         rounded(2 * run.worst_delay) + ", and the timeout allows " + rounded(2 * *run.bound) + " for it";
}

std::vector<std::string> explain_blocking(const RunResult& result) {
  std::vector<std::string> sentences;
  if (!result.measured) return sentences;
  const Measurements& m = *result.measured;
  for (const Finding& f : result.findings) {
    if (!f.module.empty() || f.reason != Reason::Blocked) continue;
    std::vector<std::string> down;
    for (const ProcessId p : m.down)
      if (m.last_crash.at(p) <= f.missing_since) down.push_back(std::to_string(index(p)));
    const std::string waiting = f.missing == 1 ? "1 participant waits" : grouped(f.missing) + " participants wait";
    if (down.empty()) sentences.push_back(f.text);
    else
      sentences.push_back(waiting + " for process" + (down.size() > 1 ? "es " : " ") + enumerate(down) + " since " +
                          rounded(f.missing_since));
  }
  return sentences;
}

std::vector<std::string> explain_outage(const RunResult& result) {
  if (!result.measured) return {};
  std::vector<std::string> sentences = explain_blocking(result);
  for (std::string& sentence : sentences) sentence.insert(0, "blocked: ");
  if (auto why = explain_elections(result)) sentences.push_back(*std::move(why));
  return sentences;
}

std::vector<MessageSum> sum_by_message(const std::vector<Traffic>& traffic) {
  std::map<std::string, MessageSum> sums;
  for (const Traffic& t : traffic) {
    MessageSum& sum = sums[t.message];
    sum.message = t.message;
    sum.sent += t.sent;
    sum.bytes += t.bytes;
  }
  std::vector<MessageSum> all;
  for (auto& [_, sum] : sums) all.push_back(std::move(sum));
  std::ranges::stable_sort(all, std::greater(), &MessageSum::sent);
  return all;
}

std::string bytes_text(std::uint64_t bytes) {
  if (bytes < 1000) return std::to_string(bytes) + " bytes";
  const char* units[] = {"kB", "MB", "GB", "TB"};
  double size = static_cast<double>(bytes) / 1000;
  std::size_t unit = 0;
  while (unit < 3 && size >= 1000) size /= 1000, ++unit;
  char text[32];
  std::snprintf(text, sizeof text, "%.*f %s", size < 10 ? 2 : size < 100 ? 1 : 0, size, units[unit]);
  return text;
}

}  // namespace faultline::explain
