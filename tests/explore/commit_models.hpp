// commit_models.hpp: two published models of atomic commit, whose numbers of states are known.
#pragma once
#include <algorithm>
#include <array>

#include "explore/search.hpp"

namespace faultline::commit_models {

enum class Participant : std::uint8_t { Working, Prepared, Committed, Aborted };
using enum Participant;

/// How the participants of an atomic commit may behave together, whatever protocol they use. After Gray and Lamport,
/// "Consensus on Transaction Commit", 2006.
template <std::size_t n> struct TransactionCommit {
  struct State {
    std::array<Participant, n> participants{};
  };

  void begin(const Found<State>& found) const { found({}); }
  void next(const State& s, const Found<State>& found) const {
    const bool may_commit = std::ranges::all_of(s.participants, [](auto p) { return p == Prepared || p == Committed; });
    const bool may_abort = std::ranges::find(s.participants, Committed) == s.participants.end();
    for (std::size_t i = 0; i < n; ++i) {
      const auto become = [&](Participant p) {
        State after = s;
        after.participants[i] = p;
        found(after);
      };
      const Participant now = s.participants[i];
      if (now == Working) become(Prepared);
      if (now == Prepared && may_commit) become(Committed);
      if ((now == Working || now == Prepared) && may_abort) become(Aborted);
    }
  }
  bool holds(const State& s) const {
    const auto has = [&](Participant p) { return std::ranges::find(s.participants, p) != s.participants.end(); };
    return !(has(Committed) && has(Aborted));
  }
};

/// Two-phase commit of the same paper: messages are never lost, and may be read any number of times.
template <std::size_t n> struct TwoPhase {
  enum class Coordinator : std::uint8_t { Waiting, HasCommitted, HasAborted };
  struct State {
    std::array<Participant, n> participants{};
    Coordinator coordinator{};
    std::array<bool, n> is_heard{};  // by the coordinator
    std::array<bool, n> has_sent_prepared{};
    bool has_sent_commit = false, has_sent_abort = false;
  };

  void begin(const Found<State>& found) const { found({}); }
  void next(const State& s, const Found<State>& found) const {
    const auto change = [&](auto&& how) {
      State after = s;
      how(after);
      found(after);
    };
    const auto all = [](const std::array<bool, n>& flags) { return std::ranges::find(flags, false) == flags.end(); };
    if (s.coordinator == Coordinator::Waiting) {
      if (all(s.is_heard))
        change([](State& a) { a.coordinator = Coordinator::HasCommitted, a.has_sent_commit = true; });
      change([](State& a) { a.coordinator = Coordinator::HasAborted, a.has_sent_abort = true; });
    }
    for (std::size_t i = 0; i < n; ++i) {
      if (s.coordinator == Coordinator::Waiting && s.has_sent_prepared[i])
        change([i](State& a) { a.is_heard[i] = true; });
      if (s.participants[i] == Working) {
        change([i](State& a) { a.participants[i] = Prepared, a.has_sent_prepared[i] = true; });
        change([i](State& a) { a.participants[i] = Aborted; });
      }
      if (s.has_sent_commit) change([i](State& a) { a.participants[i] = Committed; });
      if (s.has_sent_abort) change([i](State& a) { a.participants[i] = Aborted; });
    }
  }
  bool holds(const State& s) const { return TransactionCommit<n>{}.holds({s.participants}); }
};

}  // namespace faultline::commit_models
