// Handlers, masks, faults, and the ways to wait for a signal.
#include <poll.h>
#include <pthread.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>

#include <csetjmp>
#include <csignal>
#include <cstdlib>
#include <initializer_list>

#include "tests/linux/cases/case.hpp"

namespace {

sigset_t signal_set(std::initializer_list<int> signals) {
  sigset_t set;
  sigemptyset(&set);
  for (const int signal : signals) sigaddset(&set, signal);
  return set;
}

void change_mask(int how, std::initializer_list<int> signals) {
  const sigset_t set = signal_set(signals);
  sigprocmask(how, &set, nullptr);
}

unsigned long current_mask() {
  unsigned long mask = 0;
  syscall(SYS_rt_sigprocmask, SIG_BLOCK, nullptr, &mask, sizeof mask);
  return mask;
}

void print_signal(int signal, siginfo_t* info, void*) {
  std::printf("signal %d, code %d, own %d, value %d, mask %lx\n", signal, info->si_code, info->si_pid == getpid(),
              info->si_value.sival_int, current_mask());
}

void handle_signal(int signal, void (*handler)(int, siginfo_t*, void*) = print_signal, unsigned flags = 0) {
  struct sigaction action{};
  action.sa_sigaction = handler;
  action.sa_flags = static_cast<int>(flags | SA_SIGINFO);
  sigaction(signal, &action, nullptr);
}

int status_after(void (*work)()) {
  if (fork() == 0) {
    const rlimit no_core{};
    setrlimit(RLIMIT_CORE, &no_core);
    work();
    _exit(0);
  }
  int status = 0;
  wait(&status);
  return status & ~WCOREFLAG;
}

void touch_bad_address() {
  static volatile int* volatile const bad = reinterpret_cast<int*>(16);
  *bad = 1;
}

}  // namespace

COMPARED(signal_handlers) {
  handle_signal(SIGUSR1);
  SHOW(kill(getpid(), SIGUSR1));
  SHOW(raise(SIGUSR1));
  SHOW(syscall(SYS_tkill, gettid(), SIGUSR1));
  SHOW(sigqueue(getpid(), SIGUSR1, {7}));
  SHOW(pthread_sigqueue(pthread_self(), SIGUSR1, {8}));
  SHOW(kill(getpid(), 65));
  SHOW(syscall(SYS_tgkill, getpid(), 0, SIGUSR1));
  SHOW(std::signal(SIGKILL, SIG_IGN) == SIG_ERR);
  SHOW(syscall(SYS_rt_sigaction, SIGUSR1, 8, 0, 8));
  SHOW(syscall(SYS_rt_sigprocmask, SIG_BLOCK, 0, 0, 4));
  handle_signal(SIGURG, print_signal, SA_RESETHAND | SA_NODEFER);
  SHOW(raise(SIGURG));
  SHOW(raise(SIGURG));

  static int rounds = 0;
  handle_signal(SIGUSR2, [](int, siginfo_t*, void*) {
    if (++rounds < 3) raise(SIGUSR2);  // it arrives as soon as this handler returns
  });
  raise(SIGUSR2);
  SHOW(rounds);
}

COMPARED(signal_masks) {
  for (const int signal : {SIGUSR1, SIGUSR2, SIGRTMIN}) handle_signal(signal);
  change_mask(SIG_BLOCK, {SIGUSR1, SIGUSR2, SIGRTMIN, SIGKILL});
  for (int value = 1; value <= 2; ++value)
    for (const int signal : {SIGRTMIN, SIGUSR2, SIGUSR1}) sigqueue(getpid(), signal, {value});
  std::signal(SIGUSR2, SIG_IGN);
  unsigned long pending = 0;
  SHOW(syscall(SYS_rt_sigpending, &pending, sizeof pending));
  SHOW(pending);
  change_mask(SIG_SETMASK, {});

  change_mask(SIG_BLOCK, {SIGUSR1});
  const sigset_t other = signal_set({SIGHUP});
  raise(SIGUSR1);
  SHOW(sigsuspend(&other));
  SHOW(current_mask());
  raise(SIGUSR1);
  SHOW(ppoll(nullptr, 0, nullptr, &other));
  SHOW(current_mask());
}

