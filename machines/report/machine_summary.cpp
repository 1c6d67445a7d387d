#include "machines/report/machine_summary.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>

#include "machines/computer/command_numbers.hpp"
#include "machines/computer/machine_setup.hpp"
#include "machines/computer/ports.hpp"
#include "run/trace/text.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

MachineSummarizer::MachineSummarizer(const Scenario& scenario) {
  const std::vector<PlacedMachine> all = placed_machines(scenario);
  for (const PlacedMachine& placed : all) {
    const MachineGroup& group = *placed.group;
    MachineSummary machine{
        .name = placed.name, .address = dotted_address(placed.address), .is_client = group.is_client};
    for (const MachineCommand& command : all_commands_of(group)) {
      if (group.workload) break;  // an adapter runs for as long as its workload
      const auto number = static_cast<std::uint32_t>(machine.commands.size());
      const CommandRole role = role_of_command(group, number);
      machine.commands.push_back({.program = name_of_machine_program(command.front(), placed, all),
                                  .is_setup = role == CommandRole::Setup,
                                  .is_final = role == CommandRole::Final});
      for (std::size_t upgrade = 1; role == CommandRole::Main && upgrade <= group.upgrades.size(); ++upgrade)
        if (number >= numbers_of_version(group, upgrade).begin) machine.commands.back().upgrade = upgrade;
    }
    machines_.push_back(std::move(machine));
  }
}

void MachineSummarizer::add(const Record& r) {
  constexpr std::size_t most_lines = 11, longest_line = 500;  // the last line says how the command has ended
  if (index(r.process) >= machines_.size()) return;
  MachineSummary& machine = machines_[index(r.process)];
  if (const auto line = line_of_machine_log(r)) {
    std::deque<MachineLogLine>& lines = machine.last_lines;
    lines.push_back({r.at, shortened(*line, longest_line)});
    if (lines.size() > most_lines) lines.pop_front();
    if (!machine.almost_ready && boost::icontains(*line, machine.missing_ready)) machine.almost_ready = lines.back();
  }
  if (r.kind == Kind::Pause || r.kind == Kind::Resume) machine.is_paused = r.kind == Kind::Pause;
  if (r.kind == Kind::Restart) machine.is_down = false;
  if (r.kind != Kind::Crash) return;
  machine.is_down = true;
  machine.is_paused = false;
  for (CommandSummary& command : machine.commands) {
    if (command.state != CommandSummary::State::Runs) continue;
    command.state = is_kill_record(r) ? CommandSummary::State::Killed : CommandSummary::State::Crashed;
    command.since = r.at;
  }
}

void MachineSummarizer::observe(const Observation& o) {
  if (index(o.process) >= machines_.size()) return;
  std::vector<CommandSummary>& commands = machines_[index(o.process)].commands;
  std::string& missing_ready = machines_[index(o.process)].missing_ready;
  if (const auto* boot = o.as<MachineReport::Booted>()) missing_ready = boot->ready;
  if (o.as<MachineReport::BecameReady>()) missing_ready.clear();
  if (const auto* start = o.as<MachineReport::Started>()) {
    CommandSummary& command = commands.at(start->command);
    command.state = CommandSummary::State::Runs;
    command.since = o.at;
    ++command.starts;
  }
  const auto* end = o.as<MachineReport::Ended>();
  if (const auto* daemon = o.as<MachineReport::DaemonEnded>()) {
    CommandSummary& command = commands.at(daemon->command);
    if (command.state != CommandSummary::State::Runs) return;  // it was killed
    command.state = CommandSummary::State::Ended;
    command.since = o.at;
    command.status = 0;
  }
  if (!end || end->leaves_daemon) return;
  CommandSummary& command = commands.at(end->command);
  command.state = CommandSummary::State::Ended;
  command.since = o.at;
  command.status = end->status;
  if (end->was_told) command.state = CommandSummary::State::Stopped;
  if (end->status == 0 || end->was_told) return;
  ++command.failures;
  if (command.failure && command.failure->is_fatal) return;
  const std::deque<MachineLogLine>& lines = machines_[index(o.process)].last_lines;
  const bool is_fatal = machines_[index(o.process)].is_client || !end->restarts || !WIFEXITED(end->status);
  command.failure = {o.at, end->status, is_fatal, {lines.begin(), lines.end()}};
}

}  // namespace faultline
