// A service that does not serve is never ok. For each port, an algorithm that does nothing, and one that only refuses,
// take the place of a real algorithm.
#include "check/judge/judged_run.hpp"
#include "protocols/commit/bank.hpp"
#include "protocols/commit/ports.hpp"
#include "protocols/membership/ports.hpp"
#include "protocols/replication/ports.hpp"
#include "protocols/storage/objects.hpp"
#include "protocols/storage/ports.hpp"
#include "sim/fault/fault.hpp"
#include "sim/process/context.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/faults/conformance.hpp"
#include "tests/support/wrong_module.hpp"

using namespace faultline;

namespace {

using Refuse = void (*)(Context&);
template <class Indication> void refuse_with(Context& ctx) { ctx.trigger(Indication{}); }
void answer_not_done(Context& ctx) { ctx.trigger(EventuallyConsistentStore::Output{Done{false}}); }

/// By port. The other ports have no indication that refuses, so an algorithm can refuse only by doing nothing.
const std::multimap<std::string_view, Refuse> ways_to_refuse{
    {"ReplicatedStateMachine", refuse_with<ReplicatedStateMachine::Unknown>},
    {"EventuallyConsistentStore", refuse_with<EventuallyConsistentStore::Unavailable>},
    {"EventuallyConsistentStore", answer_not_done},
    {"EventuallyConsistentStore", refuse_with<EventuallyConsistentStore::Output>},
    {"ObjectStore", refuse_with<ObjectStore::Unavailable>},
    {"ObjectStore", refuse_with<ObjectStore::Lost>},
    {"TransactionalBank", refuse_with<TransactionalBank::Output>},
    {"TerminatingReliableBroadcast", refuse_with<TerminatingReliableBroadcast::Deliver>},
    {"AtomicCommit", refuse_with<AtomicCommit::Decide>},
    {"NonBlockingAtomicCommit", refuse_with<NonBlockingAtomicCommit::Decide>}};

/// A module of any port, without a state and without modules below it.
class UselessModule final : public testing::IdleModule {
 public:
  static inline Refuse refuse = nullptr;  ///< answers each request; null: nothing does
  using IdleModule::IdleModule;

  void request(Context& ctx, const Type&, const void*) override {
    if (refuse) refuse(ctx);
  }
  std::unique_ptr<Module> clone() const override { return std::make_unique<UselessModule>(*this); }
};

/// While it lives, the catalogue has a useless algorithm under the name of a real one.
class WithUseless {
 public:
  WithUseless(const Algorithm& real, Refuse refuse) : useless_(real), before_(catalog()) {
    UselessModule::refuse = refuse;
    useless_.make = [](const Layer& layer) -> std::unique_ptr<Module> {
      return std::make_unique<UselessModule>(layer);
    };
    catalog() = {};
    for (const Algorithm* a : before_.algorithms()) catalog().add(a == &real ? useless_ : *a);
    for (const Algorithm* a : before_.remote_clients()) catalog().add(*a);
  }
  WithUseless(const WithUseless&) = delete;
  WithUseless& operator=(const WithUseless&) = delete;
  ~WithUseless() { catalog() = before_; }

