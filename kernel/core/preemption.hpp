// preemption.hpp: chooses where threads are preempted between syscalls ("preempt" in a group's "stalls").
//
// Without performance counters, an instruction can be reached deterministically only by counting single steps or
// breakpoint hits (ptrace/probe.hpp). Each costs as much as a syscall, so a machine has a budget for them, and uses it
// in two ways:
//
// - A *survey* single-steps a turn, and records its instructions as *sites* of the syscall that preceded the turn.
// - Later turns after that syscall run to one of these sites with a breakpoint, which costs a few stops instead of
//   thousands. A survey may also begin at a site, so the known code grows beyond the length of one survey.
//
// The thread stalls wherever its probe arrives. Most probes follow an input and end before an atomic instruction,
// because in a program that locks all shared data, only the order of synchronization operations matters. Sites that
// were tried less often are preferred. After a preemption, the other threads first get a chance to overtake.
#pragma once
#include "kernel/core/kernel.hpp"
#include "kernel/ptrace/probe.hpp"

namespace faultline::kernel {

class Preemption {
 public:
  explicit Preemption(Kernel&);

  /// Call this at each stop other than the arrival of a probe, with the values of its CallRecord.
  void note_stop(const Thread&, long number, long result);
  void forget(const Thread& thread) { last_stops_.erase(thread.id); }

  /// Returns the probe for the thread's next turn, if any. learn() must follow that turn.
  std::optional<Probe> plan(const Thread&);
  void learn(const Thread&, const Probe&);
  /// Returns how long the thread whose probe has arrived stalls.
  Duration begin_stall();

 private:
  struct Site {
    std::uint32_t passes = 0;  ///< the most executions that were seen in one turn
    std::uint32_t tries = 0;
  };
  using Sites = std::map<Address, Site>;
  /// What a program is known to execute after one kind of stop.
  struct Origin {
    std::uint32_t turns = 0;
    std::uint32_t futile_surveys = 0;  ///< since the last one that found a new site
    std::map<Opcode::Kind, Sites> sites{};
  };
  struct LastStop {
    Origin* origin;
    bool is_input;  ///< the thread has received data, and has not run since
  };

  bool is_on() const;
  bool has_active_sibling(const Thread&) const;
  bool one_in(std::uint64_t count) { return draws_.below(count) == 0; }
  std::optional<Probe> plan_survey(Origin&, bool is_input);
  Sites::value_type& choose_site(Origin&);
  Probe aim_at(const Sites::value_type&);

  Kernel& kernel_;
  Draws& draws_;
  std::map<std::tuple<std::string, long, bool>, Origin> origins_;  ///< by program, syscall, and whether it returned > 0
  std::map<int, LastStop> last_stops_;                             ///< by thread
  std::uint64_t spent_ = 0;                                        ///< of MachineSetup::preemption_steps
  Time stall_ends_{};
  std::uint64_t inputs_since_stall_ = 0;
};

}  // namespace faultline::kernel
