// load.hpp: reads a scenario file, applies --set, and checks the names in it.
#pragma once
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "run/files/files.hpp"
#include "sim/process/deployment.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

struct Loaded {
  std::string file, text;  ///< the text after every --set
  Scenario scenario;
  Deployment deployment;
  std::vector<std::string> notes{};  ///< what the user must know about the effects of the settings
};

/// Returns the scenario, or all problems of the file: wrong values, and unknown names of algorithms, ports, parameters,
/// requests, roles and properties. "-" is the standard input.
std::variant<Loaded, std::vector<Problem>> load(const std::string& file, const std::vector<std::string>& sets = {});
/// The same for a text that has been read.
std::variant<Loaded, std::vector<Problem>> load_text(std::string text, const std::string& file,
                                                     const std::vector<std::string>& sets = {});

}  // namespace faultline
