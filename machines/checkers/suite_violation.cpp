#include "machines/checkers/suite_violation.hpp"

namespace faultline {

std::optional<Violation> violation_of_suite(const MachineReport::SuiteEnded& end, Time at) {
  using enum MachineReport::SuiteEnded::Outcome;
  const std::string test = end.tests.empty() ? "" : end.tests.front();
  const std::string what = (test.empty() ? "the test suite " : test + " ") + end.how;
  switch (end.outcome) {
    case Passed:
    case Excused:
    case Undecided:
      break;
    case Failed:
      return Violation{"tests-fail", "at {}, without any fault, {}", {at, what}, test};
    case FailedAgain:
      return Violation{"tests-fail-again", "the tests passed once, but at {}, without any fault, {}", {at, what}, test};
    case UsedNoServer:
      return Violation{"tests-use-no-server", "the tests ended at {} without connecting to any server", {at}};
    case FailedSilently:
      return Violation{
          "tests-fail-silently", "at {}, although none of its calls returned an error, {}", {at, what}, test};
    case FailedLater:
      return Violation{"tests-fail-after-recovery",
                       R"(at {}, after the time to recover ("recovers_within"), {}{})",
                       {at, what, end.error.empty() ? "" : "; " + end.error},
                       test};
  }
  return {};
}

}  // namespace faultline
