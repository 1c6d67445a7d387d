#include "check/progress.hpp"

#include <algorithm>
#include <utility>

#include "check/goals.hpp"
#include "sim/core/json.hpp"

namespace faultline {
namespace {

/// So many failures in a row mean something if a fault lasts, or if nothing was served since the last one.
constexpr std::uint64_t few_failures = 3;
/// So many always mean something.
constexpr std::uint64_t many_failures = 10;

std::map<const Type*, ReadClientEvent>& known_client_events() {
  static std::map<const Type*, ReadClientEvent> known;
  return known;
}

std::string text_of_kind(std::uint32_t kind) {
  const Type* type = find_type(kind);
  return type ? std::string(type->name) : "one kind";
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
      has_liveness_(std::ranges::count(port.properties, PropertyKind::Liveness, &Property::kind) > 0),
      clients_(processes) {
  const auto& known = known_client_events();
  for (const auto types : {port.requests, port.answers.empty() ? port.indications : port.answers})
    events_.insert(events_.end(), types.begin(), types.end());
  can_refuse_ = std::ranges::any_of(port.indications, [&](const Type* type) { return known.contains(type); });
}

void ServiceProgress::see(const Observation& o) {
  if (std::ranges::count(events_, o.type) == 0) return;  // a report of the algorithm, or an event of another port
  const ClientEvent event = client_event_of(o);
  if (event.role == ClientEvent::Role::Local && members_ > 1) return;
  if (o.request) ask(o, event);
  else answer(o, event);
}

void ServiceProgress::crash(ProcessId p) { clients_[index(p)].waits = false; }

void ServiceProgress::ask(const Observation& o, const ClientEvent& event) {
  Client& client = clients_[index(o.process)];
  const bool is_for_nothing = event.role == ClientEvent::Role::Lookup && !(event.key && keys_.contains(*event.key));
  Request request{event.command != 0 ? event.command : o.type->id, 0, o.at, o.record, is_for_nothing};
  if (event.key && !is_for_nothing)
    request.key = asked_keys_.try_emplace(*event.key, static_cast<std::uint32_t>(asked_keys_.size() + 1)).first->second;
  if (!client.first) client.first = request;
  client.last = request;
  client.waits = true;
  if (client.served_after != served_) client.unserved.clear();
  client.served_after = served_;
  // A liveness property knows better which requests need no indication, such as those to a crashed process.
  const bool needs_indication = !has_liveness_ || event.role == ClientEvent::Role::Demand;
  if (needs_indication && client.unserved.size() < many_failures) client.unserved.push_back(request);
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
  const bool ends_request = has_waited || (client.last && port_.usage != Usage::Sequential);
  if (!can_refuse_ || !ends_request || !client.last) return;
  answers_.push_back({o.process, is_refusal, *client.last, o.at, asked_.size()});
  if (!client.last->is_for_nothing) asked_.push_back(client.last->at);
  if (answers_.size() >= most_answers_) drop_old_services();
}

/// A service before the last request ends each Streak to which it belongs, whatever came before it. So an earlier
/// service changes nothing if such services follow for its client, and for its kind and key.
void ServiceProgress::drop_old_services() {
  std::set<ProcessId> clients;
  std::set<std::pair<std::uint32_t, std::uint32_t>> kinds_and_keys;
  std::vector<Answer> kept;
  for (auto a = answers_.rbegin(); a != answers_.rend(); ++a) {
    if (!a->is_refusal && a->at <= last_request_) {
      const bool is_last_of_client = clients.insert(a->client).second;
      const bool is_last_of_key = kinds_and_keys.emplace(a->request.kind, a->request.key).second;
      if (!is_last_of_client && !is_last_of_key) continue;
    }
    kept.push_back(*a);
  }
  answers_.assign(kept.rbegin(), kept.rend());
  most_answers_ = std::max(most_answers_, 2 * answers_.size());
}

std::optional<ServiceProgress::Lack> ServiceProgress::nothing_served(const RunFacts& run) const {
  if (served_ > 0) return {};
  for (std::uint32_t p = 0; p < clients_.size(); ++p) {
    if (!clients_[p].first || !is_correct(run, ProcessId{p})) continue;
    std::string text = requests_ == 1 ? "the only request was not served"
                                      : "none of the " + std::to_string(requests_) + " requests was served";
    if (refusals_ > 0) text += "; the service refused or gave up " + std::to_string(refusals_);
    return Lack{std::move(text), clients_[p].first->record, refusals_ == 0};
  }
  return {};
}

bool ServiceProgress::is_lasting(const Streak& streak, const RunFacts& run) {
  if (!streak.served) return streak.length >= (is_undisturbed(run) ? 1 : few_failures);
  const bool has_recovered = *streak.served >= run.last_disturbance;
  const bool may_have_recovered = streak.after_faults == 0 && faulty(run) == 0 && run.fair;
  return streak.length >= (has_recovered || may_have_recovered ? many_failures : few_failures);
}

/// An extension has no new requests, so an overloaded service recovers in it. What it serves then does not count.
std::optional<ServiceProgress::Lack> ServiceProgress::refused_to_the_end(const RunFacts& run) const {
  if (refusals_ == 0) return {};
  const Time end = std::max(run.end - run.extension, last_request_);
  Streak of_all;
  std::map<std::uint32_t, Streak> by_kind;
  std::map<ProcessId, Streak> by_client;
  std::map<std::pair<std::uint32_t, std::string>, Streak> by_key;  // and kind, because reads may hide refused writes
  Streak without_key;
  std::vector<std::string> keys(asked_keys_.size() + 1);  // by number
  for (const auto& [key, number] : asked_keys_) keys[number] = key;
  for (const Answer& a : answers_) {
    const Request& r = a.request;
    Streak& of_key = r.key != 0 ? by_key[{r.kind, keys[r.key]}] : without_key;
    for (Streak* streak : {&of_all, &by_kind[r.kind], &by_client[a.client], &of_key}) {
      if (a.is_refusal) {
        if (streak->length++ == 0) streak->first = a.request;
        streak->after_faults += a.request.at >= run.last_disturbance;
      } else if (a.at <= end || !streak->served) *streak = {.served = a.at};
    }
  }
  const auto lack = [](const Streak& streak, const std::string& which) {
    const std::string requests = streak.length == 1 ? "request" : std::to_string(streak.length) + " requests";
    return Lack{
        "the service refused or gave up the last " + requests + which + ", from " + text_of(streak.first.at) + " on",
        streak.first.record};
  };
  if (is_lasting(of_all, run)) return lack(of_all, "");
  for (const auto& [kind, streak] : by_kind)
    if (is_lasting(streak, run)) return lack(streak, " for " + text_of_kind(kind));
  for (const auto& [client, streak] : by_client)
    if (run.fair && is_correct(run, client) && streak.after_faults >= many_failures)
      return lack(streak, " of " + name(client));
  for (const auto& [key, streak] : by_key)
    if ((has_lasting_fault(run) ? streak.length : streak.after_faults) >= few_failures && is_lasting(streak, run))
      return lack(streak, " for " + text_of_kind(key.first) + " with the key " + json::encode(key.second));
  return {};
}

bool ServiceProgress::has_lasting_fault(const RunFacts& run) const {
  return faulty_among(run, members_) > 0 || !run.fair;
}

/// Requests that wait at the same time may all fail for one reason, so they count once.
std::size_t ServiceProgress::count_rounds_of_refusals(std::span<const Answer> answers) {
  std::size_t rounds = 0;
  Time last{};
  for (const Answer& a : answers) {
    if (!a.is_refusal || a.request.at < last) continue;
    ++rounds;
    last = a.at;
  }
  return rounds;
}

/// Clients may ask for each key only once or twice. Then no key has a series of refusals, although the keys of a
/// process that is down are never served.
std::optional<ServiceProgress::Lack> ServiceProgress::refused_in_part(const RunFacts& run) const {
  if (refusals_ == 0 || !has_lasting_fault(run)) return {};
  std::vector<Answer> refusals = answers_;
  std::erase_if(refusals, [](const Answer& a) { return !a.is_refusal || a.request.is_for_nothing; });
  using Part = std::span<const Time>;  // of asked_
  const Part all = asked_;
  const auto refusals_in = [&](Part part) {
    const auto first = static_cast<std::size_t>(part.data() - all.data());
    return std::span<const Answer>(std::ranges::lower_bound(refusals, first, {}, &Answer::place),
                                   std::ranges::lower_bound(refusals, first + part.size(), {}, &Answer::place));
  };
  const auto refused = [&](Part part) { return refusals_in(part).size(); };
  const auto rounds = [&](Part part) { return count_rounds_of_refusals(refusals_in(part)); };
  const auto in_both_halves = [](Part part, const auto& holds) {
    return holds(part.first(part.size() / 2)) && holds(part.subspan(part.size() / 2));
  };
  const auto lack = [&](Part part) {
    return Lack{"a fault lasts to the end, and the service refused or gave up " + std::to_string(refused(part)) +
                    " of the last " + std::to_string(part.size()) + " requests",
                refusals_in(part).front().request.record};
  };
  const auto last = [&](std::size_t count) { return all.last(std::min(count, all.size())); };

  // Without losses, only the lasting fault explains refusals that go on. So their share may be small.
  const Part after_faults(std::ranges::find_if(all, [&](Time at) { return at >= run.last_disturbance; }), all.end());
  const auto has_some = [&](Part half) { return rounds(half) >= few_failures; };
  if (run.lossless && in_both_halves(after_faults, has_some)) return lack(after_faults);

  if (refused(last(many_failures)) == 0) return {};
  const auto has_a_fifth = [&](Part half) { return 5 * refused(half) >= half.size(); };
  for (std::size_t half = many_failures; half / 2 < all.size(); half *= 2) {
    const Part part = last(2 * half);
    if (rounds(part) >= many_failures / 2 && in_both_halves(part, has_a_fifth)) return lack(part);
  }
  return {};
}

std::optional<ServiceProgress::Lack> ServiceProgress::silent_to_the_end(const RunFacts& run) const {
  std::vector<Request> missing;
  for (std::uint32_t p = 0; p < clients_.size(); ++p) {
    if (clients_[p].served_after != served_ || !is_correct(run, ProcessId{p})) continue;
    for (const Request& request : clients_[p].unserved)
      if (run.quiescent || run.end - request.at >= patience(run)) missing.push_back(request);
  }
  const bool is_fault_lasting = !run.fair || faulty_among(run, members_) > run.tolerated;
  const std::uint64_t under_fault = has_liveness_ ? 1 : few_failures;  // a port without liveness may lose some
  if (missing.size() < (is_fault_lasting ? under_fault : many_failures)) return {};
  return Lack{"nothing was served after " + text_of(last_served_) + ", although clients went on asking until " +
                  text_of(last_request_),
              std::ranges::min(missing, {}, &Request::record).record, true};
}

std::optional<ServiceProgress::Lack> ServiceProgress::left_waiting(const RunFacts& run) const {
  for (std::uint32_t p = 0; p < clients_.size(); ++p) {
    const Client& client = clients_[p];
    if (!client.waits || !is_correct(run, ProcessId{p}) || !is_missing(run, client.last->at)) continue;
    return Lack{name(ProcessId{p}) + " has waited for an answer since " + text_of(client.last->at), client.last->record,
                true};
  }
  return {};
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
  if (auto lack = nothing_served(run)) return lack;
  if (auto lack = refused_to_the_end(run)) return lack;
  if (auto lack = refused_in_part(run)) return lack;
  if (auto lack = port_.usage == Usage::Sequential ? left_waiting(run) : silent_to_the_end(run)) return lack;
  return never_seen_again(run);
}

void ServiceProgress::judge(std::vector<Finding>& findings, const RunFacts& run) const {
  const auto inner = std::ranges::find_if(findings, [](const Finding& f) { return !f.module.empty(); });
  if (std::any_of(findings.begin(), inner, [](const Finding& f) { return f.reason == Reason::NoProgress; })) return;
  const auto overdue =
      std::find_if(findings.begin(), inner, [&](const Finding& f) { return has_no_excuse_in_run(f, run); });
  if (served_ == 0 && overdue != inner) {
    overdue->reason = Reason::NoProgress;
    overdue->broken_assumptions = Needs::None;
    overdue->text = overdue->violation->sentence() + ", and nothing was ever served";
    return;
  }
  auto lack = find_lack(run);
  if (!lack) return;
  auto finding = std::find_if(findings.begin(), inner, [&](const Finding& f) {
    return f.port == port_.name && f.kind == PropertyKind::Liveness;
  });
  if (finding == inner) {
    finding = findings.insert(inner, {.port = std::string(port_.name),
                                      .label = std::string(progress_property.label),
                                      .check = std::string(progress_property.check),
                                      .kind = progress_property.kind});
  } else if (finding->verdict != Verdict::Ok && finding->reason != Reason::NotExercised) {
    return;
  }
  finding->verdict = Verdict::Inconclusive;
  finding->reason = Reason::NoProgress;
  finding->text = std::move(lack->text);
  finding->record = lack->record;
  finding->needs_time = lack->may_end && run.extension == Duration{};
}

}  // namespace faultline
