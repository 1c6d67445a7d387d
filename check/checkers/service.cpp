// The checkers of replicated services. RESP and LIN are about the answers that clients get, and SM-SAME about the state
// machines below the service.
//
// LIN is judged at the end, from the clients' history, by the model of the commands that they asked for
// (check/shared/commands.hpp). A crash ends the client of a process, and a new client starts afterwards. Its last
// command may take effect at any time. If many commands have no answer, a search cannot find out which of them took
// effect. So the checker first tries the order of the log, if there is one below. That order is only a guess, and it
// never hides a wrong answer (check/history/linearizability/guess.hpp). Memory: the history, 56 bytes for each request,
// and the client of each position of the log. SM-SAME needs two hashes for each command after the snapshots of all
// processes (check/shared/log_suffix.hpp).
#include <algorithm>
#include <tuple>

#include "check/clients/availability.hpp"
#include "check/goals.hpp"
#include "check/history/linearizability/expected_responses.hpp"
#include "check/shared/commands.hpp"
#include "check/shared/key_index.hpp"
#include "check/shared/log_suffix.hpp"
#include "check/shared/remembered_value.hpp"
#include "protocols/replication/commands.hpp"
#include "protocols/replication/members.hpp"
#include "protocols/replication/ports.hpp"
#include "protocols/replication/session.hpp"

namespace faultline {
namespace {

class ServiceChecker final : public Checker {
 public:
  explicit ServiceChecker(std::uint32_t processes) : clients_(processes) {
    for (std::uint32_t p = 0; p < processes; ++p) clients_[p].number = p;
  }

  void see(const Observation& o) override {
    if (auto* e = o.as<ReplicatedStateMachine::Execute>()) execute(o, e->command);
    else if (auto* e = o.as<ReplicatedStateMachine::Output>()) output(o, e->response);
    else if (o.as<ReplicatedStateMachine::Unknown>()) end(o.process, Fate::GivenUp, o.at);
    else if (auto* e = o.as<KeyOfCommand>(); e && !operations_.empty()) history_.operations.back().key = e->key;
  }
  void crash(ProcessId p, Time at) override {
    end(p, Fate::CutOff, at);
    Client& client = clients_[index(p)];
    client.number += clients_.size();
    client.last = ((client.last >> 32) + 1) << 32;
  }

  bool asks_for_below() const override { return true; }
  void see_below(const Observation& o) override {
    const auto* e = o.as<ReplicatedLog::Commit>();
    if (!e || e->index <= committed_) return;  // another process has committed this position before
    committed_ = e->index;
    const auto s = submission_in(e->command);
    if (!s) return;
    log_.push_back({s->client, s->number});
    if (is_liar(s->client)) execute_for_liar(o, *s);
  }

  Tally finish(const RunFacts& run) override {
    judge_answers(run);
    judge_history(run.most_search);
    return std::move(tally_);
  }

  std::optional<ClientHistory> history() const override {
    return model_ ? std::optional(ClientHistory{&history_, model_}) : std::nullopt;
  }

 private:
  enum class Fate : std::uint8_t { Waiting, Answered, GivenUp, CutOff };
  struct Request {
    ProcessId process;
    Fate fate = Fate::Waiting;
    std::uint64_t number;  // the number of its Submission
    Time at;
    std::uint64_t record;
    std::uint64_t answer = 0;  // the record of its answer, if it was answered
    Time ended{};              // when its client stopped waiting
  };
  /// The client of a process. A new client, with another number, starts after each crash.
  struct Client {
    std::uint64_t number = 0;                     // in the history
    std::optional<std::size_t> request{};         // the request that waits for its answer, in requests_
    std::uint64_t last = std::uint64_t{1} << 32;  // the number of its last Submission
  };
  struct Entry {
    ProcessId client;
    std::uint64_t number;
  };

