// aim.hpp: the plain values by which the strategy `aimed` describes a run. docs/guide/fuzzing.md explains the strategy.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "sim/fault/trigger.hpp"

namespace faultline {

/// A kind of event for which a fault can wait, such as "a process sends a Vote".
struct EventClass {
  TriggerEvent event{};
  std::uint32_t type = 0;  ///< of the message, the timer, the request or the answer; 0: it has none
  auto operator<=>(const EventClass&) const = default;
};

/// Stands for the input of a step for which no trigger can wait.
inline constexpr EventClass no_event{TriggerEvent::Begins, 0};

/// One step of a run. A run with the same faults and requests before this step has the same step.
struct RunMoment {
  Time at{};
  ProcessId process = nobody;    ///< `nobody`: the moment is no step, but only a time
  ProcessId peer = nobody;       ///< the sender of the input, or else a receiver of a message
  ProcessId leader = nobody;     ///< the last process that began to lead
  EventClass input{}, output{};  ///< `output` is one of the effects of the step, or `input` if it has none
  std::uint32_t steps = 0;       ///< of the run before this one
  std::uint32_t fault = 0;       ///< the line of one fault that is in force, counted from 1; 0: there is none
  Time fault_began{};
};

/// The times that a run has shown. 0 means that it has not shown this time.
struct TimeScale {
  Duration latency{};       ///< of a typical message
  Duration timer{};         ///< the longest timer that made a process do something
  Duration first_answer{};  ///< from the first request until the last kind of answer appeared
  Time ready{};             ///< the time of that answer
};

/// A place in the system at which the systematic search injects faults (search/site_search.hpp).
struct SiteName {
  enum class Kind : std::uint8_t { Call, Syscall, Action };
  Kind kind{};
  std::string group{};
  std::string pattern{};     ///< of the trigger, or the name of the action
  std::string peer{};        ///< of a call: the group that serves it
  std::uint64_t place = 0;   ///< of a syscall: a hash of its call stack; of a call: 1 during the boot
  std::uint64_t repeat = 0;  ///< above 0 if the search has listed the site again, for other settings
  auto operator<=>(const SiteName&) const = default;
};

/// One time that a run has come to a site.
struct SiteVisit {
  Time at{};
  ProcessId process = nobody;
  std::uint64_t nth = 1;  ///< see fault_at_syscall()
};

struct SitePair {
  SiteName site{};
  std::string fault{};               ///< its name in the summary
  std::optional<SiteVisit> visit{};  ///< nothing: the first one on the trunk
};

/// One change of a scenario: faults and requests at a moment of its run, and after that moment.
struct FaultAim {
  std::uint64_t seed = 0;
  RunMoment moment{};
  TimeScale scale{};
  std::vector<EventClass> events{};  ///< further faults wait for these
  std::uint32_t style = 0;           ///< in a tree of runs (search/tree.hpp): the index of the run's style
  std::uint32_t turn = 0;            ///< in a tree of runs: the number of earlier branches of the trunk
  std::uint32_t step = 0;            ///< in a tree of runs: the number of earlier turns of the style
  std::optional<SitePair> pair{};    ///< in a tree of runs: what the systematic search tries
};

/// A random scenario and its changes.
struct AimedRecipe {
  bool is_calm = false;          ///< the random scenario has few processes and no random faults
  std::vector<FaultAim> aims{};  ///< applied one after the other
  bool insists = false;          ///< at the end, clients go on asking for a long time
  bool is_plain_swarm = false;   ///< the random scenario is exactly that of the strategy `swarm`
  bool varies_boot = false;      ///< the seed also chooses boot settings that the scenario leaves open
  bool is_stormy = false;        ///< the random scenario has no faults, and each aim adds a storm
};

}  // namespace faultline
