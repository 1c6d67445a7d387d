// The checker of registers. It judges REGTERM, SAFE, REGULAR, ORDER and LIN, if the port promises them.
//
// An operation lasts from its request to its answer. If a process crashes, its operation never ends: a write may take
// effect or not, and a read does not count. The rules are in check/history. If a value was written several times, a
// read of this value is wrong only if none of these writes explains it.
#include "check/goals.hpp"
#include "check/history/linearizability/linearizable.hpp"
#include "check/history/models.hpp"
#include "check/history/register_rules.hpp"
#include "protocols/registers/ports.hpp"
#include "sim/process/item.hpp"

namespace faultline {
namespace {

/// Returns a short text for an item of a workload, such as "item 3 of process 1", and JSON for all other values.
history::Value value_of(const Payload& payload) {
  if (payload.empty()) return {};
  if (auto item = payload.as<Item>()) {
    std::string text = "item " + std::to_string(index(item->origin)) + "." + std::to_string(item->number);
    return item->text.empty() ? text : item->text + " (" + text + ")";
  }
  json::Writer out;
  out.put(payload);
  return out.out;
}

class Registers {
 public:
  Registers(std::uint32_t processes, std::span<const Property> properties)
      : properties_(properties),
        pending_(processes) {}

  void ask(const Observation& o, std::string_view function, const history::Value& argument) {
    auto& pending = pending_[index(o.process)];
    if (pending) overlapping_ = o.process;
    pending = history_.invoke(index(o.process), std::string(function), argument, {}, history::at(o.at));
    requests_.push_back({o.process, o.at, o.record});
  }
  void answer(const Observation& o, std::string_view function, const history::Value& result) {
    auto& pending = pending_[index(o.process)];
    if (!pending || history_.operations[*pending].function != function) {
      for (const Property& p : properties_)
        if (p.kind == PropertyKind::Safety)
          tally_.broken(p.check, o.record, [&] {
            return Violation{"answered-unasked",
                             "{} got a response at {} to a {} that it had not invoked",
                             {o.process, o.at, std::string(function)}};
          });
      return;
    }
    history_.returns(*pending, result, history::at(o.at));
    requests_[*pending].answer = o.record;
    pending.reset();
  }
  void crash(ProcessId p) { pending_[index(p)].reset(); }
  ClientHistory history() const { return {&history_, history::find_model("register")}; }

  Tally finish(const RunFacts& run, bool writer_lies) {
    if (writer_lies) {
      for (const Property& p : properties_)
        tally_.open(p.check, Reason::BrokenAssumption, [] { return "the writer, which is process 0, is Byzantine"; });
      return std::move(tally_);
    }
    Goals goals(tally_, run, "REGTERM");
    for (std::size_t i = 0; i < requests_.size(); ++i) {
      const auto& [p, at, record, answer] = requests_[i];
      if (was_always_up(run, p))
        goals.add(at, answer.has_value(), record, [&, p = p, at = at] {
          return Violation{"never-answered",
                           "{} got no response to the {} that it invoked at {}",
                           {p, history_.operations[i].function, at}};
        });
    }
    goals.close("no correct process made a request");
    for (const Property& p : properties_)
      if (p.kind == PropertyKind::Safety) judge_safety(p.check, run);
    return std::move(tally_);
  }

 private:
  struct Request {
    ProcessId by;
    Time at;
    std::uint64_t record;
    std::optional<std::uint64_t> answer{};  // the record of its answer
  };

