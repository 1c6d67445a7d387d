#include "faults/process/process_end.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstring>
#include <ctime>

#include "sim/core/lack_of_memory.hpp"

namespace faultline {
namespace {

constexpr int exit_own_kill = 128 + SIGKILL;  // as in a shell
pid_t watched_fork = 0;

std::string end_of_file(int file) {
  const auto size = lseek(file, 0, SEEK_END);
  const auto from = std::max<off_t>(0, size - 2000);
  std::string text(static_cast<std::size_t>(size - from), '\0');
  return pread(file, text.data(), text.size(), from) < 0 ? "" : text;
}

}  // namespace

std::chrono::nanoseconds cpu_time(pid_t process) {
  clockid_t clock;
  timespec time{};
  if (clock_getcpuclockid(process, &clock) == 0) clock_gettime(clock, &time);
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

std::string last_line(int file) {
  std::string text = end_of_file(file);
  while (text.ends_with('\n')) text.pop_back();
  return text.substr(text.rfind('\n') + 1);
}

std::string describe_end(int status) {
  return WIFSIGNALED(status) ? std::string("ended by the signal ") + strsignal(WTERMSIG(status))
                             : "the process exited with code " + std::to_string(WEXITSTATUS(status));
}

void begin_watched_fork() { watched_fork = getpid(); }

void before_own_kill() {
  if (watched_fork == getpid()) _exit(exit_own_kill);
}

int status_as_meant(int status) {
  return WIFEXITED(status) && WEXITSTATUS(status) == exit_own_kill ? W_EXITCODE(0, SIGKILL) : status;
}

std::optional<std::string> lack_of_memory_at_end(int status, int output) {
  if (!WIFSIGNALED(status)) return {};
  if (WTERMSIG(status) == SIGKILL) return "the process of a run was killed, possibly by the OOM killer";
  if (WTERMSIG(status) == SIGABRT && tells_of_refused_memory(end_of_file(output)))
    return "memory allocation failed in the process of a run";
  return {};
}

}  // namespace faultline
