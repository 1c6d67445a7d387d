// corpus.hpp: for each coverage feature of a campaign, one run that reaches it and the moment at which it does.
#pragma once
#include <memory>

#include "faults/search/feedback.hpp"

namespace faultline {

/// The number of changes and aims that the recipe applies to its random scenario.
std::size_t count_mutations(const Recipe&);

class SearchCorpus {
 public:
  struct Run {
    Recipe recipe;
    std::vector<EventClass> events;
    TimeScale scale;
  };
  struct Entry {
    std::shared_ptr<const Run> run;
    RunMoment moment;
    std::uint64_t hits = 1, picks = 0;  ///< runs that had the feature; mutations that began from it
  };

  void add(const Sighting&, const std::shared_ptr<const Run>&, Draws&);
  /// Picks an entry to mutate, preferring rare features. Returns null if the corpus is empty.
  const Entry* pick(Draws&);
  std::uint64_t size() const { return positions_.size(); }

 private:
  std::array<std::vector<Entry>, aspect_count> entries_;
  std::unordered_map<std::uint64_t, std::size_t> positions_;  // in entries_, by aspect and feature
};

}  // namespace faultline
