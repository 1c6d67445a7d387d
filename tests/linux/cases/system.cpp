// What a program can ask about its machine, its user and its limits.
#include <grp.h>
#include <linux/capability.h>
#include <linux/membarrier.h>
#include <pthread.h>
#include <sched.h>
#include <sys/personality.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/times.h>
#include <sys/utsname.h>
#include <sys/wait.h>

#include <initializer_list>

#include "tests/linux/cases/case.hpp"

namespace {

// The process becomes an ordinary user without capabilities, or ends.
void give_up_privileges() {
  chmod(".", 0755);
  if (geteuid() == 0 && (setresgid(65534, 65534, 65534) != 0 || setresuid(65534, 65534, 65534) != 0)) _exit(1);
  __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
  const __user_cap_data_struct none[2]{};
  if (syscall(SYS_capset, &header, none) != 0) _exit(1);
}

}  // namespace

COMPARED(system_facts) {
  long first = 0, second = 0;
  SHOW(getrandom(&first, 8, 0) + getrandom(&second, 8, GRND_NONBLOCK));
  SHOW(first != second);
  SHOW(getrandom(&first, 8, 64));
  SHOW(syscall(SYS_getrandom, 8, 8, 0));
  utsname names;
  SHOW(uname(&names));
  std::printf("%s %s\n", names.sysname, names.machine);
  struct sysinfo figures;
  SHOW(sysinfo(&figures) == 0 && figures.totalram > figures.freeram && figures.procs > 0);
  rusage usage;
  SHOW(getrusage(RUSAGE_CHILDREN, &usage) + getrusage(RUSAGE_SELF, &usage));
  SHOW(syscall(SYS_getrusage, 5, &usage));
  tms spent;
  SHOW(times(&spent) != -1 && spent.tms_cutime == 0);
  SHOW(personality(ADDR_NO_RANDOMIZE) >= 0);
  SHOW(personality(0xffffffff));
  SHOW(syscall(SYS_membarrier, MEMBARRIER_CMD_QUERY, 0) & MEMBARRIER_CMD_PRIVATE_EXPEDITED);
  SHOW(syscall(SYS_membarrier, MEMBARRIER_CMD_REGISTER_PRIVATE_EXPEDITED, 0));
  SHOW(syscall(SYS_membarrier, MEMBARRIER_CMD_PRIVATE_EXPEDITED, 0));
  SHOW(syscall(SYS_membarrier, 3, 0));
}

COMPARED(system_limits) {
  give_up_privileges();
  rlimit limit{100, 200}, old{};
  SHOW(syscall(SYS_setrlimit, RLIMIT_NOFILE, &limit));
  SHOW(syscall(SYS_getrlimit, 99, &old));
  SHOW(prlimit(5'000'000, RLIMIT_NOFILE, nullptr, &old));
  limit = {201, 200};
  SHOW(setrlimit(RLIMIT_NOFILE, &limit));
  limit = {100, 201};
  SHOW(setrlimit(RLIMIT_NOFILE, &limit));
  if (fork() == 0) {
    limit = {50, 60};
    SHOW(prlimit(0, RLIMIT_NOFILE, &limit, &old) + old.rlim_cur);
    _exit(0);
  }
  wait(nullptr);
  SHOW(syscall(SYS_getrlimit, RLIMIT_NOFILE, &old) + old.rlim_cur * 1000 + old.rlim_max);
  limit = {1 << 20, 1 << 20};
  SHOW(setrlimit(RLIMIT_STACK, &limit) + getrlimit(RLIMIT_STACK, &old) + old.rlim_cur);
}