  void execute(const Observation& o, const Payload& command) {
    end(o.process, Fate::GivenUp, o.at);
    Client& client = clients_[index(o.process)];
    client.request = requests_.size();
    unanswered_.emplace_hint(unanswered_.end(), requests_.size(), command);
    requests_.push_back({.process = o.process, .number = ++client.last, .at = o.at, .record = o.record});
    if (is_for_log(command)) return;
    auto as = to_operation(command);
    if (!as) return tally_.open("LIN", Reason::NoChecker, [&] { return "no model is known for " + show(command); });
    if (model_ && as->model != model_)
      return tally_.open("LIN", Reason::NoChecker, [&] {
        return show(command) + " belongs to a different state machine than the earlier commands";
      });
    model_ = as->model;
    history_.invoke(client.number, as->function, std::move(as->argument), std::move(as->key), history::at(o.at));
    operations_.push_back(*client.request);
  }
  /// The client of a process that lies may ask for anything. It shows when another process commits the command. Nobody
  /// knows when the client gets its answer, so each command has a client of its own in the history.
  void execute_for_liar(const Observation& o, const Submission& s) {
    const auto as = to_operation(s.command);
    if (!as || (model_ && as->model != model_)) return;
    model_ = as->model;
    operations_.push_back(requests_.size());
    requests_.push_back(
        {.process = s.client, .fate = Fate::CutOff, .number = s.number, .at = o.at, .record = o.record});
    Client& client = clients_[index(s.client)];
    history_.invoke(client.number, as->function, as->argument, as->key, history::at(o.at));
    client.number += clients_.size();
  }
  void output(const Observation& o, const Payload& response) {
    const auto waiting = clients_[index(o.process)].request;
    if (!waiting)
      return tally_.broken("LIN", o.record, [&] {
        return Violation{"answered-unasked",
                         "{} got the response {} at {} without a pending request",
                         {o.process, show(response), o.at}};
      });
    const Payload command = std::move(unanswered_.extract(*waiting).mapped());
    requests_[*waiting].answer = o.record;
    end(o.process, Fate::Answered, o.at);
    const auto operation = std::ranges::lower_bound(operations_, *waiting);
    if (operation == operations_.end() || *operation != *waiting) return;  // no model is known for this command
    auto result = to_result(command, response);
    if (!result)
      return tally_.broken("LIN", o.record, [&] {
        return Violation{"wrong-kind-of-answer",
                         "{} got the response {} at {}, but {} expects one of type {}",
                         {o.process, show(response), o.at, show(command), response_type_name(command)}};
      });
    const auto number = static_cast<std::size_t>(operation - operations_.begin());
    history_.returns(number, std::move(*result), history::at(o.at));
    if (const auto add = command.as<Counter::Add>()) judge_sum(o, add->amount);
  }
  /// The model of a counter calculates modulo 2^64, so it would not notice a counter that wraps.
  void judge_sum(const Observation& o, std::uint64_t amount) {
    sum_ += amount;
    if (sum_ >= amount) return;
    tally_.judged("LIN");
    tally_.broken("LIN", o.record, [&] {
      return Violation{"sum-too-large",
                       "{} was told at {} that it has added {}, but the sum does not fit into the counter",
                       {o.process, o.at, amount}};
    });
  }
  const Payload& command_of(const Request& unanswered) const {
    return unanswered_.at(static_cast<std::size_t>(&unanswered - requests_.data()));
  }
  void end(ProcessId p, Fate fate, Time at) {
    auto& request = clients_[index(p)].request;
    if (!request) return;
    requests_[*request].fate = fate;
    requests_[*request].ended = at;
    request.reset();
  }

