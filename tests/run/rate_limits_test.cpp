// Scenarios that ask for more events than a run can have are refused before the run, and no others.
#include "run/load/rate_limits.hpp"

#include <catch2/catch.hpp>

#include "check/check.hpp"
#include "nodes/catalog.hpp"
#include "protocols/catalog.hpp"
#include "run/load/load.hpp"

namespace faultline {
namespace {

using Catch::Matchers::Contains;

/// The problems of a scenario of five processes.
std::string rate_problems(const std::string& rest) {
  know_protocols();
  know_checkers();
  const auto loaded = load_text("{\"processes\": 5,\n" + rest + "}", "s.json");
  std::string all;
  if (const auto* problems = std::get_if<std::vector<Problem>>(&loaded))
    for (const Problem& problem : *problems) all += to_string(problem);
  return all;
}

std::string broadcasts(const std::string& lines, const std::string& until = "2s") {
  return R"("protocol": "EagerReliableBroadcast", "until": ")" + until + "\", \"workload\": [" + lines + "]";
}

}  // namespace

TEST_CASE("too many requests in one second are refused with their line, however the rate is written") {
  const std::string line =
      GENERATE(R"({"every": "1ns"})", R"({"every": "100ns", "count": 1000000000})", R"({"every": 0, "count": 4000000})",
               R"({"count": 1000000000})", R"({"rate": "1000000000/s"})", R"({"every": [0, "20ns"], "by": 0})");
  CHECK_THAT(rate_problems(broadcasts("{\"at\": 0},\n" + line)),
             Contains("s.json:3:1: /workload/1: ") && Contains("the limit is 16,777,216"));
}

TEST_CASE("the requests of lines that begin together add up") {
  CHECK_THAT(rate_problems(broadcasts(R"({"every": "500ns"}, {"every": "500ns"})")), Contains("/workload/1: "));
  CHECK(rate_problems(broadcasts(R"({"every": "500ns"}, {"every": "500ns", "start": "1s"})")).empty());
}

TEST_CASE("a short burst may have any rate, and a long run any number of requests") {
  CHECK(rate_problems(broadcasts(R"({"every": "1ns", "count": 1000000})")).empty());
  CHECK(rate_problems(broadcasts(R"({"every": "1ns"})", "1ms")).empty());
  CHECK(rate_problems(broadcasts(R"({"every": "1ns", "start": "1999ms"})")).empty());
  CHECK(rate_problems(broadcasts(R"({"every": "1ms"})", "1000h")).empty());
  CHECK(rate_problems(broadcasts(R"({"every": "1ns"})") + R"(, "expect": "violated")").empty());
}

TEST_CASE("a period that makes timers without end is refused, and a time that grows is not") {
  const auto with = [](const std::string& protocol, const std::string& until = "2s") {
    return rate_problems(R"("until": ")" + until + R"(", "protocol": {"algorithm": "LogStateMachine", )" + protocol +
                         "}");
  };
  const std::string tiny = R"("parameters": {"Raft.heartbeat": "1ns"})";
  CHECK_THAT(with(tiny), Contains("/protocol/parameters/Raft.heartbeat: found \"1ns\", which generates more than"));
  CHECK_THAT(with(R"("except": [{"processes": 1, )" + tiny + "}]"),
             Contains("/protocol/except/0/parameters/Raft.heart"));
  CHECK(with(tiny, "1ms").empty());
  CHECK(with(R"("parameters": {"Raft.heartbeat": "1us"})", "1h").empty());
  CHECK(with(R"("parameters": {"LogStateMachine.retry": "1ns"})").empty());
}

TEST_CASE("each endless period is a parameter of an algorithm") {
  know_protocols();
  know_nodes();
  for (const std::string_view name : endless_periods) {
    INFO(name);
    const Algorithm* const algorithm = catalog().algorithm(name.substr(0, name.find('.')));
    REQUIRE(algorithm);
    CHECK(std::ranges::count(algorithm->parameters, name.substr(name.find('.') + 1), &ParameterInfo::field) == 1);
  }
}

}  // namespace faultline
