// scenario_entry.hpp: what the list of `faultline serve` says about a file, whatever the file contains.
#pragma once
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "sim/scenario/problem.hpp"

namespace faultline::cli {

/// Long texts and lists are cut.
struct ScenarioEntry {
  std::optional<std::string> name{};
  std::string about{};                ///< or why the file is no scenario
  std::vector<std::string> broken{};  ///< the properties that it expects to be violated
  std::string port{};                 ///< that its protocol provides; empty if the file names no known algorithm
  std::string model{};                ///< the system model of that algorithm, such as "fail-stop"
};

/// `read` is the text of the file, or why there is none. Files that it extends are not read.
ScenarioEntry scenario_entry(const std::variant<std::string, Problem>& read);

}  // namespace faultline::cli