 private:
  Algorithm useless_;
  const Catalog before_;
};

std::vector<Finding> findings_of_scenario(const Scenario& s) {
  const JudgedRun run = judged_run(s, deploy(s), {.plan = false});
  REQUIRE(run.failure == "");
  return run.findings;
}

/// Outside the model of its stack, a violation would only be inconclusive.
bool has_too_many_crashes(const Scenario& s) {
  if (s.faults.empty()) return false;
  const auto crashes = std::ssize(resolved(std::get<CrashFault>(s.faults.front().what).target));
  const Deployment deployment = deploy(s);
  return std::ranges::any_of(algorithms_of(deployment.main()->root()),
                             [&](const Algorithm* a) { return a->about.tolerates.at(s.processes.count) < crashes; });
}

std::vector<Fault> early_crash_of(const std::string& target) {
  const std::string text = R"({"processes": 5, "protocol": "IncreasingTimeout", "until": "1s",
      "faults": [{"at": "1ms", "fault": "crash", "target": )" +
                           target + "}]}";
  return std::get<Scenario>(read_scenario(text, "a test")).faults;
}

/// A random workload, in which all processes that vote say yes at the same time. Only detectors and memberships get
/// faults, because they have no work unless a process or the first leader crashes.
Scenario scenario_with_work(const Algorithm& algorithm, std::uint64_t seed) {
  const PortInfo& port = *algorithm.port;
  Scenario s = random_scenario(algorithm, seed, {.fewest = 5, .most = 5, .custom = CustomModel{}});
  s.faults.clear();
  if (port.requests.empty() && algorithm.about.tolerates != "0") s.faults = early_crash_of("[0, 4]");
  if (port.name == "ByzantineLeaderDetector") s.faults = early_crash_of("0");
  if (port.usage == Usage::Once && !port.requests.empty() && !port.request_infos.front().flag.empty()) {
    for (Work& work : s.workload) {
      work.fields[std::string(port.request_infos.front().flag)] = "true";
      work.at = s.workload.front().at;
    }
  }
  return s;
}

/// The last line of a report names each violation. Without one, it gives the reasons of the outermost module.
void check_is_not_ok(const Algorithm& algorithm, const Scenario& s, Refuse refuse) {
  INFO((refuse ? "it refuses" : "it does nothing"));
  const WithUseless useless(algorithm, refuse);
  const auto findings = findings_of_scenario(s);
  CHECK(verdict(findings) != Verdict::Ok);
  CHECK(std::ranges::any_of(findings, [](const Finding& f) {
    return f.verdict == Verdict::Violated || (f.module.empty() && f.reason == Reason::NoProgress);
  }));
}

}  // namespace

TEST_CASE("for each port, an algorithm that does nothing or only refuses is not ok", "[slow]") {
  constexpr std::uint64_t wanted = 2, most_seeds = 100;
  know_checkers();
  const auto by_port = test::algorithms_by_port();
  for (const auto& [port, algorithms] : by_port) {
    std::uint64_t tried = 0;
    for (std::uint64_t seed = 1; seed <= most_seeds && tried < wanted; ++seed) {
      const Algorithm& algorithm = *algorithms[seed % algorithms.size()];
      const Scenario s = scenario_with_work(algorithm, seed);
      INFO(port << '\n' << to_json(s));
      if (!s.faults.empty() && test::has_liars(s)) continue;  // a crash and a liar are more than the model allows
      if (test::repeats_for_ever(s) || has_too_many_crashes(s)) continue;
      const auto findings = findings_of_scenario(s);
      // A stack may never call the algorithm, as with the consensus of a group whose members do not change.
      const auto is_exercised = [&](const Finding& f) { return f.port == algorithm.port->name && f.judged > 0; };
      if (verdict(findings) != Verdict::Ok || std::ranges::none_of(findings, is_exercised)) continue;
      ++tried;
      check_is_not_ok(algorithm, s, nullptr);
      for (const auto& [refusing_port, refuse] : ways_to_refuse)
        if (refusing_port == port) check_is_not_ok(algorithm, s, refuse);
    }
    INFO(port);
    CHECK(tried == wanted);
  }
  for (const auto& way : ways_to_refuse) CHECK(by_port.contains(way.first));
}

TEST_CASE("a mute algorithm makes no progress, also if its run has too many events to go on") {
  test::our_algorithms();
  know_checkers();
  constexpr const char* text = R"({"processes": 5, "until": "1s", "workload": [{"by": 0, "at": "10ms"}], "protocol":
      {"algorithm": "LazyReliableBroadcast", "uses": {"PerfectLink": "EliminateDuplicates"}}})";
  check_is_not_ok(*catalog().algorithm("LazyReliableBroadcast"), std::get<Scenario>(read_scenario(text, "a test")),
                  nullptr);
}
