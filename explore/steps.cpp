#include "explore/steps.hpp"

#include <algorithm>
#include <system_error>

#include "check/judge/judge.hpp"
#include "explore/step_choices.hpp"
#include "sim/core/hash.hpp"
#include "sim/engine/lies.hpp"
#include "sim/process/declared.hpp"
#include "sim/process/handler_call.hpp"
#include "sim/process/invariants.hpp"
#include "sim/process/unlisted.hpp"

namespace faultline {
namespace {

std::uint64_t memory_of(const Outcome& o) {
  return sizeof(std::vector<Outcome>) + sizeof o + 8 * (o.sent.size() + o.seen.size() + o.draws.size());
}

/// Throws a std::system_error with std::errc::interrupted if `go_on` ends the run, because no search can begin then.
std::vector<std::vector<WorkloadRequest>> collect_requests(Scenario s, const Deployment& deployment,
                                                           const std::function<bool(const SearchResult&)>& go_on) {
  constexpr std::uint64_t events_between_polls = 1 << 17;  // a few hundredths of a second
  s.faults.clear();
  s.schedule = {};
  // A client that waits for an answer must get to its next request. Only an endless workload needs the end of the run.
  const auto is_endless = [](const Work& w) { return w.count > 1 && w.count == w.default_count(); };
  if (std::ranges::none_of(s.workload, is_endless)) {
    s.network = {};
    s.until += std::chrono::seconds(10);
  }
  std::vector<WorkloadRequest> all;
  Simulator run(s, deployment, {.requests = &all});
  for (std::uint64_t events = 1; run.step(); ++events)
    if (events % events_between_polls == 0 && go_on && !go_on({}))
      throw std::system_error(std::make_error_code(std::errc::interrupted));
  std::vector<std::vector<WorkloadRequest>> by_process(s.processes.count);
  for (WorkloadRequest& r : all) by_process[index(r.process)].push_back(std::move(r));
  return by_process;
}

}  // namespace

std::vector<std::vector<WorkloadRequest>> requests_of(Scenario s, const Deployment& deployment) {
  return collect_requests(std::move(s), deployment, {});
}

// ---- states -----------------------------------------------------------------------------------------

std::size_t LocalState::due_timers() const {
  std::size_t due = 0;
  while (due < timers.size() && timers[due].left == timers.front().left) ++due;
  return due;
}

Steps::Steps(const Scenario& s, const Deployment& deployment, const ExploreOptions& options, Histories& histories)
    : deployment_(deployment),
      signatures_(s.seed, s.protocol.signatures),
      requests_(collect_requests(s, deployment, options.go_on)),
      keeps_disks_(options.faults.restarts > 0 || has_invariants_to_check(deployment)),
      has_luck_(options.has_luck),
      keeps_clocks_(options.keeps_clocks),
      has_new_numbers_(options.has_new_numbers),
      tries_more_(options.tries_more),
      is_sequential_(deployment.main()->root().algorithm->port->usage == Usage::Sequential),
      is_synchronous_(has(needs_of(deployment.main()->root()), Needs::Synchrony)),
      run_time_(s.until - Time{}),
      histories_(histories) {
  for (std::uint32_t p = 0; p < deployment.members(s.processes.count); ++p) ids_.push_back(ProcessId{p});
  const Stack& stack = *deployment.main();
  const auto is_direct = [](const Layer* part) { return !part || is_for_reliable_network(*part->algorithm); };
  for (const auto& [port, layer] : stack.services()) {
    const bool arrives_at_once = std::ranges::all_of(layer->parts, is_direct);
    if (layer->algorithm->about.detects_by_heartbeats && arrives_at_once && !stack.transport())
      detector_ = Process::service_path(port);
  }
}

bool Steps::is_of_detector(std::string_view bytes) const {
  Wire wire;
  return has_detector() && wire.read(bytes) && wire.path.starts_with(detector_);
}

Process Steps::process_of(const LocalState& s) const {
  Process process(deployment_.of(s.id));
  if (codec::Error error; !process.get(s.process, &error))
    throw std::invalid_argument("explore stores each state as bytes, but " + std::string(error.what));
  return process;
}

std::uint32_t Steps::first_state(ProcessId p) { return number_of(LocalState{p, Process(deployment_.of(p)).bytes()}); }

std::uint32_t Steps::number_of(LocalState s) {
  const auto [at, is_new] = state_numbers_.emplace(codec::encode(s), static_cast<std::uint32_t>(states_.size()));
  if (!is_new) return at->second;
  constexpr std::uint64_t of_entry = 100;  // in state_numbers_
  memory_ += sizeof s + of_entry + 2 * at->first.size() + s.timers.capacity() * sizeof(LocalState::Timer);
  states_.push_back(std::move(s));
  return at->second;
}

std::uint32_t Steps::number_of(const SentMessage& m) {
  const auto [at, is_new] = message_numbers_.emplace(codec::encode(std::tuple(m.from, m.to)) + m.wire,
                                                     static_cast<std::uint32_t>(messages_.size()));
  if (!is_new) return at->second;
  SentMessage& kept = messages_.emplace_back(m);
  kept.is_heartbeat = is_of_detector(m.wire);
  kept.is_of_liar = is_liar(m.from) && m.from != m.to;
  if (kept.is_of_liar)
    kept.lie = Lies(deployment_, signatures_, static_cast<std::uint32_t>(ids_.size())).with_other_values(m.wire);
  if (kept.lie == kept.wire) kept.lie.clear();
  memory_ += 3 * (sizeof m + m.wire.size());
  return at->second;
}

// ---- steps ------------------------------------------------------------------------------------------

const std::vector<Outcome>& Steps::compute(std::uint32_t state, const Input& input) {
  if (is_frozen) throw StateSpace::NeedsOwner{};
  std::vector<Outcome> all = take_all(state, input, {});
  if (tries_more_) std::ranges::move(late_outcomes(state, input, all), std::back_inserter(all));
  for (const Outcome& outcome : all) {
    memory_ += memory_of(outcome);
    has_skipped_numbers_ = has_skipped_numbers_ || outcome.chance == 0;
    has_read_clock_ = has_read_clock_ || outcome.has_read_clock;
  }
  return keep(key_of(state, input), std::move(all));
}

/// Takes the step with all combinations of its random numbers, after the time `wait` has passed.
std::vector<Outcome> Steps::take_all(std::uint32_t state, const Input& input, Duration wait) {
  constexpr std::size_t most_outcomes = 100'000;
  std::vector<Outcome> all;
  Choices choices(*this, states_[state]);
  do {
    all.push_back(take(state, input, wait, choices));
    note_time_outs(choices, all);
    if (all.size() > most_outcomes)
      throw std::invalid_argument("the random numbers of one step have more than 100,000 combinations; try --no-luck");
  } while (choices.next());
  return all;
}

const std::vector<Outcome>& Steps::keep(std::uint64_t key, std::vector<Outcome> all) {
  const Outcome& first = all.front();
  is_ignored_.push_back(first.state == step_of(key).first && first.is_invisible() && first.draws.empty() &&
                        all.size() == 1);
  steps_.add(key, static_cast<std::uint32_t>(outcomes_.size()));
  return outcomes_.emplace_back(std::move(all));
}

void Steps::replace_states(const std::vector<std::uint32_t>& representative) {
  auto old = std::exchange(outcomes_, {});
  is_ignored_.clear();
  for (const auto& [state, earliest, latest] : std::exchange(sampled_.time_outs, {}))
    sampled_.time_outs.insert({representative[state], earliest, latest});
  std::exchange(steps_, {}).each([&](std::uint64_t key, std::uint32_t number) {
    const std::uint32_t state = step_of(key).first;
    if (representative[state] != state) {
      for (const Outcome& outcome : old[number]) memory_ -= memory_of(outcome);
      return;
    }
    for (Outcome& outcome : old[number]) outcome.state = representative[outcome.state];
    keep(key, std::move(old[number]));
  });
}

/// In an explored state, it is time 0 on each clock, and all that happened before has a negative time. So a process
/// that is in the same situation again is in the same state.
Outcome Steps::take(std::uint32_t state, const Input& input, Duration wait, Choices& choices) {
  const LocalState& before = states_[state];
  if (!last_process_ || last_process_->first != state) last_process_.emplace(state, process_of(before));
  Process process = last_process_->second;
  LocalState s = before;
  Outcome outcome{};
  note_input(s, input, outcome);
  for (LocalState::Timer& t : s.timers) t.left -= wait;
  s.now += wait;
  try {
    run(process, before, input, s.now, choices);
    if (broken_mark_.first) see(outcome, *broken_mark_.first);
    for (const Effect& e : step_.effects) carry_out(s, e, outcome);
    if (!step_.retired().empty() && has_invariants_to_check(deployment_))
      outcome.retired = std::make_shared<RetiredModules>(step_.take_retired());
    note_timers(before, input, s);
    if (!keeps_clocks_) check_times(before, input, choices, process);
  } catch (const std::bad_alloc&) {
    throw;  // no problem of the algorithm
  } catch (const std::exception& e) {
    see(outcome, broken_mark_.first.value_or(SeenEvent{SeenEvent::Kind::Problem, s.id, nullptr, e.what()}));
  }
  if (keeps_clocks_) s.process = process.bytes();
  else s.process = process.bytes({std::exchange(s.now, {}).time_since_epoch().count()});
  outcome.coins = choices.coins;
  outcome.draws = choices.draws;
  outcome.chance = choices.chance;
  outcome.huge = choices.huge;
  outcome.has_read_clock = step_.has_read_clock;
  outcome.is_late = wait > Duration{};
  s.new_numbers += choices.new_numbers;
  outcome.state = number_of(std::move(s));
  return outcome;
}

/// Changes the client, the timers and the clock of the process.
void Steps::note_input(LocalState& s, const Input& input, Outcome& outcome) {
  if (input.kind == Input::Kind::Start) {
    s.has_started = true;
  } else if (input.kind == Input::Kind::Request) {
    const WorkloadRequest& r = requests_[index(s.id)][s.requests++];
    s.is_waiting = is_sequential_;
    EventArena values;
    sampled_.see(*r.request->type, values.decode(*r.request->type, r.bytes));
    see(outcome, {SeenEvent::Kind::Request, s.id, r.request->type, r.bytes});
  } else if (input.kind == Input::Kind::Timer) {
    const Duration passed = s.timers[input.number].left;
    s.timers.erase(s.timers.begin() + input.number);
    for (LocalState::Timer& t : s.timers) t.left -= passed;
    s.now += passed;
    has_fired_timer_ = true;
  } else if (input.kind == Input::Kind::Crash || input.kind == Input::Kind::Restart) {
    s.is_up = input.kind == Input::Kind::Restart;
    s.is_waiting = false;
    s.timers.clear();
    for (std::uint32_t module = 0; module < histories_.modules(); ++module)
      see(outcome, {s.is_up ? SeenEvent::Kind::Restart : SeenEvent::Kind::Crash, s.id, nullptr, {}, module});
  }
}

void Steps::BrokenMarkOfStep::see_mark(ProcessId self, const MarkSite& site, MarkOutcome outcome) {
  if (first || !is_violation(site.kind, outcome)) return;
  const auto kind = site.kind == MarkKind::Always ? SeenEvent::Kind::BrokenAlways : SeenEvent::Kind::BrokenUnreachable;
  first = SeenEvent{kind, self, nullptr, std::string(site.name)};
}

/// Runs the handlers. Their effects are in `step_` afterwards.
void Steps::run(Process& process, const LocalState& before, const Input& input, Time now, Choices& choices) {
  choices.rewind();
  step_.reset();
  step_.self = deployment_.identity(before.id);
  step_.processes = ids_;
  step_.now = now;
  step_.has_read_clock = false;
  step_.chooser = &choices;
  step_.signatures = &signatures_;
  step_.layers = true;
  step_.marks = &broken_mark_;
  broken_mark_.first.reset();
  switch (input.kind) {
    case Input::Kind::Start:
      return process.start(step_);
    case Input::Kind::Request: {
      const WorkloadRequest& r = next_request(before);
      return process.request(step_, *r.request, r.bytes);
    }
    case Input::Kind::Message:
    case Input::Kind::Lie: {
      const SentMessage& m = messages_[input.number];
      received_ = input.kind == Input::Kind::Lie ? m.lie : m.wire;
      return receive_watched(process, step_, deployment_.identity(m.from), received_);
    }
    case Input::Kind::Timer:
      return process.wake(step_, before.timers[input.number].wire);
    case Input::Kind::Crash:
      if (keeps_disks_) process.crash();
      else process = Process(deployment_.of(before.id));  // so all crashed processes are alike
      return;
    case Input::Kind::Restart:
      return process.recover(step_);
  }
}

/// The bytes of the messages, timers and indications of the last step, and the mark that it has violated.
std::string Steps::outputs() const {
  std::string all = broken_mark_.first ? broken_mark_.first->bytes : "";
  for (const Effect& e : step_.effects) {
    if (e.kind == Effect::Kind::Send || e.kind == Effect::Kind::SetTimer || e.kind == Effect::Kind::CancelTimers)
      all += step_.text(e);
    if (e.kind == Effect::Kind::SetTimer) all += codec::encode(e.after);
    const bool is_inner = e.kind == Effect::Kind::LayerRequest || e.kind == Effect::Kind::LayerIndication;
    if (e.kind == Effect::Kind::Indication || (is_inner && histories_.find_module(e.module->path())))
      all += e.type->bytes_of(e.value);
  }
  return all;
}

/// Only the times in the state of a process are relative. So this repeats the last step at a later time. It throws
/// NeedsClocks if other bytes leave the process then, or if its state is not that of `after`.
void Steps::check_times(const LocalState& before, const Input& input, Choices& choices, const Process& after) {
  if (input.kind == Input::Kind::Crash && !keeps_disks_) return;
  const std::string first = outputs();
  const bool is_new = checked_outputs_.insert(hash_of(first)).second;
  if (!is_new && !has_fired_timer_ && before.timers.empty()) return;  // no time passes without timers
  const std::string state = after.bytes({step_.now.time_since_epoch().count()});
  constexpr Duration later = std::chrono::days(1'000) + Duration(123'456'789'123);  // no multiple of a usual period
  Process process = last_process_->second;
  process.get(process.bytes({-later.count()}));
  run(process, before, input, step_.now + later, choices);
  if (outputs() != first || process.bytes({step_.now.time_since_epoch().count()}) != state) throw NeedsClocks{};
}

void Steps::carry_out(LocalState& s, const Effect& e, Outcome& outcome) {
  if (e.type != nullptr && e.value != nullptr) sampled_.see(*e.type, e.value);
  switch (e.kind) {
    case Effect::Kind::Send:
      return send(s.id, e, outcome);
    case Effect::Kind::SetTimer: {
      LocalState::Timer timer{std::max(e.after, Duration{}), std::string(step_.text(e))};
      s.timers.insert(std::ranges::upper_bound(s.timers, timer), std::move(timer));
      return;
    }
    case Effect::Kind::CancelTimers:
      std::erase_if(s.timers, [&](const LocalState::Timer& timer) { return timer.wire.starts_with(step_.text(e)); });
      return;
    case Effect::Kind::Indication:
      if (e.module->algorithm().port->is_answer(e.type->id)) s.is_waiting = false;
      return see(outcome, {SeenEvent::Kind::Indication, s.id, e.type, e.type->bytes_of(e.value)});
    case Effect::Kind::LayerRequest:
    case Effect::Kind::LayerIndication: {
      const auto kind = e.kind == Effect::Kind::LayerRequest ? SeenEvent::Kind::Request : SeenEvent::Kind::Indication;
      const auto module = histories_.find_module(e.module->path());
      if (module) see(outcome, {kind, s.id, e.type, e.type->bytes_of(e.value), *module});
      return;
    }
    case Effect::Kind::Unreadable:
      if (deployment_.has_liars()) return;
      see(outcome, {SeenEvent::Kind::Problem, s.id, nullptr,
                    explain_unlisted(e, deployment_).value_or(std::string(step_.text(e)))});
      return;
    default:
      return;
  }
}

/// A message to a process that exists twice goes to both copies. A message to itself stays with the copy that sends it.
void Steps::send(ProcessId from, const Effect& e, Outcome& outcome) {
  if (index(e.to) >= requests_.size()) throw std::runtime_error("sent to a process that does not exist");
  for (std::uint32_t p = 0; p < requests_.size(); ++p) {
    const ProcessId to{p};
    const bool is_named = to == e.to || deployment_.identity(to) == e.to;
    const bool gets_it = deployment_.identity(from) == e.to ? to == from : is_named;
    if (gets_it) outcome.sent.push_back(number_of(SentMessage{from, to, std::string(step_.text(e))}));
  }
}

void Steps::see(Outcome& outcome, SeenEvent event) {
  if (!is_liar(event.process)) outcome.seen.push_back(histories_.number_of(event));
}

}  // namespace faultline
