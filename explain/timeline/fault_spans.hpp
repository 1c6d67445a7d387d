// fault_spans.hpp: how long each fault really lasted. That may be shorter than the plan says.
#pragma once
#include <map>
#include <optional>

#include "explain/timeline/faults.hpp"
#include "explain/timeline/run_log.hpp"

namespace faultline::explain {

struct FaultSpan {
  std::size_t event = 0;                  ///< in the log, at which the fault began
  Time from{}, to = Time::max();          ///< Time::max() if it lasts to the end
  std::optional<std::size_t> healed{};    ///< the event at which the plan ended it
  std::optional<std::size_t> ended_by{};  ///< a resume, a crash or a restart that ended it before
  std::vector<ProcessId> missed{};        ///< the processes that a pause did not hit, because they were down
};

/// The faults that began, by their line in the plan. A pause ends when all of its processes have resumed or crashed,
/// and a crash when all have restarted.
std::map<std::uint64_t, FaultSpan> find_fault_spans(const std::map<std::uint64_t, ShownFault>&, const RunLog&);

/// The faults of the plan that began. Their targets must be resolved.
std::map<std::uint64_t, ShownFault> show_faults(const std::vector<Fault>& plan, std::uint32_t processes, const RunLog&);

/// What follows the sentence of a fault, such as ", for 2 s". Empty if the fault has no length.
std::string length_in_words(const FaultSpan&, const RunLog&);

}  // namespace faultline::explain
