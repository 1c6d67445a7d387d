// compare_branches SCENARIO RUNS SEED: runs that resume from snapshots must equal runs from the start.
//
// Compares the first RUNS runs of a campaign, and then the kinds of candidate that shrinking derives from one of them.
#include <spdlog/fmt/fmt.h>

#include <fstream>
#include <iterator>

#include "faults/search/planner.hpp"
#include "faults/shrinking/scenario_parts.hpp"
#include "faults/snapshots/trial_runner.hpp"
#include "faults/target.hpp"
#include "machines/search/smaller_machines.hpp"
#include "nodes/catalog.hpp"
#include "protocols/catalog.hpp"
#include "sim/engine/divergence.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"
#include "sim/scenario/reseed.hpp"

using namespace faultline;
using namespace std::chrono_literals;

namespace {

std::string outcome_of(const auto& trial) {
  return fmt::format("digest {:016x}, failures {}, open {}, effects {}", trial.digest, json::encode(trial.failures),
                     json::encode(trial.open),
                     fmt::join(std::vector<int>(trial.had_effect.begin(), trial.had_effect.end()), ""));
}

void require_equal(const Scenario& scenario, const std::string& of_branch, const std::string& from_start) {
  if (of_branch != from_start)
    throw std::runtime_error(
        fmt::format("{}\nbranch:         {}\nfrom the start: {}", to_json(scenario), of_branch, from_start));
}

class Branches {
 public:
  RealTrial run(const Scenario& scenario, const std::set<Time>& branch_points) {
    ++runs_;
    return runner_.run(scenario, branch_points, [] { return true; }).value();
  }

  /// The cache silently repeats a broken branch from the start, which would make the comparison meaningless.
  void require_resumed(std::string_view what, std::uint64_t least) const {
    const SnapshotUsage& usage = runner_.usage();
    fmt::print("{}: {} of {} runs resumed from a snapshot\n", what, usage.resumed_runs, runs_);
    if (!usage.fallback.empty()) throw std::runtime_error("a run could not branch: " + usage.fallback);
    if (usage.resumed_runs < least) throw std::runtime_error(fmt::format("expected at least {}", least));
  }

