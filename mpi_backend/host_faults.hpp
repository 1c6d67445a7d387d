// host_faults.hpp: the faults of a plan that tools/cluster injects into real hosts, with iptables and signals.
#pragma once
#include <string>

#include "sim/engine/simulator.hpp"
#include "sim/fault/fault.hpp"

namespace faultline::mpi {

struct HostFaults {
  /// In order of time, such as "2000 0 cut leader 3": milliseconds, line of the plan, action, hosts. The actions are
  /// cut, heal, kill, pause and resume. A host is a number or "leader". Without hosts, `heal` ends every cut.
  std::vector<std::string> commands;
  std::vector<Fault> simulated;  ///< all other faults; the ranks simulate them
  std::string problem;           ///< why tools/cluster cannot carry out the plan; empty if it can
};

/// Random targets are resolved as if all processes were up.
HostFaults host_faults(const Scenario&, const Deployment&);

}  // namespace faultline::mpi
