#include "cli/run/check_regression.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <ostream>
#include <thread>

#include "cli/run/run_arguments.hpp"
#include "explain/summary/report.hpp"
#include "run/console/console.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/measured_text.hpp"
#include "run/console/problems.hpp"
#include "run/console/usage.hpp"
#include "run/load/machine_inputs.hpp"
#include "run/nodes/programs.hpp"
#include "run/regression/effort.hpp"
#include "run/regression/nearby_runs.hpp"
#include "run/regression/regression.hpp"
#include "run/regression/saved_findings.hpp"
#include "run/regression/target_of.hpp"
#include "run/regression/variation.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::cli {
namespace {

/// The saved failure as it is without --set. Returns `loaded` if the file cannot be read again.
Loaded saved_failure_before_sets(const RunArguments& arguments, const Loaded& loaded) {
  std::error_code error;
  if (arguments.sets.empty() || !std::filesystem::is_regular_file(arguments.file, error)) return loaded;
  const auto original = load_without_running(arguments.file, {});
  return std::holds_alternative<Loaded>(original) ? std::get<Loaded>(original) : loaded;
}

/// A file without a hash of its configuration is compared with itself before --set.
ChangedInputs changes_since_saving(const Scenario& saved, const Scenario& before_sets, const RunFacts& run) {
  HostFacts host = saved.host;
  if (host.configuration.empty()) host.configuration = system_of(saved).hash_of_settings(before_sets);
  return system_of(saved).find_changes(host, saved, run);
}

/// The faults are compared as they are written, because process ids change with the number of machines.
bool have_same_faults_and_stalls(const Loaded& one, const Loaded& other) {
  const auto plan_of = [](const Loaded& loaded) {
    const auto written = std::get<json_text::Document>(json_text::parse(loaded.text));
    const auto faults = written.root().find("faults");
    std::map<std::string, ThreadStalls> stalls;
    for (const MachineGroup& group : loaded.scenario.machines)
      if (group.stalls.any()) stalls[group.name] = group.stalls;
    return std::pair(std::string(faults ? faults->text() : ""), stalls);
  };
  return plan_of(one) == plan_of(other);
}

class RegressionTest {
 public:
  RegressionTest(const RunArguments& arguments, const Loaded& loaded, RunResult& result, const Console& console)
      : arguments_(arguments),
        loaded_(loaded),
        saved_(loaded.scenario),
        result_(result),
        console_(console),
        target_(target_of(saved_)),
        before_sets_(saved_failure_before_sets(arguments, loaded)),
        changed_(changes_since_saving(saved_, before_sets_.scenario, result.facts)),
        required_(saved_.schedule.empty() ? arguments.nearby.value_or(required_variations(saved_)) : 0),
        longest_(saved_.until) {}

  RegressionReport check() {
    const std::string verdict = decide();
    return {verdict + (found_ ? "\n  reproduce it with: " + command(*found_) : ""), to_json_field()};
  }

 private:
  using Outcome = NearbyRun::Outcome;
  /// The search gives up if fewer than one in this many variations is conclusive.
  static constexpr std::uint64_t attempts_per_variation = 5;

  /// Updates the result, and returns the verdict as text.
  std::string decide() {
    std::string text = judge_up_to_until(saved_, result_);
    if (const Finding* f = find_violation(saved_, result_); f && may_be_of_schedule(saved_, *f))
      return inconclusive(why_schedule_is_suspect(*f));
    const bool is_complete = result_.ended == EndReason::Until || result_.ended == EndReason::Quiescent;
    if (exit_code(result_) == not_expected || !is_complete) return text;
    if (result_.expected) conclusive_until_ = saved_.until;
    if (has_excused_violation(result_)) found_ = {.outcome = Outcome::Excused, .seed = result_.seed};
    const std::uint64_t programs = hash_of_programs(saved_);
    if (console_.progress && arguments_.is_one_of_several) console_.err << '\n';  // keeps the file's name visible
    try_longer_runs();
    if (!is_decided()) try_variations();
    check_programs(saved_, programs);
    return conclude().value_or(text);
  }

  static bool ends_test(const NearbyRun& run) {
    return run.outcome == Outcome::Violated || run.outcome == Outcome::Aborted;
  }
  bool is_decided() const { return found_ && ends_test(*found_); }
  /// The saved faults of a protocol may last forever, so it need not make progress in every run.
  bool has_held(const NearbyRun& run) const {
    return run.outcome == Outcome::Held ||
           (run.outcome == Outcome::Stalled && target_.declares_protocol && conclusive_until_);
  }
  std::string inconclusive(const std::string& why, const std::string& advice = "") {
    return fail_regression(result_, Verdict::Inconclusive, why) + (advice.empty() ? "" : "\n  " + advice);
  }
  Scenario saved_run_until(Time until) const {
    Scenario scenario = saved_;
    scenario.seed = result_.seed;
    scenario.until = until;
    scenario.finish_from.reset();  // an early finish leaves some violations undecided
    return scenario;
  }
  void note(const NearbyRun& run) {
    if (ends_test(run) || (run.outcome == Outcome::Excused && !found_)) found_ = run;
  }

