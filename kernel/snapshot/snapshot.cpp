#include "kernel/snapshot/snapshot.hpp"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <climits>
#include <cstring>
#include <fstream>
#include <utility>

#include "kernel/core/signals.hpp"
#include "kernel/files/parts.hpp"
#include "kernel/ptrace/supervisor.hpp"
#include "kernel/ptrace/tracer.hpp"
#include "kernel/snapshot/process_image.hpp"

namespace faultline::kernel {
namespace {

/// The part of a thread's state that ptrace cannot copy at the moment, or null.
const char* transient_state_of(const Thread& thread) {
  const Tracee& tracee = thread.tracee;
  if (thread.process.status || tracee.has_ended()) return "is exiting";
  if (thread.process.memory.use_count() > 1) return "shares its address space, as in vfork";
  // After sigsuspend, the host holds a second signal mask until the handler starts.
  if (thread.signals->delivered != 0 || (thread.signals->really_pending != 0 && !tracee.is_before_call()))
    return "is receiving a signal";
  if (static_cast<std::int64_t>(tracee.registers.rip) < 0) return "is in the vsyscall page";
  return nullptr;
}

/// Returns why `work` has failed, or "".
std::string failure_of_copying(const std::function<void()>& work) {
  try {
    work();
    return {};
  } catch (const std::exception& error) {
    return error.what();
  } catch (const Errno& error) {
    return std::strerror(error.number);
  }
}

/// One attempt to create a branch.
class Branching {
 public:
  explicit Branching(const std::vector<Kernel*>& kernels) : kernels_(kernels) {}
  Branching(const Branching&) = delete;
  Branching& operator=(const Branching&) = delete;
  ~Branching() {
    for (const int end : report_)
      if (end >= 0) close(end);
  }

  ForkResult run() {
    std::string failure = failure_of_copying([&] { fork_all(); });
    if (child_ == 0) return become_branch();
    if (failure.empty()) failure = await_report();
    if (failure.empty()) return {ForkResult::Kind::Parent, child_};
    for (const Copy& copy : copies_) kill(copy.id, SIGKILL);
    if (child_ > 0) TEMP_FAILURE_RETRY(waitpid(child_, nullptr, 0));
    return {.kind = ForkResult::Kind::Never, .reason = "cannot copy the running programs: " + failure};
  }

 private:
  struct Copy {
    const Kernel* kernel;
    ProcessImage image;
    pid_t id;
  };

  void fork_all() {
    for (Kernel* kernel : kernels_)
      for (Process& process : kernel->processes) {
        if (process.is_zombie) continue;
        ProcessImage image(*kernel, process);
        const pid_t id = image.fork_parked();
        copies_.push_back({kernel, std::move(image), id});
      }
    prctl(PR_SET_CHILD_SUBREAPER, 1);  // for the programs of a killed branch
    Supervisor::of_this_thread()->release_cpu();
    require_of_host(pipe2(report_.data(), O_CLOEXEC), "pipe");
    child_ = fork();
    require_of_host(child_, "fork");
  }

  void take_over(Kernel& kernel) const {
    Store& store = kernel.files->parts().store;
    store.continue_in_branch();
    kernel.tracer->continue_in_branch();
    Remapper remapper(store);
    for (const Copy& copy : copies_)
      if (copy.kernel == &kernel) copy.image.restore(copy.id, remapper);
  }

  /// After a failure no destructor may run, because the machines may still refer to the snapshot's processes.
  ForkResult become_branch() const {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != parent_) _exit(1);
    const std::string failure = failure_of_copying([&] {
      for (Kernel* kernel : kernels_) take_over(*kernel);
    });
    if (write(report_[1], failure.c_str(), failure.size() + 1) < 0 || !failure.empty()) _exit(1);
    return {ForkResult::Kind::Child};
  }

  std::string await_report() {
    close(std::exchange(report_[1], -1));
    std::array<char, PIPE_BUF> failure{};
    const bool has_reported = TEMP_FAILURE_RETRY(read(report_[0], failure.data(), failure.size() - 1)) > 0;
    return has_reported ? failure.data() : "the branch was killed";
  }

  const std::vector<Kernel*>& kernels_;
  const pid_t parent_ = getpid();
  pid_t child_ = -1;
  std::vector<Copy> copies_;
  std::array<int, 2> report_{-1, -1};  // a pipe for the branch's failure, as a C string
};

/// The proportional set size, which divides each shared page among the processes that map it.
std::uint64_t proportional_bytes_of(pid_t id) {
  std::ifstream counters("/proc/" + std::to_string(id) + "/smaps_rollup");
  std::uint64_t kilobytes = 0;
  for (std::string line; std::getline(counters, line);)
    if (line.starts_with("Pss:") || line.starts_with("SwapPss:")) kilobytes += std::stoull(line.substr(line.find(' ')));
  return kilobytes * 1024;
}

}  // namespace

ForkResult fork_machines(const std::vector<Kernel*>& kernels) {
  for (const Kernel* kernel : kernels)
    for (const Thread& thread : kernel->threads)
      if (const char* const state = thread.has_ended ? nullptr : transient_state_of(thread))
        return {.kind = ForkResult::Kind::NotNow, .reason = thread.process.name + " " + state};
  return Branching(kernels).run();
}

std::uint64_t memory_of_machines(const std::vector<Kernel*>& kernels) {
  std::uint64_t bytes = proportional_bytes_of(getpid());
  for (const Kernel* kernel : kernels) {
    bytes += kernel->files->parts().store.own_bytes();
    for (const Process& process : kernel->processes)
      if (!process.is_zombie) bytes += proportional_bytes_of(process.real_id);
  }
  return bytes;
}

}  // namespace faultline::kernel