 private:
  snapshots::TrialRunner runner_{{}, default_snapshot_memory};
  std::uint64_t runs_ = 0;
};

struct Parent {
  Scenario scenario;
  RealCourse course;
};

/// Returns the branch with the most faults.
Parent compare_campaign(const FuzzTarget& target, std::uint64_t runs, std::uint64_t seed) {
  const TargetDescription& description = describe_target(target);
  const FuzzOptions options = options_for_target({.seed = seed}, target);
  SearchPlanner planner(options);
  Branches branches;
  std::optional<Parent> richest;
  for (std::uint64_t i = 0; i < runs; ++i) {
    const PlannedRun planned = planner.plan(i);
    const Scenario scenario = target.make(planned.recipe);
    const ObservedRun whole = description.observe(target, planned, scenario, trial_options_for(description));
    planner.learn(whole.feedback);
    std::set<Time> points{whole.feedback.branch.ready};
    for (const ScenarioReseed& reseed : scenario.reseeds) points.insert(reseed.at);
    const RealTrial branch = branches.run(scenario, points);
    require_equal(scenario, outcome_of(branch), outcome_of(whole.trial));
    if (!scenario.reseeds.empty() && (!richest || scenario.faults.size() > richest->scenario.faults.size()))
      richest = {scenario, branch.course};
  }
  branches.require_resumed("campaign", runs / 4);
  return richest.value();
}

std::vector<Scenario> shrink_candidates(const Parent& parent, Draws draws) {
  const Time first = parent.scenario.reseeds.front().at;
  const Time last = parent.scenario.finish_from.value_or(finale_of(parent.scenario));
  const auto any_time = [&] { return first + (last - first) * static_cast<int>(1 + draws.below(99)) / 100; };
  std::vector<Scenario> all{parent.scenario};
  const auto add = [&](Scenario base, const auto& change) {
    change(base);
    remove_orphans(base.faults);
    if (std::ranges::count(all, base) == 0) all.push_back(base);
    return base;
  };
  const Scenario& base = parent.scenario;
  if (!base.faults.empty()) {
    add(base, [&](Scenario& s) { s.faults.erase(s.faults.begin() + static_cast<int>(draws.below(s.faults.size()))); });
    if (base.faults.back().lasts) add(base, [](Scenario& s) { *s.faults.back().lasts /= 2; });
  }
  add(base, [&](Scenario& s) { set_reseed(s, any_time(), 1); });
  add(base, [](Scenario& s) { s.reseeds.pop_back(); });
  add(base, [&](Scenario& s) { s.finish_from = any_time(); });
  add(base, [&](Scenario& s) {
    s.finish_from.reset();
    end_scenario_at(s, smaller_machines::end_for_finale(last + 1s));
  });
  const Scenario stalling =
      add(base, [&](Scenario& s) { s.machines.front().stalls = {64, 5ms, any_time(), last + 200ms}; });
  add(stalling, [](Scenario& s) { s.machines.front().stalls.to -= 100ms; });
  add(base, [&](Scenario& s) { smaller_machines::stop_requests_at(s, parent.course, any_time()); });
  const Scenario written = add(base, [&](Scenario& s) { smaller_machines::write_requests_out(s, parent.course); });
  add(written, [&, end = any_time()](Scenario& s) {
    smaller_machines::keep_requests(s, parent.course,
                                    [&](const auto& request, std::size_t) { return request.at < end; });
  });
  return all;
}

/// Any request can change until a client has started, which is at most two think times before its first request.
Time time_before_requests(const Parent& parent) {
  Time time = parent.course.requests.empty() ? Time{} : parent.course.requests.front().written.at;
  for (const MachineGroup& group : parent.scenario.machines)
    if (group.workload) time -= 2 * group.workload->think;
  return std::max(time, Time{1ms});
}

/// Each run leaves a snapshot where the later ones diverge from it.
void compare_candidates(const std::vector<Scenario>& all, Time before_requests) {
  Branches branches;
  for (auto candidate = all.begin(); candidate != all.end(); ++candidate) {
    std::set<Time> points;
    for (const Scenario& later : std::span(candidate + 1, all.end())) points.insert(divergence_time(*candidate, later));
    if (points.erase(Time{}) > 0) points.insert(before_requests);
    const RealTrial branch = branches.run(*candidate, points);
    const RealTrial whole = try_with_course(*candidate, {.has_real_programs = true});
    require_equal(*candidate, outcome_of(branch), outcome_of(whole));
    require_equal(*candidate, json::encode(branch.course), json::encode(whole.course));
    require_equal(*candidate, json::encode(branch.host_files), json::encode(whole.host_files));
  }
  branches.require_resumed("shrinking", all.size() - 1);
}

}  // namespace

int main(int argc, char** argv) try {
  if (argc != 4) throw std::runtime_error("usage: compare_branches SCENARIO RUNS SEED");
  know_protocols();
  know_checkers();
  know_nodes();
  std::ifstream file(argv[1]);
  const auto read = read_scenario(std::string(std::istreambuf_iterator<char>(file), {}), argv[1]);
  if (const auto* problems = std::get_if<std::vector<Problem>>(&read))
    throw std::runtime_error(to_string(problems->front()));
  const std::uint64_t seed = std::stoull(argv[3]);
  const Parent parent = compare_campaign({.scenario = std::get<Scenario>(read)}, std::stoull(argv[2]), seed);
  compare_candidates(shrink_candidates(parent, Draws(Key(seed, stream("candidates")))), time_before_requests(parent));
} catch (const std::exception& error) {
  fmt::print(stderr, "{}\n", error.what());
  return 1;
}
