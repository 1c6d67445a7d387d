// The rules by which a run has made no progress, on a port that no other code knows, and on real services.
#include "check/judge/progress.hpp"

#include "check/judge/judged_run.hpp"
#include "check/tally_of.hpp"
#include "check/unknown_property.hpp"
#include "sim/scenario/file/read.hpp"
#include "tests/faults/conformance.hpp"

using namespace faultline;

namespace {

template <Usage port_usage> struct Shelf {
  struct Fill {};
  struct Look {};
  struct Here {};
  struct Busy {};
  using Requests = types<Fill, Look>;
  using Indications = types<Here, Busy>;
  static constexpr Property properties[] = {{"S1", "PREFIX", PropertyKind::Safety, "It keeps the order."}};
  static constexpr std::array<const Type*, 2> requests{&type_of<Fill>, &type_of<Look>};
  static constexpr std::array<const Type*, 2> indications{&type_of<Here>, &type_of<Busy>};
  static constexpr PortInfo info{"Shelf", 1, "", "", properties, requests, indications, "", {}, port_usage};
};

/// Has the service made progress in this story? Each letter is one request, 10 ms after the one before: `s` is served,
/// `r` is refused, and `m` gets no answer. Capitals are another kind of request. `1` changes to the second client, `0`
/// back, `|` is the last fault, `x` is a crash of the client for good, and `+` is an extension that serves the last
/// request.
template <Usage usage = Usage::Sequential> bool makes_progress(const std::string& story) {
  using Port = Shelf<usage>;
  using namespace std::chrono_literals;
  know_refusal<typename Port::Busy>();
  ServiceProgress progress(Port::info, 2, 2);
  RunFacts run;
  run.processes = 2;
  run.correct = {true, true};
  run.crashed = {false, false};
  run.tolerated = 1;
  run.end = Time(10s);
  Observation o;
  const auto see = [&](bool request, const Type* type) {
    o.request = request;
    o.type = type;
    progress.see(o);
  };
  for (const char c : story) {
    o.at += 10ms;
    if (c == '0' || c == '1') o.process = ProcessId{c == '1' ? 1u : 0u};
    else if (c == '|') run.last_disturbance = o.at;
    else if (c == 'x') {
      run.last_disturbance = o.at;
      run.correct[index(o.process)] = false;
      progress.crash(o.process);
    } else if (c == '+') {
      run.extension = run.end - o.at;
      o.at += 10ms;
      see(false, Port::indications[0]);
    } else {
      see(true, Port::requests[c < 'a' ? 1 : 0]);
      if (c != 'm' && c != 'M') see(false, Port::indications[c == 'r' || c == 'R' ? 1 : 0]);
    }
  }
  std::vector<Finding> findings{{.port = "Shelf", .check = "PREFIX", .verdict = Verdict::Ok}};
  progress.judge(findings, run);
  return verdict(findings) == Verdict::Ok;
}

template <const char* name>
concept CompilesAsProperty =
    requires { typename std::bool_constant<PropertyOf<Shelf<Usage::Free>>(name).check.empty()>; };
constexpr char right_name[] = "PREFIX", misspelt_name[] = "PREFX";
static_assert(CompilesAsProperty<right_name> && !CompilesAsProperty<misspelt_name>);

/// The outermost finding that says "no progress", as "RESP: why". Empty if there is none.
std::string lack_of_progress(const std::string& text) {
  test::our_algorithms();
  know_checkers();
  const Scenario s = std::get<Scenario>(read_scenario(text, "a test"));
  for (const Finding& f : judged_run(s, deploy(s)).findings)
    if (f.module.empty() && f.reason == Reason::NoProgress) return f.check + ": " + f.text;
  return "";
}

}  // namespace

TEST_CASE("a service makes progress if it refuses only now and then, or only during faults") {
  for (const char* story : {"", "s", "rrrs", "srrrrrrrrrrrr|s", "srrrrrrrrr|", "s|rr", "s|srr", "sRR|", "s1smx"}) {
    INFO(story);
    CHECK(makes_progress(story));
  }
  CHECK(makes_progress<Usage::Free>("smmmmmmmmm"));
  CHECK(makes_progress<Usage::Free>("smmmmmmmmmms"));
}

