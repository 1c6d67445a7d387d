// weights.hpp: a search strategy is a row of weights for the planner (planner.hpp). Shares are percentages.
#pragma once
#include <cstdint>
#include <vector>

namespace faultline {

/// What a run reports, and how a later run mutates it.
enum class Guidance : std::uint8_t {
  None,
  Coverage,  ///< features without times; a mutation changes anything a little
  Moments,   ///< features with their moments; a mutation keeps the run until one moment, and adds faults there
};

/// Grows by one for every `runs_per_step` runs.
struct GrowingWeight {
  std::uint64_t first = 0, last = first, runs_per_step = 1;
};

/// One kind of run in a tree of runs (tree.hpp).
struct RunStyle {
  enum class Origin : std::uint8_t {
    Trunk,    ///< branches from the current trunk
    Feature,  ///< branches from an earlier run, at a rare feature
    Boot,     ///< has a seed and boot settings of its own
    Call,     ///< tries the next fault at a service call, or else branches from the current trunk
    Syscall,  ///< the same for syscalls and operator actions, or else forfeits its turn
  };
  Origin origin{};
  std::uint64_t share = 0;   ///< of the campaign's work
  bool is_long = false;      ///< lasts as long as the scenario, instead of one episode
  bool finds_races = false;  ///< preempts threads on the trunk, and stops no machine
};

/// How many storms there are for each other run.
struct StormShare {
  std::uint64_t first_run = 0, early = 0;
  std::uint64_t late_run = 0, late = 0;
};

struct SearchWeights {
  Guidance guidance = Guidance::None;
  bool priorities = false;  ///< independent runs use PCT instead of swarm testing

  /// The share of independent runs. It is `exploring` until the campaign has enough runs and features, and for
  /// Byzantine protocols, because only independent runs generate new lies together with their faults.
  std::uint64_t independent = 100, exploring = independent;
  std::uint64_t enough_runs = 0, enough_features = 0;

  /// Of the other runs, the share that mutate an earlier run.
  GrowingWeight mutated{};
  std::uint64_t most_mutations = 24;  ///< in one lineage, because each run applies all of them again

  /// How many runs are planned ahead. More keep more workers busy, but use older feedback.
  GrowingWeight lookahead{1 << 16};
  std::uint64_t first_batch = 0;  ///< at least this many runs are planned at the start

  /// If set, the runs form a tree with these styles, whose shares replace those above.
  std::vector<RunStyle> (*styles)() = nullptr;
  StormShare storms{};
};

namespace search_weights {

inline constexpr SearchWeights swarm{};
inline constexpr SearchWeights pct{.priorities = true};
inline constexpr SearchWeights guided{
    .guidance = Guidance::Coverage, .independent = 25, .mutated = {100}, .most_mutations = 64, .lookahead = {128}};

/// Tuned on the planted bugs. Independent runs find shallow bugs soonest, and early in a campaign new scenarios find
/// more than mutations do. Storms are cheap, but need thousands of runs.
inline constexpr SearchWeights aimed{.guidance = Guidance::Moments,
                                     .independent = 15,
                                     .exploring = 55,
                                     .enough_runs = 200,
                                     .enough_features = 500,
                                     .mutated = {.first = 15, .last = 50, .runs_per_step = 1'000},
                                     .lookahead = {.first = 8, .last = 512, .runs_per_step = 16},
                                     .storms = {.first_run = 1'000, .early = 1, .late_run = 10'000, .late = 8}};

/// Replaces `aimed` if the nodes hide their timers and their leader, which only mutations can then target.
inline constexpr SearchWeights black_box{.guidance = Guidance::Moments,
                                         .independent = aimed.independent,
                                         .exploring = aimed.exploring,
                                         .mutated = {aimed.mutated.last},
                                         .lookahead = aimed.lookahead};

}  // namespace search_weights
}  // namespace faultline
