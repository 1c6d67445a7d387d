// poll, select and epoll.
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/select.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <initializer_list>

#include "tests/linux/cases/case.hpp"

namespace {

volatile int poll_signals = 0;

int control(int epoll, int operation, int descriptor, unsigned events, int data = 0) {
  epoll_event event{events, {.fd = data}};
  return epoll_ctl(epoll, operation, descriptor, &event);
}

// The events of the first entry that is ready, or 0.
int first_events(int epoll) {
  epoll_event event{};
  return epoll_wait(epoll, &event, 1, 0) < 0 ? -1 : static_cast<int>(event.events);
}

void write_soon(int descriptor) {
  if (fork() != 0) return;
  usleep(2000);
  write(descriptor, "x", 1);
  _exit(0);
}

}  // namespace

COMPARED(poll_list) {
  int ends[2];
  pipe(ends);
  pollfd list[] = {{ends[0], POLLIN | POLLRDNORM, 9}, {-1, POLLIN, 9}, {ends[1], POLLOUT, 9}, {99, POLLIN, 9}};
  SHOW(poll(list, 4, 0));
  for (const pollfd& one : list) SHOW(one.revents);
  SHOW(poll(list, 2, 1));
  SHOW(poll(nullptr, 0, 1));
  SHOW(syscall(SYS_poll, 8, 1, 0));
  SHOW(syscall(SYS_poll, list, -1, 0));
  timespec time{0, 1'000'000};
  SHOW(syscall(SYS_ppoll, list, 1, &time, nullptr, 8));
  SHOW(time.tv_nsec);
  time.tv_nsec = -1;
  SHOW(ppoll(list, 1, &time, nullptr));
  write_soon(ends[1]);
  SHOW(poll(list, 1, -1));
  SHOW(list[0].revents);
  wait(nullptr);
  close(ends[1]);
  SHOW(poll(list, 1, -1));
  SHOW(list[0].revents);
  pipe(ends);
  close(ends[0]);
  list[0] = {ends[1], 0, 0};
  SHOW(poll(list, 1, -1));
  SHOW(list[0].revents);
}

COMPARED(poll_select) {
  int ends[2];
  pipe(ends);
  fd_set in{}, out{}, urgent{};
  for (fd_set* set : {&in, &out, &urgent})
    for (const int end : ends) FD_SET(end, set);
  SHOW(select(FD_SETSIZE, &in, &out, &urgent, nullptr));
  for (const fd_set* set : {&in, &out, &urgent}) SHOW(FD_ISSET(ends[0], set) * 10 + FD_ISSET(ends[1], set));
  timeval time{0, 1000};
  FD_SET(ends[0], &in);
  SHOW(syscall(SYS_select, ends[0] + 1, &in, nullptr, nullptr, &time));
  SHOW(time.tv_usec + FD_ISSET(ends[0], &in));
  write_soon(ends[1]);
  time = {100, 0};
  FD_SET(ends[0], &in);
  SHOW(syscall(SYS_select, ends[0] + 1, &in, nullptr, nullptr, &time));
  SHOW(time.tv_sec > 80 && time.tv_sec <= 100);
  wait(nullptr);
  FD_SET(60, &in);
  SHOW(select(61, &in, nullptr, nullptr, nullptr));
  SHOW(select(-1, nullptr, nullptr, nullptr, nullptr));
}

COMPARED(poll_signal_masks) {
  sigset_t none, blocked;
  sigemptyset(&none), sigemptyset(&blocked), sigaddset(&blocked, SIGUSR1);
  signal(SIGUSR1, [](int) { poll_signals = poll_signals + 1; });
  sigprocmask(SIG_BLOCK, &blocked, nullptr);
  const int epoll = epoll_create1(0);
  epoll_event event;
  const timespec shortly{0, 1000}, at_once{};
  raise(SIGUSR1);
  SHOW(ppoll(nullptr, 0, &shortly, &blocked));
  SHOW(epoll_pwait(epoll, &event, 1, 0, &none));
  SHOW(poll_signals);
  SHOW(ppoll(nullptr, 0, nullptr, &none));
  raise(SIGUSR1);
  SHOW(poll_signals);
  SHOW(pselect(0, nullptr, nullptr, nullptr, nullptr, &none));
  raise(SIGUSR1);
  SHOW(epoll_pwait(epoll, &event, 1, -1, &none));
  raise(SIGUSR1);
  SHOW(syscall(SYS_epoll_pwait2, epoll, &event, 1, &shortly, nullptr, 8L));  // on the stack, an int may fill only half
  SHOW(syscall(SYS_epoll_pwait2, epoll, &event, 1, nullptr, &none, 4L));
  SHOW(syscall(SYS_epoll_pwait2, epoll, &event, 1, nullptr, &none, 8L));
  raise(SIGUSR1);
  SHOW(ppoll(nullptr, 0, &at_once, &none));
  SHOW(poll_signals);
}

