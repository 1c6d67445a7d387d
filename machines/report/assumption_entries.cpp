#include "machines/report/assumption_entries.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "explain/timeline/text.hpp"
#include "machines/computer/boot_variations.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline::explain {
namespace {

/// Such as "312 on db0 and 4711 on db1". Built-in clients run no program, so they are left out.
template <class Value> std::string value_on_each_machine(const Scenario& scenario, Value value) {
  constexpr std::size_t most_listed = 6;  // as in list_processes()
  std::vector<std::string> values;
  for (const PlacedMachine& machine : placed_machines(scenario))
    if (!machine.group->commands.empty())
      values.push_back(fmt::format("{} on {}", value(machine.process), machine.name));
  if (values.size() > most_listed) {
    values.resize(most_listed);
    values.back() = "so on";
  }
  return enumerate(values);
}

std::string describe_boot_variation(BootVariation variation, const Run& run) {
  const std::uint64_t seed = run.result.seed;
  const auto pid = [seed](ProcessId p) { return random_first_pid(seed, p); };
  const auto skew = [seed](ProcessId p) { return time_text(random_clock_skew(seed, p)); };
  switch (variation) {
    case BootVariation::DirectoryOrder:
      return "directories are listed in a random order";
    case BootVariation::Pid:
      return "the first PID is " + value_on_each_machine(run.scenario, pid);
    case BootVariation::Clock:
      return fmt::format("wall clocks start {} later than by default", time_text(random_boot_delay(seed)));
    case BootVariation::ClockSkew:
      break;
  }
  return "the wall clock is ahead by " + value_on_each_machine(run.scenario, skew);
}

}  // namespace

void add_boot_variations(const Run& run, Timeline& timeline) {
  for (const BootVariation variation : run.scenario.randomize)
    timeline.push_back({.topic = Topic::Assumption, .text = describe_boot_variation(variation, run)});
  for (const MachineGroup& group : run.scenario.machines)
    for (const std::string& name : group.used_alternatives)
      timeline.push_back({.topic = Topic::Assumption,
                          .text = fmt::format(R"({} uses the alternative "{}")", group.name, printable(name))});
}

std::multimap<std::size_t, const DiskLoss*> losses_before(const Focus& focus, const Run& run,
                                                          const Timeline& timeline) {
  const std::size_t last = last_relevant_event(focus, timeline);
  std::multimap<std::size_t, const DiskLoss*> losses;
  for (const DiskLoss& loss : run.result.facts.disk_losses)
    if (const std::size_t note = run.log.event_of(loss.record + 1); note <= last) losses.emplace(note, &loss);
  return losses;
}

void add_ext4_comparison(const Run& run, Timeline& timeline) {
  const std::optional<Focus> focus = run.focus ? run.focus : first_violation(run.result, run.log);
  if (!focus) return;
  std::optional<Entry> comparison;
  for (const auto& [note, loss] : losses_before(*focus, run, timeline)) {
    if (comparison && !loss->ext4_objection.empty()) timeline.push_back(*comparison);  // that loss may suffice
    comparison = run.entry(Topic::Assumption, note, "this can also happen on default ext4");
    if (loss->ext4_objection.empty()) continue;
    comparison->text = fmt::format(
        "default ext4 prevents this exact disk state, because it {}; to see whether the failure is possible there, "
        "fuzz with --set disk_model=ext4",
        printable(loss->ext4_objection));
    break;
  }
  if (comparison) timeline.push_back(*comparison);
}

}  // namespace faultline::explain
