// digest.hpp: the hash of a run. Two runs are the same run exactly if their digests are equal.
#pragma once
#include <cstddef>
#include <vector>

#include "sim/core/hash.hpp"
#include "sim/trace/record.hpp"

namespace faultline {

/// A hash of the records of one process, in their order. It depends on every field of every record, and on nothing that
/// differs between compilers or machines. It is not cryptographic.
class Digest {
 public:
  /// Multiplies twice. Each product depends on half of the fields and on the state before.
  [[gnu::always_inline]] void add(const Record& r) {
    const auto at = static_cast<std::uint64_t>(r.at.time_since_epoch().count());
    const std::uint64_t ends = std::uint64_t{index(r.cause.process)} << 32 | index(r.peer);
    const std::uint64_t what = std::uint64_t{r.type} << 8 | static_cast<std::uint8_t>(r.kind);
    state_ = fold((state_ ^ at) + hash(r.path), r.cause.number ^ mix(1));
    state_ = fold((state_ ^ ends) + hash(r.body), (r.number + what * odd) ^ mix(2));
  }
  std::uint64_t value() const { return state_; }
  bool operator==(const Digest&) const = default;

 private:
  static constexpr std::uint64_t odd = mix(3) | 1;  // no two numbers have the same product with it
  /// Returns 0 for an empty text, which saves time. It is very unlikely that another text has the hash 0.
  static std::uint64_t hash(std::string_view text) { return text.empty() ? 0 : hash_of(text); }

  std::uint64_t state_ = 0x6661756c746c696e;
};

/// Numbers and hashes the records of a run, with a chain of records for each process. So the digest does not depend on
/// the order between records of different processes, and a run on several machines has the same digest.
class RecordChains {
 public:
  explicit RecordChains(std::uint32_t processes = 0) : chains_(processes) {}

  /// Sets the serial number of a record, and adds the record to the digest. Returns its id.
  [[gnu::always_inline]] RecordId add(Record& r, bool hashed = true) {
    if (r.process == nobody) return add_to_plan(r, hashed);
    if (index(r.process) >= chains_.size()) chains_.resize(index(r.process) + std::size_t{1});
    Chain& chain = chains_[index(r.process)];
    if (hashed) chain.digest.add(r);
    r.serial = chain.records++;
    return {r.process, r.serial};
  }
  /// The number of records of a process so far.
  std::uint64_t count(ProcessId p) const { return index(p) < chains_.size() ? chains_[index(p)].records : 0; }
  /// The digest of one process.
  std::uint64_t digest(ProcessId p) const { return chains_[index(p)].digest.value(); }
  /// The digest of the whole run. This takes time in proportion to the number of processes.
  std::uint64_t digest() const {
    std::uint64_t sum = plan_;
    for (std::size_t p = 0; p < chains_.size(); ++p)
      if (chains_[p].records > 0) sum += mix(chains_[p].digest.value() ^ mix(p + 1));
    return mix(sum);
  }

 private:
  struct Chain {
    Digest digest;
    std::uint64_t records = 0;
  };
  /// Records of the plan of faults, and of the end of the run, have no order. So their hashes are added up.
  RecordId add_to_plan(Record& r, bool hashed) {
    if (hashed) {
      Digest one;
      one.add(r);
      plan_ += mix(one.value());
    }
    const bool is_line = r.kind == Kind::Fault || r.kind == Kind::Heal;
    r.serial = is_line ? 2 * r.number + (r.kind == Kind::Heal) : RecordId::none;
    return {nobody, r.serial};
  }

  std::vector<Chain> chains_;
  std::uint64_t plan_ = 0;
};

}  // namespace faultline