COMPARED(system_scheduling) {
  const rlimit nothing{};
  setrlimit(RLIMIT_NICE, &nothing), setrlimit(RLIMIT_RTPRIO, &nothing);
  give_up_privileges();
  cpu_set_t cpus, one{};
  SHOW(syscall(SYS_sched_getaffinity, 0, 4, &cpus));
  SHOW(sched_getaffinity(5'000'000, sizeof cpus, &cpus));
  SHOW(sched_getaffinity(0, sizeof cpus, &cpus));
  SHOW(sched_setaffinity(0, sizeof one, &one));
  unsigned last = CPU_SETSIZE - 1, cpu = 0;
  while (!CPU_ISSET(last, &cpus)) --last;
  CPU_SET(last, &one);
  SHOW(sched_setaffinity(0, sizeof one, &one) + sched_getaffinity(0, sizeof cpus, &cpus) + CPU_COUNT(&cpus));
  SHOW(syscall(SYS_getcpu, &cpu, nullptr, nullptr) == 0 && cpu == last);

  sched_param parameters{1};
  SHOW(sched_setscheduler(0, SCHED_FIFO, &parameters));
  SHOW(sched_setparam(0, &parameters));
  SHOW(sched_getparam(0, &parameters) + parameters.sched_priority);
  SHOW(sched_setscheduler(0, SCHED_BATCH, &parameters) + sched_getscheduler(0));
  SHOW(sched_getscheduler(-1));
  for (const int policy : {SCHED_OTHER, SCHED_RR, 77})
    SHOW(sched_get_priority_min(policy) * sched_get_priority_max(policy));
  timespec slice;
  SHOW(sched_rr_get_interval(0, &slice));
  SHOW(syscall(SYS_ioprio_set, 1, 0, 1 << 13));
  SHOW(syscall(SYS_ioprio_set, 1, 0, 2 << 13 | 7) + syscall(SYS_ioprio_get, 1, 0));

  const int before = getpriority(PRIO_PROCESS, 0);
  pthread_t thread;
  const auto be_nice = [](void*) -> void* {
    SHOW(setpriority(PRIO_PROCESS, 0, 99) + getpriority(PRIO_PROCESS, 0));
    return nullptr;
  };
  pthread_create(&thread, nullptr, be_nice, nullptr);
  pthread_join(thread, nullptr);
  SHOW(getpriority(PRIO_PROCESS, 0) == before);
  SHOW(setpriority(PRIO_PROCESS, 0, 19) + getpriority(PRIO_PROCESS, 0));
  SHOW(setpriority(PRIO_PROCESS, 0, 18));
  SHOW(syscall(SYS_getpriority, 7, 0));
}

COMPARED(system_user) {
  give_up_privileges();
  const uid_t user = getuid();
  const gid_t group = getgid();
  SHOW(user != 0 && geteuid() == user && getegid() == group);
  unsigned ids[3];
  SHOW(getresuid(ids, ids + 1, ids + 2) == 0 && ids[2] == user);
  SHOW(getresgid(ids, ids + 1, ids + 2) == 0 && ids[2] == group);
  for (const long call : {SYS_setuid, SYS_setreuid, SYS_setresuid, SYS_setgid, SYS_setregid, SYS_setresgid}) {
    SHOW(syscall(call, call == SYS_setuid || call == SYS_setreuid || call == SYS_setresuid ? user : group, -1, -1));
    SHOW(syscall(call, 12345, -1, -1));
  }
  SHOW(syscall(SYS_setfsuid, 12345) == user && syscall(SYS_setfsgid, 12345) == group);
  SHOW(getgroups(0, nullptr) >= 0);
  SHOW(setgroups(1, &group));
  __user_cap_header_struct header{};
  __user_cap_data_struct sets[2]{{1, 1, 1}, {1, 1, 1}};
  SHOW(syscall(SYS_capget, &header, nullptr) + header.version);
  SHOW(syscall(SYS_capset, &header, sets));
  SHOW(syscall(SYS_capget, &header, sets) + sets[0].effective + sets[1].permitted);
}

// With these arguments, the calls would change nothing even with privileges.
COMPARED(system_refusals) {
  give_up_privileges();
  SHOW(syscall(SYS_mount, "none", ".", "no such kind", 0, nullptr));
  SHOW(syscall(SYS_umount2, ".", 0));
  SHOW(chroot("."));
  SHOW(syscall(SYS_sethostname, nullptr, -1));
  SHOW(syscall(SYS_setdomainname, nullptr, -1));
  SHOW(syscall(SYS_settimeofday, nullptr, nullptr));
  const timespec time{};
  SHOW(syscall(SYS_clock_settime, CLOCK_MONOTONIC, &time));
  // The real kernel may have these, and then refuses the arguments.
  for (const long call :
       {SYS_futex_waitv, SYS_io_uring_setup, SYS_copy_file_range, SYS_inotify_init1, SYS_sched_getattr,
        SYS_sched_setattr, SYS_perf_event_open, SYS_bpf, SYS_userfaultfd, SYS_landlock_create_ruleset, SYS_keyctl})
    SHOW(syscall(call, -1, 0, 0, 0, 0, 0L) == -1);
  const rlimit no_descriptors{};
  setrlimit(RLIMIT_NOFILE, &no_descriptors);
  SHOW(syscall(SYS_inotify_init) == -1);
}

SIMULATED(system_of_machine) {
  utsname names;
  uname(&names);
  cpu_set_t cpus;
  sched_getaffinity(0, sizeof cpus, &cpus);
  if (std::strcmp(names.nodename, "m0") != 0) return;
  const timespec time{1'800'000'000, 0};
  give_up_privileges();
  const bool is_refused = syscall(SYS_clock_settime, CLOCK_REALTIME, &time) == -1 && errno == EPERM;
  std::printf("%s, %d processors, user %u, %s\n", names.nodename, CPU_COUNT(&cpus), getuid(),
              is_refused ? "clock kept" : "clock set");
  const rlimit small{1000, 1000};
  setrlimit(RLIMIT_FSIZE, &small);
}
