// tree.hpp: plans a campaign as a tree of runs, for systems whose boot and restarts are expensive.
//
// A trunk is a seed with boot settings and no random faults. Most runs follow the current trunk up to a branch point,
// draw new random numbers from there, and end after one short episode of faults. Others branch again from an earlier
// run, where it reached a rare feature. The systematic search branches at its
// sites (site_search.hpp). A few runs boot on their own, and thereby measure the boot of a future trunk. All
// are ordinary scenarios: a worker may resume their common prefix from a snapshot, but the plan never depends on that.
//
// Each style of run gets a fixed share of the campaign's work, by stride scheduling. So every style is tried early,
// none can use up the budget, and trunks change rarely if a boot is expensive.
#pragma once
#include <deque>

#include "faults/search/site_search.hpp"

namespace faultline {

class SearchTree {
 public:
  /// The campaign's first run, which has no random faults, becomes the first trunk.
  SearchTree(const std::vector<RunStyle>&, const Recipe& first_run, const BranchFeedback&);

  /// Returns the next run, whose own random choices derive from `seed`.
  Recipe choose(std::uint64_t seed, SearchCorpus&);
  /// Returns an episode that looks for thread races. It does not count against the share of its style.
  Recipe choose_race_episode(std::uint64_t seed);
  /// Takes the feedback of a run that the tree has chosen.
  void learn(const Recipe&, const BranchFeedback&);
  void add_sites(const std::vector<FoundSite>&, const std::shared_ptr<const SearchCorpus::Run>&);
  std::vector<TriedSyscall> tried_syscalls() const { return syscalls_.tried_syscalls(); }
  std::uint64_t count_call_pairs_left() const { return calls_.count_pairs() - tried_call_pairs_; }

 private:
  struct Trunk {
    std::uint64_t seed = 0;
    bool varies_boot = false;
    Time ready{};
    std::uint32_t branches = 0;
  };
  struct Account {
    RunStyle style;
    std::uint64_t work = 0, runs = 1;  ///< observed so far, including an initial estimate
    std::uint64_t pass = 0;            ///< the planned work divided by the share; the lowest goes next
    std::uint32_t turns = 0;

    std::uint64_t mean_work() const { return work / runs; }
    void charge(std::uint64_t planned_work) { pass += planned_work / style.share; }
  };

  void plan_next_style(std::uint64_t seed, SearchCorpus&, Draws&);
  Recipe branch_from_trunk(FaultAim);
  Recipe branch_at_site(FaultAim, SiteSearch::Try);
  void branch_at_feature(FaultAim, const SearchCorpus::Entry&, Draws&);

  std::vector<Account> accounts_;  // by style
  std::uint64_t boot_work_;
  Trunk trunk_;
  std::optional<Trunk> next_trunk_;
  std::deque<Recipe> planned_;
  std::uint64_t runs_ = 0;
  std::uint64_t tried_call_pairs_ = 0;
  bool combines_calls_;
  SiteSearch calls_{1};     // random combinations follow the single tries
  SiteSearch syscalls_{3};  // with other visits, and other times for the power loss
};

}  // namespace faultline
