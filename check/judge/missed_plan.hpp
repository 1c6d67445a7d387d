// missed_plan.hpp: what the user wrote must have happened.
//
// A run whose scripted fault never began, whose role no machine took, or whose scripted action never succeeded has not
// tested what its scenario describes. It therefore cannot be ok. The rule concerns a scenario that is run as it was
// written. The runs of a campaign or of the shrinker are exempt, because one of their faults may preempt another.
#pragma once
#include "check/judge/judged_run.hpp"

namespace faultline {

/// The property that exists only in such a run.
inline constexpr std::string_view check_of_plan = "HAPPENED";

/// If something never happened and nothing is violated, adds an inconclusive finding that names it. The run needs
/// JudgedRunOptions::plan.
void require_plan_to_happen(const Scenario&, JudgedRun&);

/// A fix may rightly keep the faults of such a scenario from beginning.
bool reproduces_failure(const Scenario&);

bool has_fault_begun(const Fault&, const FaultReport&);

/// The lines of the plan that have not begun. Of a fault that repeats at equal intervals, as with "every", one
/// repetition is enough, and only the first line is returned.
std::vector<std::size_t> find_missed_faults(const std::vector<Fault>& plan, const std::vector<bool>& has_begun);

bool looks_like_regular_expression(std::string_view);
/// A sentence for each forbidden string that was probably meant as one, and so can never match.
std::vector<std::string> describe_toothless_rules(const Scenario&);

std::string why_never_began(const FaultReport&);
/// "never occurred", or "occurred only 2 of 3 times".
std::string how_often_it_came(const TriggerReport&);
std::string text_of_vacant_role(const std::string& role);
std::string text_of_failed_action(const std::string& action);
/// Joins the first few sentences, and counts the others.
std::string join_misses(std::vector<std::string>);

}  // namespace faultline
