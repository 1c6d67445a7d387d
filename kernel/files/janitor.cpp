#include "kernel/files/janitor.hpp"

#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <climits>
#include <csignal>
#include <filesystem>
#include <system_error>

namespace faultline::kernel {
namespace {

/// An inherited descriptor would keep a lock held, or keep a reader from seeing the end of a pipe.
void close_descriptors_except(int kept) {
  std::vector<int> descriptors;
  for (const auto& entry : std::filesystem::directory_iterator("/proc/self/fd"))
    descriptors.push_back(std::stoi(entry.path().filename()));
  for (const int descriptor : descriptors)
    if (descriptor != kept) close(descriptor);
}

[[noreturn]] void run_janitor(int socket, Janitor::CleanUp clean_up) noexcept {
  prctl(PR_SET_NAME, "store-janitor");  // so that it survives `killall faultline`
  close_descriptors_except(socket);
  shutdown(socket, SHUT_WR);  // the constructor waits for this
  std::vector<std::string> paths;
  for (std::array<char, PATH_MAX> path{};;) {
    const ssize_t size = recv(socket, path.data(), path.size(), 0);
    if (size <= 0) break;
    paths.emplace_back(path.data(), size);
  }
  clean_up(paths);
  _exit(0);
}

}  // namespace

Janitor::Janitor(CleanUp clean_up) : owner_(getpid()) {
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()) != 0)
    throw std::system_error(errno, std::generic_category(), "machines cannot run: socketpair");
  socket_ = ends[0];
  sigset_t all, before;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  process_ = fork();
  const int error = errno;
  if (process_ <= 0) close(socket_);
  if (process_ == 0) run_janitor(ends[1], clean_up);
  pthread_sigmask(SIG_SETMASK, &before, nullptr);
  close(ends[1]);
  if (process_ < 0) throw std::system_error(error, std::generic_category(), "machines cannot run: fork");
  setpgid(process_, 0);  // so that it survives a signal to the whole job
  char unused = 0;
  TEMP_FAILURE_RETRY(recv(socket_, &unused, 1, 0));
}

Janitor::~Janitor() {
  if (getpid() == owner_) {
    kill(process_, SIGKILL);
    TEMP_FAILURE_RETRY(waitpid(process_, nullptr, 0));
  }
  close(socket_);
}

void Janitor::watch(const std::string& path) const {
  TEMP_FAILURE_RETRY(send(socket_, path.data(), path.size(), MSG_NOSIGNAL));
}

}  // namespace faultline::kernel
