#include "tools/page/page_story.hpp"

#include <algorithm>
#include <cctype>
#include <map>

#include "tools/command_line/console.hpp"
#include "tools/page/elections.hpp"
#include "tools/page/families/family.hpp"
#include "tools/page/fault_lines.hpp"
#include "tools/page/lies.hpp"
#include "tools/page/machine_lines.hpp"
#include "tools/page/story_lines.hpp"
#include "tools/page/violation_lines.hpp"
#include "tools/report/event_words.hpp"
#include "tools/report/measurements.hpp"
#include "tools/report/report.hpp"
#include "tools/trace/live_names.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {
namespace {
using namespace std::chrono_literals;
using story_lines::is_to_the_end, story_lines::no_answer_in_words;
using story_lines::keep_the_best, story_lines::length, story_lines::moment, story_lines::parts_of;
using story_lines::time_of_violation, story_lines::with_blank_before_units, story_lines::with_plain_moments;

bool contains(const std::vector<ProcessId>& all, ProcessId p) { return std::ranges::find(all, p) != all.end(); }

auto count_faults_and_leaders(const std::vector<StoryLine>& lines) {
  return std::ranges::count_if(lines,
                               [](const StoryLine& l) { return l.tone == Tone::Fault || l.tone == Tone::Leader; });
}

class PageStoryteller {
 public:
  PageStoryteller(const Loaded& loaded, const RunResult& result, const RunLog& log)
      : loaded_(loaded),
        result_(result),
        m_(*result.measured),
        log_(log) {}

  Story tell() {
    tell_first_leader();
    if (const auto line = families::tell_first_request(run_)) story_.lines.push_back(*line);
    tell_twins();
    tell_faults();
    tell_lies();
    tell_outage();
    tell_unlucky_client();
    tell_new_leaders();
    tell_violations();
    tell_missed_limits();
    tell_family();
    tell_result();
    if (!result_.machines.empty()) add_lines_of_machines(log_, m_.end, story_.lines);
    story_lines::remove_repeated_elections(story_.lines, log_);
    const auto lie = first_lie_ ? std::optional(first_lie_->event) : std::nullopt;
    const Time focus = outage_ ? outage_->from : Time{};
    std::vector<StoryLine> kept = story_.lines;
    keep_the_best(kept, focus, lie);
    if (count_faults_and_leaders(kept) < count_faults_and_leaders(story_.lines))
      story_.lines.push_back(story_lines::tell_totals(m_));
    keep_the_best(story_.lines, focus, lie);
    const std::string check = headline_finding_ ? headline_finding_->check : "";
    story_.opening = story_lines::find_opening(story_.lines, check, opening_ ? opening_ : lie);
    if (opening_ && opening_ == answer_after_outage_)
      story_.opening = story_lines::find_end_of_outage(story_.lines, story_.opening, log_);
    add_notes_to_violations(loaded_, result_, log_, story_);
    story_lines::move_rows_to_parts(story_.lines);
    return std::move(story_);
  }

 private:
  StoryLine& say(Time at, Tone tone, std::vector<StoryPart> parts, Duration before, Duration after) {
    const Time from = at - std::min(before, at.time_since_epoch()), to = std::min(at + after, m_.end);
    story_.lines.push_back({.at = at, .tone = tone, .parts = std::move(parts), .from = from, .to = to});
    return story_.lines.back();
  }

  ProcessId identity(const Leadership& l) const { return loaded_.deployment.identity(l.leader); }
  /// The process that led at that time. While a leader is cut off there may be two; this is the newer one.
  std::optional<ProcessId> leader_at(Time at) const {
    std::optional<ProcessId> leader;
    for (const Leadership& l : m_.leaderships)
      if (l.from < at && at <= l.to && leader != identity(l)) leader = l.leader;
    return leader;
  }
  std::string process_name(ProcessId p) const { return process_in_words(loaded_.scenario.processes, p); }
  /// Without terms there is no election: each process has its own opinion.
  std::string began_to_lead(const Leadership& l) const {
    return capitalized(process_name(l.leader)) +
           (l.term ? " was elected leader for term " + std::to_string(*l.term) : " took itself for the leader");
  }

