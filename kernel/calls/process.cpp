// process.cpp: making and ending threads and processes.
#include <sched.h>

#include "kernel/calls/call.hpp"
#include "kernel/calls/memory.hpp"
#include "kernel/core/lifetime.hpp"
#include "kernel/core/pidfd.hpp"
#include "kernel/core/scheduler.hpp"
#include "kernel/core/signals.hpp"
#include "kernel/core/system_profile.hpp"

namespace faultline::kernel {
namespace {

Process& add_child_process(Call& call, std::uint32_t flags, pid_t real_id) {
  Process& parent = call.process;
  Process& child = add_process(call.kernel);
  const bool is_sibling = (flags & CLONE_PARENT) != 0;
  child.parent = is_sibling ? parent.parent : parent.id;
  child.parent_thread = is_sibling ? parent.parent_thread : call.thread.id;
  child.signal_at_end = is_sibling ? parent.signal_at_end : static_cast<int>(flags & CSIGNAL);
  if (child.signal_at_end > last_signal) child.signal_at_end = 0;
  child.group = parent.group;
  child.session = parent.session;
  child.command = parent.command;
  child.real_id = real_id;
  child.name = parent.name;
  child.program = parent.program;
  child.arguments = parent.arguments;
  child.environment = parent.environment;
  child.terminal = parent.terminal;
  child.folder = parent.folder;
  child.umask = parent.umask;
  child.credentials = parent.credentials;
  child.descriptors = parent.descriptors;
  child.settings = parent.settings;
  child.signals->actions = parent.signals->actions;
  inherit_memory(child, parent, (flags & CLONE_VM) != 0);
  return child;
}

void store_new_id(const Tracee& tracee, Address address, int id) {
  try {
    tracee.put(address, id);
  } catch (const Errno&) {
    return;  // as in Linux, clone succeeds all the same
  }
}

/// The parent of vfork waits until the child has called execve, or has ended. No handler interrupts that.
long wait_for_child_of_vfork(Call& call, int id) {
  const auto is_over = [&kernel = call.kernel, id] {
    const Process* const child = kernel.find_process(id);
    return !child || child->has_executed || child->status;
  };
  call.thread.wait = Wait{.is_over = is_over, .then = [id](Call&) -> long { return id; }};
  return Call::waits;
}

long clone_thread_or_process(Call& call, Arguments args) {
  constexpr std::uint32_t of_threads = CLONE_THREAD | CLONE_SIGHAND | CLONE_FILES | CLONE_FS;
  constexpr std::uint32_t simulated = CSIGNAL | CLONE_PARENT | CLONE_VFORK | CLONE_PARENT_SETTID | CLONE_CHILD_SETTID |
                                      CLONE_CHILD_CLEARTID | CLONE_DETACHED | CLONE_UNTRACED | CLONE_PTRACE | CLONE_IO |
                                      CLONE_PIDFD;
  constexpr std::uint32_t real = of_threads | CLONE_VM | CLONE_SETTLS | CLONE_SYSVSEM;
  // The helper of LeakSanitizer runs while all threads are suspended, so it cannot tell a copied descriptor table.
  if (args[0] == (CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_UNTRACED)) args[0] = CLONE_VM;
  const auto flags = static_cast<std::uint32_t>(args[0]);
  const bool is_thread = (flags & CLONE_THREAD) != 0;
  if ((is_thread && !(flags & CLONE_SIGHAND)) || ((flags & CLONE_SIGHAND) && !(flags & CLONE_VM))) return -EINVAL;
  if ((flags & CLONE_PIDFD) && (flags & (CLONE_THREAD | CLONE_PARENT_SETTID | CLONE_DETACHED))) return -EINVAL;
  if (flags & ~(simulated | real)) return call.lacks("with a namespace", EINVAL);
  if ((flags & of_threads) != (is_thread ? of_threads : 0) || (is_thread && (flags & CLONE_VFORK)))
    return call.lacks("for something between a thread and a process", EINVAL);
  if (call.kernel.threads.size() + call.kernel.processes.size() >= threads_max)
    return call.lacks("for more than " + std::to_string(threads_max) + " threads and processes", EAGAIN);
  // This comes first because it can fail. The descriptor is added last, so that the child does not inherit it.
  if (flags & CLONE_PIDFD) call.tracee.put(args[2], call.process.descriptors.lowest_free());

  // The real kernel must store no real id, and must not wait. The supervisor is the real parent of each process, so no
  // program gets a real SIGCHLD.
  args[0] = (flags & real) | (is_thread ? 0 : CLONE_PARENT | SIGCHLD);
  const long real_id = call.tracee.run(SYS_clone, args);
  if (real_id == -EAGAIN || real_id == -ENOMEM) call.kernel.note_gap("the host had no room for another thread");
  if (real_id < 0) return real_id;
  const Tracee tracee = Tracee::adopt(static_cast<pid_t>(real_id), call.tracee);

  Process& process = is_thread ? call.process : add_child_process(call, flags, tracee.id());
  Thread& child = add_thread(call.kernel, process, tracee, is_thread ? ++call.kernel.last_id : process.id);
  child.name = call.thread.name;
  if (flags & CLONE_PIDFD) call.add_descriptor(std::make_shared<Pidfd>(call.kernel, child.id), O_CLOEXEC);
  if (flags & CLONE_PARENT_SETTID) store_new_id(call.tracee, args[2], child.id);
  if (flags & CLONE_CHILD_SETTID) store_new_id(child.tracee, args[3], child.id);
  if (flags & CLONE_CHILD_CLEARTID) child.cleared_at_end = args[3];
  return flags & CLONE_VFORK ? wait_for_child_of_vfork(call, child.id) : child.id;
}

long exit_process(Call& call) {
  call.process.status = (call.integer(0) & 0xff) << 8;
  return 0;
}

long exit_thread(Call& call) {
  if (count_threads(call.kernel, call.process) == 1) return exit_process(call);
  end_thread(call.kernel, call.thread);
  return 0;
}

long set_address_of_thread_id(Call& call) {
  call.thread.cleared_at_end = call.args[0];
  return call.thread.id;
}

long yield_to_other_threads(Call& call) {
  call.kernel.scheduler->end_turn();
  return 0;
}

}  // namespace

Handlers process_calls() {
  return {{SYS_clone, [](Call& call) { return clone_thread_or_process(call, call.args); }},
          {SYS_fork, [](Call& call) { return clone_thread_or_process(call, {SIGCHLD}); }},
          {SYS_vfork, [](Call& call) { return clone_thread_or_process(call, {CLONE_VM | CLONE_VFORK | SIGCHLD}); }},
          {SYS_exit, exit_thread},
          {SYS_exit_group, exit_process},
          {SYS_set_tid_address, set_address_of_thread_id},
          {SYS_sched_yield, yield_to_other_threads}};
}

}  // namespace faultline::kernel
