// Summarizes a run around its timeline: outages, the protocol's results, the verdict and a headline.
#include "explain/html/story/page_story.hpp"

#include <algorithm>

#include "check/machines/default_checks.hpp"
#include "explain/html/story/elections.hpp"
#include "explain/html/story/family.hpp"
#include "explain/html/story/html_timeline.hpp"
#include "explain/html/story/lies.hpp"
#include "explain/html/story/story_lines.hpp"
#include "explain/html/story/violation_lines.hpp"
#include "explain/summary/event_words.hpp"
#include "explain/summary/measurements.hpp"
#include "explain/summary/report.hpp"
#include "explain/timeline/hit_calls.hpp"
#include "run/console/console.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/machine_vocabulary.hpp"
#include "run/trace/text.hpp"

namespace faultline::explain {
namespace {
using namespace std::chrono_literals;
using story_lines::is_to_the_end, story_lines::no_answer_in_words;
using story_lines::keep_the_best, story_lines::length, story_lines::moment;

auto count_faults_and_leaders(const std::vector<StoryLine>& lines) {
  return std::ranges::count_if(lines,
                               [](const StoryLine& l) { return l.tone == Tone::Fault || l.tone == Tone::Leader; });
}

class RunSummary {
 public:
  RunSummary(const Loaded& loaded, const RunResult& result, const RunLog& log)
      : loaded_(loaded),
        result_(result),
        m_(*result.measured),
        log_(log) {}