  void tell_first_leader() {
    if (m_.leaderships.empty()) return;
    const Leadership& l = m_.leaderships.front();
    story_lines::show_election(say(l.from, Tone::Leader, {{began_to_lead(l) + "."}}, 40ms, 30ms), l, log_, m_.end);
  }

  void tell_faults() {
    std::optional<Time> leader_told;
    const auto spans = find_fault_spans(show_faults(result_.plan, loaded_.scenario.processes.count, log_), log_);
    for (std::size_t event = 0; event < log_.events.size(); ++event) {
      const RunLog::Event& e = log_.events[event];
      if (e.kind != Kind::Fault || e.number >= result_.plan.size()) continue;
      const Fault& fault = result_.plan[e.number];
      const std::vector<ProcessId> hit = hit_by(fault, loaded_.scenario.processes.count);
      std::string text = tell_fault(run_, e.number, spans.at(e.number));
      const bool names_others = !ending_in_run(fault, result_.faults[e.number]).empty() || text.ends_with(" down.");
      const auto leader = leader_at(e.at);
      const std::string it = leader && names_others ? capitalized(process_name(*leader)) : "It";
      if (leader && contains(hit, *leader) && hit.size() < loaded_.scenario.processes.count &&
          std::exchange(leader_told, e.at) != e.at)
        text += hit.size() == 1 ? " " + it + " was the leader." : " The leader was among them.";
      StoryLine* same = story_.lines.empty() ? nullptr : &story_.lines.back();
      if (same && same->tone == Tone::Fault && e.at - same->at < 1ms && same->parts.size() < 3) {
        same->parts.push_back({" " + text});  // faults that begin together are one event for a reader
        continue;
      }
      StoryLine& line = say(e.at, Tone::Fault, {{text}}, 30ms, 120ms);
      line.event = event;
      if (!hit.empty()) line.process = hit.front();
    }
  }

  /// Up to this length, a time without an answer is an ordinary latency, or the time between two requests.
  Duration usual_gap() const {
    const Duration between = time_of_load(m_) / std::max<std::int64_t>(std::ssize(m_.operations), 1);
    return std::min(m_.downtime_above, std::max(10 * summarize_all(m_).latency.p50, 3 * between));
  }
  /// An outage also ends when the clients give up. Then the time without an answer is longer than the outage.
  void tell_answer_after(const Outage& o, std::vector<StoryPart>& parts) const {
    const ClientOperation* next = nullptr;
    for (const ClientOperation& each : m_.operations)
      if (each.is_answered() && each.ended > o.to && (!next || each.ended < next->ended)) next = &each;
    if (!next && !is_to_the_end(o, m_)) parts.push_back({" Then the clients waited no longer, and no answer came."});
    if (!next) return;
    parts.push_back({" That counts only while clients waited, from " + moment(o.from) + " to " + moment(o.to) + ". "});
    parts.push_back({"The next answer", next->answer});
    parts.push_back({" came at " + moment(next->ended) + "."});
  }
  /// The longest time in which no client was answered, if a fault explains it.
  void tell_outage() {
    if (run_.has_one_result()) return;  // its family tells how long the processes waited
    for (const Outage& o : longest_outages(m_, 1)) {
      const auto reasons = explain_outage(result_);
      if (reasons.empty() && (!o.fault || o.length() <= usual_gap())) return;
      outage_ = o;
      std::vector<StoryPart> parts{{no_answer_in_words(o, m_)}};
      for (const std::string& reason : reasons) parts.push_back({" " + capitalized(reason) + "."});
      std::optional<std::size_t> answer;
      for (const ClientOperation& operation : m_.operations)
        if (operation.is_answered() && operation.ended == o.to) answer = operation.answer;
      if (o.ended && answer) {
        parts.push_back({" "});
        parts.push_back({"The next answer", *answer});
        parts.push_back({" after " + moment(o.from) + " came at " + moment(o.to) + "."});
      }
      if (!o.ended) tell_answer_after(o, parts);
      const bool begins_with_fault = o.fault && moment(began(*o.fault)) == moment(o.from);
      const Time at = begins_with_fault ? std::max(o.from, began(*o.fault)) : o.from;  // behind the fault's sentence
      StoryLine& line = say(at, Tone::Clients, std::move(parts), at - o.from + 20ms, o.to - at + 20ms);
      line.event = answer_after_outage_ = answer;
      line.span = StorySpan{o.from, o.to, length(o.length()) + " without an answer"};
    }
  }

