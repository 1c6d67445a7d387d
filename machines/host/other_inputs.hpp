// other_inputs.hpp: warns if a saved run of real programs takes other files than its user may think.
#pragma once
#include "run/console/console.hpp"
#include "sim/engine/facts.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Before the run: the PATH of this shell leads to another program than the saved PATH, which the run takes.
void warn_of_shadowed_programs(const Scenario&, const Console&);

/// After the run: it has not read a file of the saved run, although that file exists. So the scenario has been moved,
/// or a link leads elsewhere.
void warn_of_unread_files(const Scenario&, const RunFacts&, const Console&);

/// After the run of a packed failure: its digest is not the packed one, so it may have missed files.
void warn_of_other_digest(const Scenario&, std::uint64_t digest, const Console&);

/// Returns a value for --set that puts the shell's PATH before the saved one, or "" if that would change nothing.
std::string setting_for_shell_path(const HostFacts& saved);
/// Warns if the run has read a TLS certificate that begins after the date of the machines.
void warn_of_future_certificate(const Scenario&, const RunFacts&, const Console&);

}  // namespace faultline