TEST_CASE("a service makes no progress if it never serves, or stops to serve a kind of request or a client") {
  for (const char* story : {"m", "r", "s|rrr", "srr|r", "s|srrr", "s|srrrrrrrrr", "s|srrrrrrrrrr", "RRR|s", "sS|RsRsRs",
                            "sm", "s1rrrrr0s1rrrrr0s", "s|rrrm+", "sR", "srrrrrrrrrr|", "srrr1x", "sx"}) {
    INFO(story);
    CHECK_FALSE(makes_progress(story));
  }
  CHECK_FALSE(makes_progress<Usage::Free>("m"));
  CHECK_FALSE(makes_progress<Usage::Free>("smmmmmmmmmm"));
}

TEST_CASE("a store that lacks a holder makes no progress") {
  CHECK(lack_of_progress(R"({"processes": 5, "protocol": "CodedStore", "until": "20s",
      "workload": [{"request": "Store", "by": [0, 1, 2, 3], "start": "1s", "think": "100ms", "count": 10}],
      "faults": [{"at": "100ms", "fault": "crash", "target": 4}]})") ==
        "RESP: none of the 40 requests was served; the service rejected or gave up 40");
}

TEST_CASE("a store that refuses only some keys makes no progress", "[slow]") {
  const auto store = [](int keys, const std::string& crash, const std::string& loss = "0%") {
    std::string puts;
    for (int i = 0; i < 100; ++i)
      puts += (i > 0 ? "," : "") + std::string(R"({"by": 4, "at": ")") + std::to_string(1000 + 500 * i) +
              R"(ms", "fields": {"command": {"Put": {"value": "v", "key": "k)" + std::to_string(i % keys) + "\"}}}}";
    return lack_of_progress(R"({"processes": 5, "protocol": "QuorumStore", "until": "300s", "workload": [)" + puts +
                            R"(], "network": {"loss": ")" + loss +
                            R"("}, "faults": [{"at": "500ms", "fault": "crash", )" + crash + "}]}");
  };
  for (const std::string later : {"", R"(}, {"at": "200s", "fault": "pause", "target": 3, "for": "1ms")"}) {
    CHECK_THAT(store(10, R"("target": [0, 1])" + later), Catch::Contains("Put with the key \"k"));
    CHECK_THAT(store(100, R"("target": [0, 1])" + later), Catch::StartsWith("RESP: a fault lasts to the end"));
  }
  for (const int keys : {10, 100}) {
    CHECK(store(keys, R"("target": [0, 1], "for": "30s")") == "");
    CHECK(store(keys, R"("target": 0)") == "");
    CHECK(store(keys, R"("target": 0)", "10%") == "");
  }
}

TEST_CASE("a log that commits nothing after a fault makes no progress, whatever its liveness property says") {
  const auto raft = [](const std::string& fault) {
    return R"({"processes": 3, "protocol": "Raft", "until": "5s", "faults": [{"at": "2s", "fault": "crash", )" + fault +
           R"(}], "workload": [{"request": "Append", "start": "1s", "every": "100ms", "count": 30}]})";
  };
  CHECK_THAT(lack_of_progress(raft(R"("target": [0, 1])")), Catch::StartsWith("LOG-CATCHUP: nothing was served after"));
  CHECK(lack_of_progress(raft(R"("target": [0, 1], "for": "500ms")")) == "");
}

TEST_CASE("one request shows that a service without a majority makes no progress") {
  CHECK_THAT(lack_of_progress(R"({"processes": 3, "protocol": "Raft", "until": "20s",
      "workload": [{"request": "Append", "by": 2, "start": "1s", "every": "1s", "count": 2}],
      "faults": [{"at": "1500ms", "fault": "crash", "target": [0, 1]}]})"),
             Catch::StartsWith("LOG-CATCHUP: nothing was served after"));
  CHECK_THAT(lack_of_progress(R"({"processes": 3, "protocol": "LogStateMachine", "until": "10s",
      "workload": [{"by": 0, "start": "1s", "think": "100ms", "count": 100}, {"by": 2, "at": "1s"}],
      "faults": [{"at": "3s", "fault": "crash", "target": [0, 1]}]})"),
             Catch::StartsWith("RESP: more processes are faulty than the service tolerates"));
}

