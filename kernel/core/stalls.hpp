// stalls.hpp: chooses where threads stand still for a while (MachineSetup::stalls_one_in).
//
// A countdown samples the calls and the looks at the clock. Each place in the code gets about as many stalls as each
// other one, so that a loop which polls does not get nearly all of them.
#pragma once
#include "kernel/core/kernel.hpp"

namespace faultline::kernel {

/// A hash of the call and its callers, by the chain of frame pointers. Without one, the position on the `stack` tells
/// callers apart. It is of no use in Go, whose stacks move, but Go has frame pointers.
std::uint64_t place_of_call(const Tracee&, Address stack);

bool is_time_for_stalls(const Kernel&);
/// Requires is_time_for_stalls(). The stall ends by MachineSetup::stalls_to.
Duration draw_stall_length(const Kernel&, Draws&);

class Stalls {
 public:
  struct Stall {
    Duration lasts;
    bool is_before_call;  ///< otherwise after it, unless the call waits
  };

  explicit Stalls(Kernel&);

  /// How often the next turn may read the clock without a call.
  std::int64_t free_clock_reads();
  void count_clock_reads(std::int64_t);
  /// The thread is stopped at a new call.
  std::optional<Stall> draw_at_call(const Thread&);

 private:
  bool is_on() const;
  std::uint64_t mean_gap() const;  ///< between two samples
  void wind_up();
  /// Draws its first value on first use, because the setup may change until the stalls begin.
  std::int64_t& countdown();

  const Kernel& kernel_;
  Draws& draws_;
  std::int64_t countdown_ = 0;  ///< the call or the look that brings it to 0 is the next sample
  std::uint64_t samples_ = 0;
  std::map<std::uint64_t, std::uint64_t> samples_by_place_;
};

}  // namespace faultline::kernel
