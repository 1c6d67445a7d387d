#include "kernel/ptrace/tracer.hpp"

#include <sys/syscall.h>

#include <cstring>
#include <filesystem>
#include <stdexcept>
#include <utility>

#include "kernel/coverage/function_traps.hpp"
#include "kernel/files/file_system.hpp"
#include "kernel/ptrace/host_limits.hpp"
#include "kernel/ptrace/instructions.hpp"
#include "kernel/ptrace/probe.hpp"
#include "kernel/ptrace/random_device.hpp"
#include "kernel/ptrace/regions.hpp"
#include "kernel/ptrace/shared_memory.hpp"
#include "kernel/ptrace/spawn.hpp"
#include "kernel/ptrace/spin.hpp"
#include "kernel/ptrace/supervisor.hpp"
#include "kernel/ptrace/timed_loop.hpp"

namespace faultline::kernel {
namespace {

// On Linux, timers would fire and other threads would run during a computation this long, which spans many time slices.
constexpr Duration notable_computation = 500ms;

Duration real_cpu_time_of(const Process& process) {
  clockid_t clock = 0;
  timespec used{};
  if (clock_getcpuclockid(process.real_id, &clock) == 0) clock_gettime(clock, &used);
  return to_duration(used);
}

/// Returns the address of a list of pointers that ends with null.
Address copy_texts_to_scratch(SharedMemory& shared, const std::vector<std::string>& texts) {
  std::string pointers;
  for (const std::string& text : texts) pointers += bytes_of(shared.copy_to_scratch(text));
  return shared.copy_to_scratch(pointers += bytes_of(Address{0}));
}

/// Scans each file once for all machines and runs of this thread.
RandomDeviceInFile find_random_device_once(const std::string& path) {
  constexpr std::size_t most_files = 1024;  // the files of stores have new paths in each run
  thread_local std::map<std::pair<std::string, std::filesystem::file_time_type>, RandomDeviceInFile> known;
  if (known.size() == most_files) known.clear();
  std::error_code ignored;
  const auto [entry, is_new] = known.try_emplace({path, std::filesystem::last_write_time(path, ignored)});
  if (is_new) entry->second = find_random_device(path);
  return entry->second;
}

bool can_inspect(const Tracee& tracee) {
  try {
    tracee.get<char>(tracee.registers.rsp);
    return !regions_of(tracee).empty();
  } catch (const Errno&) {
    return false;
  }
}

}  // namespace

struct Tracer::State {
  Kernel& kernel;
  std::shared_ptr<Supervisor> supervisor;
  SharedMemory shared;
  Time watched_since{};
  std::map<int, Duration> cpu_times{};  // of processes, when they were first looked at since then
  std::uint64_t turns = 0;
  std::map<int, Duration> stepping_times{};  // by process
  HostLimits limits = host_limits();

  /// Real CPU time without that of single-stepping, which grows with the host's load.
  Duration computing_time_of(const Process& process) { return real_cpu_time_of(process) - stepping_times[process.id]; }

  /// Does the process compute so much between its calls that the simulated time nearly stands still?
  bool holds_time_back(const Process& process) {
    if (++turns % 64 != 0) return false;
    if (kernel.clocks.now - watched_since > 100ms) {
      watched_since = kernel.clocks.now;
      cpu_times.clear();
    }
    const Duration used = computing_time_of(process);
    const Duration most = std::max<Duration>(3 * kernel.setup.longest_computation, 100ms);
    return used - cpu_times.try_emplace(process.id, used).first->second > most;
  }

  void hide_random_device(Tracee& tracee, const std::string& name, const MemoryRegion& region) {
    if (!region.has_file() || !region.is_executable || region.is_shared) return;
    const auto [offset, is_without_symbol] = find_random_device_once(region.path);
    const bool is_inside = offset && *offset - region.offset < region.to - region.from;
    const bool is_left =
        is_without_symbol || (is_inside && !replace_random_device(tracee, region.from + *offset - region.offset));
    if (is_left && !trap_cpuid(tracee, UINT64_MAX))
      kernel.note_gap(name + " has a std::random_device that may use rdrand, which Faultline cannot hide on this host");
  }

  void note_denied_memory(const Process& process) const {
    if (limits.on_memory.empty()) return;
    kernel.note_gap("the host denied " + process.name + " memory", "run Faultline without " + limits.on_memory);
  }

  /// Returns false if the stop is no watched_allocation. Otherwise the call is completed as if it had not stopped.
  bool complete_allocation(Thread& thread) const {
    Tracee& tracee = thread.tracee;
    if (limits.on_memory.empty() || !tracee.is_before_call() || tracee.filter_data() != watched_allocation)
      return false;
    const auto number = static_cast<long>(tracee.registers.orig_rax);
    const long result = tracee.run(number, tracee.arguments());
    if (number == SYS_brk ? std::cmp_less(result, tracee.arguments()[0]) : result == -ENOMEM)
      note_denied_memory(thread.process);
    tracee.answer(result);
    return true;
  }

