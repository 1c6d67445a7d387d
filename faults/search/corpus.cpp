#include "faults/search/corpus.hpp"

namespace faultline {
namespace {

constexpr std::size_t most_entries_per_aspect = 1 << 16;  // bounds memory

// Tuned on the planted bugs.
constexpr std::array<std::size_t, aspect_count> aspect_weights{4, 7, 2, 2, 2, 2};  // in the order of Aspect
constexpr int tournament_size = 5;
constexpr std::uint64_t takeover_one_in = 8, mutations_of_simple_run = 2;
constexpr std::uint64_t hit_price = 2, noisy_run_price = 2, steps_after_moment = 400;

bool has_calm_base(const Recipe& recipe) { return recipe.aimed && recipe.aimed->is_calm; }

/// All events and assertions are picked equally often. Other features are cheap if they are rare and come early.
std::uint64_t price_of_entry(const SearchCorpus::Entry& entry, Aspect aspect) {
  if (aspect == Aspect::Event) return entry.picks;
  return (hit_price * entry.hits + entry.picks) * (entry.moment.steps + steps_after_moment) *
         (has_calm_base(entry.run->recipe) ? 1 : noisy_run_price);
}

}  // namespace

std::size_t count_mutations(const Recipe& recipe) {
  return recipe.changes.size() + (recipe.aimed ? recipe.aimed->aims.size() : 0);
}

/// A run that reaches the feature sooner takes over its entry. Sometimes another simple run does, so that the mutations
/// of a feature have different pasts.
void SearchCorpus::add(const Sighting& seen, const std::shared_ptr<const Run>& run, Draws& draws) {
  const auto aspect = static_cast<std::size_t>(seen.aspect);
  std::vector<Entry>& entries = entries_[aspect];
  const std::uint64_t key = seen.feature * aspect_count + aspect;
  const auto position = positions_.find(key);
  if (position == positions_.end()) {
    if (entries.size() == most_entries_per_aspect) return;
    positions_.emplace(key, entries.size());
    entries.push_back({run, seen.moment});
    return;
  }
  Entry& entry = entries[position->second];
  ++entry.hits;
  const std::size_t mutations = count_mutations(run->recipe);
  const bool is_event = seen.aspect == Aspect::Event;
  const bool is_sooner = !is_event && seen.moment.steps < entry.moment.steps;
  const bool is_simple = is_event ? has_calm_base(run->recipe) && mutations <= mutations_of_simple_run
                                  : mutations <= count_mutations(entry.run->recipe);
  if (!is_sooner && !(is_simple && draws.below(takeover_one_in) == 0)) return;
  entry.run = run;
  entry.moment = seen.moment;
}

const SearchCorpus::Entry* SearchCorpus::pick(Draws& draws) {
  std::vector<Aspect> aspects;
  for (std::size_t i = 0; i < aspect_count; ++i)
    if (!entries_[i].empty()) aspects.insert(aspects.end(), aspect_weights[i], static_cast<Aspect>(i));
  if (aspects.empty()) return nullptr;
  const Aspect aspect = aspects[draws.below(aspects.size())];
  std::vector<Entry>& entries = entries_[static_cast<std::size_t>(aspect)];
  Entry* best = &entries[draws.below(entries.size())];
  for (int drawn = 1; drawn < tournament_size; ++drawn) {
    Entry& rival = entries[draws.below(entries.size())];
    if (price_of_entry(rival, aspect) < price_of_entry(*best, aspect)) best = &rival;
  }
  ++best->picks;
  return best;
}

}  // namespace faultline
