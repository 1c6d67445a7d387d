#include "explain/timeline/followed_values.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "explain/timeline/failing_line.hpp"
#include "explain/timeline/outline_limits.hpp"
#include "sim/fault/call_pattern.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline::explain {
namespace {

/// Only the ratios matter. They were chosen on a double charge, a lost job and an expired lock of examples/shop.
namespace relevance {
constexpr double hit = 100;           // a fault hit the call
constexpr double origin = 50;         // the first request with an id
constexpr double id = 3;              // in a request or log line
constexpr double id_in_response = 2;  // often just one element of a list
constexpr double word = 3;            // the most for all other words of the failing line
// The victim's last three calls before a fault, such as a lock, a read and a write, and its next call. Calls of the
// same kinds get the same while the fault lasts.
constexpr std::array near_fault{1.6, 2.0, 2.0, 1.2};
constexpr double retry = 2;         // the same request with an id is sent more than once
constexpr double evidence = 1.5;    // one of the last calls of the machine that failed
constexpr double error = 1;         // a relevant call failed
constexpr double without_id = 0.4;  // a factor, if the failing line has an id
constexpr double repeated = 0.4;    // a factor for each selected step of the same kind, unless it has an id
constexpr double least = 1;         // anything below would only fill the room
}  // namespace relevance

struct ScoredStep {
  FollowedStep step;
  Terms terms, terms_of_response;
  std::string kind;  // its callee, and its text without ids
  double score = 0, nearness = 0;
  Time released = Time::max();  // of a request that a fault held
  bool has_id = false, is_evidence = false;
};

bool share_a_term(const Terms& few, const Terms& many) {
  return std::ranges::any_of(few, [&](const std::string& term) { return many.contains(term); });
}

class ValueFollower {
 public:
  ValueFollower(const Run& run, FailingLine line) : run_(run), line_(std::move(line)) {}

  std::optional<FollowedValues> follow(std::size_t room) {
    for (const auto& [line, _] : run_.faults)
      if (const auto hit = find_hit_call(run_, line)) hits_.emplace(line, *hit);
    collect_steps();
    find_ids();
    find_other_ids();
    ignore_constants();
    mark_evidence();
    const auto is_quoted_call = [&](const ScoredStep& s) {
      return s.step.call && s.step.process == line_.process && share_a_term(wanted_, s.terms);
    };
    const auto is_hit = [](const ScoredStep& s) { return s.step.fate.has_value(); };
    if (ids_.empty() && std::ranges::none_of(steps_, is_hit) && std::ranges::none_of(steps_, is_quoted_call)) return {};
    for (const auto& [line, span] : find_fault_spans(run_.faults, run_.log)) mark_calls_near(line, span);
    mark_retries();
    score_steps();
    return FollowedValues{{ids_.begin(), ids_.end()}, select(room), end_};
  }

 private:
  std::vector<FollowedStep> calls_and_lines() const {
    std::vector<FollowedStep> all;
    for (const RunLog::Call& call : run_.log.calls) {
      if (call.sent > end_) break;
      FollowedStep& step = all.emplace_back(FollowedStep{&call, call.event, call.sent, call.caller, call.request});
      if (call.returned <= end_) step.response = call.response;
      for (const auto& [_, hit] : hits_)
        if (hit.call == &call) step.fate = hit.fate;
    }
    for (std::size_t event = 0; event < run_.log.events.size() && run_.log.events[event].at <= end_; ++event) {
      const RunLog::Event& e = run_.log.events[event];
      const std::string text = program_line_at(run_.log, event);
      const bool is_failing_line = e.process == line_.process && line_.text.contains(text);
      if (!text.empty() && !is_failing_line) all.push_back({nullptr, event, e.at, e.process, text});
    }
    std::ranges::stable_sort(all, {}, &FollowedStep::at);
    return all;
  }

  /// A frequent step joins an identical one among the latest steps of its machine, as in a polling loop.
  void collect_steps() {
    constexpr std::size_t most_told_singly = 3, longest_loop = 4;
    const auto identity = [](const FollowedStep& s) {
      return std::tuple(s.process, s.call ? s.call->callee : nobody, s.text, s.response);
    };
    const std::vector<FollowedStep> all = calls_and_lines();
    std::map<decltype(identity(all.front())), std::size_t> counts;
    for (const FollowedStep& step : all) ++counts[identity(step)];
    std::map<ProcessId, std::vector<std::size_t>> latest;
    for (const FollowedStep& step : all) {
      std::vector<std::size_t>& own = latest[step.process];
      const auto same = std::ranges::find(own, identity(step), [&](std::size_t i) { return identity(steps_[i].step); });
      if (same != own.end() && !step.fate && counts[identity(step)] > most_told_singly) {
        ++steps_[*same].step.times;
        continue;
      }
      if (own.size() == longest_loop) own.erase(own.begin());
      if (step.fate) own.clear();
      else own.push_back(steps_.size());
      steps_.push_back(
          {step, terms_of(step.text), terms_of(step.response),
           step.call ? run_.name(step.call->callee) + ' ' + step.call->pattern : pattern_of_call(step.text)});
    }
  }

