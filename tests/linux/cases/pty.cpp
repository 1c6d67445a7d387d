// Pseudo-terminals.
#include <fcntl.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <termios.h>

#include <cstdlib>
#include <initializer_list>

#include "tests/linux/cases/children.hpp"

namespace {

using namespace linux_cases;

struct Pty {
  int master = posix_openpt(O_RDWR | O_NOCTTY | O_NONBLOCK);
  int slave = grantpt(master) + unlockpt(master) == 0 ? open(ptsname(master), O_RDWR | O_NOCTTY | O_NONBLOCK) : -1;
  termios settings{};

  Pty() { tcgetattr(slave, &settings); }
  int apply() const { return tcsetattr(slave, TCSANOW, &settings); }

  /// Linux processes input in a worker thread, for which a read waits before it fails with EAGAIN.
  static void print_all(int end, const char* separator) {
    unsigned char bytes[256];
    for (long size = read(end, bytes, sizeof bytes); size >= 0; size = read(end, bytes, sizeof bytes)) {
      for (long i = 0; i < size; ++i) std::printf(bytes[i] >= ' ' && bytes[i] < 127 ? "%c" : "<%d>", bytes[i]);
      std::printf("%s", separator);
    }
    std::printf(" %s\n", strerrorname_np(errno));
  }
  void type(const char* text) const {
    SHOW(write(master, text, std::strlen(text)));
    print_all(slave, (settings.c_lflag & ICANON) != 0 ? "|" : "");
    print_all(master, "");
  }
};

int poll_events(int end) {
  pollfd entry{end, POLLIN | POLLOUT, 0};
  poll(&entry, 1, 0);
  return entry.revents;
}

}  // namespace

COMPARED(pty_line_editing) {
  Pty pty;
  termios& settings = pty.settings;
  std::printf("%o %o %o %o\n", settings.c_iflag, settings.c_oflag, settings.c_cflag, settings.c_lflag);
  for (int i = 0; i <= VEOL2; ++i) SHOW(settings.c_cc[i]);
  for (const char* const text :
       {"one\rtwo\n", "half", " line\n", "\4", "end\4", "\n", "ab\177c\n", "a\1\177\t\177\n", "gone\25new\n",
        "one two. \27x\n", "\26\3\26\177\n", "ab\22c\n", "\177\n", "lost", "\3", "\n"})
    pty.type(text);
  settings.c_iflag |= IUTF8 | IGNCR;
  settings.c_lflag &= ~(ECHOE | ECHOCTL);
  settings.c_cc[VEOL] = ';';
  SHOW(pty.apply());
  pty.type("a\xc3\xa4\177\r;b\25c\n");
  settings.c_lflag ^= ECHO | ECHONL;
  SHOW(pty.apply());
  pty.type("secret\nrest");
  cfmakeraw(&settings);
  SHOW(pty.apply());
  pty.type("\3\4\r\n\177");
  settings.c_lflag |= ECHO | ECHOCTL;
  settings.c_iflag |= ICRNL;
  SHOW(pty.apply());
  pty.type("a\1\r");
}

COMPARED(pty_output_and_flow) {
  Pty pty;
  for (const tcflag_t flags : {OPOST | ONLCR, OPOST | OCRNL, OPOST | XTABS | ONOCR | ONLRET, 0}) {
    pty.settings.c_oflag = flags;
    SHOW(pty.apply());
    SHOW(write(pty.slave, "\n\ra\tb\r\n", 7));
    Pty::print_all(pty.master, "");
  }
  for (const char* const key : {"\23", "\21"}) {
    pty.type(key);
    SHOW(write(pty.slave, "x", 1));
  }
  SHOW(tcflow(pty.slave, TCOOFF));
  SHOW(poll_events(pty.slave));
  SHOW(tcflow(pty.slave, TCOON));
  SHOW(tcdrain(pty.slave));
  pty.type("flushed");
  SHOW(tcflush(pty.slave, TCIFLUSH));
  pty.type("\n");
}

