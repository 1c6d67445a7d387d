#include "kernel/ptrace/timed_loop.hpp"

#include <algorithm>
#include <utility>

#include "kernel/core/signals.hpp"
#include "kernel/vdso/layout.hpp"

namespace faultline::kernel {
namespace {

constexpr std::uint32_t steps_in_part = 120;  // enough to return from the clock and compute a count
constexpr int most_parts_of_search = 40;      // enough for the loops of .NET, also without optimization
constexpr int most_futile_searches = 4;       // of a thread; each takes a part
constexpr int most_futile_samplings = 16;     // of a thread; each takes three stops

// A count of pauses may grow twentyfold with each read, so these searches come early in a turn.
constexpr std::array<std::int32_t, 2> reads_before_pause_search{3, 7};
constexpr std::uint32_t pauses_in_timed_loop = 256;  // the locks of Go and glibc give up after at most 120

// Other loops are common after a clock read, so their count itself must be seen to grow. Each try takes two reads.
constexpr std::array<std::int32_t, 3> reads_before_count_samples{22, 24, 26};
constexpr std::uint64_t smallest_growing_count = 256;  // a count that doubles has long passed it by then
constexpr std::size_t sampled_stack_bytes = 1024;      // the frames between the loop and the vDSO

/// Where a caller of the vDSO keeps its local variables: the callee-saved registers and the top of the stack.
std::vector<std::uint32_t> sample_variables(const Tracee& tracee) {
  const user_regs_struct& r = tracee.registers;
  std::vector<std::uint32_t> values;
  for (const std::uint64_t saved : {r.rbx, r.rbp, r.r12, r.r13, r.r14, r.r15})
    values.push_back(static_cast<std::uint32_t>(saved));
  try {
    const auto stack = tracee.get<std::array<std::uint32_t, sampled_stack_bytes / sizeof(std::uint32_t)>>(r.rsp);
    values.insert(values.end(), stack.begin(), stack.end());
  } catch (const Errno&) {
    return values;  // the stack is smaller
  }
  return values;
}

bool grows_geometrically(std::uint64_t first, std::uint64_t second, std::uint64_t third) {
  return first >= smallest_growing_count && second >= 2 * first && second * second == first * third;
}

/// Once `end` is set, the turn is over.
struct TimedLoopSearch {
  Thread& thread;
  SharedLayout& layout;
  const std::function<Spin()>& run;
  std::optional<Spin> end{};

  /// Runs the thread to the beginning of its next clock read after so many. Returns whether single steps can follow.
  bool run_to_read(std::int32_t reads) {
    Tracee& tracee = thread.tracee;
    const std::int32_t free_reads = layout.free_clock_reads;
    if (end || reads >= free_reads) return false;
    layout.reads_before_stop = reads;
    const Spin next = run();
    layout.reads_before_stop = free_reads;
    const bool is_call = next.stop && next.stop->kind == Stop::Kind::Call;
    if (!is_call || !is_in_vdso_code(tracee) || layout.clock_reads < reads) {
      end = next;
      return false;
    }
    tracee.registers.rip -= SharedLayout::size_of_clock_read;
    thread.signals->known_mask.reset();
    return can_probe(thread);
  }

  Probe step(std::uint32_t steps) {
    Probe probe{.wanted_steps = steps};
    end = run_probe(thread.tracee, probe, run);
    return probe;
  }

  bool finds_pauses() {
    std::uint32_t pauses = 0;  // since the last clock read
    for (int part = 0; part < most_parts_of_search && pauses < pauses_in_timed_loop; ++part) {
      const std::int64_t reads = layout.clock_reads;
      const Probe probe = step(steps_in_part);
      if (end || probe.pauses == 0) return false;
      pauses = layout.clock_reads == reads ? pauses + probe.pauses : 0;
    }
    return pauses >= pauses_in_timed_loop;
  }

  bool finds_growing_count() {
    std::vector<std::vector<std::uint32_t>> samples;
    for (const std::int32_t reads : reads_before_count_samples) {
      if (!run_to_read(reads)) return false;
      samples.push_back(sample_variables(thread.tracee));
    }
    for (std::size_t i = 0; i < std::min({samples[0].size(), samples[1].size(), samples[2].size()}); ++i)
      if (grows_geometrically(samples[0][i], samples[1][i], samples[2][i])) return true;
    ++thread.tracee.count_searches.futile;
    return false;
  }

  bool times_pauses() {
    LoopSearches& searches = thread.tracee.pause_searches;
    for (const std::int32_t reads : reads_before_pause_search) {
      if ((searches.found == 0 && searches.futile >= most_futile_searches) || !run_to_read(reads)) return false;
      if (searches.note(finds_pauses())) return true;
    }
    return false;
  }

  /// Returns false if the turn ends before the thread has left the vDSO.
  bool finish_read() {
    step(1);
    return !end;
  }

  bool times_counting() {
    LoopSearches& searches = thread.tracee.count_searches;
    return searches.futile < most_futile_samplings && finds_growing_count() && searches.note(finish_read());
  }

  /// The read that showed a count may have ended a measurement. Then the next one begins one, so it also takes time.
  bool times_counting_again() {
    LoopSearches& searches = thread.tracee.count_searches;
    return std::exchange(searches.found, 0) > 0 && run_to_read(0) && finish_read();
  }
};

}  // namespace

Spin run_with_loop_searches(Thread& thread, SharedLayout& layout, const std::function<Spin()>& run) {
  // A loop that waits on the clock must not use up the searches, and a spinning thread is single-stepped anyway.
  if (is_in_vdso_code(thread.tracee) || thread.tracee.is_spinning) return run();
  TimedLoopSearch search{thread, layout, run};
  if (search.times_counting_again() || search.times_pauses() || search.times_counting()) return {.is_cycle = true};
  return search.end ? *search.end : run();
}

}  // namespace faultline::kernel
