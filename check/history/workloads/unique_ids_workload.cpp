// A generator of IDs: no two calls of generate return the same value.
#include "check/history/workloads/workloads.hpp"

#include "check/history/linearizability/collections.hpp"

namespace faultline::history {

void check_unique_ids(const History& history, const OperationsByKey& by_key, WorkloadVerdict& result) {
  for (const auto& [_, operations] : by_key) {
    std::map<Value, std::vector<std::size_t>> calls;  // by ID
    std::uint64_t count = 0;
    for (const std::size_t i : operations) {
      if (history.operations[i].outcome != Outcome::Returned) continue;
      calls[history.operations[i].result].push_back(i);
      ++count;
    }
    if (count > 1) result.judged += count;
    for (const auto& [id, same] : calls)
      if (same.size() > 1)
        result.blame_element("same-id", id, same[1], [&] {
          return " is not unique: both " + call_text(history.operations[same[0]]) + " and " +
                 call_text(history.operations[same[1]]) + " returned it";
        });
  }
}

}  // namespace faultline::history
