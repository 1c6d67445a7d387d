#include "faults/search/site_search.hpp"

#include <algorithm>

namespace faultline {
namespace {

constexpr std::size_t most_sites_in_campaign = 500;
/// A JIT compiler makes new places all the time, and random file names new patterns.
constexpr std::ptrdiff_t most_places_of_pattern = 6, most_patterns_of_place = 30;
/// So many similar sites lower the rank of the next one.
constexpr std::ptrdiff_t similar_sites_per_rank = 3, largest_demotion = 2;
/// A second try comes after the first tries of the next rank.
constexpr std::uint32_t ranks_per_try = 2;
/// Each fault at a call has a rank of its own, so this puts a call that needs a fault behind the likeliest half.
constexpr std::uint32_t demotion_of_later_call = 7;

}  // namespace

/// By how many ranks similar sites demote a new one, or nothing if the list has no room for it.
std::optional<std::uint32_t> SiteSearch::admit(const SiteName& name) {
  const bool is_full = alternatives_.size() >= most_sites_in_campaign;
  if (name.kind != SiteName::Kind::Syscall) return is_full ? std::nullopt : std::optional(0U);
  const auto count_alike = [&](auto SiteName::* field) {
    return std::ranges::count_if(alternatives_, [&](const auto& known) {
      return known.first.group == name.group && known.first.*field == name.*field;
    });
  };
  const auto places = count_alike(&SiteName::pattern), patterns = count_alike(&SiteName::place);
  if (places >= most_places_of_pattern) return {};
  if (patterns >= most_patterns_of_place || is_full) {
    if (places == 0 && dropped_.size() < most_sites_in_campaign) dropped_.emplace(name.group, name.pattern);
    return {};
  }
  return static_cast<std::uint32_t>(std::min(std::max(places, patterns) / similar_sites_per_rank, largest_demotion));
}

void SiteSearch::add(const FoundSite& found, const std::shared_ptr<const SearchCorpus::Run>& run) {
  if (found.faults.empty()) return;
  SiteName name = found.name;
  const bool is_known = alternatives_.contains(name);
  std::optional<std::uint32_t> demotion = is_known ? 0U : admit(name);
  if (!demotion) return;
  std::set<std::string>& alternatives = alternatives_[name];
  const std::size_t before = alternatives.size();
  alternatives.insert(found.alternatives.begin(), found.alternatives.end());
  if (is_known && alternatives.size() == before) return;
  if (is_known) name.repeat = alternatives.size();
  if (count_mutations(run->recipe) > 0)
    *demotion += name.kind == SiteName::Kind::Call      ? demotion_of_later_call
                 : name.kind == SiteName::Kind::Syscall ? 1
                                                        : 0;
  Site& site = sites_[name] = {found.visits, found.visits.empty() ? nullptr : run, {}};
  for (const FoundSite::Fault& fault : found.faults) {
    site.effects[fault.name] = 0;
    const std::uint32_t rank = fault.rank + *demotion;
    waiting_.insert({rank, found.count, pairs_++, rank, 0, name, fault.name});
  }
}

std::optional<SiteSearch::Try> SiteSearch::next() {
  if (waiting_.empty()) return {};
  Waiting first = std::move(waiting_.extract(waiting_.begin()).value());
  const Site& site = sites_.at(first.site);
  Try next{{first.site, first.fault}, site.parent};
  if (!site.visits.empty()) next.pair.visit = site.visits[first.tries % site.visits.size()];
  first.priority += ranks_per_try;
  if (++first.tries + first.rank < most_tries_) waiting_.insert(std::move(first));
  return next;
}

void SiteSearch::note_effect(const SitePair& pair) { ++sites_.at(pair.site).effects.at(pair.fault); }

std::vector<TriedSyscall> SiteSearch::tried_syscalls() const {
  std::vector<TriedSyscall> all;
  for (const auto& [name, site] : sites_)
    if (name.kind == SiteName::Kind::Syscall)
      for (const auto& [fault, runs] : site.effects)
        all.push_back({name.group, name.pattern, fault, name.place + name.repeat, runs});
  for (const auto& [group, pattern] : dropped_) all.push_back({group, pattern, "any"});
  return all;
}

}  // namespace faultline
