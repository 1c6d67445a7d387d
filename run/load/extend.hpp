// extend.hpp: scenario files that extend another one: {"extends": "base.json", ...}.
//
// The file is a patch to its base (RFC 7396, JSON Merge Patch): objects merge, null removes a key, and everything else
// replaces what the base has. So a list of faults replaces all faults of the base.
#pragma once
#include <string>
#include <variant>
#include <vector>

#include "sim/scenario/problem.hpp"

namespace faultline {

struct ScenarioSource {
  std::string file, text;
};

/// Returns the scenario file and those that it extends, each followed by its base. A name is relative to the folder of
/// the file that has it. Returns a problem if a file is missing or is no JSON, or if files extend each other in a
/// circle.
std::variant<std::vector<ScenarioSource>, std::vector<Problem>> sources_of(const std::string& text,
                                                                           const std::string& file);

/// Returns one scenario without "extends". A single source stays as it is, byte for byte.
std::string merged(const std::vector<ScenarioSource>&);

/// Returns the problem with the file and the line that its value comes from.
Problem at_source(const std::vector<ScenarioSource>&, const Problem&);

}  // namespace faultline
