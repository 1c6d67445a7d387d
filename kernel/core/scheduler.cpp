#include "kernel/core/scheduler.hpp"

#include <spdlog/fmt/fmt.h>

#include <sstream>
#include <utility>

#include "kernel/calls/call.hpp"
#include "kernel/core/lifetime.hpp"
#include "kernel/core/signals.hpp"
#include "kernel/files/parts.hpp"
#include "kernel/ptrace/tracer.hpp"
#include "kernel/stop_number.hpp"
#include "sim/core/units.hpp"

namespace faultline::kernel {
namespace {

constexpr Duration cost_of_stop = 1us;  // so that a loop of calls lets time pass
constexpr Duration pause_of_spinner = 1ms;
constexpr int stops_in_turn = 16;  // on average

bool is_suspended(const Thread& thread) { return thread.process.is_stopped || thread.traced_by != 0; }

void add_cpu_time(Thread& thread, Duration used) {
  thread.cpu_time += used;
  thread.process.cpu_time += used;
}

/// HotSpot interprets a hot loop, which makes no syscall, until one of these threads has compiled it. Nothing could
/// preempt that loop, so these threads run first.
bool is_jit_compiler(const Thread& thread) {
  const std::string_view name = thread.name;
  return name == "C1 CompilerThre" || name == "C2 CompilerThre" || name.starts_with("JVMCI");
}

/// Turns the watchdog on at the first turn, so that a machine in which no thread runs makes no real call.
class WatchedWork {
 public:
  explicit WatchedWork(Tracer& tracer) : tracer_(tracer) {}
  WatchedWork(const WatchedWork&) = delete;
  WatchedWork& operator=(const WatchedWork&) = delete;
  ~WatchedWork() {
    if (has_begun_) tracer_.end_work();
  }
  void begin() {
    if (!std::exchange(has_begun_, true)) tracer_.begin_work();
  }

