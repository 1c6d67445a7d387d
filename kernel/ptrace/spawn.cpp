#include "kernel/ptrace/spawn.hpp"

#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cstddef>
#include <cstring>
#include <stdexcept>
#include <vector>

#include "kernel/ptrace/host_limits.hpp"
#include "kernel/snapshot/stub.hpp"
#include "kernel/vdso/layout.hpp"

namespace faultline::kernel {
namespace {

// ---- the filter

/// A call reaches the kernel without a stop only if it never waits, and if its result depends on the process alone.
/// Without a tracer, all others fail with ENOSYS. Calls with the numbers of i386 or x32 raise SIGSYS, and do not run.
std::vector<sock_filter> make_call_filter() {
  std::vector<sock_filter> code;
  const auto load = [&](std::uint32_t offset) { code.push_back(BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offset)); };
  const auto end = [&](std::uint32_t action) { code.push_back(BPF_STMT(BPF_RET | BPF_K, action)); };
  const auto jump = [&](int test, std::uint32_t value, std::uint8_t if_true, std::uint8_t if_false) {
    code.push_back({static_cast<std::uint16_t>(BPF_JMP | test | BPF_K), if_true, if_false, value});
  };
  const auto end_if = [&](int test, std::uint32_t value, std::uint32_t action) {
    jump(test, value, 0, 1);
    end(action);
  };
  constexpr std::uint32_t arguments = offsetof(seccomp_data, args);
  const std::uint32_t allocate =
      host_limits().on_memory.empty() ? SECCOMP_RET_ALLOW : SECCOMP_RET_TRACE | watched_allocation;

