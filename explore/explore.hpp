// explore.hpp: visits every state that the processes of a scenario can reach, whatever the network does.
//
// A run of a scenario shows one schedule. A search shows all of them: each message may arrive at any time, each timer
// may fire as soon as it is the next one of its process, and processes may crash at any time. Any message of a process
// that has crashed may be lost. A liar may keep back each message, or send it with other values. Random numbers take
// every value; samples.hpp has the exceptions. coverage.hpp says which runs of the scenario this covers.
//
// Time. There is no common time. If a timer fires, the clock of its process has reached that time, and the other clocks
// have not moved. If an algorithm relies on synchrony, its timers fire only when no message is on its way, because it
// may assume that messages are faster than its time-outs. A perfect failure detector may report a crash at any time
// after the last message of the crashed process.
#pragma once
#include <set>

#include "check/check.hpp"
#include "explore/search.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// How many of these may happen in one run.
struct FaultBudget {
  std::uint32_t crashes = 0, restarts = 0;
  std::uint32_t losses = 0, duplicates = 0;  ///< of messages
  std::uint32_t lies = 0;                    ///< messages that the liars of the scenario change; `most`: any number

  static constexpr std::uint32_t most = 255;
};

struct ExploreOptions : SearchOptions {
  FaultBudget faults;
  /// How many timers may fire in one run; nothing: any number. Algorithms that send again after each time-out have
  /// infinitely many states.
  std::optional<std::uint32_t> most_timers{};
  /// How many steps may draw random numbers after the start; nothing: any number. This limits the rounds of a
  /// randomized consensus.
  std::optional<std::uint32_t> most_draws{};
  bool has_luck = true;  ///< false: every random number is 0, so the algorithm is deterministic
  /// Leave out states that make no difference: see local_graph.hpp, symmetry.hpp and partial_order.cpp.
  bool use_local_graph = true, use_symmetry = true, use_partial_order = true;
  /// The most bytes for the LocalGraph. explore() raises this if the system has many states.
  std::uint64_t graph_memory = 3'200'000;
  /// The clock of each process is a part of its state. explore() sets this if messages have times in them.
  bool keeps_clocks = false;
  /// A random number with a million values or more never comes twice. explore() sets this if a violation depends on
  /// such a coincidence.
  bool has_new_numbers = false;
  /// If a complete search finds no violation, the scenario is also run with at most so many seeds, because its runs may
  /// do what the search does not.
  std::uint32_t runs = 0;
  /// Tries all values of a random number that has up to 1,000, and lets time pass before a step that reads the clock.
  /// explore() sets this if a search without it finds no violation, and has left out such steps.
  bool tries_more = false;
  std::string why_anew{};  ///< explore() sets this if it cannot go on from the saved search
  /// A search cannot try all lengths of a wait or of a random time-out. false: that is a gap if they may matter. true:
  /// the verdict is only about those that it tries.
  bool samples_times = false;
  std::vector<ProcessId> spared{};  ///< these processes do not crash
};

/// Something that runs of the scenario can do, and that the search has not covered.
struct CoverageGap {
  std::string text;
  bool is_only_of_liveness = false;  ///< the verdicts on safety hold all the same
};

/// One event on the way to a violation.
struct ExploredEvent {
  enum class Kind : std::uint8_t { Start, Request, Deliver, Lie, Timer, Crash, Restart, Lose, Duplicate };
  Kind kind;
  ProcessId process;                   ///< that handles the event; of Lose and Duplicate: that would get the message
  ProcessId from{};                    ///< of a message
  std::uint32_t type = 0;              ///< of the message, the timer or the request
  std::string body{};                  ///< its bytes
  std::vector<std::uint64_t> draws{};  ///< random numbers of the step
  std::vector<Payload> indications{};  ///< of the modules that are judged
  bool is_of_liar = false;             ///< the sender of the message lies
  bool is_heartbeat = false;           ///< the message is one of a perfect failure detector
  bool is_ignored = false;             ///< the message has no effect
};

/// Was every run that never ends judged, too?
enum class EndlessRuns : std::uint8_t {
  Judged,
  NotNeeded,   ///< the search found a violation before, or it was not complete
  NeedTime,    ///< the algorithm relies on a network that is fast in the end, and an endless run may never come so far
  NeedMemory,  ///< the graph of the states needs more than the search may have
  NeedBudget,  ///< runs were cut off at the limit of timers or of draws
};

