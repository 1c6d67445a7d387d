// Linux Machine: a process that runs the commands of its group of "machines" (docs/machines.md).
//
// Model: fail-recovery. A crash is a loss of power, and a kill ends only the programs. Each restart runs the commands
// again, on the same disk. Guarantees: none of its own. The packets of the machine are messages, and each line that its
// programs write is a note in the trace.
#include "nodes/last_words.hpp"
#include "nodes/machines/cannot_start.hpp"
#include "nodes/machines/computer_of_group.hpp"
#include "nodes/machines/machine_log.hpp"
#include "nodes/machines/machine_packets.hpp"
#include "nodes/machines/machine_setup.hpp"
#include "nodes/machines/ports.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {

struct MachineTimer {
  /// The first command may start.
  struct Begin {};
  /// A command that has ended starts again.
  struct Again {
    std::uint32_t command;
  };
};

/// The commands of a machine.
struct MachinePrograms {
  static constexpr bool runs_program = true;  ///< see Algorithm::runs_program
  struct Running {
    std::uint32_t command;
    nodes::LastWords last;
  };
  std::map<std::int32_t, Running> running;  ///< by the number of Machine::start()
  std::map<std::int32_t, Running> daemons;  ///< the same, of those with MachineReport::Ended::leaves_daemon
  std::uint32_t restarting = 0;             ///< commands that wait for MachineTimer::Again
  MachineLog log;
  PacketSender sender;
};

/// What a machine does in one step.
class MachineStep {
 public:
  MachineStep(Context& ctx, MachinePrograms& state)
      : ctx_(ctx),
        state_(state),
        computer_(Computer::of<ComputerOfGroup>(ctx, [&] { return setup_of_machine(scenario(), ctx.self()); })),
        group_(group_of_process(scenario(), ctx.self())) {}

  void boot() {
    computer_.forget_timers();
    starting_machine([&] { state_.log.leader = LeaderByLog(*ctx_.step().equipment, ctx_.self()); });
    ctx_.report(MachineReport::Booted{computer_.name(), static_cast<std::uint32_t>(group_.commands.size())});
    const Duration wait = Time{group_.start} - monotonic_time_of(ctx_);
    if (wait > Duration{}) ctx_.set_timer(wait, MachineTimer::Begin{});
    else start_from(computer_.is_set_up ? group_.setup.size() : 0);
    go_on();
  }
  /// Starts this command of the set-up, or else all the others.
  void start_from(std::size_t command) {
    if (command == 0 && computer_.is_setting_up) {
      ctx_.note("[the set-up was interrupted, and begins again on a fresh disk]");
      computer_.at(ctx_).wipe_disk();
    }
    computer_.is_setting_up = command < group_.setup.size();
    if (computer_.is_setting_up) return start(command);
    if (!std::exchange(computer_.is_set_up, true) && command > 0) computer_.at(ctx_).sync_disk();
    for (std::size_t i = 0; i < group_.commands.size(); ++i) start(command + i);
  }
  void start(std::size_t command) {
    const auto number = static_cast<std::uint32_t>(command);
    const auto started = computer_.start(
        ctx_, number, starting_machine([&] { return command_of_machine(scenario(), ctx_.self(), written(number)); }));
    ctx_.report(MachineReport::Started{number, command < group_.setup.size()});
    if (const auto* why = std::get_if<std::string>(&started)) {
      constexpr int as_in_a_shell = 127 << 8;
      ctx_.note("[" + *why + "]");
      report_end(number, as_in_a_shell, ", because the machine " + *why, false);
    } else {
      state_.running[std::get<int>(started)] = {number, {}};
      if (!group_.is_client && command >= group_.setup.size()) computer_.note_serving();
    }
  }
  void start_again(std::uint32_t command) {
    --state_.restarting;
    start(command);
  }
  void receive(const nodes::Packet& packet) { computer_.at(ctx_).receive(packet); }
  void go_on() { carry_out(computer_.go_on(ctx_)); }
  void wake(const MachineWake& timer) { carry_out(computer_.wake(ctx_, timer)); }

 private:
  const Scenario& scenario() const {
    if (!ctx_.step().equipment) throw std::runtime_error("machines run only in a simulation from a seed");
    return ctx_.step().equipment->scenario();
  }
  const MachineCommand& written(std::uint32_t command) const {
    return command < group_.setup.size() ? group_.setup[command] : group_.commands[command - group_.setup.size()];
  }

  /// Null if the command has ended.
  nodes::LastWords* last_words_of(int started) {
    for (auto* commands : {&state_.running, &state_.daemons})
      if (const auto found = commands->find(started); found != commands->end()) return &found->second.last;
    return nullptr;
  }

