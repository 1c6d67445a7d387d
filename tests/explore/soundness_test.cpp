// A search says "ok" only if no run of the scenario can fail, and blames only what a run can do.
#include <filesystem>

#include "check/judged_run.hpp"
#include "explore/coverage.hpp"
#include "protocols/consensus/ports.hpp"
#include "sim/core/random.hpp"
#include "sim/scenario/deploy.hpp"
#include "tests/explore/explored.hpp"

namespace faultline {

/// Right only if the network keeps the order of the messages, and loses none.
struct TrustsOrder {
  using Port = FifoLink;
  static constexpr About about{.model = Model::FailSilent, .tolerates = "0", .needs = Needs::Fair};
  struct Data {
    Payload message;
  };
  using Messages = types<Data>;
  void on(Context& link, const Port::Send& e) { link.send(e.to, Data{e.message}); }
  void on(Context& link, ProcessId from, const Data& m) { link.trigger(Port::Deliver{from, m.message}); }
};

/// Decides by a common coin, whose domain depends on the proposal.
struct UnevenCoin {
  using Port = RandomizedBinaryConsensus;
  static constexpr About about{.model = Model::FailSilent, .tolerates = "0"};
  struct Ready {};
  using Messages = types<Ready>;
  Param<std::uint64_t> of_false{1, "The domain of a process that has proposed false."};
  Param<std::uint64_t> of_true{2, "The domain of a process that has proposed true."};
  Instances<std::uint64_t, CommonCoin> coin;
  std::uint64_t domain = 0;
  std::set<ProcessId> ready;

  void on(Context& rc, const Port::Propose& e) {
    domain = e.value ? *of_true : *of_false;
    for (ProcessId p : rc.processes()) rc.send(p, Ready{});
  }
  void on(Context& rc, ProcessId from, const Ready&) {
    if (ready.insert(from).second && ready.size() == rc.N()) rc.trigger(coin, 1, CommonCoin::Release{domain});
  }
  void on(Context& rc, const std::uint64_t&, const CommonCoin::Output& e) {
    rc.trigger(Port::Decide{2 * e.value >= domain});
  }
};

/// Wrong: it delivers a message twice if a random number is in the middle of its range.
struct UnluckyLink {
  using Port = PerfectLink;
  static constexpr About about{.model = Model::FailSilent, .tolerates = "N", .needs = Needs::Lossless};
  struct Data {
    Payload message;
  };
  using Messages = types<Data>;
  void on(Context& link, const Port::Send& e) { link.send(e.to, Data{e.message}); }
  void on(Context& link, ProcessId from, const Data& m) {
    for (int copies = link.random(10) == 5 ? 2 : 1; copies > 0; --copies) link.trigger(Port::Deliver{from, m.message});
  }
};

namespace {

struct WithFragileAlgorithms {
  WithFragileAlgorithms() {
    testing::scenario("DirectLink", 2, "");
    before = catalog();
    know<TrustsOrder>();
    know<UnevenCoin>();
    know<UnluckyLink>();
  }
  ~WithFragileAlgorithms() { catalog() = before; }

  /// Single quotes stand for double ones.
  static Scenario read(std::string keys) {
    std::ranges::replace(keys, '\'', '"');
    const auto read = read_scenario(R"({"until": "2s", )" + keys + "}", "a test");
    if (auto* problems = std::get_if<std::vector<Problem>>(&read)) FAIL(to_string(problems->front()) << keys);
    return std::get<Scenario>(read);
  }
  /// With the default budget of the command, but without its runs.
  static Exploration search_of(const Scenario& s) {
    ExploreOptions options;
    options.faults = faults_to_try(s);
    options.most_states = 20'000;
    return explore(s, options);
  }
  static bool says_ok(const Exploration& e) { return e.is_complete() && !e.violation && e.gaps.empty(); }

  static inline const std::string sends = "'workload': [{'by': 0, 'to': 1, 'every': '1ms', 'count': 2}]";
  static inline const std::string votes =
      "'workload': [{'by': 0, 'at': 0, 'fields': {'value': false}}, {'by': 1, 'at': 0, 'fields': {'value': true}}]";
  static std::string coin_with(int of_false, int of_true) {
    return "'processes': 2, 'protocol': {'algorithm': 'UnevenCoin', 'parameters': {'UnevenCoin.of_false': " +
           std::to_string(of_false) + ", 'UnevenCoin.of_true': " + std::to_string(of_true) + "}}, " + votes;
  }

