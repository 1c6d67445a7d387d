// A run is judged in one place, and goes on where its end came too early to tell.
#include "check/judge/judged_run.hpp"

#include <catch2/catch.hpp>

#include "protocols/catalog.hpp"
#include "protocols/links/ports.hpp"
#include "protocols/replication/members.hpp"
#include "protocols/replication/ports.hpp"
#include "sim/process/algorithm.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"

namespace faultline::testing {
using namespace std::chrono_literals;

/// Perfect links that gather messages for two seconds. The period is a constant, so no parameter tells of it. They
/// forget the messages to process 2.
struct GatheringLink {
  using Port = PerfectLink;
  static constexpr About about{.title = "Gathering",
                               .source = "a test",
                               .model = Model::CrashStop,
                               .tolerates = "N",
                               .messages = "",
                               .steps = "",
                               .needs = Needs::Fair | Needs::Lossless,
                               .summary = "Sends what it has every two seconds."};
  struct Data {
    std::vector<Payload> all;
  };
  using Messages = types<Data>;
  struct Now {};
  using Timers = types<Now>;
  std::map<ProcessId, std::vector<Payload>> waiting;

  void on(Context& pl, const Start&) { pl.set_timer(2s, Now{}); }
  void on(Context&, const PerfectLink::Send& e) {
    if (e.to != ProcessId{2}) waiting[e.to].push_back(e.message);
  }
  void on(Context& pl, const Now&) {
    for (auto& [to, all] : waiting)
      if (!all.empty()) pl.send(to, Data{std::exchange(all, {})});
    pl.set_timer(2s, Now{});
  }
  void on(Context& pl, ProcessId from, const Data& m) {
    for (const Payload& p : m.all) pl.trigger(PerfectLink::Deliver{from, p});
  }
};

/// Perfect links that forget what they are asked to send, and keep a timer going.
struct ForgetfulLink {
  using Port = PerfectLink;
  static constexpr About about{.title = "Forgetful",
                               .source = "a test",
                               .model = Model::CrashStop,
                               .tolerates = "N",
                               .messages = "",
                               .steps = "",
                               .needs = Needs::Fair | Needs::Lossless,
                               .summary = "Sends nothing."};
  struct Now {};
  using Timers = types<Now>;
  void on(Context& pl, const Start&) { pl.set_timer(10ms, Now{}); }
  void on(Context&, const PerfectLink::Send&) {}
  void on(Context& pl, const Now&) { pl.set_timer(10ms, Now{}); }
};

}  // namespace faultline::testing

namespace faultline {
template const Algorithm& algorithm<testing::GatheringLink>();
template const Algorithm& algorithm<testing::ForgetfulLink>();
}  // namespace faultline

namespace {
using namespace faultline;
using namespace std::chrono_literals;

JudgedRun run(const std::string& text, GoOn go_on = GoOn::IfOpen, std::uint64_t seed = 1) {
  know_protocols();
  know_checkers();
  know<faultline::testing::GatheringLink, faultline::testing::ForgetfulLink>();
  auto read = read_scenario(text, "a test");
  if (auto* problems = std::get_if<std::vector<Problem>>(&read)) throw std::logic_error(to_string(problems->front()));
  Scenario& s = std::get<Scenario>(read);
  s.seed = seed;
  const auto stack = deploy(s);
  return judged_run(s, stack, {.go_on = go_on});
}
const Finding& find(const JudgedRun& run, std::string_view check) {
  for (const Finding& f : run.findings)
    if (f.module.empty() && f.check == check) return f;
  throw std::logic_error("no such property");
}
std::string over(const char* algorithm, const char* until) {
  return std::string(R"({"processes": 3, "protocol": "testing::)") + algorithm +
         R"(", "workload": [{"by": 0, "to": 1, "at": "100ms"}], "until": ")" + until + R"("})";
}

}  // namespace

TEST_CASE("a message that its link only gathers is not missing, whatever tells of the timer") {
  const JudgedRun late = run(over("GatheringLink", "1500ms"));
  CHECK(find(late, "LINKVAL").verdict == Verdict::Ok);
  CHECK(verdict(late.findings) == Verdict::Ok);
  CHECK(find(late, "LINKVAL").missing == 1);  // when the run itself ended
  CHECK(late.facts.end == Time(1500ms));
  REQUIRE(late.went_on_until);
  CHECK(*late.went_on_until > Time(2s));
}

TEST_CASE("a message that never comes is missing, however short the run was") {
  for (const char* until : {"101ms", "1500ms", "60s"}) {
    INFO(until);
    const JudgedRun never = run(over("ForgetfulLink", until));
    CHECK(find(never, "LINKVAL").verdict == Verdict::Violated);
  }
}

TEST_CASE("a run does not go on again after an extension in which nothing more has arrived") {
  const JudgedRun lost = run(R"({"processes": 3, "protocol": "testing::GatheringLink", "until": "1500ms",
      "workload": [{"by": 0, "to": 1, "at": "100ms"}, {"by": 0, "to": 2, "at": "100ms"}]})");
  CHECK(find(lost, "LINKVAL").verdict == Verdict::Violated);
  REQUIRE(lost.went_on_until);
  CHECK(*lost.went_on_until > Time(240s));  // the first extension of 60 s brought a message, so a second one followed
  CHECK(*lost.went_on_until < Time(250s));
}

