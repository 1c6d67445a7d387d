// What a user's ports and algorithms declare decides how they are searched.
#include <catch2/catch.hpp>

#include "faults/generate/generate.hpp"
#include "protocols/catalog.hpp"
#include "protocols/replication/ports.hpp"
#include "sim/engine/workload.hpp"
#include "sim/process/algorithm.hpp"
#include "sim/process/declared.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline {
namespace {
using namespace std::chrono_literals;

constexpr About about_a_user{.title = "Mine", .source = "mine", .model = Model::FailRecovery, .tolerates = "1"};

struct Desk {
  struct Order {
    Payload what;
    static constexpr EventTraits traits{.command_field = "what"};
  };
  struct Served {};
  using Requests = types<Order>;
  using Indications = types<Served>;
  static constexpr Usage usage = Usage::Sequential;
  static constexpr std::string_view source = "mine", summary = "Takes orders.";
  static constexpr std::span<const Property> properties{};
};
struct Clerk {
  using Port = Desk;
  static constexpr About about = about_a_user;
  Param<Duration> lease{100ms};
  void on(Context& ctx, const Desk::Order&) { ctx.trigger(Desk::Served{}); }
};
struct Chief {
  struct Promote {
    ProcessId heir;
    static constexpr EventTraits traits{.means = EventMeaning::ChangesLeader};
  };
  struct Swap {
    std::string account, old, key;
    static constexpr EventTraits traits{.keys = {"account"}, .left_empty = {"old"}};
  };
  using Port = Desk;
  using Commands = types<Promote, Swap>;
  static constexpr About about{.model = Model::FailRecovery,
                               .tolerates = "1",
                               .parameters = {{.name = "grace", .tries = {"0s", "7ms", ""}, .relies_on_clocks = true}},
                               .hooks = {.leader = true}};
  Param<Duration> grace{1ms};
  Param<Duration> lease{0ms};
  std::optional<ProcessId> leader() const { return ProcessId{0}; }
  void on(Context& ctx, const Desk::Order&) { ctx.trigger(Desk::Served{}); }
};
/// It declares nothing.
struct SilentLog {
  using Port = ReplicatedLog;
  static constexpr About about = about_a_user;
  Param<Duration> lease{0ms};
  Param<bool> batch{false};
  void on(Context&, const ReplicatedLog::Append&) {}
  void on(Context&, const ReplicatedLog::Read&) {}
  void on(Context&, const ReplicatedLog::Compact&) {}
};

/// Knows the algorithms of a user for as long as it lives.
class UsersCatalog {
 public:
  UsersCatalog() : before_((know_protocols(), catalog())) { know<Clerk, Chief, SilentLog>(); }
  UsersCatalog(const UsersCatalog&) = delete;
  UsersCatalog& operator=(const UsersCatalog&) = delete;
  ~UsersCatalog() { catalog() = before_; }

 private:
  Catalog before_;
};

/// How many of 300 random scenarios contain all these texts.
int count_scenarios_with(const Algorithm& algorithm, const std::vector<std::string>& texts, bool aimed = false) {
  int count = 0;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    const std::string json = to_json(random_scenario(algorithm, seed, {.swarm = true, .aimed = aimed}));
    if (std::ranges::all_of(texts, [&](const std::string& text) { return json.contains(text); })) ++count;
  }
  return count;
}

TEST_CASE_METHOD(UsersCatalog, "the leader of an algorithm with its own port is attacked if it has leader()") {
  CHECK(count_scenarios_with(algorithm<Chief>(), {"\"leader\""}) > 30);
  CHECK(count_scenarios_with(algorithm<Clerk>(), {"\"leader\""}) == 0);
}

TEST_CASE_METHOD(UsersCatalog, "an algorithm may keep its leader for aimed runs") {
  const Algorithm& consensus = *catalog().algorithm("ByzantineLeaderDrivenConsensus");
  CHECK(count_scenarios_with(consensus, {"\"leader\""}) == 0);
  CHECK(count_scenarios_with(consensus, {"\"leader\""}, true) > 30);
}

TEST_CASE_METHOD(UsersCatalog, "clients of a user's port request the command that changes the leader") {
  CHECK(count_scenarios_with(algorithm<Chief>(), {"\"Promote\"", "\"heir\""}) > 30);
}

