#include "run/campaign/signed_failure.hpp"

#include <algorithm>
#include <sstream>

#include "check/judge/expected.hpp"
#include "check/judge/signature.hpp"
#include "faults/workers/real_trial.hpp"
#include "run/console/time_limit.hpp"
#include "run/console/usage.hpp"
#include "run/regression/regression.hpp"
#include "run/single/crash_guard.hpp"
#include "run/system/system_under_test.hpp"
#include "sim/core/codec.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline {
namespace {

/// The signature that `run` finds, which reports every failure of a whole run as FAILURE.
std::optional<std::string> signature_of_failure(const Failure& f) {
  if (ends_process(f))
    return make_signature("", "FAILURE", name_of(FailureCode{FailureKind::Crash}), cause_of_end(f.text));
  if (f.check != "FAILURE")
    return make_signature(f.module, f.check, f.code.substr(0, f.code.rfind("-with-too-many-")), f.cause);
  if (f.code == "no-end") return {};  // `run` has no limit of events
  return make_signature("", f.check, f.code, cause_of_end(f.text));
}

/// The violations that the file names come first. Empty if the run has no verdict.
std::vector<std::string> signatures_of_run(const Loaded& loaded) {
  const Scenario& scenario = loaded.scenario;
  ScenarioRunOptions options;
  options.seed = scenario.seed;
  options.most_events = TrialOptions{}.most_events;
  std::vector<Finding> findings;
  const auto run = [&](bool /*is_again*/) {
    findings = run_guarded(loaded, options).findings;
    return as_expected;
  };
  std::ostringstream discarded;
  std::string trouble;
  try {
    if (may_be_saved_crash(scenario)) guarded({discarded, discarded}, true, run, trouble);
    else run(false);
  } catch (const std::runtime_error&) {  // the next run of the file reports why it has no verdict
    return {};
  }
  std::ranges::stable_partition(findings, [&](const Finding& f) { return is_named_as_violated(scenario.expect, f); });
  return signatures_of(findings);
}

}  // namespace

std::function<bool()> with_grace_period(std::function<bool()> goes_on) {
  constexpr std::chrono::milliseconds grace_period{10'000}, grace_period_of_limit{500};
  const auto deadline = std::chrono::steady_clock::now() +
                        std::min(grace_period, TimeLimit::left().value_or(grace_period) + grace_period_of_limit);
  return [deadline, goes_on = std::move(goes_on)] { return goes_on() || std::chrono::steady_clock::now() < deadline; };
}

Scenario with_signature(Scenario scenario, const Failure& failure) {
  scenario.expect = expect_violation(deploy(scenario), failure.module, failure.check);
  if (const auto signature = signature_of_failure(failure)) scenario.expect.signatures = {*signature};
  scenario.host.nearby_runs = 0;  // these may be of an earlier failure
  scenario.host.nearby_failures = 0;
  return scenario;
}

Scenario with_all_signatures(Scenario scenario, const std::function<bool()>& goes_on) {
  if (!expects_violation(scenario.expect)) return scenario;
  const auto read = load_text(to_json(scenario), "the saved failure");
  const auto* const saved = std::get_if<Loaded>(&read);
  if (saved == nullptr) return scenario;  // a program has vanished, which the next run of the file reports
  scenario.host.configuration = system_of(scenario).hash_of_settings(saved->scenario);
  const auto answer =
      answer_of_worker([&] { return codec::encode(signatures_of_run(*saved)); }, with_grace_period(goes_on));
  if (!answer || answer->how != Answer::How::Done) return scenario;
  std::vector<std::string> all = codec::decode<std::vector<std::string>>(answer->text).value();
  std::vector<std::string>& known = scenario.expect.signatures;
  std::ranges::stable_partition(all, [&](const std::string& one) { return std::ranges::contains(known, one); });
  if (!all.empty()) known = std::move(all);
  return scenario;
}

Scenario with_all_signatures(Scenario scenario, const Failure& failure, const std::function<bool()>& goes_on) {
  scenario = with_signature(std::move(scenario), failure);
  if (failure.check == "HANG" || failure.check == "MEMORY") return scenario;
  return with_all_signatures(std::move(scenario), goes_on);
}

}  // namespace faultline
