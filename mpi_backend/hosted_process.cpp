#include "mpi_backend/hosted_process.hpp"

namespace faultline::mpi {

Rank::HostedProcess::HostedProcess(Rank& rank, ProcessId p, const Scenario& scenario, const Deployment& deployment)
    : id(p),
      rank_(rank),
      simulator(scenario, deployment, RunOptions{.environment = this, .only = p}) {
  if (rank.has_one_process_each()) disk();
}

std::optional<Time> Rank::HostedProcess::next_due() {
  if (!resolved_targets.empty()) return simulator.now();
  std::optional<Time> due = simulator.next_due();
  if (!arrived.empty()) due = std::min(due.value_or(Time::max()), arrived.begin()->first);
  return due;
}

Batch Rank::HostedProcess::take_batch(Time now) {
  Batch batch{std::max(now, simulator.now()), simulator.process_digest(), {}, std::exchange(resolved_targets, {})};
  while (!arrived.empty() && arrived.begin()->first <= batch.at)
    batch.envelopes.push_back(std::move(arrived.extract(arrived.begin()).mapped()));
  sort_events(batch);
  return batch;
}

std::multimap<Time, Envelope>::iterator Rank::HostedProcess::find_arrived(const Envelope& wanted) {
  for (auto [at, end] = arrived.equal_range(wanted.due); at != end; ++at)
    if (at->second.from == wanted.from && at->second.number == wanted.number) return at;
  return arrived.end();
}

void Rank::HostedProcess::send(Envelope&& envelope) {
  ++rank_.sent_;
  const int to = rank_.rank_of(envelope.to);
  if (to == rank_.rank_) rank_.on(to, std::move(envelope));
  else rank_.send_to(to, envelope);
}

void Rank::HostedProcess::request_status(std::size_t fault, const ProcessStatus& own) {
  rank_.report_status({fault, own, id});
}

/// Creating a file takes two syncs, so of many processes only those that store get one.
DiskFile& Rank::HostedProcess::disk() {
  const std::string prefix = rank_.has_one_process_each() ? "rank-" : "process-";
  if (!disk_) disk_.emplace(rank_.folder_ / (prefix + std::to_string(index(id)) + ".disk"));
  return *disk_;
}

bool Rank::HostedProcess::store(const DiskSnapshot& written) {
  if (disk().append(written)) return true;
  rank_.record(id, StoreFailed{});
  return false;
}

DiskSnapshot Rank::HostedProcess::load() {
  DiskSnapshot contents = disk_ ? disk_->read() : DiskSnapshot{};
  rank_.record(id, DiskRead{contents});
  return contents;
}

void Rank::HostedProcess::replace(const DiskSnapshot& contents) { disk().replace(contents); }

}  // namespace faultline::mpi
