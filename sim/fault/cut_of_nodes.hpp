// cut_of_nodes.hpp: the links that a fault cuts if programs for Maelstrom have remote clients. The nodes come first,
// then the process of the services, and then the clients. Client p uses node p modulo the number of nodes.
#pragma once
#include <algorithm>
#include <type_traits>

#include "sim/fault/cut_links.hpp"
#include "sim/fault/fault.hpp"

namespace faultline {

/// As in Maelstrom, a partition of any shape is between the nodes, and each client stays with its node. Only a `cut`
/// separates them. `services` is nobody if the scenario has none. The targets of the fault must be resolved.
template <class F> CutLinks cut_of_nodes(const F& fault, std::uint32_t processes, ProcessId services) {
  if (std::is_same_v<F, CutFault> || services == nobody || index(services) + 1 == processes)
    return fault.cut(processes);
  const std::uint32_t nodes = index(services);
  bool may_name_client = std::is_same_v<F, PartitionFault>;
  if constexpr (requires { fault.target; })
    may_name_client = std::ranges::any_of(resolved(fault.target), [&](ProcessId p) { return index(p) > nodes; });
  CutLinks links = fault.cut(may_name_client ? processes : nodes + 1);
  links.side.resize(processes);
  for (std::uint32_t p = 0; p < processes; ++p) {
    if (links.kind == CutLinks::Kind::Ring) links.side[p] = p > nodes ? p % nodes : p;
    else if (p > nodes) links.side[p] = links.kind == CutLinks::Kind::OneWay ? 0 : links.side[p % nodes];
  }
  return links;
}

}  // namespace faultline
