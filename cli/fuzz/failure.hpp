// failure.hpp: failing scenarios that were made smaller, as `fuzz` and `shrink` report them.
#pragma once
#include <string>
#include <vector>

#include "faults/shrinking/shrink.hpp"
#include "run/console/console.hpp"
#include "run/files/write_or_complain.hpp"

namespace faultline::cli {

/// The scenario with the facts of this host, and of these files of it.
Scenario with_host(Scenario, const std::vector<std::string>& host_files);

/// A warning if the second run of a failure was not like the first one. Otherwise empty.
std::string warning_of_second_run(const Shrunk&);

/// "3 processes, 1 fault, 1 request, 40 of 9,000 events"
std::string size_text(const Shrunk&);

/// Does the scenario have a schedule? Then it repeats a single run, and cannot be changed. Reports that.
bool has_schedule(const Scenario&, const Console&);

/// Is it a property of the algorithm, or of an algorithm that may be below it? Some properties belong to any run.
bool may_have_property(const Algorithm&, const std::string& property);
/// Are all `names` properties? Reports the first name that is not, because no run could ever violate it.
bool are_properties(const std::vector<std::string>& names, const Console&);

/// The text as part of a file name: "Raft-log-LEADER" for "Raft.log: LEADER".
std::string plain_name(const std::string& text);

}  // namespace faultline::cli
