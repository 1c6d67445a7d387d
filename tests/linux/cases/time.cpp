// Clocks, sleeps and timers.
#include <poll.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/timex.h>
#include <sys/wait.h>

#include <cstdint>
#include <ctime>
#include <initializer_list>

#include "tests/linux/cases/case.hpp"

namespace {

long microseconds(int clock) {
  timespec time{};
  syscall(SYS_clock_gettime, clock, &time);
  return time.tv_sec * 1'000'000 + time.tv_nsec / 1000;
}

timespec in_microseconds(int clock, long count) {
  const long then = microseconds(clock) + count;
  return {then / 1'000'000, then % 1'000'000 * 1000};
}

long expirations(int timer) {
  std::uint64_t count = 0;
  return read(timer, &count, sizeof count) < 0 ? -1 : static_cast<long>(count);
}

sigset_t block(int signal) {
  sigset_t set;
  sigemptyset(&set), sigaddset(&set, signal);
  sigprocmask(SIG_BLOCK, &set, nullptr);
  return set;
}

}  // namespace

COMPARED(time_clocks) {
  timespec time{};
  for (const int clock : {0, 1, 2, 3, 4, 5, 6, 7, 10, 11, 12, 99, -1, -2, -6, ~5'000'000 * 8 + 2}) {
    SHOW(syscall(SYS_clock_gettime, clock, &time));
    SHOW(syscall(SYS_clock_getres, clock, nullptr) == 0 || clock == -1);
  }
  SHOW(syscall(SYS_clock_gettime, CLOCK_MONOTONIC, 8));
  SHOW(syscall(SYS_clock_getres, CLOCK_MONOTONIC, &time) + time.tv_nsec);
  const long before = microseconds(CLOCK_REALTIME);
  timeval day{};
  SHOW(syscall(SYS_gettimeofday, &day, nullptr));
  SHOW(day.tv_sec * 1'000'000 + day.tv_usec >= before);
  long seconds = 0;
  SHOW(syscall(SYS_time, &seconds) > day.tv_sec - 2 && seconds < day.tv_sec + 20);
  timex state{};
  SHOW(syscall(SYS_adjtimex, &state) >= 0 && state.time.tv_sec >= day.tv_sec);
  SHOW(syscall(SYS_clock_adjtime, CLOCK_MONOTONIC, &state));
}

COMPARED(time_vdso) {
  timespec now{};
  for (const int clock : {0, 1, 2, 3, 4, 5, 6, 7, 12, 32, 33, -1}) SHOW(clock_gettime(clock, &now));
  bool agrees = true;
  timeval before{}, day{}, after{};
  for (int reads = 0; reads < 120; ++reads) {  // each function is once the one that falls back to a syscall
    syscall(SYS_gettimeofday, &before, nullptr);
    for (int i = 0; i <= reads; ++i) clock_gettime(CLOCK_REALTIME, &now);
    gettimeofday(&day, nullptr);
    time_t stored = 0;
    const time_t seconds = time(&stored);
    syscall(SYS_gettimeofday, &after, nullptr);
    const timeval precise{now.tv_sec, now.tv_nsec / 1000};
    agrees = agrees && !timercmp(&precise, &before, <) && !timercmp(&day, &precise, <) && !timercmp(&after, &day, <);
    agrees = agrees && seconds == stored && seconds >= before.tv_sec - 1 && seconds <= after.tv_sec;
  }
  SHOW(agrees);
}

