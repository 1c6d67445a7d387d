// linearizable.hpp: whether a history could have been made by one object that does one operation at a time, each
// between its invocation and its return (Herlihy and Wing).
//
// Objects that no operation touches together are judged apart, each by the cheapest method that can tell:
// 1. An order that the caller guesses is checked in linear time (guess.hpp).
// 2. A register whose writes all differ is judged by zones (Gibbons and Korach), in time N log N (zones.hpp).
// 3. Sets, queues and counters have judges of their own, which mostly take time N log N (collections.hpp).
// 4. An order is searched depth first (Wing and Gong), with a memory of the pairs (set of placed operations, state)
//    that lead nowhere (Lowe); operations that cannot matter are not tried (search.hpp).
// The search takes exponential time at worst, but a wrong answer is mostly found soon. So every object gets a few steps
// first and then eight times as many, until one has no order or the limits of all are reached.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "check/history/model.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline::history {

/// When to give up. A limit of steps makes the verdict a function of the history alone, unlike one of time.
struct SearchLimits {
  std::uint64_t steps = 200'000'000;  ///< of all objects: operations looked at, states made, by size; some 10 ns
  std::uint64_t bytes = std::uint64_t{1} << 30;  ///< of all objects together: for what is remembered
  std::function<bool()> stop{};                  ///< asked now and then; true: give up
};

/// A state that an object may have been in, and what the operation that cannot be placed would have been told.
struct Possible {
  std::string state, response;
  bool operator==(const Possible&) const = default;
};

/// What the finding of a set, queue or counter says, for programs.
struct FindingFacts {
  std::string kind{};  ///< such as "lost" or "duplicated"; empty if no more is known than that there is no order
  std::vector<std::size_t> operations{};  ///< those that it names, of History::operations
  std::string premise{};                  ///< the finding without the operation that it blames, if that can stand alone
};

/// Why there is no order. Without the return of `last` there is one; with it, `blocked` fits nowhere: mostly `last`
/// itself, but an answer that comes late can also deny what an earlier one took for granted.
struct Obstacle {
  std::size_t last, blocked;       ///< of History::operations
  std::vector<std::size_t> among;  ///< operations that were judged together: those on its objects
  std::vector<Possible> possible;  ///< states before `blocked`, in any order of the others; at most 1000
  std::uint64_t states = 0;        ///< how many there are
  bool shortest = true;            ///< false: an earlier return may leave no order already
  std::string finding{};           ///< of a set, queue or counter: a sentence that names what was lost or invented
  FindingFacts facts{};            ///< of `finding`
};

/// One place of an order. An operation takes effect after `point`, an event's order, and before the next event.
struct Placed {
  std::size_t operation;
  std::uint64_t point;
  bool operator==(const Placed&) const = default;
};

struct Linearizability {
  Verdict verdict = Verdict::Inconclusive;
  std::string why{};                   ///< Inconclusive: the reason, such as "undecided after 1000 search steps"
  std::optional<Obstacle> obstacle{};  ///< Violated: of those that took as many steps to find, the one that ends
                                       ///< first
  std::vector<Placed> order{};         ///< Ok: of all that returned, and of those without answer that had to have
                                       ///< taken effect. Violated: a longest one of those up to the obstacle, on
                                       ///< its objects
  std::uint64_t judged = 0;            ///< answers that depend on the state, so that they could have been wrong; if
                                       ///< there is none, the verdict is Inconclusive: nothing was tested
  std::uint64_t objects = 0, steps = 0, configurations = 0, bytes = 0;  ///< what it took
};

/// `guess`: operations that are believed to have taken effect in this order, if the caller has an idea. It is checked
/// as any other order is, so a wrong guess costs time, but never changes the verdict. Reads may be missing.
/// Throws std::invalid_argument if the model has no such function, or it takes another argument or initial value.
Linearizability linearizable(const History&, const Model&, const SearchLimits& = {},
                             const std::vector<std::size_t>& guess = {});

/// The part of a history up to an event: later invocations are gone, later returns never came. What fails later has
/// failed already, as it is known not to have happened.
History prefix(const History&, std::uint64_t order);

}  // namespace faultline::history
