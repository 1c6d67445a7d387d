#include "kernel/ptrace/tracee.hpp"

#include <fcntl.h>
#include <sched.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <sstream>
#include <utility>

#include "kernel/coverage/function_traps.hpp"

namespace faultline::kernel {
namespace {

constexpr long kernel_restarts_call = -513;  // ERESTARTNOINTR
constexpr std::uint64_t no_real_call = ~std::uint64_t{0};
constexpr std::uint64_t fault_bit = set_of(SIGSEGV);

long trace_request(int request, pid_t id, std::uint64_t address = 0, std::uint64_t data = 0) {
  return syscall(SYS_ptrace, request, id, address, data);
}
long trace_request(int request, pid_t id, std::uint64_t address, const void* data) {
  return syscall(SYS_ptrace, request, id, address, data);
}

/// A field of /proc/PID/stat, with the numbers of proc(5). Empty if the thread is gone.
std::string field_of_real_thread(pid_t id, int number) {
  const std::string path = "/proc/" + std::to_string(id) + "/task/" + std::to_string(id) + "/stat";
  const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) return {};
  std::string line(1024, 0);
  line.resize(std::max<ssize_t>(::read(file, line.data(), line.size()), 0));
  close(file);
  std::istringstream fields(line.substr(line.rfind(')') + 1));
  std::string field;
  for (int at = 3; at <= number; ++at) fields >> field;
  return field;
}

iovec remote_piece(Address address, std::size_t size) {
  return {reinterpret_cast<void*>(address), size};  // NOLINT(performance-no-int-to-ptr): of another process
}

}  // namespace

Tracee Tracee::at_first_stop(pid_t id) {
  Tracee tracee(id);
  tracee.wait(0);
  return tracee;
}

Tracee Tracee::adopt(pid_t id, const Tracee& parent) {
  Tracee child = at_first_stop(id);
  child.set_arguments(parent.arguments());  // it must not see that its call was changed
  if (parent.held_in_clone_ != 0) child.set_signal_mask(child.signal_mask() & ~parent.held_in_clone_);
  child.calls_with_trapped_cpuid = parent.calls_with_trapped_cpuid;
  child.blocks_faults_ = parent.blocks_faults_;
  child.traps = parent.traps;
  child.stack_at_exec = parent.stack_at_exec;
  if ((parent.clone_flags_ & CLONE_SIGHAND) != 0) child.fault_action_ = parent.fault_action_;
  else *child.fault_action_ = *parent.fault_action_;
  return child;
}

bool Tracee::continue_as(pid_t copy) {
  id_ = copy;
  return set_breakpoints(std::exchange(breakpoints_, {}));
}

// ---- running

pid_t Tracee::wait_for_status(int& status, int watchdog_ticks) {
  for (int ticks = 1;; ++ticks) {
    const pid_t found = waitpid(id_, &status, __WALL);
    if (found > 0 || errno != EINTR) return found;
    if (ticks == watchdog_ticks) is_interrupted_ = trace_request(PTRACE_INTERRUPT, id_) == 0;
    // The kernel does not report the end of a first thread while the others are not reaped.
    if (ticks % 8 == 0 && field_of_real_thread(id_, 3) == "Z") return 0;
  }
}

Stop Tracee::wait(int watchdog_ticks) {
  int status = 0;
  const pid_t found = wait_for_status(status, watchdog_ticks);
  is_before_call_ = false;
  if (found <= 0 || !WIFSTOPPED(status)) {
    has_ended_ = true;
    is_reaped_ = found != 0;
    return {Stop::Kind::Ended};
  }
  trace_request(PTRACE_GETREGS, id_, 0, &real_registers_);
  registers = real_registers_;
  const int event = status >> 16, signal = WSTOPSIG(status);
  if (event == PTRACE_EVENT_SECCOMP) {
    is_before_call_ = true;
    call_instruction_ = registers.rip - 2;
    return {Stop::Kind::Call};
  }
  if (event == PTRACE_EVENT_STOP) return {Stop::Kind::Watchdog};
  if (event != 0) return {Stop::Kind::Event};
  return signal == (SIGTRAP | 0x80) ? Stop{Stop::Kind::CallEdge} : Stop{Stop::Kind::Signal, signal};
}

