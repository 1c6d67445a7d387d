// The lock of HotStuff matters only against a leader that builds on an old certificate. A leader that follows the
// algorithm learns the highest one from the others. A lie that changes its messages does not help either, because the
// leader then ignores the votes for the changed block. So here the link of the liar changes what the liar hears.
#include "check/judged_run.hpp"
#include "protocols/byzantine/ports.hpp"
#include "sim/process/algorithm.hpp"
#include "sim/scenario/deploy.hpp"
#include "tests/planted/kept.hpp"

namespace faultline {

/// Process 1 learns of no block and no request of others. So as a leader it builds on the genesis block.
struct BlinkeredLink {
  using Port = AuthenticatedLink;
  static constexpr About about{.model = Model::FailArbitrary, .tolerates = "N", .liars = "N"};
  struct Data {
    Payload message;
  };
  using Messages = types<Data>;

  void on(Context& al, const Port::Send& e) { al.send(e.to, Data{e.message}); }
  void on(Context& al, ProcessId from, const Data& m) {
    const auto is = [&](std::string_view name) { return find_type(m.message.type())->name.ends_with(name); };
    const bool is_hidden = al.self() == ProcessId{1} && from != al.self();
    if (is_hidden && (is("::Propose") || is("::Forward") || is("::Committed"))) return;
    al.trigger(Port::Deliver{from, is_hidden && is("::NewView") ? with_genesis(m.message) : m.message});
  }
  static Payload with_genesis(const Payload& new_view) {
    constexpr std::uint64_t zero = 0;
    const std::uint64_t view = codec::Reader(new_view.bytes()).varint();
    return Payload(new_view.type(), codec::encode(std::tuple(view, zero, zero, zero, std::map<ProcessId, bool>{})));
  }
};

TEST_CASE("the lock of HotStuff stops a leader that builds on an old certificate") {
  const planted::Bug& bug = *planted::find("UnlockedHotStuff");
  const planted::WithBug planted(bug);
  know<BlinkeredLink>();
  // Process 0 commits its command, and its messages are held before the others learn that. They have locked its block.
  const auto agreement_of = [&](const std::string& algorithm) {
    const Scenario s = planted::to_scenario(R"({"processes": 4, "protocol": {"algorithm": ")" + algorithm + R"(",
      "uses": {"AuthenticatedLink": "BlinkeredLink"}}, "network": {"latency": "10ms"},
      "workload": [{"request": "Append", "by": 0, "at": "100ms"}, {"request": "Append", "by": 1, "at": "200ms"}],
      "faults": [{"at": 0, "fault": "lie", "target": 1, "late": "1us"},
                 {"at": "155ms", "fault": "hold", "from": 0, "to": [1, 2, 3], "for": "5s"}],
      "until": "10s"})",
                                            bug);
    const JudgedRun run = judged_run(s, deploy(s), {.go_on = GoOn::Never});
    const auto finding = std::ranges::find(run.findings, "LOG-AGREE", &Finding::check);
    REQUIRE(finding != run.findings.end());
    return finding->verdict;
  };
  CHECK(agreement_of("UnlockedHotStuff") == Verdict::Violated);
  CHECK(agreement_of("HotStuff") == Verdict::Ok);
}

}  // namespace faultline
