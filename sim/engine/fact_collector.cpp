#include "sim/engine/fact_collector.hpp"

#include <algorithm>

#include "sim/engine/engine.hpp"
#include "sim/fault/lasting.hpp"

namespace faultline {

void RunCounts::add(const RunCounts& o) {
  events += o.events;
  records += o.records;
  requests += o.requests;
  skipped += o.skipped;
  indications += o.indications;
  overdue += o.overdue;
  abandoned += o.abandoned;
  sent += o.sent;
  delivered += o.delivered;
  duplicated += o.duplicated;
  corrupted += o.corrupted;
  lost += o.lost;
  cut += o.cut;
  to_down += o.to_down;
  queue_full += o.queue_full;
  withheld += o.withheld;
  refused += o.refused;
  timers += o.timers;
  stores += o.stores;
}

FactCollector::FactCollector(std::uint32_t processes) {
  known.processes = processes;
  known.crashed.assign(processes, false);
}

// ---- while the run goes on ----------------------------------------------------------------------

void FactCollector::note_disturbance(Time now) {
  known.last_disturbance = now;
  known.worst_delay_since_disturbance = {};
  last_old_arrival_ = last_arrival_;
  losses_since_disturbance_.clear();
  sent_before_disturbance_ = counts.sent;
  lost_before_disturbance_ = counts.lost;
}

/// If a process crashes within `bound` after it sent a message that was lost, the loss does not count. The message
/// could have been lost because of the crash.
void FactCollector::note_crash(ProcessId p, Time now, std::optional<Duration> bound) {
  known.crashed[index(p)] = true;
  const auto lost = first_loss_.find(p);
  if (lost != first_loss_.end() && now - lost->second <= bound) first_loss_.erase(lost);
}

void FactCollector::note_loss(ProcessId from, ProcessId to, Time sent) {
  const Pair pair{from, to};
  losses_.insert(pair);
  losses_since_disturbance_.insert(pair);
  first_loss_.try_emplace(from, sent);
}

void FactCollector::note_drop(ProcessId from, ProcessId to, Time sent, DropReason reason) {
  switch (reason) {
    case DropReason::Loss:
      ++counts.lost;
      break;
    case DropReason::Cut:
      ++counts.cut;
      break;
    case DropReason::Down:
      ++counts.to_down;
      return;  // the link has lost nothing
    case DropReason::QueueFull:
      ++counts.queue_full;
      break;
    case DropReason::Withheld:
      ++counts.withheld;
      return;  // likewise
  }
  note_loss(from, to, sent);
}

void FactCollector::note_corruption(ProcessId from, ProcessId to, Time sent) {
  ++counts.corrupted;
  ++known.corrupted;
  note_loss(from, to, sent);
}

void FactCollector::note_timer(Duration after) {
  known.longest_timer = std::max(known.longest_timer, after);
  const bool is_shorter = known.shortest_timer == Duration{} || after < known.shortest_timer;
  if (is_shorter && after > Duration{}) known.shortest_timer = after;
}

// ---- when it is over ----------------------------------------------------------------------------

void FactCollector::add(const FactCollector& other) {
  const RunFacts& o = other.known;
  for (std::size_t p = 0; p < known.crashed.size(); ++p) known.crashed[p] = known.crashed[p] || o.crashed[p];
  known.last_disturbance = std::max(known.last_disturbance, o.last_disturbance);
  known.worst_delay = std::max(known.worst_delay, o.worst_delay);
  known.worst_delay_since_disturbance = std::max(known.worst_delay_since_disturbance, o.worst_delay_since_disturbance);
  known.worst_stall = std::max(known.worst_stall, o.worst_stall);
  known.crashes_final = known.crashes_final && o.crashes_final;
  known.clocks_true = known.clocks_true && o.clocks_true;
  known.disks_honest = known.disks_honest && o.disks_honest;
  known.longest_timer = std::max(known.longest_timer, o.longest_timer);
  if (known.shortest_timer == Duration{} || (o.shortest_timer > Duration{} && o.shortest_timer < known.shortest_timer))
    known.shortest_timer = o.shortest_timer;
  known.unreadable += o.unreadable;
  known.corrupted += o.corrupted;
  last_old_arrival_ = std::max(last_old_arrival_, other.last_old_arrival_);
  counts.add(other.counts);
  sent_before_disturbance_ += other.sent_before_disturbance_;
  lost_before_disturbance_ += other.lost_before_disturbance_;
  losses_.insert(other.losses_.begin(), other.losses_.end());
  losses_since_disturbance_.insert(other.losses_since_disturbance_.begin(), other.losses_since_disturbance_.end());
  first_loss_.insert(other.first_loss_.begin(), other.first_loss_.end());
}

namespace {

/// Sets `correct`. Also counts the delays of events that still wait at the end of the run.
void add_facts_of_processes(RunFacts& f, std::span<Engine* const> parts) {
  for (std::uint32_t i = 0; i < f.processes; ++i) {
    const ProcessId p{i};
    Engine& engine = *parts[parts.size() > 1 ? i : 0];
    const bool may_recover = engine.deployment.of(p)->root().algorithm->about.model == Model::FailRecovery;
    const bool is_running = engine.processes.is_running(p);  // a process that stays paused counts as crashed
    const bool is_honest = !engine.deployment.is_liar(p);
    f.correct.push_back((may_recover ? engine.processes.is_up(p) : !f.crashed[i]) && is_running && is_honest);
    f.liars += !is_honest && !engine.deployment.is_twin(p);
    engine.processes.each_waiting(p, [&](Time since) {
      f.worst_delay = std::max(f.worst_delay, f.end - since);
      f.worst_stall = std::max(f.worst_stall, f.end - since);
      if (since >= f.last_disturbance)
        f.worst_delay_since_disturbance = std::max(f.worst_delay_since_disturbance, f.end - since);
    });
  }
}

/// Returns the members of the last configuration that any process knows to be committed. Also returns the members of
/// each later configuration that a correct process knows, because it may be committed too.
std::vector<std::vector<ProcessId>> voters(const RunFacts& f, std::span<Engine* const> parts) {
  std::vector<std::pair<ProcessId, VotingMembers>> all;
  std::uint64_t committed = 0;
  for (std::uint32_t i = 0; i < f.processes; ++i) {
    const Engine& engine = *parts[parts.size() > 1 ? i : 0];
    for (VotingMembers& v : engine.processes.process(ProcessId{i}).voting_members()) {
      if (v.committed) committed = std::max(committed, v.since);
      all.emplace_back(ProcessId{i}, std::move(v));
    }
  }
  std::vector<std::vector<ProcessId>> groups;
  for (auto& [p, v] : all) {
    const bool counts = v.since == committed ? v.committed : v.since > committed && f.correct[index(p)];
    if (!counts) continue;
    if (v.members.empty())
      for (std::uint32_t i = 0; i < parts[0]->deployment.members(f.processes); ++i) v.members.push_back(ProcessId{i});
    if (std::ranges::find(groups, v.members) == groups.end()) groups.push_back(std::move(v.members));
  }
  return groups;
}

/// Crashes and pauses are left out, because other faults may end them. `correct` tells of them.
bool has_lasting_fault(const Engine* engine) {
  const std::vector<FaultReport> reports = engine->faults.reports();
  for (std::size_t line = 0; line < reports.size(); ++line) {
    if (!reports[line].began || reports[line].ended_at) continue;
    if (lasts_until_heal(engine->faults.resolved_line(line))) return true;
  }
  return false;
}

}  // namespace

RunFacts FactCollector::summarize(std::span<Engine* const> parts) {
  FactCollector all = parts[0]->facts;
  for (const Engine* part : parts.subspan(1)) all.add(part->facts);
  RunFacts f = std::move(all.known);
  f.quiescent = true;
  for (Engine* part : parts) {
    f.end = std::max(f.end, part->scheduler.now());
    const auto bound = part->processes.synchrony_bound();
    if (bound && (!f.bound || *bound < *f.bound)) f.bound = bound;
    f.quiescent = f.quiescent && part->ended == EndReason::Quiescent;
  }
  if (!f.quiescent && all.last_old_arrival_ > f.end)  // a message that is still on its way is not missing
    f.worst_delay_since_disturbance =
        std::max(f.worst_delay_since_disturbance, all.last_old_arrival_ - f.last_disturbance);
  add_facts_of_processes(f, parts);
  const auto is_between_correct = [&](const Pair& pair) {
    return f.correct[index(pair.first)] && f.correct[index(pair.second)];
  };
  const auto is_of_liar = [&](const auto& loss) { return parts[0]->deployment.is_liar(loss.first); };
  f.all_arrived = std::ranges::all_of(all.first_loss_, is_of_liar);  // a liar need not send anything
  f.lossless = std::ranges::none_of(all.losses_, is_between_correct);
  f.lossless_since_disturbance = std::ranges::none_of(all.losses_since_disturbance_, is_between_correct);
  const std::uint64_t lost = all.counts.lost - all.lost_before_disturbance_;
  f.mostly_lost = !f.lossless_since_disturbance && lost > (all.counts.sent - all.sent_before_disturbance_) / 2;
  for (Engine* part : parts) {
    f.fair = f.fair && part->network.is_fair(f.correct);
    if (!f.lossless_since_disturbance) part->network.note_worst_links(f);
    if (!part->scenario.machines.empty()) part->network.note_disconnected(f);
  }
  f.has_lasting_fault = !parts[0]->scenario.machines.empty() &&
                        (std::ranges::count(f.correct, false) > 0 || std::ranges::any_of(parts, has_lasting_fault));
  f.extension = std::max(parts[0]->options.extension, Duration{});  // a run that stops early has a negative one
  f.voters = voters(f, parts);
  for (const Engine* part : parts) part->processes.equipment().add_facts(f);
  if (parts.size() > 1)  // each part counts its own records, so no violation is known to be earlier
    for (RunExcuse& excuse : f.excuses) excuse.record = 0;
  return f;
}

}  // namespace faultline
