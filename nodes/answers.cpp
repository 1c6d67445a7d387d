// The checker of ANSWERS. There is no algorithm here.
#include "nodes/answers.hpp"

#include <algorithm>
#include <set>

#include "check/goals.hpp"

namespace faultline {
namespace {

constexpr std::size_t failures_that_violate = 3;
constexpr const char* slow_network = "; but clients waited for less than ten message delays";

/// Can no fault explain that a request of this time has failed?
bool is_after_faults(const RunFacts& run, Time asked) {
  return run.lossless_since_disturbance && asked >= run.last_disturbance;
}

}  // namespace

bool has_any_crash(const RunFacts& run) { return std::ranges::count(run.correct, false) > 0 || !run.crashes_final; }

void ProgramAnswers::see(const Observation& o) {
  nodes_.see(o);
  if (const auto* asked = o.as<NodeReport::Asked>()) {
    open_[{o.process, asked->request}] = requests_.size();
    requests_.push_back({o.process, asked->type, asked->purpose, o.at, o.record});
    has_probes_ = has_probes_ || asked->purpose == Purpose::Probe;
  } else if (const auto* answered = o.as<NodeReport::Answered>()) {
    const auto place = open_.extract({o.process, answered->request});
    if (!place) return;
    Request& r = requests_[place.mapped()];
    r.outcome = answered->outcome;
    r.ended = o.at;
    if (!first_served_ && r.outcome == Outcome::Served && r.purpose != Purpose::Greeting) first_served_ = o.at;
  } else if (o.as<NodeReport::Ended>()) has_ended_ = true;
}

void ProgramAnswers::judge(Tally& tally, const RunFacts& run) const {
  if (requests_.empty()) return;
  std::set<std::pair<std::string, Purpose>> kinds;
  for (const Request& r : requests_) {
    if (r.outcome == Outcome::Served) tally.judged("ANSWERS");
    if (r.purpose != Purpose::Greeting) kinds.emplace(r.type, r.purpose);
  }
  if (has_ended_) return;  // RUNS says why it does not answer
  judge_greetings(tally, run);
  for (const auto& [type, purpose] : kinds) judge_type(tally, run, type, purpose);
  for (std::uint32_t p = 0; has_probes_ && p < run.correct.size(); ++p)
    if (nodes_.are_both_correct(run, ProcessId{p})) judge_process(tally, run, ProcessId{p});
  judge_nothing_served(tally, run);
}

/// A crash excuses each single request. But a program that has never served one has shown nothing.
void ProgramAnswers::judge_nothing_served(Tally& tally, const RunFacts& run) const {
  bool has_failed = false;
  for (const Request& r : requests_) {
    if (r.purpose != Purpose::Work) continue;
    if (r.outcome == Outcome::Served) return;
    has_failed = has_failed || r.outcome || is_ignored(r, run) || !was_always_up(run, r.process) ||
                 !was_always_up(run, nodes_.of(r.process));
  }
  if (has_failed)
    tally.open("ANSWERS", Reason::NoProgress, [] { return "no request of the workload was ever served"; });
}

bool ProgramAnswers::is_ignored(const Request& r, const RunFacts& run) {
  return r.outcome ? r.outcome == Outcome::TimedOut : run.end - r.asked >= std::chrono::seconds(1);
}

bool ProgramAnswers::are_proof(const Requests& failed, const RunFacts& run) {
  const auto counts = [&](const Request* r) {
    return r->outcome == Outcome::Refused || !is_too_short_a_wait(run, (r->outcome ? r->ended : run.end) - r->asked);
  };
  return static_cast<std::size_t>(std::ranges::count_if(failed, counts)) >= failures_that_violate;
}

void ProgramAnswers::judge_greetings(Tally& tally, const RunFacts& run) const {
  Goals goals(tally, run, "ANSWERS");
  bool is_one_missing = false;
  for (const Request& r : requests_) {
    if (r.purpose != Purpose::Greeting || r.outcome || !was_always_up(run, r.process)) continue;
    is_one_missing = true;
    goals.add(r.asked, false, r.record,
              [&] { return Violation{"no-greeting", "the program of {} never answered {}", {r.process, r.type}}; });
  }
  if (is_one_missing) goals.close("");
}

/// Looks at the requests of one type that came after the last one that any process has served. A probe counts only for
/// other probes, because it may be easier than the requests of the workload.
void ProgramAnswers::judge_type(Tally& tally, const RunFacts& run, const std::string& type, Purpose purpose) const {
  std::optional<Time> served;
  for (const Request& r : requests_)
    if (r.type == type && r.outcome == Outcome::Served && (r.purpose == purpose || purpose == Purpose::Probe))
      served = std::max(served.value_or(r.ended), r.ended);
  Requests failed, unexcused;
  for (const Request& r : requests_) {
    if (r.type != type || r.purpose != purpose || (served && r.asked <= *served)) continue;
    if (!nodes_.are_both_correct(run, r.process) || (r.outcome != Outcome::Refused && !is_ignored(r, run))) continue;
    failed.push_back(&r);
    if (is_after_faults(run, r.asked) && run.fair && !has_any_crash(run)) unexcused.push_back(&r);
  }
  if (failed.empty()) return;
  const Requests& shown = unexcused.empty() ? failed : unexcused;
  const Request &first = *shown.front(), &last = *shown.back();
  Violation unserved{"unserved",
                     "{} refused or ignored a {} at {}, and no process has served one since; {} have failed",
                     {nodes_.of(first.process), type, first.asked, std::to_string(shown.size())}};
  // A program may drop requests while it starts, for example until it has a leader. Later, its silence counts too.
  const bool is_silent = !served && first_served_ && *first_served_ <= first.asked && is_ignored(last, run);
  const Time until = !is_silent ? last.asked : last.outcome ? last.ended : run.end;
  const Duration length = unexcused.size() < failures_that_violate ? Duration{} : until - first.asked;
  if (length >= std::max<Duration>(patience(run), std::chrono::seconds(3))) {
    if (!are_proof(unexcused, run))
      return tally.open("ANSWERS", Reason::NoProgress, [&] { return unserved.sentence() + slow_network; });
    tally.judged("ANSWERS");
    tally.missing("ANSWERS", first.asked);
    tally.broken("ANSWERS", first.record, [&] { return unserved; });
  } else if (purpose == Purpose::Work && (!served || (length > Duration{} && length >= grace(run))))
    tally.open("ANSWERS", Reason::NoProgress, [&] { return unserved.sentence(); });
}

/// A program hangs if three requests have no answer on a network without losses, and no answer of their types has come
/// since. Only a client with probes goes on asking until this is clear.
void ProgramAnswers::judge_process(Tally& tally, const RunFacts& run, ProcessId p) const {
  std::map<std::string, Time> answered;  // by type: the last time
  for (const Request& r : requests_)
    if (r.process == p && r.outcome && r.outcome != Outcome::TimedOut)
      answered[r.type] = std::max(answered[r.type], r.ended);
  Requests ignored;
  for (const Request& r : requests_)
    if (r.process == p && r.purpose != Purpose::Greeting && is_after_faults(run, r.asked) && is_ignored(r, run) &&
        (!answered.contains(r.type) || answered[r.type] <= r.asked))
      ignored.push_back(&r);
  if (ignored.empty()) return;
  const Request& first = *ignored.front();
  Violation hangs{"hangs", "{} got no answer to its {} of {}, nor to a later one", {p, first.type, first.asked}};
  if (!run.services_correct)
    return tally.open("ANSWERS", Reason::Blocked, [&] { return hangs.sentence() + ", but the services are down"; });
  tally.judged("ANSWERS");
  tally.missing("ANSWERS", first.asked);
  if (are_proof(ignored, run)) return tally.broken("ANSWERS", first.record, [&] { return hangs; });
  tally.open("ANSWERS", first.outcome ? Reason::NoProgress : Reason::TooShort, [&] { return hangs.sentence(); });
}

}  // namespace faultline