  /// An id has a digit, and either a client's request introduces it, or it is long and several services receive it.
  /// Short numbers are mostly counts, as in "charged 3 times", so they are ids only if there is no long one.
  void find_ids() {
    constexpr std::size_t long_id = 3;
    const auto machines = placed_machines(run_.scenario);
    Terms short_ids;
    for (const std::string& term : wanted_) {
      std::set<ProcessId> callees;
      bool is_from_client = false;
      for (const ScoredStep& s : steps_) {
        if (!has_digit(term) || !s.step.call || !s.terms.contains(term)) continue;
        if (callees.empty()) is_from_client = machines.at(index(s.step.process)).group->is_client;
        callees.insert(s.step.call->callee);
      }
      if (term.size() >= long_id && (is_from_client || callees.size() > 1)) ids_.insert(term);
      else if (is_from_client) short_ids.insert(term);
    }
    if (ids_.empty()) ids_ = short_ids;
  }

  /// Other ids take the place of a followed id in requests of the same kind.
  void find_other_ids() {
    std::set<std::string> kinds;
    Terms companions;
    for (const ScoredStep& s : steps_) {
      if (!s.step.call || !share_a_term(ids_, s.terms)) continue;
      kinds.insert(s.kind);
      companions.insert(s.terms.begin(), s.terms.end());
    }
    const auto is_machine = [&](const std::string& term) {
      return std::ranges::contains(run_.result.machine_names.all(), term);
    };
    for (const ScoredStep& s : steps_)
      for (const std::string& term : s.terms)
        if (kinds.contains(s.kind) && has_digit(term) && !companions.contains(term) && !is_machine(term))
          other_ids_.insert(term);
  }

  /// An id can equal a constant, as order 1000 does in "SET lock NX PX 1000". Such a call never has another id, and
  /// it is unrelated if its caller was last busy with another id.
  void ignore_constants() {
    std::set<std::string> varying;
    for (const ScoredStep& s : steps_)
      if (s.kind.contains('*') || share_a_term(s.terms, other_ids_)) varying.insert(s.kind);
    std::map<ProcessId, bool> has_other_id;
    for (ScoredStep& s : steps_) {
      if (!s.step.call) continue;
      if (!varying.contains(s.kind) && has_other_id[s.step.process])
        for (const std::string& id : ids_) s.terms.erase(id);
      const bool has_id = share_a_term(ids_, s.terms) || share_a_term(ids_, s.terms_of_response);
      if (has_id || share_a_term(s.terms, other_ids_) || share_a_term(s.terms_of_response, other_ids_))
        has_other_id[s.step.process] = has_other_id[s.step.call->callee] = !has_id;
    }
  }

  void mark_evidence() {
    constexpr std::size_t most = 3;
    std::set<std::string> kinds;
    for (auto s = steps_.rbegin(); s != steps_.rend() && kinds.size() < most; ++s)
      if (s->step.call && s->step.process == line_.process) s->is_evidence = kinds.insert(s->kind).second;
  }

  /// Marks the calls of a fault's victim around it, and calls of the same kinds that others make in the meantime.
  void mark_calls_near(std::uint64_t line, const FaultSpan& span) {
    const std::vector<std::uint32_t>& targets = run_.faults.at(line).hit;
    const RunLog::Call* const hit = hits_.contains(line) ? hits_.at(line).call : nullptr;
    if (!hit && targets.size() != 1) return;
    const ProcessId victim = hit ? hit->caller : ProcessId{targets.front()};
    std::vector<ScoredStep*> own;  // ends with the first call after the fault, or with null
    ScoredStep* next = nullptr;
    for (ScoredStep& s : steps_) {
      if (!s.step.call || s.step.process != victim || next) continue;
      if (s.step.at <= span.from) own.push_back(&s);
      else next = &s;
    }
    own.push_back(next);
    std::map<std::string, double> kinds;
    for (std::size_t back = 1; back <= std::min(own.size(), relevance::near_fault.size()); ++back) {
      ScoredStep* const s = own[own.size() - back];
      if (!s || s->step.times > 1) continue;
      s->nearness = std::max(s->nearness, relevance::near_fault.at(relevance::near_fault.size() - back));
      kinds[s->kind] = std::max(kinds[s->kind], s->nearness);
    }
    for (ScoredStep& s : steps_) {
      if (hit && s.step.call == hit && s.step.fate == HitCall::Fate::Held) s.released = span.to;
      if (s.step.at >= span.from && s.step.at <= span.to && kinds.contains(s.kind))
        s.nearness = std::max(s.nearness, kinds.at(s.kind));
    }
  }

