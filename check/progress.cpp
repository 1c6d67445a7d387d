#include "check/progress.hpp"

#include <algorithm>
#include <utility>

#include "check/goals.hpp"

namespace faultline {
namespace {

/// So many failures in a row mean something if nothing was served since the last fault.
constexpr std::uint64_t few_failures = 3;
/// So many mean something even if the service has worked since.
constexpr std::uint64_t many_failures = 10;

std::map<const Type*, ReadClientEvent>& known_client_events() {
  static std::map<const Type*, ReadClientEvent> known;
  return known;
}

std::string text_of_kind(std::uint32_t kind) {
  const Type* type = find_type(kind);
  return type ? std::string(type->name) : "one kind";
}

}  // namespace

void know_client_event(const Type& type, ReadClientEvent read) { known_client_events()[&type] = read; }

bool promises_liveness(const PortInfo& port) {
  return std::ranges::count(port.properties, PropertyKind::Liveness, &Property::kind) > 0;
}

Progress::Progress(const PortInfo& port, std::uint32_t processes, std::uint32_t members)
    : port_(port),
      is_alone_(members == 1),
      clients_(processes) {
  const auto& known = known_client_events();
  for (const auto types : {port.requests, port.answers.empty() ? port.indications : port.answers})
    for (const Type* type : types) events_.emplace_back(type, known.contains(type) ? known.at(type) : nullptr);
  can_refuse_ = std::ranges::any_of(port.indications, [&](const Type* type) { return known.contains(type); });
}

void Progress::see(const Observation& o) {
  const auto known = std::ranges::find_if(events_, [&](const auto& event) { return event.first == o.type; });
  if (known == events_.end()) return;  // a report of the algorithm, or an event of another port
  const ClientEvent event = known->second ? known->second(o) : ClientEvent{};
  if (event.role == ClientEvent::Role::Local && !is_alone_) return;
  if (o.request) ask(o, event.command);
  else answer(o, event.role);
}

void Progress::crash(ProcessId p) { clients_[index(p)].waits = false; }

void Progress::ask(const Observation& o, std::uint32_t command) {
  Client& client = clients_[index(o.process)];
  const Request request{command != 0 ? command : o.type->id, o.at, o.record};
  if (!client.first) client.first = request;
  client.last = request;
  client.waits = true;
  if (client.served_after != served_) client.unserved.clear();
  client.served_after = served_;
  if (client.unserved.size() < many_failures) client.unserved.push_back(request);
  ++requests_;
  last_request_ = o.at;
}

void Progress::answer(const Observation& o, ClientEvent::Role role) {
  Client& client = clients_[index(o.process)];
  const bool has_waited = std::exchange(client.waits, false);
  if (role == ClientEvent::Role::Empty) return;
  const bool is_refusal = role == ClientEvent::Role::Refusal;
  if (is_refusal) ++refusals_;
  else {
    ++served_;
    last_served_ = o.at;
  }
  // Requests of other ports may overlap, so an answer may come although the last one has been answered.
  const bool ends_request = has_waited || (client.last && port_.usage != Usage::Sequential);
  if (can_refuse_ && ends_request) answers_.push_back({o.process, *client.last, o.at, is_refusal});
}

std::optional<Progress::Lack> Progress::nothing_served(const RunFacts& run) const {
  if (served_ > 0) return {};
  for (std::uint32_t p = 0; p < clients_.size(); ++p) {
    if (!clients_[p].first || !is_correct(run, ProcessId{p})) continue;
    std::string text = requests_ == 1 ? "the only request was not served"
                                      : "none of the " + std::to_string(requests_) + " requests was served";
    if (refusals_ > 0) text += "; the service refused or gave up " + std::to_string(refusals_);
    return Lack{std::move(text), clients_[p].first->record};
  }
  return {};
}

bool Progress::is_lasting(const Streak& streak, const RunFacts& run) {
  if (!streak.served) return streak.length >= few_failures;
  const bool has_recovered = *streak.served >= run.last_disturbance;
  return streak.after_faults > 0 && streak.length >= (has_recovered ? many_failures : few_failures);
}

/// An extension has no new requests, so an overloaded service recovers in it. What it serves then does not count.
std::optional<Progress::Lack> Progress::refused_to_the_end(const RunFacts& run) const {
  if (refusals_ == 0) return {};
  const Time end = std::max(run.end - run.extension, last_request_);
  Streak of_all;
  std::map<std::uint32_t, Streak> by_kind;
  std::map<ProcessId, Streak> by_client;
  for (const Answer& a : answers_) {
    for (Streak* streak : {&of_all, &by_kind[a.request.kind], &by_client[a.client]}) {
      if (a.is_refusal) {
        if (streak->length++ == 0) streak->first = a.request;
        streak->after_faults += a.request.at >= run.last_disturbance;
      } else if (a.at <= end || !streak->served) *streak = {.served = a.at};
    }
  }
  const auto lack = [](const Streak& streak, const std::string& which) {
    return Lack{"the service refused or gave up the last " + std::to_string(streak.length) + " requests" + which +
                    ", from " + text_of(streak.first.at) + " on",
                streak.first.record};
  };
  if (is_lasting(of_all, run)) return lack(of_all, "");
  for (const auto& [kind, streak] : by_kind)
    if (is_lasting(streak, run)) return lack(streak, " for " + text_of_kind(kind));
  for (const auto& [client, streak] : by_client)
    if (run.fair && is_correct(run, client) && streak.after_faults >= many_failures)
      return lack(streak, " of " + name(client));
  return {};
}

std::optional<Progress::Lack> Progress::silent_to_the_end(const RunFacts& run) const {
  std::vector<Request> missing;
  for (std::uint32_t p = 0; p < clients_.size(); ++p) {
    if (clients_[p].served_after != served_ || !is_correct(run, ProcessId{p})) continue;
    for (const Request& request : clients_[p].unserved)
      if (is_missing(run, request.at)) missing.push_back(request);
  }
  if (missing.size() < many_failures || last_request_ < run.last_disturbance) return {};
  return Lack{"nothing was served after " + text_of(last_served_) + ", although clients went on asking until " +
                  text_of(last_request_),
              std::ranges::min(missing, {}, &Request::record).record};
}

std::optional<Progress::Lack> Progress::left_waiting(const RunFacts& run) const {
  for (std::uint32_t p = 0; p < clients_.size(); ++p) {
    const Client& client = clients_[p];
    if (!client.waits || !is_correct(run, ProcessId{p}) || !is_missing(run, client.last->at)) continue;
    return Lack{name(ProcessId{p}) + " has waited for an answer since " + text_of(client.last->at),
                client.last->record};
  }
  return {};
}

std::optional<Progress::Lack> Progress::find_lack(const RunFacts& run) const {
  if (port_.indications.empty()) return {};
  if (auto lack = nothing_served(run)) return lack;
  if (auto lack = refused_to_the_end(run)) return lack;
  if (port_.usage == Usage::Sequential) return left_waiting(run);
  // A liveness property knows better which requests need no indication, such as those to a crashed process.
  return promises_liveness(port_) ? std::nullopt : silent_to_the_end(run);
}

void Progress::judge(std::vector<Finding>& findings, const RunFacts& run) const {
  const auto inner = std::ranges::find_if(findings, [](const Finding& f) { return !f.module.empty(); });
  if (std::any_of(findings.begin(), inner, [](const Finding& f) { return f.reason == Reason::NoProgress; })) return;
  auto lack = find_lack(run);
  if (!lack) return;
  auto finding = std::find_if(findings.begin(), inner, [&](const Finding& f) {
    return f.port == port_.name && f.kind == PropertyKind::Liveness;
  });
  if (finding == inner) {
    finding = findings.insert(
        inner, {.port = std::string(port_.name), .check = std::string(progress_check), .kind = PropertyKind::Liveness});
  } else if (finding->verdict != Verdict::Ok && finding->reason != Reason::NotExercised) {
    return;
  }
  finding->verdict = Verdict::Inconclusive;
  finding->reason = Reason::NoProgress;
  finding->text = std::move(lack->text);
  finding->record = lack->record;
}

}  // namespace faultline
