// downgrades.hpp: the rules that make a verdict inconclusive after the checkers have finished.
//
// A checker sees one module, so it cannot know that a run was cut short, or that the service as a whole made no
// progress. The list in downgrades.cpp contains every such rule, in order, and no other code changes a finding to
// inconclusive. (A checker's own verdict comes from Tally::findings, which also considers the system model.)
// missed_plan.hpp adds an inconclusive finding of its own.
//
// The evidence for the rules becomes available in stages, and the code that has it calls apply_downgrades(). Within a
// stage, the first rule that matches a finding applies. Later stages see the result.
#pragma once
#include <optional>
#include <span>

#include "check/check.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

struct JudgedRun;
struct LackOfProgress;

/// In the order in which a run passes through them. A run skips the stages that do not concern it.
enum class DowngradeStage : std::uint8_t {
  Module,     ///< the checkers of one module have finished
  Service,    ///< all checkers have finished
  Excuses,    ///< assertions and READABLE have their findings too
  EarlyEnd,   ///< the run failed, was interrupted, or reached its event limit
  Rerun,      ///< a checker needed events that it had discarded, and a second run did not decide its findings
  Extension,  ///< the extension of the run did not decide a finding
  Result,     ///< the run and its extensions are over
  Requested,  ///< the properties that the scenario does not request are removed
};

/// What the rules need to know. A caller sets the fields of its stage.
struct DowngradeEvidence {
  bool may_retire = false;                    ///< Module: it is an instance, or a part of one
  const LackOfProgress* lack = nullptr;       ///< Service: null if it made progress
  bool is_idle = false;                       ///< Service: its port has requests, but no client made one
  std::span<const RunExcuse> excuses{};       ///< Excuses
  std::string_view why_no_rerun{};            ///< Rerun: the end of a sentence
  const JudgedRun* extension = nullptr;       ///< Extension
  bool was_serving_at_recording_end = false;  ///< Result
  const RunFacts* facts = nullptr;            ///< Rerun; Result, unless the run is a replay
  const Scenario* scenario = nullptr;         ///< Requested; Result, unless the run is a replay
};

void apply_downgrades(DowngradeStage, std::span<Finding>, const DowngradeEvidence&);

/// The verdict on a whole run. As verdict(), but a run is never ok if a part of it was not checked.
Verdict verdict_of_run(const JudgedRun&, bool has_damaged_recording);

}  // namespace faultline
