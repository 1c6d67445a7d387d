// What the checkers of banks and stores, and the rules of progress, keep of a long run. No finding changes.
#include "check/judge/progress.hpp"
#include "protocols/commit/bank.hpp"
#include "protocols/storage/objects.hpp"
#include "protocols/storage/ports.hpp"
#include "protocols/storage/quorum_store.hpp"
#include "tests/check/forgetful_runs.hpp"

namespace faultline::forgetful_stores_test {
namespace {
using namespace forgetful_runs;
using namespace std::chrono_literals;
using Store = EventuallyConsistentStore;
constexpr ProcessId p0{0}, p1{1};

RunFacts quiet_end() {
  RunFacts run;
  run.processes = 2;
  run.correct = {true, true};
  run.crashed = {false, false};
  run.end = Time(1000s);
  run.quiescent = true;
  return run;
}

/// Shows the same events to a checker that forgets and to one that does not, or only to the first.
class Story {
 public:
  explicit Story(std::string_view name, std::span<const Property> properties = {}) : properties_(properties) {
    know_checkers();
    checkers_.push_back(make_checker(name, 2));
    if (!properties.empty()) checkers_.push_back(make_checker(name, 2));
    forgetful_ = dynamic_cast<ForgetfulChecker*>(checkers_[0].get());
    if (forgetful_) forgetful_->forgetting.allow(false);
  }
  template <class E> void see(ProcessId p, const E& event) {
    now_ += 1ms;
    ++record_;
    for (const auto& checker : checkers_)
      checker->see({.at = now_, .record = record_, .process = p, .type = &type_of<E>, .value = &event});
  }
  /// The codes of the violations, or "again" if the run must be repeated. Else both checkers must find the same.
  std::string result() {
    const RunFacts run = quiet_end();
    const auto findings = checkers_[0]->finish(run).findings("", properties_, Needs::None, run);
    if (forgetful_ && forgetful_->forgetting.went_too_far()) return "again";
    CHECK(lines_of(findings) == lines_of(checkers_[1]->finish(run).findings("", properties_, Needs::None, run)));
    std::string codes;
    for (const Finding& f : findings)
      if (f.violation) codes += f.violation->code;
    return codes;
  }

 private:
  std::span<const Property> properties_;
  std::vector<std::unique_ptr<Checker>> checkers_;
  ForgetfulChecker* forgetful_ = nullptr;
  Time now_{};
  std::uint64_t record_ = 0;
};
using Round = void (*)(Story&, std::uint64_t);
void repeat(Story& story, Round round, std::uint64_t times) {
  for (std::uint64_t i = 1; i <= times; ++i) round(story, i);
}
/// By how much the checker grows in each round of a long run.
std::size_t bytes_per_round(std::string_view checker, Round round) {
  constexpr std::uint64_t few = 4'000, many = 32'000;
  const auto bytes_after = [&](std::uint64_t rounds) {
    Story story(checker);
    const std::size_t before = bytes_in_use();
    repeat(story, round, rounds);
    return bytes_in_use() - before;
  };
  const std::size_t brief = bytes_after(few);
  return (std::max(bytes_after(many), brief) - brief) / (many - few);
}

void transfer(Story& story, std::uint64_t i) {
  const TransactionalBank::Id id{p0, i};
  story.see(p0, TransactionalBank::Execute{});
  story.see(p0, TransactionalBank::Settled{id, {"a", "b", 1}, "a", true, Bank::opening - i});
  story.see(p1, TransactionalBank::Settled{id, {"a", "b", 1}, "b", true, Bank::opening + i});
  story.see(p0, TransactionalBank::Output{id, true});
}
void fetch(Story& story, std::uint64_t /*round*/) {
  story.see(p0, ObjectStore::Fetch{7});
  story.see(p0, ObjectStore::Unavailable{});
}
void put(Story& story, std::uint64_t i) {
  story.see(p0, Store::Execute{KeyValue::Put{"k", std::to_string(i)}});
  story.see(p0, Store::Output{Done{}});
}
void get_first_text(Story& story, std::uint64_t /*round*/) {
  story.see(p0, Store::Execute{KeyValue::Get{"k"}});
  story.see(p0, Store::Output{Siblings{{"1"}}});
}
void hold(Story& story, ProcessId p, std::uint64_t i) {
  const VersionVector vector{{p0, i}};
  story.see(p, StoreReport::Has{"k", vector, {{vector, std::to_string(i)}}});
}
void write(Story& story, std::uint64_t i) {
  story.see(p0, StoreReport::Began{"k", {{p0, i}}, std::to_string(i), false});
  hold(story, p0, i);
  hold(story, p1, i);
  story.see(p0, StoreReport::Put{"k", {{p0, i}}, 2, {p0, p1}});
}

constexpr Property of_accounts[] = {{"", "TX-ATOMIC", PropertyKind::Safety, ""},
                                    {"", "TX-TOTAL", PropertyKind::Safety, ""}};
constexpr Property of_quorums[] = {{"", "FRESH", PropertyKind::Safety, ""},
                                   {"", "SPREAD", PropertyKind::Liveness, ""},
                                   {"", "DURABLE", PropertyKind::Safety, ""}};

/// A client of a store whose other process has crashed for good.
class Service {
 public:
  void ask(const std::string& key, bool is_served) {
    now_ += 1ms;
    see(true, Store::Execute{KeyValue::Get{key}});
    if (is_served) see(false, Store::Output{Siblings{}});
    else see(false, Store::Unavailable{});
  }
  std::string lack(Time crash) const {
    RunFacts run = quiet_end();
    run.correct[1] = false;
    run.tolerated = 1;
    run.last_disturbance = crash;
    std::vector<Finding> findings;
    progress_.judge(findings, run);
    return findings.empty() ? "" : findings[0].text;
  }

