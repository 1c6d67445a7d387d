#include "kernel/core/lifetime.hpp"

#include <sys/syscall.h>
#include <sys/wait.h>

#include "kernel/calls/memory.hpp"
#include "kernel/core/futexes.hpp"
#include "kernel/core/scheduler.hpp"
#include "kernel/core/signals.hpp"
#include "kernel/core/stop_causes.hpp"
#include "kernel/terminal/terminal.hpp"

namespace faultline::kernel {
namespace {

void signal_end_of_parent(Kernel& kernel, Process& child) {
  if (child.signal_at_end_of_parent == 0) return;
  const Process* const parent = kernel.find_process(child.parent);
  kernel.send_signal(child, signal_from(parent ? *parent : kernel.init, child.signal_at_end_of_parent, SI_USER));
}

/// Tells the parent of a zombie. Returns false if nobody will wait for it.
bool announce_zombie(Kernel& kernel, const Process& zombie) {
  Process* const parent = kernel.find_process(zombie.parent);
  if (!parent) return false;
  siginfo_t info = signal_about(zombie, *zombie.status);
  info.si_signo = zombie.signal_at_end;
  const SignalAction& action = parent->signals->actions[SIGCHLD];
  const bool is_usual = zombie.signal_at_end == SIGCHLD;
  if (is_usual && action.handler == SignalAction::ignore) return false;
  if (info.si_signo != 0) kernel.send_signal(*parent, info);
  return !is_usual || !(action.flags & SA_NOCLDWAIT);
}

void hand_over_children(Kernel& kernel, const Process& parent) {
  const Process* heir = kernel.find_process(parent.parent);
  while (heir && (heir->status || !heir->adopts_orphans)) heir = kernel.find_process(heir->parent);
  for (auto child = kernel.processes.begin(); child != kernel.processes.end();) {
    bool stays = true;
    if (child->parent == parent.id) {
      signal_end_of_parent(kernel, *child);
      child->parent = child->parent_thread = heir ? heir->id : 1;
      child->signal_at_end = SIGCHLD;
      stays = !child->is_zombie || announce_zombie(kernel, *child);
    }
    child = stays ? std::next(child) : kernel.processes.erase(child);
  }
}

void destroy_ended_threads(Kernel& kernel) {
  kernel.threads.remove_if([&](const Thread& thread) {
    if (thread.has_ended) kernel.scheduler->forget(thread);
    return thread.has_ended;
  });
}

bool is_status_of_crash(int status) {
  constexpr int signals[] = {SIGSEGV, SIGABRT, SIGBUS, SIGILL, SIGFPE, SIGTRAP, SIGSYS};
  return WIFSIGNALED(status) && std::ranges::contains(signals, WTERMSIG(status));
}

void add_end_to_output(Kernel& kernel, const Process& zombie, int status) {
  const bool leaves_others = std::ranges::any_of(
      kernel.processes, [&](const Process& one) { return one.command == zombie.command && !one.is_zombie; });
  const StopCause cause = explain_end(kernel, zombie, status);
  if (zombie.is_first) return kernel.output.ends.push_back({zombie.command, status, leaves_others, cause});
  if (is_status_of_crash(status)) kernel.output.crashes.push_back({zombie.command, status, zombie.name, cause});
  if (leaves_others) return;
  kernel.output.emptied.push_back(zombie.command);
  if (has_just_stopped_for_error(kernel, zombie.command)) kernel.output.emptied_by_error.insert(zombie.command);
}

/// The process groups that have a stopped member, and that a shell could continue.
std::set<int> stopped_jobs(Kernel& kernel) {
  std::set<int> groups;
  for (const Process& process : kernel.processes)
    if (process.is_stopped && !is_in_orphaned_group(kernel, process)) groups.insert(process.group);
  return groups;
}

/// POSIX requires this of an exit, because these jobs would otherwise stay stopped forever.
void hang_up_orphaned_jobs(Kernel& kernel, std::set<int> jobs) {
  for (const Process& process : kernel.processes) {
    if (!process.is_stopped || jobs.erase(process.group) == 0 || !is_in_orphaned_group(kernel, process)) continue;
    for (const int signal : {SIGHUP, SIGCONT}) signal_group(kernel, process.group, kernel_signal(signal));
  }
}

void make_zombie(Kernel& kernel, Process& process) {
  const std::set<int> jobs = stopped_jobs(kernel);
  end_real_process(kernel, process);
  destroy_ended_threads(kernel);
  for (Thread& thread : kernel.threads)
    if (thread.traced_by == process.id) thread.traced_by = 0;
  forget_memory(process);
  process.timers.reset();
  leave_terminal(kernel, process);
  Descriptors& descriptors = process.descriptors;
  while (!descriptors.entries.empty()) descriptors.close(descriptors.entries.begin()->first, process.id);
  process.is_zombie = true;
  process.is_stopped = false;
  process.change.reset();
  add_end_to_output(kernel, process, *process.status);
  hand_over_children(kernel, process);
  hang_up_orphaned_jobs(kernel, jobs);
  if (!announce_zombie(kernel, process))
    kernel.processes.remove_if([&](const Process& one) { return &one == &process; });
}

}  // namespace

Process& add_process(Kernel& kernel) {
  Process& process = kernel.processes.emplace_back();
  process.id = process.group = process.session = ++kernel.last_id;
  process.started = kernel.clocks.read(CLOCK_BOOTTIME);
  process.signals = std::make_shared<ProcessSignals>();
  process.credentials = kernel.init.credentials;
  return process;
}

Thread& add_thread(Kernel& kernel, Process& process, const Tracee& tracee, int id) {
  kernel.threads.push_back(
      {.id = id, .process = process, .tracee = tracee, .signals = std::make_shared<ThreadSignals>()});
  kernel.threads.back().started = kernel.clocks.read(CLOCK_BOOTTIME);
  return kernel.threads.back();
}

std::size_t count_threads(const Kernel& kernel, const Process& process) {
  return std::ranges::count_if(kernel.threads,
                               [&](const Thread& thread) { return &thread.process == &process && !thread.has_ended; });
}

const Thread* first_live_thread(const Kernel& kernel, const Process& process) {
  for (const Thread& thread : kernel.threads)
    if (&thread.process == &process && !thread.has_ended) return &thread;
  return nullptr;
}

Process* find_process_or_init(Kernel& kernel, int id) {
  return id == kernel.init.id ? &kernel.init : kernel.find_process(id);
}

void end_thread(Kernel& kernel, Thread& thread) {
  release_robust_futexes(kernel, thread);
  clear_thread_id(kernel, thread);
  thread.has_ended = true;
  for (Process& child : kernel.processes) {
    if (child.parent_thread != thread.id) continue;
    signal_end_of_parent(kernel, child);
    child.parent_thread = child.parent;
  }
  // The first thread stays stopped until its process ends, because the real kernel reports its end only then.
  if (thread.tracee.id() == thread.process.real_id) return;
  thread.tracee.run(SYS_exit, {});
}

// Each process ends by a real SIGKILL from here, so its threads never race to their end.
void end_real_process(Kernel& kernel, Process& process, const Thread* spared) {
  std::vector<Thread*> ending;
  for (Thread& thread : kernel.threads)
    if (&thread.process == &process && &thread != spared && !thread.has_ended) ending.push_back(&thread);
  for (Thread* thread : ending) {
    thread->has_ended = true;
    thread->futex.reset();
  }
  if (process.real_id == 0) return;
  for (Thread* thread : ending) release_robust_futexes(kernel, *thread);
  const auto found = std::ranges::find(ending, process.real_id, [](const Thread* one) { return one->tracee.id(); });
  const Tracee first = found == ending.end() ? Tracee(process.real_id) : (*found)->tracee;
  if (!first.has_ended()) ::kill(process.real_id, SIGKILL);  // else the host may have given its id to another process
  for (const Thread* thread : ending)
    if (thread->tracee.id() != process.real_id) thread->tracee.wait_for_end();
  first.wait_for_end();
  process.real_id = 0;
}

bool reap_ended_processes(Kernel& kernel) {
  destroy_ended_threads(kernel);
  for (bool has_reaped = false;; has_reaped = true) {
    const auto ended =
        std::ranges::find_if(kernel.processes, [](const Process& one) { return one.status && !one.is_zombie; });
    if (ended == kernel.processes.end()) return has_reaped;
    make_zombie(kernel, *ended);
  }
}

void kill_all_processes(Kernel& kernel) {
  for (Process& process : kernel.processes) {
    if (process.status) continue;
    process.status = SIGKILL;
    process.is_first = false;
  }
  reap_ended_processes(kernel);
}

}  // namespace faultline::kernel
