#include "check/clients/availability.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <map>
#include <utility>

#include "check/clients/time_text.hpp"
#include "sim/fault/trigger.hpp"

namespace faultline {
namespace {

using ClientAttempts = std::vector<const ClientAttempt*>;

template <class Predicate> ClientAttempts attempts_where(ClientAttempts attempts, const Predicate& is_wanted) {
  std::erase_if(attempts, [&](const ClientAttempt* o) { return !is_wanted(*o); });
  return attempts;
}

/// For how long at least one of the attempts was in flight.
Duration time_in_flight(const ClientAttempts& attempts) {
  Duration total{};
  Time until{};
  for (const ClientAttempt* o : attempts) {
    total += std::max(o->ended, until) - std::max(o->invoked, until);
    until = std::max(o->ended, until);
  }
  return total;
}

/// The first attempt before `served` that waited for the whole deadline, or failed after clients had tried for so long.
/// Idle clients prove little: a pause counts for at most half the deadline, and before an inconclusive attempt a longer
/// one restarts the clock.
const ClientAttempt* first_overdue(const ClientAttempts& attempts, Duration deadline, Time served = Time::max()) {
  if (deadline == Duration{} || attempts.empty()) return nullptr;
  Time start = attempts.front()->invoked, busy_until = start;
  for (const ClientAttempt* o : attempts) {
    const Duration idle = o->invoked - busy_until - deadline / 2;
    if (idle > Duration{}) start = o->is_conclusive ? start + idle : o->invoked;
    busy_until = std::max(busy_until, o->ended);
    if (o->has_failed() && o->ended <= served && o->invoked - start >= deadline) return o;
    if (std::min(o->ended, served) - o->invoked >= deadline) return o;
  }
  return nullptr;
}

class StallFinder {
 public:
  StallFinder(const OperationLog& log, const AvailabilityTerms& terms)
      : log_(log),
        terms_(terms),
        streams_(log.streams().size()),
        bound_(terms.bound) {
    for (const ClientAttempt& o : log.operations()) o.each_stream([&](StreamId id) { follow(id, o); });
    for (const ClientAttempt& o : log.operations()) {
      const ClientAttempt* success = streams_[o.kind].last_success;
      if (o.invoked >= terms.healed && o.outcome != Outcome::Pending && success && o.ended <= success->ended)
        bound_ = std::max(bound_, wait_excused_by(o));
    }
  }

  std::vector<ClientStall> find() const {
    std::vector<ClientStall> stalls;
    add_hang(stalls);
    for (const Scope scope : {Scope::Service, Scope::Kind, Scope::Part, Scope::Client})
      for (StreamId id = 0; id < streams_.size(); ++id)
        if (scope_of(id) == scope && !terms_.excused.contains(id)) add_outage(id, stalls);
    prefer_stalled_kind(stalls);
    if (terms_.has_lasting_fault) add_recurring_failures(stalls);
    std::ranges::stable_partition(
        stalls, [](const ClientStall& s) { return std::ranges::any_of(s.attempts, &ClientAttempt::has_failed); });
    return stalls;
  }

 private:
  using Outcome = ClientAttempt::Outcome;
  using Scope = OperationStream::Scope;
  static constexpr int margin = 2;  // over what the system has overcome

  struct Stream {
    ClientAttempts unsuccessful;
    const ClientAttempt *last = nullptr, *last_success = nullptr;
    Time recovered = Time::max();  // its first success after the last fault
    std::size_t series = 0;        // failures in a row after the last fault
    Time series_began{};
    Duration longest_outage{};  // of those that have ended
  };

  /// The worst series of failures that a success has ended, not counting startup and the recovery from faults.
  struct Overcome {
    std::size_t failures = 0;
    Duration length{};
  };

  Scope scope_of(StreamId id) const { return log_.streams()[id].scope; }
  const std::string& name_of(StreamId id) const { return log_.streams()[id].name; }
  bool is_wide(StreamId id) const { return scope_of(id) <= Scope::Kind; }

  /// A latency varies, but a client's timeout does not, and it must not override the deadline.
  Duration wait_excused_by(const ClientAttempt& o) const {
    const Duration wait = o.ended - o.invoked;
    if (o.has_succeeded()) return margin * wait;
    return terms_.deadline > Duration{} ? std::min(wait, terms_.deadline) : wait;
  }

