// A rank can follow the order of events of a simulated run, instead of the order that real time produces.
#include <algorithm>

#include "faults/workers/trial.hpp"
#include "mpi_backend/hosted_process.hpp"
#include "sim/recording/scheduled.hpp"

namespace faultline::mpi {
using namespace std::chrono_literals;

void simulate_order(Scenario scenario, const Deployment& deployment, std::uint32_t rank, std::uint32_t ranks,
                    RankOptions& options) {
  scenario.schedule.processes.resize(scenario.processes.count);  // each process handles each event when it is due
  // The failure may be an endless run.
  ScheduledRun run(scenario, deployment, {.most_events = TrialOptions{}.most_events});
  run.before_each_batch([&](ProcessId p, const Batch& batch) {
    if (rank_of_process(p, ranks) != rank) return;
    options.processes_in_order.push_back(p);
    for (Envelope& envelope : options.order.emplace_back(batch).envelopes) envelope.bytes = std::string();
  });
  while (run.step()) {}
}

std::vector<Batch> simulate_order(Scenario scenario, const Deployment& deployment, ProcessId own) {
  RankOptions options;
  const std::uint32_t ranks = scenario.processes.count;
  simulate_order(std::move(scenario), deployment, index(own), ranks, options);
  return std::move(options.order);
}

/// Returns early if the run is stopped, or has left the order.
void Rank::follow_order() {
  for (const Batch& planned : options_.order)
    for (const ResolvedTargets& resolved : planned.resolved_targets) known_faults_.insert(resolved.line);
  for (std::size_t i = 0; i < options_.order.size(); ++i) {
    const Batch& planned = options_.order[i];
    const auto& owners = options_.processes_in_order;
    HostedProcess& process = owners.empty() ? *hosted_.front() : hosted(owners[i]);
    if (process.simulator.ended()) continue;
    if (!wait_for_batch(process, planned, real_time(std::min(planned.at, until_)))) return;
    Batch batch{planned.at, process.simulator.process_digest(), {}, planned.resolved_targets};
    for (const Envelope& envelope : planned.envelopes)
      batch.envelopes.push_back(std::move(process.arrived.extract(process.find_arrived(envelope)).mapped()));
    handle_batch(process, std::move(batch));
    flush();
  }
}

/// Other ranks may lag behind real time, so this gives up only if none of them sends or receives anything.
bool Rank::wait_for_batch(HostedProcess& process, const Batch& planned, Clock::time_point due) {
  const auto has_arrived = [&](const Envelope& envelope) {
    return process.find_arrived(envelope) != process.arrived.end();
  };
  std::uint64_t traffic = 0;
  Clock::time_point quiet_since = due;
  sleep_time_ = 20us;
  for (bool has_received = poll(); !stop_reason_; has_received = poll()) {
    const Clock::time_point now = Clock::now();
    if (now >= due && std::ranges::all_of(planned.envelopes, has_arrived)) return true;
    std::uint64_t latest = 0;
    for (const Peer& p : peers_) latest += p.heartbeat.sent + p.heartbeat.received;
    if (std::exchange(traffic, latest) != latest) quiet_since = std::max(now, due);
    if (now - quiet_since > 2 * silence_limit) {
      options_.print_error("rank " + std::to_string(rank_) + " waited in vain for a message of the simulated run at " +
                           json::to_text(planned.at.time_since_epoch()) + ", and continues in real time");
      return false;
    }
    if (!has_received) sleep_and_back_off(now < due ? due : now + 20ms);
  }
  return false;
}

}  // namespace faultline::mpi
