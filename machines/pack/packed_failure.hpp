// packed_failure.hpp: puts a scenario and the host files of its run into one archive.
//
// The archive contains scenario.json and a snapshot (sim/scenario/machines/host_view.hpp) in files/. The snapshot has
// each host entry that the run looked up or listed, but the content of only those files that it read.
#pragma once
#include <atomic>
#include <iosfwd>

#include "machines/pack/tar_archive.hpp"
#include "run/load/load.hpp"

namespace faultline {

inline constexpr std::string_view packed_scenario_name = "scenario.json";

/// What an archive discloses.
struct PackedContents {
  std::map<std::string, std::uint64_t> files{};   ///< the sizes of the files with content, by host path
  std::vector<std::string> names{};               ///< directories, links, and files without their content
  std::vector<std::string> withheld_variables{};  ///< the run needs them, but the archive lacks their values
  std::vector<std::string> withheld_files{};      ///< private files that the run read, but the archive lacks
  bool needs_withheld_files = false;              ///< false: the failure also happens without them
  HostFacts host{};
};

/// What the user has named for inclusion.
struct PackRequests {
  std::vector<std::string> variables{}, files{};
};

/// Runs the scenario, packs it, and checks that the unpacked copy reproduces the run.
/// Only then writes the archive to `out`. Throws std::runtime_error with a message for users.
PackedContents pack_failure(Loaded, const PackRequests&, const std::atomic<bool>& stop, std::ostream& out);

}  // namespace faultline
