// maelstrom_workload.hpp: how scenario files name a program for Maelstrom. {"maelstrom": "node.wasm", "workload":
// "broadcast"} means an algorithm of nodes/ with the program as its parameter.
#pragma once
#include <array>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace faultline {

struct MaelstromWorkload {
  std::string_view name, algorithm;
  /// Do programs usually need Maelstrom's services, such as `seq-kv`? One process more then runs them.
  bool has_services = false;
  std::array<std::string_view, 4> requests{};  ///< of its port, if there are several kinds
};
// nodes/workload_names.cpp defines these, because nodes/ has the algorithms.
extern const std::span<const MaelstromWorkload> all_maelstrom_workloads;
extern const std::string_view algorithm_of_services;  ///< the algorithm of the process that runs the services

/// Returns null if there is no such workload.
inline const MaelstromWorkload* find_workload(std::string_view name_or_algorithm) {
  for (const MaelstromWorkload& w : all_maelstrom_workloads)
    if (w.name == name_or_algorithm || w.algorithm == name_or_algorithm) return &w;
  return nullptr;
}
/// The parameter that has the program of that algorithm.
std::string program_parameter(std::string_view algorithm);

}  // namespace faultline
