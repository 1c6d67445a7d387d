// visible_paths.hpp: the host paths that a machine sees inside its private directories.
//
// A machine sees the host's file system, except for the directories that start empty, such as /tmp. A project may be
// stored in one of those, so whatever the scenario names is made visible there too.
#pragma once
#include <map>
#include <string>
#include <vector>

namespace faultline {

/// Returns the paths for MachineSetup::visible: the scenario's directory `here`, the directories in variables such as
/// PATH, the directory of each program, and each regular file that a command or a variable names.
///
/// A directory that an argument names stays hidden, and so do the neighbours of a named file, because they may be the
/// data of an earlier native run. A file directly in the working directory is always the machine's own.
/// Placeholders must already be filled in.
std::vector<std::string> visible_host_paths(const std::string& here,
                                            const std::vector<std::vector<std::string>>& commands,
                                            const std::map<std::string, std::string>& environment);

}  // namespace faultline
