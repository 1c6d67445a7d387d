// What a machine does at the times of its scenario: upgrades, terminations and the final commands. These are times of
// the run, so no fault of a clock moves them by much.
#include <algorithm>
#include <csignal>
#include <utility>

#include "machines/computer/machine_setup.hpp"
#include "machines/computer/ports.hpp"
#include "machines/group/early_finish.hpp"
#include "machines/runtime/machine_step.hpp"
#include "sim/process/context.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

void MachineStep::look(const MachineTimer::Agenda& timer) {
  if (state_.looks_at == timer.at) state_.looks_at.reset();
  poll_early_finish(*ctx_.step().equipment, ctx_.self());
}

Time MachineStep::final_phase() const { return ctx_.step().equipment->phases().final_phase; }

void MachineStep::publish_stage() {
  using enum FinishProgress::Stage;
  const auto stage = [&] {
    const ProcessId awaited = state_.awaited.value_or(nobody);
    if (awaited != nobody && group_of_process(scenario(), awaited).workload) return AfterWorkload;
    const bool will_restart = !state_.restarting.empty() || state_.stop || computer_.upgrades < group_.upgrades.size();
    if (!state_.has_come_to_commands || computer_.has_lost_programs || will_restart) return Starting;
    if (group_.suite) return is_suite_done() ? Ended : Running;
    if (state_.living.empty()) return Ended;
    return group_.ready.empty() || state_.log.has_said_ready ? Running : Unready;
  };
  computer_.finish.enter(stage(), time_of_run());
}

void MachineStep::follow_agenda() {
  using namespace std::chrono_literals;
  if (const auto grace = std::exchange(computer_.termination, {})) {
    computer_.is_terminating = true;
    ctx_.report(MachineReport::BeganUpgrade{});
    stop_main_commands("of a fault", *grace);
  }
  if (group_.upgrades.empty() && group_.final_commands.empty() && !group_.is_client && !state_.stop) return;
  if (has_only_finals_left()) {
    const Duration soon = std::min<Duration>(1s, (scenario().until - finale_of(scenario())) / 4);
    if (!state_.living.empty() || !state_.restarting.empty()) stop_main_commands("the final commands are due", soon);
  } else if (!state_.stop && count_due_upgrades() > computer_.upgrades) {
    ctx_.report(MachineReport::BeganUpgrade{});
    computer_.note_upgrade();
    stop_main_commands("an upgrade is due", 10s);
  }
  if (state_.stop) go_on_with_stop();
  if (may_start_finals()) {
    state_.has_come_to_finals = true;
    const CommandNumbers finals = numbers_of_final_commands(group_);
    if (computer_.ended_finals.size() < group_.final_commands.size()) ctx_.note("[the final commands start]");
    for (std::uint32_t command = finals.begin; command < finals.end; ++command)
      if (!computer_.ended_finals.contains(command)) start(command);
  }
  set_agenda_timer();
}

Time MachineStep::time_of_upgrade(const MachineUpgrade& upgrade) const {
  std::uint32_t place = index(ctx_.self());
  for (const MachineGroup& earlier : scenario().machines) {
    if (&earlier == &group_) break;
    place -= earlier.count;
  }
  if (place > 0 && upgrade.every > (Time::max() - upgrade.at) / place) return Time::max();
  return upgrade.at + upgrade.every * place;
}

std::size_t MachineStep::count_due_upgrades() const {
  std::size_t count = group_.upgrades.size();
  while (count > 0 && time_of_upgrade(group_.upgrades[count - 1]) > time_of_run()) --count;
  return count;
}

bool MachineStep::has_only_finals_left() const {
  return group_.is_client && !group_.final_commands.empty() && time_of_run() >= final_phase();
}

void MachineStep::take_due_upgrade() {
  const std::size_t due = count_due_upgrades();
  if (due == computer_.upgrades) return;
  computer_.upgrades = due;
  computer_.note_upgrade();
  ctx_.note("[the commands of upgrade " + std::to_string(due) + " start]");
  ctx_.report(MachineReport::Upgraded{static_cast<std::uint32_t>(group_.upgrades[due - 1].commands.size())});
}

void MachineStep::stop_main_commands(const std::string& why, Duration before_kill) {
  const Time kills_at = time_of_run() + before_kill;
  if (state_.stop) {
    if (state_.stop->kills_at > kills_at) state_.stop->kills_at = kills_at;
    return;
  }
  state_.stop = MachinePrograms::Stop{kills_at};
  state_.restarting.clear();
  if (!state_.living.empty()) ctx_.note("[the commands get SIGTERM, because " + why + "]");
  signal_main_commands(SIGTERM);
}

void MachineStep::signal_main_commands(int signal) {
  for (const std::int32_t started : state_.living) computer_.at(ctx_).signal_command(started, signal);
  has_new_input_ = has_new_input_ || !state_.living.empty();
}

/// It waits for all processes, because a child may still hold the port or a lock.
void MachineStep::go_on_with_stop() {
  std::optional<Time>& kills_at = state_.stop->kills_at;
  if (state_.living.empty()) {
    state_.stop.reset();
    if (std::exchange(computer_.is_terminating, false)) {  // for the checkers, it is an upgrade to the same commands
      const CommandNumbers main = numbers_of_version(group_, computer_.upgrades);
      computer_.note_upgrade();
      ctx_.report(MachineReport::Upgraded{main.end - main.begin});
    }
    if (!has_only_finals_left()) computer_.machine().empty_tmpfs();
    start_main_commands();
  } else if (kills_at && *kills_at <= time_of_run()) {
    kills_at.reset();
    ctx_.note("[the commands get SIGKILL, because they have not ended]");
    signal_main_commands(SIGKILL);
  }
}

/// A server that has just started again must first come as far as it was, or the final commands would fail by our
/// fault.
bool MachineStep::may_start_finals() {
  if (group_.final_commands.empty() || state_.has_come_to_finals || state_.stop) return false;
  if (time_of_run() < final_phase()) return false;
  if (state_.living.empty() && state_.restarting.empty()) return true;
  return (group_.ready.empty() || state_.log.has_said_ready) &&
         (!computer_.has_listened || computer_.machine().is_listening());
}

/// A long wait is cut into seconds, as in Computer::wake_at().
void MachineStep::set_agenda_timer() {
  const Time now = time_of_run();
  Time next = Time::max();
  const auto consider = [&](Time at) {
    if (at > now) next = std::min(next, at);
  };
  for (const MachineUpgrade& upgrade : group_.upgrades) consider(time_of_upgrade(upgrade));
  if (!group_.final_commands.empty()) consider(final_phase());
  if (may_finish_early(*ctx_.step().equipment)) consider(now + finish_poll_interval);
  if (group_.suite) consider(now + std::chrono::milliseconds(100));
  if (state_.stop && state_.stop->kills_at) consider(*state_.stop->kills_at);
  if (next == Time::max()) return;
  // A fast clock ends each wait too early, so without a shortest wait the time might never come.
  next = std::clamp<Time>(next, now + std::chrono::microseconds(100), now + std::chrono::seconds(1));
  if (state_.looks_at && *state_.looks_at <= next) return;
  state_.looks_at = next;
  ctx_.set_timer(next - now, MachineTimer::Agenda{next});
}

}  // namespace faultline