 private:
  template <class E> void see(bool is_request, const E& event) {
    progress_.see({.at = now_, .request = is_request, .type = &type_of<E>, .value = &event});
  }
  static const PortInfo& port() {
    static constexpr std::array requests{&type_of<Store::Execute>};
    static constexpr std::array indications{&type_of<Store::Output>, &type_of<Store::Unavailable>};
    static constexpr PortInfo info{"Store", 1, "", "", Store::properties, requests, indications, "", {}, Store::usage};
    know_checkers();
    return info;
  }
  ServiceProgress progress_{port(), 2, 2};
  Time now_{};
};

}  // namespace

TEST_CASE("checkers of banks and stores keep little or nothing of an old request", "[memory][no_sanitize]") {
  CHECK(bytes_per_round("TransactionalBank", transfer) == 0);
  CHECK(bytes_per_round("BankOverAtomicCommit", transfer) <= 9);
  CHECK(bytes_per_round("ObjectStore", fetch) == 0);
  CHECK(bytes_per_round("EventuallyConsistentStore", get_first_text) == 0);
  CHECK(bytes_per_round("EventuallyConsistentStore", put) <= 160);
  CHECK(bytes_per_round("QuorumStore", write) == 0);
}

TEST_CASE("a request that waits is not forgotten with the answered ones") {
  const bool is_answered = GENERATE(false, true);
  const auto check = [&](Story story, Round round, const auto& request, const auto& answer) {
    repeat(story, round, 1);
    story.see(p1, request);
    repeat(story, round, 5'000);
    if (is_answered) story.see(p1, answer);
    CHECK(story.result() == (is_answered ? "" : "never-answered"));
  };
  check(Story("TransactionalBank", TransactionalBank::properties), transfer, TransactionalBank::Execute{},
        TransactionalBank::Output{});
  check(Story("ObjectStore", ObjectStore::properties), fetch, ObjectStore::Fetch{1}, ObjectStore::Lost{});
  check(Story("EventuallyConsistentStore", Store::properties), put, Store::Execute{KeyValue::Get{"k"}},
        Store::Unavailable{});
}

TEST_CASE("a late report of the first transfer is compared with its first report") {
  const bool done = GENERATE(false, true);
  Story story("BankOverAtomicCommit", of_accounts);
  repeat(story, transfer, 5'000);
  story.see(p1, TransactionalBank::Settled{{p0, 1}, {"a", "b", 1}, "b", done, Bank::opening + 5'000});
  CHECK(story.result() == (done ? "" : "different-outcomes"));
}

TEST_CASE("an object that is lost long after it was stored is found") {
  Story story("ObjectStore", ObjectStore::properties);
  story.see(p0, ObjectStore::Store{Done{}});
  story.see(p0, ObjectStore::Stored{7});
  repeat(story, fetch, 5'000);
  story.see(p0, ObjectStore::Fetch{7});
  story.see(p0, ObjectStore::Lost{});
  CHECK(story.result() == "lost");
}

TEST_CASE("a very old text is stale, and not created") {
  Story story("EventuallyConsistentStore", Store::properties);
  repeat(story, put, 5'000);
  for (int i = 0; i < 250'000; ++i) story.see(p1, Done{});  // time passes
  get_first_text(story, 0);
  CHECK(story.result() == "never-visible");
}

TEST_CASE("a forgotten write that is needed again repeats the run") {
  Story story("QuorumStore", of_quorums);
  repeat(story, write, 5'000);
  SECTION("nothing happens") { CHECK(story.result().empty()); }
  SECTION("a young write is lost") {
    for (const ProcessId p : {p0, p1}) hold(story, p, 4'999);
    CHECK(story.result() == "never-gotlost-write");
  }
  SECTION("all writes are lost") {
    for (const ProcessId p : {p0, p1}) story.see(p, StoreReport::Started{});
    CHECK(story.result() == "again");
  }
  SECTION("a replica has the first write again") {
    hold(story, p1, 1);
    CHECK(story.result() == "again");
  }
  SECTION("a client reads the first write") {
    story.see(p1, StoreReport::Got{"k", {{p0, 1}}, false, 0, {{{{p0, 1}}, "1"}}});
    CHECK(story.result() == "again");
  }
}

TEST_CASE("a long run of a quorum store is not repeated for a restart or a partition") {
  const std::string clock = GENERATE("vector", "hybrid");
  const Scenario s = scenario_from(
      R"({"processes": 3, "protocol": {"algorithm": "QuorumStore", "parameters": {"QuorumStore.clock": ")" + clock +
      R"("}}, "network": {"latency": ["1ms", "2ms"]}, "until": "20s", )"
      R"("workload": [{"every": "5ms", "count": 2600, "keys": 3, "commands": {"Put": 4, "Get": 1}}], )"
      R"("faults": [{"at": "3s", "fault": "crash", "target": 2, "for": "1s"}, )"
      R"({"at": "7s", "fault": "partition", "groups": [[0, 1], [2]], "for": "1s"}]})");
  const OneRun forgetful = run_once(s, Checkers::Forget);
  CHECK_FALSE(forgetful.has_forgotten_too_much);
  CHECK(lines_of(forgetful.findings) == lines_of(run_once(s, Checkers::Remember).findings));
}

TEST_CASE("the rules of progress keep only the time of an old request", "[memory][no_sanitize]") {
  const auto bytes_after = [](int requests) {
    Service service;
    const std::size_t before = bytes_in_use();
    for (int i = 0; i < requests; ++i) service.ask("k", true);
    return bytes_in_use() - before;
  };
  CHECK(bytes_after(32'000) - bytes_after(4'000) <= std::size_t{9} * 28'000);
}

TEST_CASE("the rules of progress count old requests") {
  Service service;
  SECTION("since the last fault") {
    for (int i = 1; i <= 10'000; ++i) service.ask("k", i % 1'000 != 500);
    CHECK(service.lack(Time(1001ms)) == "a fault lasts to the end, and 4 of the last 3501 operations failed");
  }
  SECTION("since the last service for a key") {
    const bool is_served_again = GENERATE(false, true);
    for (int i = 0; i < 3; ++i) service.ask("old", false);
    if (is_served_again) service.ask("old", true);
    for (int i = 0; i < 10'000; ++i) service.ask("k", true);
    CHECK(service.lack(Time{}).ends_with(R"(key "old" succeeded from 1ms on, although clients tried until 3ms)") ==
          !is_served_again);
  }
}

}  // namespace faultline::forgetful_stores_test
