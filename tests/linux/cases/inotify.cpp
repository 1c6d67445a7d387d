// File events and signal-driven I/O.
#include <fcntl.h>
#include <poll.h>
#include <sys/inotify.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include "tests/linux/cases/children.hpp"

namespace {

using namespace linux_cases;

void print_events(int inotify) {
  alignas(inotify_event) char buffer[4096];
  const long size = read(inotify, buffer, sizeof buffer);
  unsigned last_cookie = 0;
  for (long at = 0; at < size;) {
    const auto* const event = reinterpret_cast<inotify_event*>(buffer + at);
    std::printf("  wd %d mask %x length %u name %s paired %d\n", event->wd, event->mask, event->len,
                event->len > 0 ? event->name : "", event->cookie != 0 && event->cookie == last_cookie);
    last_cookie = event->cookie;
    at += static_cast<long>(sizeof *event + event->len);
  }
}

}  // namespace

#define SHOW_EVENTS(...) (SHOW(__VA_ARGS__), print_events(inotify))

COMPARED(inotify_directory) {
  const int inotify = inotify_init1(IN_NONBLOCK);
  SHOW(inotify_add_watch(inotify, ".", IN_ALL_EVENTS));
  const int file = open("a", O_CREAT | O_RDWR, 0600);
  char byte = 0;
  SHOW_EVENTS(write(file, "x", 1) + write(file, "y", 1));
  SHOW_EVENTS(pread(file, &byte, 1, 0));
  SHOW_EVENTS(ftruncate(file, 1));
  SHOW_EVENTS(chmod("a", 0644));
  SHOW_EVENTS(rename("a", "sixteen-letters."));
  SHOW_EVENTS(futimens(file, nullptr));
  SHOW_EVENTS(close(file));
  SHOW_EVENTS(link("sixteen-letters.", "b"));
  SHOW_EVENTS(close(open("b", O_RDONLY)));
  SHOW_EVENTS(truncate("b", 0));
  SHOW_EVENTS(symlink("b", "c"));
  SHOW_EVENTS(mkdir("d", 0700));
  SHOW_EVENTS(rename("c", "d/c"));
  SHOW_EVENTS(unlink("d/c"));
  SHOW_EVENTS(rmdir("d"));
  SHOW_EVENTS(unlink("b"));
  SHOW_EVENTS(inotify_rm_watch(inotify, 1));
  SHOW_EVENTS(mkdir("e", 0700));
}

COMPARED(inotify_file) {
  const int inotify = inotify_init1(IN_NONBLOCK);
  const int file = creat("a", 0600);
  close(creat("new", 0600));
  SHOW(inotify_add_watch(inotify, "a", IN_MOVE_SELF));
  SHOW(inotify_add_watch(inotify, "a", IN_MASK_ADD | IN_ATTRIB | IN_DELETE_SELF));
  SHOW_EVENTS(rename("a", "b"));
  SHOW_EVENTS(rename("new", "b"));
  SHOW_EVENTS(close(file));
  SHOW(inotify_add_watch(inotify, "b", IN_MODIFY | IN_ONESHOT));
  SHOW_EVENTS(truncate("b", 1));
  SHOW_EVENTS(truncate("b", 2));
  SHOW(inotify_add_watch(inotify, "b", IN_MODIFY));
  SHOW_EVENTS(close(open("b", O_WRONLY | O_TRUNC)));
  SHOW_EVENTS(unlink("b"));
}

COMPARED(inotify_waiting_and_errors) {
  const int inotify = static_cast<int>(syscall(SYS_inotify_init));
  SHOW(inotify_init1(1));
  SHOW(inotify_add_watch(inotify, "missing", IN_CREATE));
  SHOW(inotify_add_watch(inotify, ".", 0));
  SHOW(inotify_add_watch(0, ".", IN_CREATE));
  SHOW(inotify_add_watch(inotify, "/dev/null", IN_CREATE | IN_ONLYDIR));
  SHOW(inotify_rm_watch(inotify, 7));
  SHOW(inotify_add_watch(inotify, ".", IN_CREATE));
  pollfd ready{inotify, POLLIN, 0};
  SHOW(poll(&ready, 1, 0));
  const int child = fork_child([] { mkdir("d", 0700); });
  SHOW(poll(&ready, 1, -1));
  int size = 0;
  SHOW(read(inotify, &size, sizeof size));
  SHOW(ioctl(inotify, FIONREAD, &size));
  SHOW(size);
  SHOW_EVENTS(wait_status(child));
}

COMPARED(sigio_async) {
  block_signal(SIGIO);
  block_signal(SIGRTMIN);
  int ends[2];
  SHOW(socketpair(AF_UNIX, SOCK_STREAM, 0, ends));
  SHOW(fcntl(ends[0], F_GETOWN));
  SHOW(fcntl(ends[0], F_SETOWN, getpid()));
  SHOW(fcntl(ends[0], F_GETOWN) == getpid());
  const int on = 1;
  SHOW(ioctl(ends[0], FIOASYNC, &on));
  SHOW(fcntl(ends[0], F_GETFL));
  SHOW(await_signal(SIGIO, 0).si_signo);
  SHOW(write(ends[1], "x", 1));
  SHOW(await_signal(SIGIO).si_code);
  SHOW(fcntl(ends[0], F_SETSIG, 99));
  SHOW(fcntl(ends[0], F_SETSIG, SIGRTMIN));
  SHOW(write(ends[1], "x", 1));
  SHOW(await_signal(SIGRTMIN).si_fd);
  SHOW(fcntl(ends[0], F_SETFL, 0));
  SHOW(write(ends[1], "x", 1));
  SHOW(await_signal(SIGRTMIN, 0).si_signo);
}

// A host kernel may be built without F_NOTIFY.
SIMULATED(sigio_dnotify) {
  block_signal(SIGIO);
  const int directory = open(".", O_RDONLY);
  const auto print_signal = [](int result) { std::printf("%d", result + (await_signal(SIGIO, 0).si_signo != 0)); };
  print_signal(fcntl(directory, F_NOTIFY, DN_CREATE));
  print_signal(mkdir("a", 0700));
  print_signal(mkdir("b", 0700));
  print_signal(fcntl(directory, F_NOTIFY, DN_RENAME | DN_MULTISHOT));
  print_signal(rename("a", "c"));
  print_signal(rename("c", "b/c"));
  print_signal(rename("b", "d"));
  std::puts("");
}
