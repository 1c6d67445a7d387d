#include "tools/report/machine_story.hpp"

#include <algorithm>
#include <map>
#include <ostream>

#include "check/checks_of_clients.hpp"
#include "check/excuses.hpp"
#include "faults/workers/real_trial.hpp"
#include "sim/core/codec.hpp"
#include "sim/core/json.hpp"
#include "sim/core/safe_text.hpp"
#include "sim/fault/machine_event.hpp"
#include "sim/scenario/deploy.hpp"
#include "tools/command_line/console.hpp"
#include "tools/report/measured_text.hpp"
#include "tools/report/story.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {
namespace {

constexpr std::uint64_t end_of_trace = ~std::uint64_t{0};

std::vector<std::string> numbered_lines(std::vector<std::string> lines) {
  for (std::size_t i = 0; i < lines.size(); ++i) lines[i] = std::to_string(i + 1) + ". " + lines[i];
  return lines;
}

std::vector<std::string> with_violation(std::vector<std::string> lines, const Failure& failure) {
  lines.push_back("so " + name_of(failure) + " is violated: " + readable(failure.text));
  return numbered_lines(std::move(lines));
}

/// The length that a note about a stall names.
Duration length_of_stall(std::string_view note) {
  constexpr std::string_view before = " stalls for ";
  const std::size_t place = note.rfind(before);
  if (place == std::string_view::npos) return {};
  note.remove_prefix(place + before.size());
  return json::duration_from(note.substr(0, note.find(' '))).value_or(Duration{});
}

/// Returns the stalls that a crash of their machine has cut short, or all stalls if there is no such one. `marks` are
/// stalls, whose Record::number is their length, and crashes.
template <class Told> std::vector<Told> stalls_that_matter(const std::vector<Told>& marks, std::uint64_t last_record) {
  std::vector<Told> all, cut_short;
  std::map<ProcessId, std::vector<Told>> since_crash;
  for (const Told& mark : marks) {
    if (mark.position > last_record) break;
    std::vector<Told>& stalls = since_crash[mark.record.process];
    if (mark.record.kind != Kind::Crash) {
      all.push_back(mark);
      stalls.push_back(mark);
      continue;
    }
    for (const Told& stall : std::exchange(stalls, {}))
      if (stall.record.at + Duration(stall.record.number) >= mark.record.at) cut_short.push_back(stall);
  }
  std::ranges::sort(cut_short, {}, &Told::position);
  return cut_short.empty() ? all : cut_short;
}

/// The last lines of the logs say little about a wrong answer, and they would hide the operations.
std::vector<std::string> story_of_machines(const Scenario& scenario, const Failure& failure) {
  const std::uint64_t last_record = failure.record > 0 ? failure.record : end_of_trace;
  const bool has_logs = failure.check != check_of_client_history;
  MachineStoryteller teller(scenario, has_logs ? std::optional(last_record) : std::nullopt);
  const JudgedRun run = judged_run(scenario, deploy(scenario),
                                   {.go_on = GoOn::Never,
                                    .most_events = TrialOptions{}.most_events,
                                    .sink = &teller,
                                    .after = [&](const Judge& judge) { teller.see(judge); }});
  std::vector<std::string> lines = with_violation(teller.lines(last_record, run.plan), failure);
  for (const Finding& f : run.findings)
    if (f.check == failure.check && !f.preceded_by.empty())
      lines.push_back("note: " + readable(note_on_missing_features(f)));
  return lines;
}

}  // namespace

MachineStoryteller::MachineStoryteller(const Scenario& scenario, std::optional<std::uint64_t> logs_until)
    : scenario_(scenario),
      names_(scenario),
      logs_until_(logs_until),
      operations_(scenario),
      logs_(names_.all().size()) {
  const std::vector<PlacedMachine> all = placed_machines(scenario);
  for (const PlacedMachine& machine : all) leader_texts_.emplace_back(machine, all);
}

/// A log has the same words for a "sometimes" that is false as for a violation.
void MachineStoryteller::see(const Judge& judge) {
  operations_.see(judge);
  const std::vector<MarkCount>& marks = judge.marks().all();
  for (const MarkCount& mark : marks) {
    const auto is_broken_namesake = [&](const MarkCount& m) { return m.name == mark.name && m.first_broken; };
    if (mark.kind != MarkKind::Sometimes || std::ranges::any_of(marks, is_broken_namesake)) continue;
    const std::string words = "assertion \"" + printable(mark.name) + "\" is false";
    for (std::deque<Told>& log : logs_)
      for (Told& told : log)
        if (const std::size_t at = told.text.find(words); at != std::string::npos)
          told.text.insert(at + words.size(), R"( (no violation, because it is a "sometimes"))");
  }
}

void MachineStoryteller::add(const Record& r) {
  operations_.add(r);
  Told told{records_++, r, {}};
  told.record.body = told.record.path = {};
  if (logs_until_ && told.position <= *logs_until_) end_of_logs_ = r.at;
  if (r.kind == Kind::Fault || r.kind == Kind::Heal || r.kind == Kind::Restart) events_.push_back(told);
  if (r.kind == Kind::Crash) stalls_.push_back(told);
  const bool is_line = r.kind == Kind::Note && !r.body.empty() && index(r.process) < logs_.size();
  if (is_line && !operations_.is_event(r) && !machine_event_in(r.body)) add_note(std::move(told), r.body);
}