  load(offsetof(seccomp_data, arch));
  jump(BPF_JEQ, AUDIT_ARCH_X86_64, 1, 0);
  end(SECCOMP_RET_TRAP);
  load(offsetof(seccomp_data, nr));
  end_if(BPF_JGE, 0x8000'0000, SECCOMP_RET_TRACE);
  end_if(BPF_JGE, 0x4000'0000, SECCOMP_RET_TRAP);
  for (const std::uint32_t number : {SYS_munmap, SYS_rt_sigreturn, SYS_sigaltstack, SYS_arch_prctl})
    end_if(BPF_JEQ, number, SECCOMP_RET_ALLOW);
  for (const std::uint32_t number : {SYS_mprotect, SYS_mremap, SYS_brk}) end_if(BPF_JEQ, number, allocate);

  jump(BPF_JEQ, SYS_mmap, 0, 12);
  load(arguments + 8 + 4);  // the upper half of the size
  end_if(BPF_JGT, 0, SECCOMP_RET_TRACE);
  load(arguments + 8);
  end_if(BPF_JGE, large_mapping, SECCOMP_RET_TRACE);
  load(arguments + 3 * 8);
  end_if(BPF_JSET, MAP_HUGETLB | MAP_LOCKED, SECCOMP_RET_TRACE);
  end_if(BPF_JSET, MAP_ANONYMOUS, allocate);
  end(SECCOMP_RET_TRACE);

  jump(BPF_JEQ, SYS_madvise, 0, 6);
  load(arguments + 2 * 8);
  end_if(BPF_JEQ, MADV_FREE, SECCOMP_RET_TRACE);
  end_if(BPF_JGT, MADV_KEEPONFORK, SECCOMP_RET_TRACE);
  end(SECCOMP_RET_ALLOW);

  // The two calls of Injector::park(), which run without a tracer.
  for (const auto& [number, next] :
       {std::pair{SYS_flock, injection_stub::after_park}, {SYS_exit_group, injection_stub::end}}) {
    jump(BPF_JEQ, number, 0, 6);
    load(offsetof(seccomp_data, instruction_pointer) + 4);
    jump(BPF_JEQ, next >> 32, 0, 3);
    load(offsetof(seccomp_data, instruction_pointer));
    end_if(BPF_JEQ, static_cast<std::uint32_t>(next), SECCOMP_RET_ALLOW);
    end(SECCOMP_RET_TRACE);
  }

  end(SECCOMP_RET_TRACE);
  return code;
}

// ---- the child. It is the copy of one thread, so it makes only raw system calls, and takes no lock

struct ChildPlan {
  pid_t parent;
  int gate;  ///< a pipe, on which the child waits until it is traced
  const char* folder;
  void* shared;
  sock_fprog filter;
  int* failed_step;  ///< in shared memory
};

constexpr std::array<const char*, 6> child_steps = {
    "a new process ended too early",
    "this system forbids personality(ADDR_NO_RANDOMIZE), as many containers do",
    "this system forbids prctl(PR_SET_TSC)",
    "a new process cannot enter the temporary directory of its machine",
    "a new process cannot map the memory that it shares with Faultline",
    "this system forbids seccomp filters"};

void set_soft_limit_of_child(int resource, rlim_t value) {
  rlimit limit{};
  syscall(SYS_prlimit64, 0, resource, nullptr, &limit);
  limit.rlim_cur = std::min(value, limit.rlim_max);
  syscall(SYS_prlimit64, 0, resource, &limit, nullptr);
}

void forget_shell_of_user() {
  syscall(SYS_setpgid, 0, 0);  // so that it gets no signal from the terminal
  const std::array<std::uint64_t, 4> zeros{};
  for (int signal = 1; signal <= 64; ++signal) syscall(SYS_rt_sigaction, signal, zeros.data(), nullptr, 8);
  syscall(SYS_rt_sigprocmask, SIG_SETMASK, zeros.data(), nullptr, 8);
  if (syscall(SYS_close_range, 0, ~0U, 0) != 0) {  // before Linux 5.9
    rlimit limit{};
    syscall(SYS_prlimit64, 0, RLIMIT_NOFILE, nullptr, &limit);
    for (rlim_t file = 0; file < std::min<rlim_t>(limit.rlim_cur, 1 << 20); ++file) syscall(SYS_close, file);
  }
  set_soft_limit_of_child(RLIMIT_STACK, initial_stack_limit);  // the addresses of all mappings depend on it
  set_soft_limit_of_child(RLIMIT_CORE, 0);
  for (const int resource : {RLIMIT_AS, RLIMIT_DATA, RLIMIT_CPU, RLIMIT_NPROC, RLIMIT_SIGPENDING})
    set_soft_limit_of_child(resource, RLIM_INFINITY);
}

/// Returns the index in child_steps of what has failed. Otherwise it does not return.
int become_tracee(const ChildPlan& plan) {
  syscall(SYS_prctl, PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
  char byte = 0;
  if (syscall(SYS_getppid) != plan.parent || syscall(SYS_read, plan.gate, &byte, 1) != 1) return 0;
  forget_shell_of_user();
  if (syscall(SYS_personality, ADDR_NO_RANDOMIZE) == -1) return 1;
  if (syscall(SYS_prctl, PR_SET_TSC, PR_TSC_SIGSEGV, 0, 0, 0) != 0) return 2;
  if (plan.folder != nullptr && syscall(SYS_chdir, plan.folder) != 0) return 3;
  constexpr std::size_t size = sizeof(SharedLayout);
  if (plan.shared != nullptr &&
      syscall(SYS_mremap, plan.shared, size, size, MREMAP_MAYMOVE | MREMAP_FIXED, SharedLayout::address) == -1)
    return 4;
  if (syscall(SYS_prctl, PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) != 0) return 5;
  // Without this flag, some kernels slow a filtered process down against Spectre.
  if (syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW, &plan.filter) != 0) return 5;
  syscall(SYS_getpid);  // the first stop
  __builtin_trap();
}

/// Unlike fork(), this runs no handlers of pthread_atfork. Returns a negative error number if it fails.
pid_t clone_child(const ChildPlan& plan) {
  sigset_t all, before;  // no handler of Faultline may run in the child
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  long id = -1;
  for (const long namespaces : {CLONE_NEWNET, CLONE_NEWUSER | CLONE_NEWNET, 0})
    if (id < 0) id = syscall(SYS_clone, namespaces | SIGCHLD, 0L, 0L, 0L, 0L);
  if (id == 0) {
    *plan.failed_step = become_tracee(plan);
    syscall(SYS_exit_group, 127);
  }
  const int error = errno;
  pthread_sigmask(SIG_SETMASK, &before, nullptr);
  return id < 0 ? -error : static_cast<pid_t>(id);
}

[[noreturn]] void fail_to_spawn(const std::string& cause) { throw std::runtime_error("machines cannot run: " + cause); }

}  // namespace

Tracee spawn_isolated(const char* folder, void* shared) {
  void* const page = mmap(nullptr, sizeof(int), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (page == MAP_FAILED) fail_to_spawn(std::strerror(errno));
  const std::unique_ptr<int, void (*)(int*)> failed_step(static_cast<int*>(page),
                                                         [](int* at) { munmap(at, sizeof *at); });
  std::vector<sock_filter> code = make_call_filter();
  std::array<int, 2> gate{};
  if (pipe2(gate.data(), O_CLOEXEC) != 0) fail_to_spawn(std::strerror(errno));

  const pid_t id = clone_child(
      {getpid(), gate[0], folder, shared, {static_cast<unsigned short>(code.size()), code.data()}, failed_step.get()});
  const bool is_traced = id > 0 && ptrace(PTRACE_SEIZE, id, nullptr, ptrace_options) == 0 && write(gate[1], "", 1) == 1;
  close(gate[0]);
  close(gate[1]);
  if (id < 0) fail_to_spawn(std::string("no new process can be made (") + std::strerror(-id) + ")");

  Tracee child = is_traced ? Tracee::at_first_stop(id) : Tracee(id);
  if (child.is_before_call()) return child;
  if (!child.has_ended()) kill(id, SIGKILL);
  child.wait_for_end();
  fail_to_spawn(is_traced ? child_steps.at(*failed_step)
                          : "this system forbids ptrace, or a debugger traces Faultline");
}

}  // namespace faultline::kernel
