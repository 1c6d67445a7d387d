// process_ids.cpp: the ids, groups, sessions and names of processes.
#include <sys/prctl.h>

#include "kernel/calls/settings.hpp"
#include "kernel/core/constant_names.hpp"
#include "kernel/core/lifetime.hpp"
#include "kernel/core/signals.hpp"

namespace faultline::kernel {
namespace {

Process& process_in_first_argument(Call& call) {
  if (call.integer(0) == 0) return call.process;
  if (Thread* const thread = call.kernel.find_thread(call.integer(0))) return thread->process;
  if (Process* const process = find_process_or_init(call.kernel, call.integer(0))) return *process;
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
  if (std::ranges::contains(call.kernel.processes, process.id, &Process::group)) return -EPERM;
  process.group = process.session = process.id;
  process.terminal.reset();
  return process.id;
}

/// The options of prctl that change little or nothing on a machine.
long control_inert_option(Call& call) {
  const std::uint64_t value = call.args[1];
  Credentials& credentials = call.process.credentials;
  const auto set_flag = [&](bool ProcessSettings::* flag) {
    change_settings(call.process).*flag = value != 0;
    return 0;
  };
  switch (call.integer(0)) {
    case PR_SET_DUMPABLE:
      return value > 1 ? -EINVAL : set_flag(&ProcessSettings::is_dumpable);
    case PR_GET_DUMPABLE:
      return settings_of(call.process).is_dumpable;
    case PR_SET_KEEPCAPS:
      return value > 1 ? -EINVAL : set_flag(&ProcessSettings::keeps_capabilities);
    case PR_GET_KEEPCAPS:
      return settings_of(call.process).keeps_capabilities;
    case PR_SET_THP_DISABLE:
      return set_flag(&ProcessSettings::disables_thp);
    case PR_GET_THP_DISABLE:
      return settings_of(call.process).disables_thp;
    case PR_SET_TIMERSLACK:
      change_settings(call.process).timer_slack =
          value == 0 ? ProcessSettings::default_timer_slack : static_cast<long>(value & LONG_MAX);
      return 0;
    case PR_GET_TIMERSLACK:
      return settings_of(call.process).timer_slack;
    case PR_SET_NO_NEW_PRIVS:
    case PR_SET_PTRACER:
    case PR_GET_SECUREBITS:
    case PR_GET_SECCOMP:
    case PR_TASK_PERF_EVENTS_DISABLE:
    case PR_TASK_PERF_EVENTS_ENABLE:
      return 0;
    case PR_GET_NO_NEW_PRIVS:
      return 1;
    case PR_CAPBSET_READ:
      return value <= Credentials::last_capability ? static_cast<long>(credentials.bounding >> value & 1) : -EINVAL;
    case PR_CAPBSET_DROP:
      if (!credentials.has(CAP_SETPCAP)) return -EPERM;
      if (value > Credentials::last_capability) return -EINVAL;
      credentials.bounding &= ~(std::uint64_t{1} << value);
      return 0;
    case PR_CAP_AMBIENT:
      return value == PR_CAP_AMBIENT_RAISE ? -EPERM : 0;
    case PR_SET_SECUREBITS:
    case PR_SET_MM:
    case PR_SET_IO_FLUSHER:
    case PR_GET_IO_FLUSHER:
      return -EPERM;
    default:
      if (const auto name = unsupported_prctl_option(call.integer(0)))
        return call.lacks("with the option " + *name, EINVAL);
      return -EINVAL;  // as a kernel that was built without the option
  }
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
    default:
      return control_inert_option(call);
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

}  // namespace faultline::kernel
