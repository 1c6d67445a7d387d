// stdin_trial.hpp: finds out whether an MPI job reads its stdin.
#pragma once
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Runs the job until rank 0 reads a substitute input. False if the scenario already has an input.
bool job_reads_stdin(Scenario);

}  // namespace faultline
