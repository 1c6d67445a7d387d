// planner.hpp: chooses the runs of a campaign, for every strategy and every target.
//
// A run is one of four kinds, in shares that a row of weights.hpp sets:
//   independent  a random scenario that uses no feedback;
//   aimed        a new scenario whose faults wait for trigger events that earlier runs have reported;
//   mutated      an earlier run with a rare coverage feature (corpus.hpp), changed;
//   storm        an earlier storm until a rare state (state_corpus.hpp), and then random link failures.
// A campaign that aims begins with a run without random faults, which measures the system's time scale. If the row
// has styles, the later runs share their prefixes and form a tree (tree.hpp).
//
// The planner learns from runs in their order, and each time plans a fixed number of runs ahead. Which feedback a run
// uses therefore depends only on its number, and never on the number or speed of the workers. The runs that are no
// storms have numbers of their own, so storms only come between them, and never change them.
//
// For Byzantine protocols, aimed scenarios avoid large clusters and networks as slow as the timeouts, where runs cost
// several times as much. Bugs that need many failed view changes hide there. So once the cheap runs have found nothing,
// every second run is the next run of the `swarm` campaign with the same seed, and nothing that it finds is lost.
#pragma once
#include <deque>

#include "faults/search/state_corpus.hpp"
#include "faults/search/tree.hpp"

namespace faultline {

class SearchPlanner {
 public:
  /// The options must outlive the planner.
  explicit SearchPlanner(const FuzzOptions&);

  /// Has the planner learned from all runs on which this one depends?
  bool may_plan(std::uint64_t run) const;
  /// Requires may_plan(run), and that the planner has not learned from the run yet.
  PlannedRun plan(std::uint64_t run) const;
  /// Is the oldest run that the planner has not learned from a storm?
  bool is_next_storm() const { return !planned_.empty() && is_storm(planned_.front().recipe); }
  /// Takes the feedback of the oldest run that the planner has not learned from.
  void learn(const RunFeedback&);
  /// Appends a batch of race episodes to the planned runs of a tree. Returns the number of the first run after it.
  std::uint64_t plan_race_episodes();
  Guidance guidance_of(std::uint64_t run) const { return weights_of(run).guidance; }
  std::uint64_t count_features() const { return corpus_.size() + states_.size(); }
  std::vector<TriedSyscall> tried_syscalls() const {
    return tree_ ? tree_->tried_syscalls() : std::vector<TriedSyscall>();
  }

  std::uint64_t count_call_pairs_left() const { return tree_ ? tree_->count_call_pairs_left() : 0; }

 private:
  const SearchWeights& weights_of(std::uint64_t run) const { return rows_[run % rows_.size()]; }
  void remember_system(const RunFeedback&);
  void learn_moments(Recipe, const RunFeedback&, Draws&);
  void plan_ahead();
  Recipe choose(std::uint64_t run);
  bool is_turn_of_storm(std::uint64_t run) const;
  Recipe storm_run(std::uint64_t run);
  std::uint64_t independent_share(std::uint64_t run) const;
  Recipe run_in_tree(std::uint64_t run);
  Recipe independent_run(std::uint64_t run) const;
  Recipe aimed_run(std::uint64_t run, Draws&) const;
  Recipe mutated_run(const SearchCorpus::Entry&, Draws&) const;

  const FuzzOptions& options_;
  std::vector<SearchWeights> rows_;  // runs use them in turn
  SearchWeights pace_;               // the row that needs the most feedback, which sets the lookahead
  std::deque<PlannedRun> planned_;   // from run `learned_` on; empty if no row needs feedback
  std::deque<Recipe> waiting_;       // chosen, and no storms; they wait for their turn in `planned_`
  std::optional<Recipe> stalled_;    // to be repeated with clients that keep trying
  std::uint64_t learned_ = 0, byzantine_runs_ = 0, repeated_runs_ = 0, swarm_runs_ = 0;
  std::uint64_t chosen_runs_ = 0, surveyed_runs_ = 0;  // without storms
  std::uint64_t stormable_runs_ = 0;                   // those of `surveyed_runs_` whose model allows storms
  bool has_invariants_ = false;

  SearchCorpus corpus_;
  StateCorpus states_;
  std::optional<SearchTree> tree_;  // after the first run
  TimeScale scale_;                 // of the first run
  std::vector<EventClass> events_;
  std::optional<MachineActivity> activity_;
};

}  // namespace faultline
