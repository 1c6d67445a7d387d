// tried.hpp: what the runs of a campaign have tried: their marks, their kinds of message, and their faults.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "check/judge/judged_run.hpp"
#include "faults/summary/tried_calls.hpp"
#include "sim/fault/fault.hpp"

namespace faultline {

/// What one run has tried. A worker sends it to the campaign, so it is small.
struct TriedByRun {
  struct MarkOfRun {
    std::uint32_t site = 0;  ///< its position in known_marks()
    MarkKind kind{};
    std::string name{};  ///< only of the mark of a program, which has no site
    bool was_true = false, was_false = false;
  };
  struct LineOfPlan {
    std::uint8_t kind = 0;  ///< its index in AnyFault
    bool had_effect = false;
  };
  std::vector<std::uint32_t> algorithms{};  ///< the ids of those in its stacks
  std::vector<std::uint32_t> sent{};        ///< the ids of the types of message
  std::vector<MarkOfRun> marks{};
  std::vector<LineOfPlan> plan{};
  /// For each line of the plan of the user's scenario: did this run have the line, and did it have an effect?
  std::vector<bool> own_lines{};
  TriedCalls calls{};
  std::string failed_syscall{};   ///< failed_syscall_of() the first such fault that had an effect
  std::vector<bool> own_begun{};  ///< as `own_lines`: did it begin? Needs JudgedRunOptions::plan
  bool has_random_fault = false;  ///< that had an effect, or that waits for no event
};

/// TriedByRun::LineOfPlan::kind for a fault of the scenario.
std::uint8_t tried_kind_of(const Fault&, const Scenario&);
/// The name of the syscall that the fault fails, shortens or interrupts, such as "fsync". Otherwise empty.
std::string failed_syscall_of(const Fault&);

/// `own` is the plan of the scenario that the user gave, from which `scenario` was made.
TriedByRun tried_by(const Scenario& scenario, std::span<const Fault> own, const Deployment&, const JudgedRun&,
                    const SentTypes&);

/// The sums over the runs of a campaign. All numbers count runs.
struct TriedByCampaign {
  struct Runs {
    std::uint64_t with = 0;       ///< that reached the mark, or had the kind of fault in their plans
    std::uint64_t effective = 0;  ///< of these: the mark was true, or the fault had an effect
    std::uint64_t last = 0;       ///< the number of the last run that `with` counts, from 1
    std::uint64_t last_effective = 0;
  };
  /// Adds the next run.
  void add(const TriedByRun&);

  std::uint64_t runs = 0;
  std::map<std::uint32_t, std::uint64_t> algorithms{};  ///< by id
  std::map<std::uint32_t, std::uint64_t> sent{};        ///< by the id of the type
  /// By the first position in known_marks() that has the mark. Lines of one struct with the same name are one mark.
  std::map<std::uint32_t, Runs> marks{};
  std::map<std::pair<MarkKind, std::string>, Runs> marks_of_programs{};
  std::map<std::uint8_t, Runs> kinds_of_fault{};  ///< by the index in AnyFault
  std::vector<std::uint64_t> own_lines{};         ///< the runs in which the line had an effect
  TriedCalls calls{};
  std::vector<bool> own_begun{};  ///< in any run
  bool has_random_fault = false;
};

/// For each position in known_marks(), the first position with the same kind, name and struct.
const std::vector<std::uint32_t>& first_sites_of_marks();

}  // namespace faultline