  /// A client may give up a request. That matters only if the last fault was long ago when the client made the request,
  /// and if no later request of any client was answered. Then the service is dead, or the client is too impatient.
  void judge_answers(const RunFacts& run) {
    Goals answered(tally_, run, "RESP");
    Time last_answered{};  // the time of the last request that was answered
    for (const Request& r : requests_)
      if (r.fate == Fate::Answered) last_answered = r.at;
    const bool is_dead = has_missed_deadline(run, last_answered);
    const Request* doubtful = nullptr;  // the last one that was given up, and does not tell which of the two it is
    bool is_waiting = false;
    for (const Request& r : requests_) {
      if (r.fate == Fate::CutOff || !is_correct(run, r.process)) continue;
      is_waiting = is_waiting || r.fate == Fate::Waiting;
      const auto missed = [&] {
        return Violation{
            "never-answered", "{} got no response to {}, invoked at {}", {r.process, show(command_of(r)), r.at}};
      };
      if (r.fate != Fate::GivenUp) answered.add(r.at, r.fate == Fate::Answered, r.record, missed);
      else if (r.at <= last_answered || r.at - run.last_disturbance < response_bound(run)) continue;
      else if (is_dead) {
        tally_.judged("RESP");
        tally_.missing("RESP", r.at);
        tally_.broken("RESP", r.record, missed);
      } else if (run.quiescent || run.end - r.at >= response_bound(run)) doubtful = &r;
    }
    const bool may_be_answered = is_waiting && run.extension == Duration{};
    if (doubtful)
      tally_.open("RESP", may_be_answered ? Reason::TooShort : Reason::NoProgress, [&] {
        return name(doubtful->process) + " gave up " + show(command_of(*doubtful)) + " after " +
               json::to_text(doubtful->ended - doubtful->at) +
               ", and no later request was answered; clients did not wait long enough to show that the service is dead";
      });
    answered.close("no command of a correct process awaited a response");
  }
  /// Do the requests that were given up since `last_answered` show that the service is dead? The deadline is the time
  /// that an extension gives to a client that never gives up.
  bool has_missed_deadline(const RunFacts& run, Time last_answered) const {
    constexpr int bounds_per_deadline = 10;
    OperationLog log;
    for (const Request& r : requests_)
      if (r.fate == Fate::GivenUp && r.at > last_answered && is_correct(run, r.process))
        log.add({.outcome = ClientAttempt::Outcome::TimedOut,
                 .is_conclusive = r.ended - r.at > run.shortest_timer &&
                                  !is_too_short_a_wait(run, r.ended - r.at - run.shortest_timer),
                 .invoked = r.at,
                 .ended = r.ended});
    const AvailabilityTerms terms{
        .healed = run.last_disturbance, .deadline = bounds_per_deadline * response_bound(run), .least_evidence = 1};
    return std::ranges::any_of(find_stalls(log, terms),
                               [](const ClientStall& stall) { return stall.overdue != nullptr; });
  }

  /// The operations in the order of the log. A repeated command, or one of an older session, is not executed there.
  std::vector<std::size_t> order_of_log() const {
    std::vector<std::tuple<ProcessId, std::uint64_t, std::size_t>> sorted;  // client, number and operation
    sorted.reserve(operations_.size());
    for (std::size_t i = 0; i < operations_.size(); ++i) {
      const Request& r = requests_[operations_[i]];
      sorted.emplace_back(r.process, r.number, i);
    }
    std::ranges::sort(sorted);
    std::map<ProcessId, std::uint64_t> last;
    std::vector<std::size_t> order;
    for (const Entry& entry : log_) {
      std::uint64_t& newest = last[entry.client];
      if (entry.number <= newest) continue;
      newest = entry.number;
      const auto found = std::ranges::lower_bound(sorted, std::tuple(entry.client, entry.number, std::size_t{0}));
      if (found == sorted.end()) continue;
      const auto& [client, number, operation] = *found;
      if (client == entry.client && number == entry.number) order.push_back(operation);
    }
    return order;
  }

  void judge_history(std::uint64_t most_steps) {
    if (!model_) return;
    const auto l = history::linearizable(history_, *model_, {.steps = most_steps, .bytes = std::uint64_t{1} << 28},
                                         order_of_log());
    tally_.judged("LIN", l.judged);
    const Reason reason = l.judged == 0 ? Reason::NotExercised : Reason::Undecided;
    if (l.verdict == Verdict::Inconclusive) tally_.open("LIN", reason, [&] { return l.why; });
    if (!l.obstacle) return;
    const auto last = l.obstacle->last;
    tally_.broken("LIN", requests_[operations_[last]].answer, [&] { return explain(l); });
  }
  /// Says why the operations have no order.
  Violation explain(const history::Linearizability& l) const {
    const history::Operation& last = history_.operations[l.obstacle->last];
    const history::Operation& blocked = history_.operations[l.obstacle->blocked];
    const ProcessId client = requests_[operations_[l.obstacle->last]].process;
    if (&last != &blocked)
      return {"no-order",
              "after {}'s {}, which returned at {}, {}'s {} cannot be linearized{}",
              {client, to_text(last), Time{last.returned.at}, requests_[operations_[l.obstacle->blocked]].process,
               to_text(blocked), history::expected_responses(*l.obstacle, blocked)}};
    if (l.obstacle->possible.size() != 1)
      return {"no-order",
              "{}'s {}, invoked at {}, cannot be linearized{}",
              {client, to_text(last), Time{last.invoked.at}, history::expected_responses(*l.obstacle, blocked)}};
    const auto& [state, response] = l.obstacle->possible.front();
    return {"no-order",
            "{}'s {}, invoked at {}, cannot be linearized: the state was {}, so the expected response was {}",
            {client, to_text(last), Time{last.invoked.at}, state, response}};
  }

