#include "explore/system_states.hpp"

#include <algorithm>

#include "check/judge/judge.hpp"
#include "sim/fault/fault.hpp"

namespace faultline {

SystemStates::SystemStates(const Scenario& s, const Deployment& deployment, const ExploreOptions& options)
    : processes_(s.processes.count),
      faults_(options.faults),
      spared_(options.spared),
      most_timers_(options.most_timers),
      most_draws_(options.most_draws),
      link_order_(s),
      is_fifo_(link_order_.has_fifo()),
      is_synchronous_(has(needs_of(deployment.main()->root()), Needs::Synchrony)),
      has_common_rounds_(is_synchronous_ && deployment.main()->root().algorithm->about.model == Model::FailArbitrary),
      global_(deployment, processes_),
      tables_(std::make_shared<Tables>(s, deployment, options)),
      uses_partial_order_(options.use_partial_order && !global_.is_needed()) {}

void SystemStates::begin(StateVisitor& visitor) {
  now_ = {};
  for (std::uint32_t p = 0; p < processes_; ++p) now_.locals.push_back(tables_->steps.first_state(ProcessId{p}));
  if (steps().has_detector()) now_.periods.resize(processes_);
  visit(now_, visitor);
}

void SystemStates::next(std::string_view bytes, StateVisitor& visitor) {
  read(bytes, now_);
  choices_ = 0;
  is_only_invisible_ = has_delivered_ = can_go_on_ = false;
  const Finding* broken = tables_->histories.broken(now_.history);
  for (const Exchange& e : tables_->symmetries) {
    const std::uint32_t other = tables_->histories.exchanged(now_.history, e.number, e.events);
    if (!broken != !tables_->histories.broken(other)) {
      if (steps().is_frozen) throw NeedsOwner{};
      throw NotSymmetric{};
    }
  }
  if (broken) return fail(*broken, visitor);
  for (std::uint32_t p = 0; p < processes_; ++p) {
    if (local(p).has_started) continue;
    last_ = {.kind = ExploredEvent::Kind::Start, .process = p};
    take(p, {Input::Kind::Start}, visitor);  // all start before anything else
    if (!is_retracing_) return;              // in a symmetric state, another process is the first one
    can_go_on_ = true;
  }
  if (can_go_on_ || (steps().has_detector() && handle_heartbeat(visitor))) return;
  if (now_.turn != any_turn) return handle_turn(visitor);
  for (std::uint32_t p = 0; p < processes_; ++p) handle_process(p, visitor);
  if (uses_partial_order_ && !has_delivered_) handle_last_steps(visitor);
  if (can_go_on_ || !now_.messages.empty()) return;
  broken = tables_->histories.broken_at_end(now_.history, {now_.used.losses == 0, is_synchronous_});
  if (broken) fail(*broken, visitor);
}

void SystemStates::fail(const Finding& broken, StateVisitor& visitor) {
  violation_ = &broken;
  visitor.wrong();
}

// ---- messages ---------------------------------------------------------------------------------------

void SystemStates::add_message(State& s, std::uint32_t message) const {
  const std::uint32_t to = s.locals[receiver(message)];
  if (!steps().state(to).is_up && s.used.restarts == faults_.restarts) return;  // it will never be up again
  if (tables_->graph && tables_->graph->is_idle(to, message)) return;
  if (steps().message(message).is_of_liar || is_ignored_now(s, message)) insert_optional(s, message);
  else insert_message(s, message);
}

/// Messages are in the order of their numbers, so that their order does not matter. If a link is FIFO, they are in the
/// order of the links, and on such a link in the order in which they were sent.
void SystemStates::insert_message(State& s, std::uint32_t message) const {
  const auto link = [this](std::uint32_t m) {
    const SentMessage& sent = steps().message(m);
    return std::tuple(sent.from, sent.to, link_order_.is_fifo(sent.from, sent.to) ? 0 : m);
  };
  const auto place = is_fifo_ ? std::ranges::upper_bound(s.messages, link(message), {}, link)
                              : std::ranges::upper_bound(s.messages, message);
  s.messages.insert(place, message);
}

void SystemStates::insert_optional(State& s, std::uint32_t message) {
  s.optional.insert(std::ranges::upper_bound(s.optional, message), message);
}

/// Sets the state of process p. Drops the messages that it will ignore from now on.
void SystemStates::set_local(State& s, std::uint32_t p, std::uint32_t local) const {
  if (std::exchange(s.locals[p], local) == local) return;
  if (tables_->graph)
    for (auto* list : {&s.messages, &s.optional})
      std::erase_if(*list, [&](std::uint32_t m) { return receiver(m) == p && tables_->graph->is_idle(local, m); });
  postpone_ignored(s, p);
}

/// Can message number `i` be the next one? Of equal messages, only the first one counts.
bool SystemStates::is_next(std::size_t i) const {
  if (i == 0) return true;
  const std::uint32_t previous = now_.messages[i - 1], message = now_.messages[i];
  if (!is_fifo_) return previous != message;
  const SentMessage &a = steps().message(previous), &b = steps().message(message);
  return a.from != b.from || a.to != b.to || (previous != message && !link_order_.is_fifo(b.from, b.to));
}

// ---- events -----------------------------------------------------------------------------------------

/// The heartbeats of a perfect failure detector arrive before anything else happens, so it makes no mistake. Returns
/// false if there is none.
bool SystemStates::handle_heartbeat(StateVisitor& visitor) {
  bool is_found = false;
  for (std::size_t i = 0; i < now_.messages.size() && (!is_found || is_retracing_); ++i) {
    if (!steps().message(now_.messages[i]).is_heartbeat) continue;
    is_found = true;
    handle_message(i, false, visitor);
  }
  return is_found;
}

/// Visits the states after each event that can happen at process p.
void SystemStates::handle_process(std::uint32_t p, StateVisitor& visitor) {
  for (std::size_t i = 0; i < now_.messages.size(); ++i)
    if (receiver(now_.messages[i]) == p && is_next(i)) handle_message(i, false, visitor);
  for (std::size_t i = 0; i < now_.optional.size(); ++i)
    if (receiver(now_.optional[i]) == p && (i == 0 || now_.optional[i - 1] != now_.optional[i]))
      handle_message(i, true, visitor);
  const auto happen = [&](ExploredEvent::Kind kind, Input::Kind input) {
    last_ = {.kind = kind, .process = p};
    take(p, {input}, visitor);
  };
  const LocalState& s = local(p);
  if (!s.is_up) {
    if (now_.used.restarts < faults_.restarts) happen(ExploredEvent::Kind::Restart, Input::Kind::Restart);
    return;
  }
  if (steps().has_request(s)) {
    can_go_on_ = true;
    happen(ExploredEvent::Kind::Request, Input::Kind::Request);
  }
  for (std::uint32_t i = 0; i < s.due_timers(); ++i) fire_timer(p, i, visitor);
  if (may_crash(p)) happen(ExploredEvent::Kind::Crash, Input::Kind::Crash);
}

void SystemStates::handle_message(std::size_t i, bool is_optional, StateVisitor& visitor) {
  using Kind = ExploredEvent::Kind;
  const std::uint32_t message = (is_optional ? now_.optional : now_.messages)[i], to = receiver(message);
  const bool is_up = local(to).is_up, is_heartbeat = steps().message(message).is_heartbeat;
  const auto begin_event = [&](Kind kind) {
    last_ = {.kind = kind,
             .process = to,
             .message = message,
             .is_optional = is_optional,
             .draw = ++choices_,
             .before = &local(to)};
    place_ = i;
  };
  const bool has_effect = is_up && !(is_optional && is_ignored_now(now_, message));
  if (has_effect && (is_only_invisible_ || !can_wait(to, {Input::Kind::Message, message}))) {
    has_delivered_ = has_delivered_ || !is_optional;
    begin_event(Kind::Deliver);
    take(to, {Input::Kind::Message, message}, visitor);
  }
  if (is_up && now_.used.lies < faults_.lies && !steps().message(message).lie.empty() &&
      !can_wait(to, {Input::Kind::Lie, message})) {
    begin_event(Kind::Lie);
    take(to, {Input::Kind::Lie, message}, visitor);
  }
  // A message of a crashed sender may be lost without using the budget. Without FIFO it is already optional.
  const bool is_of_crashed = !local(sender(message)).is_up && !is_only_invisible_;
  if (!is_optional && (!is_up || is_of_crashed || (now_.used.losses < faults_.losses && !is_heartbeat))) {
    begin_event(Kind::Lose);
    prepare_next_state({Input::Kind::Message, message});
    after_.used.losses += is_up && !is_of_crashed;
    if (!is_heartbeat && !is_of_crashed) after_.turn = turn_after_invisible(after_, to);
    visit(after_, visitor);
  }
  if (now_.used.duplicates < faults_.duplicates && !is_heartbeat) {
    begin_event(Kind::Duplicate);
    after_ = now_;
    ++after_.used.duplicates;
    if (is_optional) insert_optional(after_, message);
    else insert_message(after_, message);
    after_.turn = turn_after_invisible(after_, to);
    visit(after_, visitor);
  }
}

/// May a timer of a synchronous algorithm fire? If its clocks must agree, all requests come first, while all clocks
/// show the same time.
bool SystemStates::is_network_quiet() const {
  const auto has_request = [this](std::uint32_t n) {
    return steps().state(n).is_up && steps().has_request(steps().state(n));
  };
  return now_.messages.empty() && !(has_common_rounds_ && std::ranges::any_of(now_.locals, has_request));
}

void SystemStates::fire_timer(std::uint32_t p, std::uint32_t timer, StateVisitor& visitor) {
  bool is_counted = most_timers_.has_value();
  if (steps().is_of_detector(local(p).timers[timer].wire)) {
    if (has_idle_detector(p)) return;
    // A crash is detected after the last message of the crashed process has arrived.
    for (std::uint32_t m : now_.messages)
      if (receiver(m) == p && !local(sender(m)).is_up) return;
    is_counted = is_counted && now_.periods[p] == 0;
  } else if (is_synchronous_ && !is_network_quiet()) {
    return;
  }
  can_go_on_ = true;
  if (is_counted && now_.timers == *most_timers_) return note_limit();
  last_ = {.kind = ExploredEvent::Kind::Timer, .process = p, .timer = timer};
  take(p, {Input::Kind::Timer, timer}, visitor);
}

/// Makes `after_` the present state, without the things that the event `last_` uses up.
void SystemStates::prepare_next_state(const Input& input) {
  after_ = now_;
  after_.turn = any_turn;
  const std::uint32_t p = last_.process;
  if (input.kind == Input::Kind::Message || input.kind == Input::Kind::Lie) {
    auto& list = last_.is_optional ? after_.optional : after_.messages;
    list.erase(list.begin() + static_cast<std::ptrdiff_t>(place_));
    after_.used.lies += input.kind == Input::Kind::Lie && faults_.lies < FaultBudget::most;
  } else if (input.kind == Input::Kind::Restart) {
    ++after_.used.restarts;
  } else if (input.kind == Input::Kind::Timer) {
    const bool is_of_detector = steps().is_of_detector(local(p).timers[input.number].wire);
    if (is_of_detector && after_.periods[p] > 0) --after_.periods[p];
    else after_.timers += most_timers_.has_value();
    if (!is_synchronous_) return;
    // The messages for which this timer had to wait cannot arrive after it.
    std::erase_if(after_.optional,
                  [&](std::uint32_t m) { return !is_of_detector || (receiver(m) == p && !local(sender(m)).is_up); });
  }
}

/// Visits the states after a step of process p, with each of its outcomes. `last_` must say which event it is.
void SystemStates::take(std::uint32_t p, const Input& input, StateVisitor& visitor) {
  const bool is_heartbeat = input.kind == Input::Kind::Message && steps().message(input.number).is_heartbeat;
  const bool has_fixed_time =
      is_heartbeat || input.kind == Input::Kind::Start || (is_synchronous_ && input.kind == Input::Kind::Timer);
  last_.draw = ++choices_;
  last_.before = &local(p);
  for (const Outcome& outcome : tables_->steps.outcomes(now_.locals[p], input)) {
    const bool is_invisible = outcome.is_invisible() && !has_fixed_time;
    if (is_only_invisible_ && !is_invisible) continue;
    if (uses_partial_order_ && input.kind == Input::Kind::Lie && is_invisible && outcome.state == now_.locals[p])
      continue;
    prepare_next_state(input);
    if (!add_coins(after_, outcome)) continue;
    // A common coin is drawn only once.
    const bool has_new_draw = outcome.draws.size() > outcome.coins.size() || after_.coins.size() > now_.coins.size();
    if (most_draws_ && has_new_draw && input.kind != Input::Kind::Start) ++after_.draws;
    if (most_draws_ && after_.draws > *most_draws_) {
      note_limit();
      continue;
    }
    last_.outcome = &outcome;
    set_local(after_, p, outcome.state);
    for (std::uint32_t event : outcome.seen) after_.history = tables_->histories.after(after_.history, event);
    if (global_.has_invariants()) check_invariants(after_, p);
    if (input.kind == Input::Kind::Crash) apply_crash(after_, p);
    for (std::uint32_t message : outcome.sent) add_message(after_, message);
    if (is_invisible) after_.turn = turn_after_invisible(after_, p);
    visit(after_, visitor);
  }
}

/// A violation enters the history like that of `ctx.always`.
void SystemStates::check_invariants(State& s, std::uint32_t p) {
  const auto broken = global_.check(steps(), s.locals, ProcessId{p}, *last_.outcome, s.invariant_history);
  if (!broken) return;
  if (steps().is_frozen) throw NeedsOwner{};
  Histories& all = tables_->histories;
  s.history = all.after(s.history, all.number_of({SeenEvent::Kind::BrokenAlways, ProcessId{p}, nullptr, *broken}));
}

/// No link promises to deliver the messages of a process that crashes. So a crash after a step also stands for all
/// crashes in the middle of this step.
void SystemStates::apply_crash(State& s, std::uint32_t p) const {
  ++s.used.crashes;
  constexpr std::uint32_t periods_to_detect = 2;
  for (std::uint32_t q = 0; q < s.periods.size(); ++q)
    s.periods[q] = steps().state(s.locals[q]).is_up ? periods_to_detect : 0;
  std::erase_if(s.messages, [&](std::uint32_t m) {
    if (is_fifo_ || sender(m) != p) return false;
    insert_optional(s, m);
    return true;
  });
  if (s.used.restarts < faults_.restarts) return;
  for (auto* list : {&s.messages, &s.optional}) std::erase_if(*list, [&](std::uint32_t m) { return receiver(m) == p; });
}

/// Returns false if the step saw a result of a common coin that does not fit those of the steps before.
bool SystemStates::add_coins(State& s, const Outcome& outcome) const {
  for (std::uint32_t coin : outcome.coins) {
    for (std::uint32_t known : s.coins)
      if (steps().contradict(coin, known)) return false;
    const auto at = std::ranges::lower_bound(s.coins, coin);
    if (at == s.coins.end() || *at != coin) s.coins.insert(at, coin);
  }
  return true;
}

}  // namespace faultline
