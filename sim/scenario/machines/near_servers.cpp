#include "sim/scenario/machines/near_servers.hpp"

#include <algorithm>
#include <iterator>

namespace faultline {

NearServers::NearServers(const Scenario& s) : base_(&s.network.base), rules_(s), servers_(s.processes.members()) {}

Duration NearServers::latency(ProcessId from, ProcessId to) {
  const LinkModel* last = base_;
  for (const LinkModel* rule : rules_.of(from, to))
    if (rule->latency) last = rule;
  if (!last->latency) return default_link_latency;
  const auto [median, is_new] = medians_.try_emplace(&*last->latency);
  if (is_new) median->second = usual_latency(*last->latency);
  return median->second;
}

NearServers::Order NearServers::of(ProcessId client) {
  std::map<Duration, std::vector<ProcessId>> by_round_trip;
  for (std::uint32_t i = 0; i < servers_; ++i) {
    const ProcessId server{i};
    by_round_trip[latency(client, server) + latency(server, client)].push_back(server);
  }
  if (by_round_trip.size() <= 1) return {};
  Order order{{}, by_round_trip.begin()->second.size()};
  for (auto& [_, equals] : by_round_trip) {
    auto first = std::ranges::find(equals, ProcessId{index(client) % servers_});
    if (first == equals.end()) first = equals.begin() + static_cast<std::ptrdiff_t>(index(client) % equals.size());
    std::ranges::rotate_copy(equals, first, std::back_inserter(order.servers));
  }
  return order;
}

}  // namespace faultline
