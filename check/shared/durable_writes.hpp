// durable_writes.hpp: judges DURABLE, the property of a quorum store that an answered put or delete is not lost.
//
// The processes report which versions they hold. The judge does not trust the vectors of these versions, because a
// store loses a write exactly when its vectors or times are wrong. It has its own relation "replaces":
// - With version vectors, a write replaces what its client has read or written before, and all that these replace.
// - If the last write wins, a write may replace every write but those that began after it was answered.
//
// A long run forgets a write some time after all replicas have replaced it. This trusts their vectors, but decides no
// verdict: if the write appears again, or seems lost in the end, the run is repeated (forgetful.hpp).
#pragma once
#include "check/forgetful.hpp"
#include "protocols/storage/quorum_store.hpp"

namespace faultline {

class DurableWrites {
 public:
  DurableWrites(Tally& tally, Forgetting& forgetting) : tally_(tally), forgetting_(forgetting) {}
  void see(const Observation&);
  void crash(ProcessId p) { down_.insert(p); }
  void finish(const RunFacts&);

 private:
  using Version = std::pair<VersionVector, std::string>;
  static constexpr std::uint64_t never = ~std::uint64_t{0};
  struct Write {
    Version version;
    ProcessId by;
    VersionVector past;                     // the writes that it replaces, and itself; each client counts from 1
    bool is_timed;                          // the last write wins
    std::uint64_t began, answered = never;  // in events
    Time at{};                              // of the answer
    std::uint64_t record = 0;               // likewise
    bool was_obsolete = false;              // when writes were last forgotten
  };
  /// What some versions contain or have replaced.
  struct Cover {
    VersionVector past;
    std::uint64_t last_answer = 0;  // of timed writes
    void add(const Write&);
    bool has(const Write&) const;
  };
  struct Key {
    std::map<std::size_t, Write> writes;  // by place, which counts the writes of all keys
    std::map<Version, std::size_t> places;
    std::map<ProcessId, std::size_t> last;  // the place of the last write of each client
    std::map<ProcessId, VersionVector> known;
    std::map<ProcessId, Versions> data, hints;
    std::map<std::size_t, std::set<ProcessId>> dropped;  // by place of a delete: who has dropped its tombstone
    std::vector<ProcessId> replicas;
    std::uint64_t forgotten = 0;  // writes that were answered
    /// The last of them, by client. A Cover that has it also has the earlier writes of its client.
    std::map<ProcessId, Write> last_forgotten;
  };

  const Write* find(const Key&, const Version&);
  VersionVector replaced_everywhere(const Key&) const;
  void forget();
  std::size_t forget(Key&) const;
  void began(const Observation&, const StoreReport::Began&);
  void judge_return(const Observation&, const std::string& name, const Versions&, bool is_read);
  void judge_key(const RunFacts&, const std::string& name, const Key&);

  Tally& tally_;
  Forgetting& forgetting_;
  std::map<std::string, Key> keys_;
  std::uint64_t events_ = 0;
  std::size_t next_place_ = 0;
  std::size_t current_ = 0;  // writes that are kept, and were not found obsolete
  std::set<ProcessId> down_;
};

}  // namespace faultline
