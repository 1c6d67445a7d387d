#include "kernel/ptrace/supervisor.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <stdexcept>
#include <string>

namespace faultline::kernel {
namespace {

int watchdog_signal() { return SIGRTMIN + 7; }

/// Returns whether the signal was blocked before.
bool mask_watchdog(int how) {
  sigset_t one, before;
  sigemptyset(&one);
  sigaddset(&one, watchdog_signal());
  pthread_sigmask(how, &one, &before);
  return sigismember(&before, watchdog_signal()) == 1;
}

}  // namespace

std::shared_ptr<Supervisor> Supervisor::of_this_thread() {
  thread_local std::weak_ptr<Supervisor> current;
  std::shared_ptr<Supervisor> found = current.lock();
  if (found && found->process_ == getpid()) return found;
  // A forked worker has no timer, and has inherited the one CPU of its parent.
  cpu_set_t allowed;
  CPU_ZERO(&allowed);
  if (found) allowed = found->allowed_;
  else sched_getaffinity(0, sizeof allowed, &allowed);
  found = std::make_shared<Supervisor>(allowed);
  current = found;
  return found;
}

Supervisor::Supervisor(const cpu_set_t& allowed) : process_(getpid()), allowed_(allowed) {
  struct sigaction action{};
  action.sa_handler = [](int) {};
  sigaction(watchdog_signal(), &action, nullptr);
  sigaction(SIGXFSZ, &action, nullptr);  // so that a write beyond `ulimit -f` fails with an error
  sigevent event{};
  event.sigev_notify = SIGEV_THREAD_ID;
  event.sigev_signo = watchdog_signal();
  event._sigev_un._tid = gettid();
  if (timer_create(CLOCK_MONOTONIC, &event, &timer_) != 0)
    throw std::runtime_error(std::string("cannot make a timer for machines: ") + std::strerror(errno));
  was_blocked_ = mask_watchdog(SIG_BLOCK);
  const itimerspec every{{0, 5'000'000}, {0, 5'000'000}};
  timer_settime(timer_, 0, &every, nullptr);
  take_cpu();
}

// The supervisors of all processes lock bytes of /dev/null, one for each place on a CPU. So each finds a CPU with the
// fewest others, and the kernel frees the place of one that was killed. Without a place, the thread keeps all CPUs.
void Supervisor::take_cpu() {
  constexpr off_t first_byte = 0x4661'756c'0000'0000;
  constexpr int places_on_cpu = 64;
  cpu_lock_ = open("/dev/null", O_WRONLY | O_CLOEXEC);
  const int current = std::max(sched_getcpu(), 0);
  for (int place = 0; place < places_on_cpu; ++place)
    for (int distance = 0; distance < CPU_SETSIZE; ++distance) {
      const int cpu = (current + distance) % CPU_SETSIZE;
      if (!CPU_ISSET(cpu, &allowed_)) continue;
      struct flock byte{};
      byte.l_type = F_WRLCK;
      byte.l_start = first_byte + place * CPU_SETSIZE + cpu;
      byte.l_len = 1;
      if (fcntl(cpu_lock_, F_OFD_SETLK, &byte) != 0) continue;
      cpu_set_t one;
      CPU_ZERO(&one);
      CPU_SET(cpu, &one);
      sched_setaffinity(0, sizeof one, &one);
      return;
    }
}

void Supervisor::release_cpu() const {
  struct flock all{};  // close() is not enough, because a forked worker may have the descriptor too
  all.l_type = F_UNLCK;
  fcntl(cpu_lock_, F_OFD_SETLK, &all);
}

Supervisor::~Supervisor() {
  if (process_ == getpid()) {
    timer_delete(timer_);
    mask_watchdog(was_blocked_ ? SIG_BLOCK : SIG_UNBLOCK);
    sched_setaffinity(0, sizeof allowed_, &allowed_);
    release_cpu();
  }
  close(cpu_lock_);
}

void Supervisor::begin_work() {
  if (depth_++ == 0) mask_watchdog(SIG_UNBLOCK);
}

void Supervisor::end_work() {
  if (--depth_ == 0) mask_watchdog(SIG_BLOCK);
}

}  // namespace faultline::kernel
