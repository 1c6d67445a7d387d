// call_comparison.hpp: finds the first system call in which the machines of two runs differ.
#pragma once
#include <deque>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "kernel/machine.hpp"
#include "run/system/system_under_test.hpp"
#include "sim/engine/simulator.hpp"

namespace faultline {

/// It keeps only the calls of one event. It must outlive both runs.
class CallComparison {
 public:
  /// Each calls `step`, which handles the next event of that run, and returns its result.
  bool step_one(const std::function<bool()>& step) { return record(step, &Calls::a); }
  bool step_other(const std::function<bool()>& step) { return record(step, &Calls::b); }
  /// Compares the calls since the last time, and forgets them. `one` is the first run.
  std::optional<CallDivergence> compare(const Simulator& one);
  /// Compares the digests of the machines, which also depend on what no call shows.
  std::optional<CallDivergence> compare_digests(const Simulator& one, const Simulator& other) const;

 private:
  struct Calls {
    std::vector<kernel::CallRecord> a, b;
    std::uint64_t same = 0;
    std::deque<std::string> last_same;
  };
  bool record(const std::function<bool()>& step, std::vector<kernel::CallRecord> Calls::* side);
  CallDivergence after_same_calls(const std::string& machine, const Simulator& one) const;

  std::map<std::string, Calls> machines_;
  const std::filesystem::file_time_type began_ = std::filesystem::file_time_type::clock::now();
};

}  // namespace faultline
