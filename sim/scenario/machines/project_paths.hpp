// project_paths.hpp: makes a run independent of the project's location.
//
// Even the length of a path changes a run, so machines see the scenario's directory at a fixed path. Each "_" in that
// path is one of the directory's real ancestors, so that "../lib" and $ORIGIN/../lib still lead to the right files.
#pragma once
#include <string>
#include <string_view>

#include "sim/scenario/machines/host_view.hpp"

namespace faultline {

struct HostFacts;

inline constexpr std::string_view here_on_machines = "/_/_/_/_/_/here";

bool is_at_or_below(std::string_view path, std::string_view directory);

/// Whether a path that is relative to {here} climbs above the ancestors in `here_on_machines`.
bool leaves_fixed_ancestors(std::string_view relative);

/// Converts a machine's path to the host's. `here` is the scenario's directory on the host.
std::string host_path_of(const std::string& path, const std::string& here);

/// Converts a host path to a fixed one if it is in the project: in `here`, or in the Git work tree around it.
std::string machine_path_of(const std::string& path, const std::string& here, const HostView&);

/// Returns the snapshot of a packed failure, or else the host itself.
HostView host_view_of(const HostFacts&);

/// Updates the saved paths of a project that has moved from HostFacts::directory to `to`.
void follow_moved_project(HostFacts&, const std::string& to);

}  // namespace faultline
