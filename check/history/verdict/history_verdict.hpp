// history_verdict.hpp: one verdict on a history, whether its model is an object, a workload or one of transactions.
#pragma once
#include <string>
#include <vector>

#include "check/history/isolation/transactions.hpp"

namespace faultline::history {

struct HistoryVerdict {
  Verdict verdict = Verdict::Inconclusive;
  std::uint64_t judged = 0;   ///< answers or elements that could have been wrong
  std::string explanation{};  ///< as `history check` gives it
  /// It is violated whatever happens later. But an element of a set-full that seems lost may still come back.
  bool is_final = true;

  // Of a violation. The numbers are of History::operations.
  std::string kind{};      ///< such as "not-linearizable", "lost" or "G1c"
  std::string sentence{};  ///< the explanation in one line
  std::size_t impossible = 0;
  std::vector<std::size_t> contradicted{};
  std::uint64_t certain_at = 0;  ///< the order of the last event of these operations that it needs
  std::string summary{};         ///< of a dependency cycle: the sentence without the steps; else empty
};

/// `model` is one of file_model(). `level` counts only for transactions.
HistoryVerdict judge_history(const History&, const Model& model, Isolation level, const SearchLimits&);

/// As linearizable(), but inconclusive if no operation has succeeded. A refused cas is an answer that can be wrong, but
/// an object that only refuses has shown nothing.
Linearizability linearizable_with_success(const History&, const Model&, const SearchLimits&);

}  // namespace faultline::history
