#include "tools/regression/real_regression.hpp"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <ostream>
#include <thread>

#include "faults/machines/real_variation.hpp"
#include "sim/core/words.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/write.hpp"
#include "tools/cli.hpp"
#include "tools/command_line/interrupt.hpp"
#include "tools/command_line/problems.hpp"
#include "tools/load/programs.hpp"
#include "tools/machines/machine_inputs.hpp"
#include "tools/regression/changed_inputs.hpp"
#include "tools/regression/nearby_runs.hpp"
#include "tools/regression/regression.hpp"
#include "tools/report/measured_text.hpp"
#include "tools/report/report.hpp"
#include "tools/run/system_view.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {
namespace {

namespace regression_effort {
/// The measurement ends at this many failures, which estimate their rate within a factor of about two.
constexpr std::uint32_t measured_failures = 5;
constexpr std::uint32_t most_measured_runs = 200;
/// The search is long enough to expect this many failures from an unfixed program. If the true rate is only half of the
/// measured one, it finds none with a probability of e^-7.5, which is below 0.1 %.
constexpr std::uint64_t expected_failures = 15;
/// Even a frequent failure needs this many runs, so that each scale of time shift is likely to be tried.
constexpr std::uint64_t fewest_runs = 50;
/// Without a full measurement, this many runs find a bug that 1.4 % of them show with a probability of 99.9 %.
constexpr std::uint64_t unmeasured_runs = 500;
/// The search gives up if fewer than one in this many variations is conclusive.
constexpr std::uint64_t attempts_per_run = 5;
/// `until` is doubled up to this time, and at least twice. It exceeds the usual timeouts and leases.
constexpr Time horizon{std::chrono::seconds(10)};
constexpr Time latest_until{std::chrono::hours(24 * 365)};  // so that no product overflows

/// Whether more measuring is needless. That is also so if the failure is so frequent that `fewest_runs` would miss it
/// with a probability below 0.1 %, as after 2 failures in 2 runs or 3 in 6. The product is the probability that all
/// failures of both series fall into the measured one.
bool is_measured(const HostFacts& host) {
  constexpr double accepted_risk = 0.001;
  if (host.nearby_failures >= measured_failures) return true;
  double risk = 1;
  for (std::uint32_t i = 0; i < std::min(host.nearby_failures, host.nearby_runs); ++i)
    risk *= (host.nearby_runs - i) / static_cast<double>(host.nearby_runs - i + fewest_runs);
  return risk < accepted_risk;
}

std::uint64_t runs_for(const HostFacts& host) {
  const std::uint64_t runs = expected_failures * host.nearby_runs / std::max(host.nearby_failures, 1U);
  return std::clamp(runs, is_measured(host) ? fewest_runs : unmeasured_runs, expected_failures * most_measured_runs);
}
}  // namespace regression_effort

/// The saved failure as it is without --set. Returns `loaded` if the file cannot be read again.
Loaded saved_failure_before_sets(const RunArguments& arguments, const Loaded& loaded) {
  std::error_code error;
  if (arguments.sets.empty() || !std::filesystem::is_regular_file(arguments.file, error)) return loaded;
  const auto original = load_without_running(arguments.file, {});
  return std::holds_alternative<Loaded>(original) ? std::get<Loaded>(original) : loaded;
}

/// A file without a hash of its configuration is compared with itself before --set.
HostFacts baseline_of_regression(HostFacts host, const Scenario& before_sets) {
  if (host.configuration.empty()) host.configuration = hash_of_configuration(before_sets);
  return host;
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

class RealRegression {
 public:
  RealRegression(const RunArguments& arguments, const Loaded& loaded, RunResult& result, const Console& console)
      : arguments_(arguments),
        loaded_(loaded),
        result_(result),
        console_(console),
        before_sets_(saved_failure_before_sets(arguments, loaded)),
        changed_(changed_inputs(baseline_of_regression(loaded.scenario.host, before_sets_.scenario), loaded.scenario,
                                result.facts)),
        wanted_(arguments.nearby.value_or(regression_effort::runs_for(loaded.scenario.host))),
        longest_(loaded.scenario.until) {}

  RegressionReport check() {
    std::string text = judge_up_to_until(loaded_.scenario, result_);
    const bool is_complete = result_.ended == EndReason::Until || result_.ended == EndReason::Quiescent;
    if (exit_code(result_) == not_expected || !is_complete) return {text, to_json_field()};
    if (result_.expected) conclusive_until_ = loaded_.scenario.until;
    if (has_excused_violation(result_)) found_ = {.outcome = Outcome::Excused, .seed = result_.seed};
    const std::uint64_t programs = hash_of_programs(loaded_.scenario);
    if (console_.progress && arguments_.is_one_of_several) console_.err << '\n';  // keeps the file's name visible
    try_longer_runs();
    if (!is_violated()) try_variations();
    show_progress("");
    check_programs(loaded_.scenario, programs);
    text = conclude().value_or(text);
    if (found_) text += "\n  reproduce it with: " + command();
    return {text, to_json_field()};
  }

 private:
  using Outcome = NearbyRun::Outcome;

  bool is_violated() const { return found_ && found_->outcome == Outcome::Violated; }
  bool has_recorded_inputs() const { return !loaded_.scenario.host.files.empty(); }
  void show_progress(const std::string& text) const {
    if (!arguments_.quiet || arguments_.is_one_of_several) console_.show_progress(text);
  }
  Scenario saved_run_until(Time until) const {
    Scenario scenario = loaded_.scenario;
    scenario.seed = result_.seed;
    scenario.until = until;
    scenario.finish_from.reset();  // an early finish leaves some violations undecided
    return scenario;
  }
  void execute(NearbyRuns runs) const {
    runs.snapshot_memory = arguments_.snapshot_mib << 20;
    const unsigned jobs = arguments_.jobs > 0 ? arguments_.jobs : std::max(std::thread::hardware_concurrency(), 1U);
    run_nearby(loaded_, runs, jobs, [] { return !Interrupt::asked(); });
  }
  void note(const NearbyRun& run) {
    if (run.outcome == Outcome::Violated || (run.outcome == Outcome::Excused && !found_)) found_ = run;
    if (run.outcome != Outcome::Inconclusive) longest_ = std::max(longest_, run.until);
  }

  void try_longer_runs() {
    std::vector<Time> ends;
    for (Time end = loaded_.scenario.until;
         end < (ends.size() < 2 ? regression_effort::latest_until : regression_effort::horizon);) {
      end += std::max<Duration>(end.time_since_epoch(), std::chrono::milliseconds(1));
      ends.push_back(end);
    }
    const auto take = [&](const NearbyRun& run) {
      note(run);
      if (run.outcome == Outcome::Held && !conclusive_until_) conclusive_until_ = run.until;
      has_fault_begun_longer_ = has_fault_begun_longer_ || !run.missed_all_faults;
      has_held_longer_ = has_held_longer_ || run.outcome == Outcome::Held;
      why_longer_is_open_ = run.why;
      show_progress("longer runs: " + grouped(++longer_runs_) + " of " + grouped(ends.size()));
      return !is_violated();
    };
    execute({ends.size(), [&](std::uint64_t number) { return saved_run_until(ends[number]); }, take});
  }

  void try_variations() {
    const Scenario saved = saved_run_until(conclusive_until_.value_or(loaded_.scenario.until));
    std::set<std::size_t> missed;
    for (std::size_t line = 0; line < result_.faults.size(); ++line)
      if (!result_.faults[line].began) missed.insert(line);
    const auto began = std::chrono::steady_clock::now();
    const auto take = [&](const NearbyRun& run) {
      note(run);
      ++nearby_runs_;
      if (run.outcome != Outcome::Held) why_nearby_is_open_ = run.why;
      else if (run.missed_all_faults) why_nearby_is_open_ = "no fault was triggered";
      else ++passed_;
      const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - began;
      show_progress("nearby runs: " + progress_text(passed_, wanted_, elapsed.count()));
      return !is_violated() && passed_ < wanted_;
    };
    execute({wanted_ * regression_effort::attempts_per_run,
             [&](std::uint64_t number) { return vary_real_run(saved, number, missed); }, take});
  }

  /// The bug may have moved to a call with another name, which nearby runs could miss.
  std::optional<std::string> vanished_call() const {
    if (has_fault_begun_longer_ || std::ranges::any_of(result_.faults, &FaultReport::began)) return {};
    for (const Fault& fault : loaded_.scenario.faults)
      if (fault.when && is_call_event(fault.when->event)) return fault.when->text;
    return {};
  }

  /// Updates the result, and returns the verdict as text. Returns nothing if that of the saved run stands.
  std::optional<std::string> conclude() {
    const auto inconclusive = [&](const std::string& why) {
      return fail_regression(result_, Verdict::Inconclusive, why);
    };
    if (is_violated()) {
      const std::string where = nearby_runs_ == 0 ? "a longer run" : "nearby run " + grouped(nearby_runs_);
      return fail_regression(result_, Verdict::Violated, found_->why + " in " + where);
    }
    if (Interrupt::asked()) return inconclusive("interrupted after " + effort());
    if (found_) return inconclusive("a property fails in one run, but an unsupported syscall may be the cause");
    if (!conclusive_until_) return std::nullopt;
    if (!have_same_faults_and_stalls(before_sets_, loaded_))
      return inconclusive("--set has changed the faults or stalls that showed the bug");
    if (has_recorded_inputs() && changed_.empty()) {
      const std::string unseen = loaded_.scenario.host.configuration.empty()
                                     ? "adds a file or edits this scenario (an older release saved it)"
                                     : "adds a file";
      return inconclusive("nothing is violated in " + effort() + ", but no recorded input has changed") +
             "\n  try more runs with --nearby, or remove the key \"host\" if your fix " + unseen;
    }
    if (longer_runs_ > 0 && !has_held_longer_) return inconclusive("in a longer run, " + why_longer_is_open_);
    if (const auto call = vanished_call())
      return inconclusive("the call \"" + printable(*call) + "\" of the saved fault no longer occurs") +
             "\n  if your fix has removed or renamed it, delete this file and fuzz again";
    if (passed_ < wanted_)
      return inconclusive("only " + grouped(passed_) + " of " + counted(nearby_runs_, "nearby run") +
                          " could have shown the bug; in the last of the others, " + why_nearby_is_open_);
    result_.verdict = verdict(result_.findings);
    result_.surprises.clear();
    result_.expected = true;
    warn_of_few_runs();
    return "fixed: nothing is violated in " + effort() + "\n  " + evidence();
  }

  /// Prints to stderr, so that the warning also appears with --json, and in pytest.
  void warn_of_few_runs() const {
    const std::uint64_t needed = regression_effort::runs_for(loaded_.scenario.host);
    if (wanted_ >= needed) return;
    complain("note: " + counted(wanted_, "nearby run") + " can miss the bug of " + arguments_.file +
                 "; without --nearby, " + grouped(needed) + " must pass",
             console_);
  }

  std::string effort() const {
    return counted(longer_runs_, "longer run") + " (up to " + rounded(longest_) + ") and " +
           counted(nearby_runs_, "nearby run");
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
    if (const HostFacts& host = loaded_.scenario.host; host.nearby_runs > 0)
      text += "; before that, " + grouped(host.nearby_failures) + " of " + counted(host.nearby_runs, "nearby run") +
              " failed";
    return text;
  }
  std::string command() const {
    std::string text = console_.command_for(arguments_.file) + " --seed " + std::to_string(found_->seed);
    for (const auto* sets : {&arguments_.sets, &found_->sets})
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
                     {"nearby_runs", nearby_runs_},
                     {"nearby_passed", passed_},
                     {"nearby_required", wanted_},
                     {"command", found_ ? Json(command()) : Json()}};
    return field.dump(-1, ' ', false, Json::error_handler_t::replace);
  }

  const RunArguments& arguments_;
  const Loaded& loaded_;
  RunResult& result_;
  const Console& console_;
  const Loaded before_sets_;
  const ChangedInputs changed_;
  const std::uint64_t wanted_;  // conclusive variations
  Time longest_;
  /// The shortest `until` with which the saved run passes. Shrinking ends a run right after its violation, which may be
  /// too early for the fixed program to finish.
  std::optional<Time> conclusive_until_;
  std::optional<NearbyRun> found_;  // the violation, or else the first excused one
  std::uint64_t longer_runs_ = 0, nearby_runs_ = 0, passed_ = 0;
  bool has_held_longer_ = false, has_fault_begun_longer_ = false;
  std::string why_longer_is_open_, why_nearby_is_open_;
};

}  // namespace

