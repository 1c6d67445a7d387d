// sweep.hpp: runs a scenario with every combination of some settings.
//
// Each combination is run with the same seeds. So two combinations meet the same chances, and a difference between them
// comes from their settings.
#pragma once
#include <atomic>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "faults/process/workers.hpp"
#include "run/load/load.hpp"
#include "run/sweep/run_set.hpp"

namespace faultline {

/// A setting of the scenario and the values that it takes. Several settings that change together are joined by "+", and
/// so are their values.
struct Variation {
  std::string path;                 ///< as for --set, such as "network.loss"
  std::vector<std::string> values;  ///< such as "0", "1%" and "5%"
  /// The assignments for --set that one of the values stands for.
  std::vector<std::string> assignments(const std::string& value) const;
};
/// Reads a text such as "network.loss=0,1%,5%" or "a+b=1+10,2+20". A comma or a plus inside of brackets or quotes
/// belongs to a value. Throws Misuse.
Variation variation_from(std::string_view text);

inline constexpr std::size_t sweep_hash_digits = 16;
/// A hash in hexadecimal digits, for the cells of a file.
std::string sweep_hash(std::string_view bytes);

struct Combination {
  std::vector<std::string> values;  ///< one for each variation
  Loaded loaded;
  std::string id;          ///< 16 hexadecimal digits, a hash of the scenario's text and of how Faultline measures it
  std::string first_id{};  ///< its id in a file with the first columns (sweep_columns.hpp)
  std::uint64_t programs = 0;  ///< hash_of_programs()
  std::string program{};       ///< a hash of that and of build_id()
};

struct Sweep {
  std::vector<Variation> variations;
  std::vector<Combination> combinations;  ///< the last variation changes fastest
  std::uint64_t first_seed = 1, last_seed = 1;
  std::vector<std::string> messages{};  ///< types of messages and latencies of operations, for values_of()

  std::uint64_t seeds() const { return last_seed - first_seed + 1; }
  std::uint64_t runs() const { return combinations.size() * seeds(); }
  /// Runs have the numbers from 0 on, in the order of combinations and seeds.
  std::uint64_t number_of(std::size_t combination, std::uint64_t seed) const {
    return combination * seeds() + (seed - first_seed);
  }
};

inline constexpr std::size_t most_combinations = 10'000;

/// Reads the scenario once for each combination. Returns the problems of the first one that is wrong. Combinations
/// that set no threshold of downtime get that of the scenario without variations.
std::variant<Sweep, std::vector<Problem>> make_sweep(const std::string& file, const std::vector<std::string>& sets,
                                                     std::vector<Variation>);

/// Makes Combination::program name another build than build_id().
void name_build(Sweep&, std::uint64_t build);

/// The result of one run.
struct SweepRow {
  std::size_t combination = 0;
  std::uint64_t seed = 0;
  std::string verdict{};         ///< "ok", "violated" or "inconclusive"; "signal-6" if the run ended its process
  bool expected = false;         ///< the run is as the scenario expects
  std::string digest{};          ///< 16 hexadecimal digits
  std::vector<double> values{};  ///< of values_of(), with Sweep::messages; not a number where the run has none
  std::vector<std::size_t> lower_bounds{};  ///< the places of the values that are only lower bounds
  std::string unmeasured{};                 ///< Measurements::unmeasured; not kept in files
  std::string missed{};                     ///< what never happened (check/judge/missed_plan.hpp); not kept in files
  bool went_wrong() const { return !expected && verdict != "inconclusive" && !lacked_memory(); }
  /// Such a row says nothing about the scenario.
  bool lacked_memory() const { return verdict == "out-of-memory"; }
};
/// By combination and seed.
void sort_rows(std::vector<SweepRow>&);

struct Ranks;
class SweepColumns;

struct SweepOptions {
  unsigned jobs = 1;  ///< processes
  const std::atomic<bool>* stop = nullptr;
  /// Called for each new row: in the order of combinations and seeds, unless the sweep is stopped.
  std::function<void(const SweepRow&)> row{};
  /// Called several times a second with the number of runs that this call has made.
  std::function<void(std::uint64_t done)> progress{};
  const Ranks* ranks{};  ///< if there are any, they make the runs, and `jobs` has no effect
};

/// Makes the runs whose numbers are not in `done`. It keeps no row, so its memory does not depend on the number of
/// runs. The rows do not depend on the number of jobs. Throws std::runtime_error if a run throws.
void make_missing_runs(const Sweep&, const RunSet& done, const SweepOptions&);

/// What a worker answers for the run with this number: the row, `unmeasured` and `missed`, each on a line.
std::string answer_for_run(const Sweep&, const SweepColumns&, std::uint64_t number);
/// A sweep measures; it does not look for runs that hang. So the limits are those of the machine.
WorkLimits limits_of_machine();

}  // namespace faultline
