// item.hpp: the values that workloads broadcast, propose or write. No two items of a run are equal.
#pragma once
#include "sim/process/type.hpp"

namespace faultline {

struct Item {
  ProcessId origin{};        ///< the process whose client made the item
  std::uint64_t number = 0;  ///< counts the items of this client, from 1
  std::string text;          ///< the text of the scenario, with dots up to the size that the scenario wants

  auto operator<=>(const Item&) const = default;
};

/// A value that a scenario spells out, such as `"fields": {"value": "attack"}`. Several requests may have the same one.
struct Literal {
  std::string text;
};

}  // namespace faultline
