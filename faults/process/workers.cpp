#include "faults/process/workers.hpp"

#include <fcntl.h>
#include <malloc.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <sstream>
#include <stdexcept>
#include <system_error>

#include "check/program_lacks_memory.hpp"
#include "faults/process/process_end.hpp"
#include "faults/process/task_error.hpp"
#include "sim/core/codec.hpp"
#include "sim/core/lack_of_memory.hpp"

namespace faultline {
namespace {

constexpr std::size_t most_waiting = 32;  // tasks that a worker may have
constexpr int exit_out_of_memory = 77;    // exit code of a worker that has reached its limit of memory
constexpr int exit_refused_memory = 78;   // of one that got less than this limit from the system
constexpr int exit_program_limit = 79;    // of one in which a program has reached a limit of ours
constexpr char worked = 0, threw = 1;     // first byte of an answer

int socket_to_parent = -1;  // set only in a worker

#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
constexpr bool can_limit_memory = false;  // sanitizers reserve much more memory than they use
#elif defined(__has_feature)
constexpr bool can_limit_memory =
    !(__has_feature(address_sanitizer) || __has_feature(thread_sanitizer) || __has_feature(memory_sanitizer));
#else
constexpr bool can_limit_memory = true;
#endif

[[noreturn]] void fail(const char* what) { throw std::system_error(errno, std::generic_category(), what); }

bool read_all(int fd, char* to, std::size_t n) {
  while (n > 0) {
    const auto got = read(fd, to, n);
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) return false;
    to += got;
    n -= static_cast<std::size_t>(got);
  }
  return true;
}
bool write_all(int fd, const char* from, std::size_t n) {
  while (n > 0) {
    const auto put = ::send(fd, from, n, MSG_NOSIGNAL);
    if (put < 0 && errno == EINTR) continue;
    if (put <= 0) return false;
    from += put;
    n -= static_cast<std::size_t>(put);
  }
  return true;
}
std::string framed(std::string_view text) {
  const auto size = static_cast<std::uint32_t>(text.size());
  std::string frame(sizeof size, '\0');
  std::memcpy(frame.data(), &size, sizeof size);
  return frame.append(text);
}

enum class MemoryField : std::uint8_t { Addresses = 1, Writable = 6 };  // of /proc/self/statm

std::uint64_t memory_in_use(MemoryField wanted) {
  const int file = open("/proc/self/statm", O_RDONLY);
  char text[128] = {};
  const auto got = file < 0 ? 0 : read(file, text, sizeof text - 1);
  if (file >= 0) close(file);
  std::istringstream numbers(text);
  std::uint64_t pages = 0;
  for (int field = 1; field <= static_cast<int>(wanted); ++field) numbers >> pages;
  return got > 0 ? pages * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE)) : 0;
}
/// Addresses that are only reserved do not count, because the engine for WebAssembly reserves gigabytes of them.
/// Returns false if another limit is lower, such as that of `ulimit`.
bool limit_memory(std::uint64_t more) {
  rlimit data{}, addresses{};
  getrlimit(RLIMIT_DATA, &data);
  getrlimit(RLIMIT_AS, &addresses);
  const rlim_t most = memory_in_use(MemoryField::Writable) + more;
  if (!can_limit_memory || data.rlim_cur < most) return false;
  data.rlim_cur = most;  // the hard limit stays, so that the programs of a machine can be freed from this one
  return setrlimit(RLIMIT_DATA, &data) == 0 && addresses.rlim_cur >= memory_in_use(MemoryField::Addresses) + more;
}

}  // namespace

void keep_memory() {
#ifdef __GLIBC__
  constexpr int much = 32 << 20;  // the largest value that M_MMAP_THRESHOLD allows
  mallopt(M_MMAP_THRESHOLD, much);
  mallopt(M_TRIM_THRESHOLD, much);
  mallopt(M_TOP_PAD, much / 8);
#endif
}

void send_heartbeat() {
  constexpr std::chrono::milliseconds least_interval{10};  // each heartbeat wakes the parent
  static std::chrono::steady_clock::time_point last;
  const auto now = std::chrono::steady_clock::now();
  if (now - last < least_interval) return;
  last = now;
  const std::string frame = framed({});
  if (socket_to_parent >= 0) write_all(socket_to_parent, frame.data(), frame.size());
}

Workers::Workers(unsigned count, Work work, WorkLimits limits) : work_(std::move(work)), limits_(limits) {
  workers_.resize(count);
  for (Worker& w : workers_) start(w);
}

