// The checkers of programs for Maelstrom: RUNS, and the properties of the ports that only these programs have.
#include "check/goals.hpp"
#include "nodes/node_program.hpp"
#include "nodes/ports.hpp"

namespace faultline {
namespace {

class ProgramChecker final : public Checker {
 public:
  explicit ProgramChecker(std::uint32_t) {}
  void see(const Observation& o) override {
    if (promises(o.module->algorithm().properties, "ANSWERS")) note_answer(o);
    if (o.as<NodeReport::Started>()) tally_.judged("RUNS");
    else if (auto* e = o.as<NodeReport::Read>()) {
      if (!reads_.contains(o.process) || reads_[o.process].lost != e->lost)
        reads_[o.process] = {e->lost, o.at, o.record};
    } else if (auto* e = o.as<NodeReport::Ended>())
      tally_.broken("RUNS", o.record, [&] {
        return Violation{e->is_message ? "wrote-no-message" : "program-ended",
                         "the program of {} ended at {}: {}",
                         {o.process, o.at, e->why}};
      });
  }
  Tally finish(const RunFacts& run) override {
    if (!reads_.empty()) judge_reads(run);
    if (!requests_.empty()) judge_answers(run);
    return std::move(tally_);
  }

 private:
  struct LastRead {
    std::optional<std::int64_t> lost;
    Time since;
    std::uint64_t record;
  };
  struct Request {
    const Type* type;
    Time at;
    std::uint64_t record;
    std::optional<bool> is_answered{};  // nothing: the client still waits
  };

  void judge_reads(const RunFacts& run) {
    Goals goals(tally_, run, "STAYS");
    for (const auto& [p, read] : reads_)
      if (was_always_up(run, p))
        goals.add(read.since, !read.lost, read.record, [&] {
          return Violation{
              "lost", "{} had the element {}, and lacks it since {}", {p, std::to_string(*read.lost), read.since}};
        });
    goals.close("no correct process read an element");
  }
  void note_answer(const Observation& o) {
    if (o.request) requests_[o.process].push_back({o.type, o.at, o.record});
    else if (std::ranges::count(o.module->algorithm().port->indications, o.type) > 0)
      requests_[o.process].back().is_answered = !o.as<ReplicatedStateMachine::Unknown>();
  }
  /// A program need not repeat lost messages, so single requests may stay without an answer. It hangs if three requests
  /// have none on a network without losses, and no later request of their kinds has one.
  void judge_answers(const RunFacts& run) {
    if (!run.lossless_since_disturbance) return;
    for (const auto& [p, all] : requests_) {
      std::vector<Request> ignored;
      for (const Request& r : all) {
        if (!is_correct(run, p) || r.at < run.last_disturbance || !r.is_answered) continue;
        if (*r.is_answered) tally_.judged("ANSWERS");
        if (*r.is_answered) std::erase_if(ignored, [&](const Request& earlier) { return earlier.type == r.type; });
        else ignored.push_back(r);
      }
      if (ignored.empty()) continue;
      const Violation hangs{"hangs",
                            "{} got no answer to its {} of {}, nor to a later one",
                            {p, std::string(ignored[0].type->name), ignored[0].at}};
      tally_.judged("ANSWERS");
      if (ignored.size() < 3) tally_.open("ANSWERS", Reason::NoProgress, [&] { return hangs.sentence(); });
      else tally_.broken("ANSWERS", ignored[0].record, [&] { return hangs; });
    }
  }

  std::map<ProcessId, LastRead> reads_;
  std::map<ProcessId, std::vector<Request>> requests_;
  Tally tally_;
};

/// Judges RESP of services that answer one request of a client at a time.
class Answers {
 public:
  explicit Answers(std::uint32_t processes) : open_(processes) {}
  void ask(const Observation& o, std::string text = {}) {
    open_[index(o.process)] = requests_.size();
    requests_.push_back({o.process, o.at, o.record, std::move(text)});
  }
  /// Ends the request of that process. Returns its text.
  std::string end(const Observation& o, bool is_answered) {
    const auto request = std::exchange(open_[index(o.process)], {});
    if (!request) return {};
    requests_[*request].is_answered = is_answered;
    return requests_[*request].text;
  }
  void crash(ProcessId p) { open_[index(p)].reset(); }
  void finish(Tally& tally, const RunFacts& run) const {
    Goals goals(tally, run, "RESP");
    for (const Request& r : requests_)
      if (was_always_up(run, r.process))
        goals.add(r.at, r.is_answered, r.record, [&] {
          return Violation{"never-answered", "{} got no answer to its request of {}", {r.process, r.at}};
        });
    goals.close("no correct process asked for anything");
  }

 private:
  struct Request {
    ProcessId process;
    Time at;
    std::uint64_t record;
    std::string text;
    bool is_answered = false;
  };
  std::vector<std::optional<std::size_t>> open_;  // by process
  std::vector<Request> requests_;
};

class EchoChecker final : public Checker {
 public:
  explicit EchoChecker(std::uint32_t processes) : answers_(processes) {}
  void see(const Observation& o) override {
    if (auto* e = o.as<EchoService::Echo>()) answers_.ask(o, e->text);
    else if (o.as<EchoService::Unknown>()) answers_.end(o, false);
    else if (auto* e = o.as<EchoService::Echoed>()) {
      const std::string text = answers_.end(o, true);
      tally_.judged("SAME");
      if (text != e->text)
        tally_.broken("SAME", o.record, [&] {
          return Violation{"other-text", "{} got \"{}\" at {}, and had sent \"{}\"", {o.process, e->text, o.at, text}};
        });
    }
  }
  void crash(ProcessId p, Time) override { answers_.crash(p); }
  Tally finish(const RunFacts& run) override {
    answers_.finish(tally_, run);
    return std::move(tally_);
  }

