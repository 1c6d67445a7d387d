#include "explain/timeline/timeline.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "explain/summary/event_words.hpp"
#include "explain/timeline/emphasis.hpp"
#include "explain/timeline/explainer.hpp"
#include "explain/timeline/hit_calls.hpp"
#include "run/console/console.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/machine_vocabulary.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"

namespace faultline::explain {
namespace {

std::span<const Leadership> leaderships_of(const Run& run) {
  return run.result.measured ? run.result.measured->leaderships : std::span<const Leadership>();
}

/// A twin's copy has the identity of its original.
ProcessId identity_of(const Processes& all, ProcessId p) {
  return index(p) >= all.members() && index(p) < all.count - all.clients ? all.twins[index(p) - all.members()] : p;
}

class TimelineBuilder {
 public:
  explicit TimelineBuilder(const Run& run) : run_(run) {}

  Timeline build() {
    for (std::uint32_t copy = processes_.members(); const ProcessId p : processes_.twins)
      add(Topic::Fault, 0, run_.name(p) + " is Byzantine and runs as two copies", p).context =
          fmt::format(". Its copy is shown as {}", copy++);
    for (std::size_t event = 0; event < run_.log.events.size(); ++event) add_event(event);
    explainer_of(system_).add_entries(run_, entries_);
    for (const Leadership* previous = nullptr; const Leadership& leadership : leaderships_of(run_))
      add_leader(leadership, std::exchange(previous, &leadership));
    for (const Finding* finding : story_lines::violations_by_weight(run_.result)) {
      entries_.push_back(run_.entry(Topic::Violation, run_.log.event_of(finding->record), readable(finding->text)));
      entries_.back().finding = finding;
    }
    std::ranges::stable_sort(entries_, {}, [](const Entry& entry) { return std::pair(entry.at, entry.event); });
    return std::move(entries_);
  }

 private:
  Entry& add(Topic topic, std::size_t event, const std::string& text, ProcessId process) {
    Entry& entry = entries_.emplace_back(run_.entry(topic, event, text));
    entry.process = process;
    return entry;
  }
  /// Null for a stored run.
  const FaultReport* report_of(std::uint64_t line) const {
    return line < run_.result.faults.size() ? &run_.result.faults[line] : nullptr;
  }
  bool hits(std::uint64_t line, ProcessId p) const { return std::ranges::contains(run_.faults.at(line).hit, index(p)); }

  void add_event(std::size_t event) {
    const RunLog::Event& e = run_.log.events[event];
    const auto say = [&](Topic topic, const std::string& what) {
      add(topic, event, run_.name(e.process) + what, e.process);
    };
    if (e.kind == Kind::Fault && run_.faults.contains(e.number)) add_fault(event, e.number);
    if (e.kind == Kind::Heal && e.number < run_.result.plan.size()) add_end_of_fault(event, e.number);
    if (e.kind == Kind::Restart) say(Topic::Recovery, " is up again");
    if (e.kind == Kind::Failure) say(Topic::Failure, " fails: " + readable(run_.log.text_of(event)));
    if (e.kind == Kind::Crash && is_churn(e.cause)) say(Topic::Fault, " crashes");
    if (e.kind == Kind::Crash && !run_.log.is_kill(event) && !run_.log.text_of(event).empty())
      say(Topic::Fault, " crashes, because " + run_.log.text_of(event));
  }

  bool is_churn(std::size_t event) const {
    if (event >= run_.log.events.size() || run_.log.events[event].kind != Kind::Fault) return false;
    const std::uint64_t line = run_.log.events[event].number;
    return line < run_.result.plan.size() && std::holds_alternative<ChurnFault>(run_.result.plan[line].what);
  }

  void add_fault(std::size_t event, std::uint64_t line) {
    const ShownFault& shown = run_.faults.at(line);
    const FaultSpan& span = spans_.at(line);
    const FaultReport* const report = report_of(line);
    const Fault* const fault = report ? &run_.result.plan.at(line) : nullptr;
    const ProcessId first = shown.hit.empty() || shown.hit[0] >= processes_.count ? nobody : ProcessId{shown.hit[0]};
    const std::string text = fault ? system_.fault_sentence(*fault) + trigger_in_run(*fault, *report) : shown.text;
    Entry& entry = add(Topic::Fault, event, text, first);
    if (const auto hit = find_hit_call(run_, line)) entry.text = hit->sentence;
    if (const auto* syscall = fault ? std::get_if<SyscallFault>(&fault->what) : nullptr) {
      entry.process = report->when.process;
      entry.text = fmt::format("on {}, {} {}", run_.name(entry.process), syscall_before(event), syscall->predicate());
    }
    const std::string were_down = list_processes(processes_, run_.result.machine_names, span.missed) +
                                  (span.missed.size() == 1 ? " was down" : " were down");
    if (!span.missed.empty() && span.missed.size() == shown.hit.size()) {
      entry.text = "a pause had no effect, because " + were_down;
      return;
    }
    const std::string ending = fault && !span.ended_by ? ending_in_run(*fault, *report) : "";
    if (fault ? fault->lasts || fault->until : span.healed.has_value()) entry.context = length_in_words(span, run_.log);
    if (!ending.empty()) entry.context += ", " + ending;
    if (!span.missed.empty()) entry.context += ", but " + were_down;
    if (report && report->effects == 0) entry.context += ". That had no effect";

    const auto leader = run_.leader_at(entry.at);
    if (!leader || !hits(line, *leader) || shown.hit.size() == processes_.count || leader_hit_ == entry.at) return;
    leader_hit_ = entry.at;
    if (shown.hit.size() > 1) entry.context += ". The leader was among them";
    else entry.context += fmt::format(". {} was the leader", ending.empty() ? "It" : subject(*leader));
  }

