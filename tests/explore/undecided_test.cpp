// A search does not call a property ok that its checker could not decide.
#include <catch2/catch.hpp>

#include "check/check.hpp"
#include "explore/explore.hpp"
#include "protocols/catalog.hpp"
#include "protocols/crdt/ports.hpp"
#include "sim/fault/fault.hpp"
#include "sim/process/algorithm.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"

namespace faultline {
namespace {

/// The only replica of an object whose value is always the same.
struct LoneReplica {
  using Port = ConvergentObject;
  static constexpr About about{.title = "Lone", .model = Model::FailRecovery, .tolerates = "N"};
  struct Value {};
  using Messages = types<Value>;

  Stable<VersionVector> stored;
  Param<std::string> restarts{"silent", "What it does in Recover: silent, tells or forgets."};

  void on(Context& ctx, const Recover&) {
    if (*restarts == "forgets") stored = VersionVector{};
    if (*restarts != "silent") ctx.trigger(ConvergentObject::Changed{stored.get(), Value{}});
  }
  void on(Context& ctx, const ConvergentObject::Update&) {
    VersionVector seen = stored.get();
    ++seen[ctx.self()];
    stored = seen;
    ctx.trigger(ConvergentObject::Changed{seen, Value{}});
  }
  void on(Context&, ProcessId, const Value&) {}
};

Exploration explore_lone_replica(const std::string& restarts) {
  know_protocols();
  know_checkers();
  know<LoneReplica>();
  const std::string text = R"({"processes": 1, "until": "3s", "workload": [{"by": 0, "at": "100ms"}],
    "protocol": {"algorithm": "LoneReplica", "parameters": {"LoneReplica.restarts": ")" +
                           restarts + R"("}}})";
  const auto scenario = std::get<Scenario>(read_scenario(text, "a test"));
  ExploreOptions options;
  options.faults.crashes = options.faults.restarts = 1;
  return explore(scenario, options);
}

TEST_CASE("a search believes a restarted replica only if it shows its updates") {
  CHECK(explore_lone_replica("tells").verdict_on("SPREAD") == "ok");
  CHECK(explore_lone_replica("forgets").verdict_on("SPREAD") == "violated");
  const Exploration silent = explore_lone_replica("silent");
  CHECK(silent.verdict_on("SPREAD") == "inconclusive");
  CHECK_THAT(silent.undecided.at("SPREAD"), Catch::Contains("has not shown since its restart"));
}

}  // namespace
}  // namespace faultline
