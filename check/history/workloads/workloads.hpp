// workloads.hpp: the workloads of Jepsen and Maelstrom that promise less than linearizability.
//
//     bank                  each read of all accounts has the same total, and no negative balance
//     set-full, broadcast   a read may be stale, but the set loses no element
//     counter-bounds        a read lies between the sum of the adds that are done and of those that have begun
//     pn-counter            a final read has all adds that are done, and some of those without answer
//     total-queue           each enqueued element is delivered at least once, in any order
//     bank-full             as bank, and final reads show the acknowledged transfers
//     log                   no message is lost, duplicated, reordered, or visible after its send has failed
//     fenced-lock           fencing tokens grow, and a holder that was replaced cannot release the lock
//     unique-ids            no ID is generated twice
//
// These guarantees are invariants over the reads, so no checker searches for an order. judge_workload() splits the
// history by key, and calls the checker in NAME_workload.cpp, which reports each Breach with its kind and its read. An
// indeterminate operation counts in whichever way avoids a violation. The time is O(N log N), except for a pn-counter
// whose possible sums have many gaps.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "check/history/model.hpp"
#include "check/history/workloads/file_models.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline::history {

/// Of each account in bank-full, unless the history has an initial value.
inline constexpr std::int64_t default_opening_balance = 100;

/// What the history of a bank does not say.
struct BankRules {
  std::optional<std::int64_t> total{};    ///< nothing: the sum that most reads have
  std::optional<Value::List> accounts{};  ///< nothing: those of the first read, and those that a transfer names
  bool allows_negative = false;
  bool are_given() const { return total || accounts || allows_negative; }
};

/// The text of a value, cut to the length that fits into a sentence.
std::string brief_text(const Value&);

/// All errors of one kind.
struct Breach {
  std::string kind;         ///< such as "wrong-total" or "lost"
  std::size_t read = 0;     ///< of History::operations: the first wrong read
  std::string story;        ///< a sentence about that read
  std::uint64_t count = 0;  ///< of wrong reads; in a set, of elements
  Value::List elements{};   ///< of a set: the first ten
};

struct WorkloadVerdict {
  std::string_view workload;  ///< its name, as a model
  std::string_view unit;      ///< what `judged` counts: "read", or "element" in a set
  Verdict verdict = Verdict::Inconclusive;
  std::string why{};                 ///< Inconclusive: the reason. Ok: the promise that holds
  std::uint64_t judged = 0;          ///< how many could have been wrong, or lost
  std::vector<Breach> breaches{};    ///< in the order of their reads
  std::vector<std::string> notes{};  ///< sentences about what the judge assumed, or could not see

  /// Counts an error. `story` is called only for the earliest read of each kind.
  template <class Story> Breach& blame(std::string_view kind, std::size_t read, const Story& story) {
    auto breach = std::ranges::find(breaches, kind, &Breach::kind);
    if (breach == breaches.end()) breach = breaches.insert(breach, {std::string(kind), read, story()});
    if (read < breach->read) breach->read = read, breach->story = story();
    ++breach->count;
    return *breach;
  }
  /// Counts an error about an element of a set or queue. The element's text precedes the story.
  template <class Story>
  void blame_element(std::string_view kind, const Value& element, std::size_t read, const Story& story) {
    constexpr std::size_t most_named = 10;  // these fit on a line
    Breach& breach = blame(kind, read, [&] { return brief_text(element) + story(); });
    if (breach.elements.size() < most_named) breach.elements.push_back(element);
  }
};

/// What a read of nil means. Stores create an object at its first write, so this is 0 for a counter, an empty list for
/// a set, and otherwise nil.
Value value_of_absent_object(const Model&);
/// A suffix for the error about a function that the model lacks, if a workload on the same object has that function.
std::string workload_hint(const Model&, std::string_view function);

/// Nothing if the history is one of an object, and so is to be judged for linearizability or isolation.
std::optional<WorkloadVerdict> judge_workload(const History&, const Model&, const BankRules& = {});
/// The workload that accepts a history of a set or counter although it may not be linearizable, if there is one.
std::optional<std::string_view> accepting_workload(const History&, const Model&);

// For judge_workload. Each list has the operations on one key, by invocation. `why` is the reason if the judge cannot
// decide, and judge_workload sets the verdict.
using OperationsByKey = std::map<Value, std::vector<std::size_t>>;
void judge_bank(const History&, const OperationsByKey&, const BankRules&, WorkloadVerdict&);
void judge_converging_set(const History&, const OperationsByKey&, WorkloadVerdict&);
void judge_counter_bounds(const History&, const OperationsByKey&, WorkloadVerdict&);
void judge_final_counts(const History&, const OperationsByKey&, WorkloadVerdict&);
void check_full_bank(const History&, const OperationsByKey&, const BankRules&, WorkloadVerdict&);
void check_log(const History&, const OperationsByKey&, WorkloadVerdict&);
/// For check_log, if the operations are the transactions of Jepsen's kafka, which may span keys.
void check_kafka(const History&, WorkloadVerdict&);
void check_unique_ids(const History&, const OperationsByKey&, WorkloadVerdict&);
void check_fenced_lock(const History&, const OperationsByKey&, WorkloadVerdict&);
void check_total_queue(const History&, const OperationsByKey&, WorkloadVerdict&);

}  // namespace faultline::history
