// syscall.hpp: one syscall of a machine goes wrong. The fault's trigger selects the syscall.
#pragma once
#include "sim/fault/about.hpp"
#include "sim/fault/fault_site.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

struct SyscallFault {
  std::string error{};
  bool is_short = false, kills = false;
  Target target{};  ///< the machine, which the engine takes from the trigger
  bool operator==(const SyscallFault&) const = default;

  static constexpr FaultAbout about{
      .name = "syscall",
      .summary =
          "A syscall fails, transfers only a part of its data, or is delayed. \"when\" selects it with the event "
          "\"syscall\".",
      .counts = "syscalls affected",
      .lasts = true,
      .afterwards = "The syscall is delayed for this time, and then runs normally.",
      .needs_machines = true};

  static void fields(auto&& field) {
    field("error", &SyscallFault::error, {.about = "The syscall fails with this error, such as \"EIO\"."});
    field("short", &SyscallFault::is_short,
          {.about = "The syscall transfers about half of its data. With \"error\", the next write to the file fails. "
                    "Default: false."});
    field("kill", &SyscallFault::kills,
          {.about = "The calling process gets SIGKILL instead, and the others go on. Default: false."});
  }

  void begin(FaultSite& site) const { site.disturb(true); }

  bool is_delay() const { return error.empty() && !is_short && !kills; }
  /// What happens to the syscall, such as "fails with EIO".
  std::string predicate() const {
    if (kills) return "never returns, because its process is killed";
    if (!is_short) return error.empty() ? "is delayed" : "fails with " + error;
    return "transfers only a part of its data" + (error.empty() ? "" : ", and the next write fails with " + error);
  }
  std::string sentence() const { return "the syscall " + predicate(); }
};

}  // namespace faultline
