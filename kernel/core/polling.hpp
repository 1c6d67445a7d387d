// polling.hpp: lets simulated time pass quickly while a thread polls and finds nothing, or only reads clocks.
//
// A syscall takes 1 us of simulated time and about 15 us of real time, so busy polling would make a run far slower than
// real time. Each fruitless round of a polling loop therefore takes a little longer than the one before.
#pragma once
#include <set>
#include <utility>

#include "kernel/basics.hpp"

namespace faultline::kernel {

class PollingBackoff {
 public:
  /// Returns how long the thread pauses after a syscall that did not block.
  Duration after_syscall(long number, const Arguments&, long result);
  Duration after_yield();
  /// The thread has read a clock without a syscall, so its next stop may end a round.
  void note_clock_read() { has_read_clock_ = true; }
  /// The next few syscalls on files are part of that read.
  void note_clock_file_read();
  /// The pause after a stop that is no sign of progress, such as rdtsc or getpid.
  Duration after_idle_stop();
  /// True after about 1,000 longer rounds. If the thread was working instead of waiting, it has lost noticeable time.
  bool has_reached_limit() const;

 private:
  Duration after_empty_poll(long number, int object);
  Duration end_round(Duration longest);
  Duration owe(Duration);

  std::set<std::pair<long, int>> polled_;  // syscall and descriptor or PID; a repetition begins the next round
  std::int64_t rounds_ = 0;
  std::int64_t clock_rounds_ = 0;  // since the last poll
  bool has_read_clock_ = false;
  int calls_of_clock_file_ = 0;  // that may still follow
  Duration owed_{};
};

}  // namespace faultline::kernel
