#include "sim/recording/scheduled.hpp"

#include <algorithm>

#include "sim/fault/fault.hpp"

namespace faultline {

/// One process with its schedule.
class ScheduledRun::ScheduledProcess final : public MergedRun::Part {
 public:
  ScheduledProcess(ScheduledRun& run, ProcessId p, const ProcessSchedule& schedule, const Deployment& deployment)
      : Part(run, p, deployment),
        schedule_(schedule),
        scheduled_run_(run) {
    for (const LateMessage& m : schedule.late) late_.emplace(std::pair(m.from, m.number), m.arrives);
  }

  // ---- Environment
  void send(Envelope&& envelope) override {
    const EnvelopeId sent = id_of(envelope);
    ScheduledProcess& receiver = *scheduled_run_.processes_[index(envelope.to)];
    Part::send(std::move(envelope));
    receiver.expect(scheduled_run_.sent_.at(sent));
  }
  void request_status(std::size_t fault, const ProcessStatus& own) override {
    scheduled_run_.resolve_targets(fault, id, own);
  }

  /// Is the next batch in the schedule? After the last one, the process handles each event when it is due.
  bool has_scheduled_batch() const { return next_ < schedule_.at.size(); }

  /// Returns the time of the next batch, or nothing if no event is left.
  std::optional<Time> next_batch_time() {
    if (simulator.ended()) return std::nullopt;
    if (has_scheduled_batch()) return schedule_.at[next_];
    std::optional<Time> due = simulator.next_due();
    if (!arriving_.empty()) due = std::min(due.value_or(Time::max()), arriving_.begin()->first);
    if (!resolved_targets_.empty()) due = std::min(due.value_or(Time::max()), resolved_targets_.begin()->first.first);
    if (!due) return std::nullopt;
    return std::max(*due, simulator.now());
  }

  /// Removes the events of the next batch from those that wait.
  Batch take_batch(Time at) {
    Batch batch{at, 0, {}, {}};
    while (!arriving_.empty() && arriving_.begin()->first <= at) {
      batch.envelopes.push_back(std::move(arriving_.begin()->second));
      arriving_.erase(arriving_.begin());
    }
    while (!resolved_targets_.empty() && resolved_targets_.begin()->first.first <= at) {
      batch.resolved_targets.push_back(std::move(resolved_targets_.begin()->second));
      resolved_targets_.erase(resolved_targets_.begin());
    }
    sort_events(batch);
    if (has_scheduled_batch()) ++next_;
    return batch;
  }

  /// The process learns the targets of a fault at this time.
  void expect(Time at, const ResolvedTargets& resolved) {
    resolved_targets_.emplace(std::pair(at, resolved.line), resolved);
  }

  /// Was the rank of this process killed after the batch that has just run?
  bool is_killed_now() const { return schedule_.killed && !has_scheduled_batch() && !simulator.ended(); }

 private:
  /// A message to this process was sent.
  void expect(const Sent& sent) {
    const Envelope& e = sent.envelope;
    const auto late = late_.find({e.from, sent.number_on_link});
    if (late == late_.end()) {
      arriving_.emplace(e.due, e);
    } else if (const std::optional<Time>& arrival = late->second) {
      arriving_.emplace(std::max(e.due, *arrival), e);
    }  // otherwise it is lost
  }

  const ProcessSchedule& schedule_;
  std::size_t next_ = 0;                                                        // batch of the schedule
  std::map<std::pair<ProcessId, std::uint64_t>, std::optional<Time>> late_;     // by sender and number; nothing: lost
  std::multimap<Time, Envelope> arriving_;                                      // by arrival
  std::map<std::pair<Time, std::uint64_t>, ResolvedTargets> resolved_targets_;  // by time and line of the plan
  ScheduledRun& scheduled_run_;
};

ScheduledRun::ScheduledRun(const Scenario& s, Deployment deployment, RunOptions options) : MergedRun(s, options) {
  for (const ScheduledFault& m : s.schedule.faults)
    fault_targets_[m.fault].resolved = ResolvedTargets{m.fault, !m.targets.empty(), m.targets};
  for (std::uint32_t p = 0; p < s.processes.count; ++p) {
    const ProcessSchedule& schedule = s.schedule.processes[p];
    auto process = std::make_unique<ScheduledProcess>(*this, ProcessId{p}, schedule, deployment);
    for (const auto& [fault, at] : schedule.targets_known) {
      const auto targets = fault_targets_.find(fault);
      if (targets != fault_targets_.end() && targets->second.resolved) process->expect(at, *targets->second.resolved);
    }
    processes_.push_back(process.get());
    add(std::move(process));
  }
}

ScheduledRun::~ScheduledRun() = default;

bool ScheduledRun::step() {
  if (ended_) return false;
  const auto has_failed = [](const ScheduledProcess* p) { return p->simulator.ended() == EndReason::Failed; };
  const bool is_failed = std::ranges::any_of(processes_, has_failed);
  ScheduledProcess* next = nullptr;
  Time time{};
  for (ScheduledProcess* p : processes_) {
    if (is_failed && !p->has_scheduled_batch()) continue;  // after a failure, only the schedule goes on
    const std::optional<Time> own = p->next_batch_time();
    if (!own || (next && *own >= time)) continue;
    next = p;
    time = *own;
  }
  if (next) {
    run_next_batch(*next, time);
    return true;
  }
  const EndReason reason = is_failed ? EndReason::Interrupted : EndReason::Quiescent;
  for (ScheduledProcess* p : processes_) p->simulator.finish(reason);
  finish();
  return false;
}

void ScheduledRun::run_next_batch(ScheduledProcess& p, Time at) {
  handle(p, p.take_batch(at));
  if (!p.is_killed_now()) return;
  p.is_killed = true;
  p.simulator.kill("its rank was killed");
}

/// Resolves the targets of a fault when all processes have told their status. A schedule that has the targets needs no
/// status.
void ScheduledRun::resolve_targets(std::size_t fault, ProcessId from, const ProcessStatus& status) {
  FaultTargets& targets = fault_targets_[fault];
  targets.statuses[from] = status;
  if (targets.resolved) return;
  std::vector<ProcessStatus> statuses(processes_.size(), ProcessStatus{.up = false, .paused = false, .leader = {}});
  for (const ScheduledProcess* p : processes_) {
    if (p->simulator.ended()) continue;
    const auto known = targets.statuses.find(p->id);
    if (known == targets.statuses.end()) return;
    statuses[index(p->id)] = known->second;
  }
  targets.resolved = processes_[index(from)]->simulator.resolve(fault, statuses);
  for (ScheduledProcess* p : processes_) p->expect(p->simulator.now(), *targets.resolved);
}

}  // namespace faultline
