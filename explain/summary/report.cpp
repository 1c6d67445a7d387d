#include "explain/summary/report.hpp"

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>
#include <ostream>
#include <sstream>

#include "check/judge/excuses.hpp"
#include "check/judge/expected.hpp"
#include "check/judge/missed_plan.hpp"
#include "check/judge/module_place.hpp"
#include "explain/summary/ending.hpp"
#include "explain/summary/event_words.hpp"
#include "explain/summary/gaps.hpp"
#include "explain/summary/measurements.hpp"
#include "run/console/measured_text.hpp"
#include "run/system/modules.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/live_names.hpp"
#include "run/trace/machine_vocabulary.hpp"
#include "run/trace/text.hpp"
#include "sim/core/units.hpp"
#include "sim/scenario/maelstrom_workload.hpp"

namespace faultline::explain {
namespace {

std::string times(std::uint64_t judged) {
  return judged == 0 ? "never" : judged == 1 ? "once" : grouped(judged) + " times";
}

/// Why a property is not ok, below its line.
void print_why(const Finding& f, const Console& console) {
  std::string text = readable(f.text);
  if (f.reason != Reason::None) text = std::string(name_of(f.reason)) + ": " + text;
  if (f.record) text += " (record #" + std::to_string(*f.record) + " of the trace)";
  for (const std::string& line : wrapped(text, console.width - 16))
    console.out << std::string(16, ' ') << console.paint(style_of(f.verdict), line) << '\n';
  if (f.preceded_by.empty()) return;
  for (const std::string& line : wrapped("note: " + readable(note_on_missing_features(f)), console.width - 16))
    console.out << std::string(16, ' ') << line << '\n';
}

/// The properties of one module, or those of the whole run.
void print_properties(const std::vector<const Finding*>& findings, const Console& console) {
  std::size_t label = 0, check = 0, judged = 0;
  for (const Finding* f : findings) {
    label = std::max(label, f->label.size()), check = std::max(check, f->check.size());
    judged = std::max(judged, times(f->judged).size());
  }
  const auto padded = [](std::string text, std::size_t width) {
    text.resize(std::max(width, text.size()), ' ');
    return text;
  };
  for (const Finding* f : findings) {
    const std::string verdict(name_of(f->verdict));
    console.out << "  " << console.paint(style_of(f->verdict), verdict) << std::string(14 - verdict.size(), ' ')
                << padded(f->label, label) << (label ? "  " : "") << padded(f->check, check) << "  checked "
                << std::string(judged - times(f->judged).size(), ' ') << times(f->judged) << '\n';
    if (f->verdict != Verdict::Ok) print_why(*f, console);
  }
}

/// The properties of one module in a line: "2 ok, 1 inconclusive".
struct ModuleSum {
  std::string place, port;
  std::uint64_t count[3] = {0, 0, 0}, judged = 0;

