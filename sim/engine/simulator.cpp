#include "sim/engine/simulator.hpp"

#include <algorithm>

#include "sim/core/json.hpp"
#include "sim/core/vocabulary.hpp"
#include "sim/engine/engine.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/reseed.hpp"

namespace faultline {

// ---- the parts ----------------------------------------------------------------------------------

static std::vector<ProcessId> all_processes(std::uint32_t count) {
  std::vector<ProcessId> ids;
  ids.reserve(count);
  for (std::uint32_t p = 0; p < count; ++p) ids.push_back(ProcessId{p});
  return ids;
}

Engine::Engine(const Scenario& s, Deployment d, RunOptions o)
    : scenario(s),
      deployment(std::move(d)),
      options(o),
      ids(all_processes(s.processes.count)),
      triggers(TriggerWatcher::make(*this)),
      scheduler(s.processes.count, s.until + o.extension, triggers ? triggers.get() : o.sink, o.digest, o.most_pending),
      facts(s.processes.count),
      signatures(s.seed, s.protocol.signatures),
      network(s),
      lies(deployment, signatures, deployment.members(s.processes.count)),
      processes(*this),
      clients(*this),
      faults(*this),
      order(s.schedule.events.empty() ? nullptr : std::make_unique<EventOrder>(*this)) {
  network.adapt_to_transports(deployment);
  network.set_services(process_of_services(s));
  lies.prepare(s);
  processes.equipment().attach(*this);
  schedule_reseeds(Time{});
}

void Engine::schedule_reseeds(Time from) {
  for (const ScenarioReseed& reseed : scenario.reseeds) {
    if (reseed.at < from) continue;
    Event& event = scheduler.schedule(reseed.at, order::of(order::fault_begins, 0), EventKind::Reseed);
    event.to = event.from = ProcessId{0};  // wins the tie with the first fault, so it precedes all events of its time
  }
}

void Engine::reseed() {
  const std::uint64_t seed = seed_at(scenario, scheduler.now());
  network.reseed(seed);
  processes.reseed(seed);
  clients.reseed(seed);
}

void Engine::end(EndReason reason) {
  if (ended) return;
  if (reason != EndReason::Failed && !processes.finish_determinism_check()) return;
  ended = reason;
  facts.counts.overdue = clients.count_overdue();
  for (const KeptMessage& m : network.held()) facts.note_drop(m.from, m.to, m.sent, DropReason::Loss);
  scheduler.record(
      {.at = scheduler.now(), .kind = Kind::End, .process = nobody, .number = static_cast<std::uint64_t>(reason)});
}

void Engine::fail(ProcessId p, RecordId cause, FailureCode code, std::string_view what) {
  failure_code = std::move(code);
  const bool is_crash = failure_code.kind == FailureKind::Crash;
  const std::string when = is_crash ? " at " + json::to_text(scheduler.now().time_since_epoch()) : "";
  Vocabulary words;
  for (const PlacedMachine& machine : placed_machines(scenario)) words.processes.push_back(machine.name);
  failure = (p == nobody ? "" : words.process(p) + when + ": ") + std::string(what);
  scheduler.record({.at = scheduler.now(), .cause = cause, .kind = Kind::Failure, .process = p, .body = what});
  end(EndReason::Failed);
}

// ---- the run ------------------------------------------------------------------------------------

Simulator::Simulator(const Scenario& s, Deployment deployment, RunOptions options)
    : engine_(std::make_unique<Engine>(s, std::move(deployment), options)) {}
Simulator::~Simulator() = default;

bool Simulator::start() {
  started_ = true;
  if (engine_->is_ordered() && !engine_->options.clocks_run) engine_->processes.stop_clocks();
  engine_->processes.start();
  return true;
}

bool Simulator::step() {
  Engine& engine = *engine_;
  Scheduler& scheduler = engine.scheduler;
  const auto end = [&](EndReason reason) {
    engine.end(reason);
    return false;
  };
  if (engine.ended) return false;
  if (!started_) return start();
  if (scheduler.is_overfull()) {
    engine.fail(nobody, no_cause, {FailureKind::TooManyEvents},
                "more than " + std::to_string(engine.options.most_pending) + " events wait at one time; " +
                    "use fewer processes, or let them have fewer messages and timers on the way at once");
    return false;
  }
  if (engine.is_ordered()) return step_in_order();
  if (scheduler.pending() == 0) return end(EndReason::Quiescent);
  const Time due = scheduler.first_due();
  if (due > scheduler.end()) {
    scheduler.set_now(scheduler.end());
    return end(EndReason::Until);
  }
  if (engine.facts.counts.events == engine.options.most_events) return end(EndReason::Limit);
  const auto slot = scheduler.take_next();
  scheduler.set_now(due);
  constexpr std::uint64_t check_every = 1 << 20;
  if (++engine.facts.counts.events % check_every == 0 && time_stands_still()) return false;
  handle(slot);
  return !engine.ended;
}

/// Lets the next event of the schedule happen.
bool Simulator::step_in_order() {
  Engine& engine = *engine_;
  if (engine.facts.counts.events == engine.options.most_events) engine.end(EndReason::Limit);
  if (engine.ended) return false;
  if (const auto slot = engine.order->take_next()) {
    ++engine.facts.counts.events;
    handle(*slot);
    engine.order->note_handled();
  }
  return !engine.ended;
}

[[gnu::always_inline]] inline void Simulator::handle(std::uint32_t slot) {
  const Event& event = engine_->scheduler.event(slot);
  if (event.kind < EventKind::FaultBegins) return engine_->processes.handle(slot);
  if (event.kind == EventKind::FaultBegins) engine_->faults.begin(event.line);
  else if (event.kind == EventKind::FaultEnds) engine_->faults.end(event.line);
  else if (event.kind == EventKind::ChurnTurn) engine_->faults.end_churn_period(event.line, event.to, event.number);
  else engine_->reseed();
  engine_->scheduler.release(slot);
}

/// Do events cause each other without end, while no simulated time passes? This assumes so if there were more than 4
/// million events at one time, and at least 16 times as many as ever waited then.
bool Simulator::time_stands_still() {
  constexpr std::uint64_t generations = 16;
  constexpr std::uint64_t least = 1 << 22;
  const Time now = engine_->scheduler.now();
  const auto events = engine_->facts.counts.events;
  if (now != last_checked_) {
    last_checked_ = now;
    events_before_ = events;
    most_pending_since_ = 0;
  }
  most_pending_since_ = std::max(most_pending_since_, engine_->scheduler.pending());
  const auto here = events - events_before_;
  if (here < least || here < generations * most_pending_since_) return false;
  engine_->fail(nobody, no_cause, {FailureKind::TimeStandsStill},
                "time stands still: " + std::to_string(here) + " events have happened at " +
                    json::to_text(now.time_since_epoch()) +
                    ", each because of another; is there a timer or a latency of 0?");
  return true;
}

EndReason Simulator::run() {
  while (step()) {}
  return *engine_->ended;
}

void Simulator::finish(EndReason reason) { engine_->end(reason); }

// ---- the results --------------------------------------------------------------------------------

Time Simulator::now() const { return engine_->scheduler.now(); }
std::optional<EndReason> Simulator::ended() const { return engine_->ended; }
std::uint64_t Simulator::digest() const { return engine_->scheduler.chains().digest(); }
std::uint32_t Simulator::processes() const { return static_cast<std::uint32_t>(engine_->ids.size()); }
const Process& Simulator::process(ProcessId p) const { return engine_->processes.process(p); }
bool Simulator::is_up(ProcessId p) const { return engine_->processes.is_up(p); }
std::size_t Simulator::count_waiting(ProcessId p) const { return engine_->processes.count_waiting(p); }
bool Simulator::is_cut(ProcessId from, ProcessId to) const {
  return static_cast<bool>(engine_->network.cut_between(from, to));
}
void Simulator::each_held_request(const std::function<void(const Record&)>& visit) const {
  engine_->clients.each_held_request(visit);
}
const std::string& Simulator::failure() const { return engine_->failure; }
const FailureCode& Simulator::failure_code() const { return engine_->failure_code; }
std::vector<FaultReport> Simulator::faults() const { return engine_->faults.reports(); }
std::vector<std::uint64_t> Simulator::fault_effects() const { return engine_->faults.effects(); }
std::vector<Fault> Simulator::resolved() const { return engine_->faults.resolved_plan(); }
std::optional<Duration> Simulator::synchrony_bound() const { return engine_->processes.synchrony_bound(); }

RunCounts Simulator::counts() const {
  RunCounts counts = engine_->facts.counts;
  counts.records = engine_->scheduler.records();
  return counts;
}

const EquipmentOfRun& Simulator::equipment() const { return engine_->processes.equipment(); }

RunFacts Simulator::facts() const {
  const Simulator* const all[] = {this};
  return facts(all);
}
RunFacts Simulator::facts(std::span<const Simulator* const> parts) {
  std::vector<Engine*> engines;
  for (const Simulator* part : parts) engines.push_back(part->engine_.get());
  return FactCollector::summarize(engines);
}

}  // namespace faultline
