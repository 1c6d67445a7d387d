// process_end.hpp: finds out how a child process fares, and how it has ended.
#pragma once
#include <sys/mman.h>
#include <sys/types.h>

#include <cerrno>
#include <chrono>
#include <new>
#include <optional>
#include <string>
#include <system_error>

namespace faultline {

/// The CPU time that the process has used.
std::chrono::nanoseconds cpu_time(pid_t);
/// The last line of the open file.
std::string last_line(int file);
/// "ended by the signal Aborted" or "the process exited with code 3", for a status that waitpid() gave.
std::string describe_end(int status);

/// Call this in a fork whose end lack_of_memory_at_end() is to judge.
void begin_watched_fork();
/// Call this before the process sends itself SIGKILL. A watched fork then exits with a code that says so, because its
/// parent could not tell this signal from that of the system.
void before_own_kill();
/// Returns the status that a watched fork would have had without before_own_kill().
int status_as_meant(int status);
/// Says how memory has ended a watched fork that its parent did not kill: the system killed it, or a library aborted it
/// for this reason. `output` is the open file with what it printed. Returns nothing if it has ended otherwise.
std::optional<std::string> lack_of_memory_at_end(int status, int output);

/// A value that this process shares with the forks that it makes later. They can leave a result in it as they crash.
template <class T> class SharedWithForks {
 public:
  static_assert(std::is_trivially_destructible_v<T>);
  SharedWithForks() {
    void* const memory = mmap(nullptr, sizeof(T), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (memory == MAP_FAILED) throw std::system_error(errno, std::generic_category(), "cannot share memory");
    value_ = new (memory) T{};
  }
  ~SharedWithForks() { munmap(value_, sizeof(T)); }
  SharedWithForks(const SharedWithForks&) = delete;
  T& operator*() const { return *value_; }
  T* operator->() const { return value_; }

 private:
  T* value_ = nullptr;
};

}  // namespace faultline
