// trial.hpp: one judged run of a scenario, and its failures. Failures have codes, so that runs can be compared.
#pragma once
#include <atomic>
#include <functional>

#include "check/judge/judged_run.hpp"
#include "check/judge/module_place.hpp"
#include "faults/summary/hit_servers.hpp"
#include "faults/summary/tried.hpp"

namespace faultline {

/// A violated property, or a run that failed.
struct Failure {
  std::string module;  ///< its place without the keys of instances, such as "ConsensusTotalOrder.consensus[]"
  std::string check;   ///< "AGREE"; or, for the whole run, FAILURE (a handler failed), CRASH, HANG or MEMORY
  std::string code;    ///< how it failed, such as "decided-twice" (Violation::code) or "signal-6", or a mark's name
  std::string text{};  ///< a sentence for people
  bool liveness = false;
  std::uint64_t record = 0;      ///< its position in the trace; 0 if it has none
  std::string cause{};           ///< Violation::cause
  bool is_inconclusive = false;  ///< only with TrialOptions::counts_inconclusive; `code` then names the Reason

  /// Has the same property failed in the same way?
  bool is_like(const Failure& o) const { return module == o.module && check == o.check && code == o.code; }
  /// Is it the same bug, as far as a run can tell? Campaigns, known failures and the shrinker all use this.
  bool has_signature_of(const Failure& o) const { return is_like(o) && cause == o.cause; }
};
/// "ConsensusTotalOrder.consensus: AGREE"
std::string name_of(const Failure&);
/// Did the failure end the operating-system process of the run (CRASH, HANG, MEMORY)?
bool ends_process(const Failure&);
/// Had more processes been down at a time than the protocol tolerates?
bool is_beyond_fault_bound(const Failure&);

/// The checks that exist for every run, whatever its protocol is.
inline constexpr std::string_view checks_of_any_run[] = {"READABLE", "FAILURE", "CRASH", "HANG", "MEMORY"};

/// Why a run of real programs is inconclusive.
struct OpenResult {
  enum class Why : std::uint8_t {
    Gap,               ///< a property did not hold, and the simulation may be the cause
    NoProgress,        ///< a command of a machine had not succeeded by the end
    BrokenAssumption,  ///< a command of a machine failed after a fault of a disk
    CannotStart,       ///< a program or a file is missing, or the like
    NotJudged,         ///< the run has reached a limit, or the simulator has failed
    Undecided,         ///< a property is inconclusive for another reason, such as the limit of the search
    Idle,              ///< only in Trial::why_idle and in campaigns
  };
  Why why{};
  std::string text{};
  std::string cause{};  ///< the same for runs that are alike, although their texts have other times and machines
};

struct TrialOptions {
  std::vector<std::string> properties{};  ///< by check; empty: all
  std::uint64_t most_events = 2'000'000;  ///< a run is cut there; it is a FAILURE if its time hardly passes
  bool plan = false;                      ///< fill in `plan` and `had_effect`
  bool liveness = true;                   ///< look for violated liveness properties too, which takes more time
  Sink* sink = nullptr;
  std::function<void(const Simulator&)> after_event{};  ///< called after every event, but not if there is a schedule
  const std::atomic<bool>* stop = nullptr;
  bool tried = false;                        ///< fill in `tried`
  std::span<const Fault> own_plan{};         ///< for TriedByRun::own_lines
  bool has_real_programs = false;            ///< fill in `open`, `gaps` and `host_files`
  std::function<void()> suggest_snapshot{};  ///< if set, TargetDescription::observe calls it once the system has booted
  std::function<void(Simulator&)> between_events{};  ///< as in JudgedRunOptions
  bool counts_inconclusive = false;  ///< without a violation, the reasons for an inconclusive verdict are failures

  bool wants(std::string_view check) const;  ///< according to `properties`
};

struct Trial {
  /// First the failures of safety properties, in the order in which they happened, so that a cause comes before its
  /// consequences. Then the failures of liveness properties.
  std::vector<Failure> failures;
  /// How many events could have violated a wanted property. The checks of any run count only if they were asked for.
  std::uint64_t judged = 0;
  std::uint64_t digest = 0;
  bool interrupted = false;
  FailureCode failure_code;  ///< why the run failed, if it did
  RunCounts counts;
  Time end{};
  std::vector<Fault> plan{};     ///< as resolved
  std::vector<bool> had_effect;  ///< by line of the plan
  TriedByRun tried{};
  bool is_cut = false;                            ///< by the limit of events, so its liveness is not judged
  bool has_stalled = false;                       ///< its service has made no progress
  std::optional<OpenResult> open{};               ///< only if there is no failure
  std::vector<std::string> gaps{}, host_files{};  ///< as in RunFacts
  ServersInRun servers{};                         ///< needs TrialOptions::plan and TrialOptions::own_plan
  std::optional<OpenResult> why_idle{};           ///< if machines have no failure, no `open`, and `judged` is 0
  Time last_disturbance{};                        ///< as in RunFacts
  bool is_beyond_ext4 = false;                    ///< a power loss left a disk in a state that default ext4 prevents
  Time final_phase{};                             ///< its actual start, for machines
  std::vector<Failure> suspected{};               ///< violations that an early finish may have caused
  bool needs_full_run = false;  ///< it finished early, and a run without Scenario::finish_from may decide more
  std::vector<KilledLoop> killed_loops{};
  std::string unchecked{};  ///< a property that no run can decide, because its checker or a delay bound is missing
};

/// Runs the scenario with its own seed. Throws std::invalid_argument if the scenario does not fit its protocol.
Trial try_scenario(const Scenario&, const TrialOptions& = {});

}  // namespace faultline
