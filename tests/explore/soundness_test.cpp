// A search says "ok" only if no run of the scenario can fail, and blames only what a run can do.
#include "check/judge/judged_run.hpp"
#include "sim/core/random.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "tests/explore/fragile.hpp"

namespace faultline {

namespace {

std::string draw_scenario(Draws& draws) {
  using With = WithFragileAlgorithms;
  const std::string& sends = With::sends;
  const auto one_of = [&](const std::vector<std::string>& all) { return all[draws.below(all.size())]; };
  const auto maybe = [&](const std::vector<std::string>& all) { return draws.below(2) == 0 ? "" : one_of(all); };
  const std::string broadcast = "'workload': [{'by': 0, 'at': 0}]";
  const std::string sends_to_itself =
      "'workload': [{'by': 0, 'to': 0, 'at': 0}, {'by': 0, 'to': 0, 'at': 0, 'text': 'b'}]";
  std::string text = one_of(
      {"'processes': 2, 'protocol': 'DirectLink', " + sends, "'processes': 2, 'protocol': 'TrustsOrder', " + sends,
       "'processes': 2, 'protocol': 'TrustsOrder', " + sends_to_itself,
       "'processes': 2, 'protocol': 'BasicBroadcast', " + broadcast,
       "'processes': 3, 'protocol': 'EagerReliableBroadcast', " + broadcast,
       "'processes': 3, 'protocol': 'NobodyRelays', " + broadcast,
       "'processes': 2, 'protocol': 'HierarchicalConsensus', 'workload': [{'at': 0}]",
       "'processes': 2, 'protocol': 'ExcludeOnTimeout'", With::coin_with(1, 2), With::coin_with(2, 4),
       With::unlucky_link(12, 5), With::unlucky_link(2'000, 1'000, 500), With::late_link("5ms")});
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

}  // namespace

TEST_CASE_METHOD(WithFragileAlgorithms, "no run of a random scenario fails if the search says ok", "[slow]") {
  Draws draws(Key(Catch::rngSeed(), stream("soundness")));  // --rng-seed gives other scenarios
  int ok = 0, found = 0, only_runs_fail = 0;
  for (int i = 0; i < 200; ++i) {
    const std::string text = draw_scenario(draws);
    INFO(text);
    const Scenario s = read(text);
    const Exploration e = search_of(s);
    const std::optional<FailingRun> run = find_failing_run(s, 10);
    const bool fails = run && run->is_violation();
    if (e.is_ok() && fails) FAIL_CHECK("seed " << run->scenario.seed << ": " << run->finding.text);
    if (e.violation && e.violation->kind == PropertyKind::Safety) CHECK(e.is_confirmed);
    ok += e.is_ok();
    found += e.violation && fails;
    only_runs_fail += !e.violation && e.is_complete() && fails;
  }
  CHECK(ok >= 30);
  CHECK(found >= 30);
  CHECK(only_runs_fail >= 10);  // each of these would be a wrong ok without its gap
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a common coin with two domains has the results that a run can have") {
  const Exploration uneven = search_of(read(coin_with(1, 2)));
  CHECK(uneven.violation.value().check == "CAGR");
  CHECK(uneven.is_confirmed);
  CHECK(search_of(read(coin_with(2, 4))).is_ok());  // the upper half of one domain is that of the other
  CHECK(search_of(read(coin_with(2, 3))).violation);
  CHECK(search_of(read(coin_with(2, 100))).is_ok());
  CHECK(search_of(read(coin_with(2, 2'000))).gaps.size() == 1);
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
  CHECK(over("SequenceNumber", "'duplication': '100%', 'loss': '10%'").is_ok());  // its perfect links hide both
  CHECK(over("SequenceNumber", "'corruption': '1%'").gaps.size() == 1);
  CHECK(over("TrustsOrder", "'fifo': true, 'links': [{'from': 0, 'to': 1, 'fifo': false}]").violation);
  CHECK(over("TrustsOrder", "'links': [{'from': 0, 'to': 1, 'fifo': true}]").is_ok());
}

TEST_CASE_METHOD(WithFragileAlgorithms, "liveness is not ok if a cut of the file never ends") {
  const std::string cut =
      "'processes': 2, 'protocol': 'BasicBroadcast', 'workload': [{'by': 0, 'at': 0}], "
      "'faults': [{'at': 0, 'fault': 'cut', 'from': 0, 'to': 1";
  const Exploration for_ever = search_of(read(cut + "}]"));
  CHECK(for_ever.verdict_on("VALALL") == "inconclusive");
  CHECK(for_ever.verdict_on("NODUP") == "ok");
  CHECK(search_of(read(cut + ", 'for': '10ms'}]")).verdict_on("VALALL") == "ok");
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a service that refuses in every schedule is not ok") {
  const Exploration e =
      search_of(read("'processes': 2, 'protocol': 'AlwaysUnavailable', 'workload': [{'request': 'Store', 'at': 0}]"));
  CHECK(e.is_complete());
  CHECK(e.no_progress == "no schedule serves a request");
  CHECK_FALSE(e.is_ok());
}

TEST_CASE_METHOD(WithFragileAlgorithms, "a store that refuses after the crash in its file is not ok") {
  const std::string store =
      "'processes': 2, 'protocol': {'algorithm': 'CodedStore', 'parameters': {'CodedStore.data': 1, "
      "'CodedStore.parity': 1}}, 'workload': [{'request': 'Store', 'by': 0, 'at': '200ms'}, "
      "{'request': 'Fetch', 'by': 0, 'at': '900ms', 'fields': {'number': 0}}]";
  ExploreOptions options;
  options.faults.crashes = 1;
  options.most_timers = 1;
  options.runs = 3;
  options.samples_times = true;  // the time-outs of its requests overlap
  CHECK(explore(read(store), options).is_ok());
  const Exploration e = explore(read(store + ", 'faults': [{'at': '100ms', 'fault': 'crash', 'target': 1}]"), options);
  CHECK_THAT(e.no_progress, Catch::Contains("none of the 2 requests was served"));
  CHECK_FALSE(e.is_ok());
}

TEST_CASE_METHOD(WithFragileAlgorithms, "the search knows whether the requests depend on the seed") {
  CHECK(has_seeded_requests(read("'processes': 1, 'protocol': 'BenOr', 'workload': [{'at': 0}]")));
  CHECK_FALSE(has_seeded_requests(read("'processes': 2, 'protocol': 'BenOr', " + votes)));
}

}  // namespace faultline
