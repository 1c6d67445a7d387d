// sweep_results.hpp: what a sweep remembers of its runs. Its memory has a bound, however many seeds there are.
#pragma once
#include <map>
#include <optional>

#include "run/sweep/sweep.hpp"

namespace faultline {

/// Medians and quartiles are of the first seeds of each combination, and of at most so many.
inline constexpr std::uint64_t most_seeds_for_quartiles = 100'000;

/// Counts the runs of one combination.
struct SweepTally {
  std::map<std::string, std::uint64_t> verdicts;
  std::uint64_t ok_but_unexpected = 0, with_skipped_fault = 0, with_idle_fault = 0;
  bool has_gone_wrong = false;
  bool has_missed_plan = false;  ///< a run is unexpectedly inconclusive, and something in it never happened

  void add(const SweepRow&);
};

class SweepResults {
 public:
  /// The sweep must outlive this.
  explicit SweepResults(const Sweep& sweep, std::uint64_t kept_seeds = most_seeds_for_quartiles)
      : sweep_(sweep),
        kept_seeds_(kept_seeds),
        tallies_(sweep.combinations.size()) {}

  /// Ignores a run that it has already.
  void add(SweepRow);

  /// By Sweep::number_of().
  const RunSet& runs() const { return runs_; }
  /// By combination.
  const std::vector<SweepTally>& tallies() const { return tallies_; }
  /// The rows of the first `kept_seeds` seeds, by combination and seed.
  const std::vector<SweepRow>& sorted_rows();
  /// The first row whose run has ended its worker by a crash or an exit.
  const std::optional<SweepRow>& first_crash() const { return first_crash_; }

 private:
  const Sweep& sweep_;
  const std::uint64_t kept_seeds_;
  RunSet runs_;
  std::vector<SweepTally> tallies_;
  std::vector<SweepRow> rows_;
  std::optional<SweepRow> first_crash_;
};

}  // namespace faultline
