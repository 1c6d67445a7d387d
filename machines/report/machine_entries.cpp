#include "machines/report/machine_entries.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "check/machines/default_checks.hpp"
#include "explain/timeline/hit_calls.hpp"
#include "machines/report/assumption_entries.hpp"
#include "machines/report/evidence_entries.hpp"
#include "run/trace/stored_notes.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain {
namespace {

Topic topic_of_remark(const MachineRemark& remark) {
  if (!remark.is_stall) return Topic::Change;
  return remark.is_preemption ? Topic::Preemption : Topic::Stall;
}

/// A stall that ends in a crash has opened the window for that crash, so such stalls replace all others.
void add_remarks(const Run& run, Timeline& timeline) {
  const auto& events = run.log.events;
  const std::size_t last = run.focus && !run.focus->is_liveness ? run.focus->event : events.size() - 1;
  Timeline stalls, stalls_until_crash;
  for (const auto& [event, remark] : run.log.remarks) {
    const Entry entry = run.entry(topic_of_remark(remark), event,
                                  fmt::format("on {}, {}", run.name(events[event].process), printable(remark.text)));
    bool has_crashed = false;
    for (std::size_t i = event; i <= last && events[i].at - entry.at <= remark.lasts && !has_crashed; ++i)
      has_crashed = events[i].kind == Kind::Crash && events[i].process == entry.process;
    if (remark.is_stall) (has_crashed ? stalls_until_crash : stalls).push_back(entry);
    else timeline.push_back(entry);
  }
  std::ranges::move(stalls_until_crash.empty() ? stalls : stalls_until_crash, std::back_inserter(timeline));
}

/// The trace has the same note for a false "sometimes" assertion as for a violated one.
std::string with_harmless_assertions(std::string note, const std::vector<MarkCount>& marks) {
  for (const MarkCount& mark : marks) {
    const auto is_broken_namesake = [&](const MarkCount& m) { return m.name == mark.name && m.first_broken; };
    if (mark.kind != MarkKind::Sometimes || std::ranges::any_of(marks, is_broken_namesake)) continue;
    if (const auto end = end_of_false_assertion(note, printable(mark.name)))
      note.insert(*end, R"( (no violation, because it is a "sometimes"))");
  }
  return note;
}

/// Returns the lines of stack traces, except for the first frame of each. That shows the place of a crash, and more
/// would displace its cause. Go writes two lines for each frame, and those of its runtime do not count.
std::set<std::size_t> find_further_frames(const RunLog& log) {
  struct Trace {
    std::size_t previous = 0;  // line
    bool was_indented = false, has_go_frame = false;
  };
  std::set<std::size_t> further;
  std::map<ProcessId, Trace> traces;
  for (std::size_t event = 0; event < log.events.size(); ++event) {
    if (log.events[event].kind != Kind::Note) continue;
    const std::string line = log.text_of(event);
    Trace& trace = traces[log.events[event].process];
    const bool is_indented = line.starts_with('\t') || line.starts_with("    ");
    if (std::exchange(trace.was_indented, is_indented) && is_indented) further.insert(event);
    if (line.starts_with("panic: ") || line.starts_with("fatal error: ")) trace.has_go_frame = false;
    if (is_indented && line.find(".go:") != line.npos &&
        (line.find("runtime/") != line.npos || std::exchange(trace.has_go_frame, true)))
      further.insert({trace.previous, event});
    trace.previous = event;
  }
  return further;
}

/// Such as "======= short test summary info =======".
bool is_banner(std::string_view line) {
  constexpr std::size_t shortest_rule = 6;
  return line.size() >= shortest_rule && line.find_first_not_of("=-_") >= shortest_rule;
}

/// A violation has the event that begins its step, so the lines written in that step count as before the violation.
void add_log_lines(const Run& run, std::size_t focus, Timeline& timeline) {
  constexpr std::size_t lines_per_machine = 5, longest_line = 160;  // a few machines then fit on a screen
  const RunLog& log = run.log;
  std::map<ProcessId, std::size_t> counts;
  Timeline lines;
  const std::set<std::size_t> further_frames = find_further_frames(log);
  constexpr Duration before_fault = std::chrono::milliseconds(20);  // earlier lines are mostly about the start
  const auto fault = std::ranges::find(log.events, Kind::Fault, &RunLog::Event::kind);
  const bool has_fault = fault != log.events.end() && fault->at <= log.events[focus].at;
  for (std::size_t event = log.events.size(); event-- > 0;) {
    const RunLog::Event& e = log.events[event];
    if (has_fault && e.at + before_fault < fault->at) break;
    if (e.kind != Kind::Note || e.at > log.events[focus].at || counts[e.process] == lines_per_machine) continue;
    if (!log.types.texts()[e.type].empty() || log.remarks.contains(event) || further_frames.contains(event)) continue;
    std::string line = log.text_of(event);
    line.erase(0, line.find_first_not_of('\t'));
    if (line.empty() || is_banner(line)) continue;
    ++counts[e.process];
    const std::string text = with_harmless_assertions(printable(shortened(line, longest_line)), run.result.marks.all());
    lines.push_back({Topic::Log, std::min(event, focus), e.at, e.process, run.name(e.process) + ": " + text});
  }
  timeline.insert(timeline.end(), lines.rbegin(), lines.rend());
}

/// Only point-to-point messages have an entry for each arrival. Collectives would crowd them out.
void add_mpi_messages(const Run& run, std::size_t focus, Timeline& timeline) {
  const RunLog& log = run.log;
  for (std::size_t event = 0; event <= focus; ++event) {
    const RunLog::Event& e = log.events[event];
    if ((e.kind != Kind::Deliver && e.kind != Kind::Drop) || e.cause == RunLog::no_event) continue;
    const RunLog::Event& send = log.events[e.cause];
    if (log.types.texts()[send.type] != "Mpi::Message") continue;
    timeline.push_back(run.entry(Topic::Step, event,
                                 fmt::format("a message from {} {} {}, {}", run.name(send.process),
                                             e.kind == Kind::Drop ? "is lost on its way to" : "reaches",
                                             run.name(send.peer), printable(log.text_of(e.cause)))));
  }
}

/// The fuzzer's holds name a message only by its position on a link.
void add_held_mpi_messages(const Run& run, Timeline& timeline) {
  const RunLog& log = run.log;
  for (const Fault& fault : run.result.plan) {
    const auto* hold = std::get_if<HoldFault>(&fault.what);
    if (!hold || hold->count != 1 || !hold->type.empty() || fault.when || resolved(hold->from).size() != 1 ||
        resolved(hold->to).size() != 1)
      continue;
    std::uint64_t count = 0;
    const auto held = std::ranges::find_if(log.events, [&](const RunLog::Event& e) {
      if (e.kind == Kind::Send && e.at >= fault.at && e.process == resolved(hold->from)[0] &&
          e.peer == resolved(hold->to)[0])
        ++count;
      return count == hold->first;
    });
    if (held == log.events.end() || !log.types.texts()[held->type].starts_with("Mpi::")) continue;
    if (fault.lasts && held->at >= fault.at + *fault.lasts) continue;
    const auto event = static_cast<std::size_t>(held - log.events.begin());
    timeline.push_back(run.entry(Topic::Change, event,
                                 fmt::format("{} sends the held message to {}, {}", run.name(held->process),
                                             run.name(held->peer), printable(log.text_of(event)))));
  }
}

/// An error leaves the outcome of a write unknown, just as a missing response does.
std::string with_error_response(const RunLog& log, const MachineOperations::Told& operation) {
  constexpr std::size_t longest_error = 80;
  if (log.calls.empty() || operation.open_invocation.empty()) return operation.text;
  for (const MachineOperations::Brief& brief : log.operations->in_brief()) {
    if (brief.invoked != operation.record || !brief.ended) continue;
    const Time ended = log.events[log.event_of(brief.ended)].at;
    if (const RunLog::Call* call = find_error_response(log, brief.client, operation.asked_at, ended))
      return fmt::format(R"({} and gets the error "{}", so its outcome is unknown)", operation.open_invocation,
                         shortened(call->response, longest_error));
  }
  return operation.text;
}

void add_client_operations(const Run& run, Timeline& timeline) {
  if (!run.log.operations) return;
  for (const MachineOperations::Told& operation : run.log.operations->tell())
    timeline.push_back({.topic = operation.is_impossible ? Topic::Anomaly : Topic::Operation,
                        .event = run.log.event_of(operation.record),
                        .at = operation.at,
                        .process = operation.client,
                        .text = with_error_response(run.log, operation),
                        .since = operation.asked_at});
}

}  // namespace

void add_machine_entries(const Run& run, Timeline& timeline) {
  add_boot_variations(run, timeline);
  add_remarks(run, timeline);
  add_held_mpi_messages(run, timeline);
  if (run.focus) add_mpi_messages(run, run.focus->event, timeline);
  // Logs say little about a wrong response, and would hide the operations. An outline has only some lines.
  if (run.focus && run.focus->check != check_of_client_history && run.log.scope != RunLog::Scope::Outline)
    add_log_lines(run, run.focus->event, timeline);
  add_client_operations(run, timeline);
  add_ext4_comparison(run, timeline);
  add_evidence(run, timeline);
}

}  // namespace faultline::explain
