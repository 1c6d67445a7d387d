// A service that does not serve is never ok. For each port, an algorithm that does nothing, and one that only refuses,
// take the place of a real algorithm.
#include "check/judged_run.hpp"
#include "protocols/commit/bank.hpp"
#include "protocols/commit/ports.hpp"
#include "protocols/replication/ports.hpp"
#include "protocols/storage/objects.hpp"
#include "protocols/storage/ports.hpp"
#include "sim/process/context.hpp"
#include "sim/scenario/read.hpp"
#include "sim/scenario/write.hpp"
#include "tests/faults/conformance.hpp"

using namespace faultline;

namespace {

using Refuse = void (*)(Context&);
template <class Indication> void refuse_with(Context& ctx) { ctx.trigger(Indication{}); }

/// By port. The other ports have no indication that refuses, so an algorithm can refuse only by doing nothing.
const std::multimap<std::string_view, Refuse> ways_to_refuse{
    {"ReplicatedStateMachine", refuse_with<ReplicatedStateMachine::Unknown>},
    {"EventuallyConsistentStore", refuse_with<EventuallyConsistentStore::Unavailable>},
    {"ObjectStore", refuse_with<ObjectStore::Unavailable>},
    {"ObjectStore", refuse_with<ObjectStore::Lost>},
    {"TransactionalBank", refuse_with<TransactionalBank::Output>},
    {"AtomicCommit", refuse_with<AtomicCommit::Decide>},
    {"NonBlockingAtomicCommit", refuse_with<NonBlockingAtomicCommit::Decide>}};

/// A module of any port, without a state and without modules below it.
class UselessModule final : public Module {
 public:
  static inline Refuse refuse = nullptr;  ///< answers each request; null: nothing does
  using Module::Module;

  void request(Context& ctx, const Type&, const void*) override {
    if (refuse) refuse(ctx);
  }
  std::unique_ptr<Module> clone() const override { return std::make_unique<UselessModule>(*this); }
  void put(codec::Sizer&) const override {}
  void put(codec::Filler&) const override {}
  void put(json::Writer& out) const override { out.put_raw("{}"); }
  void get(codec::Reader&) override {}
  void put_stable(std::string&) const override {}
  bool get_stable(std::string_view) override { return true; }
  bool stable_changed() override { return false; }
  void each_entry(bool, std::string&, const VisitEntry&) override {}
  bool is_journal(std::string_view) const override { return false; }
  bool get_entry(codec::Reader&, std::string_view) override { return false; }
  bool journals_whole() const override { return true; }
  std::optional<std::uint64_t> leader_term() const override { return {}; }
  std::optional<ProcessId> leader() const override { return {}; }
  std::uint64_t outline() const override { return 0; }
  std::vector<VotingMembers> voting_members() const override { return {}; }
  std::optional<Duration> synchrony_bound() const override { return {}; }
  std::optional<std::string> problem(std::uint32_t) const override { return {}; }
  Module* child(codec::Reader&, Process*, Step*) override { return nullptr; }
  void each(const std::function<void(Module&)>&) override {}
  void link(Process&) override {}
  void start(Context&, bool) override {}
  void joined(Context&) override {}
  bool indicates(const Type&) const override { return true; }
  void indication(Context&, const Module&, const Type&, const void*) override {}
  void message(Context&, ProcessId, std::uint32_t, std::string_view) override {}
  void timer(Context&, std::uint32_t, std::string_view) override {}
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

/// A random workload without faults. A port without requests has to tell of crashes, so two processes crash there.
Scenario scenario_with_work(const Algorithm& algorithm, std::uint64_t seed) {
  Scenario s = random_scenario(algorithm, seed, {.fewest = 5, .most = 5, .custom = CustomModel{}});
  s.faults.clear();
  if (algorithm.port->requests.empty()) {
    constexpr const char* crashes = R"({"processes": 5, "protocol": "IncreasingTimeout", "until": "1s",
        "faults": [{"at": "1ms", "fault": "crash", "target": [0, 4]}]})";
    s.faults = std::get<Scenario>(read_scenario(crashes, "a test")).faults;
  }
  return s;
}

/// Is there something to serve? Atomic commit may abort if a process votes for that.
bool demands_service(const std::vector<Finding>& of_real_algorithm) {
  const auto has_aborted = [](const Finding& f) { return f.module.empty() && f.check == "AC-ABORT" && f.judged > 0; };
  return verdict(of_real_algorithm) == Verdict::Ok && std::ranges::none_of(of_real_algorithm, has_aborted);
}

void check_is_not_ok(const Algorithm& algorithm, const Scenario& s, Refuse refuse) {
  INFO((refuse ? "it refuses" : "it does nothing"));
  const WithUseless useless(algorithm, refuse);
  const auto findings = findings_of_scenario(s);
  CHECK(verdict(findings) != Verdict::Ok);
  if (algorithm.port->usage == Usage::Inner) return;  // the algorithm above it may give any reason
  CHECK(std::ranges::any_of(findings, [](const Finding& f) {
    return f.module.empty() && (f.verdict == Verdict::Violated || f.reason == Reason::NoProgress);
  }));
}

}  // namespace

TEST_CASE("for each port, an algorithm that does nothing or only refuses is not ok") {
  constexpr std::uint64_t wanted = 2, most_seeds = 50;
  know_checkers();
  std::set<std::string_view> ports;
  for (const Algorithm* algorithm : test::our_algorithms()) {
    const std::string_view port = algorithm->port->name;
    if (!ports.insert(port).second) continue;
    INFO(port << " of " << algorithm->name);
    std::uint64_t tried = 0;
    for (std::uint64_t seed = 1; seed <= most_seeds && tried < wanted; ++seed) {
      const Scenario s = scenario_with_work(*algorithm, seed);
      INFO(to_json(s));
      if (!demands_service(findings_of_scenario(s))) continue;
      ++tried;
      check_is_not_ok(*algorithm, s, nullptr);
      for (const auto& [refusing_port, refuse] : ways_to_refuse)
        if (refusing_port == port) check_is_not_ok(*algorithm, s, refuse);
    }
    CHECK(tried == wanted);
  }
  for (const auto& way : ways_to_refuse) CHECK(ports.contains(way.first));
}
