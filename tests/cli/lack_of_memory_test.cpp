// Too little memory gives no verdict: it is no violation, and no mistake of Faultline.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "check/check.hpp"
#include "tests/cli/clumsy_broadcast.hpp"
#include "tests/cli/own_process.hpp"

namespace faultline {

struct Feast {
  struct Eat {};
  using Requests = types<Eat>;
  using Indications = types<>;
  static constexpr std::string_view source = "these tests", summary = "Its checker gets no memory.";
  static constexpr std::span<const Property> properties{};
};

struct ModestFeast {
  using Port = Feast;
  static constexpr About about = ClumsyBroadcast::about;
  void on(Context&, const Feast::Eat&) {}
};

struct HungryFeastChecker : Checker {
  explicit HungryFeastChecker(std::uint32_t /*processes*/) {}
  void see(const Observation& /*event*/) override { throw std::bad_alloc(); }
  Tally finish(const RunFacts& /*run*/) override { return {}; }
};

}  // namespace faultline

namespace faultline::command {
namespace {

using Catch::Matchers::Contains;

const char* const large_items = R"({"processes": 5, "protocol": "EagerReliableBroadcast", "until": "2s",
  "workload": [{"every": "10ms", "count": 100, "size": "64MiB"}]})";

Ran call_hungry(const std::vector<std::string>& words) {
  return in_fork([&] {
    know<ClumsyBroadcast, ModestFeast>();
    know_checker<Feast, HungryFeastChecker>();
    return main_with("hungry", words);
  });
}

void check_no_verdict(const Ran& ran) {
  INFO(ran.out << ran.err);
  CHECK(ran.code == 3);
  CHECK_THAT(ran.err, Contains("no verdict, because there is not enough memory"));
  CHECK_THAT(ran.out + ran.err, !Contains("violated") && !Contains("no failure") && !Contains("bug in Faultline"));
}

}  // namespace

TEST_CASE("a handler or a checker without memory gives no verdict, in each command") {
  const std::string scenario =
      GENERATE(clumsy_scenario("no memory"),
               std::string(R"({"processes": 2, "protocol": "ModestFeast", "workload": [{"at": 0}], "until": "1s"})"));
  const Folder folder;
  const std::string file = folder.write("s.json", scenario);
  for (const std::vector<std::string>& words : {std::vector<std::string>{"run", file},
                                                {"run", file, "--seeds", "1..4", "--jobs", "2"},
                                                {"fuzz", file, "--jobs", "1", "--out", folder / "failures"},
                                                {"shrink", file},
                                                {"sweep", file, "--seeds", "1..2", "--jobs", "1"},
                                                {"explore", file, "--threads", "2"},
                                                {"report", file, "--out", folder / "page.html"}}) {
    INFO(words[0] << " " << scenario);
    check_no_verdict(call_hungry(words));
  }
  CHECK_FALSE(std::filesystem::exists(folder / "failures"));
}

TEST_CASE("a worker that the system kills, or that a library aborts for memory, gives no verdict") {
  const std::string mistake = GENERATE("killed by the system", "a library without memory");
  const Folder folder;
  const std::string file = folder.write("s.json", clumsy_scenario(mistake, "start"));
  check_no_verdict(call_hungry({"fuzz", file, "--jobs", "1", "--out", folder / "failures"}));
  check_no_verdict(call_hungry({"fuzz", file, "--jobs", "1", "--out", folder / "failures", "--property", "MEMORY"}));
  check_no_verdict(call_hungry({"shrink", file}));
  check_no_verdict(call_hungry({"sweep", file, "--seeds", "1..2", "--jobs", "1"}));
  if (mistake == "a library without memory") check_no_verdict(call_hungry({"run", file}));
}

TEST_CASE("a handler that kills its own worker is still a crash") {
  const Folder folder;
  const std::string file = folder.write("s.json", clumsy_scenario(GENERATE("kill", "raise"), "start"));
  const Ran ran = call_hungry({"shrink", file, "--out", folder / "small.json"});
  CHECK(ran.code == 0);
  CHECK_THAT(ran.out, Contains("CRASH: ended by the signal Killed"));
}

TEST_CASE("without memory JUnit has an error, JSON has no verdict, and the other files still run") {
  const Folder folder, reports;
  const std::string file = folder.write("a.json", clumsy_scenario("no memory", "start"));
  folder.write("b.json", clumsy_scenario("none"));
  const Ran ran = call_hungry({"run", folder / "", "--json", "--junit", reports / "run.xml"});
  CHECK(ran.code == 3);
  const auto all = nlohmann::json::parse(ran.out);
  CHECK_FALSE(all.at(0).contains("verdict"));
  CHECK(all.at(0).at("error") == "no verdict, because there is not enough memory");
  CHECK(all.at(1).at("verdict") == "ok");
  CHECK_THAT(read(reports / "run.xml"), Contains(R"(tests="2" failures="0" errors="1")") && Contains("memory"));

  const Ran campaign =
      call_hungry({"fuzz", file, "--runs", "3", "--keep-going", "--jobs", "1", "--junit", reports / "fuzz.xml"});
  CHECK_THAT(campaign.out, Contains("no verdict for 3 runs"));
  CHECK_THAT(read(reports / "fuzz.xml"), Contains(R"(tests="1" failures="0" errors="1")") && Contains("memory"));
}

TEST_CASE("under a cap on memory, large scenarios and histories get no verdict", "[no_sanitize]") {
  const Folder folder;
  const std::string items = folder.write("items.json", large_items);
  const std::string crowd = folder.write("crowd.json", R"({"processes": 10000000, "protocol": "Raft", "until": "1s"})");
  std::string events;
  for (int i = 0; i < 900; ++i)
    for (const char* type : {"invoke", "ok"})
      events += std::string(R"({"process": 0, "f": "write", "type": ")") + type + R"(", "value": ")" +
                std::to_string(i) + std::string(50'000, 'x') + "\"}\n";
  const std::string history = folder.write("h.jsonl", events);
  for (const std::string& arguments :
       {"run " + items, "run " + items + " --seeds 1..64 --jobs 64", "run " + items + " --verify", "run " + crowd,
        "fuzz " + items + " --jobs 1 --out " + (folder / "failures"), "shrink " + items, "explore " + items,
        "sweep " + items + " --seeds 1..1"}) {
    INFO(arguments);
    check_no_verdict(call_within(200, arguments));
  }
  check_no_verdict(call_within(64, "history check " + history + " --model register"));
}

}  // namespace faultline::command
