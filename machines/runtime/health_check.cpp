// Repeats the "health" command of a machine until it succeeds, and that of a server until the end. An attempt
// is no part of the system under test, so no checker sees its output or its end.
#include <algorithm>
#include <csignal>
#include <utility>

#include "machines/computer/machine_setup.hpp"
#include "machines/computer/ports.hpp"
#include "machines/runtime/machine_step.hpp"
#include "sim/core/units.hpp"
#include "sim/process/context.hpp"

namespace faultline {

bool MachineStep::awaits_health() const { return state_.health.timers > 0 && !state_.health.has_passed; }

bool MachineStep::repeats_health_checks() const { return computer_.must_stay_up(); }

/// Repeats are rare because each starts a program, but several must fit into default_checks::final_outage_limit().
Duration MachineStep::time_to_next_health_check() const {
  constexpr Duration between_repeats = std::chrono::seconds(2);
  if (state_.health.has_passed) return between_repeats;
  return computer_.was_ready ? std::min(group_.health->every, between_repeats) : group_.health->every;
}

void MachineStep::begin_health_checks() {
  if (!group_.health || (computer_.was_ready && !repeats_health_checks()) || state_.health.timers > 0) return;
  ctx_.report(MachineReport::Waits{"its health check to pass"});
  set_health_timer(time_to_next_health_check());
}

void MachineStep::set_health_timer(Duration after) {
  ctx_.set_timer(after, MachineTimer::Health{++state_.health.timers});
}

void MachineStep::check_health(const MachineTimer::Health& timer) {
  MachinePrograms::Health& health = state_.health;
  if (timer.number != health.timers || computer_.has_lost_programs) return;
  if (health.has_passed && !repeats_health_checks()) return;
  const bool may_end = computer_.has_finished || ctx_.step().equipment->faults_so_far().count == 0;
  const bool has_ended =
      may_end && state_.living.empty() && state_.restarting.empty() && !state_.stop && !state_.recovery;
  if (computer_.was_ready && (has_ended || (state_.has_come_to_finals && (may_end || health.has_passed)))) {
    stop_health_check();
    health.has_passed = true;
    ctx_.report(MachineReport::Waits{});
    return ctx_.report(MachineReport::WasHealthy{.is_last = true});
  }
  if (health.is_running) return fail_health_check("timed out after " + format_duration(group_.health->timeout));
  health.last = {};
  if (!group_.ready.empty() && !computer_.was_ready) {
    if (!state_.log.has_said_ready) return fail_health_check("was skipped, because \"ready\" was not logged yet");
    ctx_.report(MachineReport::BecameReady{});
  }
  const auto command =
      starting_machine([&] { return command_of_machine(scenario(), ctx_.self(), group_.health->command); });
  const auto started = computer_.start(ctx_, numbers_of_final_commands(group_).end, command);
  if (!started) return fail_health_check("failed: " + started.error());
  health.attempt = *started;
  health.is_running = true;
  set_health_timer(group_.health->timeout);
}

void MachineStep::stop_health_check() {
  if (!std::exchange(state_.health.is_running, false)) return;
  computer_.at(ctx_).signal_command(*state_.health.attempt, SIGKILL);
  has_new_input_ = true;
}

void MachineStep::pass_health_check() {
  stop_health_check();
  state_.recovery.reset();
  state_.health.failure.clear();
  if (!std::exchange(state_.health.has_passed, true)) ctx_.note("[the health check passed]");
  ctx_.report(MachineReport::Waits{});
  if (!repeats_health_checks()) return;
  ctx_.report(MachineReport::WasHealthy{});
  set_health_timer(time_to_next_health_check());
}

void MachineStep::fail_health_check(const std::string& how) {
  stop_health_check();
  state_.health.has_passed = false;
  const std::string failure = how + state_.health.last.clause();
  if (std::exchange(state_.health.failure, failure) != failure) {
    ctx_.note("[the health check " + failure + "]");
    ctx_.report(MachineReport::Waits{"its health check to pass (the last attempt " + failure + ")"});
  }
  set_health_timer(time_to_next_health_check());
}

void MachineStep::take_health_output(kernel::MachineOutput& output) {
  MachinePrograms::Health& health = state_.health;
  if (!health.attempt) return;
  const auto is_of_attempt = [&](const auto& one) { return one.command == *health.attempt; };
  for (const auto& line : output.texts)
    if (is_of_attempt(line) && !line.text.empty()) health.last.see(ctx_.step().equipment->secrets().masked(line.text));
  if (const auto end = std::ranges::find_if(output.ends, is_of_attempt);
      end != output.ends.end() && health.is_running) {
    if (end->status == 0) pass_health_check();
    else fail_health_check(words_for_status(end->status));
  }
  erase_output_of(*health.attempt, output);
}

}  // namespace faultline
