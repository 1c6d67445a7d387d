// services.hpp: processes that only serve the others, such as the services of Maelstrom. Random scenarios have no
// faults at these processes, and shrinking keeps them.
#pragma once
#include "sim/process/deployment.hpp"

namespace faultline {

/// How many of the last processes neither take part in the main protocol nor are its remote clients. The remote
/// clients of programs come after the services, and count too.
inline std::uint32_t count_services(const Deployment& deployment, std::uint32_t processes) {
  if (deployment.is_uniform()) return 0;
  std::uint32_t count = 0;
  const bool has_programs = deployment.main()->root().algorithm->runs_program;
  const auto is_spared = [&](ProcessId p) {
    return has_programs ? !deployment.takes_part(p) : deployment.only_serves(p);
  };
  while (count < processes && is_spared(ProcessId{processes - 1 - count})) ++count;
  return count;
}

}  // namespace faultline
