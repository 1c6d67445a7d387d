// Properties of the availability rule, through the adapters of actors, Maelstrom nodes and Linux binaries.
#include "check/clients/availability.hpp"

#include <catch2/catch.hpp>

#include "check/goals.hpp"
#include "check/history/read/history_line.hpp"
#include "check/history/workloads/workloads.hpp"
#include "check/judge/progress.hpp"
#include "machines/checkers/history_checker.hpp"
#include "machines/computer/ports.hpp"
#include "machines/group/history_lines.hpp"
#include "machines/workloads/workload_events.hpp"
#include "nodes/answers.hpp"
#include "protocols/replication/commands.hpp"
#include "protocols/replication/ports.hpp"
#include "sim/process/algorithm.hpp"

namespace faultline::availability_test {
namespace {
using namespace std::chrono_literals;
using Outcome = ClientAttempt::Outcome;

struct Call {
  ProcessId client;
  bool is_write;
  Outcome outcome;
  Time invoked, ended;
};

/// Which calls fail in the last part of a run. In a round, each of two clients writes and reads.
enum class Trouble : std::uint8_t { None, Everything, Writes, Reads, OneClient, EveryOtherRound, Hang };
struct Story {
  int healthy_rounds;
  Trouble trouble;
  int troubled_rounds;
  Duration step;  ///< between calls; a failure takes 90 % of it
  bool has_fault;

