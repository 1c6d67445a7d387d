#include "run/seeds/seed_runs.hpp"

#include <xxhash.h>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <thread>

#include "check/judge/excuses.hpp"
#include "check/judge/module_place.hpp"
#include "faults/process/task_error.hpp"
#include "faults/workers/rehearsal.hpp"
#include "run/console/standby.hpp"
#include "run/console/usage.hpp"
#include "run/single/crash_guard.hpp"
#include "sim/core/lack_of_memory.hpp"
#include "sim/engine/machine_cannot_start.hpp"
#include "sim/fault/fault.hpp"

namespace faultline {
namespace {

/// "blocked: 3 processes wait for process 0, which ..."
std::string explained(const Finding& f) {
  if (!f.preceded_by.empty()) return f.text + "; " + note_on_missing_features(f);
  return f.reason == Reason::None ? f.text : std::string(name_of(f.reason)) + ": " + f.text;
}

/// Adds up runs. The sum does not depend on their order, because examples come from the lowest seed.
class Sum {
 public:
  explicit Sum(SeedRuns& all) : all_(all) {}

  void add(const RunResult& run) {
    const bool is_first = all_.done++ == 0;
    ++all_.verdicts[static_cast<std::size_t>(run.verdict)];
    all_.events += run.counts.events, all_.messages += run.counts.sent;
    const std::uint64_t pair[] = {run.seed, run.digest};
    all_.digest += XXH3_64bits(pair, sizeof pair);  // a sum, so that order does not matter
    all_.gaps.insert(run.facts.gaps.begin(), run.facts.gaps.end());
    if (!run.facts.killed_loops.empty() && (all_.killed_loops.empty() || run.seed < all_.seed_of_killed_loops)) {
      all_.killed_loops = run.facts.killed_loops;
      all_.seed_of_killed_loops = run.seed;
    }
    if (!run.expected) add_surprise(run);
    for (const Finding& f : run.findings) add(f, run.seed);
    if (is_first) all_.limits.resize(run.limits.size());
    for (std::size_t i = 0; i < run.limits.size(); ++i) add(run.limits[i], run.seed, is_first, all_.limits[i]);
    if (is_first) all_.runs_with_effect.assign(run.faults.size(), 0);
    for (std::size_t i = 0; i < run.faults.size(); ++i) all_.runs_with_effect[i] += run.faults[i].effects > 0;
  }

  /// Puts the rows in an order that does not depend on the order of the runs.
  void finish() {
    for (auto& [_, row] : rows_) all_.properties.push_back(std::move(row));
  }

 private:
  void add_surprise(const RunResult& run) {
    all_.failed = all_.failed || exit_code(run) == not_expected;
    if (all_.unexpected++ == 0 || run.seed < all_.first_unexpected) {
      all_.first_unexpected = run.seed;
      all_.surprise = enumerate(run.surprises);
    }
  }
  void add(const Finding& f, std::uint64_t seed) {
    const std::string place = place_without_keys(f.module);
    auto& row = rows_[{!place.empty(), f.port.empty(), place, f.label, f.check}];
    const auto v = static_cast<std::size_t>(f.verdict);  // of instances, each counts
    row.judged += f.judged;
    if (row.like.check.empty()) {
      row.like.module = place, row.like.port = f.port, row.like.label = f.label;
      row.like.check = f.check, row.like.kind = f.kind;
    }
    if (row.counts[v]++ == 0 || seed < row.first_seed[v]) row.first_seed[v] = seed, row.text[v] = explained(f);
  }

  static void add(const LimitFinding& limit, std::uint64_t seed, bool is_first, LimitRow& row) {
    row.missed += !limit.holds;
    row.operations += limit.operations;
    const bool is_worse = limit.excess > row.worst.excess || (limit.excess == row.worst.excess && seed < row.seed);
    if (is_first || is_worse) row.worst = limit, row.seed = seed;
  }