  void execute(const NearbyRuns& runs) const {
    const unsigned jobs = arguments_.jobs > 0 ? arguments_.jobs : std::max(std::thread::hardware_concurrency(), 1U);
    run_nearby(loaded_, runs, jobs, arguments_.snapshot_mib << 20, [] { return !Interrupt::asked(); });
    show_progress("");
  }
  void show_progress(const std::string& text) const {
    if (!arguments_.quiet || arguments_.is_one_of_several) console_.show_progress(text);
  }

  /// Returns whether an even longer run is worth trying.
  bool take_longer_run(const NearbyRun& run) {
    note(run);
    if (run.outcome != Outcome::Invalid) longest_ = std::max(longest_, run.cut_at.value_or(run.until));
    if (!is_decided() && (run.outcome == Outcome::Invalid || run.cut_at)) {
      why_no_longer_ = run.cut_at ? "a longer run has too many events" : "a longer run cannot be loaded: " + run.why;
      if (!run.cut_at && longer_runs_ == 0)
        found_ = {.outcome = Outcome::Aborted, .why = why_no_longer_, .seed = run.seed, .sets = run.sets};
      return false;
    }
    ++longer_runs_;
    if (has_held(run) && !conclusive_until_ && saved_.schedule.empty()) conclusive_until_ = run.until;
    has_fault_begun_longer_ = has_fault_begun_longer_ || !run.missed_all_faults;
    has_held_longer_ = has_held_longer_ || has_held(run);
    last_longer_ = run;
    return !is_decided();
  }

  void try_longer_runs() {
    const std::vector<Time> ends = ends_of_longer_runs(saved_);
    const auto take = [&](const NearbyRun& run) {
      show_progress("longer runs: " + grouped(longer_runs_ + 1) + " of " + grouped(ends.size()));
      return take_longer_run(run);
    };
    const auto make = [&](std::uint64_t number) { return saved_run_until(ends[number]); };
    execute({ends.size(), make, take, most_events_of_longer_run(result_.counts.events)});
  }

  void take_variation(const NearbyRun& run) {
    ++variations_;
    if (run.lacks_synchrony && !lacks_needed_synchrony(loaded_, result_)) {
      why_variation_is_open_ = "the delay bound was exceeded";  // a correct protocol may fail then
      return;
    }
    note(run);
    if (!has_held(run)) why_variation_is_open_ = run.why;
    else if (run.missed_all_faults) why_variation_is_open_ = "no fault was triggered";
    else ++passed_variations_;
  }

  void try_variations() {
    const Scenario saved = saved_run_until(conclusive_until_.value_or(saved_.until));
    std::set<std::size_t> missed;
    for (std::size_t line = 0; line < result_.faults.size(); ++line)
      if (!result_.faults[line].began) missed.insert(line);
    const auto began = std::chrono::steady_clock::now();
    const auto take = [&](const NearbyRun& run) {
      take_variation(run);
      const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - began;
      show_progress("nearby runs: " + progress_text(passed_variations_, required_, elapsed.count()));
      return !is_decided() && passed_variations_ < required_;
    };
    const auto make = [&](std::uint64_t number) { return vary_saved_run(saved, number, missed); };
    execute({required_ * attempts_per_variation, make, take, most_events_of_variation(saved, result_.counts.events)});
  }

  /// Returns nothing if the verdict of the saved run stands.
  std::optional<std::string> conclude() {
    if (is_decided()) {
      if (found_->outcome == Outcome::Aborted) return inconclusive(found_->why);
      const std::string where = variations_ == 0 ? "a longer run" : "nearby run " + grouped(variations_);
      return fail_regression(result_, Verdict::Violated, found_->why + " in " + where);
    }
    if (Interrupt::asked()) return inconclusive("interrupted after " + effort());
    if (found_) return inconclusive("a property fails in one run, but an unsupported syscall may be the cause");
    if (!conclusive_until_) return std::nullopt;
    if (auto doubt = doubt_fix()) return doubt;
    result_.verdict = verdict(result_.findings);
    result_.surprises.clear();
    result_.expected = true;
    warn_of_few_runs();
    return "fixed: nothing is violated in " + effort() + (why_no_longer_.empty() ? "" : "\n  " + why_no_longer_) +
           (target_.uses_host_processes ? "\n  " + evidence() : "");
  }

