// maelstrom_workload.hpp: how scenario files name a program for Maelstrom. {"maelstrom": "node.wasm", "workload":
// "broadcast"} means an algorithm of nodes/ with the program as its parameter.
#pragma once
#include <array>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace faultline {

struct Protocol;
struct Scenario;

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

// Up to 0dcec1d5, the clients of nodes sent narrower requests, and the files of those releases need them to reproduce.
// A parameter selects them. Each scenario that is written now states it, so a saved failure without it is old.

/// Adds what a scenario with a node may leave out: its workload, and the parameter if it is an old saved failure.
void complete_node_scenario(Scenario&, bool has_workload);
/// The protocol with that parameter, as it is written to a file.
Protocol with_stated_requests(Protocol);
/// The scenario of a trace or recording, with that parameter if the version `tool` that stored it needs it.
std::string migrate_stored_scenario(std::string text, std::string_view tool);

}  // namespace faultline
