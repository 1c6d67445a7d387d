// about.hpp: what each kind of fault says of itself, in its static member `about`.
#pragma once
#include <cstdint>
#include <string_view>

namespace faultline {

/// The processes among which a random target is drawn.
enum class Among : std::uint8_t { Up, Down, Paused };

struct FaultAbout {
  std::string_view name;              ///< in scenario files: {"fault": "crash"}
  std::string_view summary;           ///< what it does, in a sentence or two
  std::string_view counts;            ///< what its effects are, in reports: "processes crashed"
  bool lasts = false;                 ///< it may have a "for", the time after which its effect ends
  std::string_view afterwards{};      ///< explains "for" to users
  std::uint32_t least_processes = 1;  ///< that the scenario must have
  Among among = Among::Up;
  bool needs_machines = false;  ///< it applies only to Linux binaries
  bool needs_match = false;     ///< it selects messages or a branch, and begins with its first match
};

/// How tools/cluster carries out a fault at a process that runs for real: the command for each target when the fault
/// begins, such as "pause", and when it ends. A fault that needs a command that is empty cannot be carried out. A kind
/// without a static member `on_hosts` is simulated also there, except for one that cuts links.
struct HostCommands {
  std::string_view begin, end;
};

}  // namespace faultline
