// Carries out the effects of a step: stores, messages, timers and indications.
#include "sim/engine/engine.hpp"
#include "sim/engine/process_runner.hpp"
#include "sim/process/unlisted.hpp"

namespace faultline {

/// Stores first, because a message may rely on data that must survive a crash. Then carries out the other effects.
void ProcessRunner::release_effects(SimulatedProcess& p, const Step& step, const Cause& cause) {
  if (step.stores && !store(p, step, cause.id)) return crash(p.id, cause.id, "its disk gave an input/output error");
  carry_out(p, step, step.effects, cause);
  if (notes_states_) note_state(p, cause.position, &step);
}

void ProcessRunner::note_state(SimulatedProcess& p, std::uint64_t record, const Step* completed) {
  const bool is_up = completed != nullptr;
  if (p.extras || !is_up || steps_take_time_)
    p.need_extras().was_down_or_recovering = !is_up || p.process.is_recovering();
  if (!shows_states_) return;
  const Process* state = &p.process;
  if (!is_up || steps_take_time_) {
    Process& copy = p.need_extras().shown.emplace(p.process);
    if (!is_up) copy.restart(p.extras->disk.contents());
    state = &copy;
  }
  engine_.options.observer->observe_state(
      {engine_.scheduler.now(), record, p.id, state, is_up, is_up ? &completed->retired() : nullptr});
}

void ProcessRunner::carry_out(SimulatedProcess& p, const Step& step, std::span<const Effect> effects,
                              const Cause& cause) {
  const Time now = engine_.scheduler.now();
  std::uint64_t sends_left = engine_.order ? engine_.order->most_sends().value_or(~0ull) : ~0ull;
  if (sends_left == 0) return;
  if (p.sent_before.is_large())
    for (const Effect& e : effects)
      if (e.kind == Effect::Kind::Send) p.sent_before.prefetch(mix(p.content_of(e.to, step.text(e))));
  for (const Effect& e : effects) {
    switch (e.kind) {
      case Effect::Kind::Send:
        if (has_twins_) send_with_twins(p, step, e, cause.id);
        else send_to(e.to, p, step, e, cause.id);
        if (--sends_left == 0) return;
        break;
      case Effect::Kind::SetTimer:
        set_timer(p, step, e, cause.id);
        break;
      case Effect::Kind::CancelTimers:
        cancel_timers(p, step.text(e));
        break;
      case Effect::Kind::Indication:
        indicate(p, e, cause.id);
        break;
      case Effect::Kind::LayerRequest:
      case Effect::Kind::LayerIndication:
        if (engine_.options.observer)
          engine_.options.observer->observe(
              {now, cause.position, p.id, e.module, e.kind == Effect::Kind::LayerRequest, e.type, e.value});
        break;
      case Effect::Kind::Unreadable:
        ++engine_.facts.known.unreadable;
        [[fallthrough]];
      case Effect::Kind::Note:
        engine_.scheduler.record({.at = now,
                                  .cause = cause.id,
                                  .kind = e.kind == Effect::Kind::Note ? Kind::Note : Kind::Unreadable,
                                  .process = p.id,
                                  .path = e.module->path(),
                                  .body = step.text(e)});
        if (e.kind == Effect::Kind::Note || engine_.facts.known.corrupted > 0 || engine_.options.environment) break;
        if (const auto mistake = explain_unlisted(e, engine_.deployment))
          return engine_.fail(p.id, cause.id, std::logic_error(*mistake));
        break;
      case Effect::Kind::Store:
        break;  // store() has done it
    }
  }
}

void ProcessRunner::indicate(SimulatedProcess& p, const Effect& e, RecordId cause) {
  const Time now = engine_.scheduler.now();
  ++engine_.facts.counts.indications;
  indication_.resize(e.type->encoded_size(e.value));
  e.type->encode(e.value, indication_.data());
  const auto number = engine_.scheduler.records();
  engine_.scheduler.record(
      {.at = now, .cause = cause, .kind = Kind::Indication, .process = p.id, .type = e.type->id, .body = indication_});
  if (engine_.options.observer)
    engine_.options.observer->observe({now, number, p.id, e.module, false, e.type, e.value});
  if (e.module->algorithm().port->is_answer(e.type->id)) engine_.clients.note_answer(p.id);
}

void ProcessRunner::set_timer(SimulatedProcess& p, const Step& step, const Effect& e, RecordId cause) {
  Scheduler& scheduler = engine_.scheduler;
  const Time now = scheduler.now();
  const auto bytes = step.text(e);
  const Wire wire = Wire::written(bytes, e.path_size);
  const RecordId timer = scheduler.record({.at = now,
                                           .cause = cause,
                                           .kind = Kind::SetTimer,
                                           .process = p.id,
                                           .number = static_cast<std::uint64_t>(e.after.count()),
                                           .path = wire.path,
                                           .type = wire.type,
                                           .body = wire.body});
  const bool is_extension = now > engine_.scenario.until;
  if (!is_extension || engine_.facts.has_losses_since_disturbance()) engine_.facts.note_timer(e.after);
  const Time due = scheduler.due_after(p.clock.global(e.after));
  const Key key = timers_.of(index(p.id), hash_of(bytes), static_cast<std::uint64_t>(due.time_since_epoch().count()));
  Event& event = scheduler.schedule(due, order::random(key.value, timer.number), EventKind::Timer);
  event.to = p.id;
  event.incarnation = p.incarnation;
  event.number = timer.number;
  event.time = p.stood_still(now).count();
  // A schedule counts timers in the order of these times, so they must not depend on the end of the run.
  constexpr Duration longest = Duration::max() / 2;  // so that the sum cannot overflow
  if (engine_.is_ordered()) event.set_time(p.clock.read(now) + std::min(e.after, longest));
  event.bytes.assign(bytes);
}

void ProcessRunner::cancel_timers(SimulatedProcess& p, std::string_view prefix) {
  Scheduler& scheduler = engine_.scheduler;
  const auto is_cancelled = [&](Time, const Event& e) {
    return e.kind == EventKind::Timer && e.to == p.id && std::string_view(e.bytes).starts_with(prefix);
  };
  scheduler.cancel_if(is_cancelled);
  if (!p.extras) return;
  const auto release_if_cancelled = [&](std::uint32_t slot) {
    if (!is_cancelled({}, scheduler.event(slot))) return false;
    scheduler.release(slot);
    return true;
  };
  std::erase_if(p.extras->frozen_timers, release_if_cancelled);
  std::erase_if(p.extras->inbox, [&](const Waiting& waiting) { return release_if_cancelled(waiting.slot); });
}

// ---- messages -----------------------------------------------------------------------------------

/// A message to a process that exists twice goes to both copies. A message to itself stays with the copy that sends it.
void ProcessRunner::send_with_twins(SimulatedProcess& p, const Step& step, const Effect& e, RecordId cause) {
  const Deployment& deployment = engine_.deployment;
  if (deployment.identity(p.id) == e.to) return send_to(p.id, p, step, e, cause);
  send_to(e.to, p, step, e, cause);
  for (ProcessId twin : engine_.ids)
    if (deployment.is_twin(twin) && deployment.identity(twin) == e.to) send_to(twin, p, step, e, cause);
}

void ProcessRunner::record_drop(const Message& m, DropReason reason) {
  engine_.facts.note_drop(m.from, m.to, m.sent, reason);
  engine_.scheduler.record({.at = m.sent,
                            .cause = {m.from, m.record},
                            .kind = Kind::Drop,
                            .process = m.from,
                            .peer = m.to,
                            .number = static_cast<std::uint64_t>(reason)});
}

void ProcessRunner::send_to(ProcessId to, SimulatedProcess& p, const Step& step, const Effect& e, RecordId cause) {
  const Time now = engine_.scheduler.now();
  const auto bytes = step.text(e);
  const Wire wire = Wire::written(bytes, e.path_size);
  ++engine_.facts.counts.sent;
  const RecordId sent = engine_.scheduler.record({.at = now,
                                                  .cause = cause,
                                                  .kind = Kind::Send,
                                                  .process = p.id,
                                                  .peer = to,
                                                  .number = p.sends++,
                                                  .path = wire.path,
                                                  .type = wire.type,
                                                  .body = equipment_.recorded_bytes(wire.body)});
  if (index(to) >= engine_.ids.size()) {
    ++engine_.facts.known.unreadable;
    engine_.scheduler.record({.at = now,
                              .cause = sent,
                              .kind = Kind::Unreadable,
                              .process = p.id,
                              .body = "sent to a process that does not exist"});
    return;
  }
  const Message message{p.id, to, bytes, sent.number, now};
  const Key key = p.message_key(to, bytes);
  const Link* const link = engine_.lies.is_idle() ? engine_.network.plain_link(p.id, to) : nullptr;
  if (!link) return send_disturbed(message, key);
  engine_.faults.count_effect(link->fault);
  const Fate::Copy copy = Links::delay(*link, key);
  schedule_arrival(message, copy.after, copy.order, false);
}

/// Sends a message that a liar may change, or that the network may do more with than to delay it.
void ProcessRunner::send_disturbed(Message message, Key key) {
  std::optional<Lie> lie;
  if (!engine_.lies.is_idle()) lie = engine_.lies.tell(message, key);
  if (lie) {
    for (std::size_t line : lie->lines) engine_.faults.count_effect(line);
    if (lie->is_silence) return record_drop(message, DropReason::Withheld);
    message.is_lie = !lie->bytes.empty();
    if (message.is_lie) message.bytes = lie->bytes;
  }
  Fate fate = engine_.network.send(message, key);
  engine_.faults.count_effect(fate.fault);
  if (fate.held) return;
  if (fate.dropped) {
    const auto retransmission = equipment_.handle_loss(message.from, message.to, message.bytes);
    return retransmission ? schedule_arrival(message, *retransmission, 0, false) : record_drop(message, *fate.dropped);
  }
  if (lie)
    for (Fate::Copy& copy : fate.copy) copy.after += lie->late;
  transmit(message, fate.copy[0]);
  if (fate.copies == 1) return;
  ++engine_.facts.counts.duplicated;
  engine_.scheduler.record({.at = message.sent,
                            .cause = {message.from, message.record},
                            .kind = Kind::Duplicate,
                            .process = message.from,
                            .peer = message.to});
  transmit(message, fate.copy[1]);
}

/// Sends one copy of a message, and flips a bit if its fate is to be corrupted.
void ProcessRunner::transmit(const Message& m, const Fate::Copy& copy) {
  if (!copy.corrupted) return schedule_arrival(m, copy.after, copy.order, m.is_lie);
  std::string flipped(m.bytes);
  const auto bit = copy.noise % (flipped.size() * 8);
  flipped[bit / 8] = static_cast<char>(flipped[bit / 8] ^ (1 << (bit % 8)));
  engine_.facts.note_corruption(m.from, m.to, m.sent);
  Message changed = m;
  changed.bytes = flipped;
  schedule_arrival(changed, copy.after, copy.order, true);
}

[[gnu::noinline]] void ProcessRunner::send_elsewhere(const Message& m, Time due, std::uint64_t order, bool corrupted) {
  engine_.options.environment->send({.from = m.from,
                                     .to = m.to,
                                     .number = envelopes_++,
                                     .record = m.record,
                                     .corrupted = corrupted,
                                     .order = order,
                                     .sent = m.sent,
                                     .due = due,
                                     .bytes = std::string(m.bytes)});
}

void ProcessRunner::schedule_arrival(const Message& m, Duration after, std::uint64_t order, bool corrupted) {
  const Time due = engine_.scheduler.now() + after;
  if (!engine_.is_here(m.to)) return send_elsewhere(m, due, order, corrupted);
  // The delay counts even if the receiver crashes before. A liar may send as late as it likes.
  if (!engine_.deployment.is_liar(m.from)) engine_.facts.note_delay(after, m.sent);
  Event& e = engine_.scheduler.schedule(due, order, EventKind::Arrival);
  e.to = m.to;
  e.from = m.from;
  e.number = m.record;
  e.set_time(m.sent);
  e.corrupted = corrupted;
  if (m.bytes.size() <= 84) return e.bytes.assign(m.bytes);
  if (std::string_view(last_long_bytes_) != m.bytes) last_long_bytes_.assign(m.bytes);
  e.bytes = last_long_bytes_;
}

void ProcessRunner::lose(std::uint32_t slot) {
  const Event& e = engine_.scheduler.event(slot);
  drop_on_arrival(e, engine_.deployment.is_liar(e.from) ? DropReason::Withheld : DropReason::Loss);
  engine_.scheduler.release(slot);
}

void ProcessRunner::duplicate(std::uint32_t slot) {
  const Event e = engine_.scheduler.event(slot);
  ++engine_.facts.counts.duplicated;
  engine_.scheduler.record({.at = engine_.scheduler.now(),
                            .cause = {e.from, e.number},
                            .kind = Kind::Duplicate,
                            .process = e.from,
                            .peer = e.to});
  schedule_arrival({e.from, e.to, e.bytes, e.number, e.at_time()}, Duration{}, e.order, e.corrupted);
}

/// The messages arrive before all other messages of this instant. Those of one sender keep the order of their sending.
void ProcessRunner::deliver_now(const std::vector<KeptMessage>& messages, std::size_t line, bool again) {
  const Time now = engine_.scheduler.now();
  std::map<ProcessId, std::uint64_t> counts;  // by sender
  for (const KeptMessage& m : messages) {
    if (again) {
      engine_.faults.count_effect(line);
      ++engine_.facts.counts.duplicated;
      engine_.scheduler.record(
          {.at = now, .cause = {m.from, m.record}, .kind = Kind::Duplicate, .process = m.from, .peer = m.to});
    }
    const Message message{m.from, m.to, m.bytes, m.record, again ? now : m.sent, m.is_lie};
    schedule_arrival(message, Duration{}, order::of(order::request, counts[m.from]++), m.is_lie);
  }
}

}  // namespace faultline
