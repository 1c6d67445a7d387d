#include "machines/regression/machine_regression.hpp"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <ostream>
#include <thread>

#include "faults/target.hpp"
#include "machines/host/changed_inputs.hpp"
#include "machines/regression/nearby_runs.hpp"
#include "sim/core/words.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/write.hpp"
#include "tools/cli.hpp"
#include "tools/command_line/console.hpp"
#include "tools/command_line/interrupt.hpp"
#include "tools/command_line/measured_text.hpp"
#include "tools/command_line/problems.hpp"
#include "tools/load/machine_inputs.hpp"
#include "tools/nodes/programs.hpp"
#include "tools/report/report.hpp"
#include "tools/run/run_arguments.hpp"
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

class MachineRegressionTarget final : public RegressionTarget {
 public:
  MachineRegressionTarget(const RunArguments& arguments, const Loaded& loaded, const RunResult& result,
                          const Console& console)
      : arguments_(arguments),
        loaded_(loaded),
        result_(result),
        console_(console),
        before_sets_(saved_failure_before_sets(arguments, loaded)),
        changed_(changed_inputs(baseline_of_regression(loaded.scenario.host, before_sets_.scenario), loaded.scenario,
                                result.facts)),
        wanted_(arguments.nearby.value_or(regression_effort::runs_for(loaded.scenario.host))) {}

  RegressionPlan plan() const override {
    std::vector<Time> ends;
    for (Time end = loaded_.scenario.until;
         end < (ends.size() < 2 ? regression_effort::latest_until : regression_effort::horizon);) {
      end += std::max<Duration>(end.time_since_epoch(), std::chrono::milliseconds(1));
      ends.push_back(end);
    }
    std::set<std::size_t> missed;
    for (std::size_t line = 0; line < result_.faults.size(); ++line)
      if (!result_.faults[line].began) missed.insert(line);
    return {ends, wanted_, [missed](const Scenario& saved, std::uint64_t n) {
              return describe_target(saved, true).vary(saved, n, missed);
            }};
  }

  void execute(const NearbyRuns& runs) override {
    if (!programs_) {
      programs_ = hash_of_programs(loaded_.scenario);
      if (console_.progress && arguments_.is_one_of_several) console_.err << '\n';  // keeps the file's name visible
    }
    const unsigned jobs = arguments_.jobs > 0 ? arguments_.jobs : std::max(std::thread::hardware_concurrency(), 1U);
    run_nearby(loaded_, runs, jobs, arguments_.snapshot_mib << 20, [] { return !Interrupt::asked(); });
    show_progress("");
    check_programs(loaded_.scenario, *programs_);
  }

  void show_progress(const std::string& text) const override {
    if (!arguments_.quiet || arguments_.is_one_of_several) console_.show_progress(text);
  }

  std::optional<RegressionDoubt> find_doubt(const RegressionEvidence& seen) const override {
    if (Interrupt::asked()) return RegressionDoubt{"interrupted after " + effort(seen)};
    if (seen.found) return RegressionDoubt{"a property fails in one run, but an unsupported syscall may be the cause"};
    if (!seen.conclusive_until) return std::nullopt;  // the saved run has its own reason
    if (!have_same_faults_and_stalls(before_sets_, loaded_))
      return RegressionDoubt{"--set has changed the faults or stalls that showed the bug"};
    if (has_recorded_inputs() && changed_.empty()) {
      const std::string unseen = loaded_.scenario.host.configuration.empty()
                                     ? "adds a file or edits this scenario (an older release saved it)"
                                     : "adds a file";
      return RegressionDoubt{"nothing is violated in " + effort(seen) + ", but no recorded input has changed",
                             "try more runs with --nearby, or remove the key \"host\" if your fix " + unseen};
    }
    if (seen.longer_runs > 0 && !seen.has_held_longer)
      return RegressionDoubt{"in a longer run, " + seen.why_longer_is_open};
    if (const auto call = vanished_call(seen))
      return RegressionDoubt{"the call \"" + printable(*call) + "\" of the saved fault no longer occurs",
                             "if your fix has removed or renamed it, delete this file and fuzz again"};
    return std::nullopt;
  }

