// signal.cpp: sending signals, blocking them, and waiting for them.
#include <sys/signalfd.h>

#include "kernel/calls/call.hpp"
#include "kernel/core/pidfd.hpp"
#include "kernel/core/scheduler.hpp"
#include "kernel/core/signals.hpp"

namespace faultline::kernel {
namespace {

void check_size_of_signal_set(std::uint64_t size) {
  if (size != sizeof(SignalSet)) throw Errno{EINVAL};
}

long set_signal_action(Call& call) {
  constexpr std::uint32_t restorer = 0x04000000, expose_tag_bits = 0x800;
  constexpr std::uint32_t known_flags = SA_NOCLDSTOP | SA_NOCLDWAIT | SA_SIGINFO | SA_ONSTACK | SA_RESTART |
                                        SA_NODEFER | SA_RESETHAND | restorer | expose_tag_bits;
  check_size_of_signal_set(call.args[3]);
  const int signal = call.integer(0);
  if (signal < 1 || signal > last_signal) return -EINVAL;
  const SignalAction old = call.process.signals->actions[signal];
  if (call.args[1] != 0) {
    auto action = call.tracee.get<SignalAction>(call.args[1]);
    if (set_of(signal) & unblockable_signals) return -EINVAL;
    action.flags &= known_flags;
    action.mask &= ~unblockable_signals;
    // The real kernel needs only handlers. It must also drop its real signals when a signal becomes ignored.
    const bool is_same_for_kernel = !old.has_handler() && action.handler == SignalAction::by_default;
    if (!is_same_for_kernel) {
      const long result = call.tracee.run(SYS_rt_sigaction, {call.args[0], call.args[1], 0, sizeof(SignalSet)});
      if (result != 0) return result;
    }
    change_action(call.kernel, call.process, signal, action);
  }
  if (call.args[2] != 0) call.tracee.put(call.args[2], old);
  return 0;
}

long change_signal_mask(Call& call) {
  check_size_of_signal_set(call.args[3]);
  const SignalSet old = mask_of(call.thread);
  if (call.args[1] != 0) {
    const auto set = call.tracee.get<SignalSet>(call.args[1]);
    if (call.integer(0) == SIG_BLOCK) set_mask(call.thread, old | set);
    else if (call.integer(0) == SIG_UNBLOCK) set_mask(call.thread, old & ~set);
    else if (call.integer(0) == SIG_SETMASK) set_mask(call.thread, set);
    else return -EINVAL;
  }
  if (call.args[2] != 0) call.tracee.put(call.args[2], old);
  return 0;
}

// ---- sending

template <class Target> long send_checked_signal(Call& call, Target* target, const siginfo_t& info) {
  if (!target) return -ESRCH;
  if (info.si_signo < 0 || info.si_signo > last_signal) return -EINVAL;
  if (info.si_signo == 0 || target->id == call.kernel.init.id) return 0;  // init has no handlers, so it ignores all
  if (info.si_signo >= first_queued_signal && info.si_code != SI_USER && target->signals->pending.is_full())
    return -EAGAIN;
  call.kernel.send_signal(*target, info);
  return 0;
}

Process* process_to_signal(Call& call, int id) {
  Thread* const thread = call.kernel.find_thread(id);
  return thread ? &thread->process : find_process_or_init(call.kernel, id);
}

/// `process` is 0 if it does not matter.
long send_signal_to_thread(Call& call, int process, int id, const siginfo_t& info) {
  if (id <= 0) return -EINVAL;
  const Process* const owner = call.kernel.find_process_of_thread(id);
  if (!owner || (process != 0 && owner->id != process)) return -ESRCH;
  if (Thread* const thread = call.kernel.find_thread(id)) return send_checked_signal(call, thread, info);
  return info.si_signo < 0 || info.si_signo > last_signal ? -EINVAL : 0;  // a thread that has ended never takes it
}

long signal_processes(Call& call) {
  const long id = call.integer(0);
  const siginfo_t info = signal_from(call.process, call.integer(1), SI_USER);
  if (id > 0) return send_checked_signal(call, process_to_signal(call, call.integer(0)), info);
  long result = -ESRCH;
  for (Process& process : call.kernel.processes)
    if (id == -1 ? &process != &call.process : process.group == (id == 0 ? call.process.group : -id))
      result = send_checked_signal(call, &process, info);
  return result;
}

long signal_any_thread(Call& call) {
  return send_signal_to_thread(call, 0, call.integer(0), signal_from(call.process, call.integer(1), SI_TKILL));
}

long signal_thread_of_process(Call& call) {
  if (call.integer(0) <= 0) return -EINVAL;
  return send_signal_to_thread(call, call.integer(0), call.integer(1),
                               signal_from(call.process, call.integer(2), SI_TKILL));
}

/// The arguments from `first` on are the receiver, whose id is `receiver`, the signal, and its information.
siginfo_t queued_signal_info(const Call& call, std::size_t first, int receiver) {
  constexpr std::size_t size_in_kernel = 48;
  siginfo_t info{};
  call.tracee.read(call.args[first + 2], size_in_kernel).copy(reinterpret_cast<char*>(&info), size_in_kernel);
  info.si_signo = call.integer(first + 1);
  if ((info.si_code >= 0 || info.si_code == SI_TKILL) && receiver != call.thread.id) throw Errno{EPERM};
  return info;
}

long queue_signal_for_process(Call& call) {
  return send_checked_signal(call, process_to_signal(call, call.integer(0)),
                             queued_signal_info(call, 0, call.integer(0)));
}

long queue_signal_for_thread(Call& call) {
  if (call.integer(0) <= 0 || call.integer(1) <= 0) return -EINVAL;
  return send_signal_to_thread(call, call.integer(0), call.integer(1), queued_signal_info(call, 1, call.integer(1)));
}

/// pidfd_send_signal also accepts a descriptor of /proc/PID.
int pid_of_descriptor(const Description& description) {
  if (const auto* const pidfd = dynamic_cast<const Pidfd*>(&description)) return pidfd->pid;
  constexpr std::string_view proc = "/proc/";
  const std::string path = description.name();
  if (!path.starts_with(proc) || path.find_first_not_of("0123456789", proc.size()) != std::string::npos)
    throw Errno{EBADF};
  return std::stoi(path.substr(proc.size()));
}

long sys_pidfd_send_signal(Call& call) {
  if (call.integer(3) != 0) return -EINVAL;
  const int pid = pid_of_descriptor(*call.description(call.integer(0)));
  const bool has_info = call.args[2] != 0;
  if (has_info && call.tracee.get<int>(call.args[2]) != call.integer(1)) return -EINVAL;
  const siginfo_t info =
      has_info ? queued_signal_info(call, 0, pid) : signal_from(call.process, call.integer(1), SI_USER);
  return send_checked_signal(call, find_process_or_init(call.kernel, pid), info);
}

// ---- waiting

long wait_for_any_handler(Call& call) {
  return call.wait([] { return false; });
}

long suspend_with_mask(Call& call) {
  check_size_of_signal_set(call.args[1]);
  if (call.args[0] == 0) return -EFAULT;
  call.use_signal_mask(call.args[0]);
  return wait_for_any_handler(call);
}

long list_pending_signals(Call& call) {
  if (call.args[1] > sizeof(SignalSet)) return -EINVAL;
  const SignalSet set = pending_for(call.thread) & mask_of(call.thread);
  call.tracee.write(call.args[0], bytes_of(set).substr(0, call.args[1]));
  return 0;
}

long wait_for_signal_of_set(Call& call) {
  check_size_of_signal_set(call.args[3]);
  const SignalSet set = call.tracee.get<SignalSet>(call.args[0]) & ~unblockable_signals;
  std::optional<Deadline> deadline;
  if (call.args[2] != 0) deadline = call.kernel.clocks.after(to_duration(call.tracee.get<timespec>(call.args[2])));
  const std::optional<siginfo_t> info = take_pending(call.thread, set);
  if (!info)
    return call.wait([&thread = call.thread, set] { return (pending_for(thread) & set) != 0; }, deadline, -EAGAIN);
  if (call.args[1] != 0) call.tracee.put(call.args[1], *info);
  return info->si_signo;
}

/// A signalfd. It shows the signals of the thread that uses it.
class SignalReader : public Description {
 public:
  SignalReader(const Scheduler& scheduler, SignalSet set) : wanted(set), scheduler_(scheduler) {}

