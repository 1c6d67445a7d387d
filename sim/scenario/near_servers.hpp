// near_servers.hpp: which servers are near to a remote client.
#pragma once
#include <map>
#include <string_view>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace faultline {

class NearServers {
 public:
  /// The scenario must live longer than this. Its members are the servers.
  explicit NearServers(const Scenario&);

  /// Returns all servers in the order of their usual round trip from the client, without faults. Different clients
  /// begin with different ones of the servers that are equally near. Returns an empty list if all are equally near.
  std::vector<ProcessId> of(ProcessId client);

 private:
  Duration usual_latency(ProcessId from, ProcessId to);

  const Network* network_;
  std::uint32_t servers_;
  std::map<ProcessId, std::string_view> regions_;
  std::map<const Distribution*, Duration> medians_;
};

}  // namespace faultline
