// `explore` finds the bugs of Raft whose depth is published, and the bugs that are near a run.
#include "explore/explore.hpp"

#include <catch2/catch.hpp>

#include "faults/near_run.hpp"
#include "protocols/catalog.hpp"
#include "protocols/replication/raft.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/read.hpp"
#include "tests/planted/planted.hpp"

namespace faultline {
namespace {

/// Two invariants of SandTable (Tang et al., EuroSys 2024). Both break some events before a property of Raft does. They
/// take the place of RAFT-COMPLETE, which follows from them.
class SandTableInvariants final : public Checker {
 public:
  explicit SandTableInvariants(std::uint32_t processes) : terms_(processes), leads_(processes) {}

  void see(const Observation& o) override {
    std::vector<std::uint64_t>& log = terms_[index(o.process)];
    if (const auto e = report<Raft::Elected>(o, "::Elected")) leads_[index(o.process)] = e->term;
    if (const auto e = report<Raft::Logged>(o, "::Logged")) log.push_back(e->term);
    if (const auto e = report<Raft::Truncated>(o, "::Truncated")) log.resize(e->last);
    const auto e = report<Raft::Committed>(o, "::Committed");
    if (!e || leads_[index(o.process)] != e->term) return;
    committed_.emplace(e->index, log.at(e->index - 1));
    if (log[e->index - 1] != e->term) fail("a leader has committed an entry of an older term");
  }
  Tally finish(const RunFacts&) override {
    for (const auto& entry : committed_) {
      const auto has = [&](const auto& log) {
        return log.size() >= entry.first && log[entry.first - 1] == entry.second;
      };
      if (2 * std::ranges::count_if(terms_, has) <= std::ssize(terms_)) fail("no majority has a committed entry");
    }
    return std::move(tally_);
  }

 private:
  /// The copy of Raft that has the bug has types of its own.
  template <class Report> static std::optional<Report> report(const Observation& o, std::string_view name) {
    if (!o.type->name.ends_with(name)) return {};
    std::string bytes(o.type->encoded_size(o.value), '\0');
    o.type->encode(o.value, bytes.data());
    return codec::decode<Report>(bytes);
  }
  void fail(const char* text) {
    tally_.broken("RAFT-COMPLETE", {}, [&] { return Violation{"invariant", text, {}}; });
  }

  std::vector<std::vector<std::uint64_t>> terms_;     // by process: the term of each entry
  std::vector<std::uint64_t> leads_;                  // by process: the last term in which it was elected
  std::map<std::uint64_t, std::uint64_t> committed_;  // index and term
  Tally tally_;
};

/// Reads scenarios with planted bugs, and forgets the bugs at the end of a test.
struct WithBugs {
  WithBugs() {
    know_protocols();
    know_checkers();
    before = catalog();
  }
  ~WithBugs() { catalog() = before; }

  /// In the text, @ stands for the algorithm, and single quotes stand for double ones.
  static Scenario scenario(const std::string& algorithm, std::string_view text) {
    if (const planted::Bug* bug = planted::find(algorithm)) bug->know();
    std::string json;
    for (char c : text) json += c == '@' ? algorithm : std::string(1, c == '\'' ? '"' : c);
    const auto read = read_scenario(R"({"until": "5s", )" + json + "}", "a test");
    if (auto* problems = std::get_if<std::vector<Problem>>(&read)) FAIL(to_string(problems->front()));
    return std::get<Scenario>(read);
  }
  Catalog before;
};

}  // namespace

TEST_CASE_METHOD(WithBugs, "explore finds the bugs of Raft that have a published depth") {
  struct Case {
    std::string bug, system;
    std::uint32_t timers;
    std::string property;
    std::size_t events;
    std::uint64_t states;
  };
  // docs/measured/explored.md compares these numbers with the published ones.
  const Case cases[] = {{"OldVotesRaft", "'processes': 3", 3, "RAFT-ELECTION", 7, 13'323},
                        {"TruncatingRaft", "'processes': 2", 3, "RAFT-COMPLETE", 7, 566},
                        {"FigureEightRaft", "'processes': 2", 4, "RAFT-COMPLETE", 10, 8'528},
                        {"StaleReadRaft",
                         "'processes': 3, 'workload': [{'by': 0, 'at': 0, 'commands': ['Put'], 'keys': 1},"
                         "{'by': 1, 'at': 0, 'commands': ['Get'], 'keys': 1}]",
                         2, "LIN", 15, 2'312'408}};
  for (const Case& c : cases) {
    INFO(c.bug);
    const Scenario s = scenario(
        c.bug,
        c.system +
            ", 'protocol': {'algorithm': 'LogStateMachine', 'uses': {'ReplicatedLog': '@'}, "
            "'parameters': {'@.pre_vote': false, '@.check_quorum': false, '@.election_high': '150ms', '@.batch': 1}}");
    const bool has_invariants = c.property == "RAFT-COMPLETE";
    if (has_invariants)
      know_checker(
          c.bug, [](std::uint32_t n) -> std::unique_ptr<Checker> { return std::make_unique<SandTableInvariants>(n); });
    ExploreOptions options;
    options.most_timers = c.timers;
    options.most_memory = 200'000'000;
    const Exploration e = explore(s, options);
    REQUIRE(e.violation);
    CHECK(e.violation->check == c.property);
    CHECK(e.is_confirmed);
    CHECK(e.events.size() - s.processes.count == c.events);
    CHECK(e.states == c.states);
    if (!has_invariants) continue;
    planted::planted_bug = nullptr;  // without the bug, the invariants hold
    options.most_depth = e.depth + 2;
    CHECK_FALSE(explore(s, options).violation);
  }
}

TEST_CASE_METHOD(WithBugs, "one changed choice lets a message overtake another one") {
  const std::string text =
      "'processes': 2, 'protocol': '@', 'network': {'latency': '1ms'}, "
      "'workload': [{'by': 0, 'to': 1, 'every': '5ms', 'count': 2}]";
  const Scenario s = scenario("ImpatientFifoLink", text);
  const NearRuns same = try_near_runs(s, {.changes = 0});
  CHECK(same.runs == 1);
  CHECK(same.is_ok());
  const NearRuns changed = try_near_runs(s, {.changes = 2});
  CHECK(changed.violation);
  CHECK(changed.scenario.faults.size() == 1);
  CHECK(try_near_runs(scenario("SequenceNumber", text), {.changes = 2}).is_ok());
}

TEST_CASE_METHOD(WithBugs, "a loss and a crash together break a broadcast that nobody relays") {
  const Scenario s =
      scenario("SilentEagerBroadcast", "'processes': 3, 'protocol': '@', 'workload': [{'by': 0, 'at': 0}]");
  CHECK(try_near_runs(s, {.changes = 2, .losses = 1}).is_ok());
  CHECK(try_near_runs(s, {.changes = 2, .crashes = 1, .losses = 1}).violation.value().check == "AGREE");
}

}  // namespace faultline
