#include "faults/real_shrink.hpp"

#include <algorithm>

#include "check/expected.hpp"
#include "faults/real_trial.hpp"
#include "faults/removals.hpp"
#include "faults/scenario_parts.hpp"
#include "faults/simpler_triggers.hpp"
#include "sim/scenario/deploy.hpp"
#include "sim/scenario/read.hpp"
#include "sim/scenario/write.hpp"

namespace faultline {
namespace {
using namespace std::chrono_literals;

/// A round time that is a little later.
Time round_time_after(Time time) {
  return Time{rounded(std::max<Duration>(time.time_since_epoch() + time.time_since_epoch() / 16, 1ms), 2)};
}

class RealShrinker {
 public:
  RealShrinker(const Scenario& scenario, const Failure& failure, const RealShrinkOptions& options)
      : options_(options),
        best_{.scenario = scenario, .failure = failure, .host_files = options.host_files},
        digest_(options.digest) {
    best_.scenario.expect = expect_violation(deploy(scenario), failure.module, failure.check);
  }

  Shrunk run() {
    const bool comes_again = repeat();
    best_.events_before = best_.events_after;
    if (!comes_again) return best_;
    const Scenario given = best_.scenario;
    for (Scenario before; before != best_.scenario && !is_over();) {
      before = best_.scenario;
      end_at(round_time_after(failed_at_ + failed_at_.time_since_epoch() / 2));  // another seed may fail later
      attempt([&](Scenario& s) { removals::erase_faults_without_effect(s, had_effect_); });
      remove_some(&Scenario::faults);
      remove_some(&Scenario::workload);
      remove_with_other_seeds();
      remove_clients_and_nodes();
      for (std::size_t line = 0; line < best_.scenario.faults.size(); ++line) simplify_fault(line);
      for (std::size_t line = 0; line < best_.scenario.workload.size(); ++line) halve_requests(line);
    }
    best_.finished = !is_over();
    is_ending_ = true;
    end_at(round_time_after(failed_at_));
    if (best_.scenario != given) repeat();
    return best_;
  }

 private:
  using Clock = std::chrono::steady_clock;

  bool is_stopped() const { return options_.limits.stop && *options_.limits.stop; }
  bool is_late() const { return !is_ending_ && Clock::now() - began_ > options_.limits.time; }
  bool is_over() const {
    return is_stopped() || is_late() || (!is_ending_ && best_.trials >= options_.limits.most_trials);
  }

  std::optional<RealTrial> run_once(const Scenario& scenario, bool may_be_late) {
    ++best_.trials;
    return try_real_programs(scenario, {.liveness = best_.failure.liveness}, [&] {
      if (options_.waiting) options_.waiting();
      return !is_stopped() && (may_be_late || !is_late());
    });
  }
  /// Takes the scenario as the best one if its run has the same bug.
  bool take(const Scenario& scenario, const RealTrial& trial) {
    const auto same = std::ranges::find_if(trial.failures, [&](const Failure& f) { return f.is_like(best_.failure); });
    if (same == trial.failures.end()) return false;
    best_.scenario = scenario;
    best_.failure = *same;
    best_.events_after = trial.events;
    best_.host_files = trial.host_files;
    digest_ = trial.digest;
    had_effect_ = trial.had_effect;
    failed_at_ = trial.times.at(static_cast<std::size_t>(same - trial.failures.begin()));
    if (options_.limits.progress) options_.limits.progress(best_.scenario, best_.trials);
    return true;
  }
  /// Runs the best scenario again. Returns whether it has the failure.
  bool repeat() {
    const auto trial = run_once(best_.scenario, true);
    if (!trial) return false;
    const bool is_same = trial->digest == digest_;
    const bool fails = take(Scenario(best_.scenario), *trial);
    if (!fails) best_.second_run = SecondRun::WithoutFailure;
    else if (!is_same) best_.second_run = SecondRun::WithOtherDigest;
    else if (best_.second_run == SecondRun::NotTried) best_.second_run = SecondRun::Exactly;
    return fails;
  }

