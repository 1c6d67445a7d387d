// /proc and /sys. Their values differ between hosts, so these cases check that the files agree with syscalls.
#include <dirent.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <pthread.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/sysmacros.h>
#include <sys/utsname.h>

#include <cstdlib>
#include <initializer_list>

#include "tests/linux/cases/children.hpp"

namespace {

using namespace linux_cases;

/// The content of a file, until the next call. "%d" in the path stands for `id`.
const char* content_of(const char* path, int id = 0) {
  static char text[1 << 20];
  std::snprintf(text, sizeof text, path, id);
  std::FILE* const file = std::fopen(text, "r");
  if (!file) return "";
  text[std::fread(text, 1, sizeof text - 1, file)] = '\0';
  std::fclose(file);
  return text;
}

void print_line(const char* text, const char* start) {
  const char* const line = std::strstr(text, start);
  std::printf("%.*s\n", static_cast<int>(std::strcspn(line, "\n")), line);
}

/// `field` is numbered as in proc_pid_stat(5).
const char* stat_field(int pid, int field) {
  const char* at = std::strrchr(content_of("/proc/%d/stat", pid), ')');
  for (int i = 2; i < field; ++i) at = std::strchr(at, ' ') + 1;
  return at;
}

int count_entries(const char* path) {
  DIR* const directory = opendir(path);
  int count = 0;
  while (const dirent* const entry = readdir(directory)) count += entry->d_name[0] != '.';
  closedir(directory);
  return count;
}

}  // namespace

COMPARED(procfs_threads) {
  SHOW(count_entries("/proc/self/task"));
  pthread_t thread{};
  pthread_create(
      &thread, nullptr,
      [](void*) -> void* {
        for (;;) pause();
      },
      nullptr);
  SHOW(count_entries("/proc/self/task"));
  print_line(content_of("/proc/self/status"), "Threads:");
  char name[16] = {};
  SHOW(pthread_setname_np(thread, "worker"));
  SHOW(pthread_getname_np(thread, name, sizeof name));
  std::printf("%s %s", name, content_of("/proc/thread-self/comm"));
}

COMPARED(procfs_processes) {
  SHOW(getpgid(getppid()) >= 0);
  SHOW(kill(getppid(), 0));
  SHOW(std::atoi(content_of("/proc/%d/stat", getppid())) == getppid());
  usleep(30'000);
  const int child = fork_child([] {
    const char* const environment[] = {"A=1", "B=2", nullptr};
    execle("/bin/sh", "sh", "-c", "kill -STOP $$; exit 3", nullptr, environment);
  });
  SHOW(wait_status(child, WUNTRACED));
  const char* const environment = content_of("/proc/%d/environ", child);
  std::printf("%s %s\n", environment, environment + sizeof "A=1");
  SHOW(*stat_field(child, 3));
  SHOW(std::atoi(stat_field(child, 4)) == getpid());
  SHOW(std::atoi(stat_field(child, 38)));
  const long started = std::atol(stat_field(getpid(), 22));
  SHOW(std::atol(stat_field(child, 22)) >= started + 2);
  kill(child, SIGCONT);
  siginfo_t info{};
  waitid(P_PID, child, &info, WEXITED | WNOWAIT);
  print_line(content_of("/proc/%d/status", child), "State:");
  SHOW(wait_status(child));
  SHOW(*content_of("/proc/%d/stat", child));
  rusage usage{};
  getrusage(RUSAGE_CHILDREN, &usage);
  SHOW(usage.ru_maxrss > 0);
}

COMPARED(procfs_settings) {
  const rlimit limit{100, 200};
  SHOW(setrlimit(RLIMIT_NOFILE, &limit));
  print_line(content_of("/proc/self/limits"), "Max open files");
  const sigset_t blocked = block_signal(SIGUSR1);
  sigprocmask(SIG_SETMASK, &blocked, nullptr);
  kill(getpid(), SIGUSR1);
  for (const char* const key : {"Name:", "Umask:", "State:", "SigBlk:", "ShdPnd:"})
    print_line(content_of("/proc/self/status"), key);
  const int score = open("/proc/self/oom_score_adj", O_WRONLY | O_TRUNC);
  for (const char* const value : {"1000", "1001", "text"}) SHOW(write(score, value, 4));
  std::printf("%s", content_of("/proc/self/oom_score_adj"));
  const int file = creat("a", 0600);
  SHOW(write(file, "abc", 3));
  print_line(content_of("/proc/self/fdinfo/%d", file), "pos:");
  SHOW(prctl(PR_SET_TIMERSLACK, 7L));
  SHOW(prctl(PR_GET_TIMERSLACK));
  SHOW(prctl(PR_SET_DUMPABLE, 0L));
  SHOW(prctl(PR_GET_DUMPABLE));
}

COMPARED(procfs_sockets) {
  for (const int type : {SOCK_STREAM, SOCK_DGRAM}) {
    const int server = socket(AF_INET, type, 0);
    sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
    socklen_t size = sizeof address;
    SHOW(bind(server, reinterpret_cast<sockaddr*>(&address), size));
    SHOW(getsockname(server, reinterpret_cast<sockaddr*>(&address), &size));
    SHOW(listen(server, 1));
    char entry[64];
    const int length = std::snprintf(entry, sizeof entry, ": 0100007F:%04X 00000000:0000 ", ntohs(address.sin_port));
    // Linux may skip an entry if another process closes a socket during the read.
    const char* line = nullptr;
    for (int tries = 0; tries < 5 && !line; ++tries)
      line = std::strstr(content_of(type == SOCK_STREAM ? "/proc/net/tcp" : "/proc/net/udp"), entry);
    unsigned state = 0;
    unsigned long inode = 0;
    SHOW(std::sscanf(line + length, "%x %*s %*s %*s %*s %*s %lu", &state, &inode));
    struct stat status{};
    fstat(server, &status);
    SHOW(state);
    SHOW(inode == status.st_ino);
  }
}

COMPARED(procfs_system) {
  for (const char* const path : {"/proc", "/dev/pts"}) {
    struct stat status{};
    struct statfs volume{};
    SHOW(stat(path, &status) + statfs(path, &volume));
    SHOW(volume.f_type);
    char entry[64];
    std::snprintf(entry, sizeof entry, " %u:%u / %s ", major(status.st_dev), minor(status.st_dev), path);
    SHOW(std::strstr(content_of("/proc/self/mountinfo"), entry) != nullptr);
  }
  SHOW(std::strstr(content_of("/proc/mounts"), " /proc proc ") != nullptr);
  utsname names{};
  uname(&names);
  SHOW(std::strstr(content_of("/proc/version"), names.release) != nullptr);
  SHOW(std::strstr(content_of("/proc/sys/kernel/hostname"), names.nodename) != nullptr);
  SHOW(std::strlen(content_of("/proc/sys/kernel/random/boot_id")));
  SHOW(std::atoi(content_of("/proc/sys/vm/max_map_count")) > 0);
  SHOW(std::strstr(content_of("/proc/cpuinfo"), " sse2 ") != nullptr);
  SHOW(std::strstr(content_of("/proc/net/dev"), " lo:") != nullptr);
}
