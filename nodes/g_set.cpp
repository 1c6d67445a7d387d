// Maelstrom G-Set: a program that has a set which only grows (Kingsbury, Maelstrom, workload g-set).
//
// Model: the program defines it. Guarantees: they depend on the program.
#include "nodes/sets.hpp"

namespace faultline {

struct GSetWords {
  static constexpr std::string_view name = "MaelstromGSet", add = "add", element = "element", elements = "value";
  static constexpr About about =
      about_node("Maelstrom G-Set", "Runs a Maelstrom node for the g-set workload on each process.");
};

template const Algorithm& algorithm<MaelstromNode<SetWorkload<GSetWords>>>();

}  // namespace faultline
