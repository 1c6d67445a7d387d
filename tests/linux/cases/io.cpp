// Pipes, eventfd and descriptors.
#include <fcntl.h>
#include <signal.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <sys/wait.h>

#include <cstdint>

#include "tests/linux/cases/case.hpp"

namespace {

char buffer[600'000];
volatile int signals = 0;
int feed = -1;

void count_signal(int) { signals = signals + 1; }

int unread(int descriptor) {
  int count = -1;
  return ioctl(descriptor, FIONREAD, &count) == 0 ? count : -1;
}

// The test may have left descriptors open.
void close_others() { syscall(SYS_close_range, 3, ~0U, 0); }

void interrupt_soon(void (*handler)(int), int flags) {
  struct sigaction action{};
  action.sa_handler = handler, action.sa_flags = flags;
  sigaction(SIGALRM, &action, nullptr);
  const itimerval often{{0, 3000}, {0, 3000}};
  setitimer(ITIMER_REAL, &often, nullptr);
}

}  // namespace

COMPARED(io_pipe) {
  int ends[2];
  SHOW(pipe2(ends, 1));
  SHOW(syscall(SYS_pipe, 8));
  SHOW(pipe2(ends, O_NONBLOCK));
  SHOW(read(ends[0], buffer, 1));
  SHOW(read(ends[0], buffer, 0));
  SHOW(read(ends[1], buffer, 1));
  SHOW(write(ends[0], buffer, 1));
  SHOW(syscall(SYS_write, ends[1], 8, 1));
  iovec out[] = {{const_cast<char*>("ab"), 2}, {nullptr, 0}, {const_cast<char*>("cde"), 3}};
  SHOW(writev(ends[1], out, 3));
  SHOW(writev(ends[1], out, 0));
  SHOW(syscall(SYS_writev, ends[1], out, 1025));
  SHOW(unread(ends[0]));
  iovec in[] = {{buffer + 3, 2}, {buffer, 3}};
  SHOW(readv(ends[0], in, 2));
  std::puts(buffer);
  struct stat first, second;
  SHOW(fstat(ends[0], &first) + fstat(ends[1], &second));
  SHOW(first.st_mode);
  SHOW(first.st_ino == second.st_ino);
  SHOW(isatty(ends[0]));

  SHOW(fcntl(ends[0], F_GETPIPE_SZ));
  SHOW(write(ends[1], buffer, 70'000));
  SHOW(write(ends[1], buffer, 1));
  SHOW(read(ends[0], buffer, 4000));
  SHOW(write(ends[1], buffer, 1));
  SHOW(read(ends[0], buffer, 96));
  SHOW(write(ends[1], buffer, 3000));
  SHOW(write(ends[1], buffer, 2000));
  SHOW(write(ends[1], buffer, 1000));
  SHOW(fcntl(ends[1], F_SETPIPE_SZ, 5000));
  SHOW(fcntl(ends[1], F_SETPIPE_SZ, 100'000));
  SHOW(write(ends[1], buffer, 409'600));
  close(ends[1]);
  SHOW(read(ends[0], buffer, sizeof buffer));
  SHOW(read(ends[0], buffer, 1));

  pipe(ends);
  close(ends[0]);
  signal(SIGPIPE, count_signal);
  SHOW(write(ends[1], buffer, 0));
  SHOW(write(ends[1], buffer, 1));
  SHOW(signals);
}

COMPARED(io_long_write) {
  int ends[2];
  pipe(ends);
  if (fork() == 0) {
    close(ends[1]);
    long size = 0, wrong = 0;
    for (long got = 1; got > 0; size += got) {
      got = read(ends[0], buffer, 10'000);
      for (long i = 0; i < got; ++i) wrong += buffer[i] != (size + i) % 101;
    }
    _exit(size == sizeof buffer && wrong == 0 ? 0 : 1);
  }
  for (std::size_t i = 0; i < sizeof buffer; ++i) buffer[i] = static_cast<char>(i % 101);
  const iovec out[] = {{buffer, 100'001}, {buffer + 100'001, sizeof buffer - 100'001}};
  SHOW(writev(ends[1], out, 2));
  close(ends[1]);
  int status = -1;
  wait(&status);
  SHOW(status);

  const int file = open("file", O_RDWR | O_CREAT, 0600);
  SHOW(write(file, buffer, sizeof buffer));
  lseek(file, 1, SEEK_SET);
  SHOW(unread(file));
  SHOW(read(file, buffer, sizeof buffer));
  SHOW(buffer[500'000]);
}

COMPARED(io_interrupted) {
  int ends[2];
  pipe(ends);
  interrupt_soon(count_signal, 0);
  SHOW(read(ends[0], buffer, 1));
  SHOW(write(ends[1], buffer, 100'000));
  SHOW(write(ends[1], buffer, 1));
  SHOW(read(ends[0], buffer, 100'000));
  feed = ends[1];
  interrupt_soon([](int) { write(feed, "x", 1); }, SA_RESTART);
  SHOW(read(ends[0], buffer, 1));
}

COMPARED(io_eventfd) {
  SHOW(eventfd(0, 2));
  const int counter = eventfd(3, EFD_NONBLOCK);
  std::uint64_t value = 4;
  SHOW(write(counter, &value, 8));
  SHOW(write(counter, &value, 4));
  SHOW(read(counter, &value, 4));
  SHOW(read(counter, &value, 8));
  SHOW(value);
  SHOW(read(counter, &value, 8));
  SHOW(eventfd_write(counter, UINT64_MAX));
  SHOW(eventfd_write(counter, UINT64_MAX - 1));
  SHOW(eventfd_write(counter, 1));
  SHOW(unread(counter));
  const int semaphore = eventfd(2, EFD_SEMAPHORE | EFD_NONBLOCK);
  for (int i = 0; i < 3; ++i) SHOW(eventfd_read(semaphore, &value) == 0 ? static_cast<long>(value) : -1);
  SHOW(fcntl(syscall(SYS_eventfd, 0), F_GETFL));
}

COMPARED(io_descriptors) {
  close_others();
  int ends[2];
  pipe2(ends, O_CLOEXEC);
  SHOW(ends[0] * 10 + ends[1]);
  SHOW(fcntl(3, F_GETFD));
  SHOW(dup(3));
  SHOW(fcntl(5, F_GETFD));
  SHOW(dup(9));
  SHOW(dup2(3, 3));
  SHOW(dup2(9, 9));
  SHOW(dup2(3, -1));
  SHOW(dup2(4, 5));
  SHOW(dup3(3, 3, 0));
  SHOW(dup3(3, 7, 1));
  SHOW(dup3(3, 7, O_CLOEXEC));
  SHOW(fcntl(7, F_GETFD));
  SHOW(fcntl(7, F_SETFD, 0) + fcntl(7, F_GETFD));
  SHOW(ioctl(7, FIOCLEX) + fcntl(7, F_GETFD));
  SHOW(ioctl(7, FIONCLEX) + fcntl(7, F_GETFD));
  SHOW(fcntl(3, F_DUPFD, 7));
  SHOW(fcntl(fcntl(3, F_DUPFD_CLOEXEC, 0), F_GETFD));
  SHOW(fcntl(3, F_DUPFD, -1));
  SHOW(fcntl(3, 12345));
  SHOW(fcntl(4, F_SETFL, O_NONBLOCK | O_RDWR));
  SHOW(fcntl(5, F_GETFL));
  int off = 0;
  SHOW(ioctl(5, FIONBIO, &off) + fcntl(4, F_GETFL));
  SHOW(syscall(SYS_close_range, 8, 7, 0));
  SHOW(syscall(SYS_close_range, 7, 8, CLOSE_RANGE_CLOEXEC) + fcntl(8, F_GETFD));
  SHOW(syscall(SYS_close_range, 4, 7, 0));
  SHOW(close(7));
  SHOW(read(8, buffer, 1));

  const rlimit few{5, 5};
  SHOW(setrlimit(RLIMIT_NOFILE, &few));
  SHOW(pipe(ends));
  SHOW(dup(3));
  SHOW(dup(3));
  SHOW(dup2(3, 5));
}

COMPARED(io_sendfile_and_splice) {
  const int file = open("file", O_RDWR | O_CREAT, 0600), copy = open("copy", O_RDWR | O_CREAT, 0600);
  int ends[2], pair[2];
  pipe(ends), socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
  write(file, "0123456789", 10);
  lseek(file, 6, SEEK_SET);
  off_t offset = 1;
  SHOW(sendfile(pair[0], file, &offset, 3) * 10 + offset);
  SHOW(sendfile(pair[0], file, nullptr, 100) * 100 + lseek(file, 0, SEEK_CUR));
  SHOW(sendfile(pair[0], file, nullptr, 100));
  SHOW(sendfile(ends[0], file, nullptr, 1));
  SHOW(splice(file, nullptr, copy, nullptr, 1, 0));
  SHOW(splice(ends[0], &offset, copy, nullptr, 1, 0));
  SHOW(splice(ends[0], nullptr, copy, nullptr, 1, SPLICE_F_NONBLOCK));
  SHOW(splice(pair[1], nullptr, ends[1], nullptr, 100, 0));
  SHOW(splice(file, &offset, ends[1], nullptr, 2, 0));
  SHOW(splice(ends[0], nullptr, copy, nullptr, 6, 0));
  SHOW(splice(ends[0], nullptr, copy, &offset, 100, 0));
  SHOW(offset * 100 + lseek(copy, 0, SEEK_CUR));
  SHOW(pread(copy, buffer, 100, 0));
  std::puts(buffer);
  write(file, buffer, sizeof buffer);
  offset = 0;
  SHOW(sendfile(ends[1], file, &offset, sizeof buffer));
  SHOW(sendfile(copy, file, &offset, sizeof buffer));
}

SIMULATED(io_lines) {
  std::memset(buffer, 'x', 70'000);
  write(1, "a", 1);
  write(1, "b\n\nc\n", 5);
  write(1, buffer, 65'536);
  write(1, "\n", 1);
  write(1, buffer, 65'538);
  struct stat status;
  write(2, "pipe", fstat(1, &status) == 0 && S_ISFIFO(status.st_mode) ? 4 : 0);
}
