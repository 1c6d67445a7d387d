// quorum_store.hpp: what a QuorumStore reports to the checker of its own properties.
#pragma once
#include <string>
#include <vector>

#include "protocols/crdt/version_vector.hpp"

namespace faultline {

struct StoreReport {
  /// A put has ended. `writes` includes its own number and those that it replaces.
  struct Put {
    std::string key;
    VersionVector writes;
    std::uint64_t copies;             ///< the number of processes that have stored it so far
    std::vector<ProcessId> replicas;  ///< the processes that must get it; none if texts do not spread
  };
  /// A get ends with texts that include these writes.
  struct Got {
    std::string key;
    VersionVector writes;
    bool is_overlapping;        ///< every two quorums for reading and writing have a process in common
    std::uint64_t unheard = 0;  ///< the number of replicas that have not answered
  };
  /// The replica at this process now includes these writes.
  struct Has {
    std::string key;
    VersionVector writes;
  };
};

}  // namespace faultline
