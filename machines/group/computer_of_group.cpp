#include "machines/group/computer_of_group.hpp"

#include <algorithm>
#include <utility>

#include "machines/computer/machine_setup.hpp"
#include "machines/mpi/rank_setup.hpp"
#include "machines/rpc/call_tap.hpp"
#include "sim/engine/divergence.hpp"
#include "sim/fault/syscall_site.hpp"
#include "sim/process/context.hpp"
#include "sim/scenario/link_rules.hpp"
#include "sim/scenario/machines/host_names.hpp"
#include "sim/scenario/machines/machine_waits.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

/// The scenario's names, of which faults have replaced those in `changed`.
std::map<std::string, std::vector<std::uint32_t>> dns_addresses(const Scenario& scenario, HostNames changed) {
  changed.merge(dns_host_names(scenario));
  std::map<std::string, std::vector<std::uint32_t>> addresses;
  for (const auto& [name, machines] : changed)
    std::ranges::transform(machines, std::back_inserter(addresses[name]), address_of_process);
  return addresses;
}

kernel::MachineSetup with_dns_names(kernel::MachineSetup setup, const Scenario& scenario) {
  setup.dns_names = dns_addresses(scenario, {});
  setup.may_move = has_move(scenario);
  return setup;
}

}  // namespace

ComputerOfGroup::ComputerOfGroup(EquipmentOfRun& run, const kernel::MachineSetup& setup)
    : Computer(run, with_dns_names(setup, run.scenario())),
      group_(group_of_process(run.scenario(), process_at_address(setup.address))),
      process_(process_at_address(setup.address)),
      calls_(std::make_shared<rpc::CallTap>(machine(), run, process_)) {
  is_witness = group_.is_client || must_not_deadlock();
  report_file_changes(process_);
  machine().watch_syscalls([this](SyscallEvent& syscall) { return see_syscall(syscall); });
  if (!group_.leader.empty()) roles_taken_.try_emplace("leader");
  for (const auto& [role, _] : group_.roles) roles_taken_.try_emplace(role);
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
  if (spans_.empty() || spans_.back().to) spans_.push_back({.from = run().now(), .process = process_});
}

void ComputerOfGroup::end_span(bool was_stopped) {
  if (spans_.empty() || spans_.back().to) return;
  spans_.back().to = run().now();
  spans_.back().was_stopped = was_stopped;
}

void ComputerOfGroup::take_role(const std::string& role) {
  roles_taken_[role].push_back(run().now());
  if (role == "leader") leads_since = run().now();
  else roles_since[role] = run().now();
}

void ComputerOfGroup::lose_roles() {
  leads_since.reset();
  roles_since.clear();
}

std::optional<Time> ComputerOfGroup::has_role_since(const std::string& role) const {
  const auto found = roles_since.find(role);
  return found == roles_since.end() ? std::nullopt : std::optional(found->second);
}

std::string ComputerOfGroup::lose_power(Time monotonic) {
  lose_roles();
  end_span(true);
  termination.reset();
  due_actions.clear();
  effective_actions.merge(std::exchange(running_actions, {}));
  is_terminating = false;
  std::string lost = Computer::lose_power(monotonic);
  calls_->lose_power();
  if (!lost.empty()) disk_losses_.push_back({run().current_record(), machine().ext4_objection()});
  return lost;
}

