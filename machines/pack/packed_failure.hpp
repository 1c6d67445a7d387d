// packed_failure.hpp: puts a scenario and the host files of its run into one archive.
//
// The archive contains scenario.json and a snapshot (sim/scenario/host_view.hpp) in files/. The snapshot has each host
// entry that the run looked up or listed, but the content of only those files that it read.
#pragma once
#include <atomic>
#include <iosfwd>

#include "machines/pack/tar_archive.hpp"
#include "tools/run/load.hpp"

namespace faultline::tools {

inline constexpr std::string_view packed_scenario_name = "scenario.json";

/// What an archive discloses.
struct PackedContents {
  std::map<std::string, std::uint64_t> files{};   ///< the sizes of the files with content, by host path
  std::vector<std::string> names{};               ///< directories, links, and files without their content
  std::vector<std::string> withheld_variables{};  ///< the run needs them, but the archive lacks their values
  HostFacts host{};
};

/// Runs the scenario, packs it with the values of `variables`, and checks that the unpacked copy reproduces the run.
/// Only then writes the archive to `out`. Throws std::runtime_error with a message for users.
PackedContents pack_failure(Loaded, const std::vector<std::string>& variables, const std::atomic<bool>& stop,
                            std::ostream& out);

}  // namespace faultline::tools
