#include "run/load/rate_limits.hpp"

#include <algorithm>
#include <map>

#include "check/judge/expected.hpp"
#include "run/console/console.hpp"
#include "sim/core/json.hpp"
#include "sim/core/units.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/link_rules.hpp"

namespace faultline {
namespace {

using namespace std::chrono_literals;

constexpr std::uint64_t most_requests_a_second = 1 << 24;  // as many as events may wait at one time
constexpr std::uint64_t most_repeats_a_second = 1'000;     // a program takes about a millisecond of CPU time to start
constexpr std::uint64_t most_short_timers = 500'000'000;
constexpr Duration shortest_free_period = 1us;

/// Estimated from samples. Times above a second count as one second, so that a rare long one hides no tiny ones.
Duration mean_within_second(const Distribution& times) {
  constexpr std::int64_t samples = 64;
  Draws draws(Key(0, stream("example")));
  Duration sum{};
  for (std::int64_t i = 0; i < samples; ++i) sum += std::min<Duration>(times.sample(draws), 1s);
  return sum / samples;
}

/// How often something comes again in the first second of `span`.
std::uint64_t repeats_in_first_second(Duration period, Duration span) {
  return static_cast<std::uint64_t>(std::clamp<Duration>(span, 0s, 1s) / std::max(period, Duration{1}));
}

/// How many requests of one client are due in the first second of the line. A response takes at least one message.
std::uint64_t requests_in_first_second(const Work& work, const Scenario& s) {
  if (work.at) return 1;
  const Duration latency = s.network.base.latency ? mean_within_second(*s.network.base.latency) : default_link_latency;
  const Duration period = work.think ? mean_within_second(*work.think) + latency : mean_within_second(work.every);
  if (period == Duration{}) return work.count;
  return std::min(work.count, repeats_in_first_second(period, s.until - work.start) + 1);
}

void check_requests(const Scenario& s, const std::vector<WorkPlan>& plans, std::vector<ScenarioError>& problems) {
  std::map<Time, std::uint64_t> due;  // by the start of the lines
  for (std::size_t line = 0; line < plans.size(); ++line) {
    const Work& work = s.workload[line];
    const std::uint64_t each = requests_in_first_second(work, s);
    if (each == 1) continue;
    std::uint64_t& all = due[work.start];
    all += each * plans[line].by.size();
    if (all <= most_requests_a_second) continue;
    problems.emplace_back("/workload/" + std::to_string(line),
                          "found an entry with which about " + grouped(all) +
                              " requests are due in one second, and the limit is " + grouped(most_requests_a_second) +
                              "; set a longer \"every\" or \"think\", a lower \"rate\" or a smaller \"count\"");
    return;
  }
}

/// Checks what one process repeats without a count: crashes of churn, health checks, and requests that time out.
void check_repeats(const Scenario& s, std::vector<ScenarioError>& problems) {
  const auto check = [&](const std::string& pointer, const std::string& what, Duration period, Duration span) {
    const std::uint64_t repeats = repeats_in_first_second(period, span);
    if (repeats <= most_repeats_a_second || !problems.empty()) return;
    problems.emplace_back(pointer, "found times with which one process has about " + grouped(repeats) + " " + what +
                                       " in one second, and the limit is " + grouped(most_repeats_a_second) +
                                       "; set longer times");
  };
  for (std::size_t line = 0; const Fault& fault : s.faults) {
    if (const auto* churn = std::get_if<ChurnFault>(&fault.what))
      check("/faults/" + std::to_string(line), "crashes",
            mean_within_second(churn->uptime) + mean_within_second(churn->downtime),
            std::min(fault.lasts.value_or(Duration::max()), s.until - fault.at));
    ++line;
  }
  const Duration length = s.until.time_since_epoch();
  for (const MachineGroup& group : s.machines) {
    const std::string pointer = "/machines/" + group.name;
    if (group.health) check(pointer + "/health", "health checks", group.health->every, length);
    if (group.workload && is_endless(*group.workload))
      check(pointer + "/workload", "timeouts", group.workload->think + group.workload->timeout, length);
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
  check_repeats(s, problems);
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

}  // namespace faultline
