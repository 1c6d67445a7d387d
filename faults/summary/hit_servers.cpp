#include "faults/summary/hit_servers.hpp"

#include <algorithm>

#include "sim/fault/fault.hpp"

namespace faultline {

ServersInRun servers_in_run(const JudgedRun& run, const Scenario& scenario, std::size_t own_faults) {
  const std::vector<ServerSpan>& spans = run.facts.server_spans;
  const auto hits_server = [&](const FaultReport& fault) {
    return fault.began_at && std::ranges::any_of(spans, [at = *fault.began_at](const ServerSpan& span) {
             return span.from <= at && (!span.to || at < *span.to || (at == *span.to && span.was_stopped));
           });
  };
  const auto ends_at_once = [&](const ServerSpan& span) {
    return span.to && !span.was_stopped && *span.to - span.from < scenario.until.time_since_epoch() / 10;
  };
  const auto random_faults = std::span(run.faults).subspan(std::min(own_faults, run.faults.size()));
  ServersInRun servers{.were_hit = std::ranges::any_of(random_faults, hits_server),
                       .end_at_once = !spans.empty() && std::ranges::all_of(spans, ends_at_once)};
  for (const auto& [role, machines] : run.facts.roles)
    servers.roles[role] = std::ranges::any_of(machines, [](const auto& times) { return !times.second.empty(); });
  return servers;
}

std::string why_servers_were_missed(const ServersInRun& first, bool was_any_hit) {
  if (first.end_at_once)
    return "all servers exit on their own within a tenth of the run, so faults find almost nothing to hit; keep them "
           "running, or shorten \"until\"";
  return was_any_hit ? ""
                     : "no random fault has hit a running server; use more runs, and check that the servers stay up "
                       "and that the clients start early";
}

}  // namespace faultline
