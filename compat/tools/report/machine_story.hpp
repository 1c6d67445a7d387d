// machine_story.hpp: replaced by tools/explain/.
#pragma once
#include <deque>

#include "check/measure/measurements.hpp"
#include "machines/runtime/leader_texts.hpp"
#include "tools/explain/failure.hpp"
#include "tools/page/run_log.hpp"

namespace faultline::tools {

struct Console;

/// Must get all records of a run of machines, and then the judge. The scenario must outlive it.
class MachineStoryteller final : public Sink {
 public:
  /// With `logs_until`, a position in the trace, the lines include the end of each log at that position.
  explicit MachineStoryteller(const Scenario&, std::optional<std::uint64_t> logs_until = {});
  void add(const Record&) override;
  void see(const Judge&);

  /// The sentences up to a position in the trace, each with its time. `plan` is the resolved one.
  std::vector<std::string> lines(std::uint64_t last_record, const std::vector<Fault>& plan) const;

 private:
  friend void print_machine_story(const MachineStoryteller&, const JudgedRun&, const Console&);
  const Scenario& scenario_;
  const std::optional<std::uint64_t> logs_until_;
  RunLog log_;
  std::vector<LeaderTexts> leader_texts_;
  Measurements measured_;
  MarkCounts marks_;
};

std::vector<std::string> story_of_real_programs(const Scenario&, const Failure&, const std::function<bool()>& goes_on);

/// Prints the timeline before the first violation, if there is one.
void print_machine_story(const MachineStoryteller&, const JudgedRun&, const Console&);

}  // namespace faultline::tools
