#include "kernel/core/stop_causes.hpp"

#include <sys/syscall.h>
#include <sys/wait.h>

#include <cstring>

namespace faultline::kernel {
namespace {

/// Enough for the shutdown hooks of a JVM, which wait for threads for a second.
constexpr Duration longest_prompt_stop = std::chrono::seconds(2);
/// Each syscall costs 1 us. Perl makes about 70 to exit, and Node.js over 120 between its probe for io_uring and a
/// script.
constexpr Duration most_work_without_fallback = std::chrono::microseconds(85);

bool is_recent_cause(const Kernel& kernel, Time at) { return kernel.clocks.now - at <= longest_prompt_stop; }

void note_need_of(Kernel& kernel, const std::string& feature) {
  if (!std::ranges::contains(kernel.setup.accepted_syscalls, feature))
    kernel.note_gap("a program needed " + feature + ", which Faultline lacks");
}

bool is_feature_named_in(const Kernel& kernel, const std::string& feature, const std::string& line) {
  if (!feature.starts_with('/') && !kernel.absent_calls.contains(feature)) return false;
  return line.contains(feature.starts_with("io_uring") ? "io_uring" : feature);
}

}  // namespace

void note_absent_syscall(Kernel& kernel, Process& process, long number, const std::string& name) {
  kernel.absent_calls.insert(name);
  kernel.note_missing(name);
  if (number == SYS_copy_file_range) return;  // it also fails between file systems, so each caller has a fallback
  kernel.stop_causes.last_absent_syscall = name;
  process.absent_syscall = {name, process.cpu_time, kernel.clocks.now};
}

void note_injected_error(const Kernel& kernel, Process& process, StopCause cause) {
  process.injected_error = {cause, kernel.clocks.now};
  process.absent_syscall.reset();
}

StopCause explain_end(Kernel& kernel, const Process& process, int status) {
  Process* const heir = status != 0 ? kernel.find_process(process.parent) : nullptr;
  const auto& absent = process.absent_syscall;
  if (status != 0 && absent && is_recent_cause(kernel, absent->at) &&
      process.cpu_time - absent->cpu_time <= most_work_without_fallback) {
    if (heir) heir->absent_syscall = {absent->name, heir->cpu_time, kernel.clocks.now};
    if (status != SIGKILL && (!heir || WIFSIGNALED(status))) note_need_of(kernel, absent->name);
  }
  if (!process.injected_error || !is_recent_cause(kernel, process.injected_error->at)) return StopCause::Own;
  const StopCause cause = process.injected_error->cause;
  if (heir) note_injected_error(kernel, *heir, cause);
  if (cause == StopCause::InjectedError) kernel.stop_causes.stopped_for_error[process.command] = kernel.clocks.now;
  return cause;
}

bool has_just_stopped_for_error(const Kernel& kernel, int command) {
  const auto found = kernel.stop_causes.stopped_for_error.find(command);
  return found != kernel.stop_causes.stopped_for_error.end() && is_recent_cause(kernel, found->second);
}

void note_needed_features(Kernel& kernel) {
  Kernel::StopCauses& causes = kernel.stop_causes;
  for (const MachineOutput::Text& line : kernel.output.texts) {
    const auto says = [&](const char* text) { return strcasestr(line.text.c_str(), text) != nullptr; };
    if (says("fallback") || says("falling back") || says("fall back")) continue;
    const bool names_other_way = says(", using ") || says("; using ") || says("instead") || says("disabl");
    const bool names_enosys = (says("Function not implemented") || says("ENOSYS")) && !names_other_way;
    if (names_enosys && !causes.last_absent_syscall.empty()) note_need_of(kernel, causes.last_absent_syscall);
    for (const std::string& feature : kernel.missing_features)
      if (is_feature_named_in(kernel, feature, line.text)) causes.named[line.command] = {feature, kernel.clocks.now};
  }
  for (const MachineOutput::End& end : kernel.output.ends) {
    const auto named = causes.named.extract(end.command);
    if (named && end.status != 0 && end.cause == StopCause::Own && is_recent_cause(kernel, named.mapped().at))
      note_need_of(kernel, named.mapped().feature);
  }
}

}  // namespace faultline::kernel
