// job_control.cpp: controlling terminals and foreground process groups (credentials(7)).
#include "kernel/core/signals.hpp"
#include "kernel/terminal/terminal.hpp"

namespace faultline::kernel {

bool Terminal::attach(Process& process) {
  if (session != 0 || process.session != process.id || !process.terminal.expired()) return false;
  process.terminal = weak_from_this();
  process.group_at_hangup = 0;
  session = process.session;
  foreground = process.group;
  return true;
}

void Terminal::detach() {
  for (Process& process : kernel.processes)
    if (controls(process)) process.terminal.reset();
  session = foreground = 0;
}

void Terminal::hang_up() {
  is_hung_up = true;
  discipline.flush_input();
  ++state_changes;
  if (session == 0) return;
  if (Process* const leader = kernel.find_process(session)) {
    leader->group_at_hangup = foreground;
    for (const int signal : {SIGHUP, SIGCONT}) kernel.send_signal(*leader, kernel_signal(signal));
  }
  detach();
}

void Terminal::signal_foreground(int signal) const { signal_group(kernel, foreground, kernel_signal(signal)); }

std::optional<long> Terminal::check_foreground(Call& call, int signal) const {
  const Process& process = call.process;
  if (!controls(process) || process.group == foreground) return std::nullopt;
  const bool is_ignored =
      process.signals->actions[signal].handler == SignalAction::ignore || (mask_of(call.thread) & set_of(signal)) != 0;
  if (is_ignored && signal == SIGTTOU) return std::nullopt;
  if (is_ignored || is_in_orphaned_group(kernel, process)) return -EIO;
  signal_group(kernel, process.group, kernel_signal(signal));
  return call.wait_or_repeat([] { return true; });  // a stopped process tries again when it continues
}

void leave_terminal(Kernel& kernel, Process& process) {
  if (process.session != process.id) return;
  if (const auto terminal = process.terminal.lock()) {
    terminal->signal_foreground(SIGHUP);
    terminal->detach();
  }
  for (const int signal : {SIGHUP, SIGCONT}) signal_group(kernel, process.group_at_hangup, kernel_signal(signal));
}

}  // namespace faultline::kernel
