// terminal.hpp: pseudo-terminals (pty(7)).
//
// Opening /dev/ptmx creates a Terminal and its slave device in /dev/pts. The descriptions of both ends (pty.cpp) share
// the Terminal, whose LineDiscipline processes each byte during the write. job_control.cpp ties a terminal to a
// session, and tty_ioctl.cpp implements ioctl_tty(2). Commands start without a controlling terminal.
#pragma once
#include <sys/ioctl.h>

#include "kernel/calls/call.hpp"
#include "kernel/files/inode.hpp"
#include "kernel/terminal/line_discipline.hpp"

namespace faultline::kernel {

struct Terminal : std::enable_shared_from_this<Terminal> {
  Terminal(Kernel& owner, InodePtr slave) : kernel(owner), inode(std::move(slave)) {}

  bool controls(const Process& process) const { return process.terminal.lock().get() == this; }
  /// Becomes the controlling terminal of a session leader, unless either of them is taken. Returns whether it did.
  bool attach(Process&);
  /// Ceases to control its session.
  void detach();
  /// The master was closed.
  void hang_up();
  void signal_foreground(int signal) const;
  /// Sends SIGTTIN or SIGTTOU if the caller is in a background group. Returns the result of the call if that may not
  /// proceed now.
  std::optional<long> check_foreground(Call&, int signal) const;

  Kernel& kernel;
  const InodePtr inode;  ///< of the slave; its name is the number of the terminal
  LineDiscipline discipline;
  winsize window{};
  int session = 0, foreground = 0;  ///< 0 if it controls no session
  int open_slaves = 0;
  bool is_slave_closed = false;  ///< false until the slave has been opened once
  bool is_locked = true, is_exclusive = false, is_hung_up = false;
  DirectedEdges master_edges, slave_edges;
  Edges state_changes;
};

/// Opens /dev/ptmx, /dev/tty or a slave. Throws Errno.
std::shared_ptr<Description> open_terminal(Kernel&, Process&, const InodePtr& device, int flags);
long tty_ioctl(Call&, Terminal&, bool is_master, unsigned long request, Address argument);
/// Releases the controlling terminal of a process that exits. A session leader's exit sends SIGHUP to the foreground.
void leave_terminal(Kernel&, Process&);

}  // namespace faultline::kernel