  Time end() const { return Time{} + 4 * (healthy_rounds + troubled_rounds) * step + step; }
  std::vector<Call> calls() const {
    std::vector<Call> all;
    for (int i = 0; i < 4 * (healthy_rounds + troubled_rounds); ++i) {
      const int round = i / 4 - healthy_rounds;
      const bool is_write = i % 2 == 0, is_second = i % 4 >= 2;
      const Time at = Time{} + (i + 1) * step;
      Call call{ProcessId{is_second ? 1u : 0u}, is_write, Outcome::Succeeded, at, at + 10ms};
      if (round >= 0 && trouble == Trouble::Hang && is_second) {
        if (round > 0 || !is_write) continue;
        call.outcome = Outcome::Pending;
      } else if (round >= 0 && fails(round, is_write, is_second)) {
        call.outcome = Outcome::Failed;
        call.ended = at + step * 9 / 10;
      }
      all.push_back(call);
    }
    return all;
  }
  bool fails(int round, bool is_write, bool is_second) const {
    return trouble == Trouble::Everything || trouble == (is_write ? Trouble::Writes : Trouble::Reads) ||
           (trouble == Trouble::OneClient && is_second) || (trouble == Trouble::EveryOtherRound && round % 2 == 0);
  }
  /// The timer gives all kinds of system the same bound.
  RunFacts facts() const {
    RunFacts run;
    run.processes = 2;
    run.correct = {true, true};
    run.crashed = {false, false};
    run.end = end();
    run.longest_timer = default_response_bound / 3;
    run.last_disturbance = has_fault ? Time(1ms) : Time{};
    return run;
  }
};

template <class Event> Observation seen(ProcessId p, Time at, const Event& event, bool is_request = false) {
  return {.at = at, .process = p, .request = is_request, .type = &type_of<Event>, .value = &event};
}

Verdict verdict_on(std::string_view check, const std::vector<Finding>& findings) {
  const auto f = std::ranges::find(findings, check, &Finding::check);
  REQUIRE(f != findings.end());
  return f->reason == Reason::NotExercised ? Verdict::Ok : f->verdict;
}

/// The checker of this port adds a deadline, and does not accept that the last request is given up.
template <bool with_checker> Verdict of_actors(const Story& story) {
  using Port = ReplicatedStateMachine;
  know_checkers();
  const PortInfo& port = detail::port_info<Port>();
  ServiceProgress progress(port, 2, 2);
  const auto checker = make_checker(port.name, 2);
  const auto see = [&](const Observation& o) {
    progress.see(o);
    if (with_checker) checker->see(o);
  };
  for (const Call& c : story.calls()) {
    const Payload command = c.is_write ? Payload(KeyValue::Put{"k", "v"}) : Payload(KeyValue::Get{"k"});
    see(seen(c.client, c.invoked, Port::Execute{command}, true));
    if (c.outcome == Outcome::Succeeded) see(seen(c.client, c.ended, Port::Output{Done{}}));
    if (c.outcome == Outcome::Failed) see(seen(c.client, c.ended, Port::Unknown{}));
  }
  RunFacts run = story.facts();
  run.most_search = 0;
  std::vector<Finding> findings = checker->finish(run).findings(port, Needs::None, run);
  progress.judge(findings, run);
  return verdict_on("RESP", findings);
}

Verdict of_nodes(const Story& story) {
  using Answered = NodeReport::Answered;
  ProgramAnswers answers;
  std::uint64_t number = 0;
  for (const Call& c : story.calls()) {
    const NodeReport::Asked asked{++number, c.is_write ? "write" : "read", NodeReport::Asked::Purpose::Work};
    const auto outcome = c.outcome == Outcome::Succeeded ? Answered::Outcome::Served : Answered::Outcome::Refused;
    answers.see(seen(c.client, c.invoked, asked));
    if (c.outcome != Outcome::Pending) answers.see(seen(c.client, c.ended, Answered{number, outcome}));
  }
  Tally tally;
  answers.judge(tally, story.facts());
  return verdict_on("ANSWERS", tally.findings("a node", std::array{NodeReport::answers}, Needs::None, story.facts()));
}

template <class See> void print_history(const Story& story, const See& see) {
  for (const Call& c : story.calls()) {
    const auto print = [&](std::string_view type, Time at) {
      const workloads::WorkloadEvent event{0, type, {c.is_write ? "write" : "read", "k", "1"}};
      see(c.client, at, HistoryReport::Line{0, history_line_of(event), {.server = "db:80"}});
    };
    print("invoke", c.invoked);
    if (c.outcome != Outcome::Pending) print(c.outcome == Outcome::Succeeded ? "ok" : "fail", c.ended);
  }
}

Verdict of_binaries(const Story& story) {
  MachineHistoryChecker checker;
  Tally tally;
  const HistoryReport::Declared declared{"c", "register",  "",  "",          3s,       true,
                                         {},  story.end(), "c", story.end(), {"db:80"}};
  for (const ProcessId p : {ProcessId{0}, ProcessId{1}}) checker.see(seen(p, {}, declared), tally);
  print_history(story, [&](ProcessId p, Time at, const auto& line) { checker.see(seen(p, at, line), tally); });
  checker.finish(story.facts(), tally);
  REQUIRE(checker.history());
  return verdict_on("RECOVERS", tally.findings("clients", LinuxClients::properties, Needs::None, story.facts()));
}

Story each_story() {
  using enum Trouble;
  const Trouble trouble = GENERATE(None, Everything, Writes, Reads, OneClient, EveryOtherRound, Hang);
  const int rounds = GENERATE(1, 3, 5, 12);
  const Duration step = GENERATE(20ms, 400ms);
  const bool has_fault = GENERATE(false, true);
  return {1, trouble, rounds, step, has_fault};
}

}  // namespace

TEST_CASE("the same operations are available, or not, in every kind of system", "[availability]") {
  const Story story = each_story();
  CAPTURE(story.trouble, story.troubled_rounds, story.step.count(), story.has_fault);
  const bool is_ok = of_actors<false>(story) == Verdict::Ok;
  CHECK((of_nodes(story) == Verdict::Ok) == is_ok);
  CHECK((of_binaries(story) == Verdict::Ok) == is_ok);
  if (story.trouble == Trouble::None) CHECK(is_ok);
  else if (story.troubled_rounds == 12 && story.step == 400ms)
    CHECK(is_ok == (story.trouble == Trouble::EveryOtherRound));
}

TEST_CASE("an outage beyond the deadline is a violation in every kind of system", "[availability]") {
  const Story story{GENERATE(1, 100), Trouble::Everything, 12, 400ms, true};
  for (const auto judge : {of_actors<true>, of_nodes, of_binaries}) CHECK(judge(story) == Verdict::Violated);
}

TEST_CASE("a longer healthy prefix never improves a verdict", "[availability]") {
  const auto badness = [](Verdict v) { return v == Verdict::Ok ? 0 : v == Verdict::Inconclusive ? 1 : 2; };
  Story story = each_story();
  for (const auto judge : {of_actors<false>, of_actors<true>, of_nodes, of_binaries}) {
    // The checker of a port asks to extend a short run even for a wait within the bound, which is no verdict yet.
    if (judge == &of_actors<true> && story.trouble == Trouble::Hang) continue;
    int worst = 0;
    for (const int rounds : {1, 6, 50}) {
      story.healthy_rounds = rounds;
      CAPTURE(story.trouble, story.troubled_rounds, story.step.count(), story.has_fault, rounds);
      const int now = badness(judge(story));
      CHECK(now >= worst);
      worst = now;
    }
  }
}

TEST_CASE("a liveness goal that waits beyond the bound is not ok, however long the run", "[availability]") {
  const RunFacts run = Story{GENERATE(10, 100, 10'000), Trouble::None, 0, 1s, false}.facts();
  const auto verdict_after = [&](Duration wait) {
    Tally tally;
    Goals goals(tally, run, progress_property.check);
    goals.reached(Time{});
    goals.add(run.end - wait, false, 0, [] { return Violation{"undelivered", "nobody delivers", {}}; });
    goals.close("no goal");
    return verdict_on(progress_property.check, tally.findings("a port", {&progress_property, 1}, Needs::None, run));
  };
  CHECK(verdict_after(default_response_bound) == Verdict::Ok);
  CHECK(verdict_after(2 * default_response_bound) == Verdict::Inconclusive);
}

TEST_CASE("earlier trouble hides no final outage", "[availability]") {
  OperationLog log;
  const StreamId kind = log.add_stream(OperationStream::Scope::Kind, "write");
  const StreamId key = log.add_stream(OperationStream::Scope::Part, "write of k");
  Time now{};
  const auto add = [&](int count, Outcome outcome, Duration takes, StreamId part = whole_service) {
    for (int i = 0; i < count; ++i, now += takes)
      log.add({.outcome = outcome, .kind = kind, .part = part, .invoked = now, .ended = now + takes});
  };
  AvailabilityTerms terms;
  add(GENERATE(0, 4), Outcome::Failed, 10ms, key);  // the server is starting
  add(20, Outcome::Succeeded, 10ms, key);
  REQUIRE(find_stalls(log, terms).empty());
  SECTION("a few quick failures") { add(3, Outcome::Failed, 10ms); }
  SECTION("rare attempts after a brief outage") {
    add(8, Outcome::Failed, 10ms);
    add(20, Outcome::Succeeded, 10ms);
    for (int i = 0; i < 3; ++i, now += 10s) add(1, Outcome::Failed, 10ms);
  }
  SECTION("a hang after a timeout") {
    add(1, Outcome::TimedOut, 30s);
    add(20, Outcome::Succeeded, 10ms);
    terms.deadline = GENERATE(0s, 5s);
    add(1, Outcome::Pending, terms.deadline > 0s ? 25s : 55s);
  }
  SECTION("one key waits beyond the deadline") {
    terms.deadline = 5s;
    add(2, Outcome::TimedOut, 45s, key);
    add(20, Outcome::Succeeded, 10ms);
  }
  CHECK_FALSE(find_stalls(log, terms).empty());
}

TEST_CASE("a request that has just begun does not prolong the outage of a fault", "[availability]") {
  OperationLog log;
  log.add({.outcome = Outcome::Succeeded});
  for (const Time at : {Time(1s), Time(2s), Time(3s)})
    log.add({.outcome = Outcome::Failed, .invoked = at, .ended = at});
  const Outcome last = GENERATE(Outcome::Pending, Outcome::Failed);
  log.add({.outcome = last, .invoked = Time(5s), .ended = Time(5s)});
  CHECK(find_stalls(log, {.healed = Time(4s)}).empty() == (last == Outcome::Pending));
}

TEST_CASE("compacting a log changes no stall", "[availability]") {
  const int period = GENERATE(7, 50, 200), outage = GENERATE(0, 25, 150);
  const bool has_lasting_fault = GENERATE(false, true);
  const auto stalls = [&](bool compacts) {
    OperationLog log;
    const StreamId kind = log.add_stream(OperationStream::Scope::Kind, "write");
    std::vector<StreamId> keys;
    for (const char* key : {"a", "b", "c"}) keys.push_back(log.add_stream(OperationStream::Scope::Part, key));
    for (int i = 0; i < 2000; ++i) {
      const bool fails = i % period == 0 || (i >= 2000 - outage && i % 3 == 0);
      log.add({.outcome = fails ? Outcome::Failed : Outcome::Succeeded,
               .kind = kind,
               .part = keys[static_cast<std::size_t>(i % 3)],
               .invoked = Time(i * 100ms),
               .ended = Time(i * 100ms + i % 11 * 1ms)});
      if (compacts) log.compact();
    }
    CHECK((log.operations().size() < 2000) == compacts);
    std::string texts;
    for (const ClientStall& stall : find_stalls(log, {.healed = Time(50s), .has_lasting_fault = has_lasting_fault}))
      texts += stall.text;
    return texts;
  };
  CHECK(stalls(true) == stalls(false));
  CHECK(stalls(true).empty() == (outage == 0 && !has_lasting_fault));
}

TEST_CASE("a history line is parsed into its fields", "[availability]") {
  const HistoryLine line = parse_history_line(
      R"({"process": 3, "Type": "fail", "f": "cas", "key": "k", "value": [1, 2], "node": "db", "error": "full", )"
      R"("final?": true, "command#": 2})");
  CHECK((line.type == HistoryLine::Type::Fail && line.is_final && line.command == 2));
  CHECK(std::vector{line.process, line.function, line.key, line.value, line.node, line.error} ==
        std::vector<std::string>{"3", "cas", "k", "[1,2]", "db", "full"});
  for (const char* wrong : {"{", "[]", R"({"type": "call"})"}) CHECK_FALSE(parse_history_line(wrong).problem.empty());
}

}  // namespace faultline::availability_test
