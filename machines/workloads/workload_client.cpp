// Workload Client: a machine that makes the requests of a workload (docs/guide/real_clients.md).
//
// Model: fail-recovery. It has one open request at a time. After a crash or a kill it goes on with its next request.
// Guarantees: none of its own. Its history says "fail" only of a request that has certainly had no effect.
#include "machines/computer/machine_setup.hpp"
#include "machines/computer/ports.hpp"
#include "machines/group/computer_of_group.hpp"
#include "machines/group/early_finish.hpp"
#include "machines/group/history_lines.hpp"
#include "machines/group/readiness.hpp"
#include "machines/workloads/padded_values.hpp"
#include "machines/workloads/wire_values.hpp"
#include "machines/workloads/workload_events.hpp"
#include "machines/workloads/workload_progress.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline {

namespace workloads {

/// What a client does in one step.
class WorkloadStep {
 public:
  WorkloadStep(Context& ctx, WorkloadProgress& state)
      : ctx_(ctx),
        state_(state),
        computer_(Computer::of<ComputerOfGroup>(ctx, [&] { return setup_of_machine(run().scenario(), ctx.self()); })),
        plan_(plan_of_computer()),
        now_(run().now()) {}

  void boot() {
    computer_.forget_timers();
    computer_.finish = {};
    ctx_.report(MachineReport::Booted{.machine = computer_.name(), .commands = 0, .need_not_end = true});
    std::vector<std::string> servers;
    std::vector<ProcessId> machines;
    for (std::uint32_t i = 0; i < count_servers(); ++i) {
      servers.push_back(server_with_port(i));
      machines.push_back(process_at_address(plan_.servers[i].address));
    }
    declare_history(ctx_, std::move(servers), std::move(machines));
    ctx_.report(MachineReport::Waits{"the time of its \"start\""});
    state_.server = plan_.number % count_servers();
    if (runs_adapter()) state_.adapter.start(ctx_, computer_, plan_);
    wait(Next::Start, Time{plan_.self.group->start});
    go_on(computer_.go_on(ctx_));
  }
  void ring(const WorkloadAlarm& alarm) {
    state_.alarms.erase(alarm.at);
    if (may_finish_early(run())) follow_early_finish();
    else if (state_.next == Next::Nothing) return;
    if (state_.idle_from) state_.due = std::max(*state_.idle_from, time_of_final_reads());
    if (now_ < state_.due) return wait(state_.next, state_.due);
    if (state_.adapter.stage == AdapterProcess::Stage::Starting) wait_for_adapter();
    else if (state_.next == Next::Start) start();
    else if (state_.next == Next::Request) make_request();
    else if (state_.next == Next::FinalRead) make_final_read();
    else if (state_.next == Next::Retry) send(state_.exchange.operation, timeout_of_request());
    else complete(time_out(), state_.is_hurried);
    go_on(computer_.go_on(ctx_));
  }
  void receive(const Packet& packet) {
    computer_.at(ctx_).receive(packet);
    go_on(computer_.go_on(ctx_));
  }
  void wake(const MachineWake& timer) { go_on(computer_.wake(ctx_, timer)); }

 private:
  using Next = WorkloadProgress::Next;
  /// So that time passes, even if the network has no latency.
  static constexpr Duration least_pause = std::chrono::microseconds(100);
  /// The wait for the final reads of an early finish. Healthy replicas need a few round trips and syncs.
  static constexpr Duration short_catch_up = std::chrono::milliseconds(50);
  /// An adapter gives its library only a part of the timeout. Those of examples/systems give at least a quarter.
  static constexpr int adapter_timeout_divisor = 10;

  const EquipmentOfRun& run() const { return *ctx_.step().equipment; }
  const WorkloadPlan& plan_of_computer() {
    if (!computer_.workload)
      computer_.workload = std::make_shared<WorkloadPlan>(run().scenario(), ctx_.self(), run().now());
    return *computer_.workload;
  }
  bool runs_adapter() const { return !plan_.wire; }
  std::uint32_t count_servers() const { return static_cast<std::uint32_t>(plan_.servers.size()); }
  void move_on(std::uint32_t servers) { state_.server = (state_.server + servers) % count_servers(); }

  /// A killed client still gets packets, but it has no connection and no alarm. So it does nothing.
  void go_on(kernel::MachineOutput output) {
    for (;;) {
      for (Packet& packet : output.packets) state_.sender.send(ctx_, computer_, std::move(packet));
      if (const auto answer = state_.adapter.see(ctx_, plan_, state_.exchange.operation, output))
        take_from_adapter(*answer);
      if (output.transfers.empty()) return;
      for (const auto& transfer : output.transfers)
        if (const auto answer = state_.exchange.see(computer_.at(ctx_), plan_, transfer)) complete(*answer);
      output = computer_.go_on(ctx_);
    }
  }