  /// Makes the result inconclusive if the runs without a violation do not show a fix.
  std::optional<std::string> doubt_fix() {
    if (!have_same_faults_and_stalls(before_sets_, loaded_))
      return inconclusive("--set has changed the faults or stalls that showed the bug");
    if (has_recorded_inputs() && changed_.empty()) {
      const std::string unseen = saved_.host.configuration.empty()
                                     ? "adds a file or edits this scenario (an older release saved it)"
                                     : "adds a file";
      return inconclusive("nothing is violated in " + effort() + ", but no recorded input has changed",
                          "try more runs with --nearby, or remove the key \"host\" if your fix " + unseen);
    }
    if (last_longer_ && (last_longer_->outcome == Outcome::Open || !has_held_longer_)) {
      found_ = last_longer_;
      return inconclusive("in a longer run, " + last_longer_->why);
    }
    if (const auto call = vanished_call())
      return inconclusive("the call \"" + printable(*call) + "\" of the saved fault no longer occurs",
                          "if your fix has removed or renamed it, delete this file and fuzz again");
    if (passed_variations_ >= required_) return std::nullopt;
    return inconclusive("only " + grouped(passed_variations_) + " of " + counted(variations_, "nearby run") +
                        " could have shown the bug; in the last of the others, " + why_variation_is_open_);
  }

  bool has_recorded_inputs() const { return !saved_.host.files.empty(); }

  /// The bug may have moved to a call with another name, which nearby runs could miss.
  std::optional<std::string> vanished_call() const {
    if (has_fault_begun_longer_ || std::ranges::any_of(result_.faults, &FaultReport::began)) return {};
    for (const Fault& fault : saved_.faults)
      if (fault.when && is_call_event(fault.when->event)) return fault.when->text;
    return {};
  }

  /// Prints to stderr, so that the warning also appears with --json, and in pytest.
  void warn_of_few_runs() const {
    const std::uint64_t needed = required_variations(saved_);
    if (required_ >= needed) return;
    complain("note: " + counted(required_, "nearby run") + " can miss the bug of " + arguments_.file +
                 "; without --nearby, " + grouped(needed) + " must pass",
             console_);
  }

  std::string effort() const {
    return counted(longer_runs_, "longer run") + " (up to " + rounded(longest_) + ") and " +
           counted(variations_, "nearby run");
  }
  std::string evidence() const {
    if (!has_recorded_inputs()) return "the file has no \"host\" record, so it cannot show that anything has changed";
    std::vector<std::string> names;
    if (changed_.configuration) names.emplace_back("the scenario's settings");
    for (const std::string& variable : changed_.variables) names.push_back("$" + variable);
    constexpr std::size_t most_files = 3;
    for (std::size_t i = 0; i < std::min(changed_.files.size(), most_files); ++i) names.push_back(changed_.files[i]);
    if (changed_.files.size() > most_files) names.push_back(counted(changed_.files.size() - most_files, "more file"));
    std::string text = "changed: " + printable(enumerate(names));
    if (const HostFacts& host = saved_.host; host.nearby_runs > 0)
      text += "; before that, " + grouped(host.nearby_failures) + " of " + counted(host.nearby_runs, "nearby run") +
              " failed";
    return text;
  }
  std::string command(const NearbyRun& run) const {
    std::string text = console_.command_for(arguments_.file) + " --seed " + std::to_string(run.seed);
    for (const auto* sets : {&arguments_.sets, &run.sets})
      for (const std::string& set : *sets) text += " --set " + quoted(set);
    return text;
  }

  std::string to_json_field() const {
    using Json = nlohmann::ordered_json;
    const char* const failed = exit_code(result_) == not_expected ? "not-fixed" : "inconclusive";
    const Json changed{
        {"configuration", changed_.configuration}, {"files", changed_.files}, {"variables", changed_.variables}};
    const Json field{{"result", result_.expected ? "fixed" : failed},
                     {"changed", has_recorded_inputs() ? changed : Json()},
                     {"longer_runs", longer_runs_},
                     {"longest_ns", longest_.time_since_epoch().count()},
                     {"nearby_runs", variations_},
                     {"nearby_passed", passed_variations_},
                     {"nearby_required", required_},
                     {"command", found_ ? Json(command(*found_)) : Json()}};
    return field.dump(-1, ' ', false, Json::error_handler_t::replace);
  }

  const RunArguments& arguments_;
  const Loaded& loaded_;
  const Scenario& saved_;
  RunResult& result_;
  const Console& console_;
  const TargetDescription& target_;
  const Loaded before_sets_;
  const ChangedInputs changed_;
  const std::uint64_t required_;  // conclusive variations

  std::optional<NearbyRun> found_;  // the run that ended the test, or else the first excused one
  // The shortest `until` with which the saved run passes. Shrinking ends a run right after its violation, which may be
  // too early for the fixed program to finish.
  std::optional<Time> conclusive_until_;
  Time longest_;
  std::uint64_t longer_runs_ = 0, variations_ = 0, passed_variations_ = 0;
  std::optional<NearbyRun> last_longer_;
  bool has_held_longer_ = false, has_fault_begun_longer_ = false;
  std::string why_no_longer_, why_variation_is_open_;
};

}  // namespace

RegressionReport check_regression(const RunArguments& arguments, const Loaded& loaded, RunResult& result,
                                  const Console& console) {
  return RegressionTest(arguments, loaded, result, console).check();
}

}  // namespace faultline::cli
