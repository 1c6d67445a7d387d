// recorded_run.hpp: runs each process of a scenario in a simulator of its own, as ranks do, and records it. There is no
// MPI and no real time: this class carries the messages, and decides how late they are.
#pragma once
#include "sim/core/random.hpp"
#include "sim/recording/replay.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/scenarios/runs.hpp"

namespace faultline::testing {

class RecordedRun {
 public:
  /// Runs the scenario to its end. Messages arrive up to `most_late` later than the scenario says, and processes handle
  /// events up to 0.1 ms late. With 0, nothing is late. Write number `failing_store` of process 1 fails.
  explicit RecordedRun(const Scenario& s, Duration most_late = std::chrono::microseconds(200),
                       std::uint64_t failing_store = 0)
      : scenario(s),
        deployment(deploy(s)),
        most_late_(most_late),
        failing_store_(failing_store),
        random_(7, stream("world")) {
    for (std::uint32_t p = 0; p < s.processes.count; ++p) parts_.push_back(std::make_unique<Part>(*this, ProcessId{p}));
    while (run_next_batch()) {}
    for (auto& part : parts_) part->finish();
  }

  /// Returns the recordings of all processes, as if they were read from files.
  std::vector<Recording> recordings() const {
    std::vector<Recording> all;
    for (const auto& part : parts_) all.push_back({part->head, part->entries, {}, {}});
    return all;
  }

  const Scenario scenario;
  const Deployment deployment;

 private:
  /// One process with its environment.
  struct Part final : Environment {
    Part(RecordedRun& run, ProcessId p)
        : run(run),
          id(p),
          head{to_json(run.scenario), run.scenario.seed, index(p), run.scenario.processes.count, "test", 0},
          simulator(run.scenario, run.deployment, {.environment = this, .only = p}) {}

    // ---- Environment
    void send(Envelope&& envelope) override {
      const std::uint64_t number = run.sent_++;
      const Time earliest = std::max(now, envelope.sent) + run.delay(number, 1, run.most_late_);
      const Time arrival = std::max(envelope.due, earliest);
      Part& receiver = *run.parts_[index(envelope.to)];
      receiver.arriving.emplace(std::pair(arrival, number), std::move(envelope));
    }
    void request_status(std::size_t fault, const ProcessStatus& own) override {
      auto& statuses = run.statuses_[fault];
      statuses.resize(run.parts_.size());
      statuses[index(id)] = own;
      if (++run.status_counts_[fault] < run.parts_.size()) return;
      for (auto& part : run.parts_) part->resolved_targets.push_back(simulator.resolve(fault, statuses));
    }
    bool store(const DiskSnapshot& written) override {
      if (id == ProcessId{1} && ++stores == run.failing_store_) {
        entries.emplace_back(std::in_place_type<StoreFailed>);
        return false;
      }
      for (const auto& [path, value] : written) {
        if (value.empty()) disk.erase(path);
        else disk[path] = value;
      }
      return true;
    }
    DiskSnapshot load() override {
      entries.push_back(DiskRead{disk});
      return disk;
    }
    void replace(const DiskSnapshot& contents) override { disk = contents; }

    /// Returns when the process has something to do.
    Time next_event() {
      if (!resolved_targets.empty()) return now;
      Time at = std::min(simulator.next_due().value_or(Time::max()), run.scenario.until);
      if (!arriving.empty()) at = std::min(at, arriving.begin()->first.first);
      return at;
    }
    void handle_events(Time at) {
      now = at;
      Batch batch{at, simulator.process_digest(), {}, std::exchange(resolved_targets, {})};
      while (!arriving.empty() && arriving.begin()->first.first <= at) {
        batch.envelopes.push_back(std::move(arriving.begin()->second));
        arriving.erase(arriving.begin());
      }
      sort_events(batch);
      entries.push_back(batch);
      run_batch(simulator, batch);
      if (entries.size() % 50 == 0) entries.push_back(Snapshot{simulator.process(id).bytes()});
    }
    void finish() {
      entries.emplace_back(std::in_place_type<Finished>, *simulator.ended(), simulator.process_digest());
    }

    RecordedRun& run;
    const ProcessId id;
    const RecordingHead head;
    std::vector<Entry> entries;
    std::map<std::pair<Time, std::uint64_t>, Envelope> arriving;  // by arrival and number
    std::vector<ResolvedTargets> resolved_targets;                // for the next batch
    DiskSnapshot disk;
    std::uint64_t stores = 0;
    Time now{};
    Simulator simulator;
  };

  /// Lets the process go on that has the earliest event. Returns false if all processes have ended.
  bool run_next_batch() {
    Part* next = nullptr;
    for (auto& part : parts_)
      if (!part->simulator.ended() && (!next || part->next_event() < next->next_event())) next = part.get();
    if (!next) return false;
    const Duration most = most_late_ == Duration{} ? Duration{} : std::chrono::microseconds(100);
    next->handle_events(std::max(next->now, next->next_event()) + delay(batches_++, 2, most));
    return true;
  }

  /// Draws a delay below `most`.
  Duration delay(std::uint64_t number, std::uint64_t kind, Duration most) const {
    if (most == Duration{}) return {};
    const std::uint64_t drawn = random_.of(number, kind).value % static_cast<std::uint64_t>(most.count());
    return Duration(static_cast<std::int64_t>(drawn));
  }

  const Duration most_late_;
  const std::uint64_t failing_store_;
  const Key random_;
  std::vector<std::unique_ptr<Part>> parts_;
  std::map<std::size_t, std::vector<ProcessStatus>> statuses_;  // by fault
  std::map<std::size_t, std::size_t> status_counts_;
  std::uint64_t sent_ = 0, batches_ = 0;
};

}  // namespace faultline::testing
