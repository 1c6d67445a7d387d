// The checkers of clocks, snapshots and convergent objects forget old events, and no finding changes.
#include <xxhash.h>

#include "protocols/clocks/ports.hpp"
#include "protocols/clocks/snapshot.hpp"
#include "protocols/crdt/commands.hpp"
#include "protocols/crdt/ports.hpp"
#include "tests/check/forgetful_runs.hpp"
#include "tests/check/script.hpp"

namespace faultline::forgetful_clocks_test {
namespace {

using namespace forgetful_runs;
using testing::Word;

/// Three processes. Each of `requests` has the fields of a workload, and is made `count` times at each process.
Scenario scenario_of(const std::string& protocol, const std::vector<std::string>& requests, int count,
                     const std::string& network, bool crashes) {
  std::string workload;
  for (const std::string& request : requests)
    workload +=
        (workload.empty() ? "{" : ", {") + request + R"(, "every": "50ms", "count": )" + std::to_string(count) + "}";
  return scenario_from(R"({"processes": 3, "protocol": )" + protocol + R"(, "network": {"latency": ["1ms", "90ms"])" +
                       network + R"(}, "workload": [)" + workload + R"(], "faults": [)" +
                       (crashes ? R"({"at": "1s", "fault": "crash", "target": 2})" : "") + R"(], "until": ")" +
                       std::to_string(count / 20 + 20) + R"(s"})");
}
void check_same_findings(const Scenario& s) {
  const OneRun forgetful = run_once(s, Checkers::Forget);
  CHECK_FALSE(forgetful.has_forgotten_too_much);
  CHECK(verdict(forgetful.findings) == Verdict::Ok);
  CHECK(lines_of(forgetful.findings) == lines_of(run_once(s, Checkers::Remember).findings));
}

/// Gives the same events to a checker that forgets and to one that does not. Events are 10 ms apart.
class TwoCheckers {
 public:
  TwoCheckers(std::string_view name, std::span<const Property> properties) : name_(name), properties_(properties) {
    know_checkers();
    forgetful_ = make_checker(name, 2);
    exact_ = make_checker(name, 2);
    forgetting().allow(true);
  }
  template <class E> TwoCheckers& see(ProcessId p, const E& event) {
    now_ += std::chrono::milliseconds(10);
    const Observation o{.at = now_, .record = records_++, .process = p, .type = &type_of<E>, .value = &event};
    forgetful_->see(o);
    exact_->see(o);
    return *this;
  }
  /// Returns the violated properties, and "again" if the run must be repeated. Otherwise the findings must be equal.
  std::string outcome() {
    const auto forgetful = findings_of(*forgetful_), exact = findings_of(*exact_);
    std::string words;
    for (const Finding& f : exact)
      if (f.verdict == Verdict::Violated) words += (words.empty() ? "" : " ") + f.check;
    if (forgetting().went_too_far()) {
      CHECK(std::ranges::any_of(forgetful, [](const Finding& f) { return f.verdict != Verdict::Ok; }));
      return words + (words.empty() ? "again" : " again");
    }
    CHECK(lines_of(forgetful) == lines_of(exact));
    CHECK(forgetting().note_surprise());  // it has forgotten something
    return words;
  }
  /// Destroys the checker that forgets.
  std::size_t bytes() {
    const std::size_t with_checker = bytes_in_use();
    forgetful_.reset();
    return with_checker - bytes_in_use();
  }

 private:
  Forgetting& forgetting() { return dynamic_cast<ForgetfulChecker&>(*forgetful_).forgetting; }
  std::vector<Finding> findings_of(Checker& checker) const {
    RunFacts run = testing::Script<LogicalClock>(2).run;
    run.end = now_ + std::chrono::seconds(100);
    return checker.finish(run).findings(name_, properties_, Needs::Fair, run);
  }

  std::string_view name_;
  std::span<const Property> properties_;
  std::unique_ptr<Checker> forgetful_, exact_;
  Time now_{};
  std::uint64_t records_ = 0;
};

Word word(std::uint64_t number) { return {std::to_string(number)}; }

