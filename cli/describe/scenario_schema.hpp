// scenario_schema.hpp: the JSON Schema of scenario files, with which editors complete and explain them.
#pragma once
#include <string>

namespace faultline::cli {

/// The schema, as `faultline describe --schema` prints it. Its form is schema_of_keys(). The kinds of
/// fault and the names of algorithms, ports, parameters, requests, commands, messages and properties are those of this
/// program, so a program with protocols of its own has them too.
std::string scenario_schema();
/// The same without the rules for files that extend another one.
std::string complete_scenario_schema();

/// The part of the schema that describes the kinds of fault: a JSON array with one schema for each kind.
std::string fault_schemas();

}  // namespace faultline::cli