COMPARED(pty_timed_reads) {
  Pty pty;
  cfmakeraw(&pty.settings);
  fcntl(pty.slave, F_SETFL, 0);
  const auto read_with = [&](cc_t minimum, cc_t time) {
    pty.settings.c_cc[VMIN] = minimum;
    pty.settings.c_cc[VTIME] = time;
    pty.apply();
    char bytes[8];
    return read(pty.slave, bytes, sizeof bytes);
  };
  SHOW(read_with(0, 0));
  SHOW(read_with(0, 1));
  const auto type_slowly = [&](int count) {
    return fork_child([&] {
      for (int i = 0; i < count; ++i) {
        usleep(2000);
        dprintf(pty.master, "x");
      }
    });
  };
  type_slowly(3);
  SHOW(read_with(3, 0));
  type_slowly(1);
  SHOW(read_with(3, 1));
}

COMPARED(pty_open_and_close) {
  const int locked = posix_openpt(O_RDWR | O_NOCTTY);
  SHOW(open(ptsname(locked), O_RDWR | O_NOCTTY));
  const Pty pty;
  SHOW(std::strcmp(ttyname(pty.slave), ptsname(pty.master)));
  const int epoll = epoll_create1(0);
  epoll_event event{EPOLLIN | EPOLLET, {}};
  SHOW(epoll_ctl(epoll, EPOLL_CTL_ADD, pty.master, &event));
  SHOW(write(pty.slave, "x", 1));
  SHOW(epoll_wait(epoll, &event, 1, -1));
  SHOW(lseek(pty.slave, 0, SEEK_SET));
  close(pty.slave);
  Pty::print_all(pty.master, "");
  SHOW(poll_events(pty.master));
  const int slave = ioctl(pty.master, TIOCGPTPEER, O_RDWR | O_NOCTTY);
  SHOW(poll_events(pty.master));
  close(pty.master);
  char byte = 0;
  SHOW(read(slave, &byte, 1));
  SHOW(write(slave, &byte, 1));
  SHOW(poll_events(slave));
  SHOW(isatty(slave));
}

COMPARED(pty_job_control) {
  const int leader = fork_child([] {
    setsid();
    const Pty pty;
    SHOW(open("/dev/tty", O_RDWR));
    SHOW(tcgetpgrp(pty.slave));
    SHOW(ioctl(pty.slave, TIOCSCTTY, 0));
    SHOW(tcgetpgrp(open("/dev/tty", O_RDWR)) == getpid());
    SHOW(tcgetsid(pty.master) == getpid());
    for (const int signal : {SIGINT, SIGWINCH, SIGHUP}) block_signal(signal);
    pty.type("\3");
    SHOW(await_signal(SIGINT).si_code);
    winsize window{24, 80, 0, 0};
    SHOW(ioctl(pty.master, TIOCSWINSZ, &window));
    SHOW(await_signal(SIGWINCH).si_signo);
    window = {};
    ioctl(pty.slave, TIOCGWINSZ, &window);
    SHOW(window.ws_col);

    const int job = fork_child([&] {
      setpgid(0, 0);
      signal(SIGTTIN, SIG_DFL);
      char line[8];
      _exit(static_cast<int>(read(pty.slave, line, sizeof line)));
    });
    SHOW(wait_status(job, WUNTRACED));
    SHOW(tcsetpgrp(pty.slave, job));
    SHOW(write(pty.master, "go\n", 3));
    kill(job, SIGCONT);
    SHOW(wait_status(job));
    close(pty.master);
    SHOW(await_signal(SIGHUP).si_signo);
    SHOW(open("/dev/tty", O_RDWR));
  });
  SHOW(wait_status(leader));
}

COMPARED(pty_orphaned_job) {
  SHOW(prctl(PR_SET_CHILD_SUBREAPER, 1L));
  block_signal(SIGHUP);
  SHOW(wait_status(fork_child([] {
    setsid();
    const int job = fork_child([] {
      setpgid(0, 0);
      raise(SIGSTOP);
      _exit(await_signal(SIGHUP).si_signo);
    });
    SHOW(wait_status(job, WUNTRACED));
  })));
  int status = 0;
  wait(&status);
  SHOW(status);
}

COMPARED(pty_exit_of_leader) {
  const Pty pty;
  int ends[2];
  SHOW(pipe(ends));
  block_signal(SIGHUP);
  SHOW(wait_status(fork_child([&] {
    setsid();
    open(ptsname(pty.master), O_RDWR);
    fork_child([&] { dprintf(ends[1], "%d", await_signal(SIGHUP).si_signo); });
  })));
  char signal = 0;
  SHOW(read(ends[0], &signal, 1));
  SHOW(signal);
  SHOW(tcgetsid(pty.master));
}
