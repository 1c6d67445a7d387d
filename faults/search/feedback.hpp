// feedback.hpp: what the planner sends to a worker, and what it learns from the run.
#pragma once
#include "faults/search/aim_survey.hpp"
#include "faults/search/fuzz_options.hpp"
#include "faults/search/state_features.hpp"
#include "faults/search/weights.hpp"

namespace faultline {

struct PlannedRun {
  Recipe recipe;
  Guidance guidance = Guidance::None;
  std::vector<std::uint32_t> noisy_fields{};  ///< for a storm

  /// Chooses among the moments of a feature. It differs between a run and its mutations.
  std::uint64_t sampling_seed() const {
    return recipe.aimed && !recipe.aimed->aims.empty() ? recipe.aimed->aims.back().seed : recipe.seed;
  }
};

/// What a tree of runs (tree.hpp) needs to know. Work is a deterministic count that estimates CPU time.
struct BranchFeedback {
  Time ready{};                 ///< the end of the boot, from which on faults may begin
  bool can_be_trunk = false;    ///< the run passed, and its random faults began after `ready`
  std::uint64_t boot_work = 0;  ///< until `ready`
  std::uint64_t own_work = 0;   ///< since the run's last branch point, or else since its start
  bool has_calls = false;       ///< between services, at which faults can aim
  bool has_hit_site = false;    ///< the fault of its SitePair took effect
  bool has_call_sites = false;  ///< also those that are tried only alone, such as a dependency's outage
};

/// A site that a run has come to, and what the fault model allows there.
struct FoundSite {
  struct Fault {
    std::string name;
    std::uint32_t rank;  ///< the lowest goes first
  };
  SiteName name{};
  std::vector<Fault> faults{};
  std::vector<SiteVisit> visits{};          ///< the tries use them in turn; empty: they branch from the trunk
  std::uint64_t count = 0;                  ///< of all its visits
  std::vector<std::string> alternatives{};  ///< that its group has used
};

struct RunFeedback {
  RunSurvey survey{};                         ///< coverage features, time scale, and trigger events by type
  std::optional<MachineActivity> activity{};  ///< trigger events by text, such as log lines and synced paths
  BranchFeedback branch{};
  /// The only server keeps its data in memory, and may be preempted. Each restart then loses data, which hides races.
  bool restart_hides_races = false;
  bool allows_storms = false;  ///< the system model lets messages be late or lost
  bool has_invariants = false;
  StateSurvey states{};  ///< of a storm
  std::vector<FoundSite> sites{};
};

struct ObservedRun {
  Trial trial;
  RunFeedback feedback{};
};

}  // namespace faultline
