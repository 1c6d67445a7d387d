#include "run/campaign/simulation.hpp"

#include "check/judge/missed_plan.hpp"
#include "faults/search/campaign.hpp"
#include "faults/shrinking/shrink.hpp"
#include "faults/target.hpp"
#include "protocols/catalog.hpp"
#include "run/campaign/missed_by_campaign.hpp"
#include "run/campaign/signed_failure.hpp"
#include "run/load/load.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline {
namespace {

void know_library() {
  know_protocols();
  know_checkers();
}

Scenario scenario_or_throw(std::variant<Loaded, std::vector<Problem>> read) {
  if (auto* loaded = std::get_if<Loaded>(&read)) return std::move(loaded->scenario);
  std::string text;
  for (const Problem& problem : std::get<std::vector<Problem>>(read))
    text += (text.empty() ? "" : "\n") + to_string(problem);
  throw std::invalid_argument(text);
}

void require_actors(const Scenario& scenario) {
  if (describe_target(scenario).uses_host_processes)
    throw std::invalid_argument("this API runs only C++ protocols; run machines with the command line");
}

CampaignResult run_campaign(const FuzzTarget& target, const CampaignSettings& settings) {
  FuzzReport report = fuzz(target, {.seed = settings.seed,
                                    .runs = settings.runs,
                                    .jobs = settings.jobs,
                                    .second_seed = independent_second_seed(settings.seed)});
  if (report.bugs.empty()) {
    note_what_campaign_missed(target, report);
    const bool is_judged = !is_vacuous(report) && report.without_memory == 0 && report.missed_servers.empty();
    return {is_judged ? Verdict::Ok : Verdict::Inconclusive, report.runs, "", report.missed_servers, {}};
  }
  const Bug& bug = report.bugs.front();
  Shrunk shrunk = shrink(target.make(bug.recipe), bug.failure);
  shrunk.scenario = with_all_signatures(shrunk.scenario, shrunk.failure, [] { return true; });
  shrunk.scenario.name.clear();  // these describe the input, whose faults and requests are gone
  shrunk.scenario.about.clear();
  return {Verdict::Violated, report.runs, shrunk.failure.check, shrunk.failure.text, std::move(shrunk.scenario)};
}

}  // namespace

Scenario load_scenario_file(const std::string& file, const std::vector<std::string>& settings) {
  know_library();
  return scenario_or_throw(load(file, settings));
}

Scenario load_scenario_text(const std::string& json, const std::vector<std::string>& settings) {
  know_library();
  return scenario_or_throw(load_text(json, "scenario", settings));
}

const Finding& SimulationResult::finding(std::string_view property) const {
  const auto severity = [](const Finding& f) {
    return std::pair(f.verdict == Verdict::Violated, f.verdict != Verdict::Ok);
  };
  const Finding* worst = nullptr;
  for (const Finding& f : findings)
    if (f.check == property && (worst == nullptr || severity(f) > severity(*worst))) worst = &f;
  if (worst == nullptr) throw std::invalid_argument("the run has no property " + std::string(property));
  return *worst;
}

const Process& SimulationResult::process(ProcessId p) const {
  if (index(p) >= processes.size()) throw std::invalid_argument("the run has no process " + std::to_string(index(p)));
  return processes[index(p)];
}

SimulationResult simulate_scenario(const Scenario& scenario) {
  know_library();
  require_actors(scenario);
  SimulationResult result;
  const auto copy_state = [&](const Simulator& run, ProcessId p) {
    result.processes.push_back(run.process(p));
    result.is_up.push_back(run.is_up(p));
  };
  JudgedRun run = judged_run(scenario, deploy(scenario), {.at_end = copy_state});
  require_plan_to_happen(scenario, run);
  result.verdict = run.ended == EndReason::Failed ? Verdict::Violated : verdict(run.findings);
  result.explanation = run.failure;
  auto first = std::ranges::find(run.findings, Reason::NeverHappened, &Finding::reason);
  if (first == run.findings.end()) first = std::ranges::find(run.findings, result.verdict, &Finding::verdict);
  if (run.failure.empty() && result.verdict != Verdict::Ok && first != run.findings.end())
    result.explanation = first->check + ": " + first->text;
  result.findings = std::move(run.findings);
  result.digest = run.digest;
  return result;
}

CampaignResult fuzz_scenario(const Scenario& scenario, const CampaignSettings& settings) {
  know_library();
  require_actors(scenario);
  return run_campaign({.scenario = scenario}, settings);
}

CampaignResult fuzz_algorithm(std::string_view name, const CampaignSettings& settings) {
  know_library();
  const Algorithm* const algorithm = catalog().algorithm(name);
  if (algorithm == nullptr)
    throw std::invalid_argument("no algorithm is called " + std::string(name) + "; know<Algorithm>() registers one");
  return run_campaign({.algorithm = algorithm, .scenario = {}}, settings);
}

}  // namespace faultline
