// A search takes too long for the hard bugs. So each of them has a scenario, which shows that the checkers see it.
#include "tests/planted/kept.hpp"

#include "check/judge/expected.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "tests/planted/hard.hpp"

namespace faultline::planted {

TEST_CASE("each hard bug has a scenario, and each scenario has a bug") {
  for (const Bug* bug : bugs()) {
    INFO(bug->name);
    if (is_hard(*bug)) CHECK(has_kept_scenario(*bug));
  }
  for (const auto& file : std::filesystem::directory_iterator(kept_file(*bugs().front()).parent_path())) {
    INFO(file.path());
    CHECK(find(file.path().stem().string()));
  }
}

TEST_CASE("the scenario of a bug violates a property that the bug breaks") {
  for (const Bug* bug : bugs()) {
    if (!has_kept_scenario(*bug)) continue;
    INFO(kept_file(*bug));
    const WithBug planted(*bug);
    const Scenario scenario = kept_scenario(*bug);
    const JudgedRun run = judged_run(scenario, deploy(scenario), {.go_on = GoOn::IfViolated});
    CHECK(surprises(scenario.expect, run.findings) == std::vector<std::string>{});
    const auto is_predicted = [&](const Failure& failure) { return breaks(*bug, failure.check); };
    CHECK(std::ranges::any_of(try_scenario(scenario).failures, is_predicted));
  }
}

TEST_CASE("the scenario of a bug violates nothing with the right algorithm") {
  know_protocols();
  know_checkers();
  for (const Bug* bug : bugs()) {
    if (!has_kept_scenario(*bug)) continue;
    INFO(kept_file(*bug));
    const Trial trial = try_scenario(kept_scenario_without(*bug));
    for (const Failure& failure : trial.failures) FAIL_CHECK(name_of(failure) << ": " << failure.text);
    // A property need not be judged: the right algorithm may elect no leader where the bug elects two.
    CHECK(trial.counts.events > 0);
  }
}

}  // namespace faultline::planted
