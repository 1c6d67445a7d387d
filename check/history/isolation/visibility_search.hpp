// visibility_search.hpp: decides the levels that say which transactions a read must see (isolation_levels.hpp).
//
// Such a level holds if the transactions have a commit order in which no read misses the write of a transaction that is
// visible to it (Biswas and Enea, "On the Complexity of Checking Transactional Consistency", OOPSLA 2019). The search
// keeps one order, at first close to that of the returns. Each missed write depends on the order of a few pairs of
// transactions, so it reverses one of these pairs. If each reversal closes a cycle, it goes back to the latest choice
// that the cycles depend on (conflict-directed backjumping).
//
// Where only reads make a transaction visible, there is one pair and so no choice. Lists leave few choices too.
#pragma once
#include "check/history/isolation/version_search.hpp"

namespace faultline::history {

/// The dependencies must be finished, and must show that the history is read committed.
VersionOrders search_commit_orders(const History&, const Dependencies&, bool has_lists, Isolation, const SearchLimits&);

}  // namespace faultline::history