TEST_CASE_METHOD(UsersCatalog, "a command says which of its texts are keys") {
  Draws draws(Key(1, stream("test")));
  const auto swap = algorithm<Chief>().commands[1].draw(draws, Keys(), "unique").as<Chief::Swap>().value();
  CHECK(swap.account.starts_with("k"));
  CHECK(swap.old.empty());
  CHECK(swap.key == "unique");
}

TEST_CASE_METHOD(UsersCatalog, "clocks are wrong only while no parameter relies on them") {
  const Algorithm& chief = algorithm<Chief>();
  const int all = count_scenarios_with(chief, {"\"clock\""});
  CHECK(all > 0);
  CHECK(count_scenarios_with(chief, {"\"clock\"", "grace\": \"0s"}) == all);
  CHECK(count_scenarios_with(chief, {"grace\": \"7ms"}) > 50);
  CHECK(count_scenarios_with(chief, {"grace"}) < 250);  // the others keep the default
}

TEST_CASE_METHOD(UsersCatalog, "at a user's own port, a lease that a scenario sets keeps wrong clocks away") {
  CHECK(count_scenarios_with(algorithm<Clerk>(), {"lease"}) == 0);
  CHECK(stack_relies_on_clocks(*Stack::make({"Clerk", {}, {{"Clerk.lease", "\"1s\""}}})));
  CHECK_FALSE(stack_relies_on_clocks(*Stack::make({"Clerk", {}, {{"Clerk.lease", "\"0s\""}}})));
  CHECK_FALSE(stack_relies_on_clocks(*Stack::make({"Clerk", {}, {}})));
}

TEST_CASE_METHOD(UsersCatalog, "the name lease means nothing in an algorithm that declares its parameters") {
  CHECK_FALSE(
      stack_relies_on_clocks(*Stack::make({"Chief", {}, {{"Chief.lease", "\"1s\""}, {"Chief.grace", "\"0s\""}}})));
}

TEST_CASE_METHOD(UsersCatalog, "a request says which of its fields holds a command") {
  Scenario scenario;
  scenario.processes.count = 3;
  scenario.protocol.algorithm = "Chief";
  scenario.workload.emplace_back().fields.emplace("what", "\"Swop\"");
  CHECK_THROWS_WITH(plan_workload(scenario, deploy(scenario)),
                    Catch::Contains("\"Swop\" is not a command of this protocol"));
}

TEST_CASE_METHOD(UsersCatalog, "a log that declares nothing gets the usual parameters of its port that fit") {
  const Algorithm& log = algorithm<SilentLog>();
  CHECK(count_scenarios_with(log, {"SilentLog.lease\": \"140ms"}) > 100);
  CHECK(count_scenarios_with(log, {"SilentLog.lease\": \"140ms", "\"clock\""}) == 0);
  CHECK(count_scenarios_with(log, {"SilentLog.lease\": \"0s", "\"clock\""}) > 0);
  CHECK(count_scenarios_with(log, {"SilentLog.batch"}) == 0);
  CHECK(count_scenarios_with(log, {"\"leader\""}) > 30);
}

TEST_CASE_METHOD(UsersCatalog, "a value that a parameter cannot take is refused when the algorithm becomes known") {
  Algorithm wrong = algorithm<Clerk>();
  wrong.name = "Wrong";
  wrong.about.parameters = {{.name = "lease", .tries = {"1s", "soon"}}};
  CHECK_THROWS_WITH(catalog().add(wrong), Catch::StartsWith("Wrong: About::parameters gives lease the value soon, "));
  wrong.about.parameters = {{.name = "lease", .role = ParameterRole::Group}};
  CHECK_THROWS_AS(catalog().add(wrong), std::invalid_argument);
  CHECK(catalog().algorithm("Wrong") == nullptr);
}

TEST_CASE_METHOD(UsersCatalog, "a coin is unfit for a number of liars, however the formula is written") {
  const Algorithm& coin = *catalog().algorithm("LocalCoin");
  Algorithm user = algorithm<Clerk>();
  user.about.model = Model::FailArbitrary;
  user.about.liars = "(N-1)/3";
  CHECK_FALSE(can_serve(coin, user));
  user.about.liars = "(N-1)/5";
  CHECK(can_serve(coin, user));
}

}  // namespace
}  // namespace faultline
