#include "run/console/time_limit.hpp"

#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <system_error>
#include <tuple>

#include "run/console/interrupt.hpp"
#include "run/console/usage.hpp"

namespace faultline {
namespace {

std::optional<std::chrono::steady_clock::time_point> end_of_time_limit;

/// SIGALRM belongs to the watchdog of a rank, and SIGRTMIN + 7 to that of a machine.
int signal_of_time_limit() { return SIGRTMIN + 8; }

void interrupt_command(int /*signal*/) { Interrupt::ask(); }

void interrupt_or_exit(int /*signal*/) {
  if (Interrupt::exists()) return Interrupt::ask();
  constexpr std::string_view message = "faultline: the command did not finish within the time of --for\n";
  std::ignore = ::write(STDERR_FILENO, message.data(), message.size());
  syscall(SYS_exit_group, open_question);  // _exit() would count as the crash of a handler
}

}  // namespace

TimeLimit::TimeLimit(std::optional<Duration> time, Otherwise otherwise) {
  if (!time || end_of_time_limit) return;
  sigevent event{};
  event.sigev_notify = SIGEV_SIGNAL;
  event.sigev_signo = signal_of_time_limit();
  if (timer_create(CLOCK_MONOTONIC, &event, &timer_.emplace()) != 0)
    throw std::system_error(errno, std::generic_category(), "cannot create a timer for --for");
  std::signal(signal_of_time_limit(), otherwise == Otherwise::Exit ? interrupt_or_exit : interrupt_command);
  end_of_time_limit = std::chrono::steady_clock::now() + *time;
  const auto seconds = std::chrono::floor<std::chrono::seconds>(*time);
  const itimerspec once{.it_interval = {}, .it_value = {seconds.count(), (*time - seconds).count()}};
  timer_settime(*timer_, 0, &once, nullptr);
}

TimeLimit::~TimeLimit() {
  if (!timer_) return;
  timer_delete(*timer_);
  end_of_time_limit.reset();
}

std::optional<std::chrono::milliseconds> TimeLimit::left() {
  if (!end_of_time_limit) return {};
  return std::chrono::floor<std::chrono::milliseconds>(*end_of_time_limit - std::chrono::steady_clock::now());
}

bool TimeLimit::has_expired() { return end_of_time_limit && std::chrono::steady_clock::now() >= *end_of_time_limit; }

}  // namespace faultline
