#include "faults/plan/spared.hpp"

#include <algorithm>

#include "faults/plan/mend_triggers.hpp"
#include "faults/services.hpp"
#include "sim/core/random.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

/// The target that limits the victims of a crash: its own, or the processes whose events count.
template <class AnyFault> auto& limit_of_victims(AnyFault& fault) {
  auto& target = std::get<CrashFault>(fault.what).target;
  if (!fault.when || is_event_of_fault(fault.when->event)) return target;
  if (event_role_of(target) == EventRole::Process) return fault.when->process;
  return event_role_of(target) == EventRole::Peer ? fault.when->peer : target;
}

bool means_every_process(const Target& target) {
  const auto* list = std::get_if<std::vector<ProcessId>>(&target);
  return list != nullptr && list->empty();
}

bool may_crash_spared(const Fault& fault, const Scenario& s, const std::vector<ProcessId>& spared) {
  if (!std::holds_alternative<CrashFault>(fault.what)) return false;
  const auto named = named_processes(s, limit_of_victims(fault));
  return !named || std::ranges::find_first_of(*named, spared) != named->end();
}

}  // namespace

bool is_spared_by_model(ProcessId p, const GenerateOptions& options) {
  return options.custom && std::ranges::contains(options.custom->spared, p);
}

std::vector<ProcessId> processes_that_may_crash(const Scenario& s, const std::vector<ProcessId>& spared) {
  const std::vector<PlacedMachine> machines = placed_machines(s);
  std::optional<std::uint32_t> services;  // counting them builds every stack
  const auto is_server = [&](std::uint32_t p) {
    if (p < machines.size()) return !machines[p].group->is_client;
    if (!services) services = count_services(deploy(s), s.processes.count);
    return p + *services < s.processes.count;
  };
  std::vector<ProcessId> all;
  for (std::uint32_t p = 0; p < s.processes.count; ++p)
    if (is_server(p) && !std::ranges::contains(spared, ProcessId{p})) all.push_back(ProcessId{p});
  return all;
}

Scenario without_crashes_of(const std::vector<ProcessId>& spared, Scenario s, const std::vector<Fault>& given) {
  if (spared.empty()) return s;
  const std::vector<ProcessId> others = processes_that_may_crash(s, spared);
  std::vector<Fault> plan;
  for (Fault fault : s.faults) {
    if (may_crash_spared(fault, s, spared) && !std::ranges::contains(given, fault)) {
      if (others.empty()) continue;
      Target& limit = limit_of_victims(fault);
      if (auto named = means_every_process(limit) ? std::optional(others) : named_processes(s, limit)) {
        std::erase_if(*named, [&](ProcessId p) { return std::ranges::contains(spared, p); });
        if (named->empty()) continue;
        limit = *named;
      } else {
        const auto time = static_cast<std::uint64_t>(fault.at.time_since_epoch().count());
        limit = std::vector{others[Draws(Key(s.seed, stream("spared")).of(time)).below(others.size())]};
      }
    }
    plan.push_back(std::move(fault));
  }
  s.faults = std::move(plan);
  mend_triggers(s.faults);
  return s;
}

bool still_spares(const std::vector<ProcessId>& spared, const Scenario& before, const Scenario& smaller) {
  if (spared.empty()) return true;
  const auto is_gone = [&](ProcessId p) {
    return index(p) < before.processes.count && index(p) >= smaller.processes.count;
  };
  const auto count_crashes = [&](const Scenario& s) {
    return std::ranges::count_if(s.faults, [&](const Fault& fault) { return may_crash_spared(fault, s, spared); });
  };
  return std::ranges::none_of(spared, is_gone) && count_crashes(smaller) <= count_crashes(before);
}

}  // namespace faultline
