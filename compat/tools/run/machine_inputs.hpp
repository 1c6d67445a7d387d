#pragma once
#include "tools/load/machine_inputs.hpp"

namespace faultline::tools {

inline Problem refusal_of_machines(const Loaded& loaded, const std::string& why) {
  const std::string what = loaded.scenario.machines.empty() ? "native programs, " : "machines, ";
  return {loaded.file, 0, 0, {}, "it has " + what + why};
}

}  // namespace faultline::tools