  static std::string draw_scenario(Draws& draws) {
    const auto one_of = [&](const std::vector<std::string>& all) { return all[draws.below(all.size())]; };
    const auto maybe = [&](const std::vector<std::string>& all) { return draws.below(2) == 0 ? "" : one_of(all); };
    const std::string broadcast = "'workload': [{'by': 0, 'at': 0}]";
    std::string text = one_of(
        {"'processes': 2, 'protocol': 'DirectLink', " + sends, "'processes': 2, 'protocol': 'TrustsOrder', " + sends,
         "'processes': 2, 'protocol': 'TrustsOrder', 'workload': [{'by': 0, 'to': 0, 'at': 0}, {'by': 0, 'to': 0, "
         "'at': 0, 'text': 'b'}]",
         "'processes': 2, 'protocol': 'BasicBroadcast', " + broadcast,
         "'processes': 3, 'protocol': 'EagerReliableBroadcast', " + broadcast,
         "'processes': 3, 'protocol': 'NobodyRelays', " + broadcast,
         "'processes': 2, 'protocol': 'HierarchicalConsensus', 'workload': [{'at': 0}]",
         "'processes': 2, 'protocol': 'ExcludeOnTimeout'", coin_with(1, 2), coin_with(2, 4)});
    text += ", 'network': {'latency': " + one_of({"'1ms'", "['1ms', '10ms']", "['1ms', '10ms']", "['1ms', '900ms']"});
    text += one_of({"", ", 'fifo': true"});
    text += maybe({", 'loss': '30%'", ", 'duplication': '50%'", ", 'corruption': '30%'",
                   ", 'reordering': {'rate': '50%', 'by': '700ms'}", ", 'links': [{'from': 0, 'to': 1, 'fifo': false}]",
                   ", 'links': [{'from': 0, 'to': 1, 'fifo': true}]", ", 'links': [{'from': 0, 'loss': '50%'}]"});
    text += "}, 'faults': [";
    text += maybe({"{'at': '3ms', 'fault': 'crash', 'target': 0}", "{'at': '3ms', 'fault': 'crash', 'target': [0, 1]}",
                   "{'at': '11ms', 'fault': 'crash', 'target': 1, 'for': '1ms'}",
                   "{'at': 0, 'fault': 'pause', 'target': 0, 'for': '1s'}",
                   "{'at': 0, 'fault': 'cut', 'from': 0, 'to': 1, 'for': '500us'}",
                   "{'at': 0, 'fault': 'hold', 'from': 0, 'to': 1, 'count': 1, 'for': '1s'}",
                   "{'at': 0, 'fault': 'link', 'from': 0, 'to': 1, 'fifo': false}",
                   "{'at': '50ms', 'fault': 'replay', 'from': 0, 'to': 1}",
                   "{'at': 0, 'fault': 'clock', 'target': 0, 'freeze': true, 'for': '1s'}"});
    return text + "]";
  }

