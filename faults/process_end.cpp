#include "faults/process_end.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <ctime>

namespace faultline {

std::chrono::nanoseconds cpu_time(pid_t process) {
  clockid_t clock;
  timespec time{};
  if (clock_getcpuclockid(process, &clock) == 0) clock_gettime(clock, &time);
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

std::string last_line(int file) {
  const auto size = lseek(file, 0, SEEK_END);
  const auto from = std::max<off_t>(0, size - 2000);
  std::string text(static_cast<std::size_t>(size - from), '\0');
  if (pread(file, text.data(), text.size(), from) < 0) return {};
  while (text.ends_with('\n')) text.pop_back();
  return text.substr(text.rfind('\n') + 1);
}

std::string describe_end(int status) {
  return WIFSIGNALED(status) ? std::string("ended by the signal ") + strsignal(WTERMSIG(status))
                             : "the process exited with code " + std::to_string(WEXITSTATUS(status));
}

}  // namespace faultline
