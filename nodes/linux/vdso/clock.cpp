// clock.cpp: the vDSO that a program gets in place of the kernel's. It reads the simulated clock without a stop.
//
// Static programs and Go find it as well, because its address is in the auxiliary vector. It must have no relocations.
#include <sys/syscall.h>
#include <sys/time.h>

#include <ctime>

#include "nodes/linux/vdso/layout.hpp"

namespace {

using faultline::nodes::os::SharedLayout;

int read_clock(long clock, timespec* result) {
  constexpr std::int64_t second = 1'000'000'000;
  auto& shared = *reinterpret_cast<volatile SharedLayout*>(SharedLayout::address);  // NOLINT(performance-no-int-to-ptr)
  const bool is_wall = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE;
  const bool is_monotonic = clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_COARSE ||
                            clock == CLOCK_MONOTONIC_RAW || clock == CLOCK_BOOTTIME;
  const std::int64_t clock_reads = shared.clock_reads + 1;
  const std::int64_t time = (is_wall ? shared.wall : shared.monotonic) + clock_reads * SharedLayout::cost_of_clock_read;
  if (clock_reads > shared.free_clock_reads || !(is_wall || is_monotonic) || time < 0) {
    long number = SYS_clock_gettime;
    asm volatile("syscall" : "+a"(number) : "D"(clock), "S"(result) : "rcx", "r11", "memory");
    return static_cast<int>(number);
  }
  shared.clock_reads = clock_reads;
  *result = {time / second, time % second};
  return 0;
}

}  // namespace

// NOLINTBEGIN(bugprone-reserved-identifier): programs look for these names
extern "C" int __vdso_clock_gettime(clockid_t clock, timespec* result) { return read_clock(clock, result); }

extern "C" int __vdso_gettimeofday(timeval* result, struct timezone* zone) {
  timespec now{};
  read_clock(CLOCK_REALTIME, &now);
  if (result != nullptr) *result = {now.tv_sec, now.tv_nsec / 1000};
  if (zone != nullptr) *zone = {};
  return 0;
}

extern "C" time_t __vdso_time(time_t* result) {
  timespec now{};
  read_clock(CLOCK_REALTIME, &now);
  if (result != nullptr) *result = now.tv_sec;
  return now.tv_sec;
}
// NOLINTEND(bugprone-reserved-identifier)
