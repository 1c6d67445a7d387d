// removals.hpp: the order in which shrinking removes lines and processes.
//
// `best` is the shrinker's best scenario, which changes when it keeps a candidate. `attempt` gets a function that
// changes a copy of it. `is_over` ends the search.
#pragma once
#include <algorithm>
#include <vector>

#include "faults/services.hpp"
#include "faults/shrinking/shrink.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline::removals {

template <class T> void erase_lines(std::vector<T>& all, std::size_t begin, std::size_t end) {
  all.erase(all.begin() + static_cast<std::ptrdiff_t>(begin), all.begin() + static_cast<std::ptrdiff_t>(end));
}

inline void erase_faults_without_effect(Scenario& s, const std::vector<bool>& had_effect) {
  for (std::size_t line = s.faults.size(); line-- > 0;)
    if (!had_effect.at(line)) erase_lines(s.faults, line, line + 1);
}

/// Delta debugging: calls `try_remove(begin, end)` for ever smaller ranges of a list whose current length is `size()`.
/// Late ranges go first, because the run stays the same before them.
void try_ranges(const auto& size, const auto& try_remove) {
  for (std::size_t part = size(); part > 0; part = std::min(part / 2, size()))
    for (std::size_t end = size(); end > 0;) {
      const std::size_t begin = end - std::min(end, part);
      try_remove(begin, end);
      end = std::min(begin, size());
    }
}

/// Removes ranges of lines.
template <class T>
void try_parts(const Scenario& best, std::vector<T> Scenario::* list, const auto& is_over, const auto& attempt) {
  try_ranges(
      [&] { return is_over() ? 0 : (best.*list).size(); },
      [&](std::size_t begin, std::size_t end) { attempt([&](Scenario& s) { erase_lines(s.*list, begin, end); }); });
}

/// Removes single lines, beginning at the end of the list.
template <class T>
void try_lines(const Scenario& best, std::vector<T> Scenario::* list, const auto& is_over, const auto& attempt) {
  for (std::size_t line = (best.*list).size(); line-- > 0 && !is_over(); line = std::min(line, (best.*list).size()))
    attempt([&](Scenario& s) { erase_lines(s.*list, line, line + 1); });
}

/// Calls `try_candidate` with `best` without one process, for each process but those that serve the others.
void try_processes(const Scenario& best, const auto& is_over, const auto& try_candidate) {
  const Processes& processes = best.processes;
  if (process_of_services(best) != nobody)  // the clients of programs come after it
    for (auto p = processes.count; p-- > processes.count - processes.clients && !is_over();)
      try_candidate(without_process(best, ProcessId{p}));
  const auto services = count_services(deploy(best), processes.count);
  for (auto p = processes.count - services; p-- > 0 && processes.count > services + 1 && !is_over();)
    try_candidate(without_process(best, ProcessId{p}));
}

}  // namespace faultline::removals