  /// Such as "fsync /data/wal", for the fault that this event begins.
  std::string syscall_before(std::size_t event) const {
    const auto found = run_.log.held_syscalls.upper_bound(event);
    return found == run_.log.held_syscalls.begin() ? "a syscall" : printable(std::prev(found)->second);
  }

  void add_end_of_fault(std::size_t event, std::uint64_t line) {
    const Fault& fault = run_.result.plan[line];
    if (std::holds_alternative<CrashFault>(fault.what)) return;  // each restart has an entry
    if (std::holds_alternative<CallFault>(fault.what) && is_momentary(fault)) return;
    const FaultReport* const report = report_of(line);
    const Time began = report ? beginning_of(fault, *report) : fault.at;
    std::string text = fmt::format("the fault that began at {} ends", time_text(began));
    if (report && !ending_in_run(fault, *report).empty())
      text += " " + happened_in_words(*fault.until, report->until.process, report->until.peer);
    add(Topic::Recovery, event, fmt::format("{} ({})", text, sentence(fault)), nobody);
  }

  void add_leader(const Leadership& now, const Leadership* old) {
    const std::string how = now.term ? fmt::format(" is elected leader for term {}", *now.term) : " becomes the leader";
    const std::size_t event = run_.log.event_at(now.leader, now.from).value_or(run_.log.events.size() - 1);
    Entry& entry = add(Topic::Leader, event, run_.name(now.leader) + how, now.leader);
    entry.at = now.from;
    if (!old) return;
    Time hit = old->from;
    for (const auto& [line, span] : spans_)
      if (span.from < now.from && report_of(line) && report_of(line)->effects > 0 && hits(line, old->leader))
        hit = std::max(hit, span.from);
    if (hit > old->from) entry.context = fmt::format(", {} after the fault", story_lines::length(now.from - hit));
    if (old->to <= now.from) return;
    if (identity_of(processes_, old->leader) == identity_of(processes_, now.leader))
      entry.context += ". So both copies were leaders";
    else if (old->to > now.to) entry.context += ". That lasted for " + story_lines::length(now.to - now.from);
    else
      entry.context += fmt::format(". {} still considered itself the leader for {}", subject(old->leader),
                                   story_lines::length(old->to - now.from));
  }

  /// The name at the start of a sentence.
  std::string subject(ProcessId p) const {
    return run_.result.machine_names.find(p).value_or(capitalized(run_.name(p)));
  }

  const Run& run_;
  const SystemUnderTest& system_ = system_of(run_.result.machine_names);
  const Processes& processes_ = run_.scenario.processes;
  const std::map<std::uint64_t, FaultSpan> spans_ = find_fault_spans(run_.faults, run_.log);
  std::optional<Time> leader_hit_;  // of simultaneous faults, only the first mentions the leader
  Timeline entries_;
};

}  // namespace

Entry Run::entry(Topic topic, std::size_t event, std::string text) const {
  return {topic, event, log.events.at(event).at, log.events.at(event).process, std::move(text)};
}

std::string Run::name(ProcessId p) const {
  return p == nobody ? "the run" : list_processes(scenario.processes, result.machine_names, {p});
}

std::optional<ProcessId> Run::leader_at(Time at) const {
  std::optional<ProcessId> leader;
  for (const Leadership& l : leaderships_of(*this))
    if (l.from < at && at <= l.to && leader != identity_of(scenario.processes, l.leader)) leader = l.leader;
  return leader;
}

Timeline build_timeline(const Run& run) {
  const VocabularyScope names(vocabulary_of(run.result.machine_names));
  return TimelineBuilder(run).build();
}

std::size_t last_relevant_event(const Focus& focus, const Timeline& timeline) {
  if (focus.is_liveness) return SIZE_MAX;
  const auto anomaly = std::ranges::find(timeline, Topic::Anomaly, &Entry::topic);
  return std::max(focus.event, anomaly == timeline.end() ? 0 : anomaly->event);
}

std::string list_processes(const Processes& processes, const MachineNames& names, const std::vector<ProcessId>& all) {
  constexpr std::size_t most_listed = 6;  // fits in a line of the HTML report
  if (all.empty()) return "";
  if (all.size() == 1) return names.find(all[0]).value_or(process_in_words(processes, all[0]));
  const bool are_named = names.find(all[0]).has_value();
  const auto has_gap = [](ProcessId a, ProcessId b) { return index(a) + 1 != index(b); };
  if (all.size() > 2 && !are_named && std::ranges::adjacent_find(all, has_gap) == all.end())
    return fmt::format("processes {} to {}", index(all.front()), index(all.back()));
  std::vector<std::string> words(all.size() <= most_listed ? all.size() : most_listed - 1);
  for (std::size_t i = 0; i < words.size(); ++i) words[i] = names.find(all[i]).value_or(fmt::to_string(index(all[i])));
  if (words.size() < all.size()) words.push_back(grouped(all.size() - words.size()) + " more");
  return (are_named ? "" : "processes ") + enumerate(words);
}

}  // namespace faultline::explain
