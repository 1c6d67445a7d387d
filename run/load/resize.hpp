// resize.hpp: a setting changes the number of servers, as in `--vary processes=3,5`, but the file names their ids.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "run/load/load.hpp"

namespace faultline {

/// Loads the scenario with the servers of its file, and then removes the last ones. The clients get the ids behind the
/// remaining servers. Returns nothing if the settings do not ask for fewer servers, if the last process has no region,
/// or if a fault, a request or a parameter would change.
std::optional<Loaded> load_with_fewer_servers(const std::string& text, const std::string& file,
                                              const std::vector<std::string>& sets);

/// A warning if the settings have changed the number of processes, and some are in no region now.
std::optional<std::string> warning_of_missing_regions(const Scenario&, const std::vector<std::string>& sets);

/// A warning if the settings have changed the number of servers or the twins, so that an id in the text means another
/// process than before. `text` is the scenario before the settings.
std::optional<std::string> warning_of_shifted_ids(const std::string& text, const Scenario&,
                                                  const std::vector<std::string>& sets);

/// If a setting has changed the number of processes, and the file names ids that are gone, this says what works.
void advise_on_missing_ids(const std::vector<std::string>& sets, std::vector<Problem>&);

}  // namespace faultline
