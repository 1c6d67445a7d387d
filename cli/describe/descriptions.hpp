// descriptions.hpp: describes the algorithms, ports, properties, faults and scenarios that this binary knows.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "run/console/console.hpp"
#include "sim/process/algorithm_info.hpp"

namespace faultline::cli {

// Each function returns a JSON object. `describe --json` prints it, and `describe` makes a page of it.

nlohmann::ordered_json describe_algorithm(const Algorithm&);
/// `name` has the form "Raft.heartbeat". Returns nothing if there is no such parameter.
std::optional<nlohmann::ordered_json> describe_parameter(const std::string& name);
nlohmann::ordered_json describe_port(const PortInfo&);
/// `name` is the name of a property ("AGREE") or its label ("RB4"). Returns nothing if no port has it.
std::optional<nlohmann::ordered_json> describe_property(const std::string& name);
/// Explains a key of scenario files, at each place where it may be. "scenario" means the whole file.
std::optional<nlohmann::ordered_json> describe_key(const std::string& key);
std::vector<std::string> key_names();  ///< of scenario files
/// Returns nothing if the scenario schema has no such kind of fault.
std::optional<nlohmann::ordered_json> describe_fault(const std::string& kind);

std::vector<std::string> algorithm_names();
std::vector<std::string> parameter_names();
/// The algorithm called `name`. Reports an unknown name and returns null.
const Algorithm* find_algorithm(const std::string& name, const Console&);
/// For an unknown algorithm: "; did you mean X?", or that `name` is a port. Ends a sentence.
std::string algorithm_like(const std::string& name);
std::vector<std::string> property_names();
std::vector<std::string> fault_kinds();

struct KnownScenario {
  std::string file, name, about, protocol;
  std::vector<std::string> algorithms;  ///< in its stack
};
/// The valid scenarios in ./scenarios, or else those that were installed or cloned with this binary, by file
/// name. `faultline check` reports the problems of the others.
std::vector<KnownScenario> known_scenarios();

/// A sentence for each assumption.
std::vector<std::string> in_words(Needs);

}  // namespace faultline::cli
