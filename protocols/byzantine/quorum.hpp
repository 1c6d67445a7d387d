// quorum.hpp: how many processes must say the same, so that liars among them do no harm.
//
// N processes tolerate f liars if N > 3f. Two quorums of more than (N + f) / 2 processes have more than f processes in
// common. So at least one of these is correct, and it has said the same to both. The correct processes alone are enough
// for a quorum.
#pragma once
#include <cstddef>
#include <map>
#include <optional>

#include "sim/process/context.hpp"

namespace faultline::byzantine {

constexpr std::size_t liars(std::size_t N) { return (N - 1) / 3; }
constexpr std::size_t quorum(std::size_t N) { return (N + liars(N)) / 2 + 1; }

/// The processes lead in turn. Process 0 leads round 1.
inline ProcessId leader_of(const Context& ctx, std::uint64_t round) { return ctx.processes()[(round - 1) % ctx.N()]; }

/// Are these the signatures of a quorum of the members for `value`, and no others?
template <class T> bool is_signed_by_quorum(Context& ctx, const T& value, const std::map<ProcessId, Signature>& votes) {
  for (const auto& [p, signature] : votes)
    if (index(p) >= ctx.N() || !ctx.verify(Signed<T>{value, p, signature})) return false;
  return votes.size() >= quorum(ctx.N());
}

/// What each process has said. Only its first word counts.
template <class Word> struct Words {
  std::map<ProcessId, Word> by;

  void hear(ProcessId p, const Word& word) { by.try_emplace(p, word); }
  std::size_t count(const Word& word) const {
    std::size_t n = 0;
    for (const auto& [_, said] : by) n += said == word;
    return n;
  }
  /// Returns a word that at least `processes` processes have said, if there is one.
  std::optional<Word> said_by(std::size_t processes) const {
    for (const auto& [_, word] : by)
      if (count(word) >= processes) return word;
    return {};
  }
};

}  // namespace faultline::byzantine