  /// A long wait is cut into seconds, as in Computer::wake_at().
  void wait(Next next, Time due) {
    state_.next = next;
    state_.due = due;
    const Duration longest = may_finish_early(run()) ? finish_poll_interval : std::chrono::seconds(1);
    const Time at = std::clamp(due, now_ + std::chrono::microseconds(1), now_ + longest);
    if (!state_.alarms.empty() && *state_.alarms.begin() <= at) return;
    state_.alarms.insert(at);
    ctx_.set_timer(at - now_, WorkloadAlarm{at});
  }

  /// The startup of an adapter does not count toward the timeout of a request.
  void wait_for_adapter() {
    if (now_ - state_.adapter.started_at >= plan_.finale.time_since_epoch())
      AdapterProcess::fail(
          ctx_, plan_,
          R"(has not printed {"type": "ready"}; it must print and flush that line before it reads requests)");
    wait(state_.next, now_ + between_looks_at_readiness);
  }

  /// Only the adapter knows whether its request has reached a server.
  void take_from_adapter(const WireAnswer& answer) {
    state_.exchange.is_server_alive = answer.kind == WireAnswer::Kind::Ok || answer.is_refusal;
    state_.exchange.has_missed_server = !state_.exchange.is_server_alive;
    state_.exchange.has_responded = state_.exchange.is_server_alive;
    const bool may_be_timeout = !state_.exchange.has_responded && now_ > state_.prompt_until;
    complete(answer, has_only_final_reads() && state_.is_hurried && may_be_timeout);
  }

  WireAnswer time_out() {
    if (!runs_adapter()) return state_.exchange.time_out(computer_.at(ctx_));
    state_.adapter.start(ctx_, computer_, plan_);
    constexpr std::string_view why = "no response from the adapter in time";
    return is_writing_operation(state_.exchange.operation) ? unknown_answer(why) : failed_answer(why);
  }

  void start() {
    if (!may_start(ctx_, state_.awaited)) return wait(Next::Start, now_ + between_looks_at_readiness);
    computer_.finish.enter(FinishProgress::Stage::Running, now_);
    plan_request(now_);
  }

  void follow_early_finish() {
    state_.probes.follow(servers_settled_since(run()));
    const bool is_served = state_.probes.have_succeeded(plan_) && state_.failures == 0;
    computer_.finish.served_since = is_served ? state_.probes.since : std::nullopt;
    poll_early_finish(*ctx_.step().equipment, ctx_.self());
    if (state_.next == Next::Request && (run().early_finish() || is_probe_due())) state_.due = now_;
  }
  /// After a failure, a random request must succeed first, so that an outage sees the usual load.
  bool is_probe_due() const { return state_.failures == 0 && state_.probes.has_next(plan_); }

  Duration back_off() const {
    constexpr Duration first = std::chrono::milliseconds(10);
    constexpr std::uint32_t most_doublings = 5;
    return state_.failures == 0 ? Duration{} : first * (1 << std::min(state_.failures - 1, most_doublings));
  }

  /// Nothing if only the final reads are left.
  std::optional<Time> time_of_next_request(Time earliest) const {
    const std::uint64_t i = computer_.requests_made;
    if (plan_.workload.requests)
      return i < plan_.written.size() ? std::optional(std::max(plan_.written[i].at, earliest)) : std::nullopt;
    if (run().early_finish() || i >= plan_.workload.most_requests.value_or(UINT64_MAX)) return std::nullopt;
    const Duration pause = is_probe_due() ? Duration{} : back_off() + draw_request(plan_, i, state_.seen).think;
    const Time at = std::chrono::ceil<std::chrono::microseconds>(earliest + pause);  // as logs show times
    return at < plan_.finale ? std::optional(at) : std::nullopt;
  }

  void plan_request(Time earliest) {
    computer_.has_planned_requests = true;
    if (const auto at = time_of_next_request(earliest)) return wait(Next::Request, *at);
    note_machine_ready(ctx_);
    computer_.finish.enter(FinishProgress::Stage::Ended, now_);
    state_.idle_from = earliest;
    // On a connection that has died unseen, the first dequeue would be unknown, and would excuse a lost element.
    state_.exchange.close(computer_.at(ctx_));
    state_.final_reads.assign(count_servers(), {});
    state_.failures = 0;
    wait(Next::FinalRead, std::max(earliest, time_of_final_reads()));
  }

  Duration time_to_catch_up() const { return plan_.final_reads_from - plan_.finale; }

