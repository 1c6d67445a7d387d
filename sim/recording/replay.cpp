#include "sim/recording/replay.hpp"

#include <algorithm>

#include "sim/recording/recorded_plan.hpp"
#include "sim/trace/names.hpp"

namespace faultline {

/// One process with its recording.
class Replay::RecordedProcess final : public MergedRun::Part {
 public:
  RecordedProcess(Replay& replay, ProcessId p, Recording recording, const Deployment& deployment)
      : Part(replay, p, deployment),
        entries_(std::move(recording.entries)),
        replay_(replay) {}

  bool is_done() const { return next_ == entries_.size(); }
  const Entry& next_entry() const { return entries_[next_]; }
  void skip_entry() { ++next_; }
  /// When the next entry happened. An entry that is no batch belongs to the batch before it.
  Time next_time() const {
    const auto* batch = std::get_if<Batch>(&next_entry());
    return batch ? batch->at : Time::min();
  }

  // ---- Environment: the disk gives the same results as in the recorded run. They are the next entries, because the
  // batch itself has been skipped.
  bool store(const DiskSnapshot& written) override {
    if (is_done() || !std::holds_alternative<StoreFailed>(next_entry())) return Part::store(written);
    skip_entry();
    replay_.why_no_schedule_ = "a disk write by process " + std::to_string(index(id)) + " failed";
    return false;
  }
  DiskSnapshot load() override {
    if (is_done() || !std::holds_alternative<DiskRead>(next_entry())) return {};
    const DiskSnapshot& contents = std::get<DiskRead>(next_entry()).contents;
    skip_entry();
    if (contents != disk)
      replay_.why_no_schedule_ =
          "the disk of process " + std::to_string(index(id)) + " did not have the data that was stored there";
    disk = contents;
    return disk;
  }

  std::uint64_t batches = 0;  ///< that were replayed

