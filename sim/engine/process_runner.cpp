// Runs the steps of processes. step_effects.cpp carries out their effects.
#include "sim/engine/process_runner.hpp"

#include <algorithm>

#include "sim/engine/engine.hpp"
#include "sim/process/fault_bound.hpp"
#include "sim/process/handler_call.hpp"

namespace faultline {

ProcessRunner::ProcessRunner(Engine& engine)
    : engine_(engine),
      only_(engine.options.environment ? engine.options.only : nobody),
      timers_(engine.scenario.seed, stream("tie")),
      common_(engine.scenario.seed, stream("common")),
      has_twins_(engine.deployment.has_twins()),
      members_(engine.deployment.members(engine.scenario.processes.count)),
      marks_(engine.scheduler, engine.options.observer),
      equipment_(engine.scenario, engine.scheduler),
      shows_states_(engine.options.observer != nullptr && engine.options.observer->wants_states()),
      notes_states_(shows_states_ || fault_bound_of(*engine.deployment.main(), members_)) {
  connect_equipment();
  const Scenario& s = engine.scenario;
  const Key random_key(s.seed, stream("process")), fate_key(s.seed, stream("message"));
  const std::size_t count = engine.ids.size(), kept = only_ == nobody ? count : std::min<std::size_t>(count, 2);
  processes_.reserve(kept);
  for (std::size_t i = 0; i < kept; ++i) {
    const ProcessId p = engine.ids[only_ == nobody ? i : (index(only_) + i) % count];
    processes_.emplace_back(p, random_key.of(index(p)), fate_key.of(index(p)), engine.deployment.of(p));
  }
  for (SimulatedProcess& p : processes_)
    p.knows_all =
        index(p.id) >= members_ && !engine.deployment.is_remote_client(p.id) && !engine.deployment.is_twin(p.id);
  constexpr std::size_t few_processes = 32;
  for (SimulatedProcess& p : processes_) p.sent_before = Repetitions(count <= few_processes);
  const auto changes_disks = [](const Fault& fault) {
    ProcessCondition condition;
    if (const auto* disk = std::get_if<DiskFault>(&fault.what)) disk->change(condition, 0);
    return condition.disk_changed_by.has_value();
  };
  storage_takes_time_ = s.storage.write != Storage{}.write || s.storage.flush != Storage{}.flush ||
                        engine.options.is_amendable || std::ranges::any_of(s.faults, changes_disks);
  const auto slows = [](const Fault& fault) { return std::holds_alternative<SlowFault>(fault.what); };
  steps_take_time_ = storage_takes_time_ || s.processes.step > Duration{} || std::ranges::any_of(s.faults, slows);
  if (engine.options.check_determinism) check_ = std::make_unique<DeterminismCheck>(s.processes.count);
  step_ = make_step();
  for (const Clock& c : s.clocks) {
    engine.facts.known.clocks_true = false;
    for (ProcessId p : c.processes.empty() ? engine.ids : c.processes) {
      at(p).own_clock().set_by(c.offset);
      at(p).own_clock().set_drift({}, c.drift_ppb);
    }
  }
}

void ProcessRunner::reseed(std::uint64_t seed) {
  timers_ = Key(seed, stream("tie"));
  for (SimulatedProcess& p : processes_) {
    p.random_key = Key(seed, stream("process")).of(index(p.id));
    p.fate_key = Key(seed, stream("message")).of(index(p.id));
  }
  for (const auto& [p, equipment] : equipment_.all()) equipment->reseed(Key(seed, stream("equipment")).of(index(p)));
}

void ProcessRunner::start() {
  for (SimulatedProcess& p : processes_) {
    if (engine_.options.stop && *engine_.options.stop) engine_.end(EndReason::Interrupted);
    if (engine_.ended) return;
    if (!engine_.is_here(p.id)) continue;
    if (engine_.order) engine_.order->note_start(p.id);
    const RecordId cause =
        engine_.scheduler.record({.at = engine_.scheduler.now(), .kind = Kind::Start, .process = p.id});
    take_step(p, cause, [](Process& process, Step& step) { process.start(step); });
  }
}

// ---- events -------------------------------------------------------------------------------------

void ProcessRunner::handle(std::uint32_t slot) {
  Scheduler& scheduler = engine_.scheduler;
  Event& e = scheduler.event(slot);
  SimulatedProcess& p = at(e.to);
  switch (e.kind) {
    case EventKind::Arrival:
      if (const auto reason = dropped_on_arrival(p, e)) {
        const auto delay = *reason == DropReason::Cut ? equipment_.handle_loss(e.from, e.to, e.bytes) : std::nullopt;
        if (delay) return scheduler.postpone(slot, scheduler.now() + *delay);
        drop_on_arrival(e, *reason);
        return scheduler.release(slot);
      }
      break;
    case EventKind::Timer:
      if (!is_due(p, slot)) return;
      break;
    case EventKind::StepEnds:
      if (e.incarnation == p.incarnation) end_unfinished(p);
      return scheduler.release(slot);
    case EventKind::Request:
      engine_.clients.plan_next(e);
      break;
    default:
      break;
  }
  if ((p.paused || p.busy) && (p.up || p.is_listening)) {
    if (p.paused) engine_.faults.count_effect(p.extras->condition.paused_by);
    return p.need_extras().inbox.push_back({slot, scheduler.now()});
  }
  execute(p, e, scheduler.now());
  scheduler.release(slot);
}

/// Is the timer due? It runs on the clock of its process, so it waits longer if the clock has stood still. If it is not
/// due, this schedules it again. If its process has crashed since it was set, this releases its slot.
bool ProcessRunner::is_due(SimulatedProcess& p, std::uint32_t slot) {
  Scheduler& scheduler = engine_.scheduler;
  Event& e = scheduler.event(slot);
  if (e.incarnation != p.incarnation) {
    scheduler.release(slot);
    return false;
  }
  if (engine_.is_ordered()) {
    p.clock.jump(std::max(Duration{}, e.at_time() - p.clock.read(scheduler.now())));
    return true;
  }
  const Duration stood_still = p.stood_still(scheduler.now());
  const Duration left = stood_still - Duration(e.time);
  e.time = stood_still.count();
  if (p.clock.frozen()) {
    e.time = left.count();
    engine_.faults.count_effect(p.extras->condition.frozen_by);
    p.extras->frozen_timers.push_back(slot);
    return false;
  }
  if (left > Duration{}) scheduler.postpone(slot, scheduler.now() + left);
  return left <= Duration{};
}

[[gnu::always_inline]] inline std::optional<DropReason> ProcessRunner::dropped_on_arrival(const SimulatedProcess& p,
                                                                                          const Event& e) {
  if (const FaultLine cut = engine_.network.cut_between(e.from, e.to)) {
    engine_.faults.count_effect(cut);
    return DropReason::Cut;
  }
  return p.up || p.is_listening ? std::nullopt : std::optional(DropReason::Down);
}

void ProcessRunner::drop_on_arrival(const Event& e, DropReason reason) {
  engine_.facts.note_drop(e.from, e.to, e.at_time(), reason);
  engine_.scheduler.record({.at = engine_.scheduler.now(),
                            .cause = {e.from, e.number},
                            .kind = Kind::Drop,
                            .process = e.to,
                            .peer = e.from,
                            .number = static_cast<std::uint64_t>(reason)});
}

/// The record for the delivery of a message that the network or a liar has changed.
[[gnu::noinline]] static Record changed_delivery(const Engine& engine, EquipmentOfRun& equipment, const Event& e) {
  Record delivery{.at = engine.scheduler.now(),
                  .cause = {e.from, e.number},
                  .kind = Kind::Deliver,
                  .process = e.to,
                  .peer = e.from,
                  .body = equipment.recorded_bytes(e.bytes)};
  if (Wire lie; engine.deployment.is_liar(e.from) && lie.read(e.bytes)) {
    delivery.number = 1;
    delivery.path = lie.path;
    delivery.type = lie.type;
    delivery.body = lie.body;
  }
  return delivery;
}

void ProcessRunner::execute(SimulatedProcess& p, Event& e, Time waiting_since) {
  const Time now = engine_.scheduler.now();
  if (waiting_since < now) engine_.facts.note_stall(now - waiting_since);
  if (e.kind == EventKind::Request || e.kind == EventKind::WaitingRequest) return engine_.clients.make_request(e);
  if (e.kind == EventKind::Timer) {
    ++engine_.facts.counts.timers;
    const RecordId cause =
        engine_.scheduler.record({.at = now, .cause = {p.id, e.number}, .kind = Kind::Fire, .process = p.id});
    return take_step(p, cause, [&](Process& process, Step& step) { process.wake(step, e.bytes); }, &e);
  }
  ++engine_.facts.counts.delivered;
  // A liar may send as late as it likes, so its delays say nothing about the network.
  if (!engine_.deployment.is_liar(e.from)) engine_.facts.note_delay(now - e.at_time(), e.at_time());
  // The usual record is made in the call, because the processor stalls if it copies a record that was just written.
  const RecordId cause =
      e.corrupted
          ? engine_.scheduler.record(changed_delivery(engine_, equipment_, e))
          : engine_.scheduler.record(
                {.at = now, .cause = {e.from, e.number}, .kind = Kind::Deliver, .process = p.id, .peer = e.from});
  const ProcessId from = has_twins_ ? engine_.deployment.identity(e.from) : e.from;
  if (engine_.lies.listens(p.id)) return receive_as_liar(p, cause, from, e);
  take_step(p, cause, [&](Process& process, Step& step) { receive_watched(process, step, from, e.bytes); }, &e);
}

/// The trace has the true message, and a note if the liar has acted on another one.
void ProcessRunner::receive_as_liar(SimulatedProcess& p, RecordId cause, ProcessId from, const Event& e) {
  const std::optional<Lie> heard = engine_.lies.hear(e.from, p.id, e.bytes);
  const std::string_view bytes = heard ? std::string_view(heard->bytes) : std::string_view(e.bytes);
  take_step(p, cause, [&](Process& process, Step& step) { receive_watched(process, step, from, bytes); });
  if (!heard) return;
  for (std::size_t line : heard->lines) engine_.faults.count_effect(line);
  if (!p.up || engine_.ended) return;
  engine_.scheduler.record({.at = engine_.scheduler.now(),
                            .cause = cause,
                            .kind = Kind::Note,
                            .process = p.id,
                            .body = "lies: it has acted on an old value in place of one in this message"});
}

/// Handles the events that wait, until there are none, or until the process is busy, paused or down.
void ProcessRunner::handle_waiting(SimulatedProcess& p) {
  auto& inbox = p.need_extras().inbox;
  while (!inbox.empty() && (p.up || p.is_listening) && !p.busy && !p.paused && !engine_.ended) {
    const auto [slot, since] = inbox.front();
    inbox.pop_front();
    execute(p, engine_.scheduler.event(slot), since);
    engine_.scheduler.release(slot);
  }
}

// ---- one step -----------------------------------------------------------------------------------

std::unique_ptr<Step> ProcessRunner::make_step() {
  auto step = std::make_unique<Step>();
  step->common_key = common_;
  step->marks = &marks_;
  if (!engine_.options.environment) step->equipment = &equipment_;
  step->sent_types = engine_.options.sent_types;
  step->signatures = &engine_.signatures;
  step->layers = engine_.options.layers && engine_.options.observer;
  // A broadcast causes a few local events for each process, so large systems need a higher limit.
  step->limit = std::max<std::size_t>(1'000'000, 20 * engine_.ids.size());
  return step;
}

[[gnu::always_inline]] inline void ProcessRunner::prepare(Step& step, const SimulatedProcess& p) const {
  step.reset();
  step.self = has_twins_ ? engine_.deployment.identity(p.id) : p.id;
  step.processes = p.knows_all ? std::span(engine_.ids) : std::span(engine_.ids).first(members_);
  step.now = p.read_clock(engine_.scheduler.now());
  step.clock_set_by = p.has_own_clock ? p.clock.was_set_by() : Duration{};
  step.random_key = p.random_key;
  if (!engine_.order) return;
  step.chooser = &engine_.order->numbers(p.id);
  engine_.order->numbers(p.id).begin_step();
}

/// Runs one step of a process. `action` calls the function of Process for the event. `id` is the record of the event,
/// which must be the last record of the trace. `input` is the event if it is a message or a timer.
template <class Action>
void ProcessRunner::take_step(SimulatedProcess& p, RecordId id, const Action& action, const Event* input) {
  const Cause cause{id, engine_.scheduler.records() - 1};
  prepare(*step_, p);
  if (p.extras) engine_.faults.count_effect(p.extras->condition.clock_changed_by);
  step_->buggified = p.extras ? &p.extras->condition.buggified : nullptr;
  try {
    if (!check_) {
      action(p.process, *step_);
    } else {
      Process& copy = check_->copy_of(p.id, p.process);
      action(p.process, *step_);
      if (equipment_.find(p.id)) {
        check_->forget(p.id);  // equipment cannot be copied
      } else {
        const auto second = make_step();
        second->marks = nullptr;  // they count once
        second->buggified = step_->buggified;
        prepare(*second, p);
        action(copy, *second);
        check_->compare(p.id, p.process, *step_, *second);
      }
    }
  } catch (const std::bad_alloc&) {
    throw;  // it depends on the machine, so it is no event of the run
  } catch (const std::exception& e) {
    // No algorithm has to survive false messages of honest processes, and a liar may crash.
    if (engine_.lies.was_misled(p.id) && !dynamic_cast<const NondeterminismError*>(&e))
      return crash(p.id, id, std::string("it has acted on its own lie, and failed: ") + e.what());
    return engine_.fail(p.id, id, e);
  }
  if (p.extras)
    for (const std::size_t line : std::exchange(step_->buggified_by, {})) engine_.faults.count_effect(line);
  if (engine_.triggers) return finish_watched_step(p, cause, input);
  if (is_step_over_now(p, cause)) release_effects(p, *step_, cause);
}

void ProcessRunner::request(ProcessId id, RecordId cause, const RequestInfo& request, std::string_view bytes) {
  take_step(at(id), cause, [&](Process& process, Step& step) { process.request(step, request, bytes); });
}

void ProcessRunner::recover(SimulatedProcess& p, RecordId cause) {
  take_step(p, cause, [](Process& process, Step& step) { process.recover(step); });
}

/// Returns true if the caller must release the effects of the step. A step that takes time keeps them for later, and a
/// store that fails crashes the process.
bool ProcessRunner::is_step_over_now(SimulatedProcess& p, const Cause& cause) {
  engine_.facts.counts.refused += step_->refused;
  if (engine_.order) engine_.order->numbers(p.id).end_step();
  Duration takes = engine_.scenario.processes.step;
  if (p.extras && p.extras->condition.slowed_by) {
    takes = p.extras->condition.step;
    engine_.faults.count_effect(p.extras->condition.slowed_by);
  }
  if (p.extras && p.extras->condition.disk_changed_by) count_disk_effects(p);
  if (step_->stores && storage_takes_time_) {
    std::string failure;
    takes += time_to_store(p, *step_, failure);
    if (!failure.empty()) {
      crash(p.id, cause.id, failure);
      return false;
    }
  }
  if (takes == Duration{}) return true;
  keep_unfinished(p, cause, takes);
  return false;
}

void ProcessRunner::keep_unfinished(SimulatedProcess& p, const Cause& cause, Duration takes) {
  Extras& extras = p.need_extras();
  extras.unfinished = std::move(step_);
  extras.unfinished_cause = cause;
  if (spare_steps_.empty()) {
    step_ = make_step();
  } else {
    step_ = std::move(spare_steps_.back());
    spare_steps_.pop_back();
  }
  p.busy = true;
  const Time end = engine_.scheduler.now() + takes;
  Event& e = engine_.scheduler.schedule(end, order::of(order::step_ends, index(p.id)), EventKind::StepEnds);
  e.to = p.id;
  e.incarnation = p.incarnation;
}

void ProcessRunner::end_unfinished(SimulatedProcess& p) {
  if (p.paused) {
    engine_.faults.count_effect(p.extras->condition.paused_by);
    p.is_late = true;
    return;
  }
  p.busy = p.is_late = false;
  auto step = std::move(p.extras->unfinished);
  if (engine_.triggers) {
    release_watched_effects(p, *step, p.extras->unfinished_cause);
    engine_.triggers->end_step();
  } else {
    release_effects(p, *step, p.extras->unfinished_cause);
  }
  step->reset();
  spare_steps_.push_back(std::move(step));
  handle_waiting(p);
}

bool ProcessRunner::finish_determinism_check() {
  if (!check_) return true;
  for (const SimulatedProcess& p : processes_) {
    try {
      if (check_->has_copy(p.id)) check_->compare_state(p.id, p.process);
    } catch (const NondeterminismError& difference) {
      engine_.fail(p.id, no_cause, difference);
      return false;
    }
  }
  return true;
}

}  // namespace faultline
