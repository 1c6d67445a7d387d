// A lock with fencing tokens: acquire returns a token, or nil if the lock is busy, and release returns whether the
// client still held the lock.
//
// A lease may expire at any time, so two clients may both believe that they hold the lock. That is safe as long as
// tokens grow with each grant, and the server does not confirm the release of a holder that it has replaced.
#include "check/history/workloads/workloads.hpp"

#include <algorithm>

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
      else if (o.outcome == Outcome::Unknown) clients_[o.client].may_have_other_grant = true;
      else if (o.result.nil()) is_busy_at_end = is_busy_at_end || o.is_final;
      else if (o.result.as<std::int64_t>()) grant(i);
      else blame("no-token", i, ", expected an integer or nil");
    }
    if (is_busy_at_end && (grants_.empty() || !is_held(grants_.rbegin()->second)))
      result_.why = "undecided: a lock is busy at the end, although no client is known to hold it";
  }
  /// Whether the lock was granted while another client held it.
  bool has_takeover() const { return has_takeover_; }

 private:
  struct Client {
    std::optional<std::size_t> grant{};  ///< its last one
    int depth = 0;                       ///< grants of that token, minus confirmed releases
    bool has_given_up = false;           ///< a release since then was not confirmed
    bool may_have_other_grant = false;   ///< an indeterminate acquire may take effect at any time
  };

  bool is_held(std::size_t grant) const {
    const Client& holder = clients_.at(all_[grant].client);
    return holder.depth > 0 && !holder.has_given_up;
  }
  std::int64_t token(std::size_t grant) const { return *all_[grant].result.as<std::int64_t>(); }

  void complete_grants_before(const Operation& o) {
    std::erase_if(pending_, [&](std::size_t grant) {
      if (!all_[grant].precedes(o)) return false;
      if (!highest_ || token(grant) > token(*highest_)) highest_ = grant;
      return true;
    });
  }

  /// A reentrant lock returns the same token to its holder, until that has released each of its grants.
  void grant(std::size_t i) {
    Client& client = clients_[all_[i].client];
    if (!grants_.empty()) ++result_.judged;
    const std::size_t first = grants_.try_emplace(token(i), i).first->second;
    const bool may_reenter = all_[first].client == all_[i].client && (client.depth > 0 || client.may_have_other_grant);
    if (first != i && !may_reenter)
      blame("token-reused", i, ", but that token was already granted to " + described(all_[first]));
    else if (highest_ && token(i) < token(*highest_))
      blame("token-went-back", i, ", expected a higher token than that of " + described(all_[*highest_]));
    if (highest_ && all_[*highest_].client != all_[i].client && is_held(*highest_)) has_takeover_ = true;
    client = {i, first == i ? 1 : client.depth + 1, false, client.may_have_other_grant};
    pending_.push_back(i);
  }

  void release(std::size_t i) {
    Client& client = clients_[all_[i].client];
    client.has_given_up = all_[i].result != Value(true);
    if (client.has_given_up || !client.grant) return;
    --client.depth;
    if (highest_ && token(*highest_) > token(*client.grant) && !client.may_have_other_grant)
      blame("two-holders", i,
            " confirms that it still held token " + std::to_string(token(*client.grant)) + " after " +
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
  std::map<std::uint64_t, Client> clients_;
  bool has_takeover_ = false;
};

/// The first acquire that found the lock busy although confirmed releases had undone all grants, unless another client
/// has got the lock since. A server may count the grants of a reentrant lock, even if each has a new token.
const Operation* find_busy_after_release(const History& history, const std::vector<std::size_t>& operations) {
  std::map<std::uint64_t, int> grants, possible_grants;  // by client, minus its confirmed releases
  const Operation *release = nullptr, *busy = nullptr;
  const auto is_zero = [](const auto& count) { return count.second == 0; };
  for (const std::size_t i : operations) {
    const Operation& o = history.operations[i];
    if (o.outcome == Outcome::Failed) continue;
    if (o.function == "release") {
      if (o.result != Value(true)) continue;
      int& count = grants[o.client] > 0 ? grants[o.client] : possible_grants[o.client];
      count = std::max(count - 1, 0);
      release = &o;
    } else if (o.outcome == Outcome::Returned && o.result.nil()) {
      const bool is_free = std::ranges::all_of(grants, is_zero) && std::ranges::all_of(possible_grants, is_zero);
      if (!busy && is_free && release && release->precedes(o)) busy = &o;
    } else {
      const bool is_granted = o.outcome == Outcome::Returned;
      if (busy && (!busy->precedes(o) || (is_granted && o.client != release->client))) busy = nullptr;
      if (is_granted) grants = {{o.client, grants[o.client] + 1}};
      else ++possible_grants[o.client];
    }
  }
  return busy;
}

/// Then even a server that ignores releases would pass, because the holder may have acquired more often than released.
bool has_starved_all_others(const History& history) {
  constexpr int fewest_waits = 10;
  std::map<Value, std::uint64_t> holders;
  int waits = 0;
  for (const Operation& o : history.operations) {
    if (o.function != "acquire" || o.outcome != Outcome::Returned) continue;
    if (o.result.nil()) ++waits;
    else if (holders.try_emplace(o.key, o.client).first->second != o.client) return false;
  }
  return waits >= fewest_waits;
}

}  // namespace

void check_fenced_lock(const History& history, const OperationsByKey& by_key, WorkloadVerdict& result) {
  const bool was_ever_busy = std::ranges::any_of(history.operations, [](const Operation& o) {
    return o.function == "acquire" && o.outcome == Outcome::Returned && o.result.nil();
  });
  if (has_starved_all_others(history))
    result.why = "undecided: no lock ever passed to another client, although clients waited";
  for (const auto& [_, operations] : by_key) {
    LockHistoryCheck lock(history, result);
    lock.check(operations);
    if (const Operation* busy = find_busy_after_release(history, operations))
      result.why = "undecided: " + described(*busy) +
                   " found the lock busy after a confirmed release, and no other client has acquired it since";
    if (lock.has_takeover() && !was_ever_busy)
      result.why =
          "undecided: no acquire found a lock busy, so either each lease had expired or the lock excludes nobody";
  }
}

}  // namespace faultline::history