COMPARED(time_sleeps) {
  const long before = microseconds(CLOCK_MONOTONIC);
  timespec time{0, 2'000'000}, left{};
  SHOW(syscall(SYS_nanosleep, &time, nullptr));
  SHOW(microseconds(CLOCK_MONOTONIC) - before >= 2000);
  for (const int clock : {CLOCK_REALTIME, CLOCK_MONOTONIC, CLOCK_BOOTTIME}) {
    time = in_microseconds(clock, 1000);
    SHOW(clock_nanosleep(clock, TIMER_ABSTIME, &time, nullptr));
    SHOW(microseconds(clock) >= time.tv_sec * 1'000'000 + time.tv_nsec / 1000);
  }
  SHOW(syscall(SYS_clock_nanosleep, CLOCK_MONOTONIC_RAW, 0, &time, nullptr));
  SHOW(syscall(SYS_clock_nanosleep, CLOCK_THREAD_CPUTIME_ID, 0, &time, nullptr));
  time = {0, 1'000'000'000};
  SHOW(nanosleep(&time, nullptr));
  signal(SIGALRM, [](int) {});
  ualarm(2000, 2000);
  time = {100, 0};
  SHOW(nanosleep(&time, &left));
  SHOW(left.tv_sec > 80 && left.tv_sec <= 100);
  time = {INT64_MAX, 0};
  SHOW(nanosleep(&time, nullptr));
}

COMPARED(time_timerfd) {
  SHOW(timerfd_create(CLOCK_MONOTONIC_RAW, 0));
  SHOW(timerfd_create(CLOCK_MONOTONIC, 1));
  const int timer = timerfd_create(CLOCK_REALTIME, 0), quick = timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK);
  SHOW(expirations(quick));
  itimerspec setting{{}, {0, 1'000'000}}, old{};
  SHOW(timerfd_settime(1, 0, &setting, nullptr));
  SHOW(timerfd_settime(timer, 8, &setting, nullptr));
  SHOW(timerfd_settime(timer, 0, &setting, nullptr));
  SHOW(read(timer, &old, 4));
  SHOW(expirations(timer));
  SHOW(timerfd_gettime(timer, &old) + old.it_value.tv_nsec);
  setting = {{100, 0}, in_microseconds(CLOCK_REALTIME, -250'000'000)};
  SHOW(timerfd_settime(timer, TFD_TIMER_ABSTIME, &setting, nullptr));
  SHOW(expirations(timer));
  setting = {};
  SHOW(timerfd_settime(timer, 0, &setting, &old) + old.it_interval.tv_sec);
  SHOW(old.it_value.tv_sec > 30 && old.it_value.tv_sec < 50);

  const int epoll = epoll_create1(0);
  epoll_event event{EPOLLIN | EPOLLET, {}};
  epoll_ctl(epoll, EPOLL_CTL_ADD, quick, &event);
  setting = {{0, 500'000}, {0, 500'000}};
  for (int i = 0; i < 2; ++i) {
    timerfd_settime(quick, 0, &setting, nullptr);
    SHOW(epoll_wait(epoll, &event, 1, -1));
    SHOW(epoll_wait(epoll, &event, 1, 2));
  }
  SHOW(expirations(quick) >= 5);
  SHOW(epoll_wait(epoll, &event, 1, -1));
}

COMPARED(time_alarm) {
  SHOW(alarm(1000));
  if (fork() == 0) _exit(static_cast<int>(SHOW(alarm(0))));
  wait(nullptr);
  itimerval setting{{0, 1000}, {0, 1000}}, old{};
  SHOW(getitimer(ITIMER_REAL, &old) == 0 && old.it_value.tv_sec > 980);
  SHOW(alarm(0) > 980);
  SHOW(syscall(SYS_setitimer, 3, &setting, nullptr));
  const sigset_t set = block(SIGALRM);
  SHOW(setitimer(ITIMER_REAL, &setting, &old) + old.it_value.tv_sec);
  siginfo_t info;
  for (int i = 0; i < 2; ++i) SHOW(sigwaitinfo(&set, &info) * 1000 + info.si_code);
  SHOW(getitimer(ITIMER_REAL, &old) + old.it_interval.tv_usec);
  setting.it_value.tv_usec = 1'000'000;
  SHOW(setitimer(ITIMER_REAL, &setting, nullptr));
}

