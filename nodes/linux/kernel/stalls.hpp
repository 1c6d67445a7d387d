// stalls.hpp: chooses where threads stand still for a while (MachineSetup::stalls_one_in).
//
// A countdown samples the calls and the looks at the clock. Each place in the code gets about as many stalls as each
// other one, so that a loop which polls does not get nearly all of them.
#pragma once
#include "nodes/linux/kernel/kernel.hpp"

namespace faultline::nodes::os {

class Stalls {
 public:
  struct Stall {
    Duration lasts;
    bool is_before_call;  ///< otherwise after it, unless the call waits
  };

  explicit Stalls(const Kernel&);

  /// How often the next turn may read the clock without a call.
  std::int64_t free_clock_reads() const;
  void count_clock_reads(std::int64_t);
  /// The thread is stopped at a new call.
  std::optional<Stall> draw_at_call(const Thread&);

 private:
  bool is_on() const;
  void wind_up();

  const Kernel& kernel_;
  Draws draws_;
  std::uint64_t mean_gap_;      ///< between two samples
  std::int64_t countdown_ = 1;  ///< the call or the look that brings it to 0 is the next sample
  std::uint64_t samples_ = 0;
  std::map<std::uint64_t, std::uint64_t> samples_by_place_;
};

}  // namespace faultline::nodes::os
