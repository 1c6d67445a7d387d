#include "machines/report/evidence_entries.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>
#include <cstring>

#include "check/machines/default_checks.hpp"
#include "explain/timeline/emphasis.hpp"
#include "explain/timeline/failing_line.hpp"
#include "explain/timeline/sequence.hpp"
#include "run/trace/text.hpp"
#include "sim/fault/call_pattern.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline::explain {
namespace {
using namespace std::chrono_literals;

/// Python, Java and JavaScript begin such a line with the exception's type, as in "pool.ClosedError: no connection".
bool names_exception(std::string_view line) {
  const std::string_view first_word = line.substr(0, line.find(' '));
  return first_word.ends_with("Error:") || first_word.ends_with("Exception:");
}

/// The weights of evidence.
enum Strength : std::uint8_t { LineOfClient = 1, FailedCall, LoggedError, StoppedCalls, Reaction, FatalSignal };

Timeline list_log_lines(const Run& run) {
  constexpr std::size_t longest_line = 200;
  Timeline lines;
  std::set<std::string> known;
  for (std::size_t event = 0; event < run.log.events.size(); ++event) {
    const std::string text = program_line_at(run.log, event);
    if (text.empty() || run.log.remarks.contains(event)) continue;
    Entry& line = lines.emplace_back(run.entry(
        Topic::Log, event, run.name(run.log.events[event].process) + ": " + printable(shortened(text, longest_line))));
    line.kind = pattern_of_call(line.text);
    line.weight = known.insert(line.kind).second ? 1 : 0;
  }
  return lines;
}

class EvidenceFinder {
 public:
  EvidenceFinder(const Run& run, Timeline& timeline) : run_(run), timeline_(timeline) {}

  void find() {
    add_signal();
    for (const auto& [line, span] : spans_) {
      if (span.from > end_) continue;
      add_logged_error(line, span);
      add_exception(span);
      const auto hit = find_hit_call(run_, line);
      if (hit && told_kinds_.insert(hit->call->pattern).second) add_repetitions(*hit);
    }
    add_stopped_calls();
    add_lines_with_values();
    add_failed_calls();
    for (const Entry& entry : Timeline(timeline_))
      if (entry.topic == Topic::Operation || entry.topic == Topic::Anomaly) add_calls_of(entry);
  }

 private:
  void add(Entry entry, Strength strength) {
    if (entry.topic == Topic::Log) {
      if (!told_kinds_.insert(entry.kind).second) return;
      entry.kind.clear();
      entry.event = std::min(entry.event, last_);  // a violation has the event that begins its step
      std::erase_if(timeline_, [&](const Entry& other) {
        return other.topic == Topic::Log && other.at == entry.at && other.text.starts_with(entry.text.substr(0, 100));
      });
    }
    entry.topic = Topic::Evidence;
    entry.weight = strength;
    timeline_.push_back(std::move(entry));
  }

  /// A handler may print a long report and raise the signal again, so the first signal counts. A JVM uses SIGSEGV
  /// to check for null, and reports its real crashes itself.
  void add_signal() {
    constexpr Duration longest_crash = 2s;
    const auto signal = std::ranges::find_if(run_.log.stacks, [&](const RunLog::ThreadStack& s) {
      const bool is_recent = run_.focus->is_liveness || (s.at <= end_ && s.at + longest_crash >= end_);
      return s.signal != 0 && is_recent && s.program != "java" && !s.frames.empty();
    });
    if (signal == run_.log.stacks.end()) return;
    const std::string text = fmt::format("on {}, a thread of {} gets SIG{}", run_.name(signal->process),
                                         printable(signal->program), sigabbrev_np(signal->signal));
    add({.event = std::min(signal->event - 1, last_),
         .at = signal->at,
         .process = signal->process,
         .text = text,
         .stack = &signal->frames},
        FatalSignal);
    const auto before = std::find_if(lines_.rbegin(), lines_.rend(), [&](const Entry& line) {
      return line.event < signal->event && line.process == signal->process;
    });
    if (before != lines_.rend() && before->at + longest_crash >= signal->at) add(*before, FatalSignal);
  }

  /// After an injected error, that is the machine's next line. Otherwise it is a server's first new error line.
  void add_logged_error(std::uint64_t line, const FaultSpan& span) {
    constexpr Duration reaction_time = 50ms;
    constexpr std::string_view errors[] = {"error",   "fail",  "panic",   "exception", "assert",
                                           "corrupt", "fatal", "invalid", "cannot"};
    const bool is_of_syscall = std::holds_alternative<SyscallFault>(run_.result.plan.at(line).what);
    for (const Entry& logged : lines_) {
      if (logged.event < span.event || logged.at > end_) continue;
      if (is_of_syscall && logged.process == run_.result.faults.at(line).when.process &&
          logged.at <= span.from + reaction_time)
        return add(logged, Reaction);
      const auto is_in_line = [&](std::string_view word) { return boost::icontains(logged.text, word); };
      if (logged.weight > 0 && !is_client(logged.process) && std::ranges::any_of(errors, is_in_line))
        return add(logged, LoggedError);
    }
  }

