#include "sim/engine/equipment.hpp"

#include <algorithm>

#include "sim/engine/scheduler.hpp"

namespace faultline {

Time EquipmentOfRun::now() const { return scheduler_.now(); }

std::uint64_t EquipmentOfRun::current_record() const { return std::max<std::uint64_t>(scheduler_.records(), 1) - 1; }

std::string_view EquipmentOfRun::starred_copy(std::string_view bytes) {
  starred_ = secrets_.starred(bytes);
  return starred_;
}

void EquipmentOfRun::add_excuse(RunExcuse::Cause cause, std::string text) {
  excuses_.push_back({cause, now(), current_record(), std::move(text)});
}

void EquipmentOfRun::add_facts(RunFacts& facts) const {
  if (!scenario_.machines.empty()) facts.phases = phases();
  facts.early_finish = early_finish_;
  facts.excuses.insert(facts.excuses.end(), excuses_.begin(), excuses_.end());
  for (const auto& [_, equipment] : all_) equipment->add_facts(facts);
  std::ranges::stable_sort(facts.excuses, {}, &RunExcuse::record);
  std::ranges::stable_sort(facts.disk_losses, {}, &DiskLoss::record);
  std::ranges::stable_sort(facts.missing_features, {}, &MissingFeature::record);
  for (std::vector<std::string>* names : {&facts.host_files, &facts.absent_calls}) {
    std::ranges::sort(*names);
    names->erase(std::unique(names->begin(), names->end()), names->end());
  }
}

ForkResult EquipmentOfRun::fork() const {
  if (all_.empty()) return {.kind = ForkResult::Kind::NotNow, .reason = "no program has started"};
  return all_.begin()->second->fork_run();
}

std::uint64_t EquipmentOfRun::memory_bytes() const {
  return all_.empty() ? 0 : all_.begin()->second->memory_bytes_of_run();
}

std::uint64_t EquipmentOfRun::work() const {
  std::uint64_t sum = 0;
  for (const auto& [_, equipment] : all()) sum += equipment->work();
  return sum;
}

std::string EquipmentOfRun::why_inexact() const {
  for (const auto& [_, equipment] : all_)
    if (std::string reason = equipment->why_inexact(); !reason.empty()) return reason;
  return {};
}

bool EquipmentOfRun::knows_role(const std::string& role) const {
  return std::ranges::any_of(scenario_.machines, [&](const MachineGroup& group) { return group.roles.contains(role); });
}

std::optional<ProcessId> EquipmentOfRun::holder_of(const std::string& role) const {
  const auto since = [&](const auto& entry) { return entry.second->has_role_since(role); };
  const auto last = std::ranges::max_element(all_, {}, since);
  return last != all_.end() && since(*last) ? std::optional(last->first) : std::nullopt;
}

}  // namespace faultline
