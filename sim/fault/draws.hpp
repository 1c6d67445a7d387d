// draws.hpp: how random faults are drawn, for `faultline fuzz` and the conformance tests.
//
// A kind of fault that should be in random scenarios names the assumptions that it breaks and draws one such fault:
//
//   static constexpr std::array breaks{Breaks::Timing};
//   static SlowFault draw(FaultDraws& draws, Breaks) { return {draws.one_process(), draws.up_to(draws.unit() / 200)}; }
//
// Crashes are counted, because an algorithm tolerates only so many. So the generator of scenarios draws them itself.
#pragma once
#include <array>

#include "sim/fault/link_model.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

/// What a drawn fault breaks. A random scenario has it only if its protocol tolerates that.
enum class Breaks : std::uint8_t {
  Timing,   ///< steps and messages take longer than usual
  Clocks,   ///< clocks are wrong; likewise, but only if no process relies on clocks
  Links,    ///< messages are lost or repeated
  Clients,  ///< a client makes no requests
  Honesty,  ///< a process lies
};

/// Where the values of a random fault come from.
class FaultDraws {
 public:
  virtual ~FaultDraws() = default;
  virtual std::uint64_t below(std::uint64_t n) = 0;  ///< 0 to n - 1
  virtual std::uint32_t count_processes() const = 0;
  virtual std::vector<ProcessId> processes(std::uint64_t at_most) = 0;  ///< at least one
  virtual Target target(std::uint64_t at_most) = 0;                     ///< likewise, or the leader
  virtual Duration unit() const = 0;                                    ///< about the longest time-out of the protocol
  virtual Duration lateness() = 0;                                      ///< by how much steps or messages may be late
  virtual std::string message_type() = 0;  ///< of the protocol; may be empty, which means any
  virtual LinkModel lossy_link() = 0;      ///< loses some messages
  virtual void set_length(Duration) = 0;   ///< of the fault, instead of one that is drawn for it

  bool half() { return below(2) == 0; }
  Target one_process() { return std::vector{ProcessId{static_cast<std::uint32_t>(below(count_processes()))}}; }
  std::vector<ProcessId> processes() { return processes(count_processes()); }
  Target target() { return target(count_processes()); }
  /// Up to `most`, in thousandths of it, and not 0.
  Duration up_to(Duration most) { return most / 1000 * static_cast<std::int64_t>(1 + below(1000)); }
};

}  // namespace faultline
