// What the generator draws only for an aimed search, and models that name their kinds of fault.
#include <set>

#include "faults/generate/generate.hpp"
#include "faults/workers/trial.hpp"
#include "sim/process/transport.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/faults/conformance.hpp"

using namespace faultline;
using namespace faultline::test;

namespace {

Scenario aimed_scenario(std::string_view algorithm, std::uint64_t seed) {
  our_algorithms();
  return random_scenario(*catalog().algorithm(algorithm), seed, {.swarm = true, .aimed = true});
}

const LieFault* find_stale_lie(const Scenario& s) {
  for (const Fault& fault : s.faults) {
    const auto* lie = std::get_if<LieFault>(&fault.what);
    if (lie && (lie->says == Says::Stale || lie->hears == LiarHears::Stale)) return lie;
  }
  return nullptr;
}

/// A transport sends a message in the step of its request, unless the connection is not open yet or the window is full.
/// So a message has waited for the window if it is first sent in a later step, and after the first window of its link.
class WindowWatcher final : public Sink {
 public:
  void add(const Record& r) override {
    if (r.kind == Kind::Request || r.kind == Kind::Deliver || r.kind == Kind::Fire) ++step_;
    if (r.kind == Kind::Request) {
      const auto send = codec::decode<Transport::Send>(r.body).value();
      links_[{r.process, send.to}].waiting.emplace(codec::encode(send.message), step_);
    }
    if (r.kind != Kind::Send) return;
    Link& link = links_[{r.process, r.peer}];
    const auto is_sent = [&](const auto& message) { return r.body.contains(message.first); };
    const auto sent = std::ranges::find_if(link.waiting, is_sent);
    if (sent == link.waiting.end()) return;
    if (link.sent++ == 0) link.opened = step_;
    if (link.sent > first_window && step_ != link.opened && step_ != sent->second) ++waited_;
    link.waiting.erase(sent);
  }
  std::uint64_t count_waited() const { return waited_; }

 private:
  static constexpr std::uint64_t first_window = 10;
  struct Link {
    std::map<std::string, std::uint64_t> waiting;  // the bytes of each message, and the step of its request
    std::uint64_t sent = 0, opened = 0;
  };
  std::map<std::pair<ProcessId, ProcessId>, Link> links_;
  std::uint64_t step_ = 0, waited_ = 0;
};

}  // namespace

TEST_CASE("in most aimed runs of a transport, messages wait for a full window") {
  const std::string_view name = GENERATE("Tcp", "Quic");
  constexpr std::uint64_t runs = 100;
  std::uint64_t full = 0;
  for (std::uint64_t seed = 1; seed <= runs; ++seed) {
    const Scenario s = aimed_scenario(name, seed);
    WindowWatcher watcher;
    INFO(to_json(s));
    CHECK(try_scenario(s, {.liveness = !is_brief(s), .sink = &watcher}).failures.empty());
    full += watcher.count_waited() > 0;
  }
  CHECK(full > runs / 2);
}

TEST_CASE("aimed runs of logs for liars are short") {
  const std::string_view name = GENERATE("Pbft", "HotStuff");
  constexpr std::uint64_t runs = 60, most = 2'500;  // the strategy swarm has more than twice as many
  std::uint64_t messages = 0;
  for (std::uint64_t seed = 1; seed <= runs; ++seed)
    messages += try_scenario(aimed_scenario(name, seed), {.liveness = false}).counts.sent;
  CHECK(messages / runs < most);
}

TEST_CASE("stale lies have an effect on logs and on consensus, and break no property") {
  const std::string_view name = GENERATE("Pbft", "HotStuff", "ByzantineLeaderDrivenConsensus");
  std::set<bool> ways;  // that had an effect; true: the liar hears stale values
  for (std::uint64_t seed = 1; seed <= 120; ++seed) {
    const Scenario s = aimed_scenario(name, seed);
    const LieFault* const lie = find_stale_lie(s);
    if (!lie) continue;
    INFO(to_json(s));
    const auto read = read_scenario(to_json(s), "random.json");
    REQUIRE(std::holds_alternative<Scenario>(read));
    CHECK(std::get<Scenario>(read) == s);
    const Trial trial = try_scenario(s, {.plan = true, .liveness = !is_brief(s)});
    for (const Failure& failure : trial.failures) FAIL_CHECK(name_of(failure) << ": " << failure.text);
    for (std::size_t i = 0; i < s.faults.size(); ++i)
      if (std::get_if<LieFault>(&s.faults[i].what) == lie && trial.had_effect[i])
        ways.insert(lie->hears == LiarHears::Stale);
  }
  CHECK(ways.size() == 2);
}

TEST_CASE("only an aimed search draws stale lies") {
  our_algorithms();
  for (std::uint64_t seed = 1; seed <= 100; ++seed)
    CHECK_FALSE(find_stale_lie(random_scenario(*catalog().algorithm("HotStuff"), seed, {.swarm = true})));
}

TEST_CASE("the model of Maelstrom adds partitions and nothing else, and keeps the faults of the scenario") {
  our_algorithms();
  const std::string algorithm = GENERATE("Raft", "Pbft", "Tcp");
  const bool aimed = GENERATE(false, true);
  const GenerateOptions options{.custom = maelstrom_model(), .swarm = true, .aimed = aimed};
  std::set<std::string_view> kinds;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    Scenario s = random_scenario(*catalog().algorithm(algorithm), seed, options);
    CHECK(s.processes.twins.empty());
    CHECK_FALSE((s.network.base.loss || s.network.base.burst || s.network.base.duplication));
    for (const Fault& fault : changed_a_little(s, seed, options).faults) kinds.insert(about(fault).name);
    const Fault given{Time{}, {}, CrashFault{std::vector{ProcessId{0}}}};
    s.faults = {given};
    std::vector<Fault> faults = with_random_faults(s, seed, options).faults;
    CHECK(std::erase(faults, given) == 1);
    for (const Fault& fault : faults) kinds.insert(about(fault).name);
  }
  CHECK(kinds == std::set<std::string_view>{"majority-ring", "partition"});
}
