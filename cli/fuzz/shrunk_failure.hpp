// shrunk_failure.hpp: turns a failing run into the scenario file that `fuzz` and `shrink` save.
#pragma once
#include "faults/shrinking/shrink.hpp"

namespace faultline::cli {

struct ShrunkFailure {
  Shrunk shrunk;
  /// The shrunk scenario with a name and its timeline in `about`. If runs depend on the host, it also records their
  /// inputs and the baseline of a regression test.
  Scenario file;
  std::string steps{}, notes{};  ///< the lines of `about`, without a warning
  double baseline_seconds = 0;
};

/// Sets ShrinkOptions::target itself. The file is named "TITLE violates PROPERTY".
ShrunkFailure shrink_and_explain(const Scenario& found, const Failure&, const std::string& title, ShrinkOptions);

/// Only names and explains the failure. The timeline is short if `goes_on` returns false.
ShrunkFailure explain_shrunk(const Shrunk&, const std::string& title, const std::function<bool()>& goes_on);

}  // namespace faultline::cli
