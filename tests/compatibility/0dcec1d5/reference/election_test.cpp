// An election with an invariant, and its Catch2 tests. docs/reference/assertions.md and api.md explain them.
#include <catch2/catch.hpp>
#include <faultline/protocol.hpp>
#include <faultline/simulation.hpp>

namespace voting {
using namespace faultline;

struct Candidacy {
  struct Stand {};
  using Requests = types<Stand>;
  using Indications = types<>;
  static constexpr std::string_view source = "mine", summary = "At most one process ever wins.";
  static constexpr std::array<Property, 0> properties{};
};

/// Each process votes once, and stores its vote.
struct Election {
  using Port = Candidacy;
  static constexpr About about{.title = "Election", .model = Model::FailRecovery, .tolerates = "(N - 1) / 2"};
  struct Ask {};
  struct Grant {};
  using Messages = types<Ask, Grant>;
  Stable<std::optional<ProcessId>> vote;
  std::set<ProcessId> voters;

  void on(Context& /*ctx*/, const Recover& /*e*/) { voters.clear(); }
  static void on(Context& ctx, const Candidacy::Stand& /*e*/) {
    for (const ProcessId q : ctx.processes()) ctx.send(q, Ask{});
  }
  void on(Context& ctx, ProcessId from, const Ask& /*m*/) {
    if (vote.get().value_or(from) != from) return;
    *vote = from;
    ctx.send(from, Grant{});
  }
  void on(Context& /*ctx*/, ProcessId from, const Grant& /*m*/) { voters.insert(from); }

  struct Invariants {
    std::optional<ProcessId> winner;  // even if it has crashed since
    void check(const ClusterState<Election>& all) {
      for (const auto& p : all) {
        if (p->voters.size() < all.majority()) continue;
        winner = winner.value_or(p.id);
        all.always<"one winner">(winner == p.id, *winner, "and", p.id, "won with", p->voters);
      }
    }
  };
};

TEST_CASE("an election has one winner") {
  know<Election>();
  const Scenario scenario = load_scenario_text(R"({"processes": 3, "protocol": "voting::Election", "until": "1s",
      "workload": [{"by": 0, "at": 0}, {"by": 2, "at": "100ms"}]})");
  const SimulationResult run = simulate_scenario(scenario);
  CHECK(run.verdict == Verdict::Ok);
  CHECK(run.state<Election>(ProcessId{0}).voters.size() == 3);

  const CampaignResult campaign = fuzz_scenario(scenario, {.runs = 500});
  INFO(campaign.explanation);
  CHECK(campaign.verdict == Verdict::Ok);
}

}  // namespace voting
