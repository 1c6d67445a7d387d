#include "machines/search/call_watch.hpp"

#include <algorithm>

#include "machines/search/call_faults.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

/// Ids without digits make each call a kind of its own, so the kinds need limits.
constexpr std::size_t most_calls_in_run = 1000, most_calls_in_sample = 200, most_calls_in_campaign = 300;
/// A longer time to live is usually that of a cache or a result, and outlasting it would make every pause expensive.
constexpr Duration longest_outlasted_lease = std::chrono::minutes(2);

void add_kinds_in_order(const std::map<std::size_t, KindOfCall>& kinds, MachineActivity& activity) {
  for (const auto& [_, kind] : kinds)
    if (activity.calls.size() < most_calls_in_sample || kind.name.pattern.empty()) activity.calls.push_back(kind);
}

}  // namespace

CallWatch::CallWatch(const Scenario& scenario) : scenario_(scenario) {
  const std::vector<MachineGroup>& groups = scenario.machines;
  for (std::size_t caller = 0; caller < groups.size(); ++caller) {
    groups_.insert(groups_.end(), groups[caller].count, caller);
    for (std::size_t callee = 0; callee < groups.size(); ++callee)
      if (is_searched_call(groups[caller], groups[callee], scenario) ||
          is_request_to_service(groups[caller], groups[callee], scenario))
        searched_.emplace(caller, callee);
  }
}

void CallWatch::add(ProcessId from, ProcessId to, std::string_view pattern, Time at) {
  CallName name{scenario_.machines[groups_.at(index(from))].name, scenario_.machines[groups_.at(index(to))].name,
                std::string(pattern)};
  if (kinds_.size() < most_calls_in_run || kinds_.contains(name))
    kinds_.try_emplace(std::move(name), Seen{{}, kinds_.size()}).first->second.times.push_back(at);
}

/// Only a call with a response counts, because that confirms the protocol.
void CallWatch::see(const CallEvent& call) {
  const std::size_t caller = groups_.at(index(call.caller));
  if (!call.is_response || call.at >= finale_of(scenario_) ||
      !searched_.contains({caller, groups_.at(index(call.callee))}))
    return;
  if (call.lease <= longest_outlasted_lease) longest_lease_ = std::max(longest_lease_, call.lease);
  if (!call.pattern.empty()) add(call.caller, call.callee, call.pattern, call.at);
}

void CallWatch::see_connection(ProcessId from, ProcessId to, Time at) {
  const MachineGroup& caller = scenario_.machines[groups_.at(index(from))];
  const MachineGroup& callee = scenario_.machines[groups_.at(index(to))];
  if (&caller != &callee && !caller.is_client && !callee.is_client) add(from, to, "", at);
}

void CallWatch::add_to(MachineActivity& activity, Time begin) const {
  std::map<std::size_t, KindOfCall> in_order;
  for (const auto& [name, seen] : kinds_) {
    const auto first = name.pattern.empty() ? seen.times.begin() : std::ranges::upper_bound(seen.times, begin);
    if (first != seen.times.end()) in_order[seen.order] = {name, static_cast<std::uint64_t>(seen.times.end() - first)};
  }
  add_kinds_in_order(in_order, activity);
  activity.longest_lease = longest_lease_;
}

void CallWatch::add_boot_to(MachineActivity& activity, Time end) const {
  std::map<std::size_t, KindOfCall> in_order;
  for (const auto& [name, seen] : kinds_)
    if (!name.pattern.empty() && seen.times.front() < end)
      in_order[seen.order] = {{name.caller, name.callee, name.pattern, true}, 1};
  add_kinds_in_order(in_order, activity);
}

void add_new_kinds_of_call(MachineActivity& known, const MachineActivity& later) {
  for (const KindOfCall& kind : later.calls)
    if (known.calls.size() < most_calls_in_campaign &&
        !std::ranges::contains(known.calls, kind.name, &KindOfCall::name))
      known.calls.push_back({kind.name, kind.count, true});
}

}  // namespace faultline