Workers::~Workers() {
  for (Worker& w : workers_) {
    if (w.process <= 0) continue;
    kill(w.process, SIGKILL);
    waitpid(w.process, nullptr, 0);
    close(w.socket);
    close(w.errors);
  }
}

void Workers::start(Worker& w) {
  int ends[2];
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) fail("cannot create a socket for a worker");
  w.errors = memfd_create("faultline worker", MFD_CLOEXEC);
  if (w.errors < 0) fail("cannot create a file for a worker's output");
  w.process = fork();
  if (w.process < 0) fail("cannot start a worker");
  if (w.process == 0) {
    close(ends[0]);
    for (const Worker& other : workers_)
      if (other.socket >= 0) close(other.socket);
    serve(ends[1], w.errors);
  }
  close(ends[1]);
  w.socket = ends[0];
  w.answers.clear();
  w.since = Clock::now();
  w.used = {};
  w.sent = 0;
  send_tasks(w);
}

/// The main loop of a worker. It exits without cleaning up, because everything else belongs to its parent.
void Workers::serve(int socket, int errors) {
  for (int signal : {SIGINT, SIGTERM}) std::signal(signal, SIG_IGN);  // only the parent ends its workers
  for (int signal : {SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL}) std::signal(signal, SIG_DFL);
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  dup2(errors, STDOUT_FILENO);
  dup2(errors, STDERR_FILENO);
  begin_watched_fork();
  socket_to_parent = socket;
  const bool is_own_limit = limit_memory(limits_.memory);
  keep_memory();
  std::string task;
  for (std::uint32_t size = 0; read_all(socket, reinterpret_cast<char*>(&size), sizeof size);) {
    task.resize(size);
    if (!read_all(socket, task.data(), size)) break;
    std::string frame;
    try {
      frame = framed(worked + work_(task));
    } catch (const ProgramLacksMemory& e) {
      dprintf(errors, "\n%s\n", e.cause());
      _exit(e.has_passed_limit() ? exit_program_limit : is_own_limit ? exit_out_of_memory : exit_refused_memory);
    } catch (const LackOfMemory& e) {
      dprintf(errors, "\n%s\n", e.what());
      _exit(exit_refused_memory);
    } catch (const std::bad_alloc&) {
      dprintf(errors, "\nmemory allocation failed in a run\n");
      _exit(is_own_limit ? exit_out_of_memory : exit_refused_memory);
    } catch (const std::exception& e) {
      frame = framed(threw + codec::encode(TaskError::of(e)));
    }
    if (!write_all(socket, frame.data(), frame.size())) break;
  }
  _exit(0);
}

bool Workers::wants_more() const {
  // Tasks that need an adaptive limit take seconds, so a long queue would only delay a run that must be repeated.
  const std::size_t most = limits_.adapts_time ? 2 : most_waiting;
  return std::ranges::any_of(workers_, [&](const Worker& w) { return w.tasks.size() < most; });
}

/// A busy worker does not read. So it gets only what fits into its socket, or else both sides might wait for each
/// other.
void Workers::send_tasks(Worker& w) {
  constexpr std::size_t most_bytes = 64 << 10, overhead = 1 << 10;  // of a write, in the kernel
  std::size_t bytes = 0;
  for (std::size_t i = 0; i < w.tasks.size(); ++i) {
    bytes += w.tasks[i].text.size() + overhead;
    if (i > 0 && bytes > most_bytes) return;
    if (i < w.sent) continue;
    const auto frame = framed(w.tasks[i].text);
    write_all(w.socket, frame.data(), frame.size());  // no check, because wait() finds out whether the worker has died
    ++w.sent;
  }
}

void Workers::give(std::uint64_t id, std::string_view task) {
  Worker& w = *std::ranges::min_element(workers_, {}, [](const Worker& worker) { return worker.tasks.size(); });
  if (w.tasks.empty()) {
    w.since = Clock::now();
    w.used = cpu_time(w.process);
  }
  w.tasks.push_back({id, std::string(task)});
  send_tasks(w);
}

