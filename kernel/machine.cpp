#include "kernel/machine.hpp"

#include <stdexcept>
#include <utility>

#include "kernel/core/activities.hpp"
#include "kernel/core/lifetime.hpp"
#include "kernel/core/loading.hpp"
#include "kernel/core/pipe.hpp"
#include "kernel/core/scheduler.hpp"
#include "kernel/core/signals.hpp"
#include "kernel/core/stop_causes.hpp"
#include "kernel/coverage/coverage_files.hpp"
#include "kernel/files/parts.hpp"
#include "kernel/net/inet_socket.hpp"
#include "kernel/net/network.hpp"
#include "kernel/net/own_connections.hpp"
#include "kernel/ptrace/cpu_profile.hpp"
#include "kernel/ptrace/tracer.hpp"
#include "kernel/snapshot/snapshot.hpp"

namespace faultline::kernel {

struct Machine::Parts {
  explicit Parts(MachineSetup setup) : kernel(std::move(setup)) {}

  static std::vector<Kernel*> kernels_of(const std::vector<Machine*>& machines) {
    std::vector<Kernel*> kernels(machines.size());
    std::ranges::transform(machines, kernels.begin(), [](Machine* machine) { return &machine->parts_->kernel; });
    return kernels;
  }

  Kernel kernel;
  /// No two real machines have the same clock, and many programs take their seed from it.
  Duration wall_at_start = kernel.setup.boot_time.value_or(first_boot) + kernel.setup.clock_offset +
                           Duration(Draws(Key(kernel.setup.seed, stream("wall clock"))).below(1'000'000));
  Draws& ids_at_boot = kernel.draws(stream("ids at boot"));
  Time given_time{};
  int commands = 0;
  std::map<int, std::shared_ptr<Description>> inputs;  ///< the writing ends of pipes, by command
  std::shared_ptr<Description> prepared_input;         ///< the reading end for the last Command::input
  std::size_t size_of_prepared_input = 0;
  OwnConnections connections{kernel.network->parts()};
};

std::optional<std::string> Machine::why_impossible() { return Tracer::why_impossible(); }

bool Machine::has_fixed_cpu() { return can_present_cpu_profile(); }

Machine::Machine(MachineSetup setup) {
  if (const auto reason = why_impossible()) throw std::runtime_error(*reason);
  parts_ = std::make_unique<Parts>(std::move(setup));
  set_time({}, {});
}

Machine::~Machine() {
  watch_streams([](const StreamData&) { return std::vector<MachineOutput::Event>(); });  // closing sockets calls it
}

void Machine::set_time(Time monotonic, Duration wall_ahead) {
  Clocks& clocks = parts_->kernel.clocks;
  parts_->given_time = monotonic;
  clocks.now = std::max(clocks.now, monotonic);
  clocks.wall_offset = parts_->wall_at_start + wall_ahead;
}

void Machine::set_fast_mode(bool is_on) { parts_->kernel.is_fast = is_on; }

MachineOutput Machine::go_on() {
  Kernel& kernel = parts_->kernel;
  parts_->connections.transfer();
  kernel.output.wakes = kernel.scheduler->run(parts_->given_time + std::chrono::microseconds(200));
  parts_->connections.transfer();  // a timer of TCP may have ended one
  note_needed_features(kernel);
  if (!kernel.output.events.empty()) kernel.output.wakes = kernel.clocks.now;
  return std::exchange(kernel.output, {});
}

Time Machine::now() const { return parts_->kernel.clocks.now; }
void Machine::reseed(std::uint64_t seed) { parts_->kernel.reseed(seed); }
void Machine::amend(const std::function<void(MachineSetup&)>& change) { change(parts_->kernel.setup); }

int Machine::start(const Command& command) {
  Kernel& kernel = parts_->kernel;
  Process& process = start_process(kernel, command);
  process.command = parts_->commands++;
  if (command.is_main) kernel.scheduler->tap().add_command(process.command);
  if (command.is_main && kernel.setup.counts_for_coverage)
    kernel.tracer->trap_functions(*kernel.find_thread(process.id));
  if (command.has_input || !command.input.empty()) {
    PipeEnds pipe = make_pipe(SIZE_MAX / 2);
    if (!command.input.empty()) {
      pipe.writing->write(command.input);
      parts_->prepared_input = pipe.reading;
      parts_->size_of_prepared_input = command.input.size();
    }
    process.descriptors.add({std::move(pipe.reading)});
    if (command.has_input) parts_->inputs[process.command] = std::move(pipe.writing);
  } else {
    process.descriptors.add({kernel.files->open(process, "/dev/null", O_RDONLY)});
  }
  process.descriptors.add({make_text_output(kernel, process.command, false, !command.has_input)});
  process.descriptors.add({make_text_output(kernel, process.command, true, true)});
  return process.command;
}

void Machine::give_input(int command, std::string_view bytes) {
  const auto input = parts_->inputs.find(command);
  if (input == parts_->inputs.end()) return;
  if (input->second->write(bytes) == -EPIPE) parts_->inputs.erase(input);
}

bool Machine::has_read_input() const {
  return parts_->prepared_input && parts_->prepared_input->unread() < parts_->size_of_prepared_input;
}

void Machine::receive(const Packet& packet) { parts_->kernel.network->receive(packet); }

void Machine::write_to_channel(std::string_view bytes) {
  parts_->kernel.channel_input += bytes;
  parts_->kernel.channel_received += bytes.size();
}

int Machine::connect(std::uint32_t address, std::uint16_t port) {
  return parts_->connections.connect(parts_->kernel.setup.present_address(address), port);
}
void Machine::listen(std::uint16_t port) { parts_->connections.listen(port); }
void Machine::send(int connection, std::string_view bytes) { parts_->connections.send(connection, bytes); }
void Machine::close(int connection) { parts_->connections.close(connection); }

void Machine::watch_streams(StreamWatch watch) { parts_->kernel.network->parts().stream_watch = std::move(watch); }

void Machine::release_stream(int connection) {
  if (const auto stream = parts_->kernel.network->parts().find_stream(connection)) stream->release();
}

void Machine::break_stream(int connection, std::string_view last_bytes) {
  if (const auto stream = parts_->kernel.network->parts().find_stream(connection))
    stream->break_with(last_bytes.empty() ? std::nullopt : std::optional(last_bytes));
}

void Machine::close_stream(int connection) {
  if (const auto stream = parts_->kernel.network->parts().find_stream(connection)) stream->break_with("");
}

std::size_t Machine::end_connections(const std::function<bool(std::uint32_t)>& is_chosen, bool is_orderly) {
  const Network::Parts& network = parts_->kernel.network->parts();
  std::vector<std::shared_ptr<Connection>> hit;
  for (const auto& [key, connection] : network.connections)
    if (connection->state == Connection::State::Open && !network.is_own(key.peer_address) &&
        is_chosen(key.peer_address))
      hit.push_back(connection);
  for (const auto& connection : hit) {
    if (is_orderly) connection->shutdown(true, true);
    else connection->abort(ECONNRESET);
  }
  return hit.size();
}

void Machine::watch_syscalls(std::function<bool(SyscallEvent&)> watch) {
  parts_->kernel.scheduler->tap().watch = std::move(watch);
}
void Machine::watch_stacks(std::function<void(StackEvent)> watch) {
  parts_->kernel.scheduler->watch_of_stacks = std::move(watch);
}
bool Machine::disturb_syscall(const SyscallFault& fault, Duration delay) {
  return parts_->kernel.scheduler->tap().disturb(fault, delay);
}
void Machine::release_syscalls() { parts_->kernel.scheduler->tap().release(); }

void Machine::kill_programs() {
  std::vector<MachineOutput::Text>& texts = parts_->kernel.output.texts;
  const std::size_t whole_lines = texts.size();
  kill_all_processes(parts_->kernel);
  for (std::size_t i = whole_lines; i < texts.size(); ++i) texts[i].is_cut = true;
  parts_->inputs.clear();
  parts_->connections.close_all();
}

void Machine::signal_command(int command, int signal) {
  Kernel& kernel = parts_->kernel;
  kernel.signalled_commands.insert(command);
  for (Process& process : kernel.processes)
    if (process.command == command) kernel.send_signal(process, signal_from(kernel.init, signal, SI_USER));
}

std::string Machine::lose_power() {
  Kernel& kernel = parts_->kernel;
  for (Thread& thread : kernel.threads) thread.robust_list = 0;  // without power, nothing can release a mutex
  kernel.scheduler->tap().forget_failed_syncs();
  kill_programs();
  // So a file with an id from before may name the new process itself, another one, or none.
  kernel.last_id = kernel.setup.first_pid - 1 + static_cast<int>(parts_->ids_at_boot.below(3));
  kernel.network->lose_power();
  kernel.output.packets.clear();
  kernel.clocks.monotonic_offset = Clocks{}.monotonic_offset - kernel.clocks.now.time_since_epoch();
  return kernel.files->lose_power();
}

void Machine::watch_file_changes(std::function<bool(const MachineOutput::Event&)> watch) {
  parts_->kernel.files->parts().disk.watch_of_changes = std::move(watch);
}
std::string Machine::ext4_objection() const { return parts_->kernel.files->parts().disk.ext4_objection; }
void Machine::set_disk(const DiskCondition& condition) { parts_->kernel.files->set_disk(condition); }
std::uint32_t Machine::flip_disk_bits(std::uint32_t count, Draws draws) {
  return parts_->kernel.files->flip_disk_bits(count, draws);
}
bool Machine::wipe_disk() { return parts_->kernel.files->wipe_disk(); }
std::uint64_t Machine::take_disk_effects() { return parts_->kernel.files->take_disk_effects(); }
bool Machine::has_disk_failed() const { return parts_->kernel.files->has_disk_failed(); }
void Machine::empty_tmpfs() { parts_->kernel.files->empty_tmpfs(); }
std::vector<std::string> Machine::disk_failures() const { return parts_->kernel.files->disk_failures(); }
void Machine::finish_late_syncs() { parts_->kernel.files->finish_late_syncs(); }
void Machine::sync_disk() { parts_->kernel.files->sync_disk(); }
void Machine::save_files(const std::string& folder) const { parts_->kernel.files->save_files(folder); }
std::optional<std::string> Machine::read_file(const std::string& path) const {
  return parts_->kernel.files->read_file(path);
}

bool Machine::is_listening() const {
  return std::ranges::any_of(parts_->kernel.network->parts().tcp_ports,
                             [](const auto& port) { return port.second->is_listening(); });
}
std::set<OpenPort> Machine::open_ports() const { return parts_->kernel.network->parts().open_ports(); }
ListenerLoad Machine::load_of_tcp_port(std::uint16_t port) const {
  return parts_->kernel.network->parts().load_of_tcp_port(port);
}
bool Machine::needs_ipv6() const { return parts_->kernel.network->parts().needs_ipv6; }
std::vector<std::string> Machine::activities_of_threads() const {
  return kernel::activities_of_threads(parts_->kernel);
}
std::uint64_t Machine::digest() const { return parts_->kernel.digest; }
const std::vector<std::string>& Machine::gaps() const { return parts_->kernel.gaps; }
std::vector<std::string> Machine::absent_calls() const {
  return {parts_->kernel.absent_calls.begin(), parts_->kernel.absent_calls.end()};
}
std::vector<std::string> Machine::host_files() const { return parts_->kernel.files->host_files(); }
std::vector<std::string> Machine::changed_host_files() const { return parts_->kernel.files->changed_host_files(); }
std::map<std::string, std::uint64_t> Machine::killed_loops() const { return parts_->kernel.killed_loops; }
bool Machine::is_at_preemption_point() const {
  return std::ranges::any_of(parts_->kernel.threads, &Thread::is_at_preemption_point);
}
std::set<std::pair<std::string, std::string>> Machine::programs() const { return parts_->kernel.files->programs(); }
std::uint64_t Machine::recorded_stops() const { return parts_->kernel.recorded_stops; }
void Machine::record_calls(std::vector<CallRecord>* records) { parts_->kernel.scheduler->records = records; }

ForkResult Machine::fork(const std::vector<Machine*>& machines) { return fork_machines(Parts::kernels_of(machines)); }
std::uint64_t Machine::memory_bytes(const std::vector<Machine*>& machines) {
  return memory_of_machines(Parts::kernels_of(machines));
}
const std::string& Machine::why_inexact() const { return parts_->kernel.why_inexact; }

std::unique_ptr<CoverageMeter> Machine::measure_coverage() { return make_coverage_meter(); }
std::vector<Machine::StoppedProcess> Machine::write_cores(const std::string& folder) {
  return kernel::write_cores(parts_->kernel, folder);
}
std::vector<Machine::StoppedProcess> Machine::detach() { return kernel::detach(parts_->kernel); }

}  // namespace faultline::kernel
