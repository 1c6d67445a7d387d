#include "sim/scenario/near_servers.hpp"

#include <algorithm>
#include <array>
#include <chrono>

#include "sim/core/random.hpp"

namespace faultline {
namespace {

/// The median of some samples. They do not depend on the seed, so all runs of a scenario have the same choice.
Duration estimate_median(const Distribution& distribution) {
  Draws draws(Key(0, stream("near servers")));
  std::array<Duration, 101> samples{};
  for (Duration& sample : samples) sample = distribution.sample(draws);
  std::ranges::sort(samples);
  return samples[samples.size() / 2];
}

bool is_end_of_rule(const std::vector<ProcessId>& ends, ProcessId p) {
  return ends.empty() || std::ranges::find(ends, p) != ends.end();
}

}  // namespace

NearServers::NearServers(const Scenario& s) : network_(&s.network), servers_(s.processes.members()) {
  for (const auto& [name, processes] : s.network.regions)
    for (const ProcessId p : processes) regions_.emplace(p, name);
}

/// Later rules win, as in the simulated network.
Duration NearServers::usual_latency(ProcessId from, ProcessId to) {
  const Distribution* latency = nullptr;
  const auto apply = [&](const LinkModel& model) {
    if (model.latency) latency = &*model.latency;
  };
  apply(network_->base);
  const std::string_view a = regions_[from], b = regions_[to];
  for (const RegionLink& rule : network_->between)
    if ((rule.from == a && rule.to == b) || (rule.from == b && rule.to == a)) apply(rule.model);
  for (const LinkOverride& rule : network_->links) {
    const bool is_forth = is_end_of_rule(rule.from, from) && is_end_of_rule(rule.to, to);
    if (is_forth || (rule.both && is_end_of_rule(rule.from, to) && is_end_of_rule(rule.to, from))) apply(rule.model);
  }
  if (latency == nullptr) return std::chrono::milliseconds(1);
  const auto [median, is_new] = medians_.try_emplace(latency);
  if (is_new) median->second = estimate_median(*latency);
  return median->second;
}

std::vector<ProcessId> NearServers::of(ProcessId client) {
  std::map<Duration, std::vector<ProcessId>> by_round_trip;
  for (std::uint32_t i = 0; i < servers_; ++i) {
    const ProcessId server{i};
    by_round_trip[usual_latency(client, server) + usual_latency(server, client)].push_back(server);
  }
  std::vector<ProcessId> all;
  if (by_round_trip.size() == 1) return all;
  for (const auto& [_, equals] : by_round_trip)
    for (std::size_t i = 0; i < equals.size(); ++i) all.push_back(equals[(index(client) + i) % equals.size()]);
  return all;
}

}  // namespace faultline
