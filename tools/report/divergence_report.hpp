// divergence_report.hpp: prints where two runs with the same seed differ.
#pragma once
#include "tools/command_line/console.hpp"
#include "tools/run/verify.hpp"

namespace faultline::tools {

void print_two_runs(const Divergence&, std::uint64_t seed, const Console&);

}  // namespace faultline::tools