  /// A client that waited much longer than all clients together.
  void tell_unlucky_client() {
    const auto all = longest_outage_of_each_client(m_);
    if (all.empty() || !all.front().fault || run_.has_one_result()) return;
    const Outage& o = all.front();
    if (o.length() <= std::max(usual_gap(), outage_ ? 2 * outage_->length() : Duration{})) return;
    const std::string client = result_.machines.empty() ? "The client of process " : "Process ";
    const std::string text = client + std::to_string(index(*o.client)) + " got no answer for " + length(o.length()) +
                             (is_to_the_end(o, m_) ? ", to the end" : "") +
                             (run_.is_down(*o.client, o.from + o.length() / 2) ? ". Its process was down." : ".");
    say(o.from, Tone::Clients, {{text}}, 20ms, o.length() + 20ms).process = o.client;
  }

  void tell_twins() {
    const auto& processes = loaded_.scenario.processes;
    for (std::uint32_t copy = processes.members(); ProcessId p : processes.twins)
      say(Time{}, Tone::Fault,
          {{capitalized(process_name(p)) + " is Byzantine and exists twice. Its copy is shown as " +
            std::to_string(copy++) + "."}},
          0ms, 120ms);
  }

  void tell_lies() {
    for (const ToldLie& lie : first_lies(log_, loaded_.scenario.processes)) {
      const RunLog::Event& e = log_.events[lie.event];
      const Duration delay = std::max<Duration>(e.at - log_.events[e.cause].at, 3ms);
      StoryLine& line = say(e.at, Tone::Fault, {{lie.caption}}, 2 * delay, 3 * delay);
      line.event = lie.event;
      line.rows = lie.versions;
      if (!first_lie_) first_lie_ = lie;
    }
  }

  void tell_new_leaders() {
    for (std::size_t i = 1; i < m_.leaderships.size(); ++i) {
      const Leadership &old = m_.leaderships[i - 1], &l = m_.leaderships[i];
      std::string text = began_to_lead(l);
      for (const auto& [at, number] : std::vector(m_.faults.rbegin(), m_.faults.rend()))
        if (at < l.from && at > old.from && number < result_.plan.size() && result_.faults[number].effects > 0 &&
            contains(hit_by(result_.plan[number], loaded_.scenario.processes.count), old.leader)) {
          text += ", " + length(l.from - at) + " after the fault";
          break;
        }
      text += ".";
      if (identity(old) == identity(l) && old.to > l.from) text += " So both copies led.";
      else if (old.to > l.to) text += " That lasted for " + length(l.to - l.from) + ".";
      else if (old.to > l.from && old.leader != l.leader)
        text += " " + capitalized(process_name(old.leader)) + " still took itself for the leader, for " +
                length(old.to - l.from) + ".";
      story_lines::show_election(say(l.from, Tone::Leader, {{text}}, 60ms, 40ms), l, log_, m_.end);
    }
  }

