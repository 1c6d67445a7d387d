// machine_options.hpp: the options of `run` that look into machines.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/command_line/options.hpp"
#include "run/load/load.hpp"

namespace faultline::cli {

struct StopOptions;

struct MachineOptions {
  std::string logs{}, files{}, cores{};  ///< folders to write; empty: none
  std::vector<std::string> calls{};      ///< the machines whose system calls are printed
  std::optional<Duration> stop_at{};
  bool attach = false;
  std::shared_ptr<StopOptions> stop{};  ///< if it is null, declare() lets --stop-at take only a time

  void declare(Options&);
  /// The first of these options that was given, such as "--logs", or "".
  std::string first_given() const;
  /// Throws Misuse if the options do not fit the scenario, or if a log would replace something else.
  void check(const Loaded&) const;
  std::string log_file_of(const std::string& machine) const { return logs + "/" + machine + ".log"; }
};

/// The names of the machines, or "n0", "n1", ... for the processes of a native program for Maelstrom. Empty if the
/// scenario has no real programs.
std::vector<std::string> names_of_computers(const Scenario&);

/// `run --stop-at`, and what to do there.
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

}  // namespace faultline::cli
