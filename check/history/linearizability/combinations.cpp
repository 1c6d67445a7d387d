#include "check/history/linearizability/combinations.hpp"

#include <algorithm>
#include <cstdlib>
#include <numeric>

namespace faultline::history {

Combinations::Combinations(std::vector<Stock> stocks, std::int64_t sum)
    : stocks_(std::move(stocks)),
      reach_(stocks_.size() + 1),
      sum_(sum) {
  for (std::size_t i = stocks_.size(); i-- > 0;) {
    const auto [amount, available] = stocks_[i];
    reach_[i] = reach_[i + 1];
    (amount < 0 ? reach_[i].least : reach_[i].most) += amount * available;
    reach_[i].divisor = std::gcd(reach_[i].divisor, amount);
  }
}

bool Combinations::may_reach(std::size_t place, std::int64_t rest) const {
  const auto [least, most, divisor] = reach_[place];
  return least <= rest && rest <= most && (divisor == 0 || rest % divisor == 0);
}

/// Begins with the count that comes nearest to `rest`. Then come the smaller counts, and then the larger ones.
std::optional<std::int64_t> Combinations::next_count(std::size_t place, std::int64_t rest,
                                                     std::optional<std::int64_t> last) const {
  const auto [amount, available] = stocks_[place];
  const Reach& others = reach_[place + 1];
  const std::int64_t size = std::abs(amount), low = amount > 0 ? rest - others.most : others.least - rest,
                     high = amount > 0 ? rest - others.least : others.most - rest;
  const std::int64_t fewest = low <= 0 ? 0 : (low + size - 1) / size, most = std::min(available, high / size);
  if (fewest > most) return std::nullopt;
  const std::int64_t nearest = std::clamp(rest / amount, fewest, most);
  if (!last) return nearest;
  if (*last <= nearest && *last > fewest) return *last - 1;
  const std::int64_t larger = std::max(*last, nearest) + 1;
  return larger <= most ? std::optional(larger) : std::nullopt;
}

std::optional<Combinations::Choice> Combinations::next(const std::optional<Choice>& last, std::uint64_t& steps,
                                                       std::uint64_t most_steps) const {
  steps += 4 * stocks_.size();
  std::vector<std::int64_t> counts(last ? stocks_.size() : 0);  // of the first stocks
  std::int64_t rest = last ? 0 : sum_;
  if (last)
    for (const auto& [place, count] : *last) counts[place] = count;
  for (bool goes_on = !last && may_reach(0, rest); !goes_on || counts.size() < stocks_.size(); steps += 2) {
    if (steps > most_steps || (!goes_on && counts.empty())) return std::nullopt;
    std::optional<std::int64_t> count;
    if (!goes_on) {
      count = counts.back();
      counts.pop_back();
      rest += *count * stocks_[counts.size()].amount;
    }
    count = next_count(counts.size(), rest, count);
    if (count) {
      rest -= *count * stocks_[counts.size()].amount;
      counts.push_back(*count);
    }
    goes_on = count && may_reach(counts.size(), rest);
  }
  Choice choice;
  for (std::size_t place = 0; place < counts.size(); ++place)
    if (counts[place] > 0) choice.emplace_back(place, counts[place]);
  return choice;
}

}  // namespace faultline::history