bool ComputerOfGroup::kill(Context& ctx) {
  lose_roles();
  end_span(true);
  has_lost_programs = true;
  termination.reset();
  due_actions.clear();
  effective_actions.merge(std::exchange(running_actions, {}));
  is_terminating = false;
  at(ctx);
  calls_->kill();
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

void ComputerOfGroup::set_condition(const ProcessCondition& condition) {
  Computer::set_condition(condition);
  machine().amend([&](kernel::MachineSetup& setup) { setup.refuses_connections = condition.refuses_connections; });
  changed_names_ = condition.host_names;
  update_addresses();
}

void ComputerOfGroup::update_addresses() {
  machine().amend([&](kernel::MachineSetup& setup) {
    setup.moved_hosts = moved_hosts_;
    setup.address = setup.present_address(address_of_process(process_));
    setup.dns_names = dns_addresses(run().scenario(), changed_names_);
    for (auto& [_, addresses] : setup.dns_names)
      for (std::uint32_t& address : addresses) address = setup.present_address(address);
  });
}

void ComputerOfGroup::move() {
  machine().end_connections([](std::uint32_t) { return true; }, false);
  const std::uint32_t first = address_of_process(process_);
  const std::uint32_t next = first + (1 + moves_++ % most_distinct_moves) * address_step_of_move;
  for (const auto& [p, _] : run().all()) {
    find(run(), p)->moved_hosts_[first] = next;
    find(run(), p)->update_addresses();
  }
}

bool ComputerOfGroup::begin_call_fault(const CallFault& fault, std::size_t line) {
  if (!calls_->begin_fault(fault, line)) return false;
  if (fault.effect == CallFault::Effect::Delay || !was_called) return true;  // a worker may retry much later
  for (const auto& [p, _] : run().all())
    if (ComputerOfGroup& other = *find(run(), p); other.group_.suite && other.calls_->has_open_call())
      ++other.faults_within_calls;
  return true;
}

void ComputerOfGroup::note_file_change(const std::string& path) {
  if (group_.suite && path.ends_with(".xml")) xml_files.insert(path);
}

std::uint64_t ComputerOfGroup::disturb(Context& ctx, const Fault& fault, std::size_t line, bool begins) {
  kernel::Machine& own = at(ctx);
  wake_at(ctx, monotonic_time_of(ctx));
  if (!begins) {
    calls_->end_fault(line);
    return 0;
  }
  if (const auto* call = std::get_if<CallFault>(&fault.what)) return begin_call_fault(*call, line) ? 1 : 0;
  if (const auto* syscall = std::get_if<SyscallFault>(&fault.what))
    return own.disturb_syscall(*syscall, fault.lasts.value_or(Duration{})) ? 1 : 0;
  if (const auto* action = std::get_if<ActionFault>(&fault.what)) {
    if (has_lost_programs || !is_set_up || !group_.actions.contains(action->action)) return 0;
    due_actions.push_back(action->action);
    return 1;
  }
  if (const auto* reset = std::get_if<ResetFault>(&fault.what)) {
    const auto is_peer = [&](std::uint32_t at) { return covers(resolved(reset->peer), process_at_address(at)); };
    return own.end_connections(is_peer, reset->is_orderly);
  }
  if (std::holds_alternative<OutageFault>(fault.what)) {
    own.end_connections([](std::uint32_t) { return true; }, true);
    return 1;
  }
  if (std::holds_alternative<MoveFault>(fault.what)) {
    move();
    return 1;
  }
  const bool has_commands =
      finish.stage == FinishProgress::Stage::Running || finish.stage == FinishProgress::Stage::Unready;
  if (group_.workload || has_lost_programs || !has_commands) return 0;
  termination = std::get<TerminateFault>(fault.what).grace;
  return 1;
}

bool ComputerOfGroup::see_syscall(SyscallEvent& syscall) {
  if (!run().secrets().empty()) syscall.text = run().secrets().masked(syscall.text);
  syscall.at = run().now();
  syscall.process = process_;
  syscall.is_at_leader = leads_since.has_value();
  const Time millisecond = std::chrono::floor<std::chrono::milliseconds>(syscall.at);
  if (std::exchange(millisecond_of_syscalls_, millisecond) != millisecond) recent_syscalls_.clear();
  if (syscall.disk_error.empty()) recent_syscalls_.push_back(syscall.text);
  syscall.recent = recent_syscalls_;
  if (!run().on_syscall || !run().on_syscall(syscall)) return false;
  step_of_held_syscall_ = run().current_record();
  return true;
}

/// A fault at a held syscall begins only after the handler of the step has returned.
void ComputerOfGroup::before_running() {
  calls_->begin_step();
  if (!step_of_held_syscall_ || step_of_held_syscall_ == run().current_record()) return;
  step_of_held_syscall_.reset();
  machine().release_syscalls();
}

std::optional<Duration> ComputerOfGroup::handle_loss(ProcessId from, std::string_view bytes) {
  return group_.mpi ? mpi.handle_loss(from, bytes) : std::nullopt;
}

void ComputerOfGroup::reseed(Key key) {
  Computer::reseed(key);
  workload.reset();  // the next step plans it again
}

bool ComputerOfGroup::can_amend(const Scenario& other) const {
  const Scenario& running = run().scenario();
  const auto group = static_cast<std::size_t>(&group_ - running.machines.data());
  if (machine().now() >= stall_divergence_time(group_, other.machines[group])) return false;
  if (group_.workload && !has_planned_requests) return true;
  if (run().now() >= final_phase_divergence_time(running, other, group)) return false;
  const auto common = count_common_requests(running, other, group, placed_machines(running)[index(process_)].index);
  return !common || requests_made < *common;
}

void ComputerOfGroup::amend() {
  machine().amend([this](kernel::MachineSetup& setup) { set_timed_settings(setup, group_); });
  workload.reset();
}

void ComputerOfGroup::note_excuses() {
  Computer::note_excuses();
  for (const std::string& fault : machine().disk_failures()) note_failed_disk(fault);
}

/// Only here is a disk an excuse. Algorithms and programs for Maelstrom are judged by their system model.
void ComputerOfGroup::note_failed_disk(const std::string& fault) {
  if (std::ranges::contains(group_.tolerated, fault)) return;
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
  add_closed_ports(facts);
  facts.last_disturbance = std::max(facts.last_disturbance, last_upgrade_);
  const bool is_still_awaited = was_called && !was_ready && restarts.empty() && !spans_.empty() && !spans_.back().to;
  facts.slowest_start =
      std::max(facts.slowest_start, is_still_awaited ? run().now().time_since_epoch() : first_start_took);
  facts.disk_losses.insert(facts.disk_losses.end(), disk_losses_.begin(), disk_losses_.end());
  facts.server_spans.insert(facts.server_spans.end(), spans_.begin(), spans_.end());
  for (const auto& [role, times] : roles_taken_) facts.roles[role][process_] = times;
  facts.effective_actions.insert(effective_actions.begin(), effective_actions.end());
  if (group_.mpi && !mpi.was_initialized) excuse_other_mpi(name(), machine(), facts);
  if (!must_not_deadlock()) return;
  for (const std::string& activity : machine().activities_of_threads())
    facts.unfinished.push_back({process_, run().secrets().masked(activity)});
  if (facts.quiescent && facts.fair && !has_lost_programs && mpi.has_early_frames())
    facts.excuses.push_back(
        {RunExcuse::Cause::Gap, run().now(), run().current_record(),
         "messages to " + name() + " were queued behind one that was corrupted or cut off in flight"});
}

}  // namespace faultline
