#include "cli/fuzz/shrunk_failure.hpp"

#include <spdlog/fmt/fmt.h>

#include "cli/fuzz/failure.hpp"
#include "explain/timeline/decisive_step.hpp"
#include "explain/timeline/failure.hpp"
#include "explain/timeline/logged_run.hpp"
#include "faults/shrinking/rank_timing.hpp"
#include "faults/target.hpp"
#include "run/campaign/signed_failure.hpp"
#include "run/regression/effort.hpp"
#include "run/regression/target_of.hpp"
#include "run/system/system_under_test.hpp"

namespace faultline::cli {
namespace {

explain::FailureText explain_with_grace_period(const Scenario& scenario, const Failure& failure,
                                               const std::function<bool()>& goes_on) {
  return explain::explain_failure(scenario, failure, with_grace_period(goes_on));
}

ShrunkFailure with_explanation(const Shrunk& shrunk, const std::string& title, const explain::FailureText& text) {
  ShrunkFailure result{shrunk, shrunk.scenario, fmt::format("{}", fmt::join(text.steps, "\n")),
                       fmt::format("{}", fmt::join(text.notes, "\n"))};
  result.file.name =
      title + (shrunk.failure.is_inconclusive ? " is inconclusive" : " violates " + name_of(shrunk.failure));
  result.file.about = result.steps;
  if (!text.notes.empty()) result.file.about += '\n' + result.notes;
  if (const auto warning = warning_of_second_run(shrunk); !warning.empty())
    result.file.about += "\nwarning: " + warning;
  return result;
}

/// Runs of seconds need many more than the shrinking has left, so `faultline explain` branches those.
void add_decisive_step(ShrunkFailure& small, Duration budget, const std::function<bool()>& goes_on) {
  const explain::LoggedRun logged(small.shrunk.scenario, goes_on);
  const auto found = explain::find_decisive_step(logged.explained(small.shrunk.failure.check), budget, goes_on);
  if (!found || !found->is_complete) return;
  small.notes += (small.notes.empty() ? "" : "\n") + explain::text_of(*found);
  small.file.about += '\n' + explain::text_of(*found);
}

}  // namespace

ShrunkFailure explain_shrunk(const Shrunk& shrunk, const std::string& title, const std::function<bool()>& goes_on) {
  if (shrunk.second_run == SecondRun::WithoutFailure)
    return with_explanation(shrunk, title,
                            explain::explain_failure(shrunk.scenario, shrunk.failure, [] { return false; }));
  return with_explanation(shrunk, title, explain_with_grace_period(shrunk.scenario, shrunk.failure, goes_on));
}

ShrunkFailure shrink_and_explain(const Scenario& found, const Failure& failure, const std::string& title,
                                 ShrinkOptions options) {
  options.target = &target_of(found);
  const auto goes_on = [&] {
    if (options.waiting) options.waiting();
    return options.stop == nullptr || !*options.stop;
  };
  explain::FailureText text;  // one run both confirms the result and yields its timeline
  options.replay = [&](const Scenario& scenario, const Failure& wanted) {
    text = explain_with_grace_period(scenario, wanted, goes_on);
    return text.digest;
  };
  Shrunk shrunk = shrink(found, failure, options);
  const bool is_cheap = !options.target->cost.takes_seconds && !ends_process(failure) && !failure.is_inconclusive;
  if (is_cheap && goes_on()) {
    if (auto retimed = retime_for_ranks(shrunk.scenario, shrunk.failure, goes_on)) {
      shrunk.scenario = std::move(retimed->scenario);
      shrunk.failure = std::move(retimed->failure);
    }
  }
  ShrunkFailure result = text.digest ? with_explanation(shrunk, title, text) : explain_shrunk(shrunk, title, goes_on);
  if (is_cheap && goes_on()) add_decisive_step(result, options.time / 4, goes_on);
  if (options.target->uses_host_processes) result.file = with_host(result.file, result.shrunk.host_files);
  if (failure.is_inconclusive) return result;
  result.file = with_all_signatures(result.file, shrunk.failure, goes_on);
  if (ends_process(failure)) return result;
  const auto began = std::chrono::steady_clock::now();
  result.file = with_failure_rate(result.file, shrunk.events_after, options.time, goes_on);
  result.baseline_seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
  return result;
}

}  // namespace faultline::cli
