// What a thread finds when it wakes: after a close, after a stop, and in an epoll.
#include <pthread.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <csignal>
#include <ctime>

#include "tests/linux/cases/sockets.hpp"

namespace {

using namespace linux_cases::sockets;

int ends[2];
volatile long reader_id = 0;

bool is_real_thread_running(long id) {
  char text[256];
  std::snprintf(text, sizeof text, "/proc/%ld/wchan", id);
  const int file = open(text, O_RDONLY);
  if (file < 0) return false;
  const bool is_running = read(file, text, 1) == 1 && text[0] == '0';
  close(file);
  return is_running;
}

// A machine has no wchan, and there the first sleep is enough. A busy host needs more.
void wait_until_blocked(long id) {
  usleep(5000);
  for (int tries = 0; tries < 500 && is_real_thread_running(id); ++tries) usleep(1000);
}

void watch(int epoll, int descriptor, unsigned events, int data = 0) {
  epoll_event event{events, {.fd = data}};
  epoll_ctl(epoll, EPOLL_CTL_ADD, descriptor, &event);
}

// The data of the ready entries, as digits.
int ready_entries(int epoll, int milliseconds = 0) {
  epoll_event events[8];
  const int count = epoll_wait(epoll, events, 8, milliseconds);
  int digits = 0;
  for (int i = 0; i < count; ++i) digits = digits * 10 + events[i].data.fd;
  return digits;
}

// Input that was reported and not read is not reported again when there is room to write.
void show_edges_of_directions(int own, int peer) {
  static char bytes[1 << 16];
  const int reading = epoll_create1(0), writing = epoll_create1(0);
  fcntl(own, F_SETFL, O_NONBLOCK);
  watch(reading, own, EPOLLIN | EPOLLET, 1);
  watch(writing, own, EPOLLOUT | EPOLLET, 2);
  SHOW(ready_entries(writing));
  write(peer, "xy", 2);
  SHOW(ready_entries(reading, 5000));
  SHOW(ready_entries(writing));
  long unread = 0;
  for (long size = 0; size >= 0; size = write(own, bytes, sizeof bytes)) unread += size;
  while (unread > 0) unread -= read(peer, bytes, sizeof bytes);
  SHOW(ready_entries(writing, 5000));
  SHOW(ready_entries(reading));
  shutdown(peer, SHUT_WR);
  SHOW(ready_entries(reading, 5000));
}

}  // namespace

COMPARED(waking_read_after_close) {
  const auto read_pipe = [](void*) -> void* {
    char bytes[9]{};
    reader_id = gettid();
    SHOW(read(ends[0], bytes, 8));
    std::puts(bytes);
    return nullptr;
  };
  for (const bool is_used_again : {false, true}) {
    pipe(ends);
    reader_id = 0;
    pthread_t reader{};
    pthread_create(&reader, nullptr, read_pipe, nullptr);
    while (reader_id == 0) usleep(100);
    wait_until_blocked(reader_id);
    close(ends[0]);
    if (is_used_again) SHOW(open("/dev/zero", O_RDONLY) == ends[0]);
    write(ends[1], "pipe", 4);
    pthread_join(reader, nullptr);
    SHOW(events_of(ends[1]));  // the call has let the reading end go
  }
}

COMPARED(waking_edges_of_directions) {
  socketpair(AF_UNIX, SOCK_STREAM, 0, ends);
  show_edges_of_directions(ends[0], ends[1]);
  const int listener = bound_socket(SOCK_STREAM), client = socket(AF_INET, SOCK_STREAM, 0);
  listen(listener, 1);
  set_option(client, SOL_SOCKET, SO_SNDBUF, 100'000);
  connect_to(client, own_name(listener));
  show_edges_of_directions(client, accept(listener, nullptr, nullptr));
}

COMPARED(waking_order_in_epoll) {
  for (const unsigned how : {0U, unsigned{EPOLLET}}) {
    const int epoll = epoll_create1(0), counter = eventfd(0, 0);
    int pair[2];
    pipe(ends);
    socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
    watch(epoll, counter, EPOLLIN | how, 1);
    watch(epoll, ends[0], EPOLLIN | how, 2);
    watch(epoll, pair[0], EPOLLIN | how, 3);
    write(pair[1], "x", 1);
    watch(epoll, eventfd(1, 0), EPOLLIN | how, 4);
    eventfd_write(counter, 1);
    SHOW(ready_entries(epoll));
    write(ends[1], "x", 1);
    write(pair[1], "x", 1);
    SHOW(ready_entries(epoll));
  }
}

COMPARED(waking_after_stop) {
  for (const bool is_in_epoll : {true, false}) {
    pipe(ends);
    const pid_t child = fork();
    if (child == 0) {
      const int epoll = epoll_create1(0);
      epoll_event event{};
      const sigset_t none{};
      const timespec limit{5, 0};
      write(ends[1], "x", 1);
      SHOW(is_in_epoll ? epoll_wait(epoll, &event, 1, 5000) : sigtimedwait(&none, nullptr, &limit));
      _exit(0);
    }
    events_of(ends[0], POLLIN);
    wait_until_blocked(child);
    kill(child, SIGSTOP);
    waitpid(child, nullptr, WUNTRACED);
    kill(child, SIGCONT);
    waitpid(child, nullptr, 0);
  }
}

COMPARED(waking_by_two_timers_with_one_signal) {
  sigset_t set{};
  sigaddset(&set, SIGALRM);
  sigprocmask(SIG_BLOCK, &set, nullptr);
  for (int i = 0; i < 2; ++i) {
    timer_t timer{};
    const itimerspec soon{{}, {0, 1000}};
    timer_create(CLOCK_MONOTONIC, nullptr, &timer);
    timer_settime(timer, 0, &soon, nullptr);
  }
  usleep(2000);
  const timespec limit{1, 0}, at_once{};
  for (const timespec* time : {&limit, &limit, &at_once}) SHOW(sigtimedwait(&set, nullptr, time));
}
