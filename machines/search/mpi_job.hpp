// mpi_job.hpp: the fuzzer's adapters for an MPI job (docs/guide/mpi_programs.md).
//
// MPI promises delivery, and order only between the messages of one sender. So the default faults are delays, pauses
// and different clocks, and any failure that they cause is legal under mpirun too. The first run has no faults, and
// the others aim at its messages. They name a message by its position on its link, which a change of timing keeps.
#pragma once
#include "faults/search/feedback.hpp"
#include "faults/shrinking/driver.hpp"

namespace faultline {

inline constexpr SearchWeights job_search_weights{
    .guidance = Guidance::Moments, .most_mutations = 0, .lookahead = {256}};

std::vector<std::string> kinds_of_job_faults(const Scenario&, const std::optional<CustomModel>&);
Scenario generate_job_run(const FuzzTarget&, const Recipe&);

// mpi_traffic.cpp
ObservedRun observe_job_run(const FuzzTarget&, const PlannedRun&, const Scenario&, TrialOptions);

namespace shrinking {
ShrinkPlan job_plan();  // shrink_plan.cpp
}

}  // namespace faultline