  /// The line that names an exception is somewhere in a long stack trace, so it is neither the first nor the last.
  void add_exception(const FaultSpan& span) {
    const auto logged = std::ranges::find_if(lines_, [&](const Entry& line) {
      return line.event >= span.event && line.at <= end_ && line.weight > 0 && !is_client(line.process) &&
             names_exception(program_line_at(run_.log, line.event));
    });
    if (logged != lines_.end()) add(*logged, LoggedError);
  }

  /// A word with a digit that the failing line shares with only a few lines is probably the value that went wrong.
  void add_lines_with_values() {
    constexpr std::size_t shortest_value = 3, most_lines = 3;
    const auto failing = find_failing_line(run_);
    for (const std::string& term : terms_of(failing ? failing->text : "")) {
      if (!has_digit(term) || term.size() < shortest_value) continue;
      Timeline found;
      std::ranges::copy_if(lines_, std::back_inserter(found), [&](const Entry& line) {
        return line.at < failing->at && line.text.find(term) != term.npos &&
               terms_of(program_line_at(run_.log, line.event)).contains(term) &&
               failing->text.find(program_line_at(run_.log, line.event)) == term.npos;
      });
      if (found.size() > most_lines) continue;
      for (const Entry& line : found) add(line, is_client(line.process) ? LineOfClient : LoggedError);
    }
  }

  /// A library that repeats a call may apply a write twice.
  void add_repetitions(const HitCall& hit) {
    constexpr Duration longest_backoff = 10s;
    const RunLog::Call& first = *hit.call;
    const auto again =
        std::find_if(&first + 1, run_.log.calls.data() + run_.log.calls.size(), [&](const RunLog::Call& c) {
          return c.caller == first.caller && c.callee == first.callee && c.request == first.request;
        });
    if (again == run_.log.calls.data() + run_.log.calls.size() ||
        again->sent > std::min(end_, first.sent + longest_backoff))
      return;
    told_calls_.insert({&first, again});
    add(entry_of_call(run_, first, end_, hit.fate), Reaction);
    Entry repeated = entry_of_call(run_, *again, end_);
    repeated.text += " (the same request again)";
    add(std::move(repeated), Reaction);
  }

  /// The calls of one kind on one link.
  struct Series {
    const RunLog::Call* last = nullptr;
    int bursts = 0;  ///< before the first fault
    Duration longest_gap = 1s;
  };

  /// A worker that no longer polls, or a proxy that no longer forwards, leaves no other trace. So this finds the calls
  /// that ended with the faults, although they were periodic, or blocked, or their caller still gets requests.
  void add_stopped_calls() {
    constexpr int least_bursts = 3, silent_periods = 3;
    constexpr Duration between_bursts = 50ms;
    Time first_fault = Time::max(), calm{};
    for (const auto& [_, span] : spans_) {
      first_fault = std::min(first_fault, span.from);
      calm = std::max(calm, span.to == Time::max() ? span.from : span.to);
    }
    std::map<std::tuple<ProcessId, ProcessId, std::string>, Series> all;
    std::set<ProcessId> asked;
    std::set<std::pair<ProcessId, ProcessId>> used_links;
    for (const RunLog::Call& call : run_.log.calls) {
      if (call.sent > end_) break;
      Series& series = all[{call.caller, call.callee, call.pattern}];
      const Duration gap = series.last ? call.sent - series.last->sent : between_bursts;
      if (call.sent <= first_fault && gap >= between_bursts) ++series.bursts;
      if (call.sent <= first_fault) series.longest_gap = std::max(series.longest_gap, gap);
      if (call.sent > calm && !call.returned) asked.insert(call.callee);
      if (call.sent > calm) used_links.emplace(call.caller, call.callee);
      series.last = &call;
    }
    const auto rank = [](const Series& s) { return std::tuple(!s.last->returned, s.bursts, s.last->sent); };
    std::map<std::pair<ProcessId, ProcessId>, Series> stopped;
    for (const auto& [_, series] : all) {
      const RunLog::Call& last = *series.last;
      const std::pair link(last.caller, last.callee);
      const bool was_periodic = series.bursts >= least_bursts && last.sent + series.longest_gap >= first_fault;
      const bool is_needed = asked.contains(last.caller) && !used_links.contains(link);
      if (spans_.empty() || is_client(last.caller) || last.sent > calm ||
          (!was_periodic && last.returned && !is_needed) || end_ - calm < silent_periods * series.longest_gap ||
          told_calls_.contains(&last))
        continue;
      if (const auto [known, is_new] = stopped.try_emplace(link, series); rank(known->second) < rank(series))
        known->second = series;
    }
    for (const auto& [_, series] : stopped) {
      told_calls_.insert(series.last);
      Entry entry = entry_of_call(run_, *series.last, end_);
      entry.kind.clear();
      entry.text +=
          fmt::format("; no such call follows in the remaining {}", story_lines::length(end_ - series.last->sent));
      add(std::move(entry), StoppedCalls);
    }
  }

