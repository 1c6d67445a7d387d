// stop_options.hpp: `run --stop-at`, and what to do there.
#pragma once
#include "tools/run/machine_options.hpp"

namespace faultline::tools {

struct StopOptions {
  std::string when{};                     ///< as typed
  std::optional<std::uint64_t> record{};  ///< the position in the trace before which actors stop
  bool gdb = false;
  std::string exec{}, shell{};  ///< "MACHINE:COMMAND", and a machine

  bool has_shell() const { return !exec.empty() || !shell.empty(); }
  /// The machine of --exec or --shell, or "".
  std::string machine_with_shell() const { return shell + exec.substr(0, exec.find(':')); }
  std::string shell_option() const { return exec.empty() ? "--shell" : "--exec"; }
};

/// Call this after the options were read. It resets `stop` without --stop-at, and sets `stop_at` if that is a time.
/// Throws Misuse.
void read_stop(MachineOptions&);

}  // namespace faultline::tools
