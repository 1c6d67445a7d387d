// What a process has of its own, and what must not depend on the host: its stack, memory, CPU time, ids and processor.
#include <asm/prctl.h>
#include <cpuid.h>
#include <fcntl.h>
#include <pthread.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/syscall.h>

#include <csignal>
#include <ctime>
#include <initializer_list>

#include "tests/linux/cases/case.hpp"

namespace {

pthread_t first_thread;

long microseconds_on(clockid_t clock) {
  timespec time{};
  clock_gettime(clock, &time);
  return time.tv_sec * 1'000'000 + time.tv_nsec / 1000;
}

long microseconds_used_by(int whom) {
  rusage usage{};
  syscall(SYS_getrusage, whom, &usage);
  return (usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) * 1'000'000 + usage.ru_utime.tv_usec + usage.ru_stime.tv_usec;
}

void* pause_for_ever(void* /*unused*/) {
  for (;;) pause();
}

}  // namespace

SIMULATED(resources_deep_stack) {
  volatile char frame[16 << 20];
  frame[0] = 1;
  SHOW(frame[0]);
}

COMPARED(resources_stack_after_execve_with_threads) {
  rlimit limit{};
  getrlimit(RLIMIT_STACK, &limit);
  limit.rlim_cur = 32 << 20;
  SHOW(setrlimit(RLIMIT_STACK, &limit));
  pthread_t other{};
  pthread_create(&other, nullptr, pause_for_ever, nullptr);
  SHOW(execl("/proc/self/exe", "linux_cases", "resources_deep_stack", nullptr));
}

COMPARED(resources_cpu_time) {
  while (microseconds_on(CLOCK_THREAD_CPUTIME_ID) < 3000) {}
  pthread_t idle{};
  pthread_create(&idle, nullptr, pause_for_ever, nullptr);
  clockid_t of_idle = 0;
  pthread_getcpuclockid(idle, &of_idle);
  usleep(50'000);
  const long of_thread = microseconds_on(CLOCK_THREAD_CPUTIME_ID);
  SHOW(of_thread < 40'000);
  SHOW(microseconds_on(of_idle) < of_thread);
  SHOW(microseconds_on(CLOCK_PROCESS_CPUTIME_ID) > of_thread);
  for (const int whom : {RUSAGE_SELF, RUSAGE_THREAD})
    SHOW(microseconds_used_by(whom) > 2000 && microseconds_used_by(whom) < 40'000);
}

COMPARED(resources_after_end_of_first_thread) {
  const auto ask = [](void*) -> void* {
    pthread_join(first_thread, nullptr);
    cpu_set_t cpus;
    rlimit limit{};
    SHOW(sched_getaffinity(getpid(), sizeof cpus, &cpus));
    SHOW(prlimit(getpid(), RLIMIT_NOFILE, nullptr, &limit));
    SHOW(syscall(SYS_tgkill, getpid(), getpid(), 0));
    SHOW(syscall(SYS_tgkill, getpid(), getpid(), SIGTERM));
    _exit(0);
  };
  first_thread = pthread_self();
  pthread_t other{};
  pthread_create(&other, nullptr, ask, nullptr);
  syscall(SYS_exit, 0);
}

SIMULATED(resources_huge_mappings) {
  constexpr std::size_t size = 8UL << 40;
  constexpr int rights = PROT_READ | PROT_WRITE, flags = MAP_PRIVATE | MAP_ANONYMOUS;
  SHOW(mmap(nullptr, size, rights, flags, -1, 0) != MAP_FAILED);
  SHOW(mprotect(mmap(nullptr, size, PROT_NONE, flags, -1, 0), size, rights));
}

SIMULATED(resources_processor) {
  unsigned a = 0, b = 0, c = 0, d = 0;
  const bool is_trapped = syscall(SYS_arch_prctl, ARCH_GET_CPUID, 0) == 0;
  __cpuid(1, a, b, c, d);
  std::printf("trapped %d, rdrand %u, core %u, ", is_trapped ? 1 : 0, c >> 30 & 1, b >> 24);
  __cpuid_count(7, 0, a, b, c, d);
  std::printf("rdseed %u\n", b >> 18 & 1);
}

// Prints its id and the result of the lock, and keeps the mutex, which is in a file.
SIMULATED(resources_robust_mutex_in_file) {
  const bool is_new = access("mutex", F_OK) != 0;
  const int file = open("mutex", O_RDWR | O_CREAT, 0600);
  ftruncate(file, 4096);
  auto* const mutex = static_cast<pthread_mutex_t*>(mmap(nullptr, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0));
  if (is_new) {
    pthread_mutexattr_t kind;
    pthread_mutexattr_init(&kind);
    pthread_mutexattr_setrobust(&kind, PTHREAD_MUTEX_ROBUST);
    pthread_mutexattr_setpshared(&kind, PTHREAD_PROCESS_SHARED);
    pthread_mutex_init(mutex, &kind);
  }
  const int error = pthread_mutex_trylock(mutex);
  std::printf("%d %s\n", getpid(), error == 0 ? "locked" : strerrorname_np(error));
  fsync(file);
  pause();
}
