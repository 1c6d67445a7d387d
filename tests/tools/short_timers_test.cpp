// A user's algorithm with a tiny period gets a message soon, and no verdict.
#include <catch2/catch.hpp>

#include "tests/tools/clumsy_broadcast.hpp"
#include "tests/tools/own_process.hpp"

namespace faultline {

struct RestlessBroadcast {
  using Port = BestEffortBroadcast;
  static constexpr About about = ClumsyBroadcast::about;
  struct Beat {};
  using Messages = types<Beat>;
  struct Tick {
    Duration after;
  };
  using Timers = types<Tick>;

  Param<std::string> habit{"ticks", "What it does: ticks, sends with each tick, or backs off for each request."};

  void on(Context& p, const Start&) {
    if (*habit != "backs off") on(p, Tick{Duration(1)});
  }
  void on(Context& p, const Port::Broadcast& e) {
    p.trigger(Port::Deliver{p.self(), e.message});
    if (*habit == "backs off") on(p, Tick{Duration(1)});
  }
  void on(Context&, ProcessId /*from*/, const Beat&) {}
  void on(Context& p, const Tick& t) {
    if (t.after > std::chrono::microseconds(1)) return;
    p.set_timer(t.after, Tick{*habit == "backs off" ? t.after + t.after / 8 + Duration(1) : t.after});
    if (*habit == "sends")
      for (const ProcessId q : p.processes()) p.send(q, Beat{});
  }
};

}  // namespace faultline

namespace faultline::command {
namespace {

using Catch::Matchers::Contains;

std::string restless_scenario(const std::string& habit, const std::string& rest) {
  return R"({"protocol": {"algorithm": "RestlessBroadcast", "parameters": {"RestlessBroadcast.habit": ")" + habit +
         "\"}}, " + rest + "}";
}

/// With 500 MiB and 5 CPU seconds.
Ran call_restless(const std::vector<std::string>& words) {
  return in_fork([&] {
    const rlimit memory{rlim_t{500} << 20, rlim_t{500} << 20}, seconds{5, 5};
    setrlimit(RLIMIT_DATA, &memory);
    setrlimit(RLIMIT_CPU, &seconds);
    know<RestlessBroadcast>();
    return main_with("restless", words);
  });
}

}  // namespace

TEST_CASE("a tiny period of a user's algorithm gets a message and no verdict, in each command", "[no_sanitize]") {
  const Folder folder;
  const std::string file = folder.write(
      "s.json",
      restless_scenario(GENERATE("ticks", "sends"), R"("processes": 5, "until": "2s", "workload": [{"at": 0}])"));
  for (const std::vector<std::string>& words : {std::vector<std::string>{"run", file},
                                                {"run", file, "--seeds", "1..2", "--jobs", "1"},
                                                {"fuzz", file, "--jobs", "1", "--out", folder / "failures"},
                                                {"sweep", file, "--seeds", "1..2", "--jobs", "1"}}) {
    const Ran ran = call_restless(words);
    INFO(words[0] << " " << read(file) << ran.out << ran.err);
    CHECK(ran.code == 2);
    CHECK_THAT(ran.err, Contains("RestlessBroadcast sets timers of 1ns") && Contains("no verdict"));
    CHECK_THAT(ran.out + ran.err, !Contains("violated") && !Contains("mistake in Faultline"));
  }
  CHECK_FALSE(std::filesystem::exists(folder / "failures"));
}

TEST_CASE("tiny periods are allowed in a short run, and if they grow", "[no_sanitize]") {
  const Folder folder;
  const std::string text =
      GENERATE(restless_scenario("ticks", R"("processes": 1, "until": "600us", "workload": [{"at": 0}])"),
               restless_scenario("backs off",
                                 R"("processes": 1, "until": "9s", "workload": [{"every": "1ns", "count": 15000}])"));
  const Ran ran = call_restless({"run", folder.write("s.json", text), "--quiet"});
  INFO(ran.out << ran.err);
  CHECK(ran.code == 0);
}

}  // namespace faultline::command
