#include "machines/search/mpi_job.hpp"

#include "faults/plan/plan.hpp"
#include "faults/plan/rounding.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace patterns {
namespace {
using namespace std::chrono_literals;

const CustomModel standard_mpi{.late = true};

class JobPlan : public Plan {
 public:
  JobPlan(Scenario& s, const std::optional<CustomModel>& custom, MachineActivity activity)
      : Plan(s, Key(s.seed, stream("faults of jobs"))),
        activity_(std::move(activity)) {
    model = custom.value_or(standard_mpi);
    model.only = kinds_of_job_faults(s, custom);
    nodes = mpi_ranks_of(s);
  }

  void add_faults() {
    constexpr Odds second_pattern{1, 3};
    vary_boot();
    const std::vector<Weighted<void (JobPlan::*)()>> delays{
        {5, &JobPlan::hold_messages, has(HoldFault::about.name) && !activity_.messages.empty()},
        {2, &JobPlan::add_jitter, has(LinkFault::about.name)},
        {2, &JobPlan::pause_ranks}};
    const bool has_failure = add_failure();
    for (int count = (has_failure ? 0 : 1) + (chance(second_pattern) ? 1 : 0); count > 0; --count)
      (this->*weighted(delays))();
    finish();
    sort_by_time(added());
  }

 private:
  bool has(std::string_view kind) const { return std::ranges::contains(model.only, kind); }
  /// The longest fault. The job should still finish after two in a row.
  Duration room() const { return std::max<Duration>(scenario.until - activity_.job_end, 3ms) / 3; }
  Duration log_uniform(Duration low, Duration high) {
    const auto scales = static_cast<std::uint64_t>(std::bit_width<std::uint64_t>(std::max(high, low) / low));
    const Duration scale = shortened(high, scales);
    return std::max<Duration>(with_two_digits(between(scale / 2, scale)), 1us);
  }
  /// Half of them outlast the job, which is the surest way to reverse an order.
  Duration any_delay() {
    const Duration whole = std::min<Duration>(2 * activity_.job_end.time_since_epoch() + 1ms, room());
    constexpr Duration longest_timeout = 4s;  // that programs commonly use; polling makes longer delays expensive
    return half() ? with_two_digits(between(whole / 10 * 6, whole))
                  : log_uniform(200us, half() ? whole : std::min(room(), longest_timeout));
  }
  const RankMessage& any_message() {
    const RankMessage* message = &one_of(activity_.messages);
    for (int retries = 2; retries > 0 && !message->may_race; --retries) message = &one_of(activity_.messages);
    return *message;
  }
  /// Mostly just before or after a message.
  Time any_time() {
    constexpr Odds at_message{3, 4};
    const bool has_message = !activity_.messages.empty() && chance(at_message);
    const Time at = has_message ? one_of(activity_.messages).at : Time{between({}, activity_.job_end - Time{})};
    return std::chrono::floor<std::chrono::microseconds>(at) + (half() ? 0us : 1us);
  }

  void vary_boot() {
    constexpr Odds varies{3, 4};
    if (!scenario.randomize.empty()) return;
    for (const BootVariation variation : {BootVariation::Pid, BootVariation::Clock, BootVariation::ClockSkew})
      if (chance(varies) && (variation != BootVariation::ClockSkew || model.late)) scenario.randomize.insert(variation);
  }

  void hold_messages() {
    for (unsigned count = power_of_two(1, 4); count > 0; --count) {
      const RankMessage& message = any_message();
      const Duration lasts = with_two_digits(message.at.time_since_epoch() / 10 * 11 + any_delay());
      // The job may have become slower, so the fault waits for the message from the start.
      add({{}, lasts, HoldFault{Nodes{message.from}, Nodes{message.to}, {}, message.nth, 1}});
    }
  }

  void add_jitter() {
    const auto messages = static_cast<std::int64_t>(
        activity_.messages.empty() ? 1 : std::ranges::max(activity_.messages, {}, &RankMessage::nth).nth * size());
    LinkModel link;
    link.latency = uniform(1us, log_uniform(200us, std::clamp<Duration>(room() / 4 / messages, 200us, 100ms)));
    link.fifo = true;
    add({{}, {}, LinkFault{half() ? everyone() : Target{thinned(nodes, 1)}, everyone(), link, false}});
  }

  void pause_ranks() {
    for (const ProcessId rank : thinned(nodes, between(1, (size() + 1) / 2))) {
      const Time at = half() ? Time{} : any_time();
      add({at, any_delay(), PauseFault{Nodes{rank}}});
    }
  }

  /// Adds a crash, loss or partition, if the model allows any.
  bool add_failure() {
    std::vector<void (JobPlan::*)()> possible;
    if (has(CrashFault::about.name)) possible.push_back(&JobPlan::crash_ranks);
    if (has(DropFault::about.name)) possible.push_back(&JobPlan::lose_messages);
    if (has(PartitionFault::about.name)) possible.push_back(&JobPlan::split_ranks);
    if (!possible.empty()) (this->*one_of(possible))();
    return !possible.empty();
  }

  void crash_ranks() {
    const std::uint64_t count = between(1, std::min(model.crashes, size() - 1));
    for (const ProcessId rank : thinned(without(nodes, model.spared), count))
      add({any_time(), {}, CrashFault{Nodes{rank}}});
  }

  void lose_messages() {
    std::vector<RankMessage> sends = activity_.messages;
    std::erase_if(sends, [](const RankMessage& message) { return message.nth_send == 0; });
    for (const RankMessage& message : thinned(sends, power_of_two(1, 4)))
      add({{}, {}, DropFault{Nodes{message.from}, Nodes{message.to}, "Mpi::Message", message.nth_send, 1}});
  }

  void split_ranks() {
    const Time at = any_time();
    const Nodes side = thinned(nodes, between(1, size() / 2));
    add({at, any_delay(), PartitionFault{{side}}});
  }

  const MachineActivity activity_;
};

}  // namespace
}  // namespace patterns

std::vector<std::string> kinds_of_job_faults(const Scenario& scenario, const std::optional<CustomModel>& custom) {
  const CustomModel model = custom.value_or(patterns::standard_mpi);
  const bool has_links = mpi_ranks_of(scenario).size() > 1;
  std::vector<std::string> kinds;
  for (const auto& [is_possible, kind] : {std::pair{has_links && model.crashes > 0, CrashFault::about.name},
                                          {has_links && model.lost, DropFault::about.name},
                                          {has_links && model.late, HoldFault::about.name},
                                          {has_links && model.late, LinkFault::about.name},
                                          {has_links && model.lost, PartitionFault::about.name},
                                          {model.late, PauseFault::about.name}})
    if (is_possible && (model.only.empty() || std::ranges::contains(model.only, kind))) kinds.emplace_back(kind);
  return kinds;
}

Scenario generate_job_run(const FuzzTarget& target, const Recipe& recipe) {
  const CustomModel unreliable{.crashes = 1, .late = true, .lost = true};
  Scenario scenario = *target.scenario;
  scenario.seed = recipe.seed;
  if (recipe.activity)
    patterns::JobPlan(scenario, target.outside ? unreliable : target.custom, *recipe.activity).add_faults();
  return scenario;
}

}  // namespace faultline
