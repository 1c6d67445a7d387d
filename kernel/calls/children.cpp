// children.cpp: waiting for child processes.
#include <sys/resource.h>
#include <sys/wait.h>

#include "kernel/calls/settings.hpp"
#include "kernel/core/pidfd.hpp"
#include "kernel/core/signals.hpp"

namespace faultline::kernel {
namespace {

constexpr int options_of_all_waits =
    WNOHANG | WUNTRACED | WCONTINUED | __WNOTHREAD | __WALL | static_cast<int>(__WCLONE);

struct WantedChildren {
  int parent;
  idtype_t kind;
  int id;
  int options;  ///< of waitid

  bool includes(const Process& child) const {
    const bool is_clone = child.signal_at_end != SIGCHLD;
    if (child.parent != parent || (!(options & __WALL) && is_clone != ((options & __WCLONE) != 0))) return false;
    if (child.is_zombie && !(options & WEXITED)) return false;
    return kind == P_ALL || id == (kind == P_PID ? child.id : child.group);
  }
  bool has_status_to_report(const Process& child) const {
    if (!includes(child)) return false;
    return child.is_zombie || (child.change && (options & (child.is_stopped ? WSTOPPED : WCONTINUED)));
  }
};

/// Calls `report` with a child and its status, and returns the id of the child. Returns 0 if WNOHANG finds none.
template <class Report> long wait_for_status_of_child(Call& call, WantedChildren wanted, Address usage, Report report) {
  std::list<Process>& processes = call.kernel.processes;
  const auto has_status_to_report = [wanted](const Process& child) { return wanted.has_status_to_report(child); };
  const auto has_no_such_child = [wanted, &processes] {
    return std::ranges::none_of(processes, [&](const Process& child) { return wanted.includes(child); });
  };
  const auto child = std::ranges::find_if(processes, has_status_to_report);
  if (child == processes.end()) {
    if (has_no_such_child()) return -ECHILD;
    if (wanted.options & WNOHANG) return 0;
    return call.wait_or_repeat(
        [=, &processes] { return std::ranges::any_of(processes, has_status_to_report) || has_no_such_child(); });
  }
  const int id = child->id, status = child->is_zombie ? *child->status : *child->change;
  const siginfo_t info = signal_about(*child, status);
  const Duration used = child->cpu_time + child->children_cpu_time;
  if (!(wanted.options & WNOWAIT)) {
    if (child->is_zombie) call.process.children_cpu_time += used;
    child->change.reset();
    if (child->is_zombie) processes.erase(child);
  }
  report(status, info);
  if (usage != 0) call.tracee.put(usage, usage_for(used));
  return id;
}

long wait_with_status(Call& call) {
  const int id = call.integer(0), options = call.integer(2);
  if (options & ~options_of_all_waits) return -EINVAL;
  if (id == INT_MIN) return -ESRCH;
  Thread* const traced = call.kernel.find_thread(id);
  if (traced && traced->traced_by == call.process.id && traced->has_unreported_stop) {
    traced->has_unreported_stop = false;
    if (call.args[1] != 0) call.tracee.put(call.args[1], W_STOPCODE(SIGSTOP));
    return id;
  }
  WantedChildren wanted{call.process.id, P_PGID, id == 0 ? call.process.group : std::abs(id), options | WEXITED};
  if (id > 0) wanted.kind = P_PID;
  if (id == -1) wanted.kind = P_ALL;
  return wait_for_status_of_child(call, wanted, call.args[3], [&](int status, const siginfo_t&) {
    if (call.args[1] != 0) call.tracee.put(call.args[1], status);
  });
}

long wait_with_info(Call& call) {
  const int kind = call.integer(0), id = call.integer(1), options = call.integer(3);
  if ((options & ~(options_of_all_waits | WEXITED | WNOWAIT)) || !(options & (WEXITED | WSTOPPED | WCONTINUED)))
    return -EINVAL;
  constexpr int p_pidfd = 3;  // glibc declares it only from 2.36
  if (kind != P_ALL && !(kind == P_PID && id > 0) && !((kind == P_PGID || kind == p_pidfd) && id >= 0)) return -EINVAL;
  WantedChildren wanted{call.process.id, static_cast<idtype_t>(kind), id == 0 ? call.process.group : id, options};
  if (kind == p_pidfd) {
    const auto pidfd = call.description_as<Pidfd>(id, EBADF);
    wanted = {call.process.id, P_PID, pidfd->pid, options | (pidfd->is_nonblocking() ? WNOHANG : 0)};
  }
  siginfo_t info{};
  const long result =
      wait_for_status_of_child(call, wanted, call.args[4], [&](int, const siginfo_t& news) { info = news; });
  if (result < 0) return result;
  if (result == 0 && !(options & WNOHANG)) return -EAGAIN;
  constexpr std::size_t end_of_status = 28;  // Linux leaves the rest as it is
  if (call.args[2] != 0) call.tracee.write(call.args[2], bytes_of(info).substr(0, end_of_status));
  return 0;
}

}  // namespace

Handlers children_calls() { return {{SYS_wait4, wait_with_status}, {SYS_waitid, wait_with_info}}; }

}  // namespace faultline::kernel