 private:
  const std::vector<Entry> entries_;
  std::size_t next_ = 0;
  Replay& replay_;
};

Replay::Replay(const Scenario& s, Deployment deployment, std::vector<Recording> recordings, RunOptions options)
    : MergedRun(s, options) {
  schedule_.processes.resize(recordings.size());
  for (std::uint32_t p = 0; p < recordings.size(); ++p) {
    const bool fits = fits_scenario(recordings[p], s);
    auto process = std::make_unique<RecordedProcess>(*this, ProcessId{p}, std::move(recordings[p]), deployment);
    if (!fits) diverge(*process, "its recording names a process or fault that the scenario does not have");
    processes_.push_back(process.get());
    if (!process->is_done()) unfinished_.emplace(process->next_time(), p);
    add(std::move(process));
  }
}

Replay::~Replay() = default;

// ---- the order of the entries -------------------------------------------------------------------

bool Replay::step() {
  if (ended_ || divergence_) return false;
  const auto can_go_on = [this](const auto& process) {
    const auto* batch = std::get_if<Batch>(&processes_[process.second]->next_entry());
    return !batch || are_envelopes_sent(*batch);
  };
  if (const auto next = std::ranges::find_if(unfinished_, can_go_on); next != unfinished_.end()) {
    RecordedProcess& p = *processes_[unfinished_.extract(next).value().second];
    const bool is_same = replay_next_entry(p);
    if (!p.is_done()) unfinished_.emplace(p.next_time(), index(p.id));
    return is_same;
  }
  if (!unfinished_.empty()) {
    const RecordedProcess& waiting = *processes_[unfinished_.begin()->second];
    report_missing_envelope(waiting, std::get<Batch>(waiting.next_entry()));
    return false;
  }
  add_lost_messages_to_schedule();
  finish();
  return false;
}

bool Replay::are_envelopes_sent(const Batch& batch) const {
  return std::ranges::all_of(batch.envelopes, [&](const Envelope& e) { return sent_.contains(id_of(e)); });
}

void Replay::report_missing_envelope(const RecordedProcess& receiver, const Batch& batch) {
  for (const Envelope& e : batch.envelopes) {
    if (sent_.contains(id_of(e))) continue;
    diverge(receiver, "it received envelope #" + std::to_string(e.number) + " of process " +
                          std::to_string(index(e.from)) + ", which that process does not send");
    return;
  }
}

// ---- one entry ----------------------------------------------------------------------------------

bool Replay::replay_next_entry(RecordedProcess& p) {
  const Entry& entry = p.next_entry();
  if (const auto* finished = std::get_if<Finished>(&entry)) return finish_process(p, *finished);
  if (const auto* batch = std::get_if<Batch>(&entry)) {
    if (!replay_batch(p, *batch)) return false;
  } else if (const auto* snapshot = std::get_if<Snapshot>(&entry)) {
    if (!compare_state(p, *snapshot)) return false;
  } else {
    diverge(p, "its recording contains a disk result, but it does not use the disk");
    return false;
  }
  if (p.is_done()) {  // without a Finished
    p.is_killed = schedule_.processes[index(p.id)].killed = true;
    p.simulator.kill("its rank was killed");
  }
  return true;
}

bool Replay::replay_batch(RecordedProcess& p, const Batch& batch) {
  if (p.simulator.process_digest() != batch.digest) {
    diverge(p, "in this batch of events it did not do what it did in the recorded run");
    add_states_to_divergence(p);
    return false;
  }
  for (const Envelope& received : batch.envelopes) {
    const Envelope& sent = sent_.find(id_of(received))->second.envelope;
    if (sent == received) continue;
    diverge(*processes_[index(received.from)],
            "its envelope #" + std::to_string(received.number) + " to process " + std::to_string(index(received.to)) +
                " is not the one that was received there",
            hex_json(received.bytes), hex_json(sent.bytes));
    return false;
  }
  add_to_schedule(p, batch);
  p.skip_entry();
  handle(p, batch);
  ++p.batches;
  return true;
}

bool Replay::compare_state(RecordedProcess& p, const Snapshot& snapshot) {
  if (p.simulator.process(p.id).bytes() != snapshot.state) {
    diverge(p, "its state is not the one that was recorded");
    add_states_to_divergence(p);
    return false;
  }
  p.skip_entry();
  return true;
}

bool Replay::finish_process(RecordedProcess& p, const Finished& finished) {
  p.simulator.finish(finished.ended);
  if (p.simulator.process_digest() != finished.digest) {
    diverge(p, "in its last batch of events it did not do what it did in the recorded run");
    return false;
  }
  p.skip_entry();
  return true;
}

// ---- divergence ---------------------------------------------------------------------------------

void Replay::diverge(const RecordedProcess& p, std::string what, std::string recorded, std::string replayed) {
  const std::uint64_t last_batch = p.batches == 0 ? 0 : p.batches - 1;
  divergence_ = {p.id, last_batch, p.first_record, now_, std::move(what), std::move(recorded), std::move(replayed)};
}

/// Lets the process go on until the next Snapshot, and adds its state and the recorded state to the divergence.
void Replay::add_states_to_divergence(RecordedProcess& p) {
  options_.sink = nullptr;
  options_.observer = nullptr;
  while (!p.is_done()) {
    const Entry& entry = p.next_entry();
    p.skip_entry();
    if (const auto* batch = std::get_if<Batch>(&entry)) run_batch(p.simulator, *batch);
    const auto* snapshot = std::get_if<Snapshot>(&entry);
    if (!snapshot) continue;
    Process recorded = p.simulator.process(p.id);
    divergence_->replayed = recorded.json();
    divergence_->recorded = recorded.get(snapshot->state) ? recorded.json() : "unreadable";
    return;
  }
}

// ---- the schedule -------------------------------------------------------------------------------

/// Adds the time of the batch, and the messages that it should have had earlier.
void Replay::add_to_schedule(const RecordedProcess& p, const Batch& batch) {
  ProcessSchedule& process = schedule_.processes[index(p.id)];
  for (const Envelope& e : batch.envelopes) {
    const bool is_late = !process.at.empty() && e.due <= process.at.back();
    if (is_late) process.late.push_back({e.from, sent_.find(id_of(e))->second.number_on_link, batch.at});
  }
  process.at.push_back(batch.at);
  for (const ResolvedTargets& resolved : batch.resolved_targets) {
    process.targets_known.emplace(resolved.line, batch.at);
    if (std::ranges::count(schedule_.faults, resolved.line, &ScheduledFault::fault) > 0) continue;
    ScheduledFault fault{resolved.line, {}};
    if (resolved.hits) fault.targets = resolved.targets;
    schedule_.faults.push_back(std::move(fault));
  }
}

/// Adds the messages that were due before the last batch of their receiver, and were never received.
void Replay::add_lost_messages_to_schedule() {
  for (const auto& [_, sent] : sent_) {
    ProcessSchedule& process = schedule_.processes[index(sent.envelope.to)];
    const bool is_lost = !process.at.empty() && sent.envelope.due <= process.at.back();
    if (is_lost) process.late.push_back({sent.envelope.from, sent.number_on_link, std::nullopt});
  }
}

std::variant<Schedule, std::string> Replay::schedule() const {
  if (why_no_schedule_) return *why_no_schedule_;
  if (ended_ == EndReason::Interrupted) return "the run was interrupted";
  return schedule_;
}

}  // namespace faultline
