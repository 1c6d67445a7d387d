// The ports of peer-to-peer overlays, in which each process routes with a few contacts, and the reports with which the
// algorithms describe those contacts to their checkers.
#pragma once
#include "sim/core/hash.hpp"
#include "sim/process/process.hpp"

namespace faultline {

/// The routing layer of a distributed hash table. Each algorithm defines which process owns a key, and states that as a
/// property of its own.
struct KeyLookup {
  struct Lookup {
    Payload key;
  };
  struct Found {
    ProcessId owner;
    std::uint64_t hops;  ///< the length of the chain of remote queries that led to the result
    static constexpr EventTraits traits{.metrics = {"hops"}};
  };
  using Requests = types<Lookup>;
  using Indications = types<Found>;
  static constexpr Usage usage = Usage::Sequential;
  static constexpr std::string_view source = "Stoica et al., SIGCOMM 2001";
  static constexpr std::string_view summary = "Finds the process that owns a key, as in a distributed hash table.";
  static constexpr std::string_view by_default = "Chord";
  static constexpr PortTraits traits{.late_common_value = "common"};
  static constexpr Property properties[] = {
      {"KL1", "LOOKUP-TERM", PropertyKind::Liveness, "Every lookup of a correct process eventually returns."},
      {"KL2", "LOOKUP-AGREE", PropertyKind::Liveness,
       "Once the membership is stable, all lookups of one key return the same process."}};
};

/// Search in an unstructured overlay, where the location of a file is unrelated to the connections.
struct FileSearch {
  struct Search {
    std::uint64_t file;
  };
  struct Hit {
    std::uint64_t file;
    ProcessId holder;
  };
  using Requests = types<Search>;
  using Indications = types<Hit>;
  static constexpr std::string_view source = "Gnutella protocol 0.4";
  static constexpr std::string_view summary = "Finds other processes that hold a file, but not necessarily all.";
  static constexpr std::string_view by_default = "Gnutella";
  static constexpr Property properties[] = {
      {"FS1", "NODUP", PropertyKind::Safety, "A search returns each holder at most once."},
      {"FS2", "NOCREATE", PropertyKind::Safety, "A process gets hits only for files that it searched for."}};
};

namespace peer_overlay {

/// A point in the 64-bit identifier space that processes and keys share.
using Id = std::uint64_t;
constexpr std::uint32_t id_bits = 64;

inline Id id_of(ProcessId p) { return Key(0, stream("overlay")).of(index(p)).value; }
inline Id id_of(const Payload& key) { return hash_of(key.bytes()); }

/// Is `x` strictly inside the clockwise arc from `from` to `to`? If both ends are equal, the arc is the whole ring.
constexpr bool is_between(Id from, Id x, Id to) { return x - from - 1 < to - from - 1; }

/// Chord reports a member's ring pointers whenever they change.
struct RingPointers {
  bool is_base;     ///< the process is an initial member
  std::uint64_t r;  ///< the length of a complete successor list
  std::optional<ProcessId> predecessor;
  std::vector<ProcessId> successors;
  bool operator==(const RingPointers&) const = default;
};

/// An overlay with timeouts reports each change of the pointers on which the results of lookups depend.
struct RoutingChanged {};
/// It also reports how many queries of a client's lookup got no response.
struct LookupTimeouts {
  std::uint64_t timeouts;
  bool timed_out;  ///< the lookup would have failed without a retry
  static constexpr EventTraits traits{.metrics = {"timeouts", "timed_out"}};
};
inline constexpr Property live_owner{"OW1", "OWNER-LIVE", PropertyKind::Safety,
                                     "A lookup returns a process that was up at some time during the lookup."};

/// Gnutella reports a process's connections, its file and the TTL of its queries at startup.
struct Servent {
  std::set<ProcessId> neighbours;
  std::uint64_t file;
  std::uint64_t ttl;
};

}  // namespace peer_overlay
}  // namespace faultline
