#include "sim/engine/event_order.hpp"

#include <algorithm>

#include "sim/core/hash.hpp"
#include "sim/engine/engine.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline {

// ---- random numbers -----------------------------------------------------------------------------

std::uint64_t& ScheduledCoins::point_at(std::string_view place) {
  return points_.try_emplace(std::string(place), Draws(key_.of(hash_of(place))).next()).first->second;
}

std::uint64_t ScheduledCoins::toss(std::string_view place, std::uint64_t n) {
  return static_cast<std::uint64_t>(static_cast<__uint128_t>(point_at(place)) * n >> 64);
}

void ScheduledCoins::note(std::string_view place, std::uint64_t n, std::uint64_t result) {
  const auto first_point_of = [n](__uint128_t interval) { return ((interval << 64) + n - 1) / n; };
  std::uint64_t& point = point_at(place);
  point = std::clamp(point, static_cast<std::uint64_t>(first_point_of(result)),
                     static_cast<std::uint64_t>(first_point_of(result + 1) - 1));
}

std::uint64_t ScheduledNumbers::choose(std::uint64_t n) {
  const std::size_t place = next_++;
  return place < numbers_.size() ? std::min(numbers_[place], n - 1) : Draws(key_.of(place)).below(n);
}

std::uint64_t ScheduledNumbers::choose_common(std::string_view place, std::uint64_t n) {
  const auto [known, is_new] = common_.try_emplace(std::string(place) + '/' + std::to_string(n));
  if (!is_new) return known->second;
  const bool is_scheduled = next_ < numbers_.size();
  known->second = choose(n);
  if (!coins_) return known->second;
  if (is_scheduled) coins_->note(place, n, known->second);
  known->second = coins_->toss(place, n);
  return known->second;
}

void ScheduledNumbers::begin_step() {
  next_ = used_;
  common_.clear();
}

static bool is_about_message(const ScheduledEvent& e) {
  using Kind = ScheduledEvent::Kind;
  return e.kind == Kind::Message || e.kind == Kind::Lost || e.kind == Kind::Lie;
}

// ---- events -------------------------------------------------------------------------------------

EventOrder::EventOrder(Engine& engine)
    : engine_(engine),
      events_(engine.scenario.schedule.events),
      coins_(Key(engine.scenario.seed, stream("coins"))) {
  static const std::vector<std::uint64_t> none;
  const auto& lists = engine.scenario.schedule.random;
  const Key key(engine.scenario.seed, stream("schedule"));
  for (ProcessId p : engine.ids)
    numbers_.emplace_back(index(p) < lists.size() ? lists[index(p)] : none, key.of(index(p)), coins_);
  while (next_ < events_.size() && events_[next_].kind == ScheduledEvent::Kind::Start) ++next_;
  is_active_ = next_ < events_.size();
}

void EventOrder::note_start(ProcessId p) {
  most_sends_.reset();
  for (const ScheduledEvent& e : events_)
    if (e.kind == ScheduledEvent::Kind::Start && e.process == p) most_sends_ = e.sends;
}

/// Takes all events out of the queue, and gives numbers to the messages among them.
void EventOrder::collect() {
  Scheduler& scheduler = engine_.scheduler;
  std::vector<const Event*> messages;
  while (const auto at = scheduler.next_due()) {
    waiting_.push_back({*at, scheduler.take_next()});
    const Event& e = scheduler.event(waiting_.back().slot);
    if (e.kind == EventKind::Arrival) messages.push_back(&e);
  }
  std::ranges::sort(messages, {}, [](const Event* e) { return std::pair(e->from, e->number); });
  for (const Event* e : messages) {
    const auto [number, is_new] = numbers_on_link_.try_emplace({e->from, e->number});
    if (is_new) number->second = ++link_counts_[{e->from, e->to}];
  }
}

/// The place of the event in `waiting_`, or its end.
EventOrder::Place EventOrder::find(const ScheduledEvent& wanted) {
  using Kind = ScheduledEvent::Kind;
  if (wanted.kind == Kind::Timer) return find_timer(wanted.process, wanted.number);
  Place found = waiting_.end();
  for (Place place = waiting_.begin(); place != waiting_.end(); ++place) {
    const Event& e = engine_.scheduler.event(place->slot);
    if (wanted.kind == Kind::Fault && e.kind == EventKind::FaultBegins && e.line == wanted.number) return place;
    if (is_about_message(wanted) && e.kind == EventKind::Arrival && e.from == wanted.from && e.to == wanted.process &&
        number_on_link(e) == wanted.number)
      return place;
    const bool is_request = e.kind == EventKind::Request || e.kind == EventKind::WaitingRequest;
    if (wanted.kind != Kind::Request || !is_request || e.to != wanted.process) continue;
    if (wanted.line && *wanted.line != e.line) continue;
    const auto order_of = [this](Place p) { return std::pair(p->at, engine_.scheduler.event(p->slot).order + 0); };
    if (found == waiting_.end() || order_of(place) < order_of(found)) found = place;
  }
  return found;
}