TEST_CASE("what a run is does not depend on whether it goes on") {
  const std::string text = over("GatheringLink", "1500ms");
  const JudgedRun short_one = run(text, GoOn::Never), longer = run(text);
  CHECK(short_one.digest == longer.digest);
  CHECK(short_one.counts.events == longer.counts.events);
  CHECK(short_one.facts.end == longer.facts.end);
  CHECK_FALSE(short_one.went_on_until);
}

TEST_CASE("two servers that need a while to elect a leader are not accused") {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    INFO("seed " << seed);
    const JudgedRun elections = run(R"({"processes": 2, "protocol": "LogStateMachine", "network": {"latency": "20ms"},
        "workload": [{"request": "Execute", "by": 0, "at": 0, "commands": ["Get"]}], "until": "400ms"})",
                                    GoOn::IfOpen, seed);
    CHECK(find(elections, "RESP").verdict == Verdict::Ok);
  }
}

TEST_CASE("a process that stood still for long does not excuse what others never did") {
  const JudgedRun never = run(R"({"processes": 3, "protocol": "testing::ForgetfulLink", "until": "20s",
      "workload": [{"by": 0, "to": 1, "at": "1s"}],
      "faults": [{"at": "2s", "fault": "pause", "target": 2, "for": "4s"}]})");
  CHECK(find(never, "LINKVAL").verdict == Verdict::Violated);
}

TEST_CASE("two-phase commit without its coordinator is blocked, and says who waits for whom since when") {
  const JudgedRun blocked = run(R"({"processes": 3, "protocol": {"algorithm": "TwoPhaseCommit"}, "until": "30s",
      "workload": [{"at": "1s", "fields": {"commit": true}}],
      "faults": [{"at": "1001ms", "fault": "crash", "target": 0}]})");
  const Finding& f = find(blocked, "AC-TERM");
  CHECK(f.reason == Reason::Blocked);
  CHECK(f.text == "2 processes wait for process 0, which has been down since 1.001s");
  CHECK(verdict(blocked.findings) == Verdict::Inconclusive);
}

TEST_CASE("the members in force are those that the log names, not those of the scenario") {
  const auto service = [](const char* crashed, const char* parameters) {
    return std::string(R"({"processes": 5, "until": "20s",
        "protocol": {"algorithm": "LogStateMachine", "parameters": {)") +
           parameters + R"(}}, "workload": [
        {"request": "Execute", "by": 4, "at": "1s", "fields": {"command": {"ChangeMembers": {"members": [2, 3, 4]}}}},
        {"request": "Execute", "by": 4, "at": "5s", "commands": ["Put"]}],
        "faults": [{"at": "3s", "fault": "crash", "target": )" +
           crashed + "}]}";
  };
  const JudgedRun old_ones = run(service("[0, 1]", ""));
  CHECK(find(old_ones, "RESP").verdict == Verdict::Ok);
  const JudgedRun new_ones = run(service("[2, 3]", ""));  // two of five processes, but of three members
  CHECK(find(new_ones, "RESP").reason == Reason::BrokenAssumption);
  CHECK(has(find(new_ones, "RESP").broken_assumptions, Needs::Majority));
}

TEST_CASE("members that a service brings back by its own mistake are no excuse") {
  const std::vector<ProcessId> old{ProcessId{0}, ProcessId{1}}, now{ProcessId{1}, ProcessId{2}};
  Memberships asked(3);
  const auto see = [&](int ms, const auto& event) {
    using E = std::remove_cvref_t<decltype(event)>;
    asked.see({.at = Time(std::chrono::milliseconds(ms)),
               .record = 0,
               .process = ProcessId{0},
               .module = nullptr,
               .request = std::is_same_v<E, ReplicatedStateMachine::Execute>,
               .type = &type_of<E>,
               .value = &event});
  };
  using Groups = std::vector<std::vector<ProcessId>>;
  see(1, ReplicatedStateMachine::Execute{ChangeMembers{old}});
  CHECK(asked.explained({now}) == Groups{now});  // the first members, which nobody asked for
  see(2, ReplicatedStateMachine::Output{});
  see(3, ReplicatedStateMachine::Execute{ChangeMembers{now}});
  CHECK(asked.explained({old, now}) == Groups{old, now});  // the change is under way
  see(4, ReplicatedStateMachine::Output{});
  CHECK(asked.explained({old}) == Groups{now});
}

TEST_CASE("a process that does not exist is refused where a parameter or a command names it") {
  const auto refused = [](const char* parameters, const char* command) {
    return std::string(R"({"processes": 3, "until": "1s",
        "protocol": {"algorithm": "LogStateMachine", "parameters": {)") +
           parameters + R"(}}, "workload": [{"request": "Execute", "by": 0, "at": 0, "fields": {"command": )" +
           command + "}}]}";
  };
  const char* const put = R"({"Put": {"key": "a", "value": "b"}})";
  CHECK_THROWS_WITH(run(refused("", R"({"ChangeMembers": {"members": [0, 7]}})")),
                    "/workload/0/fields/command/ChangeMembers: found process 7, expected 0 to 2, because there are 3 "
                    "processes");
  CHECK_THROWS_WITH(run(refused(R"("Raft.members": [0, 3])", put)),
                    "/protocol/parameters/Raft.members: found process 3, expected 0 to 2, because there are 3 "
                    "processes");
}