  void tell_violations() {
    std::map<std::uint64_t, StoryLine*> told;  // by event; one event can violate several properties
    const std::vector<const Finding*> violated = story_lines::violations_by_weight(result_);
    if (!violated.empty()) headline_finding_ = violated.front();
    story_.lines.reserve(story_.lines.size() + violated.size());  // `told` points to lines
    for (const Finding* f : violated) {
      const std::size_t event =
          std::min<std::size_t>(f->record.value_or(log_.events.size() - 1), log_.events.size() - 1);
      if (const auto before = told.find(event); before != told.end()) {
        before->second->checks.push_back(f->check);
        continue;
      }
      std::vector<StoryPart> parts{{capitalized(shortened(with_plain_moments(readable(f->text), log_), 200)) + "."}};
      if (f->violation) parts = parts_of(*f->violation, log_, longest_value_);
      StoryLine& line = say(log_.events[event].at, Tone::Broken, std::move(parts), 45ms, 25ms);
      if (f->violation) line.at = std::min(time_of_violation(*f->violation, log_.events[event]), m_.end);
      line.to = std::max(line.to, line.at);
      line.event = event;
      if (log_.events[event].process != nobody) line.process = log_.events[event].process;
      line.checks.push_back(f->check);
      line.is_needed = f == headline_finding_ && violated.size() > 3;
      told.emplace(event, &line);
    }
  }

  void tell_missed_limits() {
    for (const LimitFinding& limit : result_.limits) {
      if (limit.holds) continue;
      StoryLine& line = say(m_.end, Tone::Broken, {{"A limit was missed: " + limit.sentence() + "."}}, 100ms, 0ms);
      if (limit.name != "outage" || !outage_) continue;
      line.at = outage_->to;
      line.event = answer_after_outage_;
      line.from = outage_->from - std::min<Duration>(20ms, outage_->from.time_since_epoch());
      line.to = std::min(outage_->to + 20ms, m_.end);
      line.span = StorySpan{outage_->from, outage_->to, length(outage_->length()) + " without an answer"};
    }
  }

  /// Beside a violation, the sentences of the family stay only if there is room.
  void tell_family() {
    family_ = families::tell_families(run_);
    for (StoryLine& line : family_.lines) {
      if (result_.verdict == Verdict::Violated) {
        line.is_needed = false;
        line.span.reset();
      }
      story_.lines.push_back(std::move(line));
    }
  }

  /// The headline of a run without a violation. Empty if there is nothing to tell.
  std::string choose_headline() {
    if (first_lie_) return first_lie_->sentence;
    const bool is_of_family = !family_.headline.empty() && (family_.is_before_outage || !outage_);
    opening_ = is_of_family ? family_.opening : answer_after_outage_;
    return is_of_family ? family_.headline : headline_of_outage();
  }

  void tell_result() {
    std::uint64_t ok = 0, judged = 0;
    const Finding* open = nullptr;
    for (const Finding& f : result_.findings) {
      ok += f.verdict == Verdict::Ok;
      judged += f.judged;
      if (f.verdict == Verdict::Inconclusive && f.reason != Reason::NotExercised && (!open || !f.module.size()))
        open = &f;
    }
    if (headline_finding_) {
      const Finding& f = *headline_finding_;
      std::string text = f.violation ? plain_text(*f.violation) : with_plain_moments(readable(f.text), log_);
      if (const auto end = text.find(" before itself. "); end != text.npos) text.resize(text.find('.', end));
      text = capitalized(shortened(text, 110 + longest_value_));
      story_.headline = text.ends_with("...") ? text : text + ".";
      return;
    }
    const auto missed = std::ranges::find(result_.limits, false, &LimitFinding::holds);
    if (missed != result_.limits.end()) {
      story_.headline = "A limit was missed: " + missed->sentence() + ".";
      return;
    }
    if (result_.ended == EndReason::Interrupted) {
      story_.headline = "The run was interrupted after " + moment(m_.end) + ".";
      say(m_.end, Tone::Open, {{story_.headline}}, 100ms, 0ms);
      return;
    }
    Time last{};
    for (const ClientOperation& o : m_.operations) last = std::max(last, o.is_answered() ? o.ended : o.due);
    last = last == Time{} ? m_.end : std::max(last, m_.last_indication.value_or(last));
    if (open && open->reason == Reason::Blocked) last = std::max(last, open->missing_since);
    else
      for (const StoryLine& line : story_.lines) last = std::max(last, line.at);
    if (open && result_.verdict != Verdict::Ok) {
      say(last, Tone::Open, {{story_lines::why_inconclusive(*open)}}, 100ms, 20ms);
      story_.headline = family_.is_before_outage || outage_ ? choose_headline() : "";
      if (story_.headline.empty())
        story_.headline =
            "The run cannot tell whether " + open->check + " holds: " + std::string(name_of(open->reason)) + ".";
      return;
    }
    if (result_.verdict == Verdict::Inconclusive) {
      story_.headline =
          "The run is inconclusive, because nothing in it could have violated a property of the protocol.";
      say(last, Tone::Open, {{story_.headline}}, 100ms, 20ms);
      return;
    }
    const std::size_t all = result_.findings.size();
    std::string held = "All " + grouped(all) + " properties held";
    if (ok < all)
      held = grouped(ok) + " of " + grouped(all) + " properties held, and " +
             (open ? "the others are inconclusive" : "the run could not have violated the others");
    say(last, Tone::Result, {{held + ". They were judged " + counted(judged, "time") + "."}}, 100ms, 20ms);
    story_.headline = choose_headline();
    if (!story_.headline.empty()) return;
    const std::string faults = m_.faults.empty() ? "no fault" : counted(m_.faults.size(), "fault");
    const std::uint64_t requests = std::max<std::uint64_t>(m_.operations.size(), result_.counts.requests);
    const std::size_t machines = result_.machines.size();
    story_.headline = (machines > 0 ? counted(machines, "machine") : counted(requests, "request")) + ", " + faults +
                      ", and no property was violated.";
  }

