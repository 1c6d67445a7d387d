// program_witness.hpp: tells during a run whether the client programs of one machine are being served.
#pragma once
#include "machines/group/history_events.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

class ProgramWitness {
 public:
  /// It covers one boot of its machine.
  ProgramWitness() { events_.boot(machine, ""); }
  void add(const HistoryReport::Line&, Time);
  void end_command(std::int32_t command, Time at) { events_.end(machine, command, at); }

  /// Whether the latest result of each client, function and repeatedly used key is the success of an operation that
  /// began at `since` or later. These are the streams that RECOVERS checks. Commands that have exited do not count.
  bool was_served(const Scenario&, Time since);

 private:
  static constexpr ProcessId machine{};

  HistoryEvents events_;
  std::uint64_t lines_ = 0;
  // The last evaluation, and the number of lines at the first one for the same time and at the next one.
  std::optional<Time> since_;
  bool was_served_ = false;
  std::uint64_t first_lines_ = 0, next_lines_ = 0;
};

}  // namespace faultline