  void follow(StreamId id, const ClientAttempt& o) {
    Stream& s = streams_[id];
    const ClientAttempt* previous = std::exchange(s.last, &o);
    if (!o.has_succeeded()) {
      s.unsuccessful.push_back(&o);
      if (o.has_failed() && o.invoked >= terms_.healed && s.series++ == 0) s.series_began = o.invoked;
      return;
    }
    if (s.last_success && o.ended > terms_.load_ends) return;
    if (!s.last_success || s.last_success->ended <= o.ended) s.last_success = &o;
    if (id == o.kind && previous && previous->has_failed()) before_success_.insert(previous->number);
    if (s.series > 0) s.longest_outage = std::max(s.longest_outage, o.ended - s.series_began);
    if (s.series > 0 && s.series_began >= streams_[o.kind].recovered) {
      Overcome& worst = overcome_[scope_of(id)];
      worst = {std::max(worst.failures, s.series), std::max(worst.length, o.ended - s.series_began)};
    }
    if (o.invoked >= terms_.healed) s.recovered = std::min(s.recovered, o.ended);
    s.series = 0;
  }

  /// The attempts since the last success. A part or a client is not blamed for what a past fault did to everyone.
  ClientAttempts outage_of(StreamId id) const {
    const ClientAttempt* success = streams_[id].last_success;
    ClientAttempts outage = attempts_where(streams_[id].unsuccessful, [&](const ClientAttempt& o) {
      if (success && std::pair(o.invoked, o.number) < std::pair(success->ended, success->number)) return false;
      if (is_wide(id) || terms_.healed == Time{} || o.invoked >= streams_[o.kind].recovered) return true;
      return scope_of(id) == Scope::Part && (terms_.has_lasting_fault || before_success_.contains(o.number));
    });
    std::ranges::stable_sort(outage, {}, &ClientAttempt::invoked);
    return outage;
  }

  /// `recent` is the part of the outage after the last fault.
  bool keeps_failing(StreamId id, const ClientAttempts& outage, const ClientAttempts& recent) const {
    const auto failures = static_cast<std::size_t>(std::ranges::count_if(outage, &ClientAttempt::has_failed));
    const ClientAttempt* success = streams_[id].last_success;
    if (is_wide(id) && !success) return failures >= (terms_.needs_every_kind ? 1 : terms_.least_failures);
    if (is_wide(id) && failures >= many_failures) return true;
    const bool may_have_recovered =
        std::ranges::none_of(recent, &ClientAttempt::has_failed) && !terms_.has_lasting_fault;
    if (failures < (may_have_recovered ? many_failures : terms_.least_failures)) return false;
    const Overcome usual = overcome_.contains(scope_of(id)) ? overcome_.at(scope_of(id)) : Overcome{};
    return failures >= terms_.least_failures + margin * std::min(usual.failures, many_failures) ||
           outage.back()->invoked - outage.front()->invoked > std::max(bound_, margin * usual.length);
  }

  const ClientAttempt* find_missed_deadline(StreamId id, const ClientAttempts& recent) const {
    constexpr int least_share_in_flight = 10;  // clients that only time out must wait for a tenth of the deadline
    const auto evidence = attempts_where(recent, [](const auto& o) { return o.has_failed() && o.is_conclusive; });
    if (scope_of(id) == Scope::Client || evidence.empty() || evidence.size() < terms_.least_evidence) return nullptr;
    if (evidence.back()->ended - evidence.front()->invoked <= margin * streams_[id].longest_outage) return nullptr;
    const bool has_error = std::ranges::contains(evidence, Outcome::Failed, &ClientAttempt::outcome);
    if (!has_error && time_in_flight(evidence) < terms_.deadline / least_share_in_flight) return nullptr;
    return first_overdue(evidence, terms_.deadline);
  }

  void add_outage(StreamId id, std::vector<ClientStall>& stalls) const {
    const ClientAttempts outage = outage_of(id);
    if (outage.empty()) return;
    const auto recent = attempts_where(outage, [&](const auto& o) { return o.invoked >= terms_.healed; });
    const ClientAttempt* overdue = find_missed_deadline(id, recent);
    const bool counts_waits = terms_.is_lossless && (is_wide(id) || terms_.deadline > Duration{});
    const bool has_waited = (is_wide(id) && overdue) || (counts_waits && time_in_flight(recent) > bound_);
    if (!has_waited && !keeps_failing(id, outage, recent)) return;
    const Time until = std::ranges::max(outage, {}, &ClientAttempt::ended)->ended;
    stalls.push_back({id, outage, until,
                      fmt::format("no {}{} succeeded from {} on, although clients tried until {}",
                                  scope_of(id) == Scope::Client ? "operation of " : "", name_of(id),
                                  text_of_time(outage.front()->invoked), end_text(until)),
                      overdue});
  }
  static std::string end_text(Time end) { return end == Time::max() ? "the end" : text_of_time(end); }