  std::vector<Client> clients_;  // by process
  std::vector<Request> requests_;
  std::map<std::size_t, Payload> unanswered_;  // by position in requests_: the command, except of a liar
  history::History history_;
  std::vector<std::size_t> operations_;  // by operation of the history: its request
  std::uint64_t committed_ = 0;          // the last position that any process committed
  std::vector<Entry> log_;               // the commands of clients in the log, in order
  std::uint64_t sum_ = 0;                // of the additions to a counter that were answered
  const history::Model* model_ = nullptr;
  Tally tally_;
};

class MachineChecker final : public ForgetfulChecker {
 public:
  explicit MachineChecker(std::uint32_t processes) : waiting_(processes), applied_(processes), snapshots_(processes) {}

  void see(const Observation& o) override {
    if (auto* e = o.as<StateMachine::Apply>()) {
      if (e->index > 0) command_at(waiting_[index(o.process)], e->index) = e->command;
    } else if (auto* e = o.as<StateMachine::Applied>()) applied(o, *e);
    else if (o.as<StateMachine::Take>()) snapshots_.note_snapshot(o.process, applied_[index(o.process)]);
  }
  void crash(ProcessId p, Time at) override {
    ForgetfulChecker::crash(p, at);
    waiting_[index(p)].clear();
  }
  Tally finish(const RunFacts&) override {
    tally_.judged("SM-SAME", compared_);
    return std::move(tally_);
  }

 private:
  struct First {
    MessageKey response;
    ProcessId process;
    RememberedValue shown;
  };
  /// A command without an answer, and its position. A process usually has only one.
  struct Waiting {
    std::uint64_t index;
    Payload command;
  };

  static Payload& command_at(std::vector<Waiting>& waiting, std::uint64_t index) {
    const auto known = std::ranges::find(waiting, index, &Waiting::index);
    return known != waiting.end() ? known->command : waiting.emplace_back(index, Payload{}).command;
  }

  /// Compares an answer with the first answer to the same command at the same position.
  void applied(const Observation& o, const StateMachine::Applied& e) {
    auto& waiting = waiting_[index(o.process)];
    const auto command = std::ranges::find(waiting, e.index, &Waiting::index);
    if (command == waiting.end()) return;
    if (forgetting.is_due(firsts_.size())) forget();
    if (e.index <= forgotten_) note_forgotten_position(forgetting, tally_, "SM-SAME");
    snapshots_.note_member(o.process);
    applied_[index(o.process)] = e.index;
    const MessageKey response(nobody, nobody, e.response);
    const ProcessId low{static_cast<std::uint32_t>(e.index)}, high{static_cast<std::uint32_t>(e.index >> 32)};
    const auto number = commands_.insert({low, high, command->command});
    if (number == firsts_.size()) firsts_.push_back({response, o.process, RememberedValue(e.response)});
    else ++compared_;
    if (const First& first = firsts_[number]; !(first.response == response)) {
      tally_.broken("SM-SAME", o.record, [&] {
        return Violation{
            "different-answers",
            "{} applied {} at position {} at {} and returned {}, but {} returned {}",
            {o.process, show(command->command), e.index, o.at, show(e.response), first.process, first.shown.text()}};
      });
    }
    waiting.erase(command);
  }
  void forget() {
    const auto horizon = snapshots_.horizon(forgetting);
    const auto commands = std::exchange(commands_, {});
    const auto firsts = std::exchange(firsts_, {});
    for (std::uint32_t i = 0; i < firsts.size(); ++i) {
      const MessageKey& key = commands.key(i);
      const auto position = std::uint64_t{index(key.to)} << 32 | index(key.from);
      if (position <= horizon) {
        forgotten_ = std::max(forgotten_, position);
        continue;
      }
      commands_.insert(key);
      firsts_.push_back(firsts[i]);
    }
    forgetting.note_kept(firsts.size(), firsts_.size());
  }

  std::vector<std::vector<Waiting>> waiting_;  // by process
  KeyIndex<MessageKey> commands_;              // by position and command
  std::vector<First> firsts_;                  // by number in commands_
  std::vector<std::uint64_t> applied_;         // by process: the position of its last answer
  SnapshotPositions snapshots_;
  std::uint64_t forgotten_ = 0;  // the last position that is forgotten
  std::uint64_t compared_ = 0;
  Tally tally_;
};

}  // namespace

void service_checkers() {
  know_command_models();
  know_checker<ReplicatedStateMachine, ServiceChecker>();
  know_checker<StateMachine, MachineChecker>();
}

}  // namespace faultline
