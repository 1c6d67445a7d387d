// Making processes and threads, running programs, and waiting for children.
#include <fcntl.h>
#include <pthread.h>
#include <sched.h>
#include <spawn.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <csignal>
#include <cstdlib>
#include <initializer_list>

#include "tests/linux/cases/case.hpp"

namespace {

template <class Work> int in_child(Work work) {
  const int child = fork();
  if (child != 0) return child;
  work();
  _exit(0);
}

int status_of_child(int child, int options = 0) {
  int status = -1;
  return waitpid(child, &status, options) > 0 ? status : -1;
}

void sleep_for_ever() {
  for (;;) pause();
}

void write_script(const char* name, const char* text, int mode = 0755) {
  const int file = open(name, O_CREAT | O_WRONLY, mode);
  if (write(file, text, std::strlen(text)) < 0) std::abort();
  close(file);
}

int run_program(const char* path) { return execl(path, "zero", "one", nullptr); }

int run_own_case(const char* name) {
  char path[4096] = {};
  if (readlink("/proc/self/exe", path, sizeof path - 1) < 0) return -1;
  return execl(path, "cases", name, nullptr);
}

}  // namespace

COMPARED(process_children) {
  SHOW(wait(nullptr));
  const int self = getpid();
  SHOW(gettid() == self);
  SHOW(status_of_child(in_child([=] { _exit(getppid() == self ? 259 : 1); })));
  const long forked = syscall(SYS_fork);
  if (forked == 0) syscall(SYS_exit, 4);
  SHOW(status_of_child(forked));

  const int sleeper = in_child(sleep_for_ever);
  siginfo_t info{};
  SHOW(waitpid(sleeper, nullptr, WNOHANG));
  SHOW(waitpid(sleeper, nullptr, WEXITED));
  SHOW(waitpid(self, nullptr, 0));
  SHOW(waitid(P_ALL, 0, &info, WNOHANG));
  SHOW(waitid(P_ALL, 0, &info, WEXITED | WNOHANG) + info.si_pid);
  SHOW(kill(sleeper, SIGSTOP));
  SHOW(status_of_child(sleeper, WUNTRACED));
  SHOW(kill(sleeper, SIGCONT));
  SHOW(status_of_child(sleeper, WCONTINUED));
  SHOW(kill(sleeper, SIGTERM));
  SHOW(waitid(P_PID, sleeper, &info, WEXITED | WNOWAIT));
  std::printf("%d %d %d %d\n", info.si_signo, info.si_code, info.si_status, info.si_pid == sleeper);
  SHOW(kill(sleeper, 0));
  SHOW(status_of_child(-1));
  SHOW(kill(sleeper, 0));

  std::signal(SIGCHLD, SIG_IGN);
  in_child([] {});
  SHOW(wait(nullptr));
}

COMPARED(process_vfork) {
  static volatile int shared = 0;
  const int child = vfork();  // NOLINT(bugprone-unsafe-functions): it is the call under test
  if (child == 0) {
    sched_yield();
    shared = 7;
    _exit(2);
  }
  SHOW(shared);
  SHOW(status_of_child(child));
  int spawned = 0;
  char name[] = "true";
  char* words[] = {name, nullptr};
  SHOW(posix_spawn(&spawned, "./missing", nullptr, nullptr, words, nullptr));
  SHOW(posix_spawn(&spawned, "/bin/true", nullptr, nullptr, words, nullptr));
  SHOW(status_of_child(spawned));
  SHOW(syscall(SYS_clone, CLONE_THREAD, 0, 0, 0, 0));
  // A kernel may lack these calls.
  for (const long call : {SYS_clone3, SYS_rseq, SYS_pidfd_open, SYS_pidfd_send_signal, SYS_pidfd_getfd})
    SHOW(syscall(call, -1, 0, 0, 0) == -1);
}

COMPARED(process_groups) {
  const int leader = in_child(sleep_for_ever), member = in_child(sleep_for_ever);
  SHOW(getpgid(leader) == getpgrp());
  SHOW(setpgid(member, leader));
  SHOW(setpgid(leader, 0));
  SHOW(setpgid(member, leader));
  SHOW(setpgid(member, -1));
  SHOW(getsid(member) == getsid(0));
  SHOW(kill(-leader, SIGKILL));
  SHOW(status_of_child(-leader));
  SHOW(status_of_child(-leader));
  SHOW(status_of_child(-leader));
  SHOW(getpgid(leader));
  SHOW(status_of_child(in_child([] {
    SHOW(setsid() == getpid());
    SHOW(setsid());
    SHOW(setpgid(0, 0));
    SHOW(raise(SIGTSTP));  // its group is orphaned, so it goes on
  })));
}

