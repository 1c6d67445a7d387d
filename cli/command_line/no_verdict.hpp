// no_verdict.hpp: the report about a run that has no result.
#pragma once
#include <string>

#include "run/load/load.hpp"

namespace faultline::cli {

/// For --json. It has the key "error" with the sentence `why`, and no key "verdict".
std::string no_verdict_json(const Loaded&, const std::string& why);

}  // namespace faultline::cli