  void judge_safety(std::string_view check, const RunFacts& run) {
    if (overlapping_)
      return tally_.open(check, Reason::BrokenAssumption, [&] {
        return name(*overlapping_) + " invoked an operation while another was pending, which registers do not allow";
      });
    try {
      if (check == "SAFE") judge(check, history::safe(history_));
      if (check == "REGULAR") judge(check, history::regular(history_));
      if (check == "ORDER") judge(check, history::order(history_));
      if (check == "LIN") judge_linearizable(run.most_search);
    } catch (const std::invalid_argument& unfit) {  // several writers, or nothing was written
      tally_.open(check, Reason::NotExercised, [&] { return std::string(unfit.what()); });
    }
  }
  void judge(std::string_view check, const history::Judgement& judgement) {
    tally_.judged(check, judgement.judged);
    if (judgement.broken)
      tally_.broken(check, requests_[judgement.broken->operation].answer, [&] {
        const std::size_t operation = judgement.broken->operation;
        const history::Operation& read = history_.operations[operation];
        return Violation{"wrong-value",
                         "{}'s {} (from {} to {}) {}",
                         {requests_[operation].by, to_text(read), Time{read.invoked.at}, Time{read.returned.at},
                          judgement.broken->objection}};
      });
  }
  void judge_linearizable(std::uint64_t most_steps) {
    const auto result = history::linearizable(history_, *history::find_model("register"), {.steps = most_steps});
    tally_.judged("LIN", result.judged);
    const Reason reason = result.judged == 0 ? Reason::NotExercised : Reason::Undecided;
    if (result.verdict == Verdict::Inconclusive) return tally_.open("LIN", reason, [&] { return result.why; });
    if (result.obstacle)
      tally_.broken("LIN", requests_[result.obstacle->last].answer, [&] { return explain(*result.obstacle); });
  }
  /// Why the operations have no order.
  Violation explain(const history::Obstacle& o) const {
    const auto& all = history_.operations;
    std::string values;
    for (std::size_t i = 0; i < o.possible.size() && i < 3; ++i)
      values += (i == 0 ? "; the register might have held " : " or ") + o.possible[i].state;
    const history::Operation& blocked = all[o.blocked];
    const ProcessId by = requests_[o.blocked].by;
    const Time last{all[o.last].returned.at};
    if (blocked.outcome == history::Outcome::Unknown)
      return {"no-order",
              "{}'s {} (at {}, no response) cannot be linearized with the operations that ended by {}{}",
              {by, to_text(blocked), Time{blocked.invoked.at}, last, values}};
    return {"no-order",
            "{}'s {} (from {} to {}) cannot be linearized with the operations that ended by {}{}",
            {by, to_text(blocked), Time{blocked.invoked.at}, Time{blocked.returned.at}, last, values}};
  }

  std::span<const Property> properties_;
  history::History history_;
  std::vector<Request> requests_;                    // by operation of the history
  std::vector<std::optional<std::size_t>> pending_;  // by process
  std::optional<ProcessId> overlapping_;
  Tally tally_;
};

template <class Port> class RegisterChecker final : public Checker {
 public:
  explicit RegisterChecker(std::uint32_t processes) : registers_(processes, Port::properties) {}
  void see(const Observation& o) override {
    if (o.as<typename Port::Read>()) registers_.ask(o, "read", {});
    else if (auto* w = o.as<typename Port::Write>()) registers_.ask(o, "write", value_of(w->value));
    else if (auto* r = o.as<typename Port::ReadReturn>()) registers_.answer(o, "read", value_of(r->value));
    else if (o.as<typename Port::WriteReturn>()) registers_.answer(o, "write", {});
  }
  void crash(ProcessId p, Time) override { registers_.crash(p); }
  Tally finish(const RunFacts& run) override {
    const bool has_one_writer = requires { Port::Write::by_first; };
    return registers_.finish(run, has_one_writer && is_liar(ProcessId{0}));
  }
  std::optional<ClientHistory> history() const override { return registers_.history(); }

 private:
  Registers registers_;
};

}  // namespace

void registers_checkers() {
  know_checkers_of<RegisterChecker, SafeRegister, RegularRegister, AtomicRegister, OneReaderAtomicRegister,
                   SharedAtomicRegister, LoggedRegularRegister>();
}

}  // namespace faultline
