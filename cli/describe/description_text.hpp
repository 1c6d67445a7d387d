// description_text.hpp: prints the JSON descriptions of `faultline describe` as text.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "run/console/console.hpp"

namespace faultline::cli::description_text {

/// The string under this key.
std::string word(const nlohmann::ordered_json& object, const char* key);
std::string joined(const nlohmann::ordered_json& words, const char* between = ", ");

void print_guarantees(const char* what, const nlohmann::ordered_json& properties, const Console&);
void print_algorithm(const nlohmann::ordered_json& about, const Console&);
void print_parameter(const nlohmann::ordered_json& about, const Console&);
void print_port(const nlohmann::ordered_json& about, const Console&);
void print_property(const nlohmann::ordered_json& about, const Console&);
void print_fault(const nlohmann::ordered_json& about, const Console&);
void print_key(const nlohmann::ordered_json& about, const Console&);
void print_scenario(const nlohmann::ordered_json& about, const Console&);
void print_value(const nlohmann::ordered_json& about, const Console&);
void print_concept(const nlohmann::ordered_json& about, const Console&);

}  // namespace faultline::cli::description_text
