// generator.hpp: draws random scenarios. Only faults/ uses this; all other folders use generate.hpp.
#pragma once
#include <set>

#include "faults/generate.hpp"
#include "sim/core/random.hpp"
#include "sim/fault/draws.hpp"
#include "sim/process/stack.hpp"

namespace faultline {

/// All algorithms of a stack, the outermost first.
std::vector<const Algorithm*> algorithms_of(const Layer&);

class Generator {
 public:
  /// For a new scenario with this algorithm.
  Generator(const Algorithm&, std::uint64_t seed, const GenerateOptions&);
  /// For a changed copy of a scenario, with that seed.
  Generator(Scenario, std::uint64_t seed, const GenerateOptions&);

  // Each of these functions returns the scenario. Call only one of them, and only once.
  Scenario scenario();                     ///< adds a network, a workload and faults
  Scenario with_faults();                  ///< adds faults
  Scenario changed(std::uint64_t change);  ///< makes one small change, which depends on the number

 private:
  // ---- random values
  std::uint64_t below(std::uint64_t n) { return draws_.below(n); }
  bool half() { return below(2) == 0; }  ///< true in half of all cases
  Probability up_to(std::uint64_t percent) { return static_cast<double>(1 + below(percent)) / 100; }
  /// Above 0 and at most `span`.
  Duration part_of(Duration span) { return span / 1000 * static_cast<std::int64_t>(1 + below(1000)); }
  /// `span`, or a half of it, or a quarter, and so on. There are `halvings` such values.
  Duration shortened(Duration span, std::uint64_t halvings) { return span / (std::int64_t{1} << below(halvings)); }
  std::uint64_t shortened_count(std::uint64_t most) { return most >> below(5); }
  /// A time at which a fault may begin. It has to end within one unit_ after active_.
  Time draw_time() { return options_.swarm ? draw_close_time() : Time{part_of(active_)}; }
  Time draw_close_time();

  ProcessId any_process() { return ProcessId{static_cast<std::uint32_t>(below(s_.processes.count))}; }
  std::vector<ProcessId> shuffled_processes();
  std::vector<ProcessId> some_processes(std::uint64_t at_most);  ///< at least one, in order

  // ---- stack and network (generator_setting.cpp)
  void analyze_stack();
  void choose_length();
  void take_length();
  void choose_stack(const Algorithm&);
  void choose_parameters();
  bool any_parts() const;
  Duration bound() const;
  Distribution latency();
  LinkModel unreliable();
  void network();
  bool recovers() const;

  // ---- workload (generator_workload.cpp)
  void workload();
  static std::string name_of_request(const RequestInfo&);
  void request_once(const PortInfo&);
  void request_in_turn(const PortInfo&);
  void limit_keys(Work&, std::uint32_t keys) const;
  void request_freely(const PortInfo&);

  // ---- the size of a run, only with GenerateOptions::aimed (generator_size.cpp)
  void use_few_processes(std::uint32_t enough);
  void keep_delays_below_timers();
  void fill_windows(const PortInfo&);

