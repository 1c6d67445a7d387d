// Futexes between threads and between processes.
#include <fcntl.h>
#include <linux/futex.h>
#include <pthread.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <ctime>

#include "tests/linux/cases/case.hpp"

namespace {

long futex(void* word, int command, int value, long more = 0, void* second = nullptr, unsigned third = 0) {
  return syscall(SYS_futex, word, command, value, more, second, third);
}

long timed_futex(int* word, int command, timespec time) {
  return syscall(SYS_futex, word, command, *word, &time, nullptr, FUTEX_BITSET_MATCH_ANY);
}

/// Moving waiters to their own word counts them.
void await_waiters(int* word, int count, int flags) {
  while (futex(word, FUTEX_REQUEUE | flags, 0, count, word) < count) usleep(100);
}

}  // namespace

COMPARED(futex_errors) {
  int word = 1;
  SHOW(futex(&word, FUTEX_WAIT, 0));
  SHOW(futex(nullptr, FUTEX_WAIT, 0));
  SHOW(futex(reinterpret_cast<char*>(&word) + 1, FUTEX_WAKE, 1));
  SHOW(futex(&word, FUTEX_WAKE_BITSET, 1));
  SHOW(futex(&word, FUTEX_WAKE, 1));
  SHOW(futex(&word, 99, 1));
  SHOW(futex(&word, FUTEX_CMP_REQUEUE, 1, 1, &word, 2));
  SHOW(timed_futex(&word, FUTEX_WAIT, {0, -1}));
  SHOW(timed_futex(&word, FUTEX_WAIT, {0, 1000}));
  SHOW(timed_futex(&word, FUTEX_WAIT_BITSET, {0, 1}));
  SHOW(timed_futex(&word, FUTEX_WAIT_BITSET | FUTEX_CLOCK_REALTIME, {1'000'000'000, 0}));
}

COMPARED(futex_queues) {
  static int first = 0, second = 0;
  static unsigned bits[] = {1, 2, 2, 2};
  const auto wait = [](void* own) -> void* {
    futex(&first, FUTEX_WAIT_BITSET_PRIVATE, 0, 0, nullptr, *static_cast<unsigned*>(own));
    return nullptr;
  };
  pthread_t threads[4];
  for (int i = 0; i < 4; ++i) pthread_create(&threads[i], nullptr, wait, &bits[i]);
  await_waiters(&first, 4, FUTEX_PRIVATE_FLAG);
  SHOW(futex(&first, FUTEX_WAKE_BITSET_PRIVATE, 9, 0, nullptr, 1));
  SHOW(pthread_join(threads[0], nullptr));
  SHOW(futex(&first, FUTEX_CMP_REQUEUE_PRIVATE, 1, 9, &second, 0));
  SHOW(futex(&first, FUTEX_WAKE_PRIVATE, 9));
  SHOW(futex(&first, FUTEX_WAKE_OP_PRIVATE, 1, 1, &second, FUTEX_OP(FUTEX_OP_ADD, -5, FUTEX_OP_CMP_NE, 0)));
  SHOW(second);
  SHOW(futex(&first, FUTEX_WAKE_OP_PRIVATE, 1, 1, &second, FUTEX_OP(FUTEX_OP_ANDN, 3, FUTEX_OP_CMP_LT, 0)));
  SHOW(second);
  SHOW(futex(&second, FUTEX_WAKE_PRIVATE, 9));
  for (int i = 1; i < 4; ++i) pthread_join(threads[i], nullptr);
}

COMPARED(futex_between_processes) {
  const int file = open("shared", O_CREAT | O_RDWR, 0600);
  SHOW(ftruncate(file, 4096));
  const auto map = [=] { return static_cast<int*>(mmap(nullptr, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0)); };
  int* const word = map();
  if (fork() == 0) _exit(futex(map(), FUTEX_WAIT, 0) == 0 ? 0 : 1);  // at another address
  while (futex(word, FUTEX_WAKE, 1) == 0) usleep(100);
  int status = -1;
  wait(&status);
  SHOW(status);
}

COMPARED(futex_robust) {
  void* const memory = mmap(nullptr, 4096, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  static auto* const mutex = static_cast<pthread_mutex_t*>(memory);
  pthread_mutexattr_t kind;
  pthread_mutexattr_init(&kind);
  pthread_mutexattr_setrobust(&kind, PTHREAD_MUTEX_ROBUST);
  pthread_mutexattr_setpshared(&kind, PTHREAD_PROCESS_SHARED);
  pthread_mutex_init(mutex, &kind);
  const auto lock = [](void*) -> void* {
    if (SHOW(pthread_mutex_lock(mutex)) == EOWNERDEAD) pthread_mutex_consistent(mutex);
    return nullptr;
  };
  pthread_t thread;
  pthread_create(&thread, nullptr, lock, nullptr);
  pthread_join(thread, nullptr);
  if (fork() == 0) {
    lock(nullptr);
    _exit(0);
  }
  wait(nullptr);
  lock(nullptr);
  void* head = nullptr;
  long size = 0;
  SHOW(syscall(SYS_get_robust_list, 0, &head, &size));
  SHOW(head ? size : 0);
  SHOW(syscall(SYS_set_robust_list, head, 1));
}

SIMULATED(futex_waits_an_hour_of_the_wall_clock) {
  int word = 0;
  SHOW(timed_futex(&word, FUTEX_WAIT_BITSET | FUTEX_CLOCK_REALTIME, {std::time(nullptr) + 3600, 0}));
}
