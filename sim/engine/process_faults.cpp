// Carries out faults at a process: crashes and restarts, pauses, slow steps and wrong clocks.
#include <algorithm>
#include <utility>

#include "sim/engine/engine.hpp"
#include "sim/fault/syscall_site.hpp"
#include "sim/process/type_names.hpp"

namespace faultline {

void ProcessRunner::crash(ProcessId id, RecordId cause, std::string_view why) {
  SimulatedProcess& p = at(id);
  if (p.up) go_down(p, cause, why);
  else if (std::exchange(p.is_listening, false)) ++p.incarnation;
  const std::uint64_t record = engine_.scheduler.records() - 1;
  lose_power(p, cause);
  if (notes_states_) note_state(p, record, nullptr);
}

void ProcessRunner::lose_power(SimulatedProcess& p, RecordId cause) {
  const Time now = engine_.scheduler.now();
  Equipment* const equipment = equipment_.find(p.id);
  const std::string lost = equipment ? equipment->lose_power(p.read_clock(now) - p.clock.was_set_by()) : "";
  if (!lost.empty())
    engine_.scheduler.record({.at = now, .cause = cause, .kind = Kind::Note, .process = p.id, .body = lost});
  if (!p.extras) return;
  if (const std::uint64_t synced = equipment ? equipment->take_disk_effects() : 0; synced > 0) {
    engine_.faults.count_effect(p.extras->condition.disk_forgets_by, synced);
    engine_.facts.known.disks_honest = false;
  }
  const std::vector<FaultLine> forgotten = p.extras->disk.lose_cache(now);
  for (const FaultLine& line : forgotten) engine_.faults.count_effect(line);
  if (!forgotten.empty()) {
    engine_.facts.known.disks_honest = false;
    if (engine_.options.environment) engine_.options.environment->replace(p.extras->disk.contents());
  }
  // If the disk has forgotten stores, it had not come as far as the unfinished one.
  if (p.extras->unfinished && forgotten.empty()) tear_unfinished_store(p);
  drop_waiting_work(p);
}

void ProcessRunner::kill(ProcessId id, RecordId cause, std::string_view why) {
  SimulatedProcess& p = at(id);
  if (!p.up) return;
  go_down(p, cause, why);
  if (notes_states_) note_state(p, engine_.scheduler.records() - 1, nullptr);
  if (p.extras) drop_waiting_work(p);
  act_on_equipment(p, cause, [&](Equipment& equipment, Context& context) { p.is_listening = equipment.kill(context); });
}

std::uint64_t ProcessRunner::disturb(ProcessId id, RecordId cause, std::size_t line, bool begins) {
  std::uint64_t effects = 0;
  if (SimulatedProcess& p = at(id); p.up || p.is_listening)
    act_on_equipment(p, cause, [&](Equipment& equipment, Context& context) {
      effects = equipment.disturb(context, engine_.faults.resolved_line(line), line, begins);
    });
  return effects;
}

void ProcessRunner::connect_equipment() {
  equipment_.on_file_change = [&engine = engine_](const FileChange& change) {
    if (engine.options.observer) engine.options.observer->observe_file_change(change);
    return engine.triggers && engine.triggers->awaits(change.event, change.process, change.path);
  };
  equipment_.on_call = [&engine = engine_](const CallEvent& call) {
    if (engine.options.observer) engine.options.observer->observe_call(call);
    const TriggerEvent event = call.is_response ? TriggerEvent::Returns : TriggerEvent::Calls;
    return engine.triggers && engine.triggers->awaits(event, call.caller, call.request, call.callee);
  };
  equipment_.on_stack = [&engine = engine_](const StackEvent& stack) {
    if (engine.options.observer) engine.options.observer->observe_stack(stack);
  };
  equipment_.on_syscall = [&engine = engine_](const SyscallEvent& syscall) {
    if (engine.options.observer) engine.options.observer->observe_syscall(syscall);
    return engine.triggers && syscall.disk_error.empty() &&
           engine.triggers->stops_at_syscall(syscall.process, syscall.text);
  };
}

void ProcessRunner::act_on_equipment(SimulatedProcess& p, RecordId cause,
                                     const std::function<void(Equipment&, Context&)>& act) {
  Equipment* const equipment = equipment_.find(p.id);
  if (!equipment) return;
  const auto step = make_step();  // a fault at an event may come while `step_` is in use
  step->self = p.id;
  step->now = p.read_clock(engine_.scheduler.now());
  step->clock_set_by = p.clock.was_set_by();
  Context context(*step, p.process.root());
  act(*equipment, context);
  for (const Effect& timer : step->effects) set_timer(p, *step, timer, cause);
}

void ProcessRunner::go_down(SimulatedProcess& p, RecordId cause, std::string_view why) {
  const Time now = engine_.scheduler.now();
  p.up = p.paused = p.busy = p.is_late = false;
  ++p.incarnation;
  engine_.scheduler.record({.at = now, .cause = cause, .kind = Kind::Crash, .process = p.id, .body = why});
  if (engine_.options.observer) engine_.options.observer->crash(p.id, now);
  // Finding the bound visits all processes.
  engine_.facts.note_crash(p.id, now, engine_.facts.has_lost_message_of(p.id) ? synchrony_bound() : std::nullopt);
  engine_.facts.note_disturbance(now);
  engine_.faults.note_crash(p.id);
  engine_.clients.note_crash(p.id);
}

/// Drops the unfinished step of a process, and the events that wait for it.
void ProcessRunner::drop_waiting_work(SimulatedProcess& p) {
  p.busy = false;
  if (p.extras->unfinished) {
    p.extras->unfinished->reset();
    spare_steps_.push_back(std::move(p.extras->unfinished));
  }
  for (auto timer : std::exchange(p.extras->frozen_timers, {})) engine_.scheduler.release(timer);
  for (const auto& [slot, since] : std::exchange(p.extras->inbox, {})) {
    engine_.facts.note_stall(engine_.scheduler.now() - since);
    const Event& e = engine_.scheduler.event(slot);
    if (e.kind == EventKind::Arrival) drop_on_arrival(e, DropReason::Down);
    else if (e.kind != EventKind::Timer) engine_.clients.make_request(e);  // recorded as skipped
    engine_.scheduler.release(slot);
  }
}

void ProcessRunner::count_disk_effects(SimulatedProcess& p) {
  Equipment* const equipment = equipment_.find(p.id);
  const std::uint64_t effects = equipment ? equipment->take_disk_effects() : 0;
  if (effects == 0) return;
  const ProcessCondition& condition = p.extras->condition;
  engine_.faults.count_effect(condition.disk_changed_by, effects);
  if (condition.disk_full || condition.disk_errors > 0) engine_.facts.known.disks_honest = false;
}

void ProcessRunner::restart(ProcessId id, RecordId cause) {
  SimulatedProcess& p = at(id);
  if (p.up) return;
  const Time now = engine_.scheduler.now();
  engine_.faults.note_restart(id);
  if (std::exchange(p.is_listening, false)) {
    ++p.incarnation;
    if (p.extras) drop_waiting_work(p);
  }
  const DiskSnapshot disk = load_disk(p);
  const bool is_damaged = p.extras && engine_.scenario.storage.checksums && p.extras->disk.is_damaged();
  const auto problem = is_damaged ? std::optional<std::string>("what its disk holds does not match its checksum")
                                  : p.process.restart(disk);
  if (check_) check_->forget(id);
  if (problem) {  // the process stays down
    engine_.scheduler.record({.at = now, .cause = cause, .kind = Kind::Unreadable, .process = id, .body = *problem});
    return;
  }
  p.up = true;
  engine_.facts.known.crashes_final = false;
  const RecordId restarted =
      engine_.scheduler.record({.at = now, .cause = cause, .kind = Kind::Restart, .process = id});
  if (engine_.options.observer) engine_.options.observer->restart(id, now);
  engine_.facts.note_disturbance(now);
  recover(p, restarted);
  engine_.clients.go_on(id);
}

void ProcessRunner::set_condition(ProcessId id, const ProcessCondition& condition, RecordId cause) {
  SimulatedProcess& p = at(id);
  p.need_extras().condition = condition;
  equipment_.set_condition(id, condition);
  if (!condition.disk_forgets_by) p.extras->disk.flush_cache();
  if (condition.clock_changed_by) engine_.facts.known.clocks_true = false;
  const auto drift = condition.drift_ppb.value_or(configured_drift(id));
  if (drift != p.clock.drift_ppb()) p.own_clock().set_drift(engine_.scheduler.now(), drift);
  if (condition.frozen_by) p.own_clock().freeze(engine_.scheduler.now());
  else if (p.clock.frozen() && !engine_.is_ordered()) thaw_clock(p);
  pause_or_resume(p, cause);
}

void ProcessRunner::pause_or_resume(SimulatedProcess& p, RecordId cause) {
  const bool pause = p.extras->condition.paused_by.has_value();
  if (!p.up || pause == p.paused) return;
  p.paused = pause;
  const Kind kind = pause ? Kind::Pause : Kind::Resume;
  engine_.scheduler.record({.at = engine_.scheduler.now(), .cause = cause, .kind = kind, .process = p.id});
  if (pause) return;
  if (p.is_late) end_unfinished(p);
  else handle_waiting(p);
}

void ProcessRunner::set_clock_forward(ProcessId id, Duration by) {
  engine_.facts.known.clocks_true = false;
  at(id).own_clock().set_by(by);
}

bool ProcessRunner::fire_timer(ProcessId id, const std::string& type) {
  const std::vector<std::uint32_t> types = types_named(type);
  const auto left = engine_.scheduler.make_first_due([&](const Event& e) {
    Wire timer;
    return e.kind == EventKind::Timer && e.to == id && e.incarnation == at(id).incarnation && timer.read(e.bytes) &&
           (type.empty() || std::ranges::count(types, timer.type) > 0);
  });
  if (left) set_clock_forward(id, *left);
  return left.has_value();
}

/// Lets the clock run again, and with it the timers that were due while it stood still.
void ProcessRunner::thaw_clock(SimulatedProcess& p) {
  const Time now = engine_.scheduler.now();
  p.own_clock().thaw(now);
  for (auto slot : std::exchange(p.extras->frozen_timers, {})) {
    Event& timer = engine_.scheduler.event(slot);
    const Duration left(std::exchange(timer.time, p.stood_still(now).count()));
    engine_.scheduler.postpone(slot, now + left);
  }
}

void ProcessRunner::stop_clocks() {
  for (SimulatedProcess& p : processes_) p.own_clock().freeze(engine_.scheduler.now());
}

void ProcessRunner::let_clocks_run() {
  for (SimulatedProcess& p : processes_) p.own_clock().thaw(engine_.scheduler.now());
}

void ProcessRunner::postpone_timer(std::uint32_t slot) {
  const Time now = engine_.scheduler.now();
  Event& timer = engine_.scheduler.event(slot);
  const SimulatedProcess& p = at(timer.to);
  const Duration left = std::max(Duration{}, timer.at_time() - p.read_clock(now));
  timer.time = p.stood_still(now).count();
  engine_.scheduler.postpone(slot, engine_.scheduler.due_after(p.clock.global(left)));
}

/// The drift that the scenario gives to the clock of this process, without faults.
std::int64_t ProcessRunner::configured_drift(ProcessId p) const {
  std::int64_t drift = 0;
  for (const Clock& c : engine_.scenario.clocks)
    if (covers(c.processes, p)) drift = c.drift_ppb;
  return drift;
}

}  // namespace faultline
