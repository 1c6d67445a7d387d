// regression_target.hpp: what a system under test contributes to `run --regression`.
//
// One passing run shows little, because a change may only have delayed the violation or shifted the timing. The driver
// (check_regression.cpp) therefore checks the saved run, then longer runs, and then variations. A target chooses and
// executes those runs, and knows its own reasons to distrust them.
#pragma once
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tools/regression/check_regression.hpp"

namespace faultline::tools {

/// The result of a longer run or a variation.
struct NearbyRun {
  enum class Outcome : std::uint8_t {
    Inconclusive,
    Held,  ///< nothing is violated, and the saved property was exercised
    Violated,
    Excused,  ///< a property failed, but an unsupported syscall may be the cause
    TooLong,  ///< neither this run nor a longer one can finish
    Aborted,  ///< the whole test is inconclusive
  };
  Outcome outcome{};
  std::string why{};     ///< unless it held, such as "HISTORY is violated"
  std::string advice{};  ///< ends the verdict on a violation
  bool violates_saved_property = false;
  bool missed_all_faults = false;  ///< the scenario has faults, and none of them began
  std::uint64_t seed = 0;
  std::vector<std::string> sets{};  ///< the values of --set that turn the saved failure into this run
  Time until{};
};

struct NearbyRuns {
  std::uint64_t count = 0;
  /// Returns the scenario of a run. Only its seed, `until`, faults, stalls, upgrades and requests may differ.
  std::function<Scenario(std::uint64_t number)> make;
  /// Receives the runs in order, so that results do not depend on the number of workers. Returns whether to continue.
  std::function<bool(const NearbyRun&)> take;
};

struct RegressionPlan {
  std::vector<Time> longer_ends{};        ///< the `until` of each longer run, in ascending order
  std::uint64_t required_variations = 0;  ///< that must hold
  std::function<Scenario(const Scenario& saved, std::uint64_t number)> vary{};
};

/// What the runs of a regression test have shown.
struct RegressionEvidence {
  std::optional<NearbyRun> found{};  ///< the run that ended the test, or else the first excused one
  /// The shortest `until` with which the saved run passes. Shrinking ends a run right after its violation, which may be
  /// too early for the fixed program to finish.
  std::optional<Time> conclusive_until{};
  Time longest{};
  std::uint64_t longer_runs = 0, variations = 0, passed_variations = 0;
  bool has_held_longer = false, has_fault_begun_longer = false;
  std::string why_longer_is_open{}, why_variation_is_open{};  ///< of the last such run
  std::string why_no_longer{};                                ///< of a run that was too long
};

struct RegressionDoubt {
  std::string why;
  std::string advice{};  ///< only in the text report, on a line of its own
};

class RegressionTarget {
 public:
  virtual ~RegressionTarget() = default;

  virtual RegressionPlan plan() const = 0;
  virtual void execute(const NearbyRuns&) = 0;
  virtual void show_progress(const std::string& /*text*/) const {}
  /// Returns why runs without a violation do not show a fix, such as that nothing has changed on the host.
  virtual std::optional<RegressionDoubt> find_doubt(const RegressionEvidence&) const = 0;
  /// Is called if the bug counts as fixed. Returns the text that follows "fixed: nothing is violated".
  virtual std::string confirm_fix(const RegressionEvidence&) const = 0;
  virtual RegressionReport report(const std::string& verdict, const RegressionEvidence&) const { return {verdict}; }
};

/// The target of a run that depends only on its scenario. It tries longer runs and other seeds, in this process.
std::unique_ptr<RegressionTarget> make_extending_target(const Loaded&, const RunResult& saved,
                                                        std::optional<std::uint64_t> nearby,
                                                        const std::atomic<bool>* stop);

}  // namespace faultline::tools
