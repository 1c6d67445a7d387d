// debugging.cpp: hands the processes of a machine to a debugger, as core files or alive.
#include <sys/prctl.h>
#include <sys/syscall.h>

#include <filesystem>

#include "kernel/files/file_system.hpp"
#include "kernel/ptrace/core_file.hpp"
#include "kernel/ptrace/tracer.hpp"

namespace faultline::kernel {
namespace {

template <class T> std::vector<T*> living_threads_of(Kernel& kernel, const Process& process) {
  std::vector<T*> threads;
  for (Thread& thread : kernel.threads)
    if (&thread.process == &process && !process.status && !thread.has_ended) threads.push_back(&thread);
  return threads;
}

Machine::StoppedProcess describe_stopped(const Thread& thread) {
  std::error_code ignored;
  return {std::filesystem::read_symlink(thread.tracee.proc("exe"), ignored), thread.process.id, thread.process.real_id};
}

}  // namespace

std::vector<Machine::StoppedProcess> write_cores(Kernel& kernel, const std::string& folder) {
  namespace fs = std::filesystem;
  fs::create_directories(folder);
  const std::string store = fs::canonical(kernel.files->store());
  std::vector<Machine::StoppedProcess> stopped;
  for (const Process& process : kernel.processes) {
    const auto threads = living_threads_of<const Thread>(kernel, process);
    if (threads.empty()) continue;
    Machine::StoppedProcess& one = stopped.emplace_back(describe_stopped(*threads.front()));
    const std::string stem = folder + "/" + kernel.setup.name + "." + process.name + "." + std::to_string(process.id);
    if (one.program.starts_with(store + "/")) {  // it would vanish with the machine
      one.program = stem + ".program";
      fs::copy_file(threads.front()->tracee.proc("exe"), one.program, fs::copy_options::overwrite_existing);
    }
    one.core = stem + ".core";
    write_core_file(one.core, threads, store);
  }
  return stopped;
}

std::vector<Machine::StoppedProcess> detach(Kernel& kernel) {
  std::vector<Machine::StoppedProcess> stopped;
  for (const Process& process : kernel.processes) {
    const auto threads = living_threads_of<Thread>(kernel, process);
    if (threads.empty()) continue;
    stopped.push_back(describe_stopped(*threads.front()));
    // PTRACE_O_EXITKILL ends with the tracing. The supervisor is the real parent of each process.
    Tracee& first = threads.front()->tracee;
    if (first.run(SYS_prctl, {PR_SET_PDEATHSIG, SIGKILL}) != 0)
      throw std::runtime_error("cannot detach from " + process.name + ", because it could outlive Faultline");
    first.run(SYS_prctl, {PR_SET_PTRACER, PR_SET_PTRACER_ANY});  // this fails in a kernel without Yama
    for (Thread* thread : threads) thread->tracee.detach();
  }
  return stopped;
}

}  // namespace faultline::kernel