  SeedRuns& all_;
  std::map<std::tuple<bool, bool, std::string, std::string, std::string>, PropertyRow> rows_;
};

/// The order of the rows, as in Sum.
auto order_of_row(const PropertyRow& row) {
  const Finding& f = row.like;
  return std::tuple(!f.module.empty(), f.port.empty(), std::string_view(f.module), std::string_view(f.label),
                    std::string_view(f.check));
}

void add_property_row(const PropertyRow& part, std::vector<PropertyRow>& rows) {
  const auto row = std::ranges::lower_bound(rows, order_of_row(part), {}, order_of_row);
  if (row == rows.end() || order_of_row(*row) != order_of_row(part)) {
    rows.insert(row, part);
    return;
  }
  row->judged += part.judged;
  for (std::size_t v = 0; v < std::size(part.counts); ++v) {
    if (part.counts[v] > 0 && (row->counts[v] == 0 || part.first_seed[v] < row->first_seed[v])) {
      row->first_seed[v] = part.first_seed[v];
      row->text[v] = part.text[v];
    }
    row->counts[v] += part.counts[v];
  }
}

void add_limit_row(const LimitRow& part, LimitRow& row) {
  row.missed += part.missed;
  row.operations += part.operations;
  if (part.worst.excess > row.worst.excess || (part.worst.excess == row.worst.excess && part.seed < row.seed)) {
    row.worst = part.worst;
    row.seed = part.seed;
  }
}

[[noreturn]] void rethrow_with_seed(const std::exception_ptr& thrown, std::uint64_t seed) {
  const std::string with_seed = "with seed " + std::to_string(seed) + ": ";
  try {
    std::rethrow_exception(thrown);
  } catch (const UnexplainedCrash& crash) {
    throw UnexplainedCrash(with_seed + crash.what());
  } catch (const std::exception& e) {
    if (lack_of_memory_in(e)) throw;
    TaskError::of(e).rethrow(with_seed);
  }
}

}  // namespace

SeedRuns run_seeds(const Loaded& loaded, std::uint64_t first, std::uint64_t last, unsigned jobs,
                   const std::atomic<bool>& stop, const std::function<void(const SeedRuns&)>& progress, bool measure) {
  const auto began = std::chrono::steady_clock::now();
  SeedRuns all;
  all.first = first, all.last = last;
  Sum sum(all);
  std::mutex guard;
  std::condition_variable changed;
  std::uint64_t left = last - first + 1, next = first;  // guarded, like `all`
  if (is_rehearsing()) jobs = 1;
  std::size_t finished = 0;   // threads
  std::exception_ptr broken;  // if a run threw an exception
  std::uint64_t broken_seed = 0;

  const auto work = [&] {
    const WatchedThread watched;
    std::unique_lock lock(guard);
    while (left > 0 && !stop && !broken) {
      ScenarioRunOptions options;
      options.seed = next++, --left;
      options.stop = &stop;
      options.measure = measure;
      lock.unlock();
      try {
        const RunResult run = run_guarded(loaded, options);
        const auto latencies = measure && run.measured ? latencies_of_run(*run.measured, run.seed) : SeedLatencies{};
        lock.lock();
        if (run.ended == EndReason::Interrupted) continue;
        sum.add(run);
        add_seed_latencies(latencies, all.latencies);
      } catch (const std::exception&) {
        if (!lock.owns_lock()) lock.lock();
        broken = std::current_exception();
        broken_seed = options.seed;
      }
    }
    ++finished;
    changed.notify_one();
  };

  std::vector<std::jthread> pool;
  try {
    for (unsigned i = 0; i < jobs; ++i) pool.emplace_back(work);
  } catch (const std::system_error&) {  // there is no memory for more stacks, so fewer threads do the work
    if (pool.empty()) throw;
  }
  const auto elapsed = [&] { return std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count(); };
  {
    std::unique_lock lock(guard);
    while (!changed.wait_for(lock, std::chrono::milliseconds(100), [&] { return finished == pool.size(); })) {
      all.real_seconds = elapsed();
      if (progress) progress(all);
    }
  }
  pool.clear();  // joins the threads
  if (broken) rethrow_with_seed(broken, broken_seed);
  sum.finish();
  all.interrupted = stop;
  all.real_seconds = elapsed();
  return all;
}

void add_seed_runs(const SeedRuns& part, SeedRuns& all) {
  all.gaps.insert(part.gaps.begin(), part.gaps.end());
  add_seed_latencies(part.latencies, all.latencies);
  all.done += part.done;
  for (std::size_t v = 0; v < std::size(part.verdicts); ++v) all.verdicts[v] += part.verdicts[v];
  if (part.unexpected > 0 && (all.unexpected == 0 || part.first_unexpected < all.first_unexpected)) {
    all.first_unexpected = part.first_unexpected;
    all.surprise = part.surprise;
  }
  all.unexpected += part.unexpected;
  all.failed = all.failed || part.failed;
  for (const PropertyRow& row : part.properties) add_property_row(row, all.properties);
  for (std::size_t i = 0; i < part.limits.size(); ++i) {
    if (i < all.limits.size()) add_limit_row(part.limits[i], all.limits[i]);
    else all.limits.push_back(part.limits[i]);
  }
  all.runs_with_effect.resize(std::max(all.runs_with_effect.size(), part.runs_with_effect.size()));
  for (std::size_t i = 0; i < part.runs_with_effect.size(); ++i) all.runs_with_effect[i] += part.runs_with_effect[i];
  all.events += part.events;
  all.messages += part.messages;
  all.digest += part.digest;
}

int exit_code(const SeedRuns& all) {
  if (all.failed) return not_expected;
  return all.unexpected > 0 || all.interrupted ? open_question : as_expected;
}

}  // namespace faultline
