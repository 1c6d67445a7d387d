#include "check/judge/progress.hpp"

#include <algorithm>
#include <utility>

#include "check/clients/availability.hpp"
#include "check/clients/request_counts.hpp"
#include "check/goals.hpp"
#include "check/judge/downgrades.hpp"
#include "sim/core/json.hpp"

namespace faultline {
namespace {

std::map<const Type*, ReadClientEvent>& known_client_events() {
  static std::map<const Type*, ReadClientEvent> known;
  return known;
}

std::string text_of_kind(std::uint32_t kind) {
  const Type* type = find_type(kind);
  return type ? std::string(type->name) : "request of one kind";
}

/// Is something overdue, and excused only because the algorithm has stated no delay bound, or because it might have
/// been lucky in a run that is even longer than this extended one?
bool has_no_excuse_in_run(const Finding& f, const RunFacts& run) {
  if (f.verdict != Verdict::Inconclusive || !f.violation) return false;
  if (f.reason == Reason::TooShort) return run.extension > Duration{};
  return f.broken_assumptions == Needs::Synchrony && !run.bound;
}

}  // namespace

void know_client_event(const Type& type, ReadClientEvent read) { known_client_events()[&type] = read; }

ClientEvent client_event_of(const Observation& o) {
  const auto known = known_client_events().find(o.type);
  return known == known_client_events().end() ? ClientEvent{} : known->second(o);
}

bool is_undisturbed(const RunFacts& run) {
  return run.last_disturbance == Time{} && faulty(run) == 0 && run.fair && run.lossless && run.all_arrived &&
         run.clocks_true && run.disks_honest;
}

ServiceProgress::ServiceProgress(const PortInfo& port, std::uint32_t processes, std::uint32_t members)
    : port_(port),
      members_(members),
      has_liveness_(std::ranges::contains(port.properties, PropertyKind::Liveness, &Property::kind)),
      clients_(processes) {
  const auto& known = known_client_events();
  for (const auto types : {port.requests, port.answers.empty() ? port.indications : port.answers})
    events_.insert(events_.end(), types.begin(), types.end());
  has_responses_ = port.usage == Usage::Sequential ||
                   std::ranges::any_of(port.indications, [&](const Type* type) { return known.contains(type); });
}

void ServiceProgress::see(const Observation& o) {
  if (!std::ranges::contains(events_, o.type)) return;  // a report of the algorithm, or an event of another port
  const ClientEvent event = client_event_of(o);
  if (event.role == ClientEvent::Role::Local && members_ > 1) return;
  if (o.request) ask(o, event);
  else answer(o, event);
}

void ServiceProgress::crash(ProcessId p) { clients_[index(p)].waits = false; }

void ServiceProgress::ask(const Observation& o, const ClientEvent& event) {
  Client& client = clients_[index(o.process)];
  if (has_responses_) {
    using Scope = OperationStream::Scope;
    ClientAttempt& request = client.last;
    const std::uint32_t type = event.command != 0 ? event.command : o.type->id;
    if (!client.first) request.client = log_.add_stream(Scope::Client, name(o.process));
    request.kind = log_.stream_for(kinds_, type, Scope::Kind, [&] { return text_of_kind(type); });
    request.is_conclusive = event.role != ClientEvent::Role::Lookup || (event.key && keys_.contains(*event.key));
    request.part = whole_service;
    if (event.key && request.is_conclusive)
      request.part = log_.stream_for(parts_[request.kind], *event.key, Scope::Part, [&] {
        return log_.streams()[request.kind].name + " with the key " + json::encode(*event.key);
      });
    request.invoked = o.at;
    request.record = o.record;
  }
  if (!client.first) client.first = o.record;
  client.waits = true;
  if (client.served_after != served_) client.unserved.clear();
  client.served_after = served_;
  // A liveness property knows better which requests need no indication, such as those to a crashed process.
  const bool needs_indication = !has_liveness_ || event.role == ClientEvent::Role::Demand;
  if (needs_indication && client.unserved.size() < many_failures) client.unserved.emplace_back(o.at, o.record);
  ++requests_;
  last_request_ = o.at;
}

void ServiceProgress::answer(const Observation& o, const ClientEvent& event) {
  if (event.key) keys_.insert(*event.key);
  Client& client = clients_[index(o.process)];
  const bool has_waited = std::exchange(client.waits, false);
  if (event.role == ClientEvent::Role::Empty) return;
  const bool is_refusal = event.role == ClientEvent::Role::Refusal;
  if (is_refusal) ++refusals_;
  else {
    ++served_;
    last_served_ = o.at;
    last_record_ = o.record;
  }
  // Requests of other ports may overlap, so an answer may come although the last one has been answered.
  if (!has_responses_ || !client.first || (!has_waited && port_.usage == Usage::Sequential)) return;
  ClientAttempt ended = client.last;
  ended.outcome = is_refusal ? ClientAttempt::Outcome::Failed : ClientAttempt::Outcome::Succeeded;
  ended.ended = o.at;
  log_.add(std::move(ended));
  log_.compact();
}

std::optional<ServiceProgress::Lack> ServiceProgress::find_stall(const RunFacts& run) const {
  const bool is_sequential = port_.usage == Usage::Sequential;
  if (refusals_ == 0 && !(is_sequential && std::ranges::any_of(clients_, &Client::waits))) return {};
  OperationLog log = log_;
  AvailabilityTerms terms{.healed = run.last_disturbance,
                          .has_lasting_fault = faulty_among(run, members_) > 0 || !run.fair,
                          .is_lossless = run.lossless_since_disturbance,
                          .needs_every_kind = is_undisturbed(run),
                          .bound = response_bound(run),
                          .load_ends = std::max(run.end - run.extension, last_request_)};
  for (std::uint32_t p = 0; p < clients_.size(); ++p) {
    if (!clients_[p].first) continue;
    ClientAttempt pending = clients_[p].last;
    if (!run.fair || !is_correct(run, ProcessId{p})) terms.excused.insert(pending.client);
    pending.ended = run.quiescent ? Time::max() : run.end;
    if (is_sequential && clients_[p].waits && is_correct(run, ProcessId{p})) log.add(std::move(pending));
  }
  const std::vector<ClientStall> stalls = find_stalls(log, terms);
  if (stalls.empty()) return {};
  const ClientStall& stall = stalls.front();
  return Lack{stall.text, stall.attempts.front()->record,
              !std::ranges::all_of(stall.attempts, &ClientAttempt::has_failed)};
}

/// Where requests have no responses, one has failed if no process indicates anything after it. Such ports may drop
/// requests, so it takes many, unless more has failed than the service tolerates.
std::optional<ServiceProgress::Lack> ServiceProgress::find_silence(const RunFacts& run) const {
  if (port_.usage == Usage::Sequential) return {};
  OperationLog log;
  for (std::uint32_t p = 0; p < clients_.size(); ++p) {
    if (clients_[p].served_after != served_ || !is_correct(run, ProcessId{p})) continue;
    for (const auto& [at, record] : clients_[p].unserved)
      if (run.quiescent || run.end - at >= response_bound(run))
        log.add({.outcome = ClientAttempt::Outcome::Failed, .invoked = at, .ended = at, .record = record});
  }
  const bool is_hopeless = !run.fair || faulty_among(run, members_) > run.tolerated;
  const std::vector<ClientStall> stalls = find_stalls(
      log,
      {.needs_every_kind = is_hopeless && has_liveness_, .least_failures = is_hopeless ? few_failures : many_failures});
  if (stalls.empty()) return {};
  return Lack{"nothing was served after " + text_of(last_served_) + ", although clients kept sending requests until " +
                  text_of(last_request_),
              stalls.front().attempts.front()->record, true};
}

/// Properties demand nothing of processes that are down, and do not miss data that nobody reads. So a run in which
/// nobody is left to notice an outage would be ok.
std::optional<ServiceProgress::Lack> ServiceProgress::never_seen_again(const RunFacts& run) const {
  if (served_ == 0 || last_served_ > run.last_disturbance) return {};
  bool has_client = false, has_lost_client = false, have_all_crashed = true;
  for (std::uint32_t p = 0; p < clients_.size(); ++p) {
    if (clients_[p].first) (is_correct(run, ProcessId{p}) ? has_client : has_lost_client) = true;
    if (p < members_) have_all_crashed = have_all_crashed && !was_always_up(run, ProcessId{p});
  }
  const auto lack = [&](const std::string& why) {
    return Lack{why + ", and nothing was served after " + text_of(last_served_), last_record_};
  };
  const std::size_t faulty_members = faulty_among(run, members_);
  if (faulty_members == members_) return lack("no process of the service is correct at the end");
  if (requests_ == 0) return {};
  if (port_.usage == Usage::Sequential && has_lost_client) {
    if (faulty_members > run.tolerated) return lack("more processes are faulty than the service tolerates");
    const bool was_busy = run.last_disturbance - std::max(last_request_, last_served_) < patience(run);
    if (!has_client && was_busy) return lack("no client is left at the end");
  }
  if (have_all_crashed && !run.disks_honest) return lack("all processes have crashed, disks may have lost their data");
  return {};
}

std::optional<ServiceProgress::Lack> ServiceProgress::find_lack(const RunFacts& run) const {
  if (port_.indications.empty()) return {};
  const std::string vacuous = why_vacuous(RequestCounts{requests_, served_, refusals_});
  for (std::uint32_t p = 0; !vacuous.empty() && p < clients_.size(); ++p)
    if (clients_[p].first && is_correct(run, ProcessId{p})) return Lack{vacuous, *clients_[p].first, refusals_ == 0};
  if (auto lack = find_stall(run)) return lack;
  if (auto lack = find_silence(run)) return lack;
  return never_seen_again(run);
}

void ServiceProgress::judge(std::vector<Finding>& findings, const RunFacts& run) const {
  if (const auto lack = find_lack_among(findings, run))
    apply_downgrades(DowngradeStage::Service, findings, {.lack = &*lack});
}

std::optional<LackOfProgress> ServiceProgress::find_lack_among(std::vector<Finding>& findings,
                                                               const RunFacts& run) const {
  const auto inner = std::ranges::find_if(findings, [](const Finding& f) { return !f.module.empty(); });
  if (std::any_of(findings.begin(), inner, [](const Finding& f) { return f.reason == Reason::NoProgress; })) return {};
  const auto overdue =
      std::find_if(findings.begin(), inner, [&](const Finding& f) { return has_no_excuse_in_run(f, run); });
  if (served_ == 0 && overdue != inner)
    return LackOfProgress{&*overdue, overdue->violation->sentence() + ", and nothing was ever served", overdue->record,
                          overdue->needs_time};
  auto lack = find_lack(run);
  if (!lack) return {};
  auto finding = std::find_if(findings.begin(), inner, [&](const Finding& f) {
    return f.port == port_.name && f.kind == PropertyKind::Liveness;
  });
  if (finding == inner) {
    finding = findings.insert(inner, {.port = std::string(port_.name),
                                      .label = std::string(progress_property.label),
                                      .check = std::string(progress_property.check),
                                      .kind = progress_property.kind});
  } else if (finding->verdict != Verdict::Ok && finding->reason != Reason::NotExercised) {
    return {};
  }
  return LackOfProgress{&*finding, std::move(lack->text), lack->record, lack->may_end && run.extension == Duration{}};
}

}  // namespace faultline
