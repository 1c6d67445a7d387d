#include "sim/recording/merged_run.hpp"

#include <algorithm>

#include "sim/fault/fault.hpp"

namespace faultline {

MergedRun::MergedRun(const Scenario& s, RunOptions options)
    : scenario_(s),
      options_(options),
      chains_(s.processes.count) {}
MergedRun::~MergedRun() = default;

void MergedRun::add(std::unique_ptr<Part> part) {
  simulators_.push_back(&part->simulator);
  parts_.push_back(std::move(part));
}

// ---- one process --------------------------------------------------------------------------------

void MergedRun::Part::add(const Record& r) {
  positions_.push_back(run_.records_);
  if (r.kind != Kind::End) run_.record(r);  // the merged run has one End for all processes
}

void MergedRun::Part::observe(const Observation& own) {
  Observation o = own;
  o.at = run_.now_;
  o.record = positions_.at(own.record);
  run_.options_.observer->observe(o);
}

void MergedRun::Part::observe_mark(const MarkObservation& own) {
  MarkObservation o = own;
  o.at = run_.now_;
  o.record = positions_.at(own.record);
  run_.options_.observer->observe_mark(o);
}

void MergedRun::Part::observe_state(const StateObservation& own) {
  StateObservation o = own;
  o.at = run_.now_;
  o.record = positions_.at(own.record);
  run_.options_.observer->observe_state(o);
}

void MergedRun::Part::send(Envelope&& envelope) {
  const auto id = id_of(envelope);
  const auto number_on_link = ++link_counts_[envelope.to];
  run_.sent_.insert_or_assign(id, Sent{std::move(envelope), number_on_link});
}

bool MergedRun::Part::store(const DiskSnapshot& written) {
  for (const auto& [path, value] : written) {
    if (value.empty()) disk.erase(path);
    else disk[path] = value;
  }
  return true;
}

// ---- all processes ------------------------------------------------------------------------------

void MergedRun::record(const Record& own) {
  Record r = own;
  now_ = std::max(now_, r.at);
  // Each process records the beginning and the end of a fault. The run has only the first of these records.
  const bool is_fault = r.kind == Kind::Fault || r.kind == Kind::Heal;
  if (is_fault && !recorded_faults_.insert(r.id()).second) return;
  r.at = now_;
  chains_.add(r);
  if (options_.sink) options_.sink->add(r);
  ++records_;
}

void MergedRun::handle(Part& part, const Batch& batch) {
  if (watch_) watch_(part.id, batch);
  part.first_record = records_;
  for (const Envelope& e : batch.envelopes) sent_.erase(id_of(e));
  run_batch(part.simulator, batch);
}

void MergedRun::finish() {
  if (ended_) return;
  // The run has the most serious reason of all processes. But a process that was killed does not interrupt the run.
  EndReason reason = EndReason::Quiescent;
  for (const auto& part : parts_) {
    now_ = std::max(now_, part->simulator.now());  // may be later than the last record
    const EndReason own = part->simulator.ended().value_or(EndReason::Interrupted);
    if (own == EndReason::Failed) reason = own;
    if (reason == EndReason::Failed || part->is_killed) continue;
    if (own == EndReason::Interrupted || own == EndReason::Limit) reason = own;
    else if (own == EndReason::Until && reason == EndReason::Quiescent) reason = own;
  }
  // A message is lost if it was due a second ago. Others may still be on their way.
  constexpr Duration longest_delay = std::chrono::seconds(1);
  for (const auto& [_, sent] : sent_) {
    Simulator& receiver = parts_[index(sent.envelope.to)]->simulator;
    if (receiver.now() - sent.envelope.due >= longest_delay) receiver.note_lost(sent.envelope);
  }
  ended_ = reason;
  record({.at = now_, .kind = Kind::End, .process = nobody, .number = static_cast<std::uint64_t>(reason)});
}

void MergedRun::interrupt() {
  for (const auto& part : parts_) part->simulator.interrupt();
  finish();
}

// ---- results ------------------------------------------------------------------------------------

std::string MergedRun::failure() const {
  for (const Simulator* simulator : simulators_)
    if (!simulator->failure().empty()) return simulator->failure();
  return {};
}

FailureCode MergedRun::failure_code() const {
  for (const Simulator* simulator : simulators_)
    if (!simulator->failure().empty()) return simulator->failure_code();
  return {};
}

RunCounts MergedRun::counts() const {
  RunCounts all;
  for (const Simulator* simulator : simulators_) all.add(simulator->counts());
  all.records = records_;
  return all;
}

RunFacts MergedRun::facts() const { return Simulator::facts(simulators_); }

std::vector<FaultReport> MergedRun::faults() const {
  std::vector<FaultReport> all = simulators_[0]->faults();
  for (std::size_t p = 1; p < simulators_.size(); ++p) {
    const std::vector<FaultReport> reports = simulators_[p]->faults();
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (reports[i].began && !all[i].began) {
        all[i].fault = reports[i].fault;
        all[i].began = true;
        all[i].began_at = reports[i].began_at;
        all[i].ended_at = reports[i].ended_at;
      }
      if (reports[i].when.seen > 0) all[i].when = reports[i].when;  // only one process counts the events of a line
      if (reports[i].until.seen > 0) all[i].until = reports[i].until;
      // All processes count the same cuts that a heal ends. Every other effect happens at one process.
      const bool is_heal = std::holds_alternative<HealFault>(scenario_.faults[i].what);
      all[i].effects = is_heal ? std::max(all[i].effects, reports[i].effects) : all[i].effects + reports[i].effects;
    }
  }
  return all;
}

std::vector<std::uint64_t> MergedRun::fault_effects() const {
  std::vector<std::uint64_t> all;
  for (const FaultReport& report : faults()) all.push_back(report.effects);
  return all;
}

std::vector<Fault> MergedRun::resolved() const {
  std::vector<Fault> plan = scenario_.faults;
  for (const Simulator* simulator : simulators_) {
    const std::vector<Fault> own = simulator->resolved();
    for (std::size_t i = 0; i < plan.size(); ++i)
      if (plan[i] == scenario_.faults[i]) plan[i] = own[i];
  }
  return plan;
}

}  // namespace faultline