  /// Replicas get their time to catch up also after a late answer, and after a late written request of any client.
  Time time_of_final_reads() const {
    if (const auto ended = run().early_finish() ? workloads_ended_at(run()) : std::nullopt)
      return std::max(*ended, run().early_finish()->at) + std::min(short_catch_up, time_to_catch_up());
    return std::max(end_of_requests(), state_.succeeded_at) + time_to_catch_up();
  }

  /// Other clients do not know of a late answer. So a request ends when half of their wait for the final reads is over.
  Duration timeout_of_request() const {
    const Duration left = end_of_requests() + time_to_catch_up() / 2 - now_;
    return left > Duration{} ? std::min(plan_.workload.timeout, left) : plan_.workload.timeout;
  }

  /// The beginning of the finale, or the time of the last written request of all clients if that is later.
  Time end_of_requests() const {
    Time last = plan_.finale;
    for (const MachineGroup& group : run().scenario().machines) {
      if (!group.workload || !group.workload->requests) continue;
      for (const MachineWorkload::Request& request : *group.workload->requests)
        if (request.at < plan_.end) last = std::max(last, request.at);
    }
    return last;
  }

  void make_request() {
    if (!plan_.workload.requests) {
      if (now_ >= run().phases().final_phase) return plan_request(now_);  // after a pause, or in an early finish
      if (is_probe_due())
        return invoke(state_.probes.begin(plan_, computer_.requests_made++, state_.seen), timeout_of_request());
      RandomRequest request = draw_request(plan_, computer_.requests_made++, state_.seen, now_);
      move_on(request.skipped);
      return invoke(std::move(request.operation), timeout_of_request());
    }
    const MachineWorkload::Request& request = plan_.written[computer_.requests_made++];
    if (!request.node.empty())
      for (std::uint32_t i = 0; i < count_servers() && plan_.servers[state_.server].name != request.node; ++i)
        move_on(1);
    invoke({request.function, request.key, request.value}, timeout_of_request());
  }

  std::int64_t count_unread_servers() const { return std::ranges::count_if(state_.final_reads, &FinalReads::has_next); }

  /// A server that is silent must leave time for the others.
  void make_final_read() {
    if (std::exchange(state_.idle_from, {}))  // only now is it known which keys the other clients have used
      state_.final_reads.assign(count_servers(), {count_final_reads(plan_, workloads_ended_at(run()).value_or(now_))});
    while (!state_.final_reads[state_.server].has_next()) move_on(1);
    const Duration share = (plan_.end - now_) / count_unread_servers();
    const Duration timeout = std::min(plan_.workload.timeout, std::max(share, plan_.workload.timeout / 10));
    const FinalReads& reads = state_.final_reads[state_.server];
    WireOperation read = final_read(plan_, reads.next(), reads.count);
    if (read.function == "poll") read.value = reads.offset;
    invoke(std::move(read), timeout);
  }

  void plan_final_read(const WireAnswer& answer) {
    const WireOperation& read = state_.exchange.operation;
    FinalReads& reads = state_.final_reads[state_.exchange.server];
    if (answer.kind == WireAnswer::Kind::Ok) {
      if (read.function == "poll" && answer.result != "[]") reads.offset = state_.seen.at(read.key);
      else if (read.function != "dequeue" || answer.result == "null") reads.complete_next();
      // The newest keys are the likeliest to be lost, so each server is asked for them before time can run out.
      if (plan_.workload.active_keys > 0) move_on(1);
    } else if (state_.exchange.has_responded || runs_adapter()) {
      reads.postpone_next();
      if (reads.has_untried()) state_.failures = 0;  // the server may serve the next key at once
    }
    if (count_unread_servers() > 0) return wait(Next::FinalRead, now_ + least_pause + back_off());
    state_.next = Next::Nothing;
    state_.due = Time::max();
    computer_.finish.has_read_all = true;
  }

  void invoke(WireOperation operation, Duration timeout) {
    report("invoke", operation, plan_.servers[state_.server].name, {}, {.server = server_with_port(state_.server)});
    operation.id = "c" + std::to_string(plan_.number) + "-" +
                   std::to_string(now_.time_since_epoch() / std::chrono::microseconds(1));
    state_.retries = 0;
    state_.may_have_effect = false;
    operation.value = with_padded_values(operation.value, plan_.workload.value_bytes);
    send(std::move(operation), timeout);
  }

  void send(WireOperation operation, Duration timeout) {
    if (runs_adapter()) {
      state_.exchange = {
          .server = state_.server, .peer = plan_.servers[state_.server], .operation = std::move(operation)};
      state_.adapter.send(computer_.at(ctx_), state_.exchange.operation, state_.exchange.peer, timeout);
      state_.prompt_until = now_ + timeout / adapter_timeout_divisor;
    } else {
      state_.exchange.begin(computer_.at(ctx_), plan_, state_.server, std::move(operation));
    }
    state_.is_hurried = timeout < plan_.workload.timeout;
    wait(Next::TimeOut, now_ + std::min(timeout, plan_.end - now_ + least_pause));
  }

