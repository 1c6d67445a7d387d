// fault_site.hpp: what a fault can do to a process.
//
// A fault acts in two ways. At the moment at which it begins or ends, it may do something to the process once: crash
// it, set its clock, damage its disk. And as long as it is in force, it changes the condition of the process. Several
// faults may be in force at one process at the same time; the condition combines them.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/types.hpp"
#include "sim/fault/link_model.hpp"

namespace faultline {

/// The line of the plan that is behind an effect, so that its effects can be counted.
using FaultLine = std::optional<std::size_t>;

/// The machines to which each host name resolves. The lookup of a name without machines fails.
using HostNames = std::map<std::string, std::vector<ProcessId>>;

/// The condition of a process, as all faults in force there make it. Each kind of fault adds its part in
/// `change(condition, line)`, in the order in which the faults began.
struct ProcessCondition {
  FaultLine paused_by, away_by;  ///< the process is paused; its client is away
  Duration step{};               ///< time that each event takes, if above 0
  FaultLine slowed_by;
  std::optional<std::int64_t> drift_ppb;  ///< of the clock, in parts per billion
  FaultLine clock_changed_by, frozen_by;  ///< the clock is wrong; it stands still
  std::uint32_t disk_slow = 1;            ///< times as long as usual
  bool disk_full = false;
  Probability disk_errors = 0;  ///< that a store fails
  FaultLine disk_changed_by;
  Duration disk_forgets{};  ///< a crash loses a store that is younger than this
  FaultLine disk_forgets_by;
  HostNames host_names{};                                       ///< that resolve differently than usual
  std::map<std::string, std::size_t, std::less<>> buggified{};  ///< the line of the fault, by branch
  bool refuses_connections = false;
  bool operator==(const ProcessCondition&) const = default;
};

/// One process that a fault hits, at the moment at which the fault begins or ends.
class FaultSite {
 public:
  virtual ~FaultSite() = default;
  virtual bool is_up() const = 0;
  virtual void crash() = 0;                         ///< does nothing if the process is down
  virtual void restart() = 0;                       ///< does nothing if the process is up
  virtual void set_clock_forward(Duration by) = 0;  ///< negative: back
  virtual void flip_disk_bits(std::uint32_t count) = 0;
  virtual void wipe_disk() = 0;
  virtual void corrupt_state() = 0;
  virtual void fire_timer(const std::string& type) = 0;
  virtual void disturb(bool begins) = 0;  ///< passes the fault to the process's equipment
  virtual void count_effect() = 0;
};

}  // namespace faultline
