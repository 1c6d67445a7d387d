// divergence_report.hpp: prints where two runs with the same seed differ.
#pragma once
#include "run/console/console.hpp"
#include "run/single/verify.hpp"

namespace faultline::cli {

void print_two_runs(const Divergence&, std::uint64_t seed, const Console&);

}  // namespace faultline::cli