  /// Tries the best scenario with a change, first with its own seed.
  template <class Change> bool attempt(const Change& change, std::uint64_t other_seeds = 0) {
    Scenario candidate = best_.scenario;
    change(candidate);
    mend_triggers(candidate.faults);
    if (candidate == best_.scenario) return false;
    for (std::uint64_t i = 0; i <= other_seeds && !is_over(); ++i) {
      candidate.seed = i == 0 ? best_.scenario.seed : i + (i >= best_.scenario.seed ? 1 : 0);
      const bool is_new = std::ranges::count(refused_, candidate) == 0;
      const auto trial = is_new ? run_once(candidate, false) : std::nullopt;
      if (trial && take(candidate, *trial)) return true;
      if (is_new) refused_.push_back(candidate);
    }
    return false;
  }

  void end_at(Time until) {
    if (until < best_.scenario.until) attempt([&](Scenario& s) { end_scenario_at(s, until); });
  }
  template <class T> void remove_some(std::vector<T> Scenario::* list) {
    removals::try_parts(
        best_.scenario, list, [this] { return is_over(); }, [this](const auto& change) { attempt(change); });
  }
  void remove_with_other_seeds() {
    const auto with_other_seeds = [this](const auto& change) { attempt(change, 3); };
    removals::try_lines(best_.scenario, &Scenario::faults, [this] { return is_over(); }, with_other_seeds);
  }
  /// Machines stay, because their commands name each other.
  void remove_clients_and_nodes() {
    if (!best_.scenario.machines.empty()) return;
    const auto try_candidate = [this](const Scenario& smaller) {
      if (std::holds_alternative<Scenario>(read_scenario(to_json(smaller), "")))
        attempt([&](Scenario& s) { s = smaller; }, 2);
    };
    removals::try_processes(best_.scenario, [this] { return is_over(); }, try_candidate);
  }

  void simplify_fault(std::size_t line) {
    const auto change = [&](const auto& of_fault, std::uint64_t other_seeds = 0) {
      return attempt([&](Scenario& s) { of_fault(s.faults[line]); }, other_seeds);
    };
    for (std::size_t which = 0; find_target_list(best_.scenario.faults[line], which); ++which)
      for (std::size_t p = find_target_list(best_.scenario.faults[line], which)->size(); p-- > 0;)
        change([&](Fault& f) {
          std::vector<ProcessId>& list = *find_target_list(f, which);
          if (list.size() > 1) removals::erase_lines(list, p, p + 1);
        });
    for (const int divisor : {10, 10, 2})
      change([&](Fault& f) {
        if (f.lasts && *f.lasts / divisor >= 10ms) f.lasts = rounded(*f.lasts / divisor, 1);
      });
    change([](Fault& f) { f.at = f.at >= Time{200ms} ? Time{rounded(f.at.time_since_epoch() / 2, 2)} : f.at; }, 1);
    if (!best_.scenario.faults[line].when) return;
    change([](Fault& f) { f.when->nth = 1; });
    change([](Fault& f) { f.when->delay = {}; });
    change([](Fault& f) { f.when->latest.reset(); });
  }
  void halve_requests(std::size_t line) {
    attempt([&](Scenario& s) {
      Work& work = s.workload[line];
      if (work.count > 1 && work.count != work.default_count()) work.count /= 2;
    });
  }

  const RealShrinkOptions& options_;
  const Clock::time_point began_ = Clock::now();
  bool is_ending_ = false;  // the last runs are made whatever the limits say
  Shrunk best_;
  std::uint64_t digest_;
  std::vector<bool> had_effect_;
  Time failed_at_{};
  std::vector<Scenario> refused_;
};

}  // namespace

Shrunk shrink_real_programs(const Scenario& scenario, const Failure& failure, const RealShrinkOptions& options) {
  return RealShrinker(scenario, failure, options).run();
}

}  // namespace faultline
