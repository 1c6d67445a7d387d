// samples.hpp: the random numbers of which a search has not tried all values, and whether that matters.
//
// Of a number with more than eight values, a search first tries the smallest and the largest. That is enough only for
// the secret of a common coin, if the coin has shown every value of its domain. Its users see nothing else.
// An id (Context::random_id) needs a single value that is new. Of any other number with up to 1,000 values, a second
// search tries all (ExploreOptions::tries_more). What is still left out then is a CoverageGap.
//
// A handler may compare a time or a random time-out with any value, and no number of samples shows that it does not. So
// both are gaps, unless ExploreOptions::samples_times. Even then a time-out is a gap if two other timers of its process
// fire between its shortest and its longest value, because the two values then give only some orders of the timers.
#pragma once
#include <set>

#include "sim/core/types.hpp"
#include "sim/process/type.hpp"

namespace faultline {

struct SampledNumbers {
  static constexpr std::uint64_t few = 8, countable = 1'000;  ///< numbers of values

  /// After a step that has drawn the longest value of a time-out, the process is in `state`. The time-out could have
  /// ended at any time from `earliest` to `latest` after this step.
  struct TimeOut {
    std::uint32_t state;
    Duration earliest, latest;
    auto operator<=>(const TimeOut&) const = default;
  };

  /// Notes a request or an indication of any module.
  void see(const Type&, const void* event);
  /// The number of values of a random number whose other values may matter. 0: there is none.
  std::uint64_t uncovered() const;
  /// Can a second search try all values of one of them?
  bool has_countable() const;

  std::set<std::uint64_t> of_process;  ///< the numbers of values of those that are no time-outs and no ids
  std::set<std::uint64_t> common;      ///< the same, of common random numbers
  std::set<TimeOut> time_outs;
  bool has_ids = false;
  std::uint64_t coin_domain = 0;  ///< the largest one with which a process has released a coin
  std::set<std::uint64_t> coin_values;
  /// The search lets no time pass between two timers of a process. Time that passes may change their order.
  bool has_two_timers = false;   ///< a process has had two at once
  bool has_added_timer = false;  ///< a message or a request has set one while another one ran
};

}  // namespace faultline