COMPARED(process_orphans) {
  char name[16] = {};
  SHOW(prctl(PR_SET_NAME, "a name of more than 15 letters"));
  SHOW(prctl(PR_GET_NAME, name));
  std::puts(name);
  SHOW(prctl(-5));
  SHOW(prctl(PR_SET_PDEATHSIG, 65));
  SHOW(prctl(PR_SET_CHILD_SUBREAPER, 1));
  SHOW(status_of_child(in_child([] {
    const int orphan = in_child([] {
      prctl(PR_SET_PDEATHSIG, SIGUSR1);
      raise(SIGSTOP);
      sleep_for_ever();
    });
    status_of_child(orphan, WUNTRACED);
    kill(orphan, SIGCONT);
  })));
  SHOW(status_of_child(-1));
}

SIMULATED(process_after_execve) {
  struct sigaction action{};
  sigset_t set;
  SHOW(gettid() == getpid());
  SHOW(fcntl(10, F_GETFD));
  SHOW(fcntl(11, F_GETFD));
  SHOW(sigaction(SIGUSR1, nullptr, &action) == 0 && action.sa_handler == SIG_DFL);
  SHOW(sigaction(SIGUSR2, nullptr, &action) == 0 && action.sa_handler == SIG_IGN);
  SHOW(sigpending(&set) == 0 && sigismember(&set, SIGHUP));
  sigprocmask(SIG_UNBLOCK, &set, nullptr);
}

COMPARED(process_execve) {
  write_script("script", "#! /bin/echo  two  words \nrest");
  write_script("nested", "#!./script\n");
  write_script("text", "echo\n");
  write_script("plain", "#!/bin/echo\n", 0644);
  write_script("lost", "#!/missing\n");
  write_script("loop", "#!./loop\n");
  for (const char* path : {"./missing", "./text", "./plain", "./lost", "./loop", ".", ""}) SHOW(run_program(path));
  SHOW(syscall(SYS_execve, "/bin/true", 8, 0));
  SHOW(status_of_child(in_child([] { run_program("./nested"); })));
  const char* const words[] = {"echo", "by descriptor", nullptr};
  SHOW(symlink("/bin/echo", "link"));
  SHOW(syscall(SYS_execveat, AT_FDCWD, "link", words, nullptr, AT_SYMLINK_NOFOLLOW));
  SHOW(status_of_child(in_child([&] { syscall(SYS_execveat, open("link", O_RDONLY), "", words, 0, AT_EMPTY_PATH); })));

  dup2(1, 10);
  dup3(1, 11, O_CLOEXEC);
  std::signal(SIGUSR1, [](int) {});
  std::signal(SIGUSR2, SIG_IGN);
  sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, SIGHUP);
  sigprocmask(SIG_BLOCK, &set, nullptr);
  static const auto replace = [](void*) -> void* {
    kill(getpid(), SIGHUP);
    SHOW(run_own_case("process_after_execve"));
    return nullptr;
  };
  SHOW(status_of_child(in_child([] { replace(nullptr); })));
  SHOW(status_of_child(in_child([] {
    pthread_t thread;
    pthread_create(&thread, nullptr, replace, nullptr);
    sleep_for_ever();
  })));
}

COMPARED(process_first_thread_ends) {
  SHOW(status_of_child(in_child([] {
    static const pthread_t first = pthread_self();
    pthread_t second;
    const auto outlive = [](void*) -> void* {
      SHOW(pthread_join(first, nullptr));
      SHOW(gettid() != getpid());
      _exit(5);
    };
    pthread_create(&second, nullptr, outlive, nullptr);
    syscall(SYS_exit, 0);
  })));
}

SIMULATED(process_race) {
  static char letters[] = "abc";
  const auto print = [](void* letter) -> void* {
    for (int i = 0; i < 8; ++i) {
      sched_yield();
      std::putchar(*static_cast<char*>(letter));
    }
    return nullptr;
  };
  pthread_t threads[3];
  for (int i = 0; i < 3; ++i) pthread_create(&threads[i], nullptr, print, &letters[i]);
  for (const pthread_t thread : threads) pthread_join(thread, nullptr);
}

SIMULATED(process_makes_unknown_call) { SHOW(syscall(SYS_tuxcall)); }

SIMULATED(process_makes_absent_calls) {
  for (const long number : {SYS_openat2, SYS_io_uring_setup, SYS_clone3, SYS_rseq, SYS_inotify_init, SYS_openat2})
    syscall(number, 0, 0, 0, 0);
}
