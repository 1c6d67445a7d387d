// site_search.hpp: the systematic search, which tries each fault at each site once before it repeats the likeliest.
//
// A site is a kind of service call, a class of syscall, or an operator action. Every run reports the sites that it has
// come to, so those of a recovery join the list. A try repeats the run that found the site until that visit, and
// therefore cannot miss it. The syscalls of the first run have the better rank, because they are the system's daily
// work. Among faults of one rank, rare sites go first, because random faults seldom hit them.
#pragma once
#include <map>
#include <set>

#include "faults/search/corpus.hpp"

namespace faultline {

class SiteSearch {
 public:
  struct Try {
    SitePair pair;
    std::shared_ptr<const SearchCorpus::Run> parent;  ///< null if it branches from the trunk
  };

  /// A pair of rank 0 gets `most_tries`, and each further rank one fewer, but at least one.
  explicit SiteSearch(std::uint32_t most_tries) : most_tries_(most_tries) {}

  /// Ignores a site that it knows, unless the run has used an alternative with which the site is not listed yet.
  void add(const FoundSite&, const std::shared_ptr<const SearchCorpus::Run>&);
  std::optional<Try> next();
  void note_effect(const SitePair&);
  std::uint64_t count_pairs() const { return pairs_; }
  bool has_waiting() const { return !waiting_.empty(); }
  std::vector<TriedSyscall> tried_syscalls() const;

 private:
  struct Site {
    std::vector<SiteVisit> visits;
    std::shared_ptr<const SearchCorpus::Run> parent;
    std::map<std::string, std::uint64_t> effects;  ///< by fault
  };
  struct Waiting {
    std::uint32_t priority;
    std::uint64_t count, order;
    std::uint32_t rank, tries;
    SiteName site;
    std::string fault;
    auto operator<=>(const Waiting&) const = default;
  };

  std::optional<std::uint32_t> admit(const SiteName&);

  std::uint32_t most_tries_;
  std::map<SiteName, Site> sites_;
  std::map<SiteName, std::set<std::string>> alternatives_;  // with which each site is listed; without the repeats
  std::set<Waiting> waiting_;
  std::set<std::pair<std::string, std::string>> dropped_;  // the groups and patterns for which the list had no room
  std::uint64_t pairs_ = 0;
};

}  // namespace faultline
