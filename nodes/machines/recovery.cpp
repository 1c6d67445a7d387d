#include "nodes/machines/recovery.hpp"

#include <algorithm>

#include "check/excuses.hpp"
#include "check/history/history_verdict.hpp"
#include "check/machine_history.hpp"
#include "sim/core/json.hpp"

namespace faultline {
namespace {

class RecoveryJudge {
 public:
  RecoveryJudge(const ClientHistory& clients, const MachineHistory& machines, const RecoveryRules& rules, Tally& tally)
      : operations_(clients.history->operations),
        places_(machines.places),
        model_(*clients.model),
        rules_(rules),
        tally_(tally) {
    for (std::size_t i = 0; i < operations_.size(); ++i)
      if (begin(i) >= rules.calm) attempts_.push_back(i);
    const auto tries_to_write = [&](std::size_t i) { return is_write(operations_[i], model_) && !may_be_refusal(i); };
    needs_write_ = std::ranges::any_of(attempts_, tries_to_write);
    if (needs_write_) std::erase_if(attempts_, [&](std::size_t i) { return !tries_to_write(i); });
    for (const std::size_t i : attempts_)
      if (has_returned(i)) served_ = std::min(served_, end(i));
  }

  void judge() {
    const bool had_fault = rules_.calm > Time{};
    const bool has_limit = had_fault && rules_.lasting.empty() && rules_.limit > Duration{};
    if (const auto late = has_limit ? find_late_attempt() : std::nullopt) return blame(*late);
    if (had_fault && served_ == Time::max())
      return leave_open(Reason::NoProgress, why_never_served() + rules_.usual_error);
    if (const std::string silence = silence_at_end(); !silence.empty()) return leave_open(Reason::NoProgress, silence);
    if (!rules_.lasting.empty()) return leave_open(Reason::NotExercised, rules_.lasting + " at the end of the run");
    if (!had_fault) return leave_open(Reason::NotExercised, "the run had no fault");
    if (has_limit && served_ - rules_.calm > rules_.limit)
      return leave_open(Reason::Undecided, "the first " + noun() + " after " + last_fault() + " succeeded only at " +
                                               words(served_) + ", but the clients had not tried all the time");
    tally_.judged(check);
  }

 private:
  static constexpr std::string_view check = "RECOVERS";

  Time begin(std::size_t i) const { return operations_[i].invoked.at; }
  Time end(std::size_t i) const { return std::min(places_[i].ended_at, rules_.end); }
  bool has_returned(std::size_t i) const { return operations_[i].outcome == history::Outcome::Returned; }
  /// Many clients tell a cas that did not match as "fail".
  bool may_be_refusal(std::size_t i) const {
    const history::Operation& o = operations_[i];
    return was_refused(o, model_) ||
           (o.outcome == history::Outcome::Failed && model_.find(o.function)->returns == history::Returns::Success);
  }
  static std::string words(Time at) { return json::to_text(at.time_since_epoch()); }
  std::string noun() const { return needs_write_ ? "write" : "operation"; }
  std::string last_fault() const { return "the last fault at " + words(rules_.calm); }

  /// The attempt that shows that clients have tried in vain for longer than the limit. Times in which they were idle
  /// prove nothing, so the count begins again after a pause of half the limit.
  std::optional<std::size_t> find_late_attempt() const {
    Time first{}, busy_until = Time::min();
    for (const std::size_t i : attempts_) {
      if (begin(i) >= served_) break;
      if (may_be_refusal(i)) continue;
      if (busy_until < begin(i) - rules_.limit / 2) first = begin(i);
      busy_until = std::max(busy_until, end(i));
      const bool has_failed = !has_returned(i) && places_[i].ended && end(i) <= served_;
      if (has_failed && begin(i) - first >= rules_.limit) return i;
      if (std::min(end(i), served_) - begin(i) > rules_.limit) return i;
    }
    return {};
  }

  void blame(std::size_t late) {
    const JudgedPosition position(places_[late].ended);
    const std::string first = served_ == Time::max() ? "none did before the end" : "the first did at " + words(served_);
    tally_.judged(check);
    tally_.broken(check, places_[late].ended.value_or(places_[late].invoked), [&] {
      return Violation{"not-recovered",
                       "no {} succeeded within {} after the last fault at {}, although clients went on trying; {}",
                       {noun(), json::to_text(rules_.limit), rules_.calm, first + rules_.usual_error}};
    });
  }

  std::string why_never_served() const {
    if (attempts_.empty()) return "no client made a request after " + last_fault();
    const std::string why = "no " + noun() + " succeeded after " + last_fault();
    if (!rules_.lasting.empty()) return why + ", and " + rules_.lasting + " at the end";
    if (rules_.limit == Duration{}) return why + R"(; "recovers_within" would make that a violation)";
    return why + ", but the clients had not tried for " + json::to_text(rules_.limit);
  }

  /// A system may also stop to serve later, or without a fault. Empty unless that has lasted for a fifth of the run.
  std::string silence_at_end() const {
    Time last_success{}, from = Time::max(), to{};
    for (std::size_t i = 0; i < operations_.size(); ++i)
      if (has_returned(i)) last_success = std::max(last_success, end(i));
    for (std::size_t i = 0; i < operations_.size(); ++i) {
      if (has_returned(i) || may_be_refusal(i) || begin(i) < last_success) continue;
      from = std::min(from, begin(i));
      to = std::max(to, end(i));
    }
    if (to <= from || to - from < rules_.end.time_since_epoch() / 5) return "";
    return "no operation succeeded from " + words(from) + " on, although clients tried until " + words(to);
  }

  void leave_open(Reason reason, const std::string& why) {
    tally_.open(check, reason, [&] { return why; });
  }

  const std::vector<history::Operation>& operations_;
  const std::vector<MachineHistory::Place>& places_;
  const history::Model& model_;
  const RecoveryRules& rules_;
  Tally& tally_;
  std::vector<std::size_t> attempts_;  // since the last fault; only the writes, if there are any
  bool needs_write_ = false;
  Time served_ = Time::max();  // when the first of them succeeded
};

}  // namespace

void judge_recovery(const ClientHistory& clients, const MachineHistory& machines, const RecoveryRules& rules,
                    Tally& tally) {
  RecoveryJudge(clients, machines, rules, tally).judge();
}

}  // namespace faultline
