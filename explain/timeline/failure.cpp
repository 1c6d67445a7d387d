#include "explain/timeline/failure.hpp"

#include <spdlog/fmt/fmt.h>

#include "explain/timeline/logged_run.hpp"
#include "explain/timeline/text.hpp"
#include "faults/workers/real_trial.hpp"
#include "faults/workers/rehearsal.hpp"
#include "run/trace/text.hpp"
#include "sim/core/codec.hpp"

namespace faultline::explain {
namespace {

/// Of several instances of a module, the one with the failure's own text is preferred.
const Finding* find_finding_of(const Failure& failure, const RunResult& result) {
  const Finding* found = nullptr;
  for (const Finding& f : result.findings)
    if (f.violation && f.check == failure.check && place_without_keys(f.module) == failure.module &&
        (!found || f.text == failure.text))
      found = &f;
  return found;
}

FailureText rerun_failure(const Scenario& scenario, const Failure& failure) {
  const LoggedRun run(scenario);
  const std::size_t event = run.log.event_of(failure.record > 0 ? std::optional(failure.record) : std::nullopt);
  FailureText text{text_lines({scenario, run.result, run.log, Focus{failure.check, event, failure.liveness}})};
  const Finding* const finding = find_finding_of(failure, run.result);
  if (!finding) return text;
  if (finding->verdict == Verdict::Violated && finding->text == failure.text) text.digest = run.result.digest;
  text.notes = run.notes_on(*finding);
  return text;
}

/// A rehearsal locates the crashing handler, which then throws instead.
FailureText rerun_crash(const Scenario& scenario, const Failure& failure) {
  if (failure.check == "MEMORY") return {};
  try {
    const Rehearsal rehearsal([&] { try_scenario(scenario); });
    return rehearsal.has_found_crash() ? rerun_failure(scenario, failure) : FailureText{};
  } catch (const UnexplainedCrash& crash) {
    return {.steps = {crash.what()}};
  }
}

}  // namespace

FailureText explain_failure(const Scenario& scenario, const Failure& failure, const std::function<bool()>& goes_on,
                            std::size_t most) {
  const auto rerun = ends_process(failure) ? rerun_crash : rerun_failure;
  const auto answer =
      answer_of_worker([&] { return codec::encode(rerun(scenario, failure)); }, [&] { return !goes_on || goes_on(); });
  const bool is_done = answer && answer->how == Answer::How::Done;
  auto [lines, notes, digest] = is_done ? codec::decode<FailureText>(answer->text).value() : FailureText{};
  lines.erase(lines.begin(), lines.end() - static_cast<std::ptrdiff_t>(std::min(most, lines.size())));
  lines.push_back(failure.is_inconclusive
                      ? fmt::format("so {} is inconclusive: {}", name_of(failure), readable(failure.text))
                      : conclusion(name_of(failure), failure.text));
  return {numbered(std::move(lines)), std::move(notes), digest};
}

std::vector<std::string> notes_of_schedule(const Scenario& scenario, const Finding& of_search) {
  return rerun_failure(scenario, {place_without_keys(of_search.module), of_search.check, "", of_search.text}).notes;
}

}  // namespace faultline::explain
