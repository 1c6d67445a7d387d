// The checker of ANSWERS. There is no algorithm here.
#include "nodes/answers.hpp"

#include <algorithm>
#include <set>

#include "check/clients/request_counts.hpp"
#include "check/goals.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {
namespace {

/// A client checks on its request once a second (MaelstromNode::tick). A younger one has not failed yet.
constexpr Duration time_to_ignore = std::chrono::seconds(1);
constexpr Duration least_node_deadline = static_cast<int>(few_failures) * time_to_ignore;

/// The missing response makes judged_run() extend the run, so that a node that is only late violates nothing.
void tally_node_stall(Tally& tally, const ClientStall& stall, Reason reason, const Violation& violation) {
  const ClientAttempt& first = *stall.attempts.front();
  if (!stall.overdue || reason == Reason::Blocked)
    return tally.open("ANSWERS", reason, [&] { return violation.sentence(); });
  tally.judged("ANSWERS");
  tally.missing("ANSWERS", first.invoked);
  tally.broken("ANSWERS", first.record, [&] { return violation; });
}

}  // namespace

bool has_any_crash(const RunFacts& run) { return std::ranges::contains(run.correct, false) || !run.crashes_final; }

void ProgramAnswers::see(const Observation& o) {
  nodes_.see(o);
  if (const auto* asked = o.as<NodeReport::Asked>()) {
    open_[{o.process, asked->request}] = requests_.size();
    requests_.push_back({o.process, asked->type, asked->purpose, asked->keys, o.at, o.record});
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
  RequestCounts work;  // a crash excuses each single request, but a node that never served one has shown nothing
  for (const Request& r : requests_) {
    if (r.outcome == Outcome::Served) tally.judged("ANSWERS");
    if (r.purpose != Purpose::Work) continue;
    work.served += r.outcome == Outcome::Served;
    work.requests +=
        operation_of(r, run) || !was_always_up(run, r.process) || !was_always_up(run, nodes_.of(r.process));
  }
  if (requests_.empty() || has_ended_) return;  // RUNS says why it does not answer
  judge_greetings(tally, run);
  judge_service(tally, run);
  if (run.lossless_since_disturbance) judge_responses(tally, run);
  if (std::string why = why_vacuous(work); !why.empty()) tally.open("ANSWERS", Reason::NoProgress, [&] { return why; });
}

/// Nothing if the request says nothing about availability.
std::optional<ClientAttempt> ProgramAnswers::operation_of(const Request& r, const RunFacts& run) const {
  using enum ClientAttempt::Outcome;
  if (r.purpose == Purpose::Greeting || (!r.outcome && run.end - r.asked < time_to_ignore)) return {};
  if (r.outcome != Outcome::Served && !nodes_.are_both_correct(run, r.process)) return {};
  const Time ended = r.outcome ? r.ended : run.end;
  return ClientAttempt{.outcome = r.outcome == Outcome::Served    ? Succeeded
                                  : r.outcome == Outcome::Refused ? Failed
                                                                  : TimedOut,
                       .is_conclusive = r.outcome == Outcome::Refused || !is_too_short_a_wait(run, ended - r.asked),
                       .invoked = r.asked,
                       .ended = ended,
                       .record = r.record};
}

void ProgramAnswers::judge_greetings(Tally& tally, const RunFacts& run) const {
  Goals goals(tally, run, "ANSWERS");
  bool is_one_missing = false;
  for (const Request& r : requests_) {
    if (r.purpose != Purpose::Greeting || r.outcome || !was_always_up(run, r.process)) continue;
    is_one_missing = true;
    goals.add(r.asked, false, r.record,
              [&] { return Violation{"no-greeting", "the program on {} never responded to {}", {r.process, r.type}}; });
  }
  if (is_one_missing) goals.close("");
}

/// Some node must serve each type of request. Probes are kinds of their own, because they may be easier.
void ProgramAnswers::judge_service(Tally& tally, const RunFacts& run) const {
  using Scope = OperationStream::Scope;
  OperationLog log;
  std::vector<const Request*> origins;
  std::map<std::string, StreamId> kinds, probes, keys;
  std::map<ProcessId, StreamId> clients;
  std::set<std::string> served;
  const bool is_promised = run.lossless_since_disturbance && run.fair && !has_any_crash(run);
  for (const Request& r : requests_) {
    auto o = operation_of(r, run);
    if (!o) continue;
    o->kind = log.stream_for(r.purpose == Purpose::Probe ? probes : kinds, r.type, Scope::Kind, [&] { return r.type; });
    if (is_promised && r.purpose == Purpose::Work) {
      o->client = log.stream_for(clients, r.process, Scope::Client, [&] { return name(r.process); });
      for (const std::string& key : r.keys)
        o->more_parts.push_back(
            log.stream_for(keys, key, Scope::Part, [&] { return r.type + " with the key " + key; }));
    }
    if (o->has_succeeded() && r.purpose == Purpose::Work) {
      served.insert(r.type);
      o->part = log.stream_for(probes, r.type, Scope::Kind, [&] { return r.type; });
    }
    // A node may drop a request while it has no leader. So the wait counts only for a type that it has always ignored.
    const bool may_drop =
        r.purpose == Purpose::Probe || served.contains(r.type) || r.asked < first_served_.value_or(Time::max());
    if (o->outcome == ClientAttempt::Outcome::TimedOut && may_drop) {
      o->outcome = ClientAttempt::Outcome::Failed;
      o->ended = o->invoked;
    }
    log.add(*std::move(o));
    origins.push_back(&r);
  }
  const AvailabilityTerms terms{
      .healed = run.last_disturbance,
      .is_lossless = run.lossless_since_disturbance,
      .needs_every_kind = true,
      .bound = response_bound(run),
      .deadline = is_promised ? std::max(response_bound(run), least_node_deadline) : Duration{}};
  for (const ClientStall& stall : find_stalls(log, terms)) {
    const Request& first = *origins[stall.attempts.front()->number];
    if (first.purpose == Purpose::Probe && !stall.overdue) continue;
    if (log.streams()[stall.stream].scope != Scope::Kind)
      tally.open("ANSWERS", Reason::NoProgress, [&] { return stall.text; });
    else
      tally_node_stall(tally, stall, Reason::NoProgress,
                       {"unserved",
                        "{} rejected or ignored a {} at {}, and no process has served one since; {} have failed",
                        {nodes_.of(first.process), first.type, first.asked, std::to_string(stall.attempts.size())}});
  }
}

/// Each node must respond to each type of request, if only with an error. Only a client with probes keeps asking until
/// a hang is certain.
void ProgramAnswers::judge_responses(Tally& tally, const RunFacts& run) const {
  OperationLog log;
  std::vector<const Request*> origins;
  std::map<std::pair<ProcessId, std::string>, StreamId> kinds;
  for (const Request& r : requests_) {
    auto o = operation_of(r, run);
    if (!o || r.asked < run.last_disturbance) continue;
    if (r.outcome == Outcome::Refused) o->outcome = ClientAttempt::Outcome::Succeeded;
    o->kind = log.stream_for(kinds, {r.process, r.type}, OperationStream::Scope::Kind, [&] { return r.type; });
    log.add(*std::move(o));
    origins.push_back(&r);
  }
  const AvailabilityTerms terms{.needs_every_kind = has_probes_,
                                .deadline = has_probes_ ? least_node_deadline : Duration{},
                                .excused = {whole_service}};
  for (const ClientStall& stall : find_stalls(log, terms)) {
    const Request& first = *origins[stall.attempts.front()->number];
    const bool may_come = !first.outcome && run.extension == Duration{};
    tally_node_stall(tally, stall,
                     !run.services_correct ? Reason::Blocked
                     : may_come            ? Reason::TooShort
                                           : Reason::NoProgress,
                     {"hangs",
                      run.services_correct ? "{} got no response to its {} invoked at {}, nor to a later one"
                                           : "{} got no response to its {} invoked at {}, but the services are down",
                      {first.process, first.type, first.asked}});
  }
}

}  // namespace faultline