  void set_preemption_points(Thread& thread) const {
    const auto points = kernel.setup.preemption_points.find(thread.process.name);
    if (points != kernel.setup.preemption_points.end() && !thread.tracee.set_breakpoints(points->second))
      kernel.note_gap("the host cannot set the hardware breakpoints of \"preempt_at\" in " + thread.process.name);
  }

  /// Runs the thread until a stop that does not depend on real time. Without a stop, it spins or computes without end.
  Spin run_to_stop(Thread& thread, int signal) {
    Tracee& tracee = thread.tracee;
    Spin spin;
    if (std::exchange(tracee.is_spinning, false) && signal == 0) spin = follow_cycle(tracee);
    std::optional<Duration> began;
    SpinSearch search;
    while (!spin.is_cycle && !spin.stop) {
      const Stop stop = tracee.resume(std::exchange(signal, 0));
      if (stop.kind != Stop::Kind::Watchdog && !complete_allocation(thread)) return {.stop = stop};
      const Duration total = computing_time_of(thread.process);
      if (!began) began = total;
      const Duration used = total - *began;
      if (stop.kind == Stop::Kind::Watchdog) {
        spin = search.run_if_due(tracee, used).value_or(spin);
        stepping_times[thread.process.id] += computing_time_of(thread.process) - total;
      }
      if (used > notable_computation)
        kernel.note_missing("preemption of " + thread.process.name + " in a long computation");
      if (used > kernel.setup.longest_computation) break;
    }
    tracee.is_spinning = spin.is_cycle;
    return spin;
  }

  /// Returns nothing if the probe has arrived.
  std::optional<Spin> run_turn(Thread& thread, int signal, Probe* probe) {
    if (thread.tracee.is_before_call()) count_call_for_cpuid(thread.tracee);
    set_preemption_points(thread);
    if (!probe && signal != 0) return run_to_stop(thread, signal);
    const auto run = [&] { return run_to_stop(thread, 0); };
    if (!probe) return run_with_loop_searches(thread, shared.layout(), run);
    cpu_times.erase(thread.process.id);  // single steps are no computation
    return run_probe(thread.tracee, *probe, run);
  }

  /// Returns false if the signal is for the program.
  bool answer_signal(Thread& thread, int signal) {
    constexpr int from_filter = 1;  // SYS_SECCOMP
    Tracee& tracee = thread.tracee;
    if (signal == SIGSYS && tracee.signal_info().si_code == from_filter) {
      kernel.note_gap(thread.process.name + " made a call of i386 or x32, which Faultline lacks");
      tracee.answer(-ENOSYS);
      return true;
    }
    if (signal != SIGSEGV || !answer_instruction(tracee, kernel.clocks.read(CLOCK_MONOTONIC).count())) return false;
    kernel.clocks.now += Duration(SharedLayout::cost_of_clock_read);
    tracee.undo_fault(shared.copy_to_scratch(std::string(32, 0)));
    return true;
  }