std::vector<Answer> Workers::wait(std::chrono::milliseconds patience) {
  std::vector<pollfd> sockets;
  for (const Worker& w : workers_) sockets.push_back({w.socket, POLLIN, 0});
  poll(sockets.data(), sockets.size(), static_cast<int>(patience.count()));
  std::vector<Answer> answers;
  for (std::size_t i = 0; i < workers_.size(); ++i) {
    Worker& w = workers_[i];
    bool gone = false;
    if (sockets[i].revents) {
      char buffer[1 << 16];
      const auto got = read(w.socket, buffer, sizeof buffer);
      if (got > 0) w.answers.append(buffer, static_cast<std::size_t>(got));
      gone = got == 0 || (got < 0 && errno != EINTR && errno != EAGAIN);
      take_answers(w, answers);
    }
    const bool hung = !gone && !w.tasks.empty() && is_hung(w);
    if (gone || hung) {
      if (auto answer = end(w, hung)) answers.push_back(*std::move(answer));
      start(w);
    }
  }
  return answers;
}

void Workers::take_answers(Worker& w, std::vector<Answer>& answers) {
  std::size_t at = 0;
  for (std::uint32_t size = 0; w.answers.size() - at >= sizeof size;) {
    std::memcpy(&size, w.answers.data() + at, sizeof size);
    if (w.answers.size() - at - sizeof size < size) break;
    const std::string text = w.answers.substr(at + sizeof size, size);
    at += sizeof size + size;
    if (text.empty()) continue;  // from send_heartbeat()
    if (text.front() == threw) codec::decode<TaskError>(text.substr(1)).value().rethrow();
    answers.push_back({w.tasks.front().id, Answer::How::Done, text.substr(1)});
    w.tasks.pop_front();
    --w.sent;
  }
  if (at > 0) {
    if (!first_task_took_) first_task_took_ = Clock::now() - w.since;
    send_tasks(w);
    w.since = Clock::now();
    w.used = cpu_time(w.process);
  }
  w.answers.erase(0, at);
}

std::chrono::milliseconds Workers::time_limit() const {
  constexpr int factor = 10;  // restarts made runs of a JVM cost up to four times the fault-free run
  if (!limits_.adapts_time) return limits_.time;
  const auto first = std::chrono::duration_cast<std::chrono::milliseconds>(first_task_took_.value_or(limits_.time));
  return std::clamp(factor * first, limits_.time, factor * limits_.time);
}

bool Workers::is_hung(const Worker& w) const {
  const auto real = Clock::now() - w.since;
  const auto limit = time_limit();
  return real > limit && (real > 10 * limit || cpu_time(w.process) - w.used > limit);
}

/// Ends a worker that hangs, or cleans up after one that has died. Returns the answer for its first task, if it had
/// one.
std::optional<Answer> Workers::end(Worker& w, bool hung) {
  if (hung) kill(w.process, SIGKILL);
  int status = 0;
  waitpid(w.process, &status, 0);
  const std::string said = last_line(w.errors);
  const bool is_refused = WIFEXITED(status) && WEXITSTATUS(status) == exit_refused_memory;
  const auto lack = is_refused ? std::optional(said) : lack_of_memory_at_end(status, w.errors);
  status = status_as_meant(status);
  close(w.socket);
  close(w.errors);
  w.socket = w.errors = w.process = -1;
  if (w.tasks.empty() && lack) return {};
  if (w.tasks.empty()) throw std::runtime_error("a worker exited without a task");
  Answer answer{w.tasks.front().id, Answer::How::Died, {}};
  w.tasks.pop_front();
  if (hung) {
    answer.how = Answer::How::Hung;
    answer.code = "hung";
    answer.text = "a step did not end within " + std::to_string(time_limit().count() / 1000) + " s of CPU time";
  } else if (WIFEXITED(status) && WEXITSTATUS(status) == exit_program_limit) {
    answer.how = Answer::How::OutOfMemory;
    answer.code = "out-of-memory";
    answer.text = said;
    answer.has_passed_limit = true;
  } else if (lack || (WIFEXITED(status) && WEXITSTATUS(status) == exit_out_of_memory)) {
    answer.how = Answer::How::OutOfMemory;
    answer.code = "out-of-memory";
    answer.text = lack.value_or("it needed more than " + std::to_string(limits_.memory >> 20) + " MiB of memory");
    answer.has_passed_limit = !lack;
  } else {
    answer.code = WIFSIGNALED(status) ? "signal-" + std::to_string(WTERMSIG(status))
                                      : "exit-" + std::to_string(WEXITSTATUS(status));
    answer.text = describe_end(status);
    if (!said.empty()) answer.text += ": " + said;
  }
  return answer;
}

}  // namespace faultline