void MachineStoryteller::add_note(Told told, std::string_view note) {
  constexpr std::size_t lines_of_log = 5, longest_line = 160;
  const std::size_t machine = index(told.record.process);
  const std::string& name = names_.all()[machine];
  if (const auto remark = remark_for_story(note)) {
    told.text = "on " + name + ", " + printable(remark->text);
    if (remark->is_stall) told.record.number = static_cast<std::uint64_t>(length_of_stall(note).count());
    (remark->is_stall ? stalls_ : events_).push_back(std::move(told));
    return;
  }
  if (leader_texts_[machine].begins_leadership(note))
    leaders_.push_back({told.position, told.record, name + " becomes the leader"});
  // The failure may have the record of the input of its step, and the last words of a program come after that.
  if (!logs_until_ || told.record.at > end_of_logs_) return;
  told.text = name + ": " + printable(std::string(cut_at_character(note, longest_line))) +
              (note.size() > longest_line ? "..." : "");
  logs_[machine].push_back(std::move(told));
  if (logs_[machine].size() > lines_of_log) logs_[machine].pop_front();
}

/// Of many lines of a kind only the last ones stay, so a log never pushes out a fault.
std::vector<std::string> MachineStoryteller::lines(std::uint64_t last_record, const std::vector<Fault>& plan) const {
  std::vector<Told> all;
  for (const MachineOperations::Told& operation : operations_.tell()) {
    if (operation.is_impossible) last_record = std::max(last_record, operation.record);
    const std::string text = operation.text + (operation.is_impossible ? "; that cannot be" : "");
    all.push_back({operation.record, {.at = operation.at, .kind = Kind::Note}, text});
  }
  std::erase_if(all, [&](const Told& told) { return told.position > last_record; });
  const auto add_last = [&](const std::vector<Told>& some, std::ptrdiff_t most, std::uint64_t last) {
    const auto end = std::ranges::upper_bound(some, last, {}, &Told::position);
    all.insert(all.end(), end - std::min(most, end - some.begin()), end);
  };
  std::vector<Told> logs;
  for (const auto& log : logs_) logs.insert(logs.end(), log.begin(), log.end());
  std::ranges::sort(logs, {}, &Told::position);
  add_last(logs, 20, end_of_trace);
  add_last(events_, 30, last_record);
  add_last(leaders_, 4, last_record);
  add_last(stalls_that_matter(stalls_, last_record), 3, last_record);
  std::ranges::stable_sort(all, {}, &Told::position);
  std::vector<std::string> lines;
  for (const Told& told : all)
    if (const std::string what = sentence_of(told, plan); !what.empty())
      lines.push_back(time_text(told.record.at) + ": " + what);
  return lines;
}

std::string MachineStoryteller::sentence_of(const Told& told, const std::vector<Fault>& plan) const {
  const Record& r = told.record;
  if (r.kind == Kind::Note) return told.text;
  if (r.kind == Kind::Restart) return names_.of(r.process) + " is up again";
  const Fault& fault = plan.at(r.number);
  if (std::holds_alternative<RestartFault>(fault.what)) return {};  // the machine tells that
  if (r.kind == Kind::Heal)
    return std::holds_alternative<CrashFault>(fault.what) ? "" : "this ends: " + names_.put_into(sentence(fault));
  const auto& when = scenario_.faults[r.number].when;
  if (!when) return names_.put_into(sentence(fault));
  FaultTrigger event{.event = when->event, .what = when->what, .process = when->process};
  if (r.cause.process != nobody) event.process = std::vector{r.cause.process};
  event.peer = when->peer;
  event.delay = when->delay;
  event.text = when->text;
  return names_.put_into(sentence(fault) + " " + in_words(event));
}

std::vector<std::string> story_of_real_programs(const Scenario& scenario, const Failure& failure,
                                                const std::function<bool()>& goes_on) {
  const auto tell = [&] {
    return codec::encode(scenario.machines.empty() ? story(scenario, failure) : story_of_machines(scenario, failure));
  };
  const auto answer = answer_of_worker(tell, goes_on);
  if (!answer || answer->how != Answer::How::Done) return with_violation({}, failure);
  return codec::decode<std::vector<std::string>>(answer->text).value();
}

void print_machine_story(const MachineStoryteller& teller, const JudgedRun& run, const Console& console) {
  const Finding* first = nullptr;
  const auto record_of = [](const Finding& f) { return f.record.value_or(end_of_trace); };
  for (const Finding& f : run.findings)
    if (f.verdict == Verdict::Violated && (!first || record_of(f) < record_of(*first))) first = &f;
  if (!first) return;
  const std::vector<std::string> lines = numbered_lines(teller.lines(record_of(*first), run.plan));
  if (lines.empty()) return;
  console.heading("Before " + first->check + " was violated");
  for (const std::string& line : lines) print_wrapped(line, Style::Plain, console);
  console.out << '\n';
}

}  // namespace faultline::tools
