#include "kernel/snapshot/injector.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/wait.h>
#include <unistd.h>

#include <system_error>
#include <tuple>
#include <utility>

#include "kernel/calls/call.hpp"
#include "kernel/ptrace/spawn.hpp"
#include "kernel/snapshot/stub.hpp"

namespace faultline::kernel {
namespace {

constexpr int syscall_exit_stop = SIGTRAP | 0x80;
constexpr int seccomp_event_stop = SIGTRAP | PTRACE_EVENT_SECCOMP << 8;

template <class Data = long> void checked_ptrace(long request, pid_t id, Data data = 0, std::size_t address = 0) {
  require_of_host(syscall(SYS_ptrace, request, long{id}, address, data), "ptrace");
}

/// Returns the signal and the event of the thread's next stop.
int await_injected_stop(pid_t id) {
  int status = 0;
  require_of_host(TEMP_FAILURE_RETRY(waitpid(id, &status, __WALL)), "waitpid");
  const int stop = status >> 8;
  const bool is_event = stop >> 8 != 0;
  if (!WIFSTOPPED(status) || (!is_event && stop != syscall_exit_stop))
    throw std::runtime_error("a process received an unexpected signal");
  return stop;
}

void resume_until_stop(long request, pid_t id, int stop) {
  do {
    checked_ptrace(request, id);
  } while (await_injected_stop(id) != stop);
}

}  // namespace

void require_of_host(long result, const char* function) {
  if (result < 0) throw std::system_error(errno, std::generic_category(), function);
}

StopState::StopState(const Tracee& tracee) : mask(tracee.signal_mask()), is_seccomp_stop(tracee.is_before_call()) {
  checked_ptrace(PTRACE_GETREGS, tracee.id(), &registers);
}

Injector::Injector(pid_t thread) : id_(thread) {
  checked_ptrace(PTRACE_GETREGS, id_, &initial_);
  const SignalSet all = ~SignalSet{0};
  checked_ptrace(PTRACE_SETSIGMASK, id_, &all, sizeof all);
}

Injector Injector::seize(pid_t process) {
  checked_ptrace(PTRACE_SEIZE, process, ptrace_options);
  checked_ptrace(PTRACE_INTERRUPT, process);
  await_injected_stop(process);
  Injector injector(process);
  injector.call(SYS_close, {0});  // the store: a program has no other real descriptor
  return injector;
}

user_regs_struct Injector::registers_for(Address code, long number, const Arguments& arguments) const {
  user_regs_struct registers = initial_;
  registers.orig_rax = ~0ULL;  // skips the syscall of a seccomp stop, and restarts none
  registers.eflags = 0;
  registers.rsp = 0;  // sigaltstack acts differently on the signal stack
  registers.rip = code;
  registers.rax = number;
  std::tie(registers.rdi, registers.rsi, registers.rdx, registers.r10, registers.r8, registers.r9) =
      std::tuple_cat(arguments);
  return registers;
}

long Injector::run_to_stop(user_regs_struct registers) {
  checked_ptrace(PTRACE_SETREGS, id_, &registers);
  while (registers.rip != injection_stub::park) {
    resume_until_stop(PTRACE_CONT, id_, seccomp_event_stop);
    checked_ptrace(PTRACE_GETREGS, id_, &registers);
  }
  is_seccomp_stop_ = true;
  return static_cast<long>(registers.rdi);
}

void Injector::leave_seccomp_stop() {
  if (std::exchange(is_seccomp_stop_, false)) resume_until_stop(PTRACE_SYSCALL, id_, syscall_exit_stop);
}

long Injector::try_call(long number, const Arguments& arguments) {
  return run_to_stop(registers_for(injection_stub::call, number, arguments));
}

std::uint64_t Injector::call(long number, const Arguments& arguments) {
  const long result = try_call(number, arguments);
  if (result < 0) throw std::system_error(static_cast<int>(-result), std::generic_category(), name_of_call(number));
  return result;
}

Address Injector::put_string(const std::string& text) const {
  tracee().write(scratch, text + '\0');
  return scratch;
}

Injector Injector::clone(std::uint64_t flags) {
  const auto id = static_cast<pid_t>(call(SYS_clone, {flags}));
  await_injected_stop(id);
  return Injector(id);
}

void Injector::restore(const StopState& state) {
  if (!state.is_seccomp_stop) leave_seccomp_stop();
  else if (!is_seccomp_stop_) run_to_stop(registers_for(injection_stub::stop));
  checked_ptrace(PTRACE_SETREGS, id_, &state.registers);
  checked_ptrace(PTRACE_SETSIGMASK, id_, &state.mask, sizeof state.mask);
}

void Injector::park() {
  try_call(SYS_prctl, {PR_SET_PTRACER, static_cast<std::uint64_t>(getpid())});  // for Yama; it fails without Yama
  const std::uint64_t store = call(SYS_open, {put_string("."), O_RDONLY});
  leave_seccomp_stop();
  const user_regs_struct registers = registers_for(injection_stub::park, SYS_flock, {store, LOCK_SH});
  checked_ptrace(PTRACE_SETREGS, id_, &registers);
  checked_ptrace(PTRACE_DETACH, id_);
}

}  // namespace faultline::kernel