COMPARED(time_posix_timers) {
  const sigset_t set = block(SIGRTMIN);
  sigevent event{};
  event.sigev_notify = SIGEV_SIGNAL, event.sigev_signo = 99, event.sigev_value.sival_int = 7;
  timer_t timer;
  SHOW(timer_create(CLOCK_MONOTONIC, &event, &timer));
  event.sigev_signo = SIGRTMIN;
  SHOW(timer_create(CLOCK_MONOTONIC_RAW, &event, &timer));
  SHOW(timer_create(CLOCK_REALTIME, &event, &timer));
  itimerspec setting{{100, 0}, in_microseconds(CLOCK_REALTIME, -250'000'000)};
  SHOW(timer_settime(timer, TIMER_ABSTIME, &setting, nullptr));
  siginfo_t info;
  SHOW(sigwaitinfo(&set, &info));
  SHOW(info.si_code * 100 + info.si_value.sival_int);
  SHOW(info.si_overrun * 10 + timer_getoverrun(timer));
  SHOW(timer_gettime(timer, &setting) + setting.it_interval.tv_sec);
  setting = {{0, 1'000'000}, {0, 1'000'000}};
  timer_settime(timer, 0, &setting, nullptr);
  usleep(5000);
  SHOW(sigwaitinfo(&set, &info) > 0 && info.si_overrun >= 3 && timer_getoverrun(timer) >= 3);
  SHOW(timer_delete(timer));
  SHOW(timer_delete(timer));

  static int ends[2];
  pipe(ends);
  event.sigev_notify = SIGEV_THREAD;
  event.sigev_notify_function = [](sigval value) { write(ends[1], &value.sival_int, sizeof(int)); };
  event.sigev_notify_attributes = nullptr;
  SHOW(timer_create(CLOCK_MONOTONIC, &event, &timer));
  setting.it_interval = {};
  timer_settime(timer, 0, &setting, nullptr);
  int value = 0;
  SHOW(read(ends[0], &value, sizeof value) * 10 + value);
}

// Each child waits for 100 s in its own way, and prints how many seconds that took.
SIMULATED(time_steps) {
  const timespec then = in_microseconds(CLOCK_REALTIME, 100'000'000), duration{100, 0};
  const itimerspec absolute{{}, then}, relative{{}, duration};
  for (int way = 0; way < 6; ++way) {
    if (fork() != 0) continue;
    const long before = microseconds(CLOCK_MONOTONIC);
    const int timer = timerfd_create(CLOCK_REALTIME, 0);
    if (way == 0) clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &then, nullptr);
    if (way == 1) clock_nanosleep(CLOCK_REALTIME, 0, &duration, nullptr);
    if (way == 2) timerfd_settime(timer, TFD_TIMER_ABSTIME, &absolute, nullptr);
    if (way == 3) timerfd_settime(timer, 0, &relative, nullptr);
    if (way == 4) timerfd_settime(timer, TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET, &absolute, nullptr);
    const bool is_cancelled = way >= 2 && way <= 4 && expirations(timer) < 0 && errno == ECANCELED;
    if (way == 5) {
      const sigset_t set = block(SIGALRM);
      timer_t id;
      timer_create(CLOCK_REALTIME, nullptr, &id);
      timer_settime(id, TIMER_ABSTIME, &absolute, nullptr);
      sigwaitinfo(&set, nullptr);
    }
    const long seconds = (microseconds(CLOCK_MONOTONIC) - before + 500'000) / 1'000'000;
    sleep(200 - seconds + way);
    std::printf("%ld%s\n", seconds, is_cancelled ? " cancelled" : "");
    _exit(0);
  }
  while (wait(nullptr) > 0) continue;
}

SIMULATED(time_ends_with_timers) {
  ualarm(500'000, 500'000);
  timer_t timer;
  timer_create(CLOCK_MONOTONIC, nullptr, &timer);
  const itimerspec setting{{1, 0}, {1, 0}};
  SHOW(timer_settime(timer, 0, &setting, nullptr));
}