  unsigned events() const override {
    const Thread* const thread = scheduler_.caller();
    return thread && (pending_for(*thread) & wanted) ? POLLIN : 0;
  }
  Edges edges(unsigned /*wanted*/) const override {
    const Thread* const thread = scheduler_.caller();
    return thread ? thread->process.signals->arrivals : Edges{};
  }
  long read(std::string& out, std::size_t most) override {
    if (most < sizeof(signalfd_siginfo)) return -EINVAL;
    out.clear();
    while (events() != 0 && out.size() + sizeof(signalfd_siginfo) <= most)
      out += bytes_of(entry_for(*take_pending(*scheduler_.caller(), wanted)));
    return out.empty() ? -EAGAIN : std::ssize(out);
  }
  std::string name() const override { return "anon_inode:[signalfd]"; }

  SignalSet wanted;

 private:
  static signalfd_siginfo entry_for(const siginfo_t& info) {
    signalfd_siginfo entry{};
    entry.ssi_signo = info.si_signo;
    entry.ssi_errno = info.si_errno;
    entry.ssi_code = info.si_code;
    if (info.si_code == SI_TIMER) {
      entry.ssi_tid = info.si_timerid;
      entry.ssi_overrun = info.si_overrun;
    } else if (info.si_signo != SIGCHLD && info.si_code >= POLL_IN && info.si_code <= POLL_HUP) {
      entry.ssi_band = info.si_band;
      entry.ssi_fd = info.si_fd;
    } else {
      entry.ssi_pid = info.si_pid;
      entry.ssi_uid = info.si_uid;
    }
    if (info.si_code < 0) {
      entry.ssi_int = info.si_int;
      entry.ssi_ptr = reinterpret_cast<std::uint64_t>(info.si_ptr);
    } else if (info.si_signo == SIGCHLD) {
      entry.ssi_status = info.si_status;
    }
    return entry;
  }

