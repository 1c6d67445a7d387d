// aimer.hpp: makes the scenario of a run of the strategy `aimed`. Only faults/ uses this.
#pragma once
#include "faults/campaign.hpp"
#include "faults/search/aim.hpp"
#include "sim/process/deployment.hpp"

namespace faultline {

/// Returns the scenario of a recipe that is `aimed`.
Scenario aimed_scenario(const FuzzTarget&, const Recipe&, GenerateOptions);

/// Changes a scenario from a moment of its run on. The scenario stays inside its system model.
class Aimer {
 public:
  /// `s` was made for the target. If that is a scenario, its faults never change, and its run never becomes shorter.
  /// All arguments must live longer than the aimer.
  Aimer(Scenario& s, const FuzzTarget&, const GenerateOptions&);
  /// Removes the random faults.
  void calm_down();
  void apply(const FaultAim&);
  /// Makes the run longer. In the added time there is no new fault, and the last requests are made again and again.
  void insist();

 private:
  using What = decltype(Fault::what);

  // ---- random values
  // Two operands or arguments of one expression must not both draw, because compilers differ in their order.
  std::uint64_t below(std::uint64_t n) { return draws_.below(n); }
  bool one_in(std::uint64_t n) { return below(n) == 0; }
  /// Above 0 and at most `span`.
  Duration part_of(Duration span) {
    return std::max(span / 1000 * static_cast<std::int64_t>(1 + below(1000)), Duration(1));
  }
  /// A part of `span`, or of a half of it, or of a quarter, and so on. There are `halvings` such spans.
  Duration any_scale(Duration span, std::uint64_t halvings) { return part_of(span / (1 << below(halvings))); }
  template <class T> const T& one_of(const std::vector<T>& all) { return all[below(all.size())]; }
  ProcessId any_process() { return ProcessId{static_cast<std::uint32_t>(below(processes_))}; }
  ProcessId other_than(ProcessId);
  std::vector<ProcessId> some_processes(std::uint64_t count);
  std::vector<ProcessId> one_side() { return some_processes(1 + below(std::max(processes_, 2u) - 1)); }

  /// What a scenario and all its descendants do often. Its seed turns each habit on or off.
  enum class Habit : std::uint8_t {
    TameNetwork,
    Stragglers,
    Restarts,
    LeaderChanges,
    MemberChanges,
    Episodes,
    ManyKeys
  };
  bool has(Habit) const;

  // ---- the parts of an aim (aimer.cpp)
  void take_events(const std::vector<EventClass>&);
  bool may_ask() const;
  bool is_service() const;  ///< its clients send commands, one after the other
  void change_little();
  void begin_anew();
  void add_single_faults();
  void take_scale(const TimeScale&);
  bool is_given(const Fault&) const;
  bool is_fixed(const Fault&) const;
  void remove_later_faults();
  void end_fault_in_force();
  void choose_end(Time kept);
  void keep_limit_of_time();

  // ---- faults (aimer_faults.cpp)
  void hit_moment();
  void add_rule();
  void add_timed_fault(Time);
  void add_stragglers();
  void add_leader_faults();
  void add_restarts(Time from, Time to);
  void add_echo(const Fault&);
  void add_old_messages(Time);
  bool may_crash_for_good(ProcessId) const;
  void crash_senders();
  void add_crash_chain();
  void crash_for_good(std::optional<FaultTrigger>);
  std::optional<EventClass> draw_event();
  std::optional<EventClass> draw_answer();
  std::string draw_message_type();
  Duration draw_delay();
  Duration draw_length();
  Fault draw_crash(const Target&);
  template <class F> F draw_message_fault(const Target& process, const Target& peer, const std::string& sent);
  std::optional<Fault> draw_fault(const Target& process, const Target& peer, const std::string& sent);
  FaultTrigger draw_trigger(const EventClass&);
  std::optional<Fault> draw_fault_at(const EventClass&, const FaultTrigger&);
  void add(Fault);

  // ---- episodes (aimer_episodes.cpp)
  /// What clients do just before the faults of an episode.
  enum class Cause : std::uint8_t { None, Writes, NewLeader, LeaderReturns, NewMembers };
  bool wants_episodes();
  void add_episodes();
  Cause draw_cause();
  Time add_episode(Cause, ProcessId writer, Time);
  Time add_cause(Cause, ProcessId, Time);
  void add_first_fault(Time earliest, Time begins, Time ends, bool has_successors);
  void hit_successor(std::uint64_t nth, Time from, Time to);
  void add_looks(Cause, ProcessId writer, Time begins, Time ends);
  void add_aftermath();
  Fault draw_leader_fault(const Target& leader);
  void add_if_in_model(Fault);

  // ---- requests (aimer_requests.cpp)
  enum class Asks : std::uint8_t { Anything, Reads, Writes };
  void add_requests();
  void move_request();
  Work draw_request(ProcessId by, Asks);
  ProcessId draw_client();
  void add_single_requests();
  void add_probes();
  void add_write_and_reads(ProcessId writer, Time, Duration apart);
  void add_busy_clients();
  void add_leader_changes();
  void add_member_changes();
  std::vector<ProcessId> draw_members();
  void ask_to_lead(ProcessId, Time);
  void ask_for_members(const std::vector<ProcessId>&, ProcessId by, Time);
  bool can_ask_for(EventMeaning) const;
  void add_command(const CommandInfo&, const std::string& value, ProcessId by, Time);
  const CommandInfo* find_command(EventMeaning) const;

  Scenario& s_;
  const Scenario* const given_;  // null if the target is an algorithm
  const bool may_change_workload_;
  const GenerateOptions& options_;
  const Deployment deployment_;
  const std::vector<const Algorithm*> algorithms_;  // of the main stack, the outermost first
  const std::uint32_t processes_;                   // that faults may hit
  const Chaos chaos_;
  const bool has_leader_, is_for_liars_, may_restart_;
  const Duration slowest_timer_;
  Duration calm_latency_{};   // of the network that calm_down() has chosen
  std::vector<Fault> fixed_;  // no aim changes or removes these

  // Of the aim that is being applied:
  Draws draws_{Key(0, stream("aim"))};
  RunMoment moment_;
  std::vector<EventClass> events_;
  Duration unit_{}, latency_{};  // a time that outlasts the timers; that of a message
  Time last_{};                  // no new fault begins later
};

}  // namespace faultline
