#include "run/campaign/known_failures.hpp"

#include "faults/search/known_failures.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/problems.hpp"
#include "run/load/load.hpp"
#include "run/load/scenario_files.hpp"
#include "run/regression/target_of.hpp"
#include "run/system/system_under_test.hpp"

namespace faultline {

std::optional<std::vector<KnownFailure>> load_known_failures(const std::vector<std::string>& paths,
                                                             const std::function<void()>& waiting,
                                                             const Console& console) {
  const auto goes_on = [&] {
    if (waiting) waiting();
    return !Interrupt::asked();
  };
  std::vector<KnownFailure> all;
  if (paths.empty()) return all;
  for (const std::string& file : scenario_files(paths)) {
    const auto read = load(file);
    if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) {
      print_problems(*problems, console);
      return {};
    }
    const Scenario& scenario = std::get<Loaded>(read).scenario;
    KnownFailure known = reproduce_known_failure(file, scenario, target_of(scenario), goes_on);
    if (!known.failures.empty()) all.push_back(std::move(known));
    else if (goes_on()) complain("warning: --known ignores " + file + ", because its run violates nothing", console);
  }
  return all;
}

}  // namespace faultline
