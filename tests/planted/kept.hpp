// kept.hpp: scenarios that show a planted bug. scenarios/NAME.json belongs to the bug NAME, and runs with
//
//     build/release/faultline-planted NAME run tests/planted/scenarios/NAME.json
#pragma once
#include <catch2/catch.hpp>
#include <filesystem>
#include <regex>

#include "sim/scenario/file/read.hpp"
#include "tests/planted/hunt.hpp"
#include "tests/support/folder.hpp"

namespace faultline::planted {

inline std::filesystem::path kept_file(const Bug& bug) {
  return std::filesystem::path("tests/planted/scenarios") / (std::string(bug.name) + ".json");
}
inline bool has_kept_scenario(const Bug& bug) { return std::filesystem::exists(kept_file(bug)); }

inline Scenario to_scenario(const std::string& text, const Bug& bug) {
  auto read = read_scenario(text, kept_file(bug).string());
  if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) FAIL(to_string(problems->front()));
  return std::get<Scenario>(std::move(read));
}

/// The bug must be known.
inline Scenario kept_scenario(const Bug& bug) { return to_scenario(testing::read(kept_file(bug)), bug); }

/// The same scenario with the right algorithm. Types of messages have the name of the copy, such as PlantedRaft.
inline Scenario kept_scenario_without(const Bug& bug) {
  const std::string right(bug.algorithm);
  const std::regex wrong(std::string(bug.name) + "|Planted" + right);
  return to_scenario(std::regex_replace(testing::read(kept_file(bug)), wrong, right), bug);
}

}  // namespace faultline::planted
