// program_marks.hpp: the marks that stand in the files of the programs of a scenario.
#pragma once
#include "faults/summary/tried.hpp"

namespace faultline {

/// Adds the marks that find_marks_in_program() finds, so that a report names also those that no run has reached.
void add_marks_of_programs(const Scenario&, TriedByCampaign&);

}  // namespace faultline
