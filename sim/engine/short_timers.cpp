#include "sim/engine/short_timers.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "sim/core/units.hpp"
#include "sim/engine/engine.hpp"

namespace faultline {
namespace {

constexpr std::string_view too_many_timers_words =
    " so often that the run would have more than 500,000,000 of them, so it has no verdict";

/// A saved failure may end after a few events, and real time does not wait for timers.
bool has_limit_on_timers(const Engine& engine) {
  const Expect& expect = engine.scenario.expect;
  const auto is_violated = [](const auto& named) { return named.second == Verdict::Violated; };
  return !engine.options.environment && engine.scenario.schedule.empty() && expect.verdict != Verdict::Violated &&
         std::ranges::none_of(expect.properties, is_violated);
}

}  // namespace

bool tells_of_too_many_timers(std::string_view message) {
  return message.find(too_many_timers_words) != std::string_view::npos;
}

void ShortTimerWatch::note(const Engine& engine, std::string_view algorithm, Duration after) {
  // A process or a request may cause a few short timers, for example with a time that grows. Messages count as work,
  // because they wait in memory while hardly any time passes.
  constexpr std::uint64_t fewest_timers = 10'000, timers_of_one_cause = 100, least_work = 500'000;
  const RunCounts& counts = engine.facts.counts;
  const Time now = engine.scheduler.now();
  if (timers_++ == 0) {
    began_ = now;
    before_ = counts;
  }
  const std::uint64_t causes = engine.ids.size() + counts.requests - before_.requests;
  if (timers_ < fewest_timers + timers_of_one_cause * causes || timers_ + counts.sent - before_.sent < least_work)
    return;
  const std::uint64_t timers = std::exchange(timers_, 0);
  if (now == began_ || now >= engine.scenario.until || !has_limit_on_timers(engine)) return;
  const auto spans_left = static_cast<std::uint64_t>((engine.scenario.until - now) / (now - began_));
  if (spans_left <= most_short_timers / timers) return;
  throw TooManyTimers(std::string(algorithm) + " sets timers of " + format_duration(after) +
                      std::string(too_many_timers_words) + "; give them " + format_duration(shortest_free_period) +
                      " or more, or give an earlier \"until\"");
}

}  // namespace faultline
