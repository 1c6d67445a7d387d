// signals.hpp: the signals of a machine.
//
// The supervisor keeps the actions and the pending signals, and performs the default actions. The real kernel keeps the
// masks, and builds the frames of handlers. Before a thread runs, it gets a real signal of the same number for each
// pending one. It stops as soon as its mask lets the real signal through, and then takes the pending one.
#pragma once
#include "kernel/core/kernel.hpp"

namespace faultline::kernel {

constexpr int last_signal = 64;
constexpr int first_queued_signal = 32;  ///< signals from here on can be pending several times
constexpr SignalSet unblockable_signals = set_of(SIGKILL) | set_of(SIGSTOP);

class PendingSignals {
 public:
  SignalSet set() const { return set_; }
  bool is_full() const { return queue_.size() >= 4096; }
  bool has_signal_of_timer(int id) const {
    return std::ranges::any_of(queue_,
                               [&](const siginfo_t& one) { return one.si_code == SI_TIMER && one.si_timerid == id; });
  }
  void add(const siginfo_t&);
  siginfo_t take(int signal);  ///< it must be pending
  void drop(SignalSet);

 private:
  std::vector<siginfo_t> queue_;
  SignalSet set_ = 0;
};

/// No process or thread is without these.
struct ProcessSignals {
  std::array<SignalAction, last_signal + 1> actions{};
  PendingSignals pending{};
  Edges arrivals{};  ///< for the process and for its threads
};

struct ThreadSignals {
  PendingSignals pending{};
  std::optional<SignalSet> known_mask{};      ///< the real mask, if the thread has not run since it was read
  std::optional<SignalSet> temporary_mask{};  ///< of Call::use_signal_mask()
  SignalSet really_pending = 0;               ///< pending in the real kernel
  int delivered = 0;                          ///< the signal whose handler begins when the thread goes on
};

/// A signal as this process sends it. All other bytes are 0.
siginfo_t signal_from(const Process&, int signal, int code);
siginfo_t kernel_signal(int signal);  ///< one that no process has sent
/// What SIGCHLD and waitid tell about a child. `status` is as for wait4.
siginfo_t signal_about(const Process& child, int status);

void signal_group(Kernel&, int group, const siginfo_t&);
/// No shell could continue such a group, so only SIGSTOP stops it.
bool is_in_orphaned_group(Kernel&, const Process&);

SignalSet mask_of(const Thread&);
void set_mask(Thread&, SignalSet);
inline SignalSet pending_for(const Thread& thread) {
  return thread.signals->pending.set() | thread.process.signals->pending.set();
}
/// Removes the first pending signal of the set, as sigtimedwait does.
std::optional<siginfo_t> take_pending(Thread&, SignalSet);
/// Notes a new action, which the real kernel already has if it is a handler.
void change_action(Kernel&, Process&, int signal, const SignalAction&);

/// The pending signals that this thread, and no other, would take now.
SignalSet signals_to_take(const Kernel&, const Thread&);
/// For a thread in a call: performs the default actions of signals_to_take(). Returns the first signal with a handler,
/// which then belongs to this thread, or 0.
int find_interruption(Kernel&, Thread&);
/// Ends the temporary mask at the end of a call. If a signal has interrupted the call, its handler still has this mask.
void end_temporary_mask(Kernel&, Thread&, bool is_interrupted);
/// Call this before a thread runs.
void send_real_signals(const Kernel&, Thread&);
/// Handles a stop of the kind Signal. Returns false if the signal comes from outside the simulation, and is dropped.
bool take_signal(Kernel&, Thread&, int signal);

}  // namespace faultline::kernel