  /// A retry can cause duplicates far from its fault, such as a job that two workers execute.
  void mark_retries() {
    std::map<std::string_view, ScoredStep*> firsts;
    for (ScoredStep& s : steps_) {
      const bool has_id = share_a_term(ids_, s.terms);
      if (!s.step.call || (!has_id && !s.step.fate && !firsts.contains(s.step.text))) continue;
      const auto [first, is_new] = firsts.emplace(s.step.text, &s);
      if (is_new) continue;
      s.nearness = first->second->nearness = relevance::retry;
      if (has_id) continue;
      s.is_evidence = true;  // without an id, only the first repetition of a hit call counts
      firsts.erase(first);
    }
  }

  /// Inverse document frequency, scaled to lie between 0 and 1.
  std::map<std::string, double> rarities() const {
    std::map<std::string, double> rarity;
    for (const std::string& term : wanted_) {
      if (ids_.contains(term) || term.size() == 1) continue;
      const auto count = std::ranges::count_if(steps_, [&](const ScoredStep& s) { return s.terms.contains(term); });
      rarity[term] = 1 - std::log(static_cast<double>(count + 1)) / std::log(static_cast<double>(steps_.size() + 2));
    }
    return rarity;
  }

  void score_steps() {
    const std::map<std::string, double> rarity = rarities();
    bool has_origin = false;
    for (ScoredStep& s : steps_) {
      const bool is_in_text = share_a_term(ids_, s.terms);
      s.has_id = is_in_text || share_a_term(ids_, s.terms_of_response);
      if (!s.has_id && share_a_term(s.terms, other_ids_)) continue;
      for (const auto& [term, weight] : rarity) s.score += s.terms.contains(term) ? relevance::word * weight : 0;
      s.score = std::min(s.score, relevance::word);
      if (is_in_text) s.score += relevance::id;
      else if (s.has_id) s.score = relevance::id_in_response;
      s.score += s.nearness;
      if (s.score > 0 && s.step.call && (s.step.call->is_error || !s.step.call->returned)) s.score += relevance::error;
      if (!s.has_id && !ids_.empty()) s.score *= relevance::without_id;
      if (s.is_evidence) s.score += relevance::evidence;
      if (is_in_text && s.step.call && !std::exchange(has_origin, true)) s.score += relevance::origin;
      if (s.step.fate) s.score += relevance::hit;
    }
  }

  std::vector<FollowedStep> select(std::size_t room) {
    std::vector<FollowedStep> selected;
    while (selected.size() < room) {
      ScoredStep& best = *std::ranges::max_element(steps_, {}, &ScoredStep::score);
      if (best.score < relevance::least) break;
      best.score = 0;
      selected.push_back(finished(best));
      if (share_a_term(ids_, best.terms)) continue;
      for (ScoredStep& s : steps_) {
        if (s.kind != best.kind || s.step.fate) continue;
        if (best.has_id && s.nearness == 0 && !s.is_evidence) s.score = 0;
        if (s.step.process == best.step.process &&
            pattern_of_call(s.step.response) == pattern_of_call(best.step.response))
          s.score *= relevance::repeated;
      }
    }
    return selected;
  }

  FollowedStep finished(const ScoredStep& s) const {
    FollowedStep step = s.step;
    if (!step.fate) step.response = without_other_ids(step.response);
    if (s.released <= end_) step.at = s.released;
    const bool matters_on_return = s.has_id && !share_a_term(ids_, s.terms);
    if (step.call && step.call->returned && *step.call->returned <= end_ && matters_on_return && step.times == 1) {
      step.at = *step.call->returned;
      step.event = step.call->event_of_response;
    }
    return step;
  }

  /// Each stretch of other ids becomes one "...".
  std::string without_other_ids(std::string_view text) const {
    std::string result;
    std::size_t copied = 0;
    bool was_other = false;
    for (const std::string_view word : words_of_call(text)) {
      const auto at = static_cast<std::size_t>(word.data() - text.data());
      const bool is_other = other_ids_.contains(std::string(word));
      if (!is_other || !was_other) result.append(text.substr(copied, at - copied)).append(is_other ? "..." : word);
      copied = at + word.size();
      was_other = is_other;
    }
    return result.append(text.substr(copied));
  }

  const Run& run_;
  const FailingLine line_;
  const Terms wanted_ = terms_of(line_.text);
  const Time end_ = line_.at;
  std::map<std::uint64_t, HitCall> hits_;  // by line of the plan
  std::vector<ScoredStep> steps_;          // in chronological order
  Terms ids_, other_ids_;
};

}  // namespace

std::optional<FollowedValues> follow_values(const Run& run, std::size_t room) {
  const RunLog& log = run.log;
  const bool is_incomplete = log.scope == RunLog::Scope::Outline &&
                             std::max(log.calls.size(), log.bodies.texts().size()) >= most_texts_in_outline;
  const auto line = log.calls.empty() || is_incomplete ? std::nullopt : find_failing_line(run);
  return line ? ValueFollower(run, *line).follow(room) : std::nullopt;
}

}  // namespace faultline::explain