Scenario with_regression_baseline(Scenario scenario, std::chrono::milliseconds shrinking_time,
                                  const std::function<bool()>& goes_on) {
  const auto read = load_text(to_json(scenario), "the saved failure");
  const auto* const saved = std::get_if<Loaded>(&read);
  if (saved == nullptr) return scenario;  // a program has vanished, which the next run of the file reports
  HostFacts& host = scenario.host;
  host.configuration = hash_of_configuration(saved->scenario);
  host.nearby_runs = 0;
  host.nearby_failures = 0;
  Scenario in_full = saved->scenario;
  in_full.finish_from.reset();  // as in the search that relies on this measurement
  // Without the drift, a fault that must hit a narrow window would hit it far more often than after a rebuild.
  // Even numbers omit the long variations, one of which could take all of the time.
  const auto make = [&](std::uint64_t n) { return vary_real_run(with_timing_drift(in_full, n), 2 * n); };
  const auto take = [&](const NearbyRun& run) {
    ++host.nearby_runs;
    if (run.violates_saved_property) ++host.nearby_failures;
    return !regression_effort::is_measured(host);
  };
  const auto began = std::chrono::steady_clock::now();
  run_nearby(*saved, {regression_effort::most_measured_runs, make, take}, 1,
             [&] { return goes_on() && std::chrono::steady_clock::now() - began < shrinking_time / 2; });
  return scenario;
}

RegressionReport check_regression(const RunArguments& arguments, const Loaded& loaded, RunResult& result,
                                  const Console& console) {
  if (!view_of(loaded.scenario).depends_on_host || !loaded.scenario.schedule.empty())
    return {.text = judge_saved_failure(loaded, result, &Interrupt::asked())};
  return RealRegression(arguments, loaded, result, console).check();
}

std::string with_regression_json(const std::string& report, const RegressionReport& regression) {
  if (regression.json.empty()) return report;
  auto all = nlohmann::ordered_json::parse(report);
  all["regression"] = nlohmann::ordered_json::parse(regression.json);
  return all.dump(2) + "\n";
}

}  // namespace faultline::tools