Stop Tracee::go(int request, int signal, int watchdog_ticks) {
  if (has_ended_) return {Stop::Kind::Ended};
  if (bytes_of(registers) != bytes_of(real_registers_)) trace_request(PTRACE_SETREGS, id_, 0, &registers);
  trace_request(request, id_, 0, signal);
  const Stop stop = wait(watchdog_ticks);
  return traps && stop.signal == SIGTRAP && remove_hit_trap() ? go(request, 0, watchdog_ticks) : stop;
}

bool Tracee::remove_hit_trap() {
  const Address entry = registers.rip - 1, word = entry & ~Address{7};
  std::array<char, sizeof(Address)> code{};
  if (signal_info().si_code != SI_KERNEL || trace_request(PTRACE_PEEKTEXT, id_, word, code.data()) != 0) return false;
  const auto first_byte = code[entry - word] == FunctionTraps::int3 ? traps->enter(entry) : std::nullopt;
  if (!first_byte) return false;
  code[entry - word] = *first_byte;
  write_code(word, {code.data(), code.size()});
  registers.rip = entry;
  if (is_at_breakpoint()) registers.eflags |= resume_flag;  // it has fired before the trap
  // The trap has unblocked SIGTRAP. Programs block it only together with all other signals.
  if ((signal_mask() & set_of(SIGABRT)) != 0) block_trap(true);
  return true;
}

Stop Tracee::resume(int signal) {
  constexpr int watchdog_ticks = 2;                        // the first may come at once
  if (is_before_call_) registers.orig_rax = no_real_call;  // only run() lets a call reach the kernel
  if (signal == SIGSEGV && (fault_action_->flags & SA_RESETHAND) != 0) fault_action_->handler = 0;
  call_instruction_ = 0;
  is_interrupted_ = false;
  Stop stop = go(PTRACE_CONT, signal, watchdog_ticks);
  // If the watchdog comes when the thread is already stopped, its stop comes in the next turn.
  while (stop.kind == Stop::Kind::Watchdog && !is_interrupted_) stop = go(PTRACE_CONT, 0, watchdog_ticks);
  return stop;
}

Stop Tracee::step() {
  if (is_before_call_) registers.orig_rax = no_real_call;
  call_instruction_ = 0;
  for (;;) {
    const Stop stop = go(PTRACE_SINGLESTEP);
    if (stop.kind != Stop::Kind::Watchdog) return stop;  // else it came late, when the thread was already stopped
  }
}

void Tracee::wait_for_end() const {
  if (is_reaped_) return;
  int status = 0;
  if (is_detached_) {  // a debugger can hold its end back for ever
    for (int tries = 0; tries < 1000 && waitpid(id_, &status, __WALL | WNOHANG) == 0; ++tries) usleep(1000);
    return;
  }
  while (waitpid(id_, &status, __WALL) < 0 ? errno == EINTR : WIFSTOPPED(status)) {}
}

void Tracee::detach() {
  if (has_ended_) return;
  registers.orig_rax = no_real_call;
  trace_request(PTRACE_SETREGS, id_, 0, &registers);
  set_signal_mask(~std::uint64_t{0});  // so that no pending signal comes before SIGSTOP
  syscall(SYS_tkill, id_, SIGSTOP);
  trace_request(PTRACE_DETACH, id_);
  is_detached_ = true;
  for (int tries = 0; tries < 1000 && field_of_real_thread(id_, 3) == "R"; ++tries) usleep(100);
}

bool Tracee::set_breakpoints(const std::vector<Address>& addresses) {
  constexpr std::size_t control_register = 7;
  const auto set_debug_register = [&](std::size_t number, std::uint64_t value) {
    return trace_request(PTRACE_POKEUSER, id_, offsetof(user, u_debugreg) + number * sizeof value, value) == 0;
  };
  if (addresses == breakpoints_) return true;
  std::uint64_t enabled = 0;
  for (std::size_t i = 0; i < addresses.size(); ++i) {
    if (!set_debug_register(i, addresses[i])) return false;
    enabled |= std::uint64_t{1} << (2 * i);
  }
  if (!set_debug_register(control_register, enabled)) return false;
  breakpoints_ = addresses;
  return true;
}