  /// If clients end with only one kind of operation, such as final reads, its older outage explains that of the
  /// service.
  static void prefer_stalled_kind(std::vector<ClientStall>& stalls) {
    const auto service = std::ranges::find(stalls, whole_service, &ClientStall::stream);
    const auto kind = std::find_if(service, stalls.end(), [&](const ClientStall& s) {
      return s.attempts.size() > service->attempts.size() &&
             std::ranges::all_of(service->attempts, [&](const auto* o) { return o->kind == s.stream; });
    });
    if (kind != stalls.end()) std::iter_swap(service, kind);
  }

  /// The successes of others do not help an operation that is still pending.
  void add_hang(std::vector<ClientStall>& stalls) const {
    const auto hanging = attempts_where(streams_[whole_service].unsuccessful, [&](const ClientAttempt& o) {
      return o.outcome == Outcome::Pending && o.ended - o.invoked > bound_;
    });
    if (hanging.empty()) return;
    const ClientAttempt* o = std::ranges::min(hanging, {}, &ClientAttempt::invoked);
    const std::string text = fmt::format("the {} of {} at {} still had no response at {}", name_of(o->kind),
                                         name_of(o->client), text_of_time(o->invoked), end_text(o->ended));
    stalls.push_back({o->client, {o}, o->ended, text});
  }

  /// If clients use each key only once, no stream has a series of failures, although the keys of a crashed process are
  /// never served. Where messages are lost some failures are normal, so they must be frequent.
  void add_recurring_failures(std::vector<ClientStall>& stalls) const {
    constexpr std::size_t window = 5 * many_failures;
    const ClientAttempt& last = log_.operations().back();
    const auto failed = attempts_where(streams_[whole_service].unsuccessful,
                                       [](const auto& o) { return o.has_failed() && o.is_conclusive; });
    const auto recurs = [&](const ClientAttempts& some) {
      return attempts_where(some, [&](const auto& o) { return before_success_.contains(o.number); }).size() >=
             few_failures;
    };
    const Time settled = terms_.healed + std::max(last.invoked - terms_.healed, Duration{}) / 2;
    ClientAttempts late = attempts_where(failed, [&](const auto& o) { return o.invoked >= settled; });
    if (!terms_.is_lossless || !recurs(late)) {
      late = attempts_where(failed, [&](const auto& o) { return last.number - o.number < window; });
      if (late.size() < many_failures || !recurs(late) || last.number - late.back()->number >= many_failures) return;
    }
    const std::string text = fmt::format("a fault lasts to the end, and {} of the last {} operations failed",
                                         late.size(), last.number - late.front()->number + 1);
    std::ranges::stable_sort(late, {}, &ClientAttempt::invoked);
    stalls.push_back({whole_service, late, std::ranges::max(late, {}, &ClientAttempt::ended)->ended, text});
  }

  const OperationLog& log_;
  const AvailabilityTerms& terms_;
  std::vector<Stream> streams_;
  Duration bound_;
  std::map<Scope, Overcome> overcome_;
  std::set<std::uint64_t> before_success_;  // failures after which the next operation of their kind succeeded
};

}  // namespace

std::vector<ClientStall> find_stalls(const OperationLog& log, const AvailabilityTerms& terms) {
  if (std::ranges::all_of(log.operations(), &ClientAttempt::has_succeeded)) return {};
  return StallFinder(log, terms).find();
}

FirstRecovery find_recovery(const OperationLog& log, StreamId stream, const AvailabilityTerms& terms) {
  ClientAttempts attempts;
  std::optional<Time> served;
  for (const ClientAttempt& o : log.operations())
    o.each_stream([&](StreamId id) {
      if (id != stream || o.invoked < terms.healed) return;
      attempts.push_back(&o);
      if (o.has_succeeded()) served = std::min(served.value_or(o.ended), o.ended);
    });
  std::ranges::stable_sort(attempts, {}, &ClientAttempt::invoked);
  return {!attempts.empty(), served, first_overdue(attempts, terms.deadline, served.value_or(Time::max()))};
}

}  // namespace faultline