  const Scheduler& scheduler_;
};

long open_signal_reader(Call& call, int flags) {
  check_size_of_signal_set(call.args[2]);
  const SignalSet set = call.tracee.get<SignalSet>(call.args[1]) & ~unblockable_signals;
  if (flags & ~(SFD_CLOEXEC | SFD_NONBLOCK)) return -EINVAL;
  if (call.integer(0) == -1)
    return call.add_descriptor(std::make_shared<SignalReader>(*call.kernel.scheduler, set), flags);
  call.description_as<SignalReader>(call.integer(0), EINVAL)->wanted = set;
  ++call.process.signals->arrivals;
  return call.integer(0);
}

}  // namespace

Handlers signal_calls() {
  return {{SYS_rt_sigaction, set_signal_action},
          {SYS_rt_sigprocmask, change_signal_mask},
          {SYS_kill, signal_processes},
          {SYS_tkill, signal_any_thread},
          {SYS_tgkill, signal_thread_of_process},
          {SYS_rt_sigqueueinfo, queue_signal_for_process},
          {SYS_rt_tgsigqueueinfo, queue_signal_for_thread},
          {SYS_pidfd_send_signal, sys_pidfd_send_signal},
          {SYS_pause, wait_for_any_handler},
          {SYS_rt_sigsuspend, suspend_with_mask},
          {SYS_rt_sigpending, list_pending_signals},
          {SYS_rt_sigtimedwait, wait_for_signal_of_set},
          {SYS_signalfd, [](Call& call) { return open_signal_reader(call, 0); }},
          {SYS_signalfd4, [](Call& call) { return open_signal_reader(call, call.integer(3)); }}};
}

}  // namespace faultline::kernel