  /// The last failed call on each link, unless a later one has succeeded. A wrong response needs no failed call.
  void add_failed_calls() {
    constexpr Duration longest_response = 1s;
    if (run_.focus->check == check_of_client_history) return;
    std::map<std::tuple<ProcessId, ProcessId, std::string>, const RunLog::Call*> failed;
    for (const RunLog::Call& call : run_.log.calls) {
      if (call.sent > end_ || spans_.empty() || call.sent < spans_.begin()->second.from) continue;
      const std::tuple kind(call.caller, call.callee, call.pattern);
      if (call.is_error || (!call.returned && is_client(call.caller) && call.sent + longest_response < end_))
        failed[kind] = &call;
      else if (call.returned) failed.erase(kind);
    }
    std::map<std::pair<ProcessId, ProcessId>, const RunLog::Call*> by_link;
    for (const auto& [_, call] : failed)
      by_link[{call->caller, call->callee}] = std::max(by_link[{call->caller, call->callee}], call);
    for (const auto& [_, call] : by_link)
      if (told_calls_.insert(call).second) add(entry_of_call(run_, *call, end_), FailedCall);
  }

  /// The calls that one service makes to another while it serves the operation.
  void add_calls_of(const Entry& operation) {
    for (auto call = std::ranges::lower_bound(run_.log.calls, operation.since, {}, &RunLog::Call::sent);
         call != run_.log.calls.end() && call->sent <= operation.at; ++call) {
      const bool is_opaque = call->pattern.starts_with("tcp") || call->pattern.starts_with("tls");
      if (is_opaque || is_client(call->caller) || group_of(call->caller) == group_of(call->callee)) continue;
      Entry entry = entry_of_call(run_, *call, end_);
      entry.weight = operation.topic == Topic::Operation ? 1 : 0;
      if (told_calls_.insert(&*call).second) timeline_.push_back(std::move(entry));
    }
  }

  const MachineGroup* group_of(ProcessId p) const { return machines_.at(index(p)).group; }
  bool is_client(ProcessId p) const { return group_of(p)->is_client; }

  const Run& run_;
  Timeline& timeline_;
  const std::size_t last_ = std::min(last_relevant_event(*run_.focus, timeline_), run_.log.events.size() - 1);
  const Time end_ = run_.log.events[last_].at;
  const std::vector<PlacedMachine> machines_ = placed_machines(run_.scenario);
  const std::map<std::uint64_t, FaultSpan> spans_ = find_fault_spans(run_.faults, run_.log);
  const Timeline lines_ = list_log_lines(run_);
  std::set<std::string> told_kinds_;  // of log lines and hit calls
  std::set<const RunLog::Call*> told_calls_;
};

}  // namespace

void add_evidence(const Run& run, Timeline& timeline) {
  for (Entry& entry : timeline) {
    if (entry.topic != Topic::Fault && entry.topic != Topic::Stall && entry.topic != Topic::Preemption) continue;
    for (auto stack = std::ranges::lower_bound(run.log.stacks, entry.at, {}, &RunLog::ThreadStack::at);
         stack != run.log.stacks.end() && stack->event <= entry.event; ++stack)
      if (stack->signal == 0 && stack->process == entry.process) entry.stack = &stack->frames;
    if (entry.topic == Topic::Preemption && entry.stack)
      entry.text =
          fmt::format("on {}, {}", run.name(entry.process), printable(run.log.remarks.at(entry.event).without_place));
  }
  if (run.focus) EvidenceFinder(run, timeline).find();
}

Timeline list_machine_steps(const Run& run) {
  Timeline steps = list_log_lines(run);
  for (const RunLog::Call& call : run.log.calls) {
    steps.push_back(entry_of_call(run, call, Time::max()));
    steps.back().weight = call.pattern.starts_with("tcp") ? 0 : 1;
  }
  Timeline timeline = build_timeline({run.scenario, run.result, run.log});  // g++ 16 crashes on this call in a `for`
  for (Entry& entry : timeline)
    if (entry.topic == Topic::Stall || entry.topic == Topic::Preemption) steps.push_back(std::move(entry));
  std::ranges::stable_sort(steps, {}, [](const Entry& step) { return std::pair(step.at, step.event); });
  return steps;
}

}  // namespace faultline::explain
