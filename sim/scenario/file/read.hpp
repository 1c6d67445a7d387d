// read.hpp: a scenario file, read and checked.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/scenario/problem.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// So many problems of a file are reported, and one more that says that there are others.
inline constexpr std::size_t most_problems = 20;

/// Reads a scenario. Gives every problem that the file has, in the order of its lines, at most 20
/// and a last one that counts the rest. Never throws on bad input, whatever it is. Names of
/// algorithms, ports, parameters, requests, roles and properties are not checked here. run/load/load.cpp
/// does that, and reports with `locate`.
std::variant<Scenario, std::vector<Problem>> read_scenario(std::string_view text, std::string_view file_name);

/// The parts of a scenario that could be read, and all problems of the others.
struct PartlyRead {
  Scenario scenario;
  std::vector<Problem> problems;
};
/// Reads what can be read, for checks that go further than the format.
PartlyRead read_partly(std::string_view text, std::string_view file_name);

}  // namespace faultline
