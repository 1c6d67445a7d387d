#include "machines/search/call_watch.hpp"

#include <algorithm>

#include "machines/search/call_faults.hpp"
#include "sim/scenario/machines.hpp"

namespace faultline {
namespace {

/// Ids without digits make each call a kind of its own, so the kinds need limits.
constexpr std::size_t most_calls_in_run = 1000, most_calls_in_sample = 100, most_calls_in_campaign = 200;
/// A longer time to live is usually that of a cache or a result, and outlasting it would make every pause expensive.
constexpr Duration longest_outlasted_lease = std::chrono::minutes(2);

}  // namespace

CallWatch::CallWatch(const Scenario& scenario) : scenario_(scenario) {
  const std::vector<MachineGroup>& groups = scenario.machines;
  for (std::size_t caller = 0; caller < groups.size(); ++caller) {
    groups_.insert(groups_.end(), groups[caller].count, caller);
    for (std::size_t callee = 0; callee < groups.size(); ++callee)
      if (is_searched_call(groups[caller], groups[callee], scenario))
        searched_[{caller, callee}] = {groups[caller].name, groups[callee].name};
  }
}

/// Only a call with a response counts, because that confirms the protocol.
void CallWatch::see(const CallEvent& call) {
  if (!call.is_response || call.at >= finale_of(scenario_)) return;
  const auto groups = searched_.find({groups_.at(index(call.caller)), groups_.at(index(call.callee))});
  if (groups == searched_.end()) return;
  if (call.lease <= longest_outlasted_lease) longest_lease_ = std::max(longest_lease_, call.lease);
  CallName name = groups->second;
  name.pattern = call.pattern;
  if (kinds_.size() < most_calls_in_run || kinds_.contains(name))
    kinds_.try_emplace(std::move(name), Seen{{}, kinds_.size()}).first->second.times.push_back(call.at);
}

void CallWatch::add_to(MachineActivity& activity, Time begin) const {
  std::map<std::size_t, KindOfCall> in_order;
  for (const auto& [name, seen] : kinds_)
    if (const auto count = seen.times.end() - std::ranges::upper_bound(seen.times, begin); count > 0)
      in_order[seen.order] = {name, static_cast<std::uint64_t>(count)};
  for (auto& [_, kind] : in_order)
    if (activity.calls.size() < most_calls_in_sample) activity.calls.push_back(std::move(kind));
  activity.longest_lease = longest_lease_;
}

void add_new_kinds_of_call(MachineActivity& known, const MachineActivity& later) {
  for (const KindOfCall& kind : later.calls)
    if (known.calls.size() < most_calls_in_campaign &&
        std::ranges::count(known.calls, kind.name, &KindOfCall::name) == 0)
      known.calls.push_back({kind.name, kind.count, true});
}

}  // namespace faultline