 private:
  Answers answers_;
  Tally tally_;
};

class UniqueIdChecker final : public Checker {
 public:
  explicit UniqueIdChecker(std::uint32_t processes) : answers_(processes) {}
  void see(const Observation& o) override {
    if (o.as<UniqueIdService::Generate>()) answers_.ask(o);
    else if (o.as<UniqueIdService::Unknown>()) answers_.end(o, false);
    else if (auto* e = o.as<UniqueIdService::Generated>()) {
      answers_.end(o, true);
      if (!first_.empty()) tally_.judged("UNIQUE");
      const auto [first, is_new] = first_.try_emplace(e->id, o.process, o.at);
      if (!is_new)
        tally_.broken("UNIQUE", o.record, [&, first = first] {
          return Violation{"same-id",
                           "{} got the id {} at {}, which {} had got at {}",
                           {o.process, e->id, o.at, first->second.first, first->second.second}};
        });
    }
  }
  void crash(ProcessId p, Time) override { answers_.crash(p); }
  Tally finish(const RunFacts& run) override {
    answers_.finish(tally_, run);
    return std::move(tally_);
  }

 private:
  Answers answers_;
  std::map<std::string, std::pair<ProcessId, Time>> first_;  // who got an id first, and when
  Tally tally_;
};

/// Additions without an acknowledgement may count or not. So a counter may have any value between two sums.
template <class Port> class CounterChecker final : public Checker {
 public:
  explicit CounterChecker(std::uint32_t processes) : added_(processes), last_(processes) {}

  void see(const Observation& o) override {
    if (auto* e = o.as<typename Port::Add>()) {
      (e->amount < 0 ? lowest_ : highest_) += e->amount;
      added_[index(o.process)].possible.push_back(e->amount);
      newest_ = o.at;
      record_ = o.record;
    } else if (auto* e = o.as<typename Port::Added>()) {
      Additions& own = added_[index(o.process)];
      const auto at = std::ranges::find(own.possible, e->amount);
      if (at == own.possible.end()) return;
      own.possible.erase(at);
      own.certain += e->amount;
      is_acknowledged_ = true;
    } else if (auto* e = o.as<typename Port::Value>()) read(o, e->value);
  }
  /// The program may have lost what it had not told anybody.
  void crash(ProcessId p, Time) override {
    Additions& own = added_[index(p)];
    own.possible.push_back(std::exchange(own.certain, 0));
  }

  Tally finish(const RunFacts& run) override {
    Goals goals(tally_, run, "SUM");
    std::int64_t low = 0, high = 0;
    for (const Additions& of : added_) {
      low += of.certain;
      high += of.certain;
      for (std::int64_t amount : of.possible) (amount < 0 ? low : high) += amount;
    }
    if (newest_ && !is_acknowledged_)
      tally_.open("SUM", Reason::NoProgress, [] { return "no addition was acknowledged"; });
    if (is_acknowledged_)
      for (std::uint32_t p = 0; p < run.processes; ++p)
        if (is_correct(run, ProcessId{p})) {
          const std::int64_t value = last_[p].value_or(0);
          goals.add(*newest_, last_[p] && value >= low && value <= high, record_, [&] {
            if (!last_[p]) return Violation{"never-read", "{} never answered a read", {ProcessId{p}}};
            return Violation{"wrong-sum",
                             "{} reads {} in the end, and the sum of all additions is {}",
                             {ProcessId{p}, std::to_string(value),
                              low == high ? std::to_string(low) : std::to_string(low) + " to " + std::to_string(high)}};
          });
        }
    goals.close("nobody added anything");
    return std::move(tally_);
  }

 private:
  struct Additions {
    std::int64_t certain = 0;              // the sum of those that were acknowledged
    std::vector<std::int64_t> possible{};  // the others
  };
  void read(const Observation& o, std::int64_t value) {
    last_[index(o.process)] = value;
    if (lowest_ != highest_) tally_.judged("BOUNDS");
    if (value >= lowest_ && value <= highest_) return;
    tally_.broken("BOUNDS", o.record, [&] {
      return Violation{"impossible-value",
                       "{} read {} at {}, and no choice of the additions before gives that",
                       {o.process, std::to_string(value), o.at}};
    });
  }

  std::int64_t lowest_ = 0, highest_ = 0;          // of any choice of the additions so far
  std::vector<Additions> added_;                   // by process
  std::vector<std::optional<std::int64_t>> last_;  // by process: what it read last
  std::optional<Time> newest_;                     // the time of the last addition
  std::uint64_t record_ = 0;
  bool is_acknowledged_ = false;  // any addition
  Tally tally_;
};

}  // namespace

void know_node_checkers(std::string_view algorithm) {
  know_checker(algorithm, [](std::uint32_t processes) -> std::unique_ptr<Checker> {
    return std::make_unique<ProgramChecker>(processes);
  });
  know_checker<EchoService, EchoChecker>();
  know_checker<UniqueIdService, UniqueIdChecker>();
  know_checkers_of<CounterChecker, GrowingCounter, SignedCounter>();
}

}  // namespace faultline
