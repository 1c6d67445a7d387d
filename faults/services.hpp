// services.hpp: processes that only serve the others, such as the services of Maelstrom. Random scenarios have no
// faults at these processes, and shrinking keeps them.
#pragma once
#include "sim/process/deployment.hpp"

namespace faultline {

/// How many of the last processes neither take part in the main protocol nor are its remote clients.
inline std::uint32_t count_services(const Deployment& deployment, std::uint32_t processes) {
  if (deployment.is_uniform()) return 0;
  std::uint32_t count = 0;
  while (count < processes && deployment.only_serves(ProcessId{processes - 1 - count})) ++count;
  return count;
}

}  // namespace faultline
