// versions.hpp: the versions of one key, with vectors that say which of them are newer (Parker et al., 1983).
//
// Each write has a number at its process. The vector of a version has the number of its write, and the numbers of all
// writes that its writer had seen. So a version replaces another one if its vector includes the other vector. If
// neither includes the other, the writers did not know of each other, and both versions stay.
#pragma once
#include <charconv>
#include <string>

#include "protocols/crdt/version_vector.hpp"
#include "protocols/crdt/write_clock.hpp"

namespace faultline {

/// The texts that no other text has replaced, by vector.
using Versions = std::map<VersionVector, std::string>;

/// The numbers of all writes that are in these versions or were replaced by them.
inline VersionVector writes_in(const Versions& versions) {
  VersionVector all;
  for (const auto& [vector, _] : versions) raise_to(all, vector);
  return all;
}
/// Adds the versions of `other`, and removes those that are replaced.
inline void merge(Versions& versions, const Versions& other) {
  versions.insert(other.begin(), other.end());
  std::erase_if(versions, [&](const auto& old) {
    return std::ranges::any_of(versions,
                               [&](const auto& v) { return v.first != old.first && includes(v.first, old.first); });
  });
}

/// If the last write wins, the vector of a version has one number, and always at the same place. So of two versions one
/// replaces the other. The number is the time of the write, followed by the id of the writer in these bits.
inline constexpr int writer_bits = 64 - WriteClock::bits;
inline VersionVector timed_vector(std::uint64_t time, ProcessId writer) {
  return {{ProcessId{0}, time << writer_bits | index(writer)}};
}
inline std::uint64_t time_in(const VersionVector& timed) { return number_of(timed, ProcessId{0}) >> writer_bits; }

/// A delete writes a *tombstone*: a version whose text has the time of the delete. The text begins with a byte that no
/// text in UTF-8 has.
inline constexpr std::string_view tombstone_mark = "\xff deleted at ";
inline std::string tombstone_at(Time now) {
  return std::string(tombstone_mark) + std::to_string(now.time_since_epoch().count());
}
inline bool is_tombstone(std::string_view text) { return text.starts_with(tombstone_mark); }
/// Removes the tombstones of deletes up to that time, and returns them.
inline Versions take_tombstones(Versions& versions, Time up_to) {
  Versions taken;
  for (const auto& [vector, text] : versions) {
    if (!is_tombstone(text)) continue;
    Duration::rep time = 0;
    std::from_chars(text.data() + tombstone_mark.size(), text.data() + text.size(), time);
    if (Time(Duration(time)) <= up_to) taken.emplace(vector, text);
  }
  for (const auto& [vector, _] : taken) versions.erase(vector);
  return taken;
}

}  // namespace faultline