/// Timers count in the order in which they are due, from 1, and equal times in the order of their bytes.
EventOrder::Place EventOrder::find_timer(ProcessId p, std::uint64_t number) {
  std::vector<std::size_t> timers;
  for (std::size_t i = 0; i < waiting_.size(); ++i) {
    const Event& e = engine_.scheduler.event(waiting_[i].slot);
    if (e.kind == EventKind::Timer && e.to == p && engine_.processes.is_valid_timer(e)) timers.push_back(i);
  }
  if (number > timers.size()) return waiting_.end();
  std::ranges::sort(timers, {}, [this](std::size_t i) {
    const Event& e = engine_.scheduler.event(waiting_[i].slot);
    return std::tuple(e.time, std::string_view(e.bytes), e.number);
  });
  return waiting_.begin() + static_cast<std::ptrdiff_t>(timers[number - 1]);
}

std::optional<std::uint32_t> EventOrder::take_next() {
  collect();
  const auto ends_step = [this](const Waiting& w) {
    return engine_.scheduler.event(w.slot).kind == EventKind::StepEnds;
  };
  if (const Place end = std::ranges::find_if(waiting_, ends_step); end != waiting_.end()) return take(end);
  while (true) {
    const ScheduledEvent& wanted = events_[next_];
    const Place place = find(wanted);
    if (place == waiting_.end()) {
      engine_.fail(nobody, no_cause, {FailureKind::WrongSchedule},
                   "event " + std::to_string(next_ + 1) + " of the schedule cannot happen: " + to_json(wanted) +
                       ". The schedule is for another scenario or for another version of the protocol");
      return {};
    }
    ++next_;
    if (is_about_message(wanted)) copy_if_listed_again(wanted, place);
    if (wanted.kind == ScheduledEvent::Kind::Lost) {
      lose(place);
      collect();
      if (next_ < events_.size()) continue;
      note_handled();
      return {};
    }
    place->at = std::max(place->at, engine_.scheduler.now() + std::chrono::microseconds(1));
    if (place->at > engine_.scheduler.end()) {
      engine_.end(EndReason::Until);
      return {};
    }
    most_sends_ = wanted.sends;
    if (wanted.kind == ScheduledEvent::Kind::Lie) {
      Event& message = engine_.scheduler.event(place->slot);
      message.bytes.assign(engine_.lies.with_other_values(message.bytes));
      message.corrupted = true;
    }
    return take(place);
  }
}

std::uint32_t EventOrder::take(Place place) {
  const auto [at, slot] = *place;
  waiting_.erase(place);
  engine_.scheduler.set_now(std::max(engine_.scheduler.now(), at));
  return slot;
}

void EventOrder::lose(Place place) {
  engine_.processes.lose(place->slot);
  waiting_.erase(place);
}

/// A message that the schedule names twice comes twice.
void EventOrder::copy_if_listed_again(const ScheduledEvent& wanted, Place place) {
  const auto later = std::span(events_).subspan(next_);
  const bool is_listed_again = std::ranges::any_of(later, [&](const ScheduledEvent& e) {
    return is_about_message(e) && e.from == wanted.from && e.process == wanted.process && e.number == wanted.number;
  });
  if (is_listed_again) engine_.processes.duplicate(place->slot);
}

void EventOrder::note_handled() {
  if (next_ < events_.size() || engine_.ended) return;
  most_sends_.reset();
  collect();
  const Time now = engine_.scheduler.now();
  is_active_ = false;
  engine_.processes.let_clocks_run();
  for (const auto& [at, slot] : std::exchange(waiting_, {})) {
    if (engine_.scheduler.event(slot).kind == EventKind::Timer) engine_.processes.postpone_timer(slot);
    else engine_.scheduler.postpone(slot, std::max(at, now));
  }
  if (now >= engine_.scheduler.end()) engine_.end(EndReason::Until);
}

}  // namespace faultline
