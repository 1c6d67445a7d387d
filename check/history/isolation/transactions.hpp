// transactions.hpp: does a history of transactions keep the isolation level that a database promises?
//
// After Kingsbury and Alvaro, "Elle: Inferring Isolation Anomalies from Experimental Observations", VLDB 2020: what
// transactions read tells in which order values were written, and so which transaction comes before which. A level
// forbids some circles of these dependencies (Adya, "Weak Consistency", 1999). That takes linear time. Where the reads
// leave the order of writes open, a search decides (version_search.hpp, visibility_search.hpp).
//
// So a history is `Ok` if and only if some order of the writes, and some outcome of the transactions without answer,
// has no anomaly that the level forbids.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "check/history/isolation/dependency_graph.hpp"
#include "check/history/linearizability/linearizable.hpp"
#include "check/history/model.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline::history {

/// Up to StrictSerializable, each forbids all that the ones before it forbid. `implies` compares any two.
enum class Isolation : std::uint8_t {
  ReadUncommitted,      ///< G0: writes of two transactions in different orders
  ReadCommitted,        ///< G1: reads of what was undone, of what was not final, or in a circle
  SnapshotIsolation,    ///< G-single and the like: some circles with reads of what was overwritten
  Serializable,         ///< G2: any such circle
  SessionSerializable,  ///< the same with the order of each client's transactions
  StrictSerializable,   ///< the same with the order of real time
  RepeatableRead,       ///< G2-item; the same as Serializable, because no read has a predicate
  // The weaker levels with the order of each client's transactions, and with the order of real time.
  StrongSessionReadUncommitted,
  StrongSessionReadCommitted,
  StrongSessionSnapshotIsolation,
  StrongReadUncommitted,
  StrongReadCommitted,
  StrongSnapshotIsolation,
  // Read committed with rules for what a read must see (isolation_levels.hpp).
  CursorStability,
  MonotonicAtomicView,
  MonotonicView,
  MonotonicSnapshotRead,
  ReadAtomic,
  UpdateAtomic,
  CausalCerone,
  Prefix,
  ParallelSnapshotIsolation,
  ConsistentView,
  ForwardConsistentView,
  UpdateSerializable,
};
inline constexpr std::string_view isolation_names[] = {"read-uncommitted",
                                                       "read-committed",
                                                       "snapshot-isolation",
                                                       "serializable",
                                                       "session-serializable",
                                                       "strict-serializable",
                                                       "repeatable-read",
                                                       "strong-session-read-uncommitted",
                                                       "strong-session-read-committed",
                                                       "strong-session-snapshot-isolation",
                                                       "strong-read-uncommitted",
                                                       "strong-read-committed",
                                                       "strong-snapshot-isolation",
                                                       "cursor-stability",
                                                       "monotonic-atomic-view",
                                                       "monotonic-view",
                                                       "monotonic-snapshot-read",
                                                       "read-atomic",
                                                       "update-atomic",
                                                       "causal-cerone",
                                                       "prefix",
                                                       "parallel-snapshot-isolation",
                                                       "consistent-view",
                                                       "forward-consistent-view",
                                                       "update-serializable"};
/// Also knows the other names that Elle has for these levels, such as "strong-session-serializable" and "PL-2".
std::optional<Isolation> isolation_named(std::string_view);
/// Whether `stronger` forbids all that `weaker` forbids.
bool implies(Isolation stronger, Isolation weaker);

struct Anomaly {
  std::string name;                       ///< "G1a", "G-single-realtime", "lost-update"
  Isolation forbidden_from{};             ///< the weakest level that forbids it
  std::string story;                      ///< who did what: some lines, each with a newline
  std::vector<std::size_t> transactions;  ///< of History::operations
  std::string conclusion{};               ///< what the last line of the story concludes; may be empty
};

/// Versions of one key that no other version can come between, because each writer had read the version before.
struct VersionChain {
  DependencyGraph::Node first_writer, last_writer;
  const Value *first_value, *last_value;
  std::vector<DependencyGraph::Node> readers{};  ///< of the last value
};
/// The versions of a key whose order no read shows.
struct OpenOrder {
  const Value* key;
  std::vector<VersionChain> chains;
};

/// What the values tell of the transactions of a history.
struct Dependencies {
  DependencyGraph graph;             ///< not finished; its first nodes are the operations of the history
  std::vector<Anomaly> anomalies{};  ///< one of each name at most
  std::vector<bool> committed{};     ///< by operation
  std::uint64_t reads = 0;           ///< by committed transactions
  std::string unfit{};               ///< why nothing can be told; empty: something can
  std::vector<OpenOrder> open{};     ///< of the keys that have two chains or more

  explicit Dependencies(const History&);
  /// Adds an anomaly unless there is one of that name.
  void add(std::string name, Isolation forbidden_from, std::string story, std::vector<std::size_t> transactions);
};
/// Of transactions that append to lists and read them, with elements that differ in each list.
Dependencies dependencies_of_lists(const History&);
/// Of transactions that write and read registers, with values that differ in each register.
Dependencies dependencies_of_registers(const History&);

struct Isolated {
  Verdict verdict = Verdict::Inconclusive;
  std::string why{};                 ///< Inconclusive: the reason
  std::vector<Anomaly> anomalies{};  ///< Violated: those that the level forbids, the worst first
  std::optional<Isolation> keeps{};  ///< the strongest level up to StrictSerializable that is known to hold
  std::uint64_t judged = 0;          ///< reads that could have been wrong
  std::uint64_t steps = 0;           ///< of all searches
};
/// Whether `model` is one of transactions that this file can judge: list-append or rw-register.
bool is_transactional(const Model& model);
/// Inconclusive if the search for an order of the writes reaches `steps` or is stopped.
Isolated isolated(const History&, const Model&, Isolation, const SearchLimits& = {});

/// "T1 = client 3's append(x, 1), r(x) -> [1] (line 2 to line 5)"
std::string transaction_text(const Operation&);

}  // namespace faultline::history
