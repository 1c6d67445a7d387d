#include "nodes/machines/computer.hpp"

#include <utility>

#include "nodes/machines/cannot_start.hpp"
#include "sim/engine/links.hpp"
#include "sim/process/context.hpp"

namespace faultline {
namespace {

thread_local std::function<void(Computer&)> watch_of_new_computers;

}  // namespace

ComputerWatch::ComputerWatch(std::function<void(Computer&)> made)
    : outer_(std::exchange(watch_of_new_computers, std::move(made))) {}

ComputerWatch::~ComputerWatch() { watch_of_new_computers = std::move(outer_); }

Time monotonic_time_of(const Context& ctx) { return ctx.now() - ctx.step().clock_set_by; }

Computer* Computer::find(const EquipmentOfRun& all, ProcessId p) { return dynamic_cast<Computer*>(all.find(p)); }

bool Computer::has_any_disk_failed(const EquipmentOfRun& all) {
  return std::ranges::any_of(all.all(), [&](const auto& entry) {
    const Computer* const computer = find(all, entry.first);
    return computer && (computer->was_wiped_ || computer->machine_.has_disk_failed());
  });
}

Computer& Computer::of(Context& ctx, const std::function<nodes::MachineSetup()>& make_setup) {
  EquipmentOfRun* const all = ctx.step().equipment;
  if (!all) throw std::runtime_error("programs of Linux run only in a simulation from a seed");
  if (Computer* known = find(*all, ctx.self())) return *known;
  const Scenario& scenario = all->scenario();
  const Key key = Key(scenario.seed, stream("machine")).of(index(ctx.self()));
  nodes::MachineSetup setup = starting_machine(make_setup);
  setup.seed = key.value;
  Draws draws(key.of(0));
  const Duration write = scenario.storage.write.sample(draws);
  if (const Duration sync = write + scenario.storage.flush.sample(draws); sync > Duration{}) setup.sync = sync;
  auto computer = starting_machine([&] { return std::make_unique<Computer>(std::move(setup)); });
  if (watch_of_new_computers) watch_of_new_computers(*computer);
  return static_cast<Computer&>(all->add(ctx.self(), std::move(computer)));
}

Computer::Computer(nodes::MachineSetup setup) : name_(setup.name), machine_(std::move(setup)) {}

nodes::Machine& Computer::at(const Context& ctx) {
  wall_ahead_ = ctx.step().clock_set_by;
  machine_.set_time(monotonic_time_of(ctx), wall_ahead_);
  return machine_;
}

std::variant<int, std::string> Computer::start(const Context& ctx, std::uint32_t number,
                                               const nodes::Command& command) {
  const bool is_first = started_.insert(number).second;
  try {
    return at(ctx).start(command);
  } catch (const std::runtime_error& error) {
    const bool is_of_host = !std::string_view(error.what()).starts_with("cannot start");
    if (is_first || is_of_host) throw MachineCannotStart(error.what());
    return error.what();
  }
}

nodes::MachineOutput Computer::go_on(Context& ctx) {
  nodes::MachineOutput output = at(ctx).go_on();
  for (const std::string& gap : output.gaps) ctx.note("[" + gap + "]");
  if (output.wakes) wake_at(ctx, *output.wakes);
  return output;
}

nodes::MachineOutput Computer::wake(Context& ctx, const MachineWake& timer) {
  timers_.erase(timer.at);
  return go_on(ctx);
}

/// The judge takes the longest timer of a run for the pace of the system. Programs set timers of hours that mean
/// nothing, so a long wait is cut into seconds.
void Computer::wake_at(Context& ctx, Time wanted) {
  const Time now = monotonic_time_of(ctx);
  const Time at = std::clamp(wanted, now, now + std::chrono::seconds(1));
  if (!timers_.empty() && *timers_.begin() <= at) return;
  timers_.insert(at);
  const MachineWake timer{at, machine_.digest()};
  if (set_timer) set_timer(ctx, at - now, timer);
  else ctx.set_timer(at - now, timer);
}

void Computer::give_up(Context& ctx, const std::string& why) {
  gaps_.push_back(name_ + " " + why);
  ctx.note("[" + gaps_.back() + "]");
  at(ctx).kill_programs();
  wake_at(ctx, monotonic_time_of(ctx));
}

std::string Computer::lose_power(Time monotonic) {
  leads_since.reset();
  machine_.set_time(monotonic, wall_ahead_);
  const std::string lost = machine_.lose_power();
  return lost.empty() ? lost : "[" + lost + "]";
}

bool Computer::kill(Context& ctx) {
  leads_since.reset();
  at(ctx).kill_programs();
  forget_timers();
  if (listens_after_kill) wake_at(ctx, monotonic_time_of(ctx));
  return listens_after_kill;
}

void Computer::set_condition(const ProcessCondition& condition) {
  machine_.set_disk({.slow = condition.disk_slow,
                     .is_full = condition.disk_full,
                     .errors = threshold(condition.disk_errors),
                     .forgets = condition.disk_forgets});
  if (!condition.disk_forgets_by) machine_.finish_late_syncs();  // as the disk of an actor does
}

bool Computer::wipe_disk() {
  is_set_up = false;
  const bool had_content = machine_.wipe_disk();
  was_wiped_ = was_wiped_ || had_content;
  return had_content;
}

void Computer::add_facts(RunFacts& facts) const {
  for (const std::string& gap : machine_.gaps()) facts.gaps.push_back("on " + name_ + ", " + gap);
  facts.gaps.insert(facts.gaps.end(), gaps_.begin(), gaps_.end());
  for (std::string& file : machine_.host_files()) facts.host_files.push_back(std::move(file));
}

}  // namespace faultline