COMPARED(signal_waits) {
  const sigset_t set = signal_set({SIGUSR1, SIGCHLD});
  sigprocmask(SIG_BLOCK, &set, nullptr);
  const timespec brief{0, 1000};
  siginfo_t info{};
  SHOW(sigtimedwait(&set, &info, &brief));
  if (fork() == 0) _exit(3);
  SHOW(sigwaitinfo(&set, &info));
  std::printf("%d %d %d\n", info.si_code, info.si_status, info.si_pid == wait(nullptr));

  const int reader = signalfd(-1, &set, SFD_NONBLOCK);
  signalfd_siginfo entries[2];
  SHOW(read(reader, entries, sizeof entries));
  SHOW(read(reader, entries, 8));
  SHOW(syscall(SYS_signalfd, reader, &set, 8) == reader);
  SHOW(signalfd(1, &set, 0));
  if (fork() == 0) _exit(4);
  pollfd ready{reader, POLLIN, 0};
  SHOW(poll(&ready, 1, -1));
  sigqueue(getpid(), SIGUSR1, {9});
  SHOW(read(reader, entries, sizeof entries));
  for (const auto& entry : entries)
    std::printf("%u %d %d %d\n", entry.ssi_signo, entry.ssi_code, entry.ssi_int, entry.ssi_status);
}

COMPARED(signal_interrupts) {
  static int ends[2];
  static volatile int rings = 0;
  SHOW(pipe(ends));
  const itimerval often{{0, 1000}, {0, 1000}}, never{};
  char byte = 0;
  handle_signal(SIGALRM, [](int, siginfo_t*, void*) {});
  setitimer(ITIMER_REAL, &often, nullptr);
  const int paused = pause(), why = errno;
  const bool is_interrupted = read(ends[0], &byte, 1) == -1 && errno == EINTR;
  const auto write_late = [](int, siginfo_t*, void*) {
    rings = rings + 1;
    if (rings == 3 && write(ends[1], "x", 1) != 1) std::abort();
  };
  handle_signal(SIGALRM, write_late, SA_RESTART);
  const long repeated = read(ends[0], &byte, 1);
  setitimer(ITIMER_REAL, &never, nullptr);
  std::printf("%d %d %d %ld\n", paused, why, is_interrupted, repeated);
}

COMPARED(signal_threads) {
  static volatile int receiver = 0;
  handle_signal(SIGUSR1, [](int, siginfo_t*, void*) { receiver = gettid(); });
  change_mask(SIG_BLOCK, {SIGUSR1});
  const auto receive = [](void*) -> void* {
    const sigset_t none = signal_set({});
    SHOW(sigsuspend(&none));
    SHOW(receiver == gettid());
    return nullptr;
  };
  pthread_t thread;
  pthread_create(&thread, nullptr, receive, nullptr);
  kill(getpid(), SIGUSR1);
  pthread_join(thread, nullptr);
}

COMPARED(signal_faults) {
  SHOW(status_after(std::abort));
  SHOW(status_after(touch_bad_address));
  SHOW(status_after([] { __builtin_trap(); }));
  SHOW(status_after([] {
    handle_signal(SIGSEGV, [](int, siginfo_t*, void*) { touch_bad_address(); });
    touch_bad_address();
  }));
  static sigjmp_buf back;
  handle_signal(SIGSEGV, [](int, siginfo_t* info, void*) {
    std::printf("code %d at %p\n", info->si_code, info->si_addr);
    siglongjmp(back, 1);
  });
  if (sigsetjmp(back, 1) == 0) touch_bad_address();
  if (sigsetjmp(back, 1) == 0) touch_bad_address();
}
