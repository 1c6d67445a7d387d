// tty_ioctl.cpp: the requests of ioctl_tty(2). Those about settings act on the slave from either end.
#include <utility>

#include "kernel/core/constant_names.hpp"
#include "kernel/core/signals.hpp"
#include "kernel/terminal/terminal.hpp"

namespace faultline::kernel {
namespace {

// The C library defines these in terms of a struct that it does not declare.
constexpr unsigned long tcgets2 = _IOR('T', 0x2a, Termios), tcsets2 = _IOW('T', 0x2b, Termios);
constexpr unsigned long tcsetsw2 = _IOW('T', 0x2c, Termios), tcsetsf2 = _IOW('T', 0x2d, Termios);

/// One ioctl on a terminal. Output is never in transit, so no request waits for it to drain.
struct TtyRequest {
  Call& call;
  Terminal& terminal;
  bool is_master;
  unsigned long request;
  Address argument;
  LineDiscipline& discipline = terminal.discipline;

  template <class T> long put(const T& value) const {
    call.tracee.put(argument, value);
    return 0;
  }
  std::size_t termios_size() const { return _IOC_SIZE(request) != 0 ? sizeof(Termios) : offsetof(Termios, ispeed); }

  long set_termios() const {
    Termios wanted = discipline.settings();
    call.tracee.read(argument, termios_size()).copy(reinterpret_cast<char*>(&wanted), sizeof wanted);
    if ((wanted.iflag & IUCLC) != 0 || (wanted.oflag & OLCUC) != 0 || (wanted.lflag & (ECHOPRT | EXTPROC)) != 0)
      return call.lacks("with the terminal flag IUCLC, OLCUC, ECHOPRT or EXTPROC", EINVAL);
    if (request == TCSETSF || request == tcsetsf2) discipline.flush_input();
    discipline.change_settings(wanted);
    return 0;
  }

  long flush() const {
    if (argument > TCIOFLUSH) return -EINVAL;
    if (argument == TCOFLUSH) return 0;
    if (is_master) discipline.output.clear();
    else discipline.flush_input();
    return 0;
  }

  long control_flow() const {
    if (argument > TCION) return -EINVAL;
    if (is_master) return call.lacks("with TCXONC for a pty master", EINVAL);
    if (argument == TCOOFF || argument == TCOON) discipline.is_stopped = argument == TCOOFF;
    else discipline.transmit(discipline.settings().cc[argument == TCIOFF ? VSTOP : VSTART]);
    return 0;
  }

  long set_foreground() const {
    const int group = call.tracee.get<int>(argument);
    if (group < 0) return -EINVAL;
    if (!terminal.controls(call.process)) return -ENOTTY;
    const auto member = std::ranges::find(call.kernel.processes, group, &Process::group);
    const Process* const found = member != call.kernel.processes.end() ? &*member : call.kernel.find_process(group);
    if (!found) return -ESRCH;
    if (found->session != terminal.session) return -EPERM;
    terminal.foreground = group;
    return 0;
  }

  /// Runs a request that stops a background process.
  long in_foreground(long (TtyRequest::*change)() const) const {
    if (const auto result = terminal.check_foreground(call, SIGTTOU)) return *result;
    ++terminal.state_changes;
    return (this->*change)();
  }

  long set_window() const {
    const winsize old = std::exchange(terminal.window, call.tracee.get<winsize>(argument));
    if (bytes_of(old) != bytes_of(terminal.window)) terminal.signal_foreground(SIGWINCH);
    return 0;
  }

  long give_up_control() const {
    if (is_master || !terminal.controls(call.process)) return -ENOTTY;
    call.process.terminal.reset();
    if (call.process.id != terminal.session) return 0;
    for (const int signal : {SIGHUP, SIGCONT}) terminal.signal_foreground(signal);
    terminal.detach();
    return 0;
  }

  long run_on_master() const {
    const int value = static_cast<int>(argument);
    switch (request) {
      case TIOCGPTN:
        return put(std::stoi(terminal.inode->name));
      case TIOCGPTLCK:
        return put<int>(terminal.is_locked);
      case TIOCSPTLCK:
        terminal.is_locked = call.tracee.get<int>(argument) != 0;
        return 0;
      case TIOCGPTPEER:
        return call.add_descriptor(
            open_terminal(call.kernel, call.process, terminal.inode, value & (O_ACCMODE | O_NOCTTY)), value);
      case TIOCSIG:
        if (value != SIGINT && value != SIGQUIT && value != SIGTSTP) return -EINVAL;
        terminal.signal_foreground(value);
        return 0;
      case TIOCGPKT:
        return put(0);
      case TIOCPKT:
        return call.tracee.get<int>(argument) == 0 ? 0 : call.lacks("with TIOCPKT", EINVAL);
      default:
        return -ENOTTY;
    }
  }

  long run_job_control() const {
    const bool may_ask = is_master || terminal.controls(call.process);
    switch (request) {
      case TIOCSCTTY:
        return terminal.session == call.process.id || terminal.attach(call.process) ? 0 : -EPERM;
      case TIOCNOTTY:
        return give_up_control();
      case TIOCGPGRP:
        return may_ask ? put(terminal.foreground) : -ENOTTY;
      case TIOCSPGRP:
        return in_foreground(&TtyRequest::set_foreground);
      case TIOCGSID:
        return may_ask && terminal.session != 0 ? put(terminal.session) : -ENOTTY;
      default:
        return is_master ? run_on_master() : -ENOTTY;
    }
  }

  long run() const {
    switch (request) {
      case TCGETS:
      case tcgets2:
        call.tracee.write(argument, bytes_of(discipline.settings()).substr(0, termios_size()));
        return 0;
      case TCSETS:
      case TCSETSW:
      case TCSETSF:
      case tcsets2:
      case tcsetsw2:
      case tcsetsf2:
        return in_foreground(&TtyRequest::set_termios);
      case TCFLSH:
        return in_foreground(&TtyRequest::flush);
      case TCXONC:
        return in_foreground(&TtyRequest::control_flow);
      case TCSBRK:
      case TCSBRKP:
      case TIOCSBRK:
      case TIOCCBRK:
        return terminal.check_foreground(call, SIGTTOU).value_or(0);
      case TIOCGWINSZ:
        return put(terminal.window);
      case TIOCSWINSZ:
        return set_window();
      case FIONREAD:
        return put(static_cast<int>(is_master ? discipline.output.size() : discipline.readable_bytes()));
      case TIOCOUTQ:
      case TIOCGETD:
        return put(0);
      case TIOCEXCL:
      case TIOCNXCL:
        if (!is_master) terminal.is_exclusive = request == TIOCEXCL;
        return 0;
      case TIOCGEXCL:
        return put<int>(!is_master && terminal.is_exclusive);
      case TIOCCONS:
      case TIOCVHANGUP:
      case TIOCSLCKTRMIOS:
        return -EPERM;
      default:
        if (const auto name = unsupported_tty_request(request)) return call.lacks("with " + *name, ENOTTY);
        return run_job_control();
    }
  }
};

}  // namespace

long tty_ioctl(Call& call, Terminal& terminal, bool is_master, unsigned long request, Address argument) {
  return TtyRequest{call, terminal, is_master, request, argument}.run();
}

}  // namespace faultline::kernel