  Story tell() {
    if (const auto line = families::tell_first_request(run_)) story_.lines.push_back(*line);
    add_html_lines(explained_, build_timeline(explained_), m_.end, story_.lines);
    tell_lies();
    tell_outage();
    tell_unlucky_client();
    tell_missed_limits();
    tell_family();
    tell_result();
    story_lines::remove_repeated_elections(story_.lines, log_);
    const auto lie = first_lie_ ? std::optional(first_lie_->event) : std::nullopt;
    const Time focus = outage_ ? outage_->from : Time{};
    std::vector<StoryLine> kept = story_.lines;
    keep_the_best(kept, focus, lie);
    if (count_faults_and_leaders(kept) < count_faults_and_leaders(story_.lines))
      story_.lines.push_back(story_lines::tell_totals(m_));
    keep_the_best(story_.lines, focus, lie);
    const std::string check = violations_.empty() ? "" : violations_.front()->check;
    story_.opening = story_lines::find_opening(story_.lines, check, opening_ ? opening_ : lie);
    if (opening_ && opening_ == answer_after_outage_)
      story_.opening = story_lines::find_end_of_outage(story_.lines, story_.opening, log_);
    open_at_cause(explained_, m_.end, story_);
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

  /// Up to this length, a time without an answer is an ordinary latency, or the time between two requests.
  Duration usual_gap() const {
    const Duration between = time_of_load(m_) / std::max<std::int64_t>(std::ssize(m_.operations), 1);
    return std::min(m_.downtime_above, std::max(10 * summarize_all(m_).latency.p50, 3 * between));
  }
  /// An error leaves an operation's outcome unknown, but it is a response.
  bool has_error_response(const Outage& o) const {
    return std::ranges::any_of(m_.operations, [&](const ClientOperation& each) {
      return !each.is_answered() && each.due <= o.to && each.ended >= o.from &&
             (!o.client || o.client == each.client) && find_error_response(log_, each.client, each.due, each.ended);
    });
  }
  std::string response_in(const Outage& o) const { return has_error_response(o) ? "successful response" : "response"; }
  std::string outage_in_words(const Outage& o) const {
    if (!has_error_response(o)) return no_answer_in_words(o, m_);
    return "For " + length(o.length()) + " no client got a successful response.";
  }
  /// An outage also ends when the clients give up. Then the time without an answer is longer than the outage.
  void tell_answer_after(const Outage& o, std::vector<StoryPart>& parts) const {
    const ClientOperation* next = nullptr;
    for (const ClientOperation& each : m_.operations)
      if (each.is_answered() && each.ended > o.to && (!next || each.ended < next->ended)) next = &each;
    if (!next && !is_to_the_end(o, m_))
      parts.push_back({" Then the clients gave up without a " + response_in(o) + "."});
    if (!next) return;
    parts.push_back(
        {" This counts only the time that clients waited, from " + moment(o.from) + " to " + moment(o.to) + ". "});
    parts.push_back({"The next response", next->answer});
    parts.push_back({" came at " + moment(next->ended) + "."});
  }
  /// The longest time in which no client was answered, if a fault explains it.
  void tell_outage() {
    if (run_.has_one_result()) return;  // its family tells how long the processes waited
    for (const Outage& o : longest_outages(m_, 1)) {
      const auto reasons = explain_outage(result_);
      if (reasons.empty() && (!o.fault || o.length() <= usual_gap())) return;
      outage_ = o;
      std::vector<StoryPart> parts{{outage_in_words(o)}};
      for (const std::string& reason : reasons) parts.push_back({" " + result_.machine_names.capitalize(reason) + "."});
      std::optional<std::size_t> answer;
      for (const ClientOperation& operation : m_.operations)
        if (operation.is_answered() && operation.ended == o.to) answer = operation.answer;
      if (o.ended && answer) {
        parts.push_back({" "});
        parts.push_back({"The next response", *answer});
        parts.push_back({" after " + moment(o.from) + " came at " + moment(o.to) + "."});
      }
      if (!o.ended) tell_answer_after(o, parts);
      const bool begins_with_fault = o.fault && moment(began(*o.fault)) == moment(o.from);
      const Time at = begins_with_fault ? std::max(o.from, began(*o.fault)) : o.from;  // behind the fault's sentence
      StoryLine& line = say(at, Tone::Clients, std::move(parts), at - o.from + 20ms, o.to - at + 20ms);
      line.event = answer_after_outage_ = answer;
      line.span = StorySpan{o.from, o.to, length(o.length()) + " without a " + response_in(o)};
    }
  }

  /// A client that waited much longer than all clients together.
  void tell_unlucky_client() {
    const auto all = longest_outage_of_each_client(m_);
    if (all.empty() || !all.front().fault || run_.has_one_result()) return;
    const Outage& o = all.front();
    if (o.length() <= std::max(usual_gap(), outage_ ? 2 * outage_->length() : Duration{})) return;
    const std::string client =
        result_.machine_names.find(*o.client).value_or("The client of process " + std::to_string(index(*o.client)));
    const std::string text = client + " got no " + response_in(o) + " for " + length(o.length()) +
                             (is_to_the_end(o, m_) ? ", to the end" : "") +
                             (run_.is_down(*o.client, o.from + o.length() / 2) ? ". Its process was down." : ".");
    say(o.from, Tone::Clients, {{text}}, 20ms, o.length() + 20ms).process = o.client;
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

  void tell_missed_limits() {
    for (const LimitFinding& limit : result_.limits) {
      if (limit.holds) continue;
      StoryLine& line = say(m_.end, Tone::Broken, {{"A limit was missed: " + limit.sentence() + "."}}, 100ms, 0ms);
      if (limit.name != "outage" || !outage_) continue;
      line.at = outage_->to;
      line.event = answer_after_outage_;
      line.from = outage_->from - std::min<Duration>(20ms, outage_->from.time_since_epoch());
      line.to = std::min(outage_->to + 20ms, m_.end);
      line.span = StorySpan{outage_->from, outage_->to, length(outage_->length()) + " without a response"};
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
    if (!violations_.empty()) {
      story_.headline = headline_of(*violations_.front());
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
      say(last, Tone::Open, {{story_lines::why_inconclusive(*open, result_.machine_names)}}, 100ms, 20ms);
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
    say(last, Tone::Result, {{held + ". They were checked " + counted(judged, "time") + "."}}, 100ms, 20ms);
    story_.headline = choose_headline();
    if (!story_.headline.empty()) return;
    const std::string faults = m_.faults.empty() ? "no fault" : counted(m_.faults.size(), "fault");
    const std::uint64_t requests = std::max<std::uint64_t>(m_.operations.size(), result_.counts.requests);
    story_.headline =
        (system_.service_port(loaded_.deployment) != nullptr ? counted(requests, "request")
                                                             : count_of_processes_text(loaded_.scenario)) +
        ", " + faults + ", and no property was violated.";
  }

  std::string headline_of(const Finding& violated) const {
    if (violated.check == check_of_client_history && log_.operations && !log_.operations->summary().empty())
      return result_.machine_names.capitalize(log_.operations->summary()) + ".";
    std::string text;
    for (const StoryPart& part : violation_parts(explained_, violated)) text += part.text;
    text.pop_back();  // the full stop
    text = shortened(text, 110 + system_.words().longest_value);
    return text.ends_with("...") ? text : text + ".";
  }

  Time began(std::size_t line) const { return beginning_of(result_.plan[line], result_.faults[line]); }
  /// Empty unless the fault stops or isolates only the leader.
  std::string fate_of_leader(const Fault& fault, Time at) const {
    const auto leader = explained_.leader_at(at);
    if (!leader || hit_by(fault, loaded_.scenario.processes.count) != std::vector{*leader}) return "";
    if (std::holds_alternative<CrashFault>(fault.what)) return "The leader crashed";
    if (std::holds_alternative<PauseFault>(fault.what)) return "The leader was paused";
    const auto* cut = std::get_if<CutFault>(&fault.what);
    const bool isolates =
        cut ? cut->both && resolved(cut->to).empty() : std::holds_alternative<PartitionFault>(fault.what);
    return isolates ? "The leader was isolated" : "";
  }
  std::string headline_of(const Fault& fault, Time at) const {
    const std::string fate = fate_of_leader(fault, at);
    if (!fate.empty()) return fate;
    const MachineNames& names = result_.machine_names;
    return names.capitalize(system_of(names).fault_sentence(fault));
  }
  std::string headline_of_outage() const {
    if (!outage_) return "";
    const auto lines = outage_->fault ? faults_at_once(m_, *outage_->fault) : std::vector<std::size_t>{};
    if (lines.empty()) return outage_in_words(*outage_);
    const Fault& first = result_.plan[lines[0]];
    std::string why = headline_of(first, began(lines[0]));
    if (lines.size() == 2) why += ". " + headline_of(result_.plan[lines[1]], began(lines[1]));
    if (lines.size() > 2) why = counted(lines.size(), "fault") + " began at once";
    const auto is_alike = [&](const auto& fault) {
      return fault.second < result_.plan.size() && headline_of(result_.plan[fault.second], fault.first) == why;
    };
    if (const auto times = static_cast<std::size_t>(std::ranges::count_if(m_.faults, is_alike));
        times > 1 && !is_to_the_end(*outage_, m_))
      return why + (fate_of_leader(first, began(lines[0])).empty() ? ", " : " ") + counted(times, "time") +
             ". For up to " + length(outage_->length()) + " no client got a " + response_in(*outage_) + ".";
    return why + ". " + outage_in_words(*outage_);
  }

  const Loaded& loaded_;
  const RunResult& result_;
  const Measurements& m_;
  const RunLog& log_;
  const SystemUnderTest& system_ = system_of(loaded_.scenario);
  const Run explained_{loaded_.scenario, result_, log_};
  const families::ToldRun run_{loaded_, result_, m_, log_};
  families::Chapter family_;
  Story story_;
  std::optional<ToldLie> first_lie_;
  std::optional<Outage> outage_;
  std::optional<std::size_t> answer_after_outage_, opening_;
  const std::vector<const Finding*> violations_ = story_lines::violations_by_weight(result_);
};

}  // namespace

Story tell_story(const Loaded& loaded, const RunResult& result, const RunLog& log) {
  const VocabularyScope names(vocabulary_of(result.machine_names, " "));
  return RunSummary(loaded, result, log).tell();
}

}  // namespace faultline::explain
