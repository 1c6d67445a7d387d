// Makes random runs as large as they must be to show bugs, and no larger, so that a campaign makes many of them.
#include <algorithm>

#include "check/judge.hpp"
#include "faults/generator.hpp"

namespace faultline {

/// Against liars all processes talk to all others, so the cost of a request grows with the square of their number. Most
/// runs get the fewest processes that tolerate a liar. The others show mistakes in the size of a quorum.
void Generator::use_few_processes(std::uint32_t enough) {
  if (below(3) > 0) s_.processes.count = std::min(s_.processes.count, std::max(enough, options_.fewest));
}

/// Delays are drawn from the slowest timer of the stack, and its quickest one may be 20 times as short. If every
/// message takes longer than that, links send each one several times, and leaders change until the run ends. So only
/// few runs have such a network. In the others, faults make timers expire.
void Generator::keep_delays_below_timers() {
  const Duration quickest = quickest_timer(*stack_);
  if (chaos_.late && quickest > Duration{} && below(16) > 0) longest_delay_ = std::min(longest_delay_, quickest / 2);
}

/// One process sends another one more messages than a window holds, at once or within a few round trips. Often their
/// link loses some of them, so that the window also shrinks.
void Generator::fill_windows(const PortInfo& port) {
  constexpr std::uint64_t fewest = 16, most = 128;
  if (s_.processes.count < 2) return;
  for (auto n = below(4) == 0 ? 0 : 1 + below(2); n > 0; --n) {
    const RequestInfo& request = port.request_infos[below(port.request_infos.size())];
    const std::vector<ProcessId> pair = shuffled_processes();
    Work burst;
    burst.request = name_of_request(request);
    burst.by = {pair[0]};
    if (!request.process_fields.empty()) burst.to = {pair[1]};
    burst.start = Time{part_of(active_ / 2)};
    burst.count = fewest + below(shortened_count(most));
    if (below(4) == 0) burst.every.shape = Constant{part_of(std::min(longest_delay_, active_) / 256) + Duration(1)};
    s_.workload.push_back(burst);
    LinkModel lossy;
    lossy.loss = up_to(20);
    const Fault losses{burst.start, part_of(unit_), LinkFault{burst.by, burst.to, lossy, half()}};
    if (chaos_.lost && is_allowed(losses, options_) && half()) s_.faults.push_back(losses);
  }
}

}  // namespace faultline
