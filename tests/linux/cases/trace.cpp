// What the tracer answers or hides: clocks, instructions, loops without calls, and other ways into the kernel.
#include <cpuid.h>
#include <elf.h>
#include <netinet/in.h>
#include <pthread.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/user.h>
#include <sys/wait.h>

#include <csignal>
#include <cstdlib>
#include <ctime>
#include <random>

#include "tests/linux/cases/case.hpp"

namespace {

volatile int is_released = 0;
volatile std::sig_atomic_t faults = 0;

long call_of_i386(long number, long first, long second, long third) {
  asm volatile("int $0x80" : "+a"(number) : "b"(first), "c"(second), "d"(third) : "r8", "r9", "r10", "r11", "memory");
  return static_cast<int>(number);
}

long nanoseconds_now() {
  timespec now{};
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1'000'000'000 + now.tv_nsec;
}

}  // namespace

extern "C" [[gnu::noinline]] void* wait_in_second_thread(void* /*unused*/) {
  for (;;) pause();
}

COMPARED(trace_counter_while_faults_are_blocked) {
  static const auto count_and_read = [](int) { faults = faults + (__builtin_ia32_rdtsc() > 0 ? 1 : 0); };
  std::signal(SIGSEGV, count_and_read);
  sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, SIGSEGV);
  sigprocmask(SIG_BLOCK, &set, nullptr);
  unsigned core = 0;
  const auto before = __builtin_ia32_rdtsc();
  SHOW(__builtin_ia32_rdtscp(&core) > before);
  sigset_t blocked;
  sigprocmask(SIG_UNBLOCK, &set, &blocked);
  SHOW(sigismember(&blocked, SIGSEGV));
  raise(SIGSEGV);
  raise(SIGSEGV);
  SHOW(faults);
  __builtin_ia32_rdtsc();
  sigprocmask(SIG_BLOCK, nullptr, &set);
  SHOW(sigismember(&set, SIGSEGV));
}

COMPARED(trace_loop_on_the_clock) {
  const long first = nanoseconds_now();
  bool goes_back = false;
  for (long last = first, now = first; now < first + 200'000; last = now) {
    now = nanoseconds_now();
    goes_back = goes_back || now < last;
  }
  SHOW(goes_back);
  SHOW(getauxval(AT_UID) == getuid() && getauxval(AT_EGID) == getegid());
}

COMPARED(trace_attaches_to_a_child) {
  const pid_t child = fork();
  if (child == 0) wait_in_second_thread(nullptr);
  user_regs_struct direct{}, from_set{};
  iovec buffer{&from_set, sizeof from_set};
  int status = 0;
  SHOW(ptrace(PTRACE_ATTACH, getpid(), nullptr, nullptr));
  SHOW(ptrace(PTRACE_GETREGS, child, nullptr, &direct));
  SHOW(ptrace(PTRACE_ATTACH, child, nullptr, nullptr));
  SHOW(waitpid(child, &status, __WALL) == child && WIFSTOPPED(status) && WSTOPSIG(status) == SIGSTOP);
  SHOW(ptrace(PTRACE_GETREGS, child, nullptr, &direct));
  SHOW(ptrace(PTRACE_GETREGSET, child, long{NT_PRSTATUS}, &buffer));
  SHOW(direct.rsp != 0 && direct.rsp == from_set.rsp && buffer.iov_len == sizeof from_set);
  SHOW(ptrace(PTRACE_DETACH, child, nullptr, nullptr));
  SHOW(ptrace(PTRACE_DETACH, child, nullptr, nullptr));
  kill(child, SIGTERM);
  SHOW(waitpid(child, &status, 0) == child && WTERMSIG(status) == SIGTERM);
}

SIMULATED(trace_cpu_brand) {
  unsigned brand[13] = {};
  for (std::size_t i = 0; i < 12; i += 4)
    __cpuid(0x8000'0002 + i / 4, brand[i], brand[i + 1], brand[i + 2], brand[i + 3]);
  std::printf("%s %d\n", reinterpret_cast<const char*>(brand), __builtin_cpu_supports("avx2") ? 2 : 0);
}

SIMULATED(trace_random) {
  for (int i = 0; i < 300; ++i) getppid();  // so that the trap of cpuid has ended
  std::random_device device;
  std::printf("%u %u\n", device(), device());
  // NOLINTNEXTLINE(performance-no-int-to-ptr)
  std::printf("%lx\n", *reinterpret_cast<const unsigned long*>(getauxval(AT_RANDOM)));
}

SIMULATED(trace_spins) {
  pthread_t other{};
  const auto release = [](void*) -> void* {
    usleep(3000);
    is_released = 1;
    return nullptr;
  };
  pthread_create(&other, nullptr, release, nullptr);
  while (is_released == 0) __builtin_ia32_pause();
  std::puts("released");
}

SIMULATED(trace_counts_for_ever) {
  for (volatile unsigned long rounds = 0;;) rounds = rounds + 1;
}

SIMULATED(trace_counts_between_calls) {
  for (;; getppid())
    for (volatile unsigned long rounds = 0; rounds < 500'000;) rounds = rounds + 1;
}

// The argument is a port on the loopback interface of the host.
SIMULATED(trace_connects) {
  void* const low = mmap(nullptr, 4096, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_32BIT, -1, 0);
  const auto port = static_cast<std::uint16_t>(std::strtol(linux_cases::arguments[0], nullptr, 10));
  *static_cast<sockaddr_in*>(low) = {AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}, {}};
  const long size = sizeof(sockaddr_in), x32 = 0x4000'0000, socket_of_i386 = 359, connect_of_i386 = 362;
  const auto show = [](long result) { std::printf("%s ", result >= 0 ? "done" : strerrorname_np(-result)); };
  const auto call = [](auto... arguments) {
    const long result = syscall(arguments...);
    return result < 0 ? -errno : result;
  };
  show(call(SYS_connect, socket(AF_INET, SOCK_STREAM, 0), low, size));
  long made = call(x32 | SYS_socket, AF_INET, SOCK_STREAM, 0);
  show(made);
  show(call(x32 | SYS_connect, made, low, size));
  made = call_of_i386(socket_of_i386, AF_INET, SOCK_STREAM, 0);
  show(made);
  show(call_of_i386(connect_of_i386, made, reinterpret_cast<long>(low), size));
  std::puts("");
}

// A process, its child and its grandchild, each with two threads.
SIMULATED(trace_family) {
  if (fork() == 0) fork();
  pthread_t other{};
  pthread_create(&other, nullptr, wait_in_second_thread, nullptr);
  pthread_join(other, nullptr);
}
