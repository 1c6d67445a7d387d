// lifetime.hpp: the beginning and the end of processes and threads.
#pragma once
#include "kernel/core/kernel.hpp"

namespace faultline::kernel {

/// The new process has no thread yet. It leads a session, and is a child of Kernel::init.
Process& add_process(Kernel&);
Thread& add_thread(Kernel&, Process&, const Tracee&, int id);
std::size_t count_threads(const Kernel&, const Process&);
const Thread* first_live_thread(const Kernel&, const Process&);  ///< null if there is none
Process* find_process_or_init(Kernel&, int id);

/// Ends a thread that is stopped at a call, and that is not the last of its process.
void end_thread(Kernel&, Thread&);
/// Ends the real process, and marks all its threads as ended, but for `spared`, which is in another real process.
void end_real_process(Kernel&, Process&, const Thread* spared = nullptr);
/// Ends the processes that have a status, and destroys the threads that have ended. Returns whether a process has
/// ended. No call may be running.
bool reap_ended_processes(Kernel&);
/// Leaves no process, and reports no end of a command.
void kill_all_processes(Kernel&);

}  // namespace faultline::kernel
