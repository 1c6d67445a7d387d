#include "tools/load/rate_limits.hpp"

#include <algorithm>
#include <map>

#include "sim/core/json.hpp"
#include "sim/core/units.hpp"
#include "tools/command_line/console.hpp"
#include "tools/load/saved_failure.hpp"

namespace faultline::tools {
namespace {

using namespace std::chrono_literals;

constexpr std::uint64_t most_requests_a_second = 1 << 24;  // as many as events may wait at one time
constexpr std::uint64_t most_short_timers = 500'000'000;
constexpr Duration shortest_free_period = 1us;

/// How many requests of one client are due in the first second of the line. Estimates the mean of a distribution from
/// samples.
std::uint64_t requests_in_first_second(const Work& work, Time until) {
  if (work.at || work.think) return 1;
  constexpr std::int64_t samples = 64;
  Draws draws(Key(0, stream("example")));
  Duration sum{};
  for (std::int64_t i = 0; i < samples; ++i) sum += std::min<Duration>(work.every.sample(draws), 1s);
  if (sum == Duration{}) return work.count;
  const Duration span = std::clamp<Duration>(until - work.start, 0s, 1s);
  return std::min(work.count, static_cast<std::uint64_t>(span * samples / sum) + 1);
}

void check_requests(const Scenario& s, const std::vector<WorkPlan>& plans, std::vector<ScenarioError>& problems) {
  std::map<Time, std::uint64_t> due;  // by the start of the lines
  for (std::size_t line = 0; line < plans.size(); ++line) {
    const Work& work = s.workload[line];
    const std::uint64_t each = requests_in_first_second(work, s.until);
    if (each == 1) continue;
    std::uint64_t& all = due[work.start];
    all += each * plans[line].by.size();
    if (all <= most_requests_a_second) continue;
    problems.emplace_back("/workload/" + std::to_string(line),
                          "found an entry with which about " + grouped(all) +
                              " requests are due in one second, and the limit is " + grouped(most_requests_a_second) +
                              "; set a longer \"every\", a lower \"rate\" or a smaller \"count\"");
    return;
  }
}

void check_periods(const std::map<std::string, std::string>& parameters, std::uint64_t processes, Duration length,
                   const std::string& where, std::vector<ScenarioError>& problems) {
  for (const auto& [name, text] : parameters) {
    if (!std::ranges::contains(endless_periods, name)) continue;
    const auto value = json::parse(text);
    Duration period{};
    std::string allowed;
    if (!value || !json::get(*value, period, allowed) || period <= 0s || period >= shortest_free_period) continue;
    if (static_cast<std::uint64_t>(length / period) <= most_short_timers / processes) continue;
    problems.emplace_back(where + "/parameters/" + name, "found " + text + ", which generates more than " +
                                                             grouped(most_short_timers) + " timers; set " +
                                                             format_duration(shortest_free_period) +
                                                             " or more, or an earlier \"until\"");
  }
}

}  // namespace

std::vector<ScenarioError> find_excessive_rates(const Scenario& s, const std::vector<WorkPlan>& plans) {
  std::vector<ScenarioError> problems;
  if (expects_violation(s.expect) || !s.schedule.empty()) return problems;  // such a run may end after a few events
  check_requests(s, plans, problems);
  const Duration length = s.until.time_since_epoch();
  check_periods(s.protocol.parameters, std::max(s.processes.members(), 1u), length, "/protocol", problems);
  for (std::size_t i = 0; i < s.protocol.except.size(); ++i) {
    const ProtocolException& line = s.protocol.except[i];
    check_periods(line.parameters, std::max<std::size_t>(line.processes.size(), 1), length,
                  "/protocol/except/" + std::to_string(i), problems);
  }
  return problems;
}

}  // namespace faultline::tools