  /// Lines come before packets, because a program usually logs what it is going to tell others.
  void carry_out(nodes::MachineOutput output) {
    for (const auto& line : output.texts) state_.log.see(ctx_, line, last_words_of(line.command));
    for (const auto& line : output.unfinished) state_.log.see_unfinished(ctx_, line);
    for (nodes::Packet& packet : output.packets) state_.sender.send(ctx_, computer_, std::move(packet));
    const std::size_t left = state_.running.size() - output.ends.size();
    for (const auto& crash : output.crashes) note_crash(crash);
    for (const auto& end : output.ends) note_end(end);
    for (const int started : output.emptied) note_end_of_daemon(started);
    if (!output.ends.empty() && state_.running.size() > left) go_on();  // the next command has started
  }

  void note_crash(const nodes::MachineOutput::Crash& crash) {
    const nodes::LastWords* const last = last_words_of(crash.command);
    ctx_.note("[the child " + crash.program + " " + words_for_status(crash.status) + "]");
    ctx_.report(MachineReport::ChildCrashed{crash.program, crash.status, last ? last->clause() : ""});
  }

  void note_end(const nodes::MachineOutput::End& end) {
    const MachinePrograms::Running ended = std::move(state_.running.extract(end.command).mapped());
    const bool leaves_daemon = end.leaves_others && end.status == 0 && !group_.is_client &&
                               ended.command >= group_.setup.size() && group_.restart != MachineGroup::Restart::Always;
    if (leaves_daemon) state_.daemons[end.command] = ended;
    report_end(ended.command, end.status, ended.last.clause(), leaves_daemon);
  }
  void note_end_of_daemon(int started) {
    const auto daemon = state_.daemons.extract(started);
    if (!daemon) return;
    ctx_.report(MachineReport::DaemonEnded{daemon.mapped().command});
    note_if_nothing_runs();
  }
  void note_if_nothing_runs() {
    if (!state_.running.empty() || !state_.daemons.empty()) return;
    computer_.leads_since.reset();
    if (state_.restarting == 0) computer_.note_idle();
  }
  void report_end(std::uint32_t command, int status, const std::string& last_words, bool leaves_daemon) {
    constexpr Duration before_restart = std::chrono::milliseconds(100);
    const bool is_setup = command < group_.setup.size();
    const bool restarts = status != 0 ? group_.restart != MachineGroup::Restart::No
                                      : group_.restart == MachineGroup::Restart::Always && !is_setup;
    const std::string& path = written(command).front();
    const std::string program = path.substr(path.rfind('/') + 1);
    ctx_.note("[" + program + " " + words_for_status(status) + (leaves_daemon ? ", and its children go on]" : "]"));
    ctx_.report(MachineReport::Ended{command, program, status, last_words, restarts, is_setup, leaves_daemon});
    if (restarts) ++state_.restarting;
    note_if_nothing_runs();
    if (restarts) ctx_.set_timer(before_restart, MachineTimer::Again{command});
    else if (is_setup && status == 0) start_from(command + 1);
  }

  Context& ctx_;
  MachinePrograms& state_;
  ComputerOfGroup& computer_;
  const MachineGroup& group_;
};

template <class P> struct MachineOfPort {
  using Port = P;
  static constexpr bool is_client = std::is_same_v<P, LinuxClients>;
  static constexpr std::string_view name = is_client ? "LinuxClient" : "LinuxMachine";
  static constexpr About about{.title = is_client ? "Linux Client" : "Linux Machine",
                               .source = "Linux",
                               .model = Model::FailRecovery,
                               .tolerates = "N",
                               .summary = is_client ? "Runs unmodified programs of Linux that use the other machines."
                                                    : "Runs unmodified programs of Linux in simulated time."};
  using Messages = types<IpPacket::Syn, IpPacket::SynAck, IpPacket::Data, IpPacket::Ack, IpPacket::Fin, IpPacket::Reset,
                         IpPacket::Datagram, IpPacket::Unreachable>;
  using Timers = types<MachineWake, MachineTimer::Begin, MachineTimer::Again>;
  using Reports =
      types<MachineReport::Booted, MachineReport::Started, MachineReport::Ended, MachineReport::WroteWrongMark,
            MachineReport::WasGivenUp, MachineReport::DaemonEnded, MachineReport::ChildCrashed>;

  MachinePrograms programs;

  std::optional<ProcessId> leader() const { return programs.log.leader.leader(); }

  void on(Context& ctx, const Start&) { MachineStep(ctx, programs).boot(); }
  void on(Context& ctx, const MachineWake& timer) { MachineStep(ctx, programs).wake(timer); }
  void on(Context& ctx, const MachineTimer::Begin&) {
    MachineStep step(ctx, programs);
    step.start_from(0);
    step.go_on();
  }
  void on(Context& ctx, const MachineTimer::Again& timer) {
    MachineStep step(ctx, programs);
    step.start_again(timer.command);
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

template const Algorithm& algorithm<MachineOfPort<LinuxServers>>();
template const Algorithm& algorithm<MachineOfPort<LinuxClients>>();

}  // namespace faultline
