#include "kernel/core/activities.hpp"

#include <algorithm>

#include "kernel/calls/call.hpp"
#include "kernel/core/scheduler.hpp"

namespace faultline::kernel {
namespace {

bool waits_on_channel(const Thread& thread) { return thread.wait && thread.wait->activity; }

std::string activity_of(const Thread& thread, Backtracer& backtracer) {
  if (!thread.wait || thread.is_spinning || thread.is_stalled) return {};
  const Wait& wait = *thread.wait;
  if (!wait.activity)
    return "the syscall " + name_of_call(static_cast<long>(thread.tracee.registers.orig_rax)) + " of " +
           thread.process.name + " (" + backtracer.describe(thread.tracee, Backtracer::Lines::Yes) + ")";
  if (wait.caller == 0) return *wait.activity;
  // A remark in brackets stays at the end.
  std::string text = *wait.activity;
  return text.insert(std::min(text.find(" ["), text.size()),
                     " at " + backtracer.describe_caller(thread.tracee, wait.caller));
}

}  // namespace

std::vector<std::string> activities_of_threads(Kernel& kernel) {
  std::vector<std::string> activities;
  for (const Process& first : kernel.processes) {
    if (!first.is_first || first.status) continue;
    std::vector<const Thread*> threads;
    for (const Thread& thread : kernel.threads) {
      const bool is_helper = waits_on_channel(thread) && thread.wait->activity->empty();
      if (thread.process.command == first.command && !thread.has_ended && !is_helper) threads.push_back(&thread);
    }
    const bool uses_channel = std::ranges::any_of(threads, [](const Thread* t) { return waits_on_channel(*t); });
    for (const Thread* thread : threads)
      if (!uses_channel || waits_on_channel(*thread))
        activities.push_back(activity_of(*thread, kernel.scheduler->backtracer()));
    if (threads.empty()) activities.emplace_back();
  }
  return activities;
}

}  // namespace faultline::kernel
