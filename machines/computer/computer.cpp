#include "machines/computer/computer.hpp"

#include <utility>

#include "machines/computer/masked_output.hpp"
#include "run/system/program_changed.hpp"
#include "sim/core/words.hpp"
#include "sim/engine/links.hpp"
#include "sim/engine/observer.hpp"
#include "sim/fault/machine_event.hpp"
#include "sim/machines/stack_event.hpp"
#include "sim/process/context.hpp"

namespace faultline {
namespace {

thread_local std::function<void(Computer&)> watch_of_new_computers;

/// Returns nothing for an event that cannot trigger a fault.
std::optional<TriggerEvent> trigger_event_of(kernel::MachineOutput::Event::Kind kind) {
  using Kind = kernel::MachineOutput::Event::Kind;
  constexpr std::pair<Kind, TriggerEvent> events[] = {
      {Kind::Syncs, TriggerEvent::Syncs},     {Kind::Synced, TriggerEvent::Synced},
      {Kind::Renames, TriggerEvent::Renames}, {Kind::Accepts, TriggerEvent::Accepts},
      {Kind::Writes, TriggerEvent::Writes},   {Kind::Truncates, TriggerEvent::Truncates},
      {Kind::Creates, TriggerEvent::Creates}, {Kind::Unlinks, TriggerEvent::Unlinks},
      {Kind::Calls, TriggerEvent::Calls},     {Kind::Returns, TriggerEvent::Returns},
      {Kind::Syscall, TriggerEvent::Syscall}};
  for (const auto& [known, event] : events)
    if (known == kind) return event;
  return {};
}

std::string note_about_event(const kernel::MachineOutput::Event& event) {
  const auto trigger = trigger_event_of(event.kind);
  return trigger ? note_of({*trigger, event.text}) : "[" + event.text + "]";
}

std::vector<kernel::Machine*> machines_in_equipment(const EquipmentOfRun& run) {
  std::vector<kernel::Machine*> machines;
  for (const auto& [process, _] : run.all())
    if (Computer* const computer = Computer::find(run, process)) machines.push_back(&computer->machine());
  return machines;
}

}  // namespace

ComputerWatch::ComputerWatch(std::function<void(Computer&)> made)
    : outer_(std::exchange(watch_of_new_computers, std::move(made))) {}

ComputerWatch::~ComputerWatch() { watch_of_new_computers = std::move(outer_); }

Computer* Computer::find(const EquipmentOfRun& all, ProcessId p) { return dynamic_cast<Computer*>(all.find(p)); }

Computer* Computer::find_for(const Context& ctx) { return find(equipment_of(ctx), ctx.self()); }

EquipmentOfRun& Computer::equipment_of(const Context& ctx) {
  if (!ctx.step().equipment) throw std::runtime_error("Linux binaries run only in a simulation from a seed");
  return *ctx.step().equipment;
}

kernel::MachineSetup Computer::completed(kernel::MachineSetup setup, const Context& ctx) {
  const Scenario& scenario = equipment_of(ctx).scenario();
  const Key key = Key(scenario.seed, stream("machine")).of(index(ctx.self()));
  setup.seed = key.value;
  Draws draws(key.of(0));
  const Duration write = scenario.storage.write.sample(draws);
  if (const Duration sync = write + scenario.storage.flush.sample(draws); sync > Duration{}) setup.sync = sync;
  return setup;
}

Computer& Computer::add(const Context& ctx, std::unique_ptr<Computer> computer) {
  Computer& added = *computer;
  added.machine_.watch_stacks([&run = added.run_, self = ctx.self()](StackEvent stack) {
    stack.process = self;
    stack.at = run.now();
    if (run.on_stack) run.on_stack(stack);
  });
  if (watch_of_new_computers) watch_of_new_computers(added);
  equipment_of(ctx).add(ctx.self(), std::move(computer));
  return added;
}

Computer::Computer(EquipmentOfRun& run, kernel::MachineSetup setup)
    : run_(run),
      name_(setup.name),
      machine_(std::move(setup)) {}

bool Computer::is_in_fast_mode() const { return run_.now() >= run_.scenario().fast_from.value_or(Time::max()); }

kernel::Machine& Computer::at(const Context& ctx) {
  machine_.set_fast_mode(is_in_fast_mode());
  wall_ahead_ = ctx.step().clock_set_by;
  machine_.set_time(monotonic_time_of(ctx), wall_ahead_);
  return machine_;
}

std::expected<int, std::string> Computer::start(const Context& ctx, std::uint32_t number,
                                                const kernel::Command& command) {
  const bool is_first = started_.insert(number).second;
  try {
    return at(ctx).start(command);
  } catch (const kernel::CannotStart& error) {
    std::string why = run_.secrets().masked(error.what());
    if (is_first) throw MachineCannotStart(why);
    return std::unexpected(std::move(why));
  } catch (const std::runtime_error& error) {  // the host is the cause
    throw MachineCannotStart(error.what());
  }
}

kernel::MachineOutput Computer::go_on(Context& ctx) {
  at(ctx);
  before_running();
  // A failure of the host, such as a full temporary directory, is no violation.
  kernel::MachineOutput output = starting_machine([&] { return machine_.go_on(); });
  mask_events(output, run_.secrets());
  note_excuses();
  for (const std::string& name : output.missing_features)
    missing_features_.push_back({name_, name, run_.current_record()});
  for (const std::string& gap : output.gaps) ctx.note("[" + gap + "]");
  for (const auto& event : output.events) ctx.note(note_about_event(event));
  if (output.wakes) wake_at(ctx, *output.wakes);
  return output;
}

kernel::MachineOutput Computer::wake(Context& ctx, const MachineWake& timer) {
  timers_.erase(timer.at);
  return go_on(ctx);
}

kernel::MachineOutput Computer::go_on_alone(Time monotonic) {
  machine_.watch_streams([](const kernel::StreamData&) { return std::vector<kernel::MachineOutput::Event>(); });
  machine_.watch_syscalls({});
  machine_.watch_file_changes({});
  machine_.watch_stacks({});
  machine_.release_syscalls();
  machine_.set_time(monotonic, wall_ahead_);
  return machine_.go_on();
}

/// The judge takes the longest timer of a run for the pace of the system. Programs set timers of hours that mean
/// nothing, so a long wait is cut into seconds.
void Computer::wake_at(Context& ctx, Time wanted) {
  const Time now = monotonic_time_of(ctx);
  const Time at = std::clamp(wanted, now, now + std::chrono::seconds(1));
  if (!timers_.empty() && *timers_.begin() <= at) return;
  timers_.insert(at);
  set_timer(ctx, at - now, {at, machine_.digest()});
}

void Computer::report_file_changes(ProcessId self) {
  machine_.watch_file_changes([this, self](const kernel::MachineOutput::Event& change) {
    note_file_change(change.text);
    return run_.on_file_change && run_.on_file_change({run_.now(), self, trigger_event_of(change.kind).value(),
                                                       run_.secrets().masked(change.text)});
  });
}

void Computer::add_gap(const std::string& sentence) {
  gaps_.push_back({RunExcuse::Cause::Gap, run_.now(), run_.current_record(), run_.secrets().masked(sentence)});
}

void Computer::note_excuses() {
  while (gaps_of_machine_ < machine_.gaps().size()) add_gap("on " + name_ + ", " + machine_.gaps()[gaps_of_machine_++]);
}

std::string Computer::lose_power(Time monotonic) {
  machine_.set_time(monotonic, wall_ahead_);
  const std::string lost = run_.secrets().masked(machine_.lose_power());
  note_excuses();
  return lost.empty() ? lost : "[" + lost + "]";
}

bool Computer::kill(Context& ctx) {
  at(ctx).kill_programs();
  note_excuses();
  forget_timers();
  return false;
}

void Computer::set_condition(const ProcessCondition& condition) {
  machine_.set_disk({.slow = condition.disk_slow,
                     .is_full = condition.disk_full,
                     .errors = threshold(condition.disk_errors),
                     .forgets = condition.disk_forgets});
  if (!condition.disk_forgets_by) machine_.finish_late_syncs();  // as the disk of an actor does
}

std::uint32_t Computer::flip_disk_bits(std::uint32_t count, Draws draws) {
  const std::uint32_t flipped = machine_.flip_disk_bits(count, draws);
  note_excuses();
  return flipped;
}

ForkResult Computer::fork_run() {
  const std::vector<kernel::Machine*> machines = machines_in_equipment(run_);
  return machines.size() == run_.all().size() ? kernel::Machine::fork(machines) : Equipment::fork_run();
}

std::uint64_t Computer::memory_bytes_of_run() const {
  return kernel::Machine::memory_bytes(machines_in_equipment(run_));
}

void Computer::add_facts(RunFacts& facts) const {
  if (const auto changed = machine_.changed_host_files(); !changed.empty())
    throw ProgramChanged("a file that " + name_ +
                         " uses has changed while it ran, so there is no verdict: " + enumerate(changed));
  for (const auto& [program, address] : machine_.killed_loops())
    facts.killed_loops.push_back({name_, program, address});
  facts.ends_at_preemption_point = facts.ends_at_preemption_point || machine_.is_at_preemption_point();
  std::vector<RunExcuse> gaps = gaps_;
  if (const auto first = std::ranges::find(missing_features_, "IPv6", &MissingFeature::name);
      first != missing_features_.end() && machine_.needs_ipv6())
    gaps.push_back({RunExcuse::Cause::Gap, run_.now(), first->record,
                    "on " + name_ + ", a program needed IPv6, which Faultline lacks between machines"});
  for (const RunExcuse& gap : gaps) facts.gaps.push_back(gap.text);
  if (!gaps.empty() && can_affect_verdict()) facts.excuses.insert(facts.excuses.end(), gaps.begin(), gaps.end());
  facts.missing_features.insert(facts.missing_features.end(), missing_features_.begin(), missing_features_.end());
  facts.programs.merge(machine_.programs());
  for (std::string& file : machine_.host_files()) facts.host_files.push_back(std::move(file));
  for (const std::string& call : machine_.absent_calls()) facts.absent_calls.push_back(call);
}

}  // namespace faultline
