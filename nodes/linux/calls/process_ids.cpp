// process_ids.cpp: the ids, groups, sessions and names of processes.
#include <sys/prctl.h>

#include "nodes/linux/calls/call.hpp"
#include "nodes/linux/kernel/constant_names.hpp"
#include "nodes/linux/kernel/signals.hpp"

namespace faultline::nodes::os {
namespace {

Process& process_in_first_argument(Call& call) {
  if (call.integer(0) == 0) return call.process;
  if (Thread* const thread = call.kernel.find_thread(call.integer(0))) return thread->process;
  if (Process* const process = call.kernel.find_process(call.integer(0))) return *process;
  throw Errno{ESRCH};
}

long set_process_group(Call& call) {
  if (call.integer(1) < 0) return -EINVAL;
  Process& process = process_in_first_argument(call);
  if (&process != &call.process) {
    if (process.parent != call.process.id) return -ESRCH;
    if (process.session != call.process.session) return -EPERM;
    if (process.has_executed) return -EACCES;
  }
  if (process.session == process.id) return -EPERM;
  const int group = call.integer(1) == 0 ? process.id : call.integer(1);
  const auto is_member = [&](const Process& other) { return other.group == group && other.session == process.session; };
  if (group != process.id && std::ranges::none_of(call.kernel.processes, is_member)) return -EPERM;
  process.group = group;
  return 0;
}

long begin_session(Call& call) {
  Process& process = call.process;
  if (std::ranges::count(call.kernel.processes, process.id, &Process::group) != 0) return -EPERM;
  process.group = process.session = process.id;
  return process.id;
}

long control_process(Call& call) {
  constexpr std::size_t size_of_name = 16;
  const std::uint64_t value = call.args[1];
  const auto give = [&](int answer) {
    call.tracee.put(value, answer);
    return 0;
  };
  switch (call.integer(0)) {
    case PR_SET_NAME:
      call.thread.name = call.tracee.read_text(value).substr(0, size_of_name - 1);
      return 0;
    case PR_GET_NAME:
      call.tracee.write(value, call.thread.name + std::string(size_of_name - call.thread.name.size(), '\0'));
      return 0;
    case PR_SET_PDEATHSIG:
      if (value > last_signal) return -EINVAL;
      call.process.signal_at_end_of_parent = static_cast<int>(value);
      return 0;
    case PR_GET_PDEATHSIG:
      return give(call.process.signal_at_end_of_parent);
    case PR_SET_CHILD_SUBREAPER:
      call.process.adopts_orphans = value != 0;
      return 0;
    case PR_GET_CHILD_SUBREAPER:
      return give(call.process.adopts_orphans ? 1 : 0);
    // These change nothing that a machine has.
    case PR_SET_DUMPABLE:
    case PR_SET_KEEPCAPS:
      return value > 1 ? -EINVAL : 0;
    case PR_SET_NO_NEW_PRIVS:
    case PR_SET_TIMERSLACK:
    case PR_SET_THP_DISABLE:
    case PR_SET_PTRACER:
    case PR_GET_THP_DISABLE:
    case PR_GET_KEEPCAPS:
    case PR_GET_SECUREBITS:
    case PR_GET_SECCOMP:
      return 0;
    case PR_GET_DUMPABLE:
    case PR_GET_NO_NEW_PRIVS:
      return 1;
    case PR_GET_TIMERSLACK:
      return 50'000;
    case PR_CAPBSET_READ:
      return value <= 40 ? 1 : -EINVAL;
    case PR_SET_SECCOMP:
    case PR_SET_TSC:
    case PR_SET_SYSCALL_USER_DISPATCH:
      return call.lacks("with the option " + name_of_prctl_option(call.integer(0)), EINVAL);
    default:
      return -EINVAL;  // as a kernel that was built without the option
  }
}

}  // namespace

Handlers process_ids_calls() {
  return {{SYS_getpid, [](Call& call) -> long { return call.process.id; }},
          {SYS_gettid, [](Call& call) -> long { return call.thread.id; }},
          {SYS_getppid, [](Call& call) -> long { return call.process.parent; }},
          {SYS_getpgrp, [](Call& call) -> long { return call.process.group; }},
          {SYS_getpgid, [](Call& call) -> long { return process_in_first_argument(call).group; }},
          {SYS_getsid, [](Call& call) -> long { return process_in_first_argument(call).session; }},
          {SYS_setpgid, set_process_group},
          {SYS_setsid, begin_session},
          {SYS_prctl, control_process}};
}

}  // namespace faultline::nodes::os
