// Maelstrom Broadcast: a program that spreads numbers to all processes (Kingsbury, Maelstrom, workload broadcast).
//
// Model: the program defines it. Guarantees: they depend on the program.
#include "nodes/sets.hpp"

namespace faultline {

struct BroadcastWords {
  static constexpr std::string_view name = "MaelstromBroadcast", add = "broadcast", element = "message",
                                    elements = "messages";
  static constexpr About about =
      about_node("Maelstrom Broadcast", "Runs a Maelstrom node for the broadcast workload on each process.");

  static Param<std::string> topology() {
    return {"grid", "The topology that is sent to the nodes: grid, line, total, tree, tree2, tree3 or tree4."};
  }
  static std::optional<std::string> problem_of(const std::string& shape) {
    for (const char* known : {"grid", "line", "total", "tree", "tree2", "tree3", "tree4"})
      if (shape == known) return {};
    return "there is no topology \"" + shape + "\"; `describe " + std::string(name) + "` lists them";
  }

  /// In the order of Maelstrom. The caller leaves out the numbers that are no other process.
  static std::vector<std::int64_t> neighbours_of(const std::string& shape, std::int64_t p, std::int64_t count) {
    constexpr std::int64_t none = -1;
    if (shape == "line") return {p - 1, p + 1};
    if (shape == "grid") {
      std::int64_t width = 1;
      while (width * width < count) ++width;
      return {p + width, p - width, (p + 1) % width > 0 ? p + 1 : none, p % width > 0 ? p - 1 : none};
    }
    std::vector<std::int64_t> all;
    if (shape == "total") {
      for (std::int64_t other = 0; other < count; ++other) all.push_back(other);
      return all;
    }
    const std::int64_t children = shape == "tree" ? 2 : shape.back() - '0';
    if (p > 0) all.push_back((p - 1) / children);
    for (std::int64_t child = 1; child <= children; ++child) all.push_back(p * children + child);
    return all;
  }
  static std::string after_init(const std::string& shape, std::int64_t count) {
    std::string all;
    for (std::int64_t p = 0; p < count; ++p) {
      std::string neighbours;
      for (std::int64_t other : neighbours_of(shape, p, count))
        if (other >= 0 && other < count && other != p)
          neighbours += (neighbours.empty() ? "\"n" : ",\"n") + std::to_string(other) + "\"";
      all += (all.empty() ? "\"n" : ",\"n") + std::to_string(p) + "\":[" + neighbours + "]";
    }
    return "\"type\":\"topology\",\"topology\":{" + all + "}";
  }
};

template const Algorithm& algorithm<MaelstromNode<SetWorkload<BroadcastWords>>>();

}  // namespace faultline
