// near_servers.hpp: which servers are near to a remote client.
#pragma once
#include <map>
#include <vector>

#include "sim/scenario/link_rules.hpp"

namespace faultline {

class NearServers {
 public:
  struct Order {
    std::vector<ProcessId> servers;
    std::size_t nearest = 0;  ///< so many of the first servers are equally near
    auto operator<=>(const Order&) const = default;
  };

  /// The scenario must live longer than this. Its members are the servers.
  explicit NearServers(const Scenario&);

  /// Returns all servers in the order of their usual round trip from the client, without faults. Returns no server if
  /// all are equally near. Clients spread over equally near servers. If one of these is the first server of the client
  /// in a network without regions, it stays the first one.
  Order of(ProcessId client);

 private:
  Duration latency(ProcessId from, ProcessId to);

  const LinkModel* base_;
  LinkRules rules_;
  std::uint32_t servers_;
  std::map<const Distribution*, Duration> medians_;
};

}  // namespace faultline
