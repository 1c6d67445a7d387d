#include "faults/generate/conformance.hpp"

#include <stdexcept>

#include "check/judge/judged_run.hpp"
#include "faults/generate/generate.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline {
namespace {

std::string sentence(const Finding& f) {
  return (f.module.empty() ? "" : f.module + ": ") + f.check + ": " + f.text + "\n";
}

std::string text_of(const std::map<std::string, std::string>& uses) {
  std::string text;
  for (const auto& [port, algorithm] : uses) text += (text.empty() ? "" : " ") + algorithm;
  return text;
}

/// Counts the findings. Returns a sentence for each violation.
std::string count(const std::vector<Finding>& findings, const Algorithm& algorithm, ConformanceReport& report) {
  const bool inner = algorithm.port->usage == Usage::Inner;
  auto is_its_own = [&](const Finding& f) {
    if (!inner) return f.module.empty();
    return f.port.empty() || f.port == algorithm.port->name || f.port == algorithm.name;
  };
  std::string wrong;
  for (const Finding& f : findings) {
    if (f.verdict == Verdict::Violated) wrong += sentence(f);
    if (!is_its_own(f)) {
      report.inconclusive += f.verdict == Verdict::Inconclusive;
      continue;
    }
    PropertyCount& property = report.properties[f.check];
    property.ok += f.verdict == Verdict::Ok;
    property.violated += f.verdict == Verdict::Violated;
    property.inconclusive += f.verdict == Verdict::Inconclusive;
    property.judged += f.judged;
  }
  return wrong;
}

/// Runs the beginning of the scenario with every step on two copies of its process. Returns the message if they differ,
/// or if a handler fails.
std::string check_determinism(const Scenario& scenario, const Deployment& deployment) {
  constexpr std::uint64_t most_events = 10'000;  // because such a run takes a few times as long
  return judged_run(scenario, deployment,
                    {.go_on = GoOn::Never, .most_events = most_events, .check_determinism = true, .plan = false})
      .failure;
}

void run_one(const Algorithm& algorithm, std::uint64_t seed, const ConformanceOptions& options,
             ConformanceReport& report) {
  const Scenario scenario = random_scenario(algorithm, seed);
  const Deployment deployment = deploy(scenario);
  const JudgedRun run = judged_run(scenario, deployment, {.go_on = GoOn::IfViolated, .plan = false});
  std::string failure = run.failure;
  const bool is_checked = options.determinism_every > 0 && seed % options.determinism_every == 0;
  if (failure.empty() && is_checked) failure = check_determinism(scenario, deployment);
  std::string wrong = count(run.findings, algorithm, report);
  if (!failure.empty()) {
    wrong += "FAILURE: " + failure + "\n";
    ++report.failed;
  }
  const RunCounts& counts = run.counts;
  ++report.runs;
  ++report.stacks[text_of(scenario.protocol.uses)];
  report.requests += counts.requests;
  report.messages += counts.sent;
  report.events += counts.events;
  report.undelivered += counts.lost + counts.cut;
  for (bool crashed : run.facts.crashed) report.crashes += crashed;
  report.liars += run.facts.liars;
  if (wrong.empty()) return;
  ++report.violated;
  if (report.failures.size() < options.most_failures) report.failures.push_back({seed, wrong, to_json(scenario)});
}

}  // namespace

ConformanceReport conform(const Algorithm& algorithm, std::uint64_t first, std::uint64_t last,
                          const ConformanceOptions& options) {
  know_checkers();
  ConformanceReport report;
  for (std::uint64_t seed = first; seed <= last; ++seed) {
    run_one(algorithm, seed, options, report);
    if (options.progress) options.progress(seed);
  }
  return report;
}

}  // namespace faultline
