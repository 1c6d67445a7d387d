#include "kernel/core/stalls.hpp"

#include "kernel/vdso/layout.hpp"

namespace faultline::kernel {
namespace {

constexpr std::uint32_t samples_for_stall = 16;  // on average

}  // namespace

std::uint64_t place_of_call(const Tracee& tracee, Address stack) {
  constexpr int most_callers = 6;
  constexpr Address largest_frame = 1 << 16;
  struct Frame {
    Address outer, returns_to;
  };
  const user_regs_struct& registers = tracee.registers;
  std::uint64_t place = mix(mix(registers.rip) + registers.orig_rax);
  int callers = 0;
  try {
    for (Address at = registers.rbp; callers < most_callers; ++callers) {
      const auto frame = tracee.get<Frame>(at);
      if (frame.outer <= at || frame.outer - at > largest_frame) break;
      place = mix(place + frame.returns_to);
      at = frame.outer;
    }
  } catch (const Errno&) {
    if (callers == 0) return mix(place + stack);
  }
  return callers < 2 ? mix(place + stack) : place;
}

bool is_time_for_stalls(const Kernel& kernel) {
  const MachineSetup& setup = kernel.setup;
  const Time now = kernel.clocks.now;
  return setup.longest_stall > Duration{} && setup.stalls_from <= now && now < setup.stalls_to;
}

Duration draw_stall_length(const Kernel& kernel, Draws& draws) {
  const Duration drawn(1 + static_cast<std::int64_t>(draws.below(kernel.setup.longest_stall.count())));
  const Duration whole = std::chrono::floor<std::chrono::milliseconds>(drawn);
  return std::min(whole > Duration{} ? whole : drawn, kernel.setup.stalls_to - kernel.clocks.now);
}

Stalls::Stalls(Kernel& kernel) : kernel_(kernel), draws_(kernel.draws(stream("stalls"))) {}

std::uint64_t Stalls::mean_gap() const { return std::max(kernel_.setup.stalls_one_in / samples_for_stall, 1U); }

bool Stalls::is_on() const { return kernel_.setup.stalls_one_in > 0 && is_time_for_stalls(kernel_); }

void Stalls::wind_up() { countdown_ = static_cast<std::int64_t>(1 + draws_.below(2 * mean_gap() - 1)); }

std::int64_t& Stalls::countdown() {
  if (countdown_ == 0) wind_up();
  return countdown_;
}

std::int64_t Stalls::free_clock_reads() {
  return is_on() ? std::min(countdown() - 1, SharedLayout::clock_reads_in_turn) : SharedLayout::clock_reads_in_turn;
}

void Stalls::count_clock_reads(std::int64_t reads) {
  if (is_on()) countdown_ = std::max<std::int64_t>(countdown() - reads, 1);
}

std::optional<Stalls::Stall> Stalls::draw_at_call(const Thread& thread) {
  if (!is_on() || --countdown() > 0) return std::nullopt;
  wind_up();
  const MachineSetup& setup = kernel_.setup;
  const std::uint64_t here = ++samples_by_place_[place_of_call(thread.tracee, thread.tracee.registers.rsp)];
  const std::uint64_t usual = std::max<std::uint64_t>(++samples_ / samples_by_place_.size(), 1);
  // A place with the usual number of samples stalls at mean_gap() of stalls_one_in of them.
  if (draws_.below(here * setup.stalls_one_in) >= usual * mean_gap()) return std::nullopt;
  const Duration lasts = draw_stall_length(kernel_, draws_);
  return Stall{lasts, draws_.below(2) == 0};
}

}  // namespace faultline::kernel