struct Exploration : SearchResult {
  std::size_t requests = 0;    ///< that the clients make
  std::size_t symmetries = 0;  ///< ways to exchange processes that make no difference
  /// The property that is violated after `events`, if there is one.
  std::optional<Finding> violation{};
  std::vector<ExploredEvent> events{};
  /// The run never ends: the events from this one on repeat for ever. Nothing: the violation is there after the last
  /// one.
  std::optional<std::size_t> repeats_from{};
  EndlessRuns endless_runs = EndlessRuns::NotNeeded;
  /// A run of this scenario does exactly what `events` say. If they repeat, it repeats them several times. Its
  /// `until` is the time of the last event.
  std::optional<Scenario> scenario{};
  /// How often each property was judged. 0: no history could have violated it.
  std::map<std::string, std::uint64_t> judged{};
  std::set<std::string> liveness{};  ///< those properties that are liveness properties
  /// Liveness properties that did not hold in a run in which they were not promised, each with the reason.
  std::map<std::string, std::string> excused{};
  bool is_synchronous = false;       ///< no time-out was too early
  bool has_skipped_numbers = false;  ///< of a random number, only the smallest and the largest value were tried
  bool is_confirmed = false;         ///< the run of `scenario` has the verdict "violated" for the same property
  /// Only of a complete search without a violation. If there is a gap, a run of the scenario may still fail.
  std::vector<CoverageGap> gaps{};
  /// Why the service makes no progress, in all schedules or in one of ExploreOptions::runs. Empty if it does.
  std::string no_progress{};
  bool has_seeded_requests = false;   ///< with another seed, the clients make other requests
  bool has_reached_limit = false;     ///< of timers or of draws
  bool has_new_numbers = false;       ///< no random id came twice, or no huge number; see ExploreOptions
  bool has_random_time_outs = false;  ///< only their shortest and their longest value were tried
  bool has_read_clock = false;        ///< a step has
  bool has_tried_more = false;        ///< see ExploreOptions
  std::string why_anew{};             ///< the search has not gone on from the saved one. Empty if it has.
  /// Not the search but one of ExploreOptions::runs has found the violation. `scenario` has its seed, and there are no
  /// `events`.
  bool is_found_by_run = false;
  bool has_shifted_timers = false;    ///< a wait can change the order in which the timers of a process fire
  bool rests_on_trust = false;        ///< see rests_on_trust()
  std::string old_search{};           ///< where the saved search is now, if this one has begun anew and has moved it
  bool has_shorter_schedule = false;  ///< `scenario` has only the first events; see shorter_schedule.hpp
  /// Of a complete search without a violation: properties that a checker could not decide, each with the reason.
  std::map<std::string, std::string> undecided{};

  /// "ok", "violated", "inconclusive", "not promised" or "not exercised", for a property in `judged`.
  std::string_view verdict_on(const std::string& check) const;
  /// No property is violated, at least one is ok, the service makes progress, and there is no gap.
  bool is_ok() const;
};

/// The faults that the algorithm of a scenario tolerates: one crash if it tolerates one more faulty process than its
/// liars, and one restart if its system model has restarts. If the scenario has a fault `lie`, any number of lies.
FaultBudget tolerated_faults(const Scenario&);
/// These faults, and those of the scenario: up to two crashes and restarts, one loss and one duplicate. It has no
/// losses and duplicates if with_simple_links() replaces the links that repair them.
FaultBudget faults_to_try(const Scenario&);

/// Makes the perfect links DirectLink if no message may be lost or come twice, because links that send again would only
/// add states. Changes nothing if the scenario names an algorithm for them.
Scenario with_simple_links(Scenario, const FaultBudget&);

/// Explores the scenario, with simple links. Clients make the same requests as in a run without faults, each as early
/// or as late as it can. Throws std::invalid_argument if the scenario has something that cannot be explored.
Exploration explore(const Scenario&, const ExploreOptions& = {});

/// The exact probability that all processes of a randomized consensus decide within so many rounds, in the schedule
/// that is worst for them. See explore/decision_chance.hpp. Returns nothing if `go_on` returned false. Throws
/// std::invalid_argument if the algorithm reports no rounds, or if a process lies.
std::optional<double> chance_to_decide(const Scenario&, std::uint32_t rounds,
                                       const std::function<bool(std::uint64_t states)>& go_on = {});

/// A schedule that keeps a liveness property from being fulfilled, as long as one likes. See explore/adversary.hpp.
struct Prevention {
  std::vector<ExploredEvent> events{};
  std::vector<std::size_t> stages{};  ///< the number of events at the end of each stage
  /// Stage `again` ends in the same situation as stage `before`, except that some numbers have grown by `growth`.
  struct Return {
    std::size_t before, again;
    std::uint64_t growth;
  };
  std::optional<Return> returned{};
  Scenario scenario{};  ///< its run has these events, and then goes on as usual
};
/// Looks for such a schedule, without crashes and losses. Returns nothing if it finds none, which proves nothing. Calls
/// `go_on` for each stage.
std::optional<Prevention> prevent(const Scenario&, const std::string& property, bool has_luck,
                                  const std::function<bool(std::uint64_t stages)>& go_on = {});

}  // namespace faultline
