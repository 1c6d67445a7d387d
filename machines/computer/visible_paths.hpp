// visible_paths.hpp: the host paths that a machine sees inside its private directories, and those that it searches.
//
// A machine sees the host's file system, except for the directories that start empty, such as /tmp. A project or a
// package may be stored in one of those, so whatever the scenario names is made visible there too.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "kernel/machine.hpp"
#include "sim/scenario/machine_group.hpp"

namespace faultline {

/// Fills in `search_path` and `visible` of a setup that already has its `here` and `snapshot`. Visible are `here`, the
/// directories in variables such as PYTHONPATH, each regular file that a command or a variable names, and the *package*
/// of each program and PATH entry, which for /tmp/pg/usr/bin/postgres is all of /tmp/pg.
///
/// A directory that an argument names stays hidden, and so do the neighbours of a named data file, because they may be
/// the data of an earlier native run. A file directly in the working directory is always the machine's own.
/// Placeholders must already be filled in.
void add_host_paths(kernel::MachineSetup&, const HostFacts&, const std::vector<std::vector<std::string>>& commands,
                    const std::map<std::string, std::string>& environment);

}  // namespace faultline