  /// After execve there is no way back. So a failure ends the process, and its next turn tells that.
  void give_up(Thread& thread, const std::string& cause) const {
    kernel.note_gap(cause);
    if (!thread.tracee.has_ended()) kill(thread.tracee.id(), SIGKILL);
  }
};

std::optional<std::string> Tracer::why_impossible() {
  static const std::optional<std::string> cause = []() -> std::optional<std::string> {
    try {
      const Tracee probe = spawn_isolated(nullptr, nullptr);
      const bool can_read = can_inspect(probe);
      kill(probe.id(), SIGKILL);
      probe.wait_for_end();
      if (!can_read) return "machines cannot run: this system has no /proc, or forbids process_vm_readv";
      return std::nullopt;
    } catch (const std::runtime_error& error) {
      return error.what();
    }
  }();
  return cause;
}

Tracer::Tracer(Kernel& kernel)
    : state_(new State{kernel, Supervisor::of_this_thread(), SharedMemory(kernel.files->store())}) {}
Tracer::~Tracer() = default;

void Tracer::continue_in_branch() {
  state_->supervisor = Supervisor::of_this_thread();
  state_->shared.move_to(state_->kernel.files->store());
  state_->cpu_times.clear();  // the CPU clocks of the copied processes start at zero
  state_->stepping_times.clear();
}

void Tracer::begin_work() { state_->supervisor->begin_work(); }
void Tracer::end_work() { state_->supervisor->end_work(); }
Address Tracer::copy_to_scratch(std::string_view bytes) { return state_->shared.copy_to_scratch(bytes); }
PreparedResults& Tracer::prepared_results() { return state_->shared.layout().prepared; }

void Tracer::note_denied_memory(const Process& process) { state_->note_denied_memory(process); }

Tracee Tracer::spawn() {
  for (const std::string& limit : state_->limits.names) state_->kernel.note_missing("more than the host's " + limit);
  return spawn_isolated(state_->kernel.files->store().c_str(), &state_->shared.layout());
}

long Tracer::execute(Thread& thread, const std::string& real_path, const std::vector<std::string>& arguments,
                     const std::vector<std::string>& environment) {
  std::size_t size = 0, count = 0;
  for (const auto* texts : {&arguments, &environment})
    for (const std::string& text : *texts) size += text.size() + 1 + sizeof(Address), ++count;
  if (size > most_argument_bytes || size + 16 * count > sizeof(SharedLayout::scratch) - 8192) return -E2BIG;

  SharedMemory& shared = state_->shared;
  Tracee& tracee = thread.tracee;
  shared.clear_scratch();
  const long result =
      tracee.run(SYS_execve, {shared.copy_to_scratch(real_path), copy_texts_to_scratch(shared, arguments),
                              copy_texts_to_scratch(shared, environment)});
  if (result != 0) return result;
  tracee.answer(0);
  tracee.traps.reset();
  tracee.pause_searches = {};
  tracee.count_searches = {};

  constexpr std::uint64_t code_of_64_bits = 0x33;
  const std::string name = arguments.empty() ? "a program" : arguments[0];
  if (tracee.registers.cs != code_of_64_bits) {
    state_->give_up(thread, name + " is a program of 32 bits, which Faultline cannot run");
    return 0;
  }
  try {
    shared.prepare_program(tracee, state_->kernel.random, thread.process.credentials);
    tracee.calls_with_trapped_cpuid = 0;  // execve has ended the trap
    trap_cpuid(tracee);
    for (const MemoryRegion& region : regions_of(tracee)) state_->hide_random_device(tracee, name, region);
  } catch (const Errno& error) {
    state_->give_up(thread, "Faultline cannot prepare " + name + ": " + std::strerror(error.number));
  }
  return 0;
}

void Tracer::prepare_code(Thread& thread, Address address, const std::string& path) {
  trap_cpuid(thread.tracee);
  for (const MemoryRegion& region : regions_of(thread.tracee)) {
    if (address < region.from || region.to <= address) continue;
    state_->hide_random_device(thread.tracee, thread.process.name, region);
    if (thread.tracee.traps && !region.is_shared)
      thread.tracee.traps->set(thread.tracee, region, std::filesystem::path(path).filename());
  }
}

/// The program is the first mapping with code. A second one would be its dynamic loader.
void Tracer::trap_functions(Thread& thread) {
  if (!is_coverage_measured()) return;
  thread.tracee.traps = std::make_shared<FunctionTraps>();
  for (const MemoryRegion& region : regions_of(thread.tracee))
    if (region.has_file() && region.is_executable && !region.is_shared)
      return thread.tracee.traps->set(thread.tracee, region, thread.process.name);
}

Turn Tracer::run(Thread& thread, int signal, std::int64_t free_clock_reads, Probe* probe) {
  if (state_->holds_time_back(thread.process)) return {Turn::Kind::Endless};
  Clocks& clocks = state_->kernel.clocks;
  SharedLayout& layout = state_->shared.layout();
  layout.monotonic = clocks.read(CLOCK_MONOTONIC).count();
  layout.wall = clocks.read(CLOCK_REALTIME).count();
  layout.clock_reads = 0;
  layout.free_clock_reads = static_cast<std::int32_t>(free_clock_reads);
  layout.reads_before_stop = layout.free_clock_reads;
  state_->shared.clear_scratch();
  const std::optional<Spin> end = state_->run_turn(thread, signal, probe);
  const auto clock_reads = std::clamp<std::int64_t>(layout.clock_reads, 0, SharedLayout::clock_reads_in_turn);
  clocks.now += Duration(clock_reads * SharedLayout::cost_of_clock_read);

  if (!end) return {Turn::Kind::Arrived};
  const auto& [is_cycle, stop, loop] = *end;
  if (is_cycle) return {Turn::Kind::Spins};
  if (!stop) return {.kind = Turn::Kind::Endless, .loop = loop == UINT64_MAX ? 0 : loop};
  if (stop->kind == Stop::Kind::Call) return {Turn::Kind::Call, 0, clock_reads};
  if (stop->kind != Stop::Kind::Signal) return {Turn::Kind::Ended};
  if (stop->signal == SIGTRAP && thread.tracee.is_at_breakpoint()) {
    thread.tracee.registers.eflags |= resume_flag;
    return {Turn::Kind::Preempted};
  }
  const bool may_be_rdtsc = stop->signal == SIGSEGV && !is_at_cpuid(thread.tracee);
  if (state_->answer_signal(thread, stop->signal))
    return {Turn::Kind::Instruction, 0, clock_reads + (may_be_rdtsc ? 1 : 0)};
  return {Turn::Kind::Signal, stop->signal};
}

}  // namespace faultline::kernel