  /// An operation has failed only if each of its attempts has.
  void complete(WireAnswer answer, bool was_cut = false) {
    if (answer.kind == WireAnswer::Kind::Failed && state_.may_have_effect) answer.kind = WireAnswer::Kind::Unknown;
    const bool may_retry =
        state_.retries < plan_.workload.retries && !has_only_final_reads() && now_ < end_of_requests();
    if (answer.kind == WireAnswer::Kind::Ok || !may_retry) return end_operation(std::move(answer), was_cut);
    state_.may_have_effect = answer.kind == WireAnswer::Kind::Unknown;
    ++state_.retries;
    ++state_.failures;
    move_on(1);
    wait(Next::Retry, now_ + least_pause + back_off());
  }

  void end_operation(WireAnswer answer, bool was_cut) {
    WireOperation operation = state_.exchange.operation;
    for (std::string* json : {&operation.value, &answer.result})
      *json = without_padding(*json, plan_.workload.value_bytes);
    const std::string& node = state_.exchange.peer.name;
    const bool has_adapter_replied = state_.adapter.stage == AdapterProcess::Stage::Idle;
    const OperationContact contact{.server = server_with_port(state_.exchange.server),
                                   .is_server_alive = state_.exchange.is_server_alive,
                                   .has_missed_server = plan_.workload.requests && state_.exchange.has_missed_server,
                                   .answer_without_value = answer.answer_without_value,
                                   .was_cut = was_cut,
                                   .is_routed = state_.adapter.routes,
                                   .has_responded = state_.exchange.has_responded,
                                   .was_silent = !state_.exchange.has_responded && !has_adapter_replied};
    state_.probes.see(plan_, operation, answer);
    if (answer.kind == WireAnswer::Kind::Ok) {
      remember_value(state_.seen, operation, answer.result);
      operation.value = answer.result;
      report("ok", operation, node, {}, contact);
      state_.succeeded_at = now_;
      state_.failures = 0;
    } else {
      report(answer.kind == WireAnswer::Kind::Failed ? "fail" : "info", operation, node, answer.error, contact);
      ++state_.failures;
      move_on(1);
    }
    if (has_only_final_reads()) plan_final_read(answer);
    else plan_request(now_ + least_pause);
  }

  std::string server_with_port(std::uint32_t server) const {
    return plan_.servers[server].name + ":" + std::to_string(plan_.servers[server].port);
  }
  bool has_only_final_reads() const { return !state_.final_reads.empty(); }
  void report(std::string_view type, const WireOperation& operation, const std::string& node, const std::string& error,
              const OperationContact& contact) {
    const std::string known_node = state_.adapter.routes ? "" : node;
    report_history_line(
        ctx_, history_line_of({plan_.number, type, operation, known_node, has_only_final_reads(), error}), 0, contact);
  }

  Context& ctx_;
  WorkloadProgress& state_;
  ComputerOfGroup& computer_;
  const WorkloadPlan& plan_;
  const Time now_;  // of the run
};

}  // namespace workloads

struct WorkloadClient {
  using Port = LinuxClients;
  static constexpr std::string_view name = "WorkloadClient";
  static constexpr About about{.title = "Workload Client",
                               .source = "Linux",
                               .model = Model::FailRecovery,
                               .tolerates = "N",
                               .summary = "Sends the requests of a workload to real servers, in RESP or HTTP."};
  using Messages = IpPacket::All;
  using Timers = types<MachineWake, WorkloadAlarm>;
  using Reports = types<MachineReport::Booted, MachineReport::Waits, MachineReport::WasGivenUp, HistoryReport::Declared,
                        HistoryReport::Line, HistoryReport::CommandEnded>;

  WorkloadProgress progress;

  void on(Context& ctx, const Start&) { workloads::WorkloadStep(ctx, progress).boot(); }
  void on(Context& ctx, const MachineWake& timer) { workloads::WorkloadStep(ctx, progress).wake(timer); }
  void on(Context& ctx, const WorkloadAlarm& alarm) { workloads::WorkloadStep(ctx, progress).ring(alarm); }
  template <class Message>
    requires listed<Message, Messages>
  void on(Context& ctx, ProcessId, const Message& m) {
    workloads::WorkloadStep(ctx, progress).receive(m.packet);
  }
};

template const Algorithm& algorithm<WorkloadClient>();

}  // namespace faultline
