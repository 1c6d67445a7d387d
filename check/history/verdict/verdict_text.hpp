// verdict_text.hpp: the verdict on a history in words. `history check` and the runs of machines both show them.
#pragma once
#include <string>

#include "check/history/isolation/transactions.hpp"
#include "check/history/linearizability/linearizable.hpp"
#include "check/history/workloads/workloads.hpp"

namespace faultline::history {

// What follows the verdict: the rest of its line, and perhaps more lines.
std::string verdict_text(const History&, const Model&, const Linearizability&);
std::string verdict_text(const Isolated&, Isolation promised);
std::string verdict_text(const WorkloadVerdict&);

}  // namespace faultline::history
