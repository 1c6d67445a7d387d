// Linux Machine: a process that runs the commands of its group of "machines" (docs/guide/machines.md).
//
// Model: fail-recovery. A crash is a loss of power, and a kill ends only the programs. Each restart runs the commands
// again, on the same disk. Guarantees: none of its own. The packets of the machine are messages, and each line that its
// programs write is a note in the trace.
#include "machines/computer/ports.hpp"
#include "machines/group/history_lines.hpp"
#include "machines/runtime/machine_step.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {

template <class P> struct MachineOfPort {
  using Port = P;
  static constexpr bool is_client = std::is_same_v<P, LinuxClients>;
  static constexpr std::string_view name = is_client ? "LinuxClient" : "LinuxMachine";
  static constexpr About about{.title = is_client ? "Linux Client" : "Linux Machine",
                               .source = "Linux",
                               .model = Model::FailRecovery,
                               .tolerates = "N",
                               .summary = is_client ? "Runs unmodified Linux binaries that use the other machines."
                                                    : "Runs unmodified Linux binaries in simulated time."};
  using Messages = IpPacket::All;
  using Timers =
      types<MachineWake, MachineTimer::Begin, MachineTimer::Again, MachineTimer::Agenda, MachineTimer::Health>;
  using Reports =
      types<MachineReport::Booted, MachineReport::Started, MachineReport::Ended, MachineReport::WroteWrongMark,
            MachineReport::WasGivenUp, MachineReport::DaemonEnded, MachineReport::ChildCrashed, MachineReport::Waits,
            MachineReport::BecameReady, MachineReport::BeganUpgrade, MachineReport::Upgraded,
            MachineReport::WroteForbiddenText, HistoryReport::Declared, HistoryReport::Line,
            HistoryReport::CommandEnded, MachineReport::SanitizerReported, MachineReport::WroteAgreedText,
            MachineReport::JobAborted, MpiReport::Called, MachineReport::WasHealthy, MachineReport::WroteExclusiveText,
            MachineReport::MustServeAgain, MachineReport::ActionEnded, MachineReport::SuiteEnded>;

  MachinePrograms programs;

  std::optional<ProcessId> leader() const { return programs.log.leader.leader(); }

  void on(Context& ctx, const Start&) {
    MachineStep step(ctx, programs);
    step.boot();
    step.go_on();
  }
  void on(Context& ctx, const MachineWake& timer) { MachineStep(ctx, programs).wake(timer); }
  void on(Context& ctx, const MachineTimer::Begin&) {
    MachineStep step(ctx, programs);
    step.begin();
    step.go_on();
  }
  void on(Context& ctx, const MachineTimer::Again& timer) {
    MachineStep step(ctx, programs);
    step.start_again(timer.command);
    step.go_on();
  }
  void on(Context& ctx, const MachineTimer::Agenda& timer) {
    MachineStep step(ctx, programs);
    step.look(timer);
    step.go_on();
  }
  void on(Context& ctx, const MachineTimer::Health& timer) {
    MachineStep step(ctx, programs);
    step.check_health(timer);
    step.go_on();
  }
  template <class Message>
    requires listed<Message, Messages>
  void on(Context& ctx, ProcessId, const Message& m) {
    MachineStep step(ctx, programs);
    step.receive(m.packet);
    step.go_on();
  }
};

/// A machine whose program uses our libmpi (docs/guide/mpi_programs.md).
struct MpiRank {
  using Machine = MachineOfPort<LinuxServers>;
  using Port = LinuxServers;
  static constexpr About about{.title = "MPI Rank",
                               .source = "MPI 3.1",
                               .model = Model::FailRecovery,
                               .tolerates = "N",
                               .summary = "Runs an unmodified MPI program as one rank of a simulated job."};
  static constexpr Property properties[] = {property_of_mpi_calls};
  using Messages = types<IpPacket::Syn, IpPacket::SynAck, IpPacket::Data, IpPacket::Ack, IpPacket::Fin, IpPacket::Reset,
                         IpPacket::Datagram, IpPacket::Unreachable, Mpi::Message, Mpi::Collective, Mpi::Window,
                         Mpi::Acknowledgement, Mpi::Abort>;
  using Timers = Machine::Timers;
  using Reports = Machine::Reports;

  Machine machine;

  std::optional<ProcessId> leader() const { return machine.leader(); }

  template <class Event>
    requires(listed<Event, Timers> || std::is_same_v<Event, Start>)
  void on(Context& ctx, const Event& event) {
    machine.on(ctx, event);
  }
  template <class Message>
    requires listed<Message, Messages>
  void on(Context& ctx, ProcessId from, const Message& m) {
    MachineStep step(ctx, machine.programs);
    if constexpr (listed<Message, IpPacket::All>) step.receive(m.packet);
    else if constexpr (std::is_same_v<Message, Mpi::Abort>) step.leave_job();
    else step.receive(from, m.frame);
    step.go_on();
  }
};

template const Algorithm& algorithm<MpiRank>();
template const Algorithm& algorithm<MachineOfPort<LinuxServers>>();
template const Algorithm& algorithm<MachineOfPort<LinuxClients>>();

}  // namespace faultline
