// Maelstrom Broadcast: a program that spreads numbers to all processes (Kingsbury, Maelstrom, workload broadcast).
//
// Model: the program defines it. Guarantees: they depend on the program.
#include "nodes/sets.hpp"

namespace faultline {

struct BroadcastWords {
  static constexpr std::string_view name = "MaelstromBroadcast", add = "broadcast", element = "message",
                                    elements = "messages";
  static constexpr About about =
      about_node("Maelstrom Broadcast", "Runs a program for Maelstrom's workload broadcast at each process.");

  /// Maelstrom's usual topology: the processes are in a square, and each one has up to four neighbours.
  static std::string after_init(Context& ctx) {
    const auto count = static_cast<std::int64_t>(ctx.N());
    std::int64_t width = 1;
    while (width * width < count) ++width;
    std::string topology;
    for (std::int64_t p = 0; p < count; ++p) {
      std::string neighbours;
      const auto add = [&](std::int64_t other, bool is_neighbour) {
        if (is_neighbour && other >= 0 && other < count)
          neighbours += (neighbours.empty() ? "\"n" : ",\"n") + std::to_string(other) + "\"";
      };
      add(p - width, true);
      add(p - 1, p % width > 0);
      add(p + 1, (p + 1) % width > 0);
      add(p + width, true);
      topology += (topology.empty() ? "\"n" : ",\"n") + std::to_string(p) + "\":[" + neighbours + "]";
    }
    return "\"type\":\"topology\",\"topology\":{" + topology + "}";
  }
};

template const Algorithm& algorithm<MaelstromNode<SetWorkload<BroadcastWords>>>();

}  // namespace faultline