/// Process 0 sends the words 1 to `n` to process 1. `time(a, b)` is the timestamp after so many events of each.
template <class Port, class Stamp> TwoCheckers with_messages(TwoCheckers checkers, std::uint64_t n, const Stamp& time) {
  for (std::uint64_t i = 1; i <= n; ++i) {
    checkers.see(p0, typename Port::Send{p1, word(i)}).see(p0, typename Port::Stamped{time(i, 0)});
    checkers.see(p1, typename Port::Deliver{p0, word(i), time(i, i)});
  }
  return checkers;
}
TwoCheckers lamport_clock(std::uint64_t n) {
  return with_messages<LogicalClock>({"LogicalClock", LogicalClock::properties}, n,
                                     [](std::uint64_t a, std::uint64_t b) { return Timestamp{a + b}; });
}
TwoCheckers vector_clock(std::uint64_t n) {
  return with_messages<CausalClock>({"CausalClock", CausalClock::properties}, n,
                                    [](std::uint64_t a, std::uint64_t b) { return Timestamp{a, b}; });
}
TwoCheckers hybrid_clock(std::uint64_t n) {
  static constexpr Property near[] = {{"", "HLC-NEAR", PropertyKind::Safety, ""}};
  TwoCheckers checkers("HybridLogicalClock", near);
  checkers.see(p0, LogicalClock::Reading{7});
  return with_messages<LogicalClock>(std::move(checkers), n, [](std::uint64_t a, std::uint64_t b) {
    return Timestamp{(7U << clocks::counter_bits) + a + b};
  });
}
TwoCheckers matrix_clock(std::uint64_t n) {
  static constexpr Property known[] = {{"", "KNOWN", PropertyKind::Safety, ""}};
  return with_messages<CausalClock>({"MatrixClock", known}, n,
                                    [](std::uint64_t a, std::uint64_t b) { return Timestamp{a, 0, b, b}; });
}

using Bank = ConsistentBankSnapshot;
/// Process 0 pays 1 to process 1 while both record. Process 1 then pays it back.
void pay_and_record(TwoCheckers& checkers, std::uint64_t number, std::uint64_t recorded_on_its_way) {
  const snapshots::Id id{p0, number};
  checkers.see(p0, Bank::Sent{p1, number, 1}).see(p0, Bank::Recorded{id, 99}).see(p1, Bank::Recorded{id, 100});
  checkers.see(p1, Bank::Received{p0, number, 1}).see(p1, Bank::RecordedChannel{id, p0, recorded_on_its_way});
  checkers.see(p1, Bank::Sent{p0, number, 1}).see(p0, Bank::Received{p1, number, 1});
  checkers.see(p0, Bank::RecordedChannel{id, p0, 0}).see(p0, Bank::RecordedChannel{id, p1, 0});
  checkers.see(p1, Bank::RecordedChannel{id, p1, 0});
}
TwoCheckers bank(std::uint64_t n) {
  TwoCheckers checkers("ConsistentBankSnapshot", Bank::properties);
  for (std::uint64_t i = 1; i <= n; ++i) pay_and_record(checkers, i, 1);
  return checkers;
}

ConvergentObject::Changed written(std::uint64_t number, std::uint64_t value) {
  return {{{p0, number}}, Register::Value{value}};
}
/// Process 0 writes the numbers 1 to `n` to a register, and process 1 sees each of them.
TwoCheckers replicas(std::uint64_t n) {
  TwoCheckers checkers("ConvergentObject", ConvergentObject::properties);
  for (std::uint64_t i = 1; i <= n; ++i)
    checkers.see(p0, ConvergentObject::Update{Register::Write{i}}).see(p0, written(i, i)).see(p1, written(i, i));
  return checkers;
}

constexpr std::uint64_t many = 1500;

}  // namespace

TEST_CASE("of old events, the checkers of clocks keep only a fingerprint of each message", "[memory][no_sanitize]") {
  for (const auto make : {lamport_clock, vector_clock, hybrid_clock, matrix_clock}) {
    // The memory goes up and down between two times of forgetting.
    const std::size_t brief = std::max({make(many).bytes(), make(many + 150).bytes(), make(many + 300).bytes()});
    CHECK(make(10 * many).bytes() < brief * 5 / 4 + 10 * many * 9);
  }
}