  void add(const Finding& f) { ++count[static_cast<std::size_t>(f.verdict)], judged += f.judged; }
  Verdict worst() const { return count[1] ? Verdict::Violated : count[2] ? Verdict::Inconclusive : Verdict::Ok; }
  std::string text() const {
    std::string sum;
    for (Verdict v : {Verdict::Violated, Verdict::Inconclusive, Verdict::Ok})
      if (auto n = count[static_cast<std::size_t>(v)])
        sum += (sum.empty() ? "" : ", ") + grouped(n) + " " + std::string(name_of(v));
    return sum;
  }
};

/// Prints one line for each inner module, and the findings that are not ok. All instances of a module share a line.
void print_inner(const std::vector<const Finding*>& findings, const Console& console) {
  std::vector<ModuleSum> modules;
  std::vector<const Finding*> bad;
  for (const Finding* f : findings) {
    const std::string place = place_without_keys(f->module);
    auto at = std::find_if(modules.begin(), modules.end(), [&](auto& m) { return m.place == place; });
    if (at == modules.end()) at = modules.insert(at, {place, f->port});
    at->add(*f);
    if (f->verdict != Verdict::Ok) bad.push_back(f);
  }
  if (modules.empty()) return;
  console.heading("Lower layers");
  ConsoleTable table;
  for (const ModuleSum& m : modules)
    table.row({{std::string(name_of(m.worst())), style_of(m.worst())},
               {m.place},
               {m.port},
               {m.text()},
               {"checked " + times(m.judged)}});
  table.print(console);
  constexpr std::size_t most = 6;
  std::stable_sort(bad.begin(), bad.end(), [](auto* a, auto* b) { return a->verdict < b->verdict; });  // violated first
  for (std::size_t i = 0; i < std::min(most, bad.size()); ++i) {
    console.out << "  " << console.paint(style_of(bad[i]->verdict), bad[i]->label + " " + bad[i]->check) << " of "
                << bad[i]->module << '\n';
    print_why(*bad[i], console);
  }
  if (bad.size() > most) console.out << "  and " << grouped(bad.size() - most) << " more (--json lists all)\n";
}

void print_history_explanation(const RunResult& result, const Console& console) {
  if (result.history_explanation.empty()) return;
  console.heading("History");
  std::istringstream text(result.history_explanation);
  for (std::string line; std::getline(text, line);) console.out << "  " << printable(line) << '\n';
}

void print_findings(const Loaded& loaded, const RunResult& result, const Console& console) {
  std::vector<const Finding*> outermost, inner;
  for (const Finding& f : result.findings) (f.module.empty() ? outermost : inner).push_back(&f);
  const PortInfo* const port = system_of(result.machine_names).service_port(loaded.deployment);
  console.heading(port != nullptr ? "Properties of " + std::string(port->name) : "Properties");
  print_properties(outermost, console);
  print_inner(inner, console);
  print_history_explanation(result, console);
}

/// Formats the fields of a fault other than its time and kind, such as `target 2, for 3s`.
std::string fault_rest(const nlohmann::ordered_json& fault) {
  std::string text;
  for (const auto& [key, value] : fault.items()) {
    if (key == "at" || key == "fault" || key == "when" || key == "until") continue;
    std::string shown = value.is_string() ? value.get<std::string>() : value.dump();
    std::erase(shown, '"');
    text += (text.empty() ? "" : ", ") + key + " " + shown;
  }
  return text;
}

/// The fault with the names of machines in its lists of processes.
nlohmann::ordered_json with_names(nlohmann::ordered_json fault, const MachineNames& machines) {
  const auto name = [&](const auto& self, nlohmann::ordered_json& value) -> void {
    if (value.is_number_unsigned())
      if (const auto known = machines.find(ProcessId{value.get<std::uint32_t>()})) value = *known;
    if (value.is_array())
      for (auto& element : value) self(self, element);
  };
  for (const char* key : {"target", "from", "to", "groups"})
    if (fault.contains(key)) name(name, fault[key]);
  return fault;
}

void print_messages(const RunResult& result, const Console& console) {
  const RunCounts& c = result.counts;
  const SystemUnderTest& system = system_of(result.machine_names);
  console.heading(system.words().traffic_heading);
  std::string line = grouped(c.sent) + " sent";
  if (result.measured && result.measured->between_regions)
    line += " (" + grouped(*result.measured->between_regions) + " between regions)";
  line += ", " + grouped(c.delivered) + " delivered";
  const auto also = [&](std::uint64_t n, const std::string& what) {
    if (n) line += ", " + grouped(n) + " " + what;
  };
  also(c.lost, "lost"), also(c.cut, "cut off"), also(c.to_down, "to crashed " + system.words().processes);
  also(c.queue_full, "dropped by full queues"), also(c.duplicated, "duplicated"), also(c.corrupted, "corrupted");
  also(c.withheld, "withheld by Byzantine nodes");
  const std::uint64_t gone = c.delivered + c.lost + c.cut + c.to_down + c.queue_full + c.withheld;
  if (c.sent + c.duplicated > gone) also(c.sent + c.duplicated - gone, "still in flight");
  console.out << "  " << line << '\n';
  ConsoleTable table;
  constexpr std::size_t most = 8;
  const std::vector<MessageSum> messages = sum_by_message(result.traffic);
  for (std::size_t i = 0; i < std::min(most, messages.size()); ++i) {
    const MessageSum& m = messages[i];
    table.row({{grouped(m.sent), Style::Plain, true},
               {system.message_name(m.message)},
               {bytes_text(m.bytes), Style::Plain, true}});
  }
  table.print(console);
  if (messages.size() > most)
    console.out << "  and " << messages.size() - most << " more message types (--json lists all)\n";
  if (c.refused) console.out << "  " << counted(c.refused, "invalid signature") << " rejected\n";
  for (const auto& [why, count] : result.unreadable)
    console.out << "  " << console.paint(Style::Doubt, "warning: unreadable, " + times(count) + ": " + why) << '\n';
}

}  // namespace

Style style_of(Verdict verdict) {
  return verdict == Verdict::Ok ? Style::Good : verdict == Verdict::Violated ? Style::Bad : Style::Doubt;
}

std::string title_text(const Loaded& loaded) {
  return printable(loaded.scenario.name.empty() ? loaded.file : loaded.scenario.name);
}

/// Such as ", 1 twin, 20 clients".
static std::string twins_and_clients_text(const Processes& processes) {
  return (processes.twins.empty() ? "" : ", " + counted(processes.twins.size(), "twin")) +
         (processes.clients == 0 ? "" : ", " + counted(processes.clients, "client"));
}

/// The process that runs the services of Maelstrom is no node.
static std::string nodes_text(const Scenario& s) {
  std::size_t nodes = s.processes.members();
  for (const ProtocolException& other : s.protocol.except)
    if (other.algorithm == algorithm_of_services) nodes -= std::min(nodes, other.processes.size());
  return counted(nodes, "node");
}

std::string processes_text(const Scenario& s) {
  const auto own = system_of(s).summary(s);
  return own ? *own : protocol_summary(s);
}

std::string protocol_summary(const Scenario& s) {
  return (find_workload(s.protocol.algorithm) ? nodes_text(s) : counted(s.processes.members(), "process")) + " of " +
         s.protocol.algorithm + twins_and_clients_text(s.processes);
}

std::string count_of_processes_text(const Scenario& s) {
  if (find_workload(s.protocol.algorithm)) return nodes_text(s) + twins_and_clients_text(s.processes);
  return counted(s.processes.count, system_of(s).words().process);
}

void print_header(const Loaded& loaded, std::uint64_t seed, const Console& console) {
  console.out << console.paint(Style::Bold, title_text(loaded)) << ": " << processes_text(loaded.scenario) << ", seed "
              << seed << '\n';
}

static void print_limits(const RunResult& result, const Console& console) {
  if (result.limits.empty()) return;
  console.heading("Bounds");
  ConsoleTable table;
  for (const LimitFinding& limit : result.limits)
    table.row({{limit.holds ? "ok" : "missed", limit.holds ? Style::Good : Style::Bad},
               {limit.name},
               {limit.limit},
               {"is " + limit.measured + (limit.operations ? ", of " + counted(limit.operations, "operation") : "")}});
  table.print(console);
  for (const LimitFinding& limit : result.limits) {
    const std::string doubt = limit.doubt();
    if (doubt.empty()) continue;
    for (const std::string& line : wrapped(limit.name + ": " + doubt, console.width - 2))
      console.out << "  " << console.paint(Style::Doubt, line) << '\n';
  }
}

void print_faults(const RunResult& result, const Console& console) {
  if (result.faults.empty()) return;
  console.heading("Faults");
  ConsoleTable table;
  bool has_idle_slow_disk = false, has_idle_restart = false;
  const MachineNames& machines = result.machine_names;
  for (const FaultReport& report : result.faults) {
    const auto fault = nlohmann::ordered_json::parse(report.fault);
    const auto at = fault.find("at");
    std::string time = at == fault.end() ? "" : at->is_string() ? at->get<std::string>() : at->dump();
    if (fault.contains("when")) time = report.began_at ? time_text(*report.began_at) : "-";
    ConsoleTable::Cell effect{report.what + ": " + grouped(report.effects)};
    if (!report.began) effect = {"never began: " + why_never_began(report), Style::Doubt};
    else if (report.effects == 0) effect = {"warning: did nothing (" + report.what + ": 0)", Style::Doubt};
    const std::string rest = fault_rest(with_names(fault, machines));
    table.row({{time, Style::Plain, true}, {fault.value("fault", "")}, {rest}, effect});
    if (report.began && report.effects == 0 && fault.value("fault", "") == "disk" && fault.value("slow", 1) > 1)
      has_idle_slow_disk = true;
    if (report.began && report.effects == 0 && fault.value("fault", "") == "restart") has_idle_restart = true;
  }
  table.print(console);
  const VocabularyScope names(vocabulary_of(machines));
  for (std::size_t line = 0; line < result.plan.size(); ++line) {
    const FaultReport& report = result.faults[line];
    const std::string fault =
        "fault " + std::to_string(line) + " (" + std::string(about(result.plan[line]).name) + ") ";
    const Style style = report.when.is_missed() || report.until.is_missed() ? Style::Doubt : Style::Plain;
    for (const std::string& text : triggers_in_words(result.plan[line], report))
      print_wrapped(fault + text, style, console);
  }
  if (has_idle_restart)
    print_wrapped(R"("restart" is for a process that is down; "crash" with "for" stops a process and starts it again. )"
                  R"(With "every" and "in_turn": true, that is a rolling restart)",
                  Style::Doubt, console);
  if (const std::string why = system_of(machines).words().idle_slow_disk; has_idle_slow_disk && !why.empty())
    print_wrapped(why, Style::Doubt, console);
}

void print_summary(const RunResult& result, const Console& console) {
  for (const auto print : modules().summary_sections) print(result, console);
  print_measurements(result, console);
  print_limits(result, console);
  print_gaps(result.facts.gaps, console);
}

void print_details(const Loaded& loaded, const RunResult& result, const Console& console) {
  const RunCounts& c = result.counts;
  print_summary(result, console);
  const SystemUnderTest& system = system_of(loaded.scenario);
  system.print_hints(loaded.scenario, result, console);
  print_findings(loaded, result, console);
  print_faults(result, console);
  print_messages(result, console);
  const double span = std::chrono::duration<double>(result.facts.end.time_since_epoch()).count();
  const double ratio = result.real_seconds > 0 ? span / result.real_seconds : 0;
  console.out << '\n';
  ConsoleTable table;
  std::string work = counted(c.requests, "request") + ", " + counted(c.indications, "indication");
  if (c.skipped) work += "; " + counted(c.skipped, "request") + " found a process down";
  if (c.abandoned) work += "; " + counted(c.abandoned, "request") + " without a response, because the process crashed";
  if (c.overdue)
    work +=
        "; " + counted(c.overdue, "request") + " due but never issued, because clients waited for earlier responses";
  const Unanswered open = unanswered(result);
  if (open.requests)
    work += "; " + counted(open.requests, "request") + " pending at the end, the oldest for " +
            approximate(std::chrono::duration<double>(result.facts.end - open.since).count());
  if (system.service_port(loaded.deployment) != nullptr) table.row({{"work", Style::Dim}, {work}});
  table.row({{"ended", Style::Dim}, {time_text(result.facts.end) + ", " + how_run_ended(result)}});
  if (result.went_on_until)
    table.row({{"extended", Style::Dim},
               {"until " + time_text(*result.went_on_until) + ", to wait for late responses and messages"}});
  table.row({{"took", Style::Dim},
             {approximate(result.real_seconds) + " for " + counted(c.events, "event") +
              (ratio >= 2 ? ", " + grouped(static_cast<std::uint64_t>(ratio)) + " times as fast as real time" : "")}});
  table.row({{"digest", Style::Dim}, {digest_text(result.digest)}});
  table.print(console);
  console.out << '\n';
}

/// "violated: AGREE and NODUP of X.beb"; "inconclusive: RESP (assumption broken), LIN was not exercised";
/// "ok: 17 properties hold".
std::string verdict_text(const RunResult& result) {
  std::vector<std::string> names, gaps;
  std::size_t held = 0;
  for (const Finding& f : result.findings) {
    if (f.reason == Reason::NeverHappened) return "inconclusive: " + readable(f.text);
    held += f.verdict == Verdict::Ok;
    const bool is_gap = f.module.empty() && f.reason == Reason::NotExercised;
    if (is_gap) gaps.push_back(f.check);
    if (is_gap || f.verdict != result.verdict || result.verdict == Verdict::Ok) continue;
    if (!f.module.empty() && result.verdict != Verdict::Violated) continue;
    std::string name = f.module.empty() ? f.check : f.check + " of " + place_without_keys(f.module);
    if (f.reason != Reason::None) name += " (" + std::string(name_of(f.reason)) + ")";
    if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(name);
  }
  std::string text(name_of(result.verdict));
  if (result.verdict == Verdict::Ok)
    names = {std::to_string(held) + (held == 1 ? " property holds" : " properties hold")};
  if (!names.empty()) text += ": " + enumerate(names);
  if (!gaps.empty() && result.verdict != Verdict::Violated)
    text += (names.empty() ? ": " : ", ") + enumerate(gaps) + (gaps.size() == 1 ? " was" : " were") + " not exercised";
  if (const auto open = result.findings.size() - held - gaps.size(); open && result.verdict == Verdict::Ok)
    text += ", " + (open == 1 ? "1 property" : std::to_string(open) + " properties") + " of lower layers not checked";
  if (result.counts.overdue) text += "; " + counted(result.counts.overdue, "request") + " due but never issued";
  return text;
}

void print_verdict(const Loaded& loaded, const RunResult& result, const Console& console) {
  const Expect& expect = loaded.scenario.expect;
  const bool usual = expect == Expect{};
  const std::string text = verdict_text(result) + (result.expected && !usual ? ", as expected" : "");
  console.out << console.paint(result.expected ? Style::Good : style_of(result.verdict), text) << '\n';
  if (result.expected || (usual && result.ended != EndReason::Interrupted)) return;
  for (const std::string& surprise : result.surprises) console.out << "not as expected: " << surprise << '\n';
}

}  // namespace faultline::explain
