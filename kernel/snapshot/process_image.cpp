#include "kernel/snapshot/process_image.hpp"

#include <asm/prctl.h>
#include <elf.h>
#include <sched.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include "kernel/calls/memory.hpp"
#include "kernel/core/lifetime.hpp"
#include "kernel/core/signals.hpp"
#include "kernel/snapshot/stub.hpp"

namespace faultline::kernel {
namespace {

std::string xsave_area_of(const Tracee& tracee) {
  constexpr std::size_t largest_area = 32 << 10;  // with AMX, it has 11 KiB
  std::array<char, largest_area> buffer;
  iovec area{buffer.data(), buffer.size()};
  require_of_host(ptrace(PTRACE_GETREGSET, tracee.id(), long{NT_X86_XSTATE}, &area), "reading vector registers");
  return {buffer.data(), area.iov_len};
}

void move_to_own_cpu(pid_t process) {
  cpu_set_t cpus;
  if (sched_getaffinity(0, sizeof cpus, &cpus) == 0) sched_setaffinity(process, sizeof cpus, &cpus);
}

}  // namespace

ProcessImage::ThreadImage::ThreadImage(Thread& original)
    : thread(original),
      stop(original.tracee),
      xsave_area(xsave_area_of(original.tracee)) {
  Injector injector(thread.tracee.id());
  injector.call(SYS_sigaltstack, {0, Injector::scratch});
  injector.restore(stop);
  signal_stack = thread.tracee.get<stack_t>(Injector::scratch);
}

void ProcessImage::ThreadImage::restore(Injector& copy, bool copy_traps_cpuid) const {
  const pid_t id = copy.tracee().id();
  if (signal_stack.ss_size != 0) {
    copy.tracee().put(Injector::scratch, signal_stack);
    copy.call(SYS_sigaltstack, {Injector::scratch});
  }
  if (traps_cpuid() != copy_traps_cpuid) copy.call(SYS_arch_prctl, {ARCH_SET_CPUID, traps_cpuid() ? 0U : 1U});
  copy.restore(stop);
  iovec area{const_cast<char*>(xsave_area.data()), xsave_area.size()};
  require_of_host(ptrace(PTRACE_SETREGSET, id, long{NT_X86_XSTATE}, &area), "setting vector registers");
  if (!thread.tracee.continue_as(id)) throw std::runtime_error("the host cannot set hardware breakpoints");
  for (int signal = 1; signal <= last_signal; ++signal)
    if ((thread.signals->really_pending & set_of(signal)) != 0)
      require_of_host(syscall(SYS_tkill, id, signal), "tkill");
}

ProcessImage::ProcessImage(Kernel& kernel, Process& process) : process_(process) {
  const Tracee& first = first_live_thread(kernel, process)->tracee;
  first.write(injection_stub::call, injection_stub::code);
  for (Thread& thread : kernel.threads)
    if (&thread.process == &process && !thread.has_ended) threads_.emplace_back(thread);
  regions_ = detailed_regions_of(first);
  if (regions_.empty()) throw std::runtime_error("the host has no /proc/PID/smaps");
}

pid_t ProcessImage::fork_parked() const {
  const ThreadImage& first = threads_.front();
  Injector original(first.thread.tracee.id());
  const auto leave_original = [&] {
    restore_fork_advice(original, regions_);
    original.restore(first.stop);
  };
  try {
    suspend_fork_advice(original, regions_);
    Injector copy = original.clone(CLONE_PARENT | SIGCHLD);
    copy.park();
    leave_original();
    return copy.tracee().id();
  } catch (...) {
    leave_original();
    throw;
  }
}

void ProcessImage::restore(pid_t copy, Remapper& remapper) const {
  constexpr std::uint64_t thread_flags =
      CLONE_THREAD | CLONE_SIGHAND | CLONE_VM | CLONE_FILES | CLONE_FS | CLONE_SYSVSEM;
  move_to_own_cpu(copy);
  Injector main = Injector::seize(copy);
  AddressSpace& memory = memory_of(process_);
  memory.is_from_snapshot = true;
  remapper.remap(main, memory, regions_);
  restore_fork_advice(main, regions_);

  // If the main thread has exited, its copy stays stopped, like the original.
  const ThreadImage& first = threads_.front();
  const bool has_main = first.thread.tracee.id() == process_.real_id;
  for (std::size_t i = has_main ? 1 : 0; i < threads_.size(); ++i) {
    Injector thread = main.clone(thread_flags);
    threads_[i].restore(thread, first.traps_cpuid());
  }
  if (has_main) first.restore(main, first.traps_cpuid());
  process_.real_id = copy;
}

}  // namespace faultline::kernel
