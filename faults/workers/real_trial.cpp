#include "faults/workers/real_trial.hpp"

#include "faults/process/process_end.hpp"
#include "faults/target.hpp"
#include "faults/workers/ended_worker.hpp"
#include "sim/core/codec.hpp"
#include "sim/core/lack_of_memory.hpp"
#include "sim/engine/equipment.hpp"

namespace faultline {

RealTrial try_with_course(const Scenario& scenario, TrialOptions options) {
  RealCourseWatch watch(scenario);
  options.plan = true;
  options.sink = &watch;
  std::uint64_t work = 0;
  if (describe_trial(scenario, options).uses_host_processes)
    options.after_event = [&work, next = options.after_event](const Simulator& run) {
      work = run.equipment().work();
      if (next) next(run);
    };
  const Trial trial = try_scenario(scenario, options);
  RealTrial real{trial.failures, {}, trial.open, trial.digest, trial.counts.events, trial.had_effect, trial.host_files};
  for (const Failure& failure : trial.failures) {
    const bool has_time = !failure.liveness && failure.record > 0 && failure.record < watch.times.size();
    real.times.push_back(has_time ? watch.times[failure.record] : scenario.until);
  }
  watch.finish(trial.last_disturbance);
  real.course = std::move(watch.course);
  real.course.final_phase = trial.final_phase;
  real.suspected = trial.suspected;
  real.is_beyond_ext4 = trial.is_beyond_ext4;
  real.work = work;
  return real;
}

WorkLimits limits_for_real_programs() { return {.time = std::chrono::minutes(2), .adapts_time = true}; }

OpenResult open_result_of(const Answer& answer) {
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(limits_for_real_programs().time).count();
  if (answer.how != Answer::How::Hung)
    return {OpenResult::Why::NotJudged, "the simulator failed: " + answer.text, answer.code};
  return {OpenResult::Why::NotJudged,
          "the simulator needed more than " + std::to_string(seconds) + " s of CPU time; shorten \"until\"", "time"};
}

std::optional<Answer> ask_worker(Workers& worker, const std::string& task, const std::function<bool()>& goes_on) {
  worker.give(0, task);
  while (goes_on())
    if (auto answers = worker.wait(std::chrono::milliseconds(100)); !answers.empty()) return std::move(answers.front());
  return {};
}

std::optional<Answer> answer_of_worker(const std::function<std::string()>& work, const std::function<bool()>& goes_on) {
  Workers one(1, [&](std::string_view) { return work(); }, limits_for_real_programs());
  return ask_worker(one, {}, goes_on);
}

TrialOptions options_for_real_programs(const Scenario& scenario, const TrialOptions& given) {
  TrialOptions options = trial_options_for(describe_target(scenario, true));
  options.properties = given.properties;
  options.liveness = given.liveness;
  options.counts_inconclusive = given.counts_inconclusive;
  return options;
}

std::optional<RealTrial> real_trial_in(const std::optional<Answer>& answer) {
  if (!answer) return {};
  if (answer->how != Answer::How::Done) return RealTrial{.open = open_result_of(*answer)};
  auto trial = codec::decode<RealTrial>(answer->text);
  if (!trial) throw std::logic_error("a worker sent an invalid result");
  return trial;
}

std::optional<RealTrial> try_real_programs(const Scenario& scenario, const TrialOptions& options,
                                           const std::function<bool()>& goes_on) {
  const TrialOptions wanted = options_for_real_programs(scenario, options);
  return real_trial_in(answer_of_worker([&] { return codec::encode(try_with_course(scenario, wanted)); }, goes_on));
}

std::optional<Trial> try_in_worker(const Scenario& scenario, const TrialOptions& options,
                                   const std::function<bool()>& goes_on) {
  const SharedWithForks<std::uint64_t> events;
  TrialOptions counting = options;
  counting.after_event = [&](const Simulator& run) {
    *events = run.counts().events;
    if (options.after_event) options.after_event(run);
  };
  Workers one(1, [&](std::string_view) { return codec::encode(try_scenario(scenario, counting).failures); });
  const auto answer = ask_worker(one, {}, goes_on);
  if (!answer) return {};
  if (is_refused_by_system(*answer)) throw LackOfMemory(answer->text);
  Trial trial;
  trial.counts.events = *events;
  if (answer->how != Answer::How::Done) trial.failures = {failure_of(*answer)};
  else trial.failures = codec::decode<std::vector<Failure>>(answer->text).value();
  return trial;
}

}  // namespace faultline