  std::string confirm_fix(const RegressionEvidence& seen) const override {
    warn_of_few_runs();
    return " in " + effort(seen) + "\n  " + evidence();
  }

  RegressionReport report(const std::string& verdict, const RegressionEvidence& seen) const override {
    return {verdict + (seen.found ? "\n  reproduce it with: " + command(*seen.found) : ""), to_json_field(seen)};
  }

 private:
  bool has_recorded_inputs() const { return !loaded_.scenario.host.files.empty(); }

  /// The bug may have moved to a call with another name, which nearby runs could miss.
  std::optional<std::string> vanished_call(const RegressionEvidence& seen) const {
    if (seen.has_fault_begun_longer || std::ranges::any_of(result_.faults, &FaultReport::began)) return {};
    for (const Fault& fault : loaded_.scenario.faults)
      if (fault.when && is_call_event(fault.when->event)) return fault.when->text;
    return {};
  }

  /// Prints to stderr, so that the warning also appears with --json, and in pytest.
  void warn_of_few_runs() const {
    const std::uint64_t needed = regression_effort::runs_for(loaded_.scenario.host);
    if (wanted_ >= needed) return;
    complain("note: " + counted(wanted_, "nearby run") + " can miss the bug of " + arguments_.file +
                 "; without --nearby, " + grouped(needed) + " must pass",
             console_);
  }

  static std::string effort(const RegressionEvidence& seen) {
    return counted(seen.longer_runs, "longer run") + " (up to " + rounded(seen.longest) + ") and " +
           counted(seen.variations, "nearby run");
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
  std::string command(const NearbyRun& run) const {
    std::string text = console_.command_for(arguments_.file) + " --seed " + std::to_string(run.seed);
    for (const auto* sets : {&arguments_.sets, &run.sets})
      for (const std::string& set : *sets) text += " --set " + quoted(set);
    return text;
  }

  std::string to_json_field(const RegressionEvidence& seen) const {
    using Json = nlohmann::ordered_json;
    const char* const failed = exit_code(result_) == not_expected ? "not-fixed" : "inconclusive";
    const Json changed{
        {"configuration", changed_.configuration}, {"files", changed_.files}, {"variables", changed_.variables}};
    const Json field{{"result", result_.expected ? "fixed" : failed},
                     {"changed", has_recorded_inputs() ? changed : Json()},
                     {"longer_runs", seen.longer_runs},
                     {"longest_ns", seen.longest.time_since_epoch().count()},
                     {"nearby_runs", seen.variations},
                     {"nearby_passed", seen.passed_variations},
                     {"nearby_required", wanted_},
                     {"command", seen.found ? Json(command(*seen.found)) : Json()}};
    return field.dump(-1, ' ', false, Json::error_handler_t::replace);
  }

  const RunArguments& arguments_;
  const Loaded& loaded_;
  const RunResult& result_;
  const Console& console_;
  const Loaded before_sets_;
  const ChangedInputs changed_;
  const std::uint64_t wanted_;             // conclusive variations
  std::optional<std::uint64_t> programs_;  // their hash before the first nearby run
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
  const TargetDescription& target = describe_target(in_full, true);
  const auto make = [&](std::uint64_t n) { return target.vary(target.drift(in_full, n), 2 * n, {}); };
  const auto take = [&](const NearbyRun& run) {
    ++host.nearby_runs;
    if (run.violates_saved_property) ++host.nearby_failures;
    return !regression_effort::is_measured(host);
  };
  const auto began = std::chrono::steady_clock::now();
  run_nearby(*saved, {regression_effort::most_measured_runs, make, take}, /*jobs=*/1, /*snapshot_memory=*/0,
             [&] { return goes_on() && std::chrono::steady_clock::now() - began < shrinking_time / 2; });
  return scenario;
}

std::unique_ptr<RegressionTarget> make_machine_regression_target(const RunArguments& arguments, const Loaded& loaded,
                                                                 const RunResult& saved, const Console& console) {
  return std::make_unique<MachineRegressionTarget>(arguments, loaded, saved, console);
}

}  // namespace faultline::tools
