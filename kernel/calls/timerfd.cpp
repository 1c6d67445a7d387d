// timerfd.cpp: timers that a program reads through a descriptor.
#include <sys/timerfd.h>

#include <utility>

#include "kernel/calls/call.hpp"
#include "kernel/core/countdown.hpp"

namespace faultline::kernel {
namespace {

class TimerDescription final : public Description, public Alarm {
 public:
  TimerDescription(const Clocks& clocks, int clock) : clocks_(clocks), clock_(clock) {}

  unsigned events() const override { return expired_ > 0 || is_about_to_ring() || is_cancelled() ? POLLIN : 0; }
  Edges edges(unsigned /*wanted*/) const override {
    return {edges_.count + (is_about_to_ring() ? 1 : 0) + (is_cancelled() ? 1 : 0), expired_ > 0 ? edges_.latest : 0};
  }
  std::string name() const override { return "anon_inode:[timerfd]"; }

  // A timer that has expired wakes nobody again before it is read.
  std::optional<Time> due() const override {
    return expired_ == 0 && countdown_.next ? clocks_.time_of(*countdown_.next) : std::optional<Time>();
  }
  void ring() override {
    if (is_about_to_ring()) ++edges_;
    expired_ += countdown_.take(clocks_);
  }

  long read(std::string& out, std::size_t most) override {
    if (most < sizeof expired_) return -EINVAL;
    ring();
    const std::uint64_t count = std::exchange(expired_, 0);
    if (is_cancelled()) {
      watched_offset_ = clocks_.wall_offset;
      ++edges_;
      return -ECANCELED;
    }
    if (count == 0) return -EAGAIN;
    out = bytes_of(count);
    return sizeof count;
  }

  itimerspec setting() const { return countdown_.setting(clocks_); }

  void set(int how, const itimerspec& wanted) {
    const bool is_absolute = (how & TFD_TIMER_ABSTIME) != 0;
    countdown_ = Countdown::start(clocks_, clock_, is_absolute, wanted);
    expired_ = 0;
    edges_.count += 3;  // more than edges() has added
    watched_offset_.reset();
    if (is_absolute && (how & TFD_TIMER_CANCEL_ON_SET) && Clocks::is_wall(clock_))
      watched_offset_ = clocks_.wall_offset;
  }

 private:
  bool is_about_to_ring() const { return expired_ == 0 && countdown_.has_expired(clocks_); }
  bool is_cancelled() const { return watched_offset_ && *watched_offset_ != clocks_.wall_offset; }

  const Clocks& clocks_;
  int clock_;
  Countdown countdown_;
  std::uint64_t expired_ = 0;
  Edges edges_;
  std::optional<Duration> watched_offset_;  // of the wall clock, if its next step cancels the timer
};

long create_timer_description(Call& call) {
  const int clock = call.integer(0), flags = call.integer(1);
  if (flags & ~(TFD_CLOEXEC | TFD_NONBLOCK)) return -EINVAL;
  if (clock == CLOCK_REALTIME_ALARM || clock == CLOCK_BOOTTIME_ALARM) return -EPERM;
  if (clock != CLOCK_REALTIME && clock != CLOCK_MONOTONIC && clock != CLOCK_BOOTTIME) return -EINVAL;
  const auto timer = std::make_shared<TimerDescription>(call.kernel.clocks, clock);
  call.kernel.add_alarm(timer);
  return call.add_descriptor(timer, flags);
}

long set_timer_description(Call& call) {
  const auto wanted = call.tracee.get<itimerspec>(call.args[2]);
  if (call.integer(1) & ~(TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET)) return -EINVAL;
  const auto timer = call.description_as<TimerDescription>(call.integer(0), EINVAL);
  const itimerspec before = timer->setting();
  timer->set(call.integer(1), wanted);
  if (call.args[3]) call.tracee.put(call.args[3], before);
  return 0;
}

long get_timer_description(Call& call) {
  call.tracee.put(call.args[1], call.description_as<TimerDescription>(call.integer(0), EINVAL)->setting());
  return 0;
}

}  // namespace

Handlers timerfd_calls() {
  return {{SYS_timerfd_create, create_timer_description},
          {SYS_timerfd_settime, set_timer_description},
          {SYS_timerfd_gettime, get_timer_description}};
}

}  // namespace faultline::kernel
