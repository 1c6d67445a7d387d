#include "faults/search/tree.hpp"

#include <algorithm>

namespace faultline {
namespace {

constexpr std::uint64_t work_to_start_run = 500;    // resuming a snapshot takes about as long as so many syscalls
constexpr std::uint64_t episodes_per_long_run = 5;  // an estimate, until episodes have been measured
constexpr std::uint64_t siblings_at_feature = 4;    // they share the work of reaching the feature again
/// While pairs of call and fault are waiting, only one run in so many is chosen by the shares.
constexpr std::uint64_t runs_per_other_run = 3;
/// Episodes on the trunk come first. Each other style begins after this part of its usual interval.
constexpr std::uint64_t first_interval_divisor = 4;
/// Every worker boots every trunk, and longer campaigns have more workers. So a trunk's minimum number of branches is
/// this part of the runs so far, within these bounds.
constexpr std::uint64_t trunk_life_divisor = 8, shortest_trunk_life = 16, longest_trunk_life = 1'000;

}  // namespace

SearchTree::SearchTree(const std::vector<RunStyle>& styles, const Recipe& first_run, const BranchFeedback& first)
    : boot_work_(first.boot_work),
      trunk_{.seed = first_run.seed, .ready = first.ready},
      combines_calls_(first.has_calls) {
  const std::uint64_t after_boot = first.own_work - first.boot_work;
  for (const RunStyle& style : styles) {
    Account account{style, work_to_start_run + after_boot / (style.is_long ? 1 : episodes_per_long_run)};
    if (style.origin == RunStyle::Origin::Boot) account.work += boot_work_;
    const std::uint64_t runs_per_turn = style.origin == RunStyle::Origin::Feature ? 1 + siblings_at_feature : 1;
    const bool is_of_calls = style.origin == RunStyle::Origin::Call;
    if ((style.origin != RunStyle::Origin::Trunk && !is_of_calls) || style.is_long)
      account.charge(runs_per_turn * account.work / first_interval_divisor);
    if (is_of_calls && !first.has_call_sites) account.pass = UINT64_MAX;
    if (!is_of_calls && first.has_calls) account.charge(account.work / first_interval_divisor);  // calls come first
    accounts_.push_back(account);
  }
}

Recipe SearchTree::choose(std::uint64_t seed, SearchCorpus& corpus) {
  Draws draws(Key(seed, stream("tree")));
  while (planned_.empty()) plan_next_style(seed, corpus, draws);
  Recipe recipe = std::move(planned_.front());
  planned_.pop_front();
  ++runs_;
  return recipe;
}

Recipe SearchTree::choose_race_episode(std::uint64_t seed) {
  const auto account = std::ranges::find_if(accounts_, [](const Account& each) { return each.style.finds_races; });
  return branch_from_trunk({.seed = seed, .style = static_cast<std::uint32_t>(account - accounts_.begin())});
}

void SearchTree::learn(const Recipe& recipe, const BranchFeedback& feedback) {
  Account& account = accounts_.at(recipe.aimed->aims.back().style);
  account.work += work_to_start_run + feedback.own_work;
  ++account.runs;
  if (account.style.origin == RunStyle::Origin::Syscall && feedback.has_hit_site)
    syscalls_.note_effect(recipe.aimed->aims.back().pair.value());
  if (account.style.origin == RunStyle::Origin::Call && recipe.aimed->aims.back().pair) ++tried_call_pairs_;
  if (account.style.origin != RunStyle::Origin::Boot || !feedback.can_be_trunk) return;
  next_trunk_ = {.seed = recipe.seed, .varies_boot = true, .ready = feedback.ready};
  account.work += feedback.boot_work;  // the trunk boots again
}

void SearchTree::add_sites(const std::vector<FoundSite>& sites, const std::shared_ptr<const SearchCorpus::Run>& run) {
  for (const FoundSite& site : sites) (site.name.kind == SiteName::Kind::Call ? calls_ : syscalls_).add(site, run);
}

/// A style that needs a feature forfeits its turn while the corpus is empty.
void SearchTree::plan_next_style(std::uint64_t seed, SearchCorpus& corpus, Draws& draws) {
  const auto is_of_calls = [](const Account& each) { return each.style.origin == RunStyle::Origin::Call; };
  const bool is_free_turn = calls_.has_waiting() && (runs_ + 1) % runs_per_other_run != 0;
  const auto account = is_free_turn ? std::ranges::find_if(accounts_, is_of_calls)
                                    : std::ranges::min_element(accounts_, {}, &Account::pass);
  if (!is_free_turn) account->charge(account->mean_work());
  const FaultAim aim{
      .seed = draws.next(), .style = static_cast<std::uint32_t>(account - accounts_.begin()), .step = account->turns++};
  switch (account->style.origin) {
    case RunStyle::Origin::Trunk:
      planned_.push_back(branch_from_trunk(aim));
      break;
    case RunStyle::Origin::Feature:
      if (const SearchCorpus::Entry* entry = corpus.pick(draws)) branch_at_feature(aim, *entry, draws);
      break;
    case RunStyle::Origin::Call:
      if (auto next = calls_.next()) planned_.push_back(branch_at_site(aim, std::move(*next)));
      else if (combines_calls_) planned_.push_back(branch_from_trunk(aim));
      break;
    case RunStyle::Origin::Syscall:
      if (auto next = syscalls_.next()) planned_.push_back(branch_at_site(aim, std::move(*next)));
      break;
    case RunStyle::Origin::Boot:
      planned_.push_back(
          {.seed = seed, .changes = {}, .aimed = AimedRecipe{.is_calm = true, .aims = {aim}, .varies_boot = true}});
      break;
  }
}

Recipe SearchTree::branch_from_trunk(FaultAim aim) {
  if (next_trunk_ && trunk_.branches >= std::clamp(runs_ / trunk_life_divisor, shortest_trunk_life, longest_trunk_life))
    trunk_ = *std::exchange(next_trunk_, {});
  aim.scale.ready = trunk_.ready;
  aim.turn = trunk_.branches++;
  const AimedRecipe aimed{.is_calm = true, .aims = {aim}, .varies_boot = trunk_.varies_boot};
  return {.seed = trunk_.seed, .changes = {}, .aimed = aimed};
}

Recipe SearchTree::branch_at_site(FaultAim aim, SiteSearch::Try next) {
  aim.pair = std::move(next.pair);
  if (!next.parent) return branch_from_trunk(std::move(aim));
  aim.moment = {.at = aim.pair->visit.value().at};
  aim.scale = next.parent->scale;
  Recipe recipe = next.parent->recipe;
  recipe.aimed->aims.push_back(std::move(aim));
  return recipe;
}

/// The turn has paid for repeating the parent's episode. The siblings cost extra, as does the boot of an old trunk.
void SearchTree::branch_at_feature(FaultAim aim, const SearchCorpus::Entry& entry, Draws& draws) {
  const Recipe& parent = entry.run->recipe;
  Account& account = accounts_[aim.style];
  account.charge(siblings_at_feature * account.mean_work() + (parent.seed == trunk_.seed ? 0 : boot_work_));
  aim.moment = entry.moment;
  aim.scale = entry.run->scale;
  for (std::uint64_t i = 0; i < siblings_at_feature; ++i) {
    aim.seed = draws.next();
    planned_.emplace_back(parent).aimed->aims.push_back(aim);
  }
}

}  // namespace faultline