  Catalog before;
};

}  // namespace

TEST_CASE_METHOD(WithFragileAlgorithms, "no run of a random scenario fails if the search says ok") {
  Draws draws(Key(Catch::rngSeed(), stream("soundness")));  // --rng-seed gives other scenarios
  int ok = 0, found = 0, only_runs_fail = 0;
  for (int i = 0; i < 200; ++i) {
    const std::string text = draw_scenario(draws);
    INFO(text);
    const Scenario s = read(text);
    const Exploration e = search_of(s);
    const std::optional<ViolatingRun> run = find_violating_run(s, 10);
    if (says_ok(e) && run) FAIL_CHECK("seed " << run->scenario.seed << ": " << run->violation.text);
    if (e.violation && e.violation->kind == PropertyKind::Safety) CHECK(e.is_confirmed);
    ok += says_ok(e);
    found += e.violation && run;
    only_runs_fail += !e.violation && e.is_complete() && run;
  }
  CHECK(ok >= 30);
  CHECK(found >= 30);
  CHECK(only_runs_fail >= 10);
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a common coin with two domains has the results that a run can have") {
  const Exploration uneven = search_of(read(coin_with(1, 2)));
  CHECK(uneven.violation.value().check == "CAGR");
  CHECK(uneven.is_confirmed);
  CHECK(says_ok(search_of(read(coin_with(2, 4)))));  // the upper half of one domain is that of the other
  CHECK(search_of(read(coin_with(2, 3))).violation);
  CHECK(search_of(read(coin_with(2, 100))).gaps.size() == 1);
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a common coin stays common when the numbers of a schedule have run out") {
  const std::string random = GENERATE("", "'random': [[0], []], ", "'random': [[1], []], ");
  Scenario s = read(coin_with(2, 4) + ", 'schedule': {" + random +
                    "'events': [{'request': 0}, {'request': 1}, {'message': 1, 'from': 0, 'to': 0}, "
                    "{'message': 1, 'from': 1, 'to': 0}]}");
  for (s.seed = 1; s.seed <= 20; ++s.seed) {
    const JudgedRun run = judged_run(s, deploy(s));
    const auto agreement = std::ranges::find(run.findings, "CAGR", &Finding::check);
    REQUIRE(agreement != run.findings.end());
    CHECK(agreement->verdict == Verdict::Ok);
  }
}

TEST_CASE_METHOD(WithFragileAlgorithms, "the search tries the duplicates of the network, and the order of each link") {
  const auto over = [](const std::string& algorithm, const std::string& network) {
    return search_of(read("'processes': 2, 'protocol': '" + algorithm + "', 'network': {" + network + "}, " + sends));
  };
  CHECK(over("DirectLink", "'duplication': '100%'").violation.value().check == "NODUP");
  CHECK(says_ok(over("SequenceNumber", "'duplication': '100%', 'loss': '10%'")));  // its perfect links hide both
  CHECK(over("SequenceNumber", "'corruption': '1%'").gaps.size() == 1);
  CHECK(over("TrustsOrder", "'fifo': true, 'links': [{'from': 0, 'to': 1, 'fifo': false}]").violation);
  CHECK(says_ok(over("TrustsOrder", "'links': [{'from': 0, 'to': 1, 'fifo': true}]")));
}

TEST_CASE_METHOD(WithFragileAlgorithms, "runs of the scenario find a violation between the values that are tried") {
  const Scenario s = read("'processes': 2, 'protocol': 'UnluckyLink', " + sends);
  CHECK(search_of(s).has_skipped_numbers);
  ExploreOptions options;
  options.runs = 100;
  const Exploration e = explore(s, options);
  CHECK(e.is_found_by_run);
  CHECK(e.violation.value().check == "NODUP");
  CHECK(find_violating_run(e.scenario.value(), 1));
}

TEST_CASE_METHOD(WithFragileAlgorithms, "the search knows whether the requests depend on the seed") {
  CHECK(has_seeded_requests(read("'processes': 1, 'protocol': 'BenOr', 'workload': [{'at': 0}]")));
  CHECK_FALSE(has_seeded_requests(read("'processes': 2, 'protocol': 'BenOr', " + votes)));
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a restarted transport is not blamed for drawing its old connection number") {
  const std::string transport = GENERATE("Tcp", "Quic");
  ExploreOptions options;
  options.faults = {.crashes = 1, .restarts = 1, .duplicates = 1};
  options.most_timers = 1;
  const Exploration e = explore(
      read("'processes': 2, 'protocol': '" + transport + "', 'workload': [{'by': 0, 'to': 1, 'at': 0}]"), options);
  testing::check_sound(e);
  CHECK(e.has_new_numbers);
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a search that the release a9898f9 has saved with coins begins anew") {
  const Scenario s = read("'processes': 2, 'protocol': 'IdealCoin', 'workload': [{'at': 0, 'fields': {'domain': 2}}]");
  ExploreOptions options;
  options.file = (std::filesystem::temp_directory_path() / "faultline-ideal-coin.search").string();
  std::filesystem::copy_file("tests/explore/ideal-coin.search", options.file,
                             std::filesystem::copy_options::overwrite_existing);
  options.identity = saved_identity(options.file).value();
  const Exploration e = explore(s, options);
  CHECK(e.has_begun_anew);
  CHECK(says_ok(e));
  CHECK(e.states == explore(s).states);
}

}  // namespace faultline