 private:
  Tracer& tracer_;
  bool has_begun_ = false;
};

}  // namespace

Scheduler::Scheduler(Kernel& kernel)
    : kernel_(kernel),
      order_(kernel.draws(stream("order of threads"))),
      stalls_(kernel),
      preemption_(kernel),
      backtracer_(kernel.files->parts().store) {}

std::optional<Time> Scheduler::run(Time limit) {
  WatchedWork work(*kernel_.tracer);
  for (;;) {
    if (!kernel_.output.events.empty()) return kernel_.clocks.now;
    std::optional<Time> wakes = ring_alarms();
    if (reap_ended_processes(kernel_)) continue;  // closing their descriptors may have set alarms
    Thread* const thread = choose_thread();
    if (!thread) {
      for (const Thread& waiting : kernel_.threads)
        if (!is_suspended(waiting) && waiting.wait->deadline)
          keep_earliest(wakes, kernel_.clocks.time_of(*waiting.wait->deadline));
      return wakes;
    }
    if (has_output() || kernel_.clocks.now >= limit) return kernel_.clocks.now;
    work.begin();
    give_turn(*thread);
  }
}

void Scheduler::stop_at(EventKind kind, std::string text) {
  if (!kernel_.setup.stops_at_events) return;
  kernel_.output.events.push_back({kind, std::move(text)});
  if (kind == EventKind::Stalls || kind == EventKind::Syscall) show_stack();
}

void Scheduler::show_stack(int signal) {
  if (watch_of_stacks && caller_)
    watch_of_stacks({caller_->process.name, signal, [this] { return backtracer_.stack_of(caller_->tracee); }});
}

void Scheduler::forget(const Thread& thread) {
  if (current_ == &thread) current_ = nullptr;
  if (caller_ == &thread) caller_ = nullptr;
  preemption_.forget(thread);
  tap_.forget(thread);
}

/// Returns when the next alarm is due.
std::optional<Time> Scheduler::ring_alarms() {
  for (;;) {
    std::erase_if(kernel_.alarms, [](const std::weak_ptr<Alarm>& alarm) { return alarm.expired(); });
    std::shared_ptr<Alarm> first;
    std::optional<Time> earliest;
    for (const std::weak_ptr<Alarm>& weak : kernel_.alarms) {
      std::shared_ptr<Alarm> alarm = weak.lock();
      const std::optional<Time> due = alarm->due();
      if (!due || (earliest && *earliest <= *due)) continue;
      earliest = due;
      first = std::move(alarm);
    }
    if (!earliest || *earliest > kernel_.clocks.now) return earliest;
    first->ring();
  }
}

bool Scheduler::can_run(Thread& thread) {
  if (is_suspended(thread)) return false;
  if (!thread.wait) return true;
  const Wait& wait = *thread.wait;
  if (wait.deadline && kernel_.clocks.is_over(*wait.deadline)) return true;
  if (!wait.then && !thread.is_stalled && signals_to_take(kernel_, thread) != 0) return true;
  caller_ = &thread;
  return wait.is_over && wait.is_over();
}

Thread* Scheduler::choose_thread() {
  for (Thread& thread : kernel_.threads)
    if (is_jit_compiler(thread) && can_run(thread)) return &thread;
  if (current_ && !current_->wait && !is_suspended(*current_) && order_.below(stops_in_turn) != 0) return current_;
  ready_.clear();
  for (Thread& thread : kernel_.threads)
    if (can_run(thread)) ready_.push_back(&thread);
  current_ = ready_.empty() ? nullptr : ready_[order_.below(ready_.size())];
  return current_;
}

bool Scheduler::has_output() const {
  const MachineOutput& output = kernel_.output;
  return !output.texts.empty() || !output.ends.empty() || !output.gaps.empty() || !output.sanitizer_reports.empty() ||
         !output.channel.empty() ||
         std::ranges::any_of(output.packets, [](const Packet& packet) { return packet.kind != Packet::Kind::Ack; });
}

Turn Scheduler::run_to_next_stop(Thread& thread) {
  std::optional<Probe> probe = is_jit_compiler(thread) ? std::nullopt : preemption_.plan(thread);
  // A probe could leave the thread in the middle of a fast syscall, whose state lasts only for one turn.
  const bool is_fast = kernel_.is_fast && !probe;
  // Threads switch at a fast syscall about as often as at a stop, so that no interleaving is lost.
  if (is_fast) fast_syscalls_.prepare(thread, static_cast<std::int64_t>(order_.below(stops_in_turn)), is_jit_compiler);
  Turn turn{};
  do {
    turn = kernel_.tracer->run(thread, std::exchange(thread.signals->delivered, 0), stalls_.free_clock_reads(),
                               probe ? &*probe : nullptr);
    thread.signals->known_mask.reset();
  } while (turn.kind == Turn::Kind::Signal && !take_signal(kernel_, thread, turn.signal));
  if (probe) preemption_.learn(thread, *probe);
  const auto [answered, switches] = is_fast ? fast_syscalls_.finish(thread) : FastSyscalls::Outcome{};
  if (turn.clock_reads > answered) thread.polling.note_clock_read();  // the count includes the fast syscalls
  kernel_.clocks.now += answered * cost_of_stop;
  if (switches) end_turn();
  if (is_fast && turn.kind == Turn::Kind::Call) fast_syscalls_.learn(thread);
  return turn;
}

void Scheduler::give_turn(Thread& thread) {
  caller_ = &thread;
  if (std::exchange(thread.is_spinning, false)) thread.wait.reset();
  if (std::exchange(thread.is_stalled, false)) thread.wait.reset();
  if (thread.wait) return make_call(thread);

  Process& process = thread.process;
  send_real_signals(kernel_, thread);
  const Time begin = kernel_.clocks.now;
  const Turn turn = run_to_next_stop(thread);
  kernel_.clocks.now += cost_of_stop;
  add_cpu_time(thread, kernel_.clocks.now - begin);
  thread.is_at_preemption_point = turn.kind == Turn::Kind::Preempted;

  switch (turn.kind) {
    case Turn::Kind::Call:
      stalls_.count_clock_reads(turn.clock_reads);
      if (const auto stall = stalls_.draw_at_call(thread)) return make_call_with_stall(thread, *stall);
      return make_call(thread);
    case Turn::Kind::Signal:
      return record(thread, SignalStop, turn.signal, records ? "signal " + std::to_string(turn.signal) : "");
    case Turn::Kind::Instruction:
      pause(thread, thread.polling.after_idle_stop());
      return record(thread, InstructionStop, 0, "instruction");
    case Turn::Kind::Spins:
      pause(thread, pause_of_spinner);
      return record(thread, SpinStop, 0, "spins");
    case Turn::Kind::Preempted:
      end_turn();
      pause(thread, thread.polling.after_yield());
      return record(thread, SpinStop, 0, "is preempted");
    case Turn::Kind::Arrived:
      return preempt(thread);
    case Turn::Kind::Endless:
      kernel_.note_gap(
          process.name + " computed for long without a system call, or with only a few, so Faultline ended it",
          "give it less work, or let it sleep between parts of the work");
      if (turn.loop != 0) kernel_.killed_loops.emplace(process.name, turn.loop);
      break;
    case Turn::Kind::Ended:
      kernel_.note_gap("something outside the simulation ended " + process.name);
      break;
  }
  process.status = SIGKILL;
  thread.tracee.registers = {};  // they depend on real time
  record(thread, LastStop, 0, "is ended");
}

void Scheduler::make_call(Thread& thread) {
  Tracee& tracee = thread.tracee;
  const auto number = static_cast<long>(tracee.registers.orig_rax);
  Call call{kernel_, thread, thread.process, tracee, number, tracee.arguments()};
  const bool has_waited = call.has_waited();
  const std::string text = records ? text_of_call(call) : std::string();
  const SimulatedDisk& disk = kernel_.files->parts().disk;
  const std::uint64_t failed_calls = disk.failed_calls;
  const long result = has_waited ? call.dispatch() : tap_.dispatch(call);
  if (result == Call::waits) {
    if (has_waited) kernel_.clocks.now += cost_of_stop;  // so that no wait can keep the time from passing
    else record(thread, number, result, records ? text + " waits" : text);
    return;
  }
  if (result < 0 && disk.failed_calls > failed_calls) tap_.report_disk_error(call, static_cast<int>(-result));
  record(thread, number, result, records ? text + " = " + text_of_result(result) : text);
  thread.wait.reset();
  thread.progress = 0;
  if (thread.has_ended || thread.process.status) return;
  end_temporary_mask(kernel_, thread, result == -EINTR);
  if (result == Call::repeats) tracee.repeat_call(number);
  else tracee.answer(result);
  if (std::exchange(kernel_.has_read_uptime, false)) thread.polling.note_clock_file_read();
  if (has_waited) thread.polling = {};
  else pause(thread, thread.polling.after_syscall(number, call.args, result));
}

void Scheduler::pause(Thread& thread, Duration time) {
  if (time == Duration{}) return;
  if (thread.polling.has_reached_limit())
    kernel_.note_missing("full speed for a polling loop in " + thread.process.name);
  add_cpu_time(thread, time);
  thread.is_spinning = true;
  thread.wait = Wait{.deadline = kernel_.clocks.after(time)};
}

void Scheduler::make_call_with_stall(Thread& thread, Stalls::Stall stall) {
  const auto number = static_cast<long>(thread.tracee.registers.orig_rax);
  const Deadline end = kernel_.clocks.after(stall.lasts);
  if (stall.is_before_call) {
    thread.wait = Wait{.deadline = end, .then = [this](Call& call) { return tap_.dispatch(call); }};
  } else {
    make_call(thread);
    if (thread.wait || thread.has_ended || thread.process.status) return;
    thread.wait = Wait{.deadline = end};
    thread.is_stalled = true;
  }
  stop_at(EventKind::Stalls, "a thread of " + thread.process.name + " stalls for " + format_duration(stall.lasts) +
                                 (stall.is_before_call ? " before " : " after ") + name_of_call(number));
}

void Scheduler::preempt(Thread& thread) {
  record(thread, ProbeStop, 0, "is preempted");
  const Duration lasts = preemption_.begin_stall();
  if (lasts == Duration{}) return;
  thread.wait = Wait{.deadline = kernel_.clocks.after(lasts)};
  thread.is_stalled = true;
  const bool has_own_name = !thread.process.name.starts_with(thread.name);
  stop_at(EventKind::Stalls, fmt::format("a thread of {} ({}tid {}) stalls for {} {}", thread.process.name,
                                         has_own_name ? thread.name + ", " : "", thread.id, format_duration(lasts),
                                         backtracer_.describe(thread.tracee)));
}

void Scheduler::record(const Thread& thread, long number, long result, const std::string& text) {
  const user_regs_struct& registers = thread.tracee.registers;
  const Time now = kernel_.clocks.now;
  const std::array<std::int64_t, 6> parts{
      now.time_since_epoch().count(),          thread.id, number, result, static_cast<std::int64_t>(registers.rip),
      static_cast<std::int64_t>(registers.rsp)};
  kernel_.add_to_digest(bytes_of(parts));
  ++kernel_.recorded_stops;
  if (number != ProbeStop) preemption_.note_stop(thread, number, result);
  if (!records) return;
  records->push_back({now, thread.id, number, result, registers.rip, registers.rsp, kernel_.digest,
                      thread.process.name + ", thread " + std::to_string(thread.id) + ": " + text});
}

}  // namespace faultline::kernel