bool Tracee::is_at_breakpoint() const { return std::ranges::contains(breakpoints_, registers.rip); }

// ---- calls

std::uint64_t Tracee::filter_data() const {
  std::uint64_t data = 0;
  trace_request(PTRACE_GETEVENTMSG, id_, 0, &data);
  return data;
}

Arguments Tracee::arguments() const {
  return {registers.rdi, registers.rsi, registers.rdx, registers.r10, registers.r8, registers.r9};
}

void Tracee::set_arguments(const Arguments& values) {
  registers.rdi = values[0], registers.rsi = values[1], registers.rdx = values[2];
  registers.r10 = values[3], registers.r8 = values[4], registers.r9 = values[5];
}

/// For a thread that is inside a call. Returns its result.
long Tracee::finish_call() {
  for (;;) {
    const Stop stop = go(PTRACE_SYSCALL);
    if (stop.kind == Stop::Kind::Ended) return -ESRCH;
    if (stop.kind == Stop::Kind::CallEdge) return static_cast<long>(registers.rax);
  }
}

/// For a thread that is not before a call. It runs the instruction of its last call again, or one that is put there.
long Tracee::make_new_call(long number, const Arguments& values) {
  const bool is_patched = call_instruction_ == 0;
  const Address word = registers.rip & ~Address{7};  // so that it lies in one page
  std::uint64_t code = 0;
  if (is_patched && trace_request(PTRACE_PEEKTEXT, id_, word, &code) != 0) return -EFAULT;
  if (is_patched && trace_request(PTRACE_POKETEXT, id_, word, 0x050f) != 0) return -EFAULT;
  registers.rip = is_patched ? word : call_instruction_;
  registers.orig_rax = no_real_call;
  registers.rax = number;
  set_arguments(values);

  // The kernel puts a signal back into its queue if the signal is blocked when the thread goes on.
  std::uint64_t held = 0;
  Stop stop = go(PTRACE_SYSCALL);
  while (stop.kind != Stop::Kind::CallEdge && stop.kind != Stop::Kind::Ended) {
    if (stop.kind == Stop::Kind::Signal) {
      if ((held & set_of(stop.signal)) != 0) break;  // the instruction is no longer mapped
      held |= set_of(stop.signal);
      set_signal_mask(signal_mask() | held);
    }
    stop = go(PTRACE_SYSCALL, stop.signal);
  }
  if (is_patched) trace_request(PTRACE_POKETEXT, id_, word, code);
  // With a pending signal, clone and execve would begin again and again.
  const bool needs_quiet = number == SYS_clone || number == SYS_execve;
  if (held != 0 && !needs_quiet) set_signal_mask(signal_mask() & ~held);
  const long result = stop.kind == Stop::Kind::CallEdge ? finish_call() : has_ended_ ? -ESRCH : -EFAULT;
  if (is_patched) call_instruction_ = 0;
  if (held != 0 && needs_quiet) set_signal_mask(signal_mask() & ~held);
  if (held != 0 && number == SYS_clone && result > 0) held_in_clone_ = held;
  return result;
}

long Tracee::run(long number, const Arguments& values) {
  std::optional<SignalAction> action;
  if (number == SYS_rt_sigaction && static_cast<int>(values[0]) == SIGSEGV && values[1] != 0)
    action = get<SignalAction>(values[1]);
  if (number == SYS_clone) clone_flags_ = values[0], held_in_clone_ = 0;

  const user_regs_struct saved = registers;
  long result = kernel_restarts_call;
  if (is_before_call_) {
    registers.orig_rax = number;
    set_arguments(values);
    result = finish_call();
  }
  while (result == kernel_restarts_call) result = make_new_call(number, values);

  if (number == SYS_execve && result == 0) {
    call_instruction_ = 0;
    breakpoints_.clear();
    stack_at_exec = registers.rsp;
    const Address handler = fault_action_->has_handler() ? SignalAction::by_default : fault_action_->handler;
    fault_action_ = std::make_shared<SignalAction>(SignalAction{.handler = handler});
    return 0;
  }
  registers = saved;
  if (action && result == 0) *fault_action_ = *action;
  if (number == SYS_rt_sigprocmask && values[1] != 0) blocks_faults_ = (signal_mask() & fault_bit) != 0;
  return result;
}