COMPARED(poll_epoll_errors) {
  SHOW(epoll_create(0));
  SHOW(epoll_create1(1));
  const int epoll = epoll_create(1), counter = eventfd(0, 0);
  SHOW(control(epoll, EPOLL_CTL_ADD, open("file", O_CREAT | O_RDWR, 0600), EPOLLIN));
  SHOW(control(epoll, EPOLL_CTL_ADD, open("/dev/null", O_RDONLY), EPOLLIN));
  SHOW(control(epoll, EPOLL_CTL_ADD, 99, EPOLLIN));
  SHOW(control(epoll, EPOLL_CTL_ADD, epoll, EPOLLIN));
  SHOW(control(counter, EPOLL_CTL_ADD, epoll, EPOLLIN));
  SHOW(control(epoll, EPOLL_CTL_MOD, counter, EPOLLIN));
  SHOW(control(epoll, EPOLL_CTL_DEL, counter, EPOLLIN));
  SHOW(control(epoll, 9, counter, EPOLLIN));
  SHOW(control(epoll, EPOLL_CTL_ADD, counter, EPOLLIN | EPOLLEXCLUSIVE));
  SHOW(control(epoll, EPOLL_CTL_ADD, counter, EPOLLIN));
  SHOW(control(epoll, EPOLL_CTL_MOD, counter, EPOLLIN));
  SHOW(epoll_ctl(epoll, EPOLL_CTL_DEL, counter, nullptr));
  epoll_event event;
  SHOW(syscall(SYS_epoll_wait, epoll, &event, 0, 0));
  SHOW(epoll_wait(counter, &event, 1, 0));
  SHOW(epoll_wait(epoll, &event, 1, 1));
}

COMPARED(poll_epoll_triggers) {
  char byte;
  for (const unsigned how : {0U, unsigned{EPOLLET}, unsigned{EPOLLONESHOT}}) {
    int ends[2];
    pipe(ends);
    const int epoll = epoll_create1(0);
    SHOW(control(epoll, EPOLL_CTL_ADD, ends[0], EPOLLIN | how));
    SHOW(first_events(epoll));
    write(ends[1], "ab", 2);
    SHOW(first_events(epoll));
    SHOW(first_events(epoll));
    read(ends[0], &byte, 1);
    SHOW(first_events(epoll));
    write(ends[1], "c", 1);
    SHOW(first_events(epoll));
    control(epoll, EPOLL_CTL_MOD, ends[0], EPOLLIN | how);
    SHOW(first_events(epoll));
    close(ends[1]);
    SHOW(first_events(epoll));
    control(epoll, EPOLL_CTL_MOD, ends[0], EPOLLIN | how);
    const int copy = dup(ends[0]);
    close(ends[0]);
    SHOW(first_events(epoll));
    close(copy);
    SHOW(first_events(epoll));
  }
}

COMPARED(poll_epoll_fairness) {
  const int epoll = epoll_create1(0);
  for (int i = 0; i < 5; ++i) control(epoll, EPOLL_CTL_ADD, eventfd(1, 0), EPOLLIN, i);
  for (int i = 0; i < 4; ++i) {
    epoll_event events[2];
    SHOW(epoll_wait(epoll, events, 2, -1));
    SHOW(events[0].data.fd * 10 + events[1].data.fd);
  }
}

COMPARED(poll_epoll_nested) {
  int ends[2];
  pipe(ends);
  const int inner = epoll_create1(0), outer = epoll_create1(0);
  control(inner, EPOLL_CTL_ADD, ends[0], EPOLLIN);
  SHOW(control(outer, EPOLL_CTL_ADD, inner, EPOLLIN | EPOLLET));
  SHOW(control(inner, EPOLL_CTL_ADD, outer, EPOLLIN));
  write_soon(ends[1]);
  epoll_event event;
  SHOW(epoll_wait(outer, &event, 1, -1));
  wait(nullptr);
  SHOW(first_events(outer));
  write(ends[1], "x", 1);
  SHOW(first_events(outer));
  SHOW(control(outer, EPOLL_CTL_DEL, inner, 0));
  SHOW(control(inner, EPOLL_CTL_ADD, outer, EPOLLIN));
  int top = epoll_create1(0);
  for (int i = 0; i < 5; ++i) {
    const int next = epoll_create1(0);
    SHOW(control(next, EPOLL_CTL_ADD, top, EPOLLIN));
    top = next;
  }
}