  std::string plain_text(const Violation& violation) const {
    std::string text;
    for (const StoryPart& part : parts_of(violation, log_, longest_value_)) text += part.text;
    text.pop_back();  // the full stop
    return text;
  }

  Time began(std::size_t line) const { return beginning_of(result_.plan[line], result_.faults[line]); }
  std::string headline_of(const Fault& fault, Time at) const {
    const auto leader = leader_at(at);
    if (leader && hit_by(fault, loaded_.scenario.processes.count) == std::vector{*leader}) {
      if (std::holds_alternative<CrashFault>(fault.what)) return "The leader crashed. ";
      if (std::holds_alternative<PauseFault>(fault.what)) return "The leader stood still. ";
      if (std::holds_alternative<PartitionFault>(fault.what)) return "The leader was cut off. ";
      if (const auto* cut = std::get_if<CutFault>(&fault.what); cut && cut->both && resolved(cut->to).empty())
        return "The leader was cut off. ";
    }
    return capitalized(with_blank_before_units(sentence(fault))) + ". ";
  }
  std::string headline_of_outage() const {
    if (!outage_) return "";
    const auto lines = outage_->fault ? faults_at_once(m_, *outage_->fault) : std::vector<std::size_t>{};
    std::string why;
    for (std::size_t line : lines) why += headline_of(result_.plan[line], began(line));
    if (lines.size() > 2) why = counted(lines.size(), "fault") + " began at once. ";
    const auto is_alike = [&](const auto& fault) {
      return fault.second < result_.plan.size() && headline_of(result_.plan[fault.second], fault.first) == why;
    };
    if (const auto times = static_cast<std::size_t>(std::ranges::count_if(m_.faults, is_alike));
        times > 1 && !is_to_the_end(*outage_, m_))
      return why.substr(0, why.size() - 2) + (why.starts_with("The leader") ? " " : ", ") + counted(times, "time") +
             ". For up to " + length(outage_->length()) + " no client got an answer.";
    return why + no_answer_in_words(*outage_, m_);
  }

  const Loaded& loaded_;
  const RunResult& result_;
  const Measurements& m_;
  const RunLog& log_;
  const std::size_t longest_value_ = story_lines::longest_value(loaded_.scenario);
  const families::ToldRun run_{loaded_, result_, m_, log_};
  families::Chapter family_;
  Story story_;
  std::optional<ToldLie> first_lie_;
  std::optional<Outage> outage_;
  std::optional<std::size_t> answer_after_outage_, opening_;
  const Finding* headline_finding_ = nullptr;
};

}  // namespace

Story tell_story(const Loaded& loaded, const RunResult& result, const RunLog& log) {
  return PageStoryteller(loaded, result, log).tell();
}

}  // namespace faultline::tools