void Tracee::answer(long result) {
  registers.orig_rax = no_real_call;
  registers.rax = result;
}

void Tracee::repeat_call(long number) {
  answer(number);
  registers.rip -= 2;
}

// ---- memory

std::string Tracee::read(Address address, std::size_t size) const {
  std::string bytes = read_with_traps(address, size);
  if (traps) traps->hide(address, bytes);
  return bytes;
}

std::string Tracee::read_with_traps(Address address, std::size_t size) const {
  constexpr std::size_t piece = 1 << 20;  // so that a wrong size fails before it has taken much memory
  std::string bytes;
  while (bytes.size() < size) {
    const std::size_t done = bytes.size(), more = std::min(piece, size - done);
    bytes.resize(done + more);
    const iovec here{bytes.data() + done, more}, there = remote_piece(address + done, more);
    if (process_vm_readv(id_, &here, 1, &there, 1, 0) != static_cast<ssize_t>(more)) throw Errno{EFAULT};
  }
  return bytes;
}

std::string Tracee::read_text(Address address) const {
  constexpr std::size_t longest = 128 << 10;  // of an argument of execve
  std::string text;
  for (std::size_t most = 256; text.size() <= longest; most = 4096) {
    const Address at = address + text.size();
    const std::string more = read(at, std::min(most, 4096 - at % 4096));
    const std::size_t end = more.find('\0');
    text.append(more, 0, end);
    if (end != std::string::npos) break;
  }
  return text;
}

void Tracee::write(Address address, std::string_view bytes) const {
  const iovec here{const_cast<char*>(bytes.data()), bytes.size()}, there = remote_piece(address, bytes.size());
  if (!bytes.empty() && process_vm_writev(id_, &here, 1, &there, 1, 0) != std::ssize(bytes)) throw Errno{EFAULT};
}

bool Tracee::write_code(Address address, std::string_view bytes) const {
  for (std::uint64_t done = 0, word = 0; done < bytes.size(); done += sizeof word) {
    bytes.copy(reinterpret_cast<char*>(&word), sizeof word, done);
    if (trace_request(PTRACE_POKETEXT, id_, address + done, word) != 0) return false;
  }
  return true;
}

// ---- signals

std::uint64_t Tracee::signal_mask() const {
  std::uint64_t mask = 0;
  trace_request(PTRACE_GETSIGMASK, id_, sizeof mask, &mask);
  return mask;
}

void Tracee::set_signal_mask(std::uint64_t mask) const {
  blocks_faults_ = (mask & fault_bit) != 0;
  trace_request(PTRACE_SETSIGMASK, id_, sizeof mask, &mask);
}

void Tracee::block_trap(bool blocks) const {
  const std::uint64_t mask = blocks ? signal_mask() | set_of(SIGTRAP) : signal_mask() & ~set_of(SIGTRAP);
  trace_request(PTRACE_SETSIGMASK, id_, sizeof mask, &mask);
}

siginfo_t Tracee::signal_info() const {
  siginfo_t info{};
  trace_request(PTRACE_GETSIGINFO, id_, 0, &info);
  return info;
}

void Tracee::set_signal_info(const siginfo_t& info) const { trace_request(PTRACE_SETSIGINFO, id_, 0, &info); }

bool Tracee::has_real_handler(int signal) const {
  return (std::strtoull(field_of_real_thread(id_, 34).c_str(), nullptr, 10) & set_of(signal)) != 0;
}

void Tracee::undo_fault(Address spare) {
  const bool has_handler = fault_action_->has_handler();
  const bool was_blocked = has_handler ? !has_real_handler(SIGSEGV) : blocks_faults_;
  if (has_handler ? was_blocked : fault_action_->handler == SignalAction::ignore) {
    put(spare, *fault_action_);
    run(SYS_rt_sigaction, {SIGSEGV, spare, 0, sizeof fault_bit});
  }
  if (was_blocked) set_signal_mask(signal_mask() | fault_bit);
}

std::string Tracee::vector_registers() const {
  std::string bytes(sizeof(user_fpregs_struct), 0);
  trace_request(PTRACE_GETFPREGS, id_, 0, bytes.data());
  return bytes;
}

}  // namespace faultline::kernel
