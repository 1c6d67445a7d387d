#include "run/console/standby.hpp"

#include <pthread.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstdlib>
#include <string_view>
#include <tuple>

#include "faults/process/process_end.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/usage.hpp"

namespace faultline {
namespace {

constexpr int wake_signal = SIGUSR1;
std::atomic<pid_t> standby_process = 0;  // 0: there is none
std::atomic<pid_t> guarded_process = 0;  // its other forks inherit these variables, and must not use them
std::atomic<pid_t> command_process = 0;  // the one that has called catch_crashes(), and no worker or rehearsal
std::atomic<pid_t> watched_process = 0;  // the one that has a WatchedCommand

// The memory of a process that has crashed may be damaged. So the functions of this namespace only make system calls.

[[noreturn]] void end_process(int code) {
  for (;;) syscall(SYS_exit_group, code);
}

int send_signal(pid_t process, int signal) { return static_cast<int>(syscall(SYS_kill, process, signal)); }

void pass_on(int signal, siginfo_t* info, void* /*context*/) {
  if (info->si_code == SI_USER) send_signal(standby_process, signal);  // a terminal signals the copy too
}

/// Wakes the copy, waits for it, and ends this process. Returns only if there is no copy.
void hand_over() {
  static std::atomic_flag has_begun;
  if (standby_process == 0 || guarded_process != getpid()) return;
  if (has_begun.test_and_set())
    for (;;) pause();
  close(STDOUT_FILENO);  // other threads must print nothing, and stop their work
  close(STDERR_FILENO);
  Interrupt::ask();
  struct sigaction action{};
  action.sa_sigaction = pass_on;
  action.sa_flags = SA_SIGINFO;
  for (int polite : {SIGINT, SIGTERM, SIGHUP}) sigaction(polite, &action, nullptr);
  send_signal(standby_process, wake_signal);
  int status = SIGABRT;  // stays if there is no such process any more
  while (waitpid(standby_process, &status, 0) < 0 && errno == EINTR) {}
  end_process(WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status));
}

/// The program is about to end itself. Returns only if no command is cut short by that.
void before_own_end() {
  hand_over();
  if (watched_process != getpid()) return;
  constexpr std::string_view last_words =
      "faultline: a handler or a checker exited the program before the command finished\n";
  std::ignore = ::write(STDERR_FILENO, last_words.data(), last_words.size());
  end_process(own_failure);
}

void before_own_sigkill() {
  before_own_end();
  before_own_kill();
}

void on_crash(int signal) {
  const bool lacks_memory = signal == SIGABRT && errno == ENOMEM;  // the engine for WebAssembly aborts then
  hand_over();
  if (lacks_memory && command_process == getpid()) {
    constexpr std::string_view no_verdict = "faultline: no verdict, because there is not enough memory\n";
    std::ignore = ::write(STDERR_FILENO, no_verdict.data(), no_verdict.size());
    end_process(open_question);
  }
  constexpr std::string_view last_words =
      "faultline: the program crashed outside of the handlers, in a checker or in Faultline itself; a debugger shows "
      "where\n";
  if (command_process == getpid()) std::ignore = ::write(STDERR_FILENO, last_words.data(), last_words.size());
  std::signal(signal, SIG_DFL);
  std::raise(signal);
}

}  // namespace

void catch_crashes() {
  command_process = getpid();
  for (int fatal : {SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP}) {
    struct sigaction action{};
    sigaction(fatal, nullptr, &action);
    if (action.sa_handler != SIG_DFL) continue;
    action.sa_handler = on_crash;
    action.sa_flags = SA_ONSTACK;
    sigaction(fatal, &action, nullptr);
  }
}

WatchedCommand::WatchedCommand() {
  [[maybe_unused]] static const bool is_registered =
      std::atexit(before_own_end) == 0 && std::at_quick_exit(before_own_end) == 0;
  watched_process = getpid();
}

WatchedCommand::~WatchedCommand() { watched_process = 0; }

bool can_start_standby() { return watched_process == getpid() && guarded_process != getpid(); }

WatchedThread::WatchedThread() {
  // Once for each thread, because each registration stops only one caller of exit() or quick_exit().
  std::atexit(before_own_end);
  std::at_quick_exit(before_own_end);
  stack_t stack{};
  sigaltstack(nullptr, &stack);
  if (!(stack.ss_flags & SS_DISABLE)) return;
  stack_.resize(std::size_t{1} << 16);
  stack = {.ss_sp = stack_.data(), .ss_flags = 0, .ss_size = stack_.size()};
  sigaltstack(&stack, nullptr);
}

WatchedThread::~WatchedThread() {
  stack_t stack{};
  sigaltstack(nullptr, &stack);
  if (stack_.empty() || stack.ss_sp != stack_.data()) return;  // the engine for WebAssembly may have set its own
  stack.ss_flags = SS_DISABLE;
  sigaltstack(&stack, nullptr);
}

Standby::Standby() {
  catch_crashes();
  sigset_t wake, before;
  sigemptyset(&wake);
  sigaddset(&wake, wake_signal);
  pthread_sigmask(SIG_BLOCK, &wake, &before);
  const pid_t parent = getpid(), copy = fork();
  if (copy == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != parent) _exit(0);
    for (siginfo_t info{}; sigwaitinfo(&wake, &info) < 0 || info.si_pid != parent;) {}
    has_taken_over_ = true;
    command_process = getpid();
    if (watched_process == parent) watched_process = getpid();
  } else if (copy > 0) {
    guarded_process = parent;
    standby_process = copy;
  }
  pthread_sigmask(SIG_SETMASK, &before, nullptr);
}

Standby::~Standby() {
  const pid_t copy = standby_process.exchange(0);
  guarded_process = 0;
  if (copy == 0) return;
  kill(copy, SIGKILL);
  while (waitpid(copy, nullptr, 0) < 0 && errno == EINTR) {}
}

}  // namespace faultline

// These functions take the place of those of the C library. They are weak, so that a program may have its own.
// NOLINTBEGIN(bugprone-reserved-identifier)
extern "C" [[gnu::weak]] void _exit(int code) {
  faultline::before_own_end();
  faultline::end_process(code);
}

extern "C" [[gnu::weak]] void _Exit(int code) noexcept { _exit(code); }
// NOLINTEND(bugprone-reserved-identifier)

extern "C" [[gnu::weak]] int kill(pid_t process, int signal) noexcept {
  if (signal == SIGKILL && process == getpid()) faultline::before_own_sigkill();
  return faultline::send_signal(process, signal);
}

extern "C" [[gnu::weak]] int raise(int signal) noexcept {
  if (signal == SIGKILL) faultline::before_own_sigkill();
  const int error = pthread_kill(pthread_self(), signal);
  if (error == 0) return 0;
  errno = error;
  return -1;
}
