#include "tools/report/shrunk_failure.hpp"

#include <spdlog/fmt/fmt.h>

#include "faults/target.hpp"
#include "tools/explain/failure.hpp"
#include "tools/regression/real_regression.hpp"
#include "tools/report/failure.hpp"
#include "tools/run/system_view.hpp"

namespace faultline::tools {

ShrunkFailure explain_shrunk(const Shrunk& shrunk, const std::string& title, const std::function<bool()>& goes_on) {
  constexpr std::chrono::seconds grace_period{10};  // the timeline takes one run, which is worth it after Ctrl-C too
  const auto deadline = std::chrono::steady_clock::now() + grace_period;
  const auto [steps, notes] = explain_failure(shrunk.scenario, shrunk.failure, [&] {
    return shrunk.second_run != SecondRun::WithoutFailure && (goes_on() || std::chrono::steady_clock::now() < deadline);
  });
  ShrunkFailure result{shrunk, shrunk.scenario, fmt::format("{}", fmt::join(steps, "\n")),
                       fmt::format("{}", fmt::join(notes, "\n"))};
  result.file.name = fmt::format("{} violates {}", title, name_of(shrunk.failure));
  result.file.about = result.steps;
  if (!notes.empty()) result.file.about += '\n' + result.notes;
  if (const auto warning = warning_of_second_run(shrunk); !warning.empty())
    result.file.about += "\nwarning: " + warning;
  return result;
}

ShrunkFailure shrink_and_explain(const Scenario& found, const Failure& failure, const std::string& title,
                                 ShrinkOptions options) {
  options.target = &target_of(found);
  const auto goes_on = [&] {
    if (options.waiting) options.waiting();
    return options.stop == nullptr || !*options.stop;
  };
  ShrunkFailure result = explain_shrunk(shrink(found, failure, options), title, goes_on);
  if (options.target->uses_host_processes)
    result.file = with_regression_baseline(with_host(result.file, result.shrunk.host_files), options.time, goes_on);
  return result;
}

}  // namespace faultline::tools
