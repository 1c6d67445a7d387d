// broken_branches: whatever happens to a branch or a snapshot, the cache returns the result of a run from the start.
#include <spdlog/fmt/fmt.h>
#include <unistd.h>

#include <csignal>

#include "faults/snapshots/cache.hpp"
#include "faults/snapshots/orphans.hpp"
#include "faults/workers/trial.hpp"
#include "nodes/catalog.hpp"
#include "protocols/catalog.hpp"
#include "sim/scenario/file/read.hpp"

using namespace faultline;

namespace {

void expect(bool holds, std::string_view task, std::string_view what) {
  if (!holds) throw std::runtime_error(fmt::format("task {}: expected {}", task, what));
}

/// A task that is a number selects the seed, and so needs its own snapshot.
snapshots::PreparedRun prepare(std::string_view task) {
  auto scenario = std::get<Scenario>(read_scenario(R"({"until": "1s",
      "machines": {"a": {"command": ["sh", "-c", "while sleep 0.3; do :; done"]}}})",
                                                   ""));
  scenario.seed = std::strtoull(std::string(task).c_str(), nullptr, 10);
  return {scenario, {Time{std::chrono::milliseconds(500)}}};
}

std::string execute(snapshots::ActiveRun& run) {
  const Trial trial = try_scenario(run.scenario, {.between_events = run.between_events});
  if (run.between_events) {
    if (run.task == "differs") return "wrong";
    if (run.task == "throws") throw std::runtime_error("thrown");
    if (run.task == "dies") raise(SIGKILL);
    if (run.task == "loses its snapshot") {
      kill(getppid(), SIGKILL);
      while (true) pause();
    }
  }
  return std::to_string(trial.digest);
}

void check_broken_branch(std::string_view task) {
  snapshots::Cache cache({prepare, execute}, default_snapshot_memory);
  const std::string expected = cache.run_from_start(task);
  expect(cache.run("sound") == expected && cache.take_usage().peak_bytes > 0, task, "a snapshot");
  expect(cache.run(task, [](const std::string&) { return true; }) == expected, task, "the result from the start");
  const SnapshotUsage usage = cache.take_usage();
  const bool differs = task == "differs";
  expect(differs ? usage.mismatches == 1 : !usage.fallback.empty(), task, "a report");
  expect(cache.run("sound") == expected, task, "a correct next run");
  expect((cache.take_usage().peak_bytes == 0) == differs, task, "that only a mismatch turns snapshots off");
}

void check_eviction() {
  constexpr int more_than_fit = 20;
  snapshots::Cache cache({prepare, execute}, default_snapshot_memory);
  const auto resumes = [&](int seed) {
    cache.run(std::to_string(seed));
    return cache.take_usage().resumed_runs == 1;
  };
  resumes(0);
  for (int seed = 1; seed <= more_than_fit; ++seed)
    expect(!resumes(seed) && resumes(0), "0", "that a used snapshot stays");
  expect(!resumes(1), "1", "that the least recently used snapshot is gone");
}

}  // namespace

int main() try {
  know_protocols();
  know_checkers();
  know_nodes();
  const snapshots::OrphanReaper reaper;
  for (const char* task : {"differs", "throws", "dies", "loses its snapshot"}) check_broken_branch(task);
  check_eviction();
} catch (const std::exception& error) {
  fmt::print(stderr, "{}\n", error.what());
  return 1;
}
