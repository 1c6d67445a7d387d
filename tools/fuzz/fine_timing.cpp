#include "tools/fuzz/fine_timing.hpp"

#include <spdlog/fmt/fmt.h>

#include "faults/shrinking/rank_timing.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {
namespace {

std::string describe_timing(const Scenario& s, const FineTiming& timing) {
  const std::size_t i = timing.index;
  switch (timing.kind) {
    case FineTiming::Kind::End:
      return fmt::format("the run ends at {}, too soon after the violation; set a later \"until\"", time_text(s.until));
    case FineTiming::Kind::FaultBegin:
      return fmt::format("the violation needs /faults/{} to begin at almost exactly {}", i, time_text(s.faults[i].at));
    case FineTiming::Kind::FaultEnd:
      return fmt::format("the violation needs /faults/{} to last almost exactly {}", i,
                         time_text(Time{s.faults[i].lasts.value_or(Duration{})}));
    case FineTiming::Kind::Request:
      return fmt::format("the violation needs /workload/{} to begin at almost exactly {}", i,
                         time_text(s.workload[i].first()));
    case FineTiming::Kind::Process:
      return fmt::format("the violation needs process {} to handle its messages and timers on time", i);
    case FineTiming::Kind::Several:
      break;
  }
  return "the violation needs several processes to handle their messages and timers on time";
}

}  // namespace

std::string explain_missed_violation(const Scenario& scenario, const std::function<void()>& between) {
  for (const auto& [check, verdict] : scenario.expect.properties)
    if (ends_process({.module = {}, .check = check, .code = {}})) return {};
  const std::string lateness = time_text(Time{rank_lateness});
  const auto timing = find_fine_timing(scenario, between);
  if (!timing)
    return fmt::format(
        "no timing was found that a lateness of {} defeats. If `faultline run` shows the violation, the ranks were "
        "later than that: start mpirun with `chrt -f 1`, or add --speed 0.1x",
        lateness);
  std::string text =
      fmt::format("ranks handle events up to {} late, but {}", lateness, describe_timing(scenario, *timing));
  if (timing->slowdown && timing->kind != FineTiming::Kind::End)
    text += fmt::format("; try --speed {}x", 1.0 / *timing->slowdown);
  return text;
}

}  // namespace faultline::tools