TEST_CASE("the checkers of snapshots and convergent objects do not grow with a run", "[memory][no_sanitize][slow]") {
  for (const auto make : {bank, replicas}) {
    const std::size_t brief = std::max({make(1000).bytes(), make(1170).bytes(), make(1340).bytes()});
    CHECK(make(13'400).bytes() < brief * 5 / 4);
  }
}

TEST_CASE("forgetting changes no finding of a correct clock, snapshot or convergent object") {
  const bool crashes = GENERATE(false, true);
  const std::string lossy = R"(, "loss": "10%")";
  for (const std::string clock : {"LamportClock", "VectorClock", "HybridLogicalClock", "MatrixClock"}) {
    CAPTURE(clock, crashes);
    const std::vector<std::string> requests{R"("request": "Stamp")", R"("request": "Send")"};
    check_same_findings(scenario_of('"' + clock + '"', requests, 600, lossy, crashes));
  }
  const std::vector<std::string> requests{R"("request": "Transfer")", R"("request": "Record", "by": 0)"};
  check_same_findings(scenario_of(R"("ChandyLamport")", requests, 600, "", crashes));
  for (const std::string type : {"PNCounter", "MVRegister"}) {
    CAPTURE(type, crashes);
    const std::string protocol =
        R"({"algorithm": "StateReplication", "uses": {"ConvergentDataType": ")" + type + "\"}}";
    check_same_findings(scenario_of(protocol, {R"("request": "Update")"}, 400, lossy, crashes));
  }
}

TEST_CASE("a forgotten message of a clock that is delivered or sent again causes the second run") {
  CHECK(lamport_clock(many).outcome().empty());
  CHECK(lamport_clock(many).see(p1, LogicalClock::Deliver{p0, word(1), {3 * many}}).outcome() == "again");
  CHECK(lamport_clock(many).see(p1, LogicalClock::Deliver{p0, word(0), {3 * many}}).outcome() == "NOCREATE again");
  CHECK(hybrid_clock(many).see(p1, LogicalClock::Deliver{p0, word(1), {0}}).outcome() == "HLC-NEAR again");
  CHECK(matrix_clock(many).see(p1, CausalClock::Deliver{p0, word(1), {many, 1, 0, 0}}).outcome() == "KNOWN again");
  TwoCheckers twice = vector_clock(many);
  twice.see(p0, CausalClock::Send{p1, word(1)}).see(p0, CausalClock::Stamped{{many + 1, 0}});
  CHECK(twice.outcome() == "again");
}

TEST_CASE("the pairs of concurrent events that are counted during a run are those at its end") {
  constexpr std::uint32_t n = 4;
  struct Message {
    ProcessId from, to;
    std::uint64_t number;
    Timestamp time;
  };
  testing::Script<CausalClock> script(n);
  std::vector<Message> sent;
  std::vector<std::vector<Timestamp>> times(n);  // by process
  for (std::uint64_t i = 0; i < 500; ++i) {
    const std::uint64_t dice = XXH3_64bits(&i, sizeof i);
    const Message* arrives =
        !sent.empty() && dice % 2 == 0 ? &sent[sent.size() - 1 - dice / 2 % 5 % sent.size()] : nullptr;
    const ProcessId p = arrives ? arrives->to : ProcessId{static_cast<std::uint32_t>(dice / 16 % n)};
    Timestamp time = times[index(p)].empty() ? Timestamp(n) : times[index(p)].back();
    ++time[index(p)];
    if (arrives) {
      std::ranges::transform(time, arrives->time, time.begin(), std::ranges::max);
      script.at(1, p, CausalClock::Deliver{arrives->from, word(arrives->number), time});
    } else {
      sent.push_back({p, ProcessId{static_cast<std::uint32_t>(dice / 256 % n)}, i, time});
      script.at(1, p, CausalClock::Send{sent.back().to, word(i)}).at(1, p, CausalClock::Stamped{time});
    }
    times[index(p)].push_back(time);
  }
  std::uint64_t pairs = 0;
  for (const auto& of_process : times)
    for (const Timestamp& time : of_process)
      for (std::uint32_t q = 0; q < n; ++q) pairs += time[q] < times[q].size() && !is_earlier(time, times[q][time[q]]);
  const Finding finding = script.finding("CONCURRENT");
  CHECK(finding.verdict == Verdict::Ok);
  CHECK(finding.judged == pairs);
}

TEST_CASE("a wrong timestamp is found after forgetting") {
  CHECK(lamport_clock(many).see(p0, LogicalClock::Stamped{{1}}).outcome() == "CLOCK");
  CHECK(hybrid_clock(many).see(p1, LogicalClock::Stamped{{0}}).outcome() == "HLC-NEAR");
  CHECK(matrix_clock(many).see(p1, CausalClock::Stamped{{many, 1, 0, 0}}).outcome() == "KNOWN");
  // Process 0 has never heard of process 1, so it is compared with the very first event of process 1.
  CHECK(vector_clock(many).see(p0, CausalClock::Stamped{{many + 1, 0}}).outcome().empty());
  CHECK(vector_clock(many).see(p0, CausalClock::Stamped{{many + 1, 1}}).outcome() == "CONCURRENT again");
  TwoCheckers ahead = vector_clock(many);
  ahead.see(p1, CausalClock::Stamped{{many + 1, many + 1}}).see(p0, CausalClock::Stamped{{many + 1, 0}});
  CHECK(ahead.outcome() == "CONCURRENT again");
}

TEST_CASE("a message of a clock is kept until it arrives, if no later one overtakes it") {
  TwoCheckers checkers = lamport_clock(many);
  checkers.see(p1, LogicalClock::Send{p0, word(0)}).see(p1, LogicalClock::Stamped{{3 * many}});
  for (std::uint64_t i = 1; i <= 3 * many; ++i) checkers.see(p1, LogicalClock::Stamped{{3 * many + i}});
  CHECK(checkers.see(p0, LogicalClock::Deliver{p1, word(0), {3 * many}}).outcome() == "CLOCK");
}

TEST_CASE("a mistake about a forgotten transfer or snapshot is found", "[slow]") {
  CHECK(bank(many).outcome().empty());
  CHECK(bank(many).see(p1, Bank::Received{p0, 1, 1}).outcome() == "SNAP-TOTAL");
  CHECK(bank(many).see(p0, Bank::Sent{p1, 1, 1}).outcome() == "SNAP-TOTAL again");
  CHECK(bank(many).see(p0, Bank::Recorded{{p0, 1}, 7}).outcome() == "SNAP-TOTAL again");
}

TEST_CASE("a snapshot that is wrong or not complete is not forgotten") {
  const snapshots::Id slow{p1, 1};
  TwoCheckers checkers = bank(1);
  checkers.see(p1, Bank::Recorded{slow, 100});
  for (std::uint64_t i = 2; i <= many; ++i) pay_and_record(checkers, i, i == 2 ? 0 : 1);
  SECTION("it stays so") { CHECK(checkers.outcome() == "SNAP-TERM SNAP-TOTAL"); }
  SECTION("its other part comes too late") {
    CHECK(checkers.see(p0, Bank::Recorded{slow, 100}).outcome() == "SNAP-TERM SNAP-CUT SNAP-TOTAL");
  }
}

TEST_CASE("a mistake of a replica is found after forgetting") {
  CHECK(replicas(many).outcome().empty());
  CHECK(replicas(many).see(p1, written(many, 1)).outcome() == "CONVERGE VALUE");
  CHECK(replicas(many).see(p1, written(1, 2)).outcome() == "CONVERGE VALUE again");
  CHECK(replicas(many).see(p1, written(many + 1, 1)).outcome() == "NOCREATE");
  TwoCheckers unseen = replicas(many);
  for (std::uint64_t i = many + 1; i <= 3 * many; ++i)
    unseen.see(p0, ConvergentObject::Update{Register::Write{i}}).see(p0, written(i, i));
  CHECK(unseen.outcome() == "SPREAD");
}

}  // namespace faultline::forgetful_clocks_test
