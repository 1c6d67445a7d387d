// Decides whether the end of a program is a crash, which is a bug even if the program restarts.
#include <sys/wait.h>

#include <algorithm>
#include <csignal>

#include "machines/computer/machine_setup.hpp"
#include "machines/runtime/machine_step.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

void MachineStep::note_received(const Packet& packet) {
  using Kind = Packet::Kind;
  if (packet.kind == Kind::Syn) computer_.was_called = true;
  if (state_.suite.run && packet.kind == Kind::Data) state_.suite.requests.see_received(packet.bytes);
  if (packet.kind != Kind::Data && packet.kind != Kind::Datagram && packet.kind != Kind::Syn) return;
  const MachineGroup& sender = group_of_process(scenario(), process_at_address(packet.from));
  if (packet.kind == Kind::Syn) {  // a gateway is a client too
    if (&sender != &group_ && computer_.machine().is_listening()) state_.startup.has_caller = true;
    return;
  }
  if (sender.is_client) {  // a request in the backlog counts only once it is accepted
    if (packet.kind == Kind::Datagram || !state_.startup.has_caller) state_.startup.has_heard_client = true;
    return;
  }
  computer_.finish.heard_server = time_of_run();
  if (!state_.startup.first_response) state_.startup.first_response = time_of_run();
}

void MachineStep::note_sent(const Packet& packet) {
  if (state_.suite.run && (packet.kind == Packet::Kind::Syn || packet.kind == Packet::Kind::Datagram))
    state_.suite.run->has_used_server = true;
  if (state_.suite.run && !packet.bytes.empty() && !packet.bytes.starts_with("GET /") &&
      !packet.bytes.starts_with("HEAD /"))
    state_.suite.run->may_have_written = true;
  if (state_.suite.run && packet.kind == Packet::Kind::Data) state_.suite.requests.see_sent(packet.bytes);
  if (packet.kind != Packet::Kind::Syn || state_.startup.has_called_server) return;
  state_.startup.has_called_server = !group_of_process(scenario(), process_at_address(packet.to)).is_client;
}

bool MachineStep::is_crash(const MachinePrograms::Running& ended, int status) const {
  if (has_stopped_for_fault(ended, status)) return false;
  // A script may survive the error of a child, but a pipeline also hides the exit code of its program.
  const bool is_main = role_of_command(group_, ended.command) == CommandRole::Main;
  const bool may_have_died = status != 0 || (is_main && ended.errors.ends_with_bug);
  if (may_have_died && ended.errors.shows_bug(status, time_of_run())) return true;
  return ended.errors.explains(status, time_of_run()) ? !awaits_dependency() : WIFSIGNALED(status);
}

/// Databases stop on purpose by a panic or abort() if they cannot trust their disk.
bool MachineStep::has_stopped_for_fault(const MachinePrograms::Running& running, int status) const {
  if (has_stopped_for_injected_error(running, status)) return true;
  return running.cause == kernel::StopCause::DiskError && group_.restart != MachineGroup::Restart::No &&
         (WIFEXITED(status) || WTERMSIG(status) == SIGABRT) && !running.errors.shows_bug(status, time_of_run());
}

/// A job that exits with 0 has just finished.
bool MachineStep::has_stopped_for_injected_error(const MachinePrograms::Running& running, int status) const {
  const bool may_be_deliberate = WIFEXITED(status) || WTERMSIG(status) == SIGABRT || WTERMSIG(status) == SIGKILL;
  return running.cause == kernel::StopCause::InjectedError && !group_.is_client && may_be_deliberate &&
         (status != 0 || computer_.has_listened) && !running.errors.shows_bug(status, time_of_run());
}

/// Many programs wait for their database by failing to start. A database that is starting up may still respond.
bool MachineStep::awaits_dependency() const {
  constexpr Duration longest_startup = std::chrono::seconds(1);
  const MachinePrograms::Startup& startup = state_.startup;
  return startup.has_called_server && !startup.has_heard_client &&
         time_of_run() - startup.first_response.value_or(time_of_run()) < longest_startup;
}

bool MachineStep::accepts_crash(const std::string& report) const {
  return std::ranges::any_of(group_.accepted_crashes, [&](const std::string& text) { return report.contains(text); });
}

}  // namespace faultline
