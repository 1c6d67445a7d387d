#include "kernel/core/signals.hpp"

#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <bit>
#include <cstring>

#include "kernel/core/scheduler.hpp"
#include "kernel/files/parts.hpp"
#include "kernel/ptrace/tracer.hpp"

namespace faultline::kernel {
namespace {

/// Throws StoreError if the host's disk is full, which raises SIGBUS in a program that writes to a mapped file.
void require_space_of_host(Store& store) {
  constexpr std::size_t probe_bytes = 1 << 16;
  const std::string name = store.create();
  store.write(name, 0, std::string(probe_bytes, 'x'));
  store.remove(name);
}

constexpr SignalSet stopping_signals = set_of(SIGSTOP) | set_of(SIGTSTP) | set_of(SIGTTIN) | set_of(SIGTTOU);
constexpr SignalSet harmless_signals = set_of(SIGCHLD) | set_of(SIGCONT) | set_of(SIGURG) | set_of(SIGWINCH);
constexpr int status_of_continuation = 0xffff;

int first_signal_of(SignalSet set) { return std::countr_zero(set) + 1; }

bool ignores_signal(const Process& process, int signal) {
  const Address handler = process.signals->actions[signal].handler;
  return handler == SignalAction::ignore ||
         (handler == SignalAction::by_default && (harmless_signals & set_of(signal)));
}

bool is_live_thread_of(const Thread& thread, const Process& process) {
  return &thread.process == &process && !thread.has_ended;
}

void drop_signals(Kernel& kernel, Process& process, SignalSet set) {
  process.signals->pending.drop(set);
  for (Thread& thread : kernel.threads)
    if (&thread.process == &process) thread.signals->pending.drop(set);
}

void forget_real_signals(const Kernel& kernel, const Process& process, SignalSet set) {
  for (const Thread& thread : kernel.threads)
    if (&thread.process == &process) thread.signals->really_pending &= ~set;
}

void send_real_signal(const Kernel& kernel, Thread& thread, int signal) {
  if (thread.signals->really_pending & set_of(signal)) return;
  // In the real kernel too, SIGCONT and the stopping signals remove each other.
  if (signal == SIGCONT) forget_real_signals(kernel, thread.process, stopping_signals);
  if (stopping_signals & set_of(signal)) forget_real_signals(kernel, thread.process, set_of(SIGCONT));
  if (syscall(SYS_tgkill, thread.process.real_id, thread.tracee.id(), signal) == 0)
    thread.signals->really_pending |= set_of(signal);
}

void report_stop_or_continuation(Kernel& kernel, Process& process, int status) {
  process.is_stopped = status != status_of_continuation;
  process.change = status;
  Process* const parent = kernel.find_process(process.parent);
  if (parent && !(parent->signals->actions[SIGCHLD].flags & SA_NOCLDSTOP))
    kernel.send_signal(*parent, signal_about(process, status));
}

void act_without_handler(Kernel& kernel, Process& process, int signal) {
  if (process.status || ignores_signal(process, signal)) return;
  if (!(stopping_signals & set_of(signal))) process.status = signal;
  else if (!process.is_stopped && (signal == SIGSTOP || !is_in_orphaned_group(kernel, process)))
    report_stop_or_continuation(kernel, process, W_STOPCODE(signal));
}

void interrupt_stopped_waits(Kernel& kernel, const Process& process) {
  for (Thread& thread : kernel.threads)
    if (&thread.process == &process && thread.wait && thread.wait->fails_after_stop)
      thread.wait = Wait{.is_over = [] { return true; }, .then = [](Call&) -> long { return -EINTR; }};
}

void post_signal(Kernel& kernel, Process& process, PendingSignals& pending, const siginfo_t& info, bool is_blocked) {
  const int signal = info.si_signo;
  const Thread* const sender = kernel.scheduler->caller();
  if (signal == SIGABRT && info.si_pid == process.id && sender && &sender->process == &process)
    kernel.scheduler->show_stack(signal);
  if (stopping_signals & set_of(signal)) drop_signals(kernel, process, set_of(SIGCONT));
  if (signal == SIGCONT) {
    drop_signals(kernel, process, stopping_signals);
    if (process.is_stopped) {
      interrupt_stopped_waits(kernel, process);
      report_stop_or_continuation(kernel, process, status_of_continuation);
    }
  }
  const bool must_wait = is_blocked || process.signals->actions[signal].has_handler() ||
                         (process.is_stopped && signal != SIGKILL && !ignores_signal(process, signal));
  if (!must_wait) return act_without_handler(kernel, process, signal);
  pending.add(info);
  ++process.signals->arrivals;
}

void begin_handler(Thread& thread, int signal) {
  thread.signals->delivered = signal;
  SignalAction& action = thread.process.signals->actions[signal];
  if (action.flags & SA_RESETHAND) action.handler = SignalAction::by_default;
}

}  // namespace

void PendingSignals::add(const siginfo_t& info) {
  if (set_ & set_of(info.si_signo)) {
    for (siginfo_t& earlier : queue_) {
      if (info.si_code != SI_TIMER || earlier.si_code != SI_TIMER || earlier.si_timerid != info.si_timerid) continue;
      earlier.si_overrun = static_cast<int>(std::min<long>(1L + earlier.si_overrun + info.si_overrun, INT32_MAX));
      return;
    }
    if (info.si_code != SI_TIMER && (info.si_signo < first_queued_signal || is_full())) return;
  }
  queue_.push_back(info);
  set_ |= set_of(info.si_signo);
}

siginfo_t PendingSignals::take(int signal) {
  const auto found = std::ranges::find(queue_, signal, &siginfo_t::si_signo);
  const siginfo_t info = *found;
  queue_.erase(found);
  if (!std::ranges::contains(queue_, signal, &siginfo_t::si_signo)) set_ &= ~set_of(signal);
  return info;
}

void PendingSignals::drop(SignalSet set) {
  std::erase_if(queue_, [set](const siginfo_t& info) { return (set & set_of(info.si_signo)) != 0; });
  set_ &= ~set;
}

siginfo_t signal_from(const Process& sender, int signal, int code) {
  siginfo_t info = kernel_signal(signal);
  info.si_code = code;
  info.si_pid = sender.id;
  info.si_uid = sender.credentials.user.real;
  return info;
}

siginfo_t kernel_signal(int signal) {
  siginfo_t info;
  std::memset(&info, 0, sizeof info);
  info.si_signo = signal;
  info.si_code = SI_KERNEL;
  return info;
}

void signal_group(Kernel& kernel, int group, const siginfo_t& info) {
  for (Process& process : kernel.processes)
    if (process.group == group) kernel.send_signal(process, info);
}

bool is_in_orphaned_group(Kernel& kernel, const Process& process) {
  return std::ranges::none_of(kernel.processes, [&](const Process& member) {
    const Process* const parent = member.group == process.group ? kernel.find_process(member.parent) : nullptr;
    return parent && !member.is_zombie && parent->group != member.group && parent->session == member.session;
  });
}

siginfo_t signal_about(const Process& child, int status) {
  const auto with = [&](int code, int value) {
    siginfo_t info = signal_from(child, SIGCHLD, code);
    info.si_status = value;
    return info;
  };
  if (status == status_of_continuation) return with(CLD_CONTINUED, SIGCONT);
  if (WIFSTOPPED(status)) return with(CLD_STOPPED, WSTOPSIG(status));
  return WIFEXITED(status) ? with(CLD_EXITED, WEXITSTATUS(status)) : with(CLD_KILLED, WTERMSIG(status));
}

SignalSet mask_of(const Thread& thread) {
  ThreadSignals& signals = *thread.signals;
  if (signals.temporary_mask) return *signals.temporary_mask;
  if (!signals.known_mask) signals.known_mask = thread.tracee.signal_mask();
  return *signals.known_mask;
}

void set_mask(Thread& thread, SignalSet mask) {
  mask &= ~unblockable_signals;
  if (thread.signals->known_mask != mask) thread.tracee.set_signal_mask(mask);
  thread.signals->known_mask = mask;
}

std::optional<siginfo_t> take_pending(Thread& thread, SignalSet set) {
  for (PendingSignals* pending : {&thread.signals->pending, &thread.process.signals->pending})
    if (pending->set() & set) return pending->take(first_signal_of(pending->set() & set));
  return std::nullopt;
}

void change_action(Kernel& kernel, Process& process, int signal, const SignalAction& action) {
  process.signals->actions[signal] = action;
  if (!ignores_signal(process, signal)) return;
  drop_signals(kernel, process, set_of(signal));
  forget_real_signals(kernel, process, set_of(signal));
}

void Kernel::send_signal(Process& process, const siginfo_t& info) {
  if (process.status) return;
  const auto accepts = [&](const Thread& thread) {
    return is_live_thread_of(thread, process) && !(mask_of(thread) & set_of(info.si_signo));
  };
  // Linux asks only the first thread whether it keeps a signal that the process ignores.
  const auto first = std::ranges::find_if(threads, [&](const Thread& one) { return is_live_thread_of(one, process); });
  if (first == threads.end()) return;
  const bool is_taken =
      ignores_signal(process, info.si_signo) ? accepts(*first) : std::ranges::any_of(threads, accepts);
  post_signal(*this, process, process.signals->pending, info, !is_taken);
}

void Kernel::send_signal(Thread& thread, const siginfo_t& info) {
  if (thread.process.status || thread.has_ended) return;
  post_signal(*this, thread.process, thread.signals->pending, info, (mask_of(thread) & set_of(info.si_signo)) != 0);
}

// The oldest thread that does not block a signal of the process gets it. Python, for example, relies on that.
SignalSet signals_to_take(const Kernel& kernel, const Thread& thread) {
  if (pending_for(thread) == 0) return 0;
  const SignalSet open = ~mask_of(thread);
  SignalSet common = thread.process.signals->pending.set() & open;
  for (auto older = kernel.threads.begin(); common != 0 && &*older != &thread; ++older)
    if (is_live_thread_of(*older, thread.process)) common &= mask_of(*older);
  return common | (thread.signals->pending.set() & open);
}

int find_interruption(Kernel& kernel, Thread& thread) {
  while (!thread.process.status && !thread.process.is_stopped) {
    const SignalSet set = signals_to_take(kernel, thread);
    if (set == 0) break;
    const int signal = first_signal_of(set);
    if (thread.process.signals->actions[signal].has_handler()) {
      PendingSignals& own = thread.signals->pending;
      if (!(own.set() & set_of(signal))) own.add(thread.process.signals->pending.take(signal));
      return signal;
    }
    take_pending(thread, set_of(signal));
    act_without_handler(kernel, thread.process, signal);
  }
  return 0;
}

// Only the real sigsuspend can run a handler with one mask, and let it return to another. It ends at once, because the
// real signal is pending.
void end_temporary_mask(Kernel& kernel, Thread& thread, bool is_interrupted) {
  if (!thread.signals->temporary_mask) return;
  const SignalSet mask = *thread.signals->temporary_mask;
  const int signal = is_interrupted ? find_interruption(kernel, thread) : 0;
  thread.signals->temporary_mask.reset();
  if (signal == 0 || mask == mask_of(thread)) return;
  send_real_signal(kernel, thread, signal);
  if (thread.signals->really_pending & set_of(signal))
    thread.tracee.run(SYS_rt_sigsuspend, {kernel.tracer->copy_to_scratch(bytes_of(mask)), sizeof mask});
}

void send_real_signals(const Kernel& kernel, Thread& thread) {
  const SignalSet unsent = pending_for(thread) & ~thread.signals->really_pending & ~unblockable_signals;
  if (unsent == 0) return;
  for (SignalSet set = unsent & (mask_of(thread) | signals_to_take(kernel, thread)); set != 0; set &= set - 1)
    send_real_signal(kernel, thread, first_signal_of(set));
}

bool take_signal(Kernel& kernel, Thread& thread, int signal) {
  Process& process = thread.process;
  const bool has_handler = process.signals->actions[signal].has_handler();
  constexpr SignalSet faults =
      set_of(SIGSEGV) | set_of(SIGBUS) | set_of(SIGILL) | set_of(SIGFPE) | set_of(SIGTRAP) | set_of(SIGSYS);
  if ((faults & set_of(signal)) && thread.tracee.signal_info().si_code > 0) {
    if (signal == SIGBUS) require_space_of_host(kernel.files->parts().store);
    kernel.scheduler->show_stack(signal);
    // The real kernel removes the handler of a fault that is blocked, such as of one inside this handler.
    if (has_handler && thread.tracee.has_real_handler(signal)) begin_handler(thread, signal);
    else process.status = signal;
    return true;
  }
  if (!(thread.signals->really_pending & set_of(signal))) return false;
  thread.signals->really_pending &= ~set_of(signal);
  const std::optional<siginfo_t> info = take_pending(thread, set_of(signal));
  if (!info) return true;  // another thread has taken it
  if (has_handler) {
    thread.tracee.set_signal_info(*info);
    begin_handler(thread, signal);
  } else {
    act_without_handler(kernel, process, signal);
  }
  return true;
}

}  // namespace faultline::kernel
