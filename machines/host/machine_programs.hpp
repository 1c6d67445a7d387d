// machine_programs.hpp: the programs of Linux that a scenario runs in simulated time.
#pragma once
#include <string>
#include <vector>

#include <optional>
#include "faults/snapshots/orphans.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Has it machines, or a native program for Maelstrom?
bool has_real_programs(const Scenario&);

/// The directory that the first machine sees at `here_on_machines`. Empty if the scenario has no real programs.
std::string project_directory_of(const Scenario&);

/// The files of the host that the commands of its machines name: each program, and each argument that is a file in the
/// folder of the scenario, such as a script. Also the originals of prepared files, but not of folders. Sorted.
std::vector<std::string> files_of_machine_programs(const Scenario&);

/// A worker that is ended in the middle of a run leaves the files of its machines. The destructor removes such files.
struct LeftoversOfMachines {
  LeftoversOfMachines() = default;
  LeftoversOfMachines(const LeftoversOfMachines&) = delete;
  ~LeftoversOfMachines();

 private:
  std::optional<snapshots::OrphanReaper> orphans_{std::in_place};
};

}  // namespace faultline
