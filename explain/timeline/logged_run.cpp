#include "explain/timeline/logged_run.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "check/judge/excuses.hpp"
#include "explain/timeline/steps.hpp"
#include "explain/timeline/text.hpp"
#include "faults/workers/trial.hpp"
#include "run/single/crash_guard.hpp"
#include "run/trace/text.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline::explain {
namespace {

class StopPoller final : public Sink {
 public:
  explicit StopPoller(const std::function<bool()>& goes_on) : goes_on_(goes_on) {}
  void add(const Record& /*record*/) override {
    constexpr std::uint64_t records_between_polls = 64;
    if (goes_on_ && ++records_ % records_between_polls == 0 && !goes_on_()) stop = true;
  }
  std::atomic<bool> stop = false;

 private:
  const std::function<bool()>& goes_on_;
  std::uint64_t records_ = 0;
};

}  // namespace

LoggedRun::LoggedRun(const Scenario& scenario, const std::function<bool()>& goes_on)
    : loaded{.file = scenario.name, .text = "", .scenario = scenario, .deployment = deploy(scenario)},
      log(loaded.scenario, RunLog::Scope::Payloads) {
  StopPoller poller(goes_on);
  ScenarioRunOptions options;
  options.seed = scenario.seed;
  options.sinks = {&log, &poller};
  options.stop = &poller.stop;
  options.measure = true;
  options.before = [this](const Simulator& run) { log.watch(run); };
  options.after = [this](const Judge& judge) { log.see(judge); };
  options.most_events = TrialOptions{}.most_events;
  result = run_guarded(loaded, options);
}

Run LoggedRun::explained(const std::string& check) const {
  JudgedRun wanted;
  std::ranges::copy_if(result.findings, std::back_inserter(wanted.findings),
                       [&](const Finding& f) { return f.check == check; });
  const std::optional<Focus> focus = first_violation(wanted, log);
  return {loaded.scenario, result, log, focus ? focus : focus_of(loaded.scenario, result, log)};
}

std::vector<std::string> LoggedRun::notes_on(const Finding& finding) const {
  std::vector<std::string> lines;
  const violation::Notes notes = explain::notes_on(finding, loaded, result, log, time_text);
  if (!notes.summary.empty()) lines.push_back("note: " + notes.summary);
  for (const violation::Note& note : notes.in_order())
    lines.push_back(fmt::format("note: {}: {}", time_text(log.events[note.event].at), note.text));
  // Programs probe for many features when they start. One that they did without until the first fault is no suspect.
  const auto fault = std::ranges::find(log.events, Kind::Fault, &RunLog::Event::kind);
  Finding later = finding;
  if (fault != log.events.end())
    std::erase_if(later.preceded_by, [&](const MissingFeature& missing) {
      return log.events[log.event_of(missing.record)].at < fault->at;
    });
  if (!later.preceded_by.empty()) lines.push_back("note: " + readable(note_on_missing_features(later)));
  return lines;
}

const Finding& finding_of_focus(const Run& run) {
  return *std::ranges::find_if(run.result.findings, [&](const Finding& f) {
    return f.verdict == Verdict::Violated && f.check == run.focus->check &&
           run.log.event_of(f.record) == run.focus->event;
  });
}

}  // namespace faultline::explain