TEST_CASE("a client that crashes long after its last request takes no progress away") {
  const auto crash_at = [](const std::string& time) {
    return lack_of_progress(R"({"processes": 3, "protocol": "LogStateMachine", "until": "10s",
        "workload": [{"by": 0, "start": "1s", "think": "100ms", "count": 5}],
        "faults": [{"fault": "crash", "target": 0, "at": ")" +
                            time + "\"}]}");
  };
  CHECK(crash_at("9s") == "");
  CHECK_THAT(crash_at("1250ms"), Catch::StartsWith("RESP: no client is left at the end"));
}

TEST_CASE("a service makes no progress if nobody is left to notice that it is gone") {
  const auto counter = [](const std::string& faults) {
    return R"({"protocol": {"algorithm": "StateReplication", "uses": {"ConvergentDataType": "GCounter"}},
        "processes": 3, "workload": [{"start": "100ms", "think": "50ms", "count": 5}], "until": "4s", "faults": [)" +
           faults + "]}";
  };
  const std::string restart = R"({"at": "2s", "fault": "crash", "target": "all", "for": "500ms"})";
  CHECK(lack_of_progress(counter(restart)) == "");
  CHECK_THAT(
      lack_of_progress(counter(restart + R"(, {"at": "2200ms", "fault": "disk", "target": "all", "wiped": true})")),
      Catch::StartsWith("SPREAD: all processes have crashed, disks may have lost their data"));
  for (const std::string fault : {"crash", "pause"})
    CHECK_THAT(lack_of_progress(counter(R"({"at": "2s", "target": "all", "fault": ")" + fault + "\"}")),
               Catch::StartsWith("SPREAD: no process of the service is correct at the end"));
}

TEST_CASE("a client that waits for the last tenth of a run is not ok") {
  test::our_algorithms();
  know_checkers();
  const Scenario s = std::get<Scenario>(read_scenario(R"({"processes": 3, "protocol": "LogStateMachine", "until": "20s",
      "workload": [{"by": 0, "start": "1s", "think": "100ms"}],
      "faults": [{"at": "18s", "fault": "pause", "target": [1, 2]}]})",
                                                      "a test"));
  CHECK(verdict(judged_run(s, deploy(s)).findings) == Verdict::Inconclusive);
}

TEST_CASE("a service that is only late makes progress") {
  CHECK(lack_of_progress(R"({"processes": 5, "protocol": "AntiEntropy", "network": {"latency": "5ms"}, "until": "11ms",
      "workload": [{"by": 0, "at": "10ms"}]})") == "");
}

TEST_CASE("goals that a checker has not closed leave their property without a checker") {
  Tally tally;
  const RunFacts run;
  Goals goals(tally, run, "PREFIX");
  goals.reached(Time{});
  const auto finding = [&] { return tally.findings(Shelf<Usage::Free>::info, Needs::None, run).at(0); };
  CHECK(finding().reason == Reason::NoChecker);
  goals.close("");
  CHECK(finding().verdict == Verdict::Ok);
}

TEST_CASE("gossip that reaches no other process makes no progress") {
  const auto gossip = [](const std::string& loss) {
    return R"({"processes": 5, "protocol": "AntiEntropy", "until": "2s", "workload": [{"by": 0, "at": "10ms"}],
        "network": {"loss": ")" +
           loss + "\"}}";
  };
  CHECK(lack_of_progress(gossip("100%")) == "PROGRESS: the only request was not served");
  CHECK(lack_of_progress(gossip("10%")) == "");
}

TEST_CASE("a misspelt property is refused by name, and a tally that knows its port takes the right names") {
  using Port = Shelf<Usage::Free>;
  TallyOf<Port> tally;
  tally.judged("PREFIX");
  tally.open("PREFIX", Reason::Blocked, [] { return "it waits"; });
  tally.broken("PREFIX", 1, [] { return Violation{"forked", "it forked"}; });
  CHECK(tally.findings(Port::info, Needs::None, {}).at(0).text == "it forked");
  Tally& plain = tally;
  plain.judged("PREFX");
  CHECK_THROWS_WITH(plain.findings(Port::info, Needs::None, {}),
                    Catch::Contains(R"(unknown property "PREFX"; did you mean "PREFIX"?)"));
}
