// impossible.cpp: Machine on a computer that is not Linux on x86-64. No machine can be made, so no member is called.
#if !defined(__linux__) || !defined(__x86_64__)
#include <stdexcept>

#include "kernel/machine.hpp"
#include "sim/machines/function_coverage.hpp"
#include "sim/machines/stack_event.hpp"

namespace faultline::kernel {
namespace {

constexpr const char* wrong_platform = "machines cannot run: they need Linux on an x86-64 processor";
[[noreturn]] void refuse_platform() { throw std::runtime_error(wrong_platform); }

}  // namespace

struct Machine::Parts {};

std::optional<std::string> Machine::why_impossible() { return wrong_platform; }
bool Machine::has_fixed_cpu() { return false; }
Machine::Machine(MachineSetup) { refuse_platform(); }  // NOLINT(performance-unnecessary-value-param)
Machine::~Machine() = default;

void Machine::set_time(Time, Duration) { refuse_platform(); }
void Machine::set_fast_mode(bool) { refuse_platform(); }
MachineOutput Machine::go_on() { refuse_platform(); }
Time Machine::now() const { refuse_platform(); }
void Machine::reseed(std::uint64_t) { refuse_platform(); }
void Machine::amend(const std::function<void(MachineSetup&)>&) { refuse_platform(); }
int Machine::start(const Command&) { refuse_platform(); }
void Machine::give_input(int, std::string_view) { refuse_platform(); }
bool Machine::has_read_input() const { refuse_platform(); }
void Machine::receive(const Packet&) { refuse_platform(); }
void Machine::write_to_channel(std::string_view) { refuse_platform(); }
std::vector<std::string> Machine::activities_of_threads() const { refuse_platform(); }
void Machine::kill_programs() { refuse_platform(); }
std::string Machine::lose_power() { refuse_platform(); }
void Machine::signal_command(int, int) { refuse_platform(); }
int Machine::connect(std::uint32_t, std::uint16_t) { refuse_platform(); }
void Machine::send(int, std::string_view) { refuse_platform(); }
void Machine::close(int) { refuse_platform(); }
void Machine::watch_streams(StreamWatch) { refuse_platform(); }  // NOLINT(performance-unnecessary-value-param)
void Machine::release_stream(int) { refuse_platform(); }
void Machine::break_stream(int, std::string_view) { refuse_platform(); }
void Machine::close_stream(int) { refuse_platform(); }
std::size_t Machine::end_connections(const std::function<bool(std::uint32_t)>&, bool) { refuse_platform(); }
bool Machine::is_listening() const { refuse_platform(); }
// NOLINTNEXTLINE(performance-unnecessary-value-param)
void Machine::watch_file_changes(std::function<bool(const MachineOutput::Event&)>) { refuse_platform(); }
// NOLINTNEXTLINE(performance-unnecessary-value-param)
void Machine::watch_stacks(std::function<void(StackEvent)>) { refuse_platform(); }
// NOLINTNEXTLINE(performance-unnecessary-value-param)
void Machine::watch_syscalls(std::function<bool(SyscallEvent&)>) { refuse_platform(); }
bool Machine::disturb_syscall(const SyscallFault&, Duration) { refuse_platform(); }
void Machine::release_syscalls() { refuse_platform(); }
std::set<OpenPort> Machine::open_ports() const { refuse_platform(); }
ListenerLoad Machine::load_of_tcp_port(std::uint16_t) const { refuse_platform(); }
std::unique_ptr<CoverageMeter> Machine::measure_coverage() { refuse_platform(); }
void Machine::listen(std::uint16_t) { refuse_platform(); }
std::string Machine::ext4_objection() const { refuse_platform(); }
void Machine::set_disk(const DiskCondition&) { refuse_platform(); }
std::uint32_t Machine::flip_disk_bits(std::uint32_t, Draws) { refuse_platform(); }
bool Machine::wipe_disk() { refuse_platform(); }
std::uint64_t Machine::take_disk_effects() { refuse_platform(); }
bool Machine::has_disk_failed() const { refuse_platform(); }
bool Machine::needs_ipv6() const { refuse_platform(); }
void Machine::empty_tmpfs() { refuse_platform(); }
std::vector<std::string> Machine::disk_failures() const { refuse_platform(); }
void Machine::finish_late_syncs() { refuse_platform(); }
void Machine::sync_disk() { refuse_platform(); }
void Machine::save_files(const std::string&) const { refuse_platform(); }
std::optional<std::string> Machine::read_file(const std::string&) const { refuse_platform(); }
std::uint64_t Machine::digest() const { refuse_platform(); }
std::uint64_t Machine::recorded_stops() const { refuse_platform(); }
const std::vector<std::string>& Machine::gaps() const { refuse_platform(); }
std::vector<std::string> Machine::absent_calls() const { refuse_platform(); }
std::vector<std::string> Machine::host_files() const { refuse_platform(); }
std::vector<std::string> Machine::changed_host_files() const { refuse_platform(); }
std::map<std::string, std::uint64_t> Machine::killed_loops() const { refuse_platform(); }
bool Machine::is_at_preemption_point() const { refuse_platform(); }
std::set<std::pair<std::string, std::string>> Machine::programs() const { refuse_platform(); }
void Machine::record_calls(std::vector<CallRecord>*) { refuse_platform(); }
ForkResult Machine::fork(const std::vector<Machine*>&) { refuse_platform(); }
std::uint64_t Machine::memory_bytes(const std::vector<Machine*>&) { refuse_platform(); }
const std::string& Machine::why_inexact() const { refuse_platform(); }
std::vector<Machine::StoppedProcess> Machine::write_cores(const std::string&) { refuse_platform(); }
std::vector<Machine::StoppedProcess> Machine::detach() { refuse_platform(); }

}  // namespace faultline::kernel
#endif
