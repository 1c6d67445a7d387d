#include "nodes/machines/computer_of_group.hpp"

#include <algorithm>
#include <utility>

#include "nodes/machines/machine_setup.hpp"
#include "sim/process/context.hpp"
#include "sim/scenario/machine_waits.hpp"

namespace faultline {

ComputerOfGroup::ComputerOfGroup(EquipmentOfRun& run, const nodes::MachineSetup& setup)
    : Computer(run, setup),
      group_(group_of_process(run.scenario(), process_at_address(setup.address))),
      process_(process_at_address(setup.address)) {
  is_witness = group_.is_client;
}

ComputerOfGroup* ComputerOfGroup::find(const EquipmentOfRun& all, ProcessId p) {
  return dynamic_cast<ComputerOfGroup*>(all.find(p));
}

void ComputerOfGroup::set_timer(Context& ctx, Duration after, const MachineWake& timer) const {
  ctx.set_timer(after, timer);
}

void ComputerOfGroup::give_up(Context& ctx, const std::string& why) {
  const std::string gap = name() + " " + why;
  add_gap(gap);
  is_witness = true;
  ctx.note("[" + gap + "]");
  end_span(true);
  has_lost_programs = true;
  at(ctx).kill_programs();
  wake_at(ctx, monotonic_time_of(ctx));
}

void ComputerOfGroup::note_serving() {
  if (spans_.empty() || spans_.back().to) spans_.push_back({.from = run().now()});
}

void ComputerOfGroup::end_span(bool was_stopped) {
  if (spans_.empty() || spans_.back().to) return;
  spans_.back().to = run().now();
  spans_.back().was_stopped = was_stopped;
}

std::string ComputerOfGroup::lose_power(Time monotonic) {
  leads_since.reset();
  end_span(true);
  return Computer::lose_power(monotonic);
}

bool ComputerOfGroup::kill(Context& ctx) {
  leads_since.reset();
  end_span(true);
  has_lost_programs = true;
  Computer::kill(ctx);
  wake_at(ctx, monotonic_time_of(ctx));
  return true;
}

bool ComputerOfGroup::wipe_disk() {
  is_set_up = false;
  const bool had_content = Computer::wipe_disk();
  if (had_content) note_failed_disk("wiped");
  return had_content;
}

void ComputerOfGroup::note_excuses() {
  Computer::note_excuses();
  for (const std::string& fault : machine().disk_failures()) note_failed_disk(fault);
}

/// Only here is a disk an excuse. Algorithms and programs for Maelstrom are judged by their system model.
void ComputerOfGroup::note_failed_disk(const std::string& fault) {
  if (std::ranges::count(group_.tolerated, fault) > 0) return;
  if (!std::exchange(has_failed_disk_, true))
    run().add_excuse(RunExcuse::Cause::Disk, "a disk failed or lost data, on " + name());
}

bool ComputerOfGroup::uses(const ComputerOfGroup& other) const {
  return destinations.contains(other.process_) || group_awaits(group_, other.group_);
}

/// True if packets and start dependencies connect the machine with a witness. Direction and time do not matter, because
/// an unsupported syscall may be the reason why a packet was never sent.
bool ComputerOfGroup::can_affect_verdict() const {
  std::set<ProcessId> connected{process_};
  for (std::vector<const ComputerOfGroup*> open{this}; !open.empty();) {
    const ComputerOfGroup* const machine = open.back();
    open.pop_back();
    if (machine->is_witness) return true;
    for (const auto& [p, _] : run().all()) {
      const ComputerOfGroup* const other = find(run(), p);
      const bool is_peer = other && (machine->uses(*other) || other->uses(*machine));
      if (is_peer && connected.insert(p).second) open.push_back(other);
    }
  }
  return false;
}

void ComputerOfGroup::add_facts(RunFacts& facts) const {
  Computer::add_facts(facts);
  facts.last_disturbance = std::max(facts.last_disturbance, last_upgrade_);
  facts.server_spans.insert(facts.server_spans.end(), spans_.begin(), spans_.end());
}

}  // namespace faultline
