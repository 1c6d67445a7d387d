// quorum_store.hpp: what a QuorumStore reports to the checker of its own properties.
#pragma once
#include <string>
#include <vector>

#include "protocols/storage/versions.hpp"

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
    Versions versions{};        ///< what it has found, with tombstones
  };
  /// The replica at this process now includes these writes.
  struct Has {
    std::string key;
    VersionVector writes;
    Versions versions{};
  };
  /// A put or a delete has got its version. A delete ends with the report Put too.
  struct Began {
    std::string key;
    VersionVector writes;
    std::string text;
    bool is_timed;  ///< the last write wins
  };
  /// This process now keeps these versions for other replicas.
  struct Hinted {
    std::string key;
    Versions versions;
  };
  /// This process has dropped tombstones, because their time is over.
  struct Dropped {
    std::string key;
    Versions tombstones;
  };
  /// This process has started. It then reports all that its disk has.
  struct Started {};
};

}  // namespace faultline
