#include "faults/snapshots/cache.hpp"

#include <algorithm>
#include <csignal>
#include <fstream>
#include <map>
#include <utility>

#include "faults/workers/real_trial.hpp"
#include "sim/core/codec.hpp"

namespace faultline::snapshots {
namespace {

/// Twice the branch points of a campaign's trunk. Snapshots also hold threads and file descriptors of the host.
constexpr std::size_t most_snapshots = 16;
/// A failed branch costs a second run, so snapshots are turned off once failures outnumber successes by this much.
constexpr std::uint64_t tolerated_failures = 3;

bool process_exists(pid_t process) { return kill(process, 0) == 0; }

/// The limit applies to each worker, so many workers could otherwise exhaust the host together.
bool is_host_short_of_memory() {
  constexpr std::uint64_t reserved_fraction = 8;
  std::map<std::string, std::uint64_t> sizes;
  std::ifstream file("/proc/meminfo");
  for (std::string name, unit; file >> name; std::getline(file, unit)) file >> sizes[name];
  return sizes["MemAvailable:"] < sizes["MemTotal:"] / reserved_fraction;
}

}  // namespace

std::string Cache::run(std::string_view task, const std::function<bool(const std::string&)>& needs_confirmation) {
  PreparedRun prepared = job_.prepare(task);
  std::erase_if(prepared.branch_points, [&](Time at) { return at <= Time{} || at >= prepared.scenario.until; });
  auto result = memory_ > 0 ? execute_in_branch(task, prepared) : std::nullopt;
  if (!result) return execute_here(task, std::move(prepared.scenario));
  if (current_ != nullptr && needs_confirmation && needs_confirmation(*result)) return confirm(task, *result);
  return *std::move(result);
}

std::string Cache::run_from_start(std::string_view task) const {
  return execute_here(task, job_.prepare(task).scenario);
}

bool Cache::drop_snapshots() {
  const bool had_any = !snapshots_.empty();
  clear();
  return had_any;
}

SnapshotUsage Cache::take_usage() { return std::exchange(usage_, {}); }

std::string Cache::execute_here(std::string_view task, Scenario scenario) const {
  ActiveRun whole{std::string(task), std::move(scenario)};
  return job_.execute(whole);
}

/// If two runs from the start differ too, the programs are nondeterministic and the branch is not to blame.
std::string Cache::confirm(std::string_view task, const std::string& of_branch) {
  std::string result = run_from_start(task);
  if (result != of_branch && result == run_from_start(task)) {
    ++usage_.mismatches;
    clear();
    memory_ = 0;
  }
  return result;
}

std::optional<std::string> Cache::execute_in_branch(std::string_view task, const PreparedRun& prepared) {
  using enum BranchReport::Kind;
  if (!mailbox_) mailbox_.emplace();
  BranchReport report = resume(task, prepared);
  const bool is_resumed = report.kind == Forked;
  if (report.kind == Declined) {
    if (prepared.branch_points.empty() && !prepared.takes_suggestions) return {};
    report = start_trunk(job_, *mailbox_, task, prepared);
  }
  while (report.kind == Forked) {
    const pid_t branch = report.child;
    report = ask(branch, codec::encode(room_below_current()));
    if (report.kind != Forked) break;
    snapshots_.push_back({branch, current_, report.time, prepared.scenario.seed, prepared.options, report.bytes});
    current_ = &snapshots_.back();
    evict();
  }
  for (Snapshot* used = current_; used != nullptr; used = used->parent) used->last_use = finished_;
  usage_.add({is_resumed && report.kind == Done ? 1U : 0U, bytes(), report.fallback});
  if (report.kind == Done) {
    ++finished_;
    return std::move(report.result);
  }
  clear();  // a snapshot may be the cause
  if (++failed_ >= finished_ + tolerated_failures) memory_ = 0;
  return {};
}

/// Offers the task to the snapshots, the latest first. Only a simulator knows exactly which changes it can still make.
BranchReport Cache::resume(std::string_view task, const PreparedRun& prepared) {
  std::multimap<Time, Snapshot*, std::greater<>> candidates;
  for (Snapshot& snapshot : snapshots_)
    if (snapshot.seed == prepared.scenario.seed && snapshot.options == prepared.options)
      candidates.emplace(snapshot.time, &snapshot);
  for (const auto& [time, snapshot] : candidates) {
    current_ = snapshot;
    if (BranchReport report = ask(snapshot->process, task); report.kind != BranchReport::Kind::Declined) return report;
  }
  current_ = nullptr;
  return {BranchReport::Kind::Declined};
}

BranchReport Cache::ask(pid_t process, std::string_view message) const {
  constexpr std::chrono::milliseconds check_interval{100};
  const auto cpu_limit = cpu_time(process) + limits_for_real_programs().time;
  mailbox_->send(process, message);
  while (cpu_time(process) <= cpu_limit) {
    const bool existed = process_exists(process);  // first, because a branch exits right after its report
    if (const auto report = mailbox_->poll(check_interval)) return codec::decode<BranchReport>(*report).value();
    if (!existed) return {BranchReport::Kind::Failed, "the process of a snapshot or branch crashed or was killed"};
  }
  end_process(process);
  return {BranchReport::Kind::Failed, "a branch exceeded the CPU time limit of a run"};
}

std::uint64_t Cache::bytes() const {
  std::uint64_t sum = 0;
  for (const Snapshot& snapshot : snapshots_) sum += snapshot.bytes;
  return sum;
}

/// Everything except the ancestors of the running branch can be evicted.
std::uint64_t Cache::room_below_current() const {
  std::uint64_t room = memory_;
  std::size_t depth = 0;
  for (const Snapshot* ancestor = current_; ancestor != nullptr; ancestor = ancestor->parent) {
    room -= ancestor->bytes;
    ++depth;
  }
  return depth == most_snapshots || (depth > 0 && is_host_short_of_memory()) ? 0 : room;
}

void Cache::evict() {
  const auto is_needed = [&](const Snapshot& s) {
    return &s == current_ || std::ranges::contains(snapshots_, &s, &Snapshot::parent);
  };
  const auto value = [&](const Snapshot& s) { return std::pair(is_needed(s), s.last_use); };
  while (bytes() > memory_ || snapshots_.size() > most_snapshots || is_host_short_of_memory()) {
    const auto victim = std::ranges::min_element(snapshots_, {}, value);
    if (is_needed(*victim)) return;
    end_process(victim->process);
    snapshots_.erase(victim);
  }
}

/// Waits until the process is gone, so that its memory is free and it can send nothing more.
void Cache::end_process(pid_t process) const {
  kill(process, SIGKILL);
  while (process_exists(process)) mailbox_->poll(std::chrono::milliseconds(1));
}

void Cache::clear() {
  for (; !snapshots_.empty(); snapshots_.pop_back()) end_process(snapshots_.back().process);
  current_ = nullptr;
}

}  // namespace faultline::snapshots
