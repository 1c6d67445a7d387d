// Every property of every port: a history in which it holds, one in which it breaks, one in which it breaks
// outside the assumptions, and one in which there is nothing to judge.
#include <catch2/catch.hpp>

#include "check/goals.hpp"
#include "tests/check/histories.hpp"

using namespace faultline;
using namespace faultline::testing;

namespace {

// ---- the property breaks --------------------------------------------------------------------------

template <Link P> bool violate(Script<P>& h, std::string_view check) {
  if (check == "NOCREATE") return h.at(20, p1, typename P::Deliver{p0, a}), true;
  h.at(10, p0, typename P::Send{p1, a});
  if (check == "LINKVAL" || check == "STUBBORN") return true;
  if (check == "NODUP") return h.at(20, p1, typename P::Deliver{p0, a}).at(21, p1, typename P::Deliver{p0, a}), true;
  h.at(11, p0, typename P::Send{p1, b}).at(20, p1, typename P::Deliver{p0, b});
  return check == "LINKFIFO";
}
bool violate(Script<Transport>& h, std::string_view check) {
  const Transport::Deliver first{p0, 1, a}, second{p0, 1, b};
  if (check == "NOCREATE") return h.at(20, p1, first), true;
  h.at(10, p0, Transport::Send{p1, 1, a});
  if (check == "LINKVAL") return true;
  if (check == "NODUP") return h.at(20, p1, first).at(21, p1, first), true;
  h.at(11, p0, Transport::Send{p1, 1, b}).at(20, p1, second).at(21, p1, first);
  return check == "STREAMFIFO";
}
template <Grouped P> bool violate_views(Script<P>& h, std::string_view check) {
  using View = typename P::View;
  if (check == "GM-ACC") return h.at(10, p0, View{0, {p0, p1}}), true;
  install_views(h);
  if (check == "GM-COMP") return h.crash(10, p1), true;
  if (check == "GM-AGR") return h.crash(10, p1).at(20, p0, View{2, {p0}}).at(20, p1, View{2, {p1}}), true;
  return h.at(20, p0, View{1, {p0, p1}}), check == "GM-MONO";
}
bool violate(Script<GroupMembership>& h, std::string_view check) { return violate_views(h, check); }
bool violate(Script<TerminatingReliableBroadcast>& h, std::string_view check) {
  using P = TerminatingReliableBroadcast;
  for (ProcessId q : {p0, p1, p2}) h.at(10, q, P::Broadcast{p0, a});
  if (check == "CTERM") return true;
  h.at(20, p1, P::Deliver{check == "TRB-VALID" ? Payload() : Payload(a)});
  if (check == "CINT") h.at(21, p1, P::Deliver{a});
  if (check == "CUAGR") h.at(21, p2, P::Deliver{b});
  return true;
}
template <Broadcasting P> bool violate(Script<P>& h, std::string_view check) {
  if constexpr (Grouped<P>) {
    if (check.starts_with("GM-")) return violate_views(h, check);
    if (check == "VS-INCL") {
      h.at(0, p0, typename P::Broadcast{a}).at(1, p2, typename P::Deliver{p0, a});
      install_views(h);
      return h.at(10, p1, typename P::Deliver{p0, a}), true;
    }
  }
  if (check == "NOCREATE") return h.at(20, p1, typename P::Deliver{p0, a}), true;
  h.at(10, p0, typename P::Broadcast{a});
  if (check == "VALALL" || check == "VALSELF" || check == "STUBBORN") return true;
  h.at(20, p2, typename P::Deliver{p0, a});
  if (check == "NODUP") return h.at(21, p2, typename P::Deliver{p0, a}), true;
  if (check == "AGREE") return true;
  if (check == "UAGREE") return h.crash(21, p2), true;
  h.at(30, check == "FIFO" ? p0 : p2, typename P::Broadcast{b});
  h.at(40, p1, typename P::Deliver{check == "FIFO" ? p0 : p2, b});
  return check == "FIFO" || check == "CAUSAL" || check == "TO" || check == "UTO";
}
template <Deciding P> bool violate(Script<P>& h, std::string_view check) {
  using Propose = typename P::Propose;
  using Decide = typename P::Decide;
  const bool is_validity = check == "CVALID" || check == "CWVAL" || check == "CSVAL";
  const auto good = value<P>(true), other = value<P>(false);
  h.at(10, p0, Propose{good}).at(10, p1, Propose{good}).at(10, p2, Propose{is_validity ? good : other});
  if (check == "CTERM" || check == "PTERM") return h.at(20, p0, Decide{good}), true;
  h.at(20, p0, Decide{is_validity ? other : good});
  if (is_validity) return true;
  if (check == "CINT") return h.at(21, p0, Decide{good}), true;
  h.at(21, p1, Decide{other});
  if (check == "CUAGR") h.crash(22, p1);
  return check == "CAGR" || check == "CUAGR";
}
template <EpochStarting P> bool violate(Script<P>& h, std::string_view check) {
  h.at(10, p0, typename P::StartEpoch{2, p0});
  if (check == "EC-LEAD" || check == "EC-ALL") return true;
  h.at(11, check == "EC-MONO" ? p0 : p1, typename P::StartEpoch{2, check == "EC-MONO" ? p0 : p1});
  return check == "EC-MONO" || check == "EC-CONS";
}
bool violate(Script<ByzantineLeaderDetector>& h, std::string_view check) {
  using P = ByzantineLeaderDetector;
  for (ProcessId q : {p0, p1, p2}) h.at(0, q, P::Trust{p0});
  if (check != "BLD-PUTSCH") h.at(10, p1, P::Complain{p0});
  if (check != "BLD-SUCC") h.at(20, p1, P::Trust{p1});
  return true;
}
template <EpochDeciding P> bool violate(Script<P>& h, std::string_view check) {
  for (ProcessId q : {p0, p1, p2}) h.at(5, q, typename P::Init{1, p0, {}});
  h.at(6, p0, typename P::Propose{a});
  if (check == "EP-TERM") return true;
  if (check == "EP-ABORT") return h.at(7, p0, typename P::Aborted{}), true;
  h.at(10, p0, typename P::Decide{check == "EP-VALID" ? b : a});
  if (check == "EP-VALID") return true;
  if (check == "EP-INT") return h.at(11, p0, typename P::Decide{a}), true;
  if (check == "EP-LOCK") h.at(11, p1, typename P::Init{2, p1, {}});
  h.at(12, p1, typename P::Decide{b});
  return check == "EP-AGR" || check == "EP-LOCK";
}
template <RegisterPort P> bool violate(Script<P>& h, std::string_view check) {
  h.at(10, p0, typename P::Write{a});
  if (check == "REGTERM") return true;
  h.at(20, p0, typename P::WriteReturn{});
  if (check != "SAFE") h.at(30, p0, typename P::Write{b});
  h.at(40, p1, typename P::Read{}).at(50, p1, typename P::ReadReturn{b});
  h.at(60, p2, typename P::Read{}).at(70, p2, typename P::ReadReturn{check == "REGULAR" ? Payload() : Payload(a)});
  return true;  // older than what was written, or than what was read
}
template <Committing P> bool violate(Script<P>& h, std::string_view check) {
  const bool all = check == "AC-TERM" || check == "AC-ABORT" || check == "AC-INT";
  for (ProcessId q : {p0, p1}) h.at(10, q, typename P::Propose{true});
  h.at(10, p2, typename P::Propose{all}).at(20, p0, typename P::Decide{check != "AC-ABORT"});
  if (check == "AC-INT") h.at(21, p0, typename P::Decide{true});
  if (check == "AC-AGR") h.at(21, p1, typename P::Decide{false}).crash(22, p1);
  h.run.shortest_timer = std::chrono::milliseconds(50);
  return true;
}
bool violate(Script<PerfectFailureDetector>& h, std::string_view check) {
  if (check == "FD-ACC") return h.at(5, p0, PerfectFailureDetector::Crash{p2}).crash(10, p2), true;
  h.crash(10, p2).at(20, p0, PerfectFailureDetector::Crash{p2});
  return check == "FD-COMP";
}
bool violate(Script<EventuallyPerfectFailureDetector>& h, std::string_view check) {
  using P = EventuallyPerfectFailureDetector;
  if (check == "FD-EACC") return h.at(5, p0, P::Suspect{p1}), true;
  h.crash(10, p2);
  for (ProcessId q : {p0, p1}) h.at(20, q, P::Suspect{p2});
  h.at(30, p1, P::Restore{p2});
  return check == "FD-COMP";
}
bool violate(Script<LeaderElection>& h, std::string_view check) {
  for (ProcessId q : {p0, p1}) h.at(1, q, LeaderElection::Leader{p2});
  if (check == "LE-DET") return h.crash(10, p2), true;
  h.at(20, p0, LeaderElection::Leader{p1});
  return check == "LE-ACC";
}
bool violate(Script<EventualLeaderDetector>& h, std::string_view check) {
  for (ProcessId q : {p0, p1, p2}) h.at(1, q, EventualLeaderDetector::Trust{p2});
  if (check == "OM-ACC") return h.crash(10, p2), true;
  h.at(20, p0, EventualLeaderDetector::Trust{p1});
  return check == "OM-AGR";
}
bool violate(Script<CommonCoin>& h, std::string_view check) {
  if (check == "COIN-HIDE") return h.at(9, p0, CommonCoin::Output{1}), true;
  for (ProcessId q : {p0, p1, p2}) h.at(10, q, CommonCoin::Release{2});
  return check == "COIN-TERM";
}
bool violate(Script<TransactionalBank>& h, std::string_view check) {
  h.at(10, p0, TransactionalBank::Execute{a});
  return check == "TX-TERM";
}
bool violate(Script<ReplicatedStateMachine>& h, std::string_view check) {
  using P = ReplicatedStateMachine;
  h.at(10, p0, P::Execute{Register::Write{1}});
  if (check == "RESP") return true;
  h.at(20, p0, P::Output{Done{}});
  h.at(30, p1, P::Execute{Register::Read{}}).at(40, p1, P::Output{Register::Value{}});
  return check == "LIN";
}
bool violate(Script<ReplicatedLog>& h, std::string_view check) {
  using P = ReplicatedLog;
  if (check == "LOG-NOCREATE") return h.at(20, p0, P::Commit{1, a}), true;
  h.at(10, p0, P::Append{a}).at(10, p0, P::Append{b});
  if (check == "LOG-ORDER") return h.at(20, p0, P::Commit{2, a}), true;
  h.at(20, p0, P::Commit{1, a});
  if (check == "LOG-CATCHUP") return true;
  h.at(30, p1, P::Commit{1, b});
  return check == "LOG-AGREE";
}
bool violate(Script<StateMachine>& h, std::string_view check) {
  h.at(10, p0, StateMachine::Apply{1, a}).at(10, p0, StateMachine::Applied{1, b});
  h.at(20, p1, StateMachine::Apply{1, a}).at(20, p1, StateMachine::Applied{1, a});
  return check == "SM-SAME";
}
bool violate(Script<TextStore>& h, std::string_view check) {
  if (check == "VISIBLE") {
    h.at(10, p0, TextStore::Execute{KeyValue::Put{"k", "a"}}).at(20, p0, TextStore::Output{Done{}});
    h.at(900, p1, TextStore::Execute{KeyValue::Get{"k"}}).at(910, p1, TextStore::Output{Siblings{}});
    return true;
  }
  h.at(10, p0, TextStore::Execute{KeyValue::Get{"k"}});
  if (check == "NOCREATE") h.at(20, p0, TextStore::Output{Siblings{{"a"}}});
  return true;
}
bool violate(Script<ObjectStore>& h, std::string_view check) {
  h.at(10, p0, ObjectStore::Store{a});
  if (check == "RESP") return true;
  h.at(20, p0, ObjectStore::Stored{0}).at(30, p1, ObjectStore::Fetch{0});
  if (check == "KEPT") return h.at(40, p1, ObjectStore::Lost{}), true;
  h.at(40, p1, ObjectStore::Fetched{b});
  return check == "INTACT";
}
bool violate(Script<ConvergentObject>& h, std::string_view check) {
  using P = ConvergentObject;
  if (check == "NOCREATE") return h.at(20, p1, P::Changed{{{p0, 1}}, a}), true;
  if (check == "VALUE") {
    h.at(10, p0, P::Update{Counter::Add{2}}).at(10, p0, P::Changed{{{p0, 1}}, Counter::Value{1}});
    return true;
  }
  h.at(10, p0, P::Update{a}).at(10, p0, P::Changed{{{p0, 1}}, a});
  if (check == "SPREAD") return true;
  h.at(20, p1, P::Changed{{{p0, 1}}, b});
  return check == "CONVERGE";
}
bool violate(Script<ConvergentDataType>& h, std::string_view check) {
  merge_numbers<false>(h);
  return check == "MERGE";
}
template <ClockPort P> bool violate(Script<P>& h, std::string_view check) {
  if (check == "NOCREATE") return h.at(20, p1, typename P::Deliver{p0, a, {1}}), true;
  h.at(10, p0, typename P::Send{p1, a}).at(10, p0, typename P::Stamped{{3}});
  if (check == "CLOCK") return h.at(20, p1, typename P::Deliver{p0, a, {3}}), true;
  h.at(20, p1, typename P::Stamp{}).at(20, p1, typename P::Stamped{{4}});
  return check == "CONCURRENT";
}
template <RecordsChannels P> bool violate(Script<P>& h, std::string_view check) {
  const snapshots::Id id{p0, 1};
  h.at(10, p0, typename P::Recorded{id, 100}).at(20, p0, typename P::Sent{p1, 1, 30});
  if (check == "SNAP-TERM") return true;
  h.at(30, p1, typename P::Received{p0, 1, 30}).at(40, p1, typename P::Recorded{id, check == "SNAP-CUT" ? 130u : 100u});
  return check == "SNAP-CUT" || check == "SNAP-TOTAL";
}

bool violate(Script<DiningPhilosophers>& h, std::string_view check) {
  using P = DiningPhilosophers;
  h.at(10, p0, P::Hungry{}).at(10, p1, P::Hungry{});
  if (check == "DP-NOSTARVE") return true;
  h.at(20, p0, P::Eating{}).at(21, p1, P::Eating{});
  return check == "DP-EXCL";
}
bool violate(Script<MutualExclusion>& h, std::string_view check) {
  using P = MutualExclusion;
  h.at(10, p0, P::Enter{}).at(10, p1, P::Enter{}).at(20, p0, P::Entered{});
  if (check == "ME-EXCL") h.at(21, p1, P::Entered{});
  h.at(30, p0, P::Left{}).at(31, p1, P::Left{});  // leaving without an entry does not end the wait
  return check == "ME-EXCL" || check == "ME-NOSTARVE";
}
bool violate(Script<StabilizingTokenRing>& h, std::string_view check) {
  for (ProcessId q : {p0, p1, p2, p1}) h.at(10, q, StabilizingTokenRing::Move{1});
  return check == "STAB-CONVERGE" || check == "STAB-CLOSURE";
}
bool violate(Script<SessionStore>& h, std::string_view check) {
  hold(h);
  h.at(50, p0, SessionStore::Execute{KeyValue::Get{"k"}});
  if (check == "NOCREATE") h.at(60, p0, SessionStore::Found{"b"});
  if (check == "READ-YOUR-WRITES") h.at(60, p0, SessionStore::Found{});
  return true;
}
bool violate(Script<FileSearch>& h, std::string_view check) {
  if (check == "NODUP") h.at(10, p0, FileSearch::Search{7}).at(20, p0, FileSearch::Hit{7, p1});
  h.at(21, p0, FileSearch::Hit{7, p1});
  return check == "NODUP" || check == "NOCREATE";
}
bool violate(Script<KeyLookup>& h, std::string_view check) {
  h.at(100, p0, KeyLookup::Lookup{a});
  if (check == "LOOKUP-TERM") return true;
  h.at(110, p0, KeyLookup::Found{p0, 0}).at(120, p1, KeyLookup::Lookup{a}).at(130, p1, KeyLookup::Found{p1, 0});
  return check == "LOOKUP-AGREE";
}
bool violate(Script<ShortestPathRouting>& h, std::string_view check) {
  connect_star(h);
  if (check == "ROUTE-SHORTEST") return true;
  h.at(10, p1, ShortestPathRouting::Route{p2, p2, 1});
  return check == "ROUTE-VALID";
}
bool violate(Script<SpanningTree>& h, std::string_view check) {
  connect_star(h);
  if (check == "TREE-SPANS") return true;
  h.at(10, p2, SpanningTree::Position{p0, 2, p1, {}});
  return check == "TREE-VALID";
}
bool violate(Script<JobService>& h, std::string_view check) {
  h.at(10, p0, JobService::Submit{});
  if (check == "JOB-DONE") return true;
  h.at(20, p1, JobService::Executed{p0, 1}).at(21, p2, JobService::Executed{p0, 1});
  return check == "JOB-ONCE";
}
bool violate(Script<WordCountJob>& h, std::string_view check) {
  h.at(10, p0, WordCountJob::Submit{{{"a"}}});
  if (check == "JOB-TERM") return true;
  h.at(20, p0, WordCountJob::Result{1, {{"a", 1}}}).at(21, p0, WordCountJob::Result{1, {{"a", 1}}});
  return check == "JOB-RESULT";
}

// ---- for all of them ------------------------------------------------------------------------------

template <class P>
constexpr bool is_leader_port =
    std::is_same_v<P, LeaderElection> || std::is_same_v<P, EventualLeaderDetector> || EpochStarting<P>;

/// A correct process of such a port must act without a request, so doing nothing is a violation.
template <class P>
constexpr bool must_act_alone = is_leader_port<P> || std::is_same_v<P, ShortestPathRouting> ||
                                std::is_same_v<P, SpanningTree> || std::is_same_v<P, StabilizingTokenRing>;

template <class P> void judge_port() {
  INFO("port " << reflect::type_name<P>());
  for (const Property& property : P::properties) {
    INFO("check " << property.check);
    {
      Script<P> h;
      hold(h);
      const Finding f = h.finding(property.check);
      INFO(f.text);
      CHECK(f.verdict == Verdict::Ok);
      CHECK(f.judged > 0);
      CHECK(f.text.empty());
      CHECK(f.label == property.label);
    }
    {
      Script<P> h;
      REQUIRE(violate(h, property.check));
      const Finding f = h.finding(property.check);
      INFO(f.text);
      CHECK(f.verdict == Verdict::Violated);
      CHECK(f.judged > 0);
      CHECK(f.text.find("process ") == 0);
      CHECK((f.record || property.kind == PropertyKind::Liveness));  // a missing event has no record
    }
    {
      Script<P> h;
      REQUIRE(violate(h, property.check));
      h.run.fair = false;
      const Finding f = h.finding(property.check);
      INFO(f.text);
      const bool safety = property.kind == PropertyKind::Safety;
      CHECK(f.verdict == (safety ? Verdict::Violated : Verdict::Inconclusive));
      CHECK((f.text.find("a link or process passed no messages until the end") != f.text.npos) == !safety);
    }
    {
      Script<P> h(1);  // one process, which does nothing
      if (must_act_alone<P>) h.crash(10, p0);
      const Finding f = h.finding(property.check);
      CHECK(f.verdict == Verdict::Inconclusive);
      CHECK(f.judged == 0);
      CHECK(f.reason != Reason::None);
      CHECK(f.text != "");
    }
  }
}

template <class... P> void judge_all(types<P...>) { (judge_port<P>(), ...); }

}  // namespace

TEST_CASE("every property of every port can hold, break, prove nothing and stay unjudged") { judge_all(TriedPorts{}); }

TEST_CASE("a wrong view and a wrong object are reported with the expected ones") {
  Script<GroupMembership> views;
  REQUIRE(violate(views, "GM-MONO"));
  CHECK_THAT(views.finding("GM-MONO").text, Catch::Contains("expected view 2 of a proper subset of {0, 1}"));
  Script<ObjectStore> objects;
  REQUIRE(violate(objects, "INTACT"));
  CHECK_THAT(objects.finding("INTACT").text, Catch::Contains(show(a)) && Catch::Contains(show(b)));
}

TEST_CASE("a checker that judges what its port does not promise is refused by name") {
  Tally tally;
  tally.judged("AGREE");
  CHECK_THROWS_WITH(tally.findings(detail::port_info<BestEffortBroadcast>(), Needs::None, {}),
                    Catch::StartsWith("the checker of BestEffortBroadcast checks the unknown property \"AGREE\"") &&
                        Catch::Contains("(BestEffortBroadcast has VALALL, NODUP and NOCREATE)"));
}