  // ---- faults (generator_faults.cpp)
  /// The habits of a plan. In a swarm, the seed turns each habit on or off.
  enum class Habit : std::uint8_t {
    CrashForGood,     ///< processes crash and never restart
    CrashAndRestart,  ///< processes crash and restart
    CloseInTime,      ///< a fault begins close to a request or to another fault
    SameProcesses,    ///< a fault hits the same processes as the fault before it, or all others
    Leader,           ///< a fault hits the process that leads at the time
    Repetition,       ///< a fault comes again and again
    LogCommands,      ///< clients change the members and the leader
  };
  /// A kind of fault, with one assumption that it breaks. A kind that breaks several assumptions has several of these.
  struct DrawnKind {
    Breaks breaks;
    std::uint64_t name;             ///< a hash of the name of the kind
    std::uint32_t least_processes;  ///< the number of processes that the scenario must have
    bool is_of_messages;            ///< does it hit single messages?
    decltype(Fault::what) (*draw)(FaultDraws&, Breaks);
    std::string_view word;  ///< the name of the kind
  };
  enum class Theme : std::uint8_t {
    Anything,
    AttackLeader,   ///< the process that leads fails, again and again; only for stacks with a leader
    ChangeLeaders,  ///< leadership passes from one process to another; only for stacks with a leader
  };
  struct Swarm {
    std::uint64_t habits = ~std::uint64_t{0};
    std::vector<DrawnKind> kinds;
    Theme theme = Theme::Anything;
    bool crashes_form_a_chain = false;
    bool clients_leave = false;
    bool lies_are_stale = false;  ///< liars use values of earlier messages
  };
  void choose_swarm();
  bool has(Habit habit) const { return swarm_.habits >> static_cast<unsigned>(habit) & 1; }
  bool may(Habit habit) { return options_.swarm && has(habit) && half(); }
  static std::vector<DrawnKind> all_drawn_kinds();
  std::vector<DrawnKind> kinds_that_break(Breaks) const;
  std::uint64_t draw_count(const std::vector<DrawnKind>&);
  class DrawsForFault;
  Fault draw_fault(const std::vector<DrawnKind>&);
  void add_faults(Breaks);
  Target draw_target(std::uint64_t at_most);
  Duration draw_length() { return part_of(options_.swarm ? shortened(4 * unit_, 10) : unit_); }
  /// The length of a fault that begins at that time.
  Duration draw_length_from(Time at) { return std::min(draw_length(), Time{active_ + unit_} - at); }
  /// A fault with a random time and length, but without a kind.
  Fault draw_fault_times() {
    const Time at = draw_time();
    return {at, draw_length_from(at), {}};
  }
  /// How many processes a fault may hit. The last processes may serve all others, and no fault hits these.
  std::uint32_t count_targets() const { return s_.processes.count - services_; }
  Time time_of_request(ProcessId, Time otherwise);
  Duration draw_last_moments() { return half() ? Duration(1) : part_of(longest_delay_); }
  void crash(ProcessId);
  Time crash_while_sending(ProcessId, Time, Duration last_moments, std::vector<ProcessId> unreached);
  void crash_in_chain(std::vector<ProcessId> links);
  void add_crashes();
  void add(Fault);
  void choose_priorities();
  void break_assumption(Assumption);
  void crash_too_many();
  void stall();
  void restart_without_state(bool has_empty_disk);
  std::vector<std::size_t> linked_faults(std::size_t fault) const;
  void change_a_fault();

  // ---- processes that lie (generator_liars.cpp)
  void choose_liars(std::uint32_t count);
  void add_lies();
  void add_twin(ProcessId);
  std::array<std::vector<ProcessId>, 2> draw_sides();
  void separate_twins();
  void partition_twins();
  void add_lies_of(const std::vector<ProcessId>&);
  void add_stale_lies();
  std::string draw_passed_on(const std::vector<std::string>& names);

  // ---- leaders and members (generator_leaders.cpp)
  void attack_leaders();
  void choose_leader_changes();
  void request_leader_changes();
  void change_leaders();
  Fault last_cut();
  Fault draw_leader_change(Time);
  std::string draw_message_type();
  Fault late_message(Time, Duration late);
  HoldFault draw_held_message();
  const RequestInfo* request_for_commands() const;
  void request_log_commands();
  void request_log_command(EventMeaning, Time, const std::vector<ProcessId>&);
  std::vector<ProcessId> other_members();
  std::vector<std::vector<ProcessId>> groups() const;
  bool may_be_faulty(const std::set<ProcessId>&) const;

  const Key key_;
  Draws draws_;
  const GenerateOptions options_;
  Scenario s_;
  std::uint32_t services_ = 0;  // how many processes only serve the others
  std::shared_ptr<const Stack> stack_;
  Chaos chaos_;
  Swarm swarm_;
  std::vector<ProcessId> last_chosen_;  // the last result of some_processes()
  Duration unit_{};                     // the unit of time of the protocol: its slowest timer
  Duration longest_delay_{};            // of a message
  Duration active_{};                   // all faults begin in this time from the start of the run
  bool has_leader_ = false;             // does an algorithm of the stack elect a leader?
  bool brief_ = false;                  // does the run end with its faults?
  std::vector<Time> leader_changes_;    // the times at which another process should lead
  std::vector<ProcessId> rivals_;       // the processes between which leadership passes
  struct {
    Time at;
    ProcessId process;
  } cut_off_{};                     // the last fault after the changes of leaders cuts off this process
  std::vector<ProcessId> liars_;    // in the order in which they were drawn
  std::vector<ProcessId> members_;  // the members that a client has requested last
};

}  // namespace faultline
