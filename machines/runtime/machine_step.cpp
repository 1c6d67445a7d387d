// Starts the commands of a machine, and follows what they do.
#include "machines/runtime/machine_step.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <utility>

#include "check/history/run_rules.hpp"
#include "machines/computer/machine_setup.hpp"
#include "machines/computer/ports.hpp"
#include "machines/group/history_lines.hpp"
#include "machines/group/program_witness.hpp"
#include "machines/group/readiness.hpp"
#include "machines/group/restart_delay.hpp"
#include "sim/core/units.hpp"
#include "sim/process/context.hpp"
#include "sim/scenario/machines/machine_text.hpp"

namespace faultline {
namespace {

bool is_status_of_bug(int status) {
  constexpr std::array signals{SIGSEGV, SIGABRT, SIGBUS, SIGILL, SIGFPE, SIGTRAP, SIGSYS};
  return WIFSIGNALED(status) && std::ranges::contains(signals, WTERMSIG(status));
}

void sync_all_disks(Context& ctx) {
  const EquipmentOfRun& run = *ctx.step().equipment;
  for (const auto& [p, _] : run.all()) Computer::find(run, p)->machine().sync_disk();
  ctx.note("[all disks are synced, because this machine is ready]");
}

/// Returns the delay, and notes it in the log if it is unusual.
Duration plan_restart(Context& ctx, ComputerOfGroup& computer, std::uint32_t command, bool has_failed) {
  const EquipmentOfRun& run = *ctx.step().equipment;
  ComputerOfGroup::Restart& restart = computer.restarts[command];
  Duration delay = usual_restart_delay;
  if (has_failed && computer.is_in_fast_mode())
    delay = restart_delay_with_backoff(restart, run.now(), history::rules_of_run(run.scenario()).recovers_within);
  if (delay > usual_restart_delay) ctx.note("[the restart backs off for " + format_duration(delay) + "]");
  restart = {run.now() + delay, delay};
  return delay;
}

}  // namespace

MachineStep::MachineStep(Context& ctx, MachinePrograms& state)
    : ctx_(ctx),
      state_(state),
      computer_(Computer::of<ComputerOfGroup>(ctx, [&] { return setup_of_machine(scenario(), ctx.self()); })),
      group_(group_of_process(scenario(), ctx.self())) {}

const Scenario& MachineStep::scenario() const {
  if (!ctx_.step().equipment) throw std::runtime_error("machines run only in a simulation from a seed");
  return ctx_.step().equipment->scenario();
}

Time MachineStep::time_of_run() const { return ctx_.step().equipment->now(); }

// ---- starts

void MachineStep::boot() {
  if (group_.mpi && std::exchange(computer_.mpi.has_booted, true)) {
    computer_.has_lost_programs = true;
    return ctx_.note("[a rank cannot rejoin its MPI job]");
  }
  computer_.forget_timers();
  computer_.restarts.clear();
  computer_.has_lost_programs = false;
  starting_machine([&] { state_.log = MachineLog::of_machine(*ctx_.step().equipment, ctx_.self()); });
  const CommandNumbers main = numbers_of_version(group_, computer_.upgrades);
  const std::size_t finals = group_.final_commands.size();
  const auto deadline = history::rules_of_run(scenario()).recovers_within;
  computer_.machine().empty_tmpfs();
  ctx_.report(MachineReport::Booted{
      .machine = computer_.name(),
      .commands = main.end - main.begin,
      .final_commands = static_cast<std::uint32_t>(finals - computer_.ended_finals.size()),
      .need_not_end = group_.is_client && (finals > 0 || !group_.history.model.empty()),
      .forbids_texts = !group_.forbidden.empty(),
      .ready = computer_.was_ready ? "" : ctx_.step().equipment->secrets().masked(state_.log.ready),
      .must_finish = group_.must_finish,
      .must_not_deadlock = computer_.must_not_deadlock(),
      .recovers_within = deadline.value_or(Duration{}),
      .is_suite = is_suite(group_),
      .group = group_.name,
      .agreed = group_.agreed,
      .exclusive = group_.exclusive ? group_.exclusive->begins : ""});
  if (group_.is_client) declare_history(ctx_);
  computer_.finish = {.heard_server = computer_.finish.heard_server};
  if (state_.log.has_history) computer_.finish.witness = std::make_shared<ProgramWitness>();
  const Duration wait = Time{group_.start} - monotonic_time_of(ctx_);
  if (wait > Duration{}) ctx_.set_timer(wait, MachineTimer::Begin{});
  else begin();
}

void MachineStep::begin() {
  if (computer_.mpi.has_left) return;
  if (may_start(ctx_, state_.awaited)) start_from(computer_.is_set_up ? group_.setup.size() : 0);
  else ctx_.set_timer(between_looks_at_readiness, MachineTimer::Begin{});
}

void MachineStep::start_from(std::size_t command) {
  if (command == 0 && computer_.is_setting_up) {
    ctx_.note("[the set-up was interrupted, and begins again on a fresh disk]");
    computer_.at(ctx_).wipe_disk();
  }
  computer_.is_setting_up = command < group_.setup.size();
  if (computer_.is_setting_up) return start(static_cast<std::uint32_t>(command));
  if (!std::exchange(computer_.is_set_up, true) && command > 0) computer_.at(ctx_).sync_disk();
  start_main_commands();
}

void MachineStep::start_main_commands() {
  state_.has_come_to_commands = true;
  if (has_only_finals_left() || group_.suite) return;
  const std::size_t version = computer_.upgrades;
  take_due_upgrade();
  if (computer_.upgrades != version) computer_.ports = {};  // a new version may use other ports
  state_.started_at = time_of_run();
  state_.succeeded.clear();
  state_.log.has_said_ready = false;
  const CommandNumbers main = numbers_of_version(group_, computer_.upgrades);
  for (std::uint32_t command = main.begin; command < main.end; ++command) start(command);
  begin_health_checks();
}

void MachineStep::start(std::uint32_t command) {
  const CommandRole role = role_of_command(group_, command);
  const bool is_first = command == numbers_of_version(group_, computer_.upgrades).begin && role == CommandRole::Main;
  MachineCommand written = all_commands_of(group_).at(command);
  if (is_first)
    for (const std::string& name : group_.used_alternatives)
      std::ranges::copy(group_.alternatives.at(name).arguments, std::back_inserter(written));
  kernel::Command program = starting_machine([&] { return command_of_machine(scenario(), ctx_.self(), written); });
  program.is_main = role == CommandRole::Main;
  program.has_input = is_first && group_.adapter_port != 0;
  if (is_first) program.input = input_of_machine(scenario(), ctx_.self());
  const auto started = computer_.start(ctx_, command, program);
  ctx_.report(MachineReport::Started{command, role == CommandRole::Setup, role == CommandRole::Final});
  const MachinePrograms::Running running{command, {}};
  if (!started) {
    constexpr int as_in_a_shell = 127 << 8;
    ctx_.note("[" + started.error() + "]");
    return report_end(running, as_in_a_shell, ", because the machine " + started.error(), false);
  }
  has_new_input_ = true;
  state_.running[*started] = running;
  if (program.has_input) state_.adapter.command = *started;
  if (role != CommandRole::Final) state_.startup = {};
  if (role != CommandRole::Main) return;
  if (state_.living.empty()) begin_recovery();
  state_.living.insert(*started);
  computer_.finish.enter(FinishProgress::Stage::Starting, time_of_run());
  if (!group_.is_client) computer_.note_serving();
}

void MachineStep::start_again(std::uint32_t command) {
  if (state_.restarting.erase(command) == 0) return;
  if (state_.living.empty() && state_.has_come_to_commands) computer_.machine().empty_tmpfs();
  start(command);
}

// ---- what the programs do

void MachineStep::receive(const Packet& packet) {
  note_received(packet);
  computer_.at(ctx_).receive(packet);
}

void MachineStep::go_on() { carry_out(computer_.go_on(ctx_)); }
void MachineStep::wake(const MachineWake& timer) { carry_out(computer_.wake(ctx_, timer)); }

MachinePrograms::Running* MachineStep::find_running(int started) {
  for (auto* commands : {&state_.running, &state_.daemons})
    if (const auto found = commands->find(started); found != commands->end()) return &found->second;
  return nullptr;
}

MachineLog::Writer MachineStep::writer_of(const kernel::MachineOutput::Text& line) {
  MachinePrograms::Running* const running = find_running(line.command);
  if (!running) return {};
  return {&running->last, role_of_command(group_, running->command), &running->errors, true, running->command};
}

void MachineStep::erase_output_of(int started, kernel::MachineOutput& output) {
  const auto is_of_command = [&](const auto& one) { return one.command == started; };
  std::erase_if(output.texts, is_of_command);
  std::erase_if(output.unfinished, is_of_command);
  std::erase_if(output.crashes, is_of_command);
  std::erase_if(output.ends, is_of_command);
  std::erase(output.emptied, started);
}

/// Lines come before packets, because a program usually logs what it is going to tell others.
void MachineStep::carry_out(kernel::MachineOutput output) {
  has_new_input_ = false;
  take_health_output(output);
  take_action_output(output);
  take_adapter_output(output);
  for (const auto& line : output.texts) {
    MachineLog::Writer writer = writer_of(line);
    writer.begins_write = &line == &output.texts.front();  // the machine stops after each write
    state_.log.see(ctx_, line, writer);
  }
  for (const auto& line : output.unfinished) state_.log.see_unfinished(ctx_, line, writer_of(line));
  for (Packet& packet : output.packets) {
    note_sent(packet);
    state_.sender.send(ctx_, computer_, std::move(packet));
  }
  for (const auto& event : output.events)
    if (event.kind == kernel::MachineOutput::Event::Kind::Accepts && state_.startup.has_caller)
      state_.startup.has_heard_client = true;
  for (const auto& data : output.channel) take_frame(data);
  for (const auto& [program, summary] : output.sanitizer_reports) {
    computer_.is_witness = true;
    ctx_.report(MachineReport::SanitizerReported{program, summary});
  }
  if (state_.has_come_to_commands) computer_.watch_ports();
  for (const auto& crash : output.crashes) note_crash(crash);
  for (const auto& end : output.ends) note_end(end);
  for (const int started : output.emptied)
    note_end_of_last_process(
        started, output.emptied_by_error.contains(started) ? kernel::StopCause::InjectedError : kernel::StopCause::Own);
  if (state_.has_come_to_commands && !computer_.has_lost_programs) {
    note_if_ready();
    start_due_actions();
    if (group_.suite) follow_suite();
    follow_agenda();
  }
  if (awaits_health() || has_running_action()) computer_.finish.enter(FinishProgress::Stage::Starting, time_of_run());
  else publish_stage();
  if (has_new_input_) go_on();
}

/// A server that has shown a sign of service must show it again after each start. A job that has finished need not.
void MachineStep::begin_recovery() {
  if (!computer_.must_stay_up() || !computer_.was_ready || computer_.has_finished) return;
  if (state_.recovery || !(group_.health || computer_.has_listened || !group_.ready.empty())) return;
  state_.recovery = {state_.log.ready_lines};
  if (!group_.health) ctx_.report(MachineReport::MustServeAgain{computer_.has_listened});
}

void MachineStep::note_if_serving_again() {
  if (!state_.recovery || group_.health) return;
  if (state_.log.ready_lines == state_.recovery->ready_lines && !computer_.machine().is_listening()) return;
  state_.recovery.reset();
  ctx_.report(MachineReport::BecameReady{});
}

void MachineStep::note_if_ready() {
  if (!computer_.has_listened && !state_.living.empty()) computer_.has_listened = computer_.machine().is_listening();
  note_if_serving_again();
  if (computer_.was_ready) return;
  const CommandNumbers main = numbers_of_version(group_, computer_.upgrades);
  const bool is_done = state_.succeeded.size() == main.end - main.begin && state_.daemons.empty();
  const bool seems_ready = is_done || (!group_.is_client && computer_.has_listened);
  if (group_.health) computer_.was_ready = state_.health.has_passed;
  else computer_.was_ready = state_.log.has_said_ready || (group_.ready.empty() && seems_ready);
  if (computer_.was_ready && !group_.is_client && !is_done)
    computer_.first_start_took = time_of_run() - state_.started_at;
  if (computer_.was_ready && !group_.ready.empty()) ctx_.report(MachineReport::BecameReady{});
  if (computer_.was_ready && !group_.is_client && scenario().sync_when_ready) sync_all_disks(ctx_);
}

// ---- ends

void MachineStep::note_crash(const kernel::MachineOutput::Crash& crash) {
  std::optional<MachinePrograms::Running> running;
  if (const MachinePrograms::Running* const found = find_running(crash.command)) {
    running = *found;
    running->cause = crash.cause;
  }
  computer_.is_witness = true;
  ctx_.note("[the child " + crash.program + " " + words_for_status(crash.status) + "]");
  const std::string last_words = running ? running->last.clause() : "";
  if (running && has_stopped_for_fault(*running, crash.status)) return;
  if (accepts_crash(crash.program + " " + words_for_status(crash.status) + last_words)) return;
  ctx_.report(MachineReport::ChildCrashed{crash.program, crash.status, last_words});
}

void MachineStep::note_end(const kernel::MachineOutput::End& end) {
  MachinePrograms::Running ended = std::move(state_.running.extract(end.command).mapped());
  ended.cause = end.cause;
  const bool leaves_daemon = end.leaves_others && end.status == 0 && !group_.is_client && !state_.stop &&
                             role_of_command(group_, ended.command) == CommandRole::Main &&
                             group_.restart != MachineGroup::Restart::Always;
  const bool is_of_suite = group_.suite && role_of_command(group_, ended.command) == CommandRole::Main;
  if (end.leaves_others && !leaves_daemon &&
      (is_of_suite || has_stopped_for_injected_error(ended, end.status))) {  // as a service manager does
    computer_.at(ctx_).signal_command(end.command, SIGKILL);
    has_new_input_ = true;
  }
  if (leaves_daemon) state_.daemons[end.command] = ended;
  if (!end.leaves_others) note_end_of_last_process(end.command, end.cause);
  report_end(ended, end.status, ended.last.clause(), leaves_daemon);
}

void MachineStep::note_end_of_last_process(int started, kernel::StopCause cause) {
  state_.living.erase(started);
  if (state_.log.has_history) ctx_.report(HistoryReport::CommandEnded{started});
  if (computer_.finish.witness) computer_.finish.witness->end_command(started, time_of_run());
  const auto daemon = state_.daemons.extract(started);
  if (!daemon) return;
  daemon.mapped().cause = cause;
  ctx_.report(MachineReport::DaemonEnded{daemon.mapped().command});
  if (!state_.stop && has_stopped_for_injected_error(daemon.mapped(), 0)) {
    state_.restarting.insert(daemon.mapped().command);
    ctx_.set_timer(usual_restart_delay, MachineTimer::Again{daemon.mapped().command});
  }
  note_if_nothing_runs();
}

void MachineStep::note_if_nothing_runs() {
  const auto is_final = [&](const auto& one) {
    return role_of_command(group_, one.second.command) == CommandRole::Final;
  };
  if (!std::ranges::all_of(state_.running, is_final) || !state_.daemons.empty()) return;
  computer_.lose_roles();
  if (state_.restarting.empty() && !state_.stop) computer_.note_idle();
}

void MachineStep::report_end(const MachinePrograms::Running& ended, int status, const std::string& last_words,
                             bool leaves_daemon) {
  const std::uint32_t command = ended.command;
  const CommandRole role = role_of_command(group_, command);
  const bool is_setup = role == CommandRole::Setup, is_final = role == CommandRole::Final;
  const bool is_stopped = role == CommandRole::Main && (state_.stop || computer_.mpi.has_left);
  const bool has_stopped_for_error =
      role == CommandRole::Main && !leaves_daemon && has_stopped_for_injected_error(ended, status);
  const bool restarts =
      !is_final && !is_stopped &&
      (has_stopped_for_error || (status != 0 ? group_.restart != MachineGroup::Restart::No
                                             : group_.restart == MachineGroup::Restart::Always && !is_setup));
  const std::string path = all_commands_of(group_).at(command).front();
  const std::vector<PlacedMachine> all = placed_machines(scenario());
  const std::string program = name_of_machine_program(path, all.at(index(ctx_.self())), all);
  ctx_.note("[" + program + " " + words_for_status(status) + (leaves_daemon ? ", and its children go on]" : "]"));
  if (group_.suite && role == CommandRole::Main) {
    const bool is_excused = (is_stopped || !end_suite_run(status, last_words)) && status != 0;
    if (status == 0) state_.succeeded.insert(command);
    state_.suite.run.reset();
    return ctx_.report(
        MachineReport::Ended{command, program, status, last_words, false, false, false, false, is_excused});
  }
  const bool has_crashed = is_crash(ended, status);
  const bool is_accepted = (status != 0 || has_crashed) && !group_.is_client && !is_final &&
                           accepts_crash(program + " " + words_for_status(status) + last_words);
  ctx_.report(MachineReport::Ended{command, program, status, last_words, restarts, is_setup, leaves_daemon, is_final,
                                   is_stopped && !is_status_of_bug(status), !is_accepted && has_crashed, is_accepted,
                                   ended.last.frames});
  if (status != 0 || has_crashed) computer_.is_witness = true;
  if (group_.mpi && !is_setup && (status != 0 || computer_.mpi.is_initialized)) abort_job();
  if (is_final) computer_.ended_finals.insert(command);
  if (role == CommandRole::Main && status == 0 && !is_stopped) state_.succeeded.insert(command);
  if (role == CommandRole::Main && status == 0 && !is_stopped && state_.living.empty()) {
    note_if_serving_again();
    const bool has_served = group_.health || computer_.has_listened || !computer_.ports.all().empty();
    const bool must_return = state_.recovery || (has_served && ctx_.step().equipment->faults_so_far().count > 0);
    computer_.has_finished = computer_.has_finished || (!must_return && !restarts);
  }
  if (restarts) state_.restarting.insert(command);
  note_if_nothing_runs();
  if (restarts) ctx_.set_timer(plan_restart(ctx_, computer_, command, status != 0), MachineTimer::Again{command});
  else if (is_setup && status == 0) start_from(command + 1);
}

}  // namespace faultline
