// A lock with fencing tokens: acquire returns a token, or nil if the lock is busy, and release returns whether the
// client still held the lock.
//
// A lease may expire at any time, so two clients may both believe that they hold the lock. That is safe as long as
// tokens grow with each grant, and the server does not confirm the release of a holder that it has replaced.
#include <algorithm>

#include "check/history/workloads/workloads.hpp"

namespace faultline::history {
namespace {

class LockHistoryCheck {
 public:
  LockHistoryCheck(const History& history, WorkloadVerdict& result) : all_(history.operations), result_(result) {}

  void check(const std::vector<std::size_t>& operations) {
    bool is_busy_at_end = false;
    for (const std::size_t i : operations) {
      const Operation& o = all_[i];
      if (o.outcome == Outcome::Failed) continue;
      complete_grants_before(o);
      if (o.function == "release") release(i);
      else if (o.outcome == Outcome::Unknown) held_.erase(o.client);  // it may have a newer token now
      else if (o.result.nil()) is_busy_at_end = is_busy_at_end || o.is_final;
      else if (o.result.as<std::int64_t>()) grant(i);
      else blame("no-token", i, ", expected an integer or nil");
    }
    const auto has_last_token = [&](const auto& holder) { return token(holder.second) == grants_.rbegin()->first; };
    if (is_busy_at_end && std::ranges::none_of(held_, has_last_token))
      result_.why = "undecided: a lock is busy at the end, although no client is known to hold it";
  }

 private:
  std::int64_t token(std::size_t grant) const { return *all_[grant].result.as<std::int64_t>(); }

  void complete_grants_before(const Operation& o) {
    std::erase_if(pending_, [&](std::size_t grant) {
      if (!all_[grant].precedes(o)) return false;
      if (!highest_ || token(grant) > token(*highest_)) highest_ = grant;
      return true;
    });
  }

  /// A reentrant lock returns the same token to its holder, until that has released it.
  void grant(std::size_t i) {
    if (!grants_.empty()) ++result_.judged;
    const std::size_t first = grants_.try_emplace(token(i), i).first->second;
    if (all_[first].client != all_[i].client || released_.contains(token(i)))
      blame("token-reused", i, ", but that token was already granted to " + described(all_[first]));
    else if (highest_ && token(i) < token(*highest_))
      blame("token-went-back", i, ", expected a higher token than that of " + described(all_[*highest_]));
    held_[all_[i].client] = i;
    pending_.push_back(i);
  }

  void release(std::size_t i) {
    const auto held = held_.extract(all_[i].client);
    if (!held || all_[i].result != Value(true)) return;
    released_.insert(token(held.mapped()));
    if (highest_ && token(*highest_) > token(held.mapped()))
      blame("two-holders", i,
            " confirms that it still held token " + std::to_string(token(held.mapped())) + " after " +
                described(all_[*highest_]));
  }

  void blame(std::string_view kind, std::size_t i, const std::string& story) {
    result_.blame(kind, i, [&] { return described(all_[i]) + story; });
  }

  const std::vector<Operation>& all_;
  WorkloadVerdict& result_;
  std::vector<std::size_t> pending_;            // the grants that overlap the current operation
  std::optional<std::size_t> highest_;          // of the other earlier grants
  std::map<std::int64_t, std::size_t> grants_;  // the first one of each token
  std::map<std::uint64_t, std::size_t> held_;   // by client: the grant that it has not tried to release
  std::set<std::int64_t> released_;
};

}  // namespace

void check_fenced_lock(const History& history, const OperationsByKey& by_key, WorkloadVerdict& result) {
  for (const auto& [_, operations] : by_key) LockHistoryCheck(history, result).check(operations);
}

}  // namespace faultline::history
