// lasting.hpp: which faults disturb a run of machines until they are healed.
#pragma once
#include "sim/fault/fault.hpp"

namespace faultline {

/// A step of a clock, a flipped bit, a wiped disk, a lost call and the permanent move of a name are over at once.
/// Crashes and pauses are left out, because other faults may end them: the state of their processes tells whether they
/// last.
inline bool lasts_until_heal(const Fault& fault) {
  if (std::holds_alternative<CrashFault>(fault.what) || std::holds_alternative<PauseFault>(fault.what)) return false;
  if (const auto* clock = std::get_if<ClockFault>(&fault.what)) return clock->freeze || clock->drift_ppb.has_value();
  if (const auto* disk = std::get_if<DiskFault>(&fault.what))
    return disk->slow > 1 || disk->full || disk->errors > 0 || disk->forgets > Duration{};
  if (const auto* call = std::get_if<CallFault>(&fault.what)) return call->effect == CallFault::Effect::Delay;
  if (const auto* syscall = std::get_if<SyscallFault>(&fault.what)) return syscall->is_delay();
  if (const auto* dns = std::get_if<DnsFault>(&fault.what)) return !dns->moves() || fault.lasts || fault.until;
  return about(fault).lasts;
}

}  // namespace faultline
