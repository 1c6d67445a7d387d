// histories.hpp: a history for each port in which all its properties hold.
#pragma once
#include "protocols/crdt/data_type.hpp"
#include "protocols/replication/commands.hpp"
#include "tests/check/liars.hpp"
#include "tests/check/ports.hpp"
#include "tests/check/script.hpp"

namespace faultline::testing {

template <class P>
concept Link = requires { typename P::Send; } && !requires { typename P::Stamp; };
template <class P>
concept ClockPort = requires { typename P::Stamp; };
template <class P>
concept RecordsChannels = requires { typename P::RecordedChannel; };
template <class P>
concept Grouped = requires { typename P::View; };
template <class P>
concept Broadcasting = !AgainstLiars<P> && requires { typename P::Broadcast; } && !requires { P::Broadcast::sender; };
template <class P>
concept EpochStarting = requires { typename P::StartEpoch; };
template <class P>
concept EpochDeciding = requires { typename P::Abort; };
template <class P>
concept Deciding = requires(typename P::Propose e) { e.value; } && !requires { typename P::Abort; };
template <class P>
concept RegisterPort = requires { typename P::ReadReturn; };
template <class P>
concept Committing = requires(typename P::Propose e) { e.commit; };

/// One of two values that such a port agrees on.
template <Deciding P> auto value(bool which) {
  if constexpr (std::is_same_v<decltype(P::Propose::value), bool>) return which;
  else return which ? a : b;
}

template <Link P> void hold(Script<P>& h) {
  h.at(10, p0, typename P::Send{p1, a}).at(11, p0, typename P::Send{p1, b});
  for (int round = 0; round < (std::is_same_v<P, StubbornLink> ? 3 : 1); ++round)
    h.at(20 + round, p1, typename P::Deliver{p0, a}).at(20 + round, p1, typename P::Deliver{p0, b});
}
inline void hold(Script<Transport>& h) {
  h.at(10, p0, Transport::Send{p1, 1, a}).at(11, p0, Transport::Send{p1, 1, b}).at(12, p0, Transport::Send{p1, {}, c});
  h.at(20, p1, Transport::Deliver{p0, {}, c});
  h.at(21, p1, Transport::Deliver{p0, 1, a}).at(22, p1, Transport::Deliver{p0, 1, b});
}
inline void hold(Script<TerminatingReliableBroadcast>& h) {
  using P = TerminatingReliableBroadcast;
  for (ProcessId q : {p0, p1, p2}) h.at(10, q, P::Broadcast{p0, a}).at(20, q, P::Deliver{a});
}
/// The first view, and the next one without process 2, which has crashed.
template <Grouped P> void install_views(Script<P>& h) {
  for (ProcessId q : {p0, p1, p2}) h.at(1, q, typename P::View{0, {p0, p1, p2}});
  h.crash(2, p2);
  for (ProcessId q : {p0, p1}) h.at(3, q, typename P::View{1, {p0, p1}});
}
inline void hold(Script<GroupMembership>& h) { install_views(h); }
template <Broadcasting P> void hold(Script<P>& h) {
  if constexpr (Grouped<P>) {
    install_views(h);
    h.at(10, p0, typename P::Broadcast{a});
    for (ProcessId q : {p0, p1}) h.at(20, q, typename P::Deliver{p0, a});
    return;
  }
  const int times = std::is_same_v<P, StubbornBroadcast> ? 3 : 1;
  h.at(10, p0, typename P::Broadcast{a});
  for (int round = 0; round < times; ++round)
    for (ProcessId q : {p0, p1, p2}) h.at(20 + round, q, typename P::Deliver{p0, a});
  h.at(30, p1, typename P::Broadcast{b});
  for (int round = 0; round < times; ++round)
    for (ProcessId q : {p0, p1, p2}) h.at(40 + round, q, typename P::Deliver{p1, b});
}
template <Deciding P> void hold(Script<P>& h) {
  h.at(10, p0, typename P::Propose{value<P>(true)}).at(10, p1, typename P::Propose{value<P>(false)});
  h.at(15, p2, typename P::Propose{value<P>(true)});
  for (ProcessId q : {p0, p1, p2}) h.at(20, q, typename P::Decide{value<P>(false)});
}
template <EpochStarting P> void hold(Script<P>& h) {
  h.at(10, p0, typename P::StartEpoch{1, p0});
  for (ProcessId q : {p0, p1, p2}) h.at(20, q, typename P::StartEpoch{2, p1});
}
inline void hold(Script<ByzantineLeaderDetector>& h) {
  using P = ByzantineLeaderDetector;
  for (ProcessId q : {p0, p1, p2}) h.at(0, q, P::Trust{p0});
  h.at(10, p1, P::Complain{p0});
  for (ProcessId q : {p0, p1, p2}) h.at(20, q, P::Trust{p1});
}
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wmissing-braces"  // the state of a Byzantine epoch has one more level
template <EpochDeciding P> void hold(Script<P>& h) {
  for (ProcessId q : {p0, p1, p2}) h.at(5, q, typename P::Init{1, p0, {}});
  h.at(6, p0, typename P::Propose{a}).at(10, p0, typename P::Decide{a});
  for (ProcessId q : {p0, p1, p2}) h.at(11, q, typename P::Abort{}).at(11, q, typename P::Aborted{{1, a}});
  for (ProcessId q : {p0, p1, p2}) h.at(12, q, typename P::Init{2, p1, {1, a}});
  h.at(13, p1, typename P::Propose{b});
  for (ProcessId q : {p0, p1, p2}) h.at(20, q, typename P::Decide{a});
}
#pragma GCC diagnostic pop
template <RegisterPort P> void hold(Script<P>& h) {
  h.at(10, p0, typename P::Write{a}).at(20, p0, typename P::WriteReturn{});
  h.at(30, p1, typename P::Read{}).at(40, p1, typename P::ReadReturn{a});
  h.at(50, p2, typename P::Read{}).at(60, p2, typename P::ReadReturn{a});
}
template <Committing P> void hold(Script<P>& h) {
  for (ProcessId q : {p0, p1, p2}) h.at(10, q, typename P::Propose{true});
  for (ProcessId q : {p0, p1, p2}) h.at(20, q, typename P::Decide{true});
}
inline void hold(Script<PerfectFailureDetector>& h) {
  h.crash(10, p2);
  for (ProcessId q : {p0, p1}) h.at(20, q, PerfectFailureDetector::Crash{p2});
}
inline void hold(Script<EventuallyPerfectFailureDetector>& h) {
  h.at(5, p0, EventuallyPerfectFailureDetector::Suspect{p1}).at(8, p0, EventuallyPerfectFailureDetector::Restore{p1});
  h.crash(10, p2);
  for (ProcessId q : {p0, p1}) h.at(20, q, EventuallyPerfectFailureDetector::Suspect{p2});
}
inline void hold(Script<LeaderElection>& h) {
  for (ProcessId q : {p0, p1, p2}) h.at(0, q, LeaderElection::Leader{p2});
  h.crash(10, p2);
  for (ProcessId q : {p0, p1}) h.at(20, q, LeaderElection::Leader{p1});
}
inline void hold(Script<EventualLeaderDetector>& h) {
  for (ProcessId q : {p0, p1, p2}) h.at(0, q, EventualLeaderDetector::Trust{p2});
  h.crash(10, p2);
  for (ProcessId q : {p0, p1}) h.at(20, q, EventualLeaderDetector::Trust{p1});
}
inline void hold(Script<CommonCoin>& h) {
  for (ProcessId q : {p0, p1, p2}) h.at(10, q, CommonCoin::Release{2}).at(11, q, CommonCoin::Output{1});
}
inline void hold(Script<TransactionalBank>& h) {
  h.at(10, p0, TransactionalBank::Execute{a}).at(20, p0, TransactionalBank::Output{{p0, 1}, true});
}
inline void hold(Script<ReplicatedStateMachine>& h) {
  using P = ReplicatedStateMachine;
  h.at(10, p0, P::Execute{Register::Write{1}}).at(20, p0, P::Output{Done{}});
  h.at(30, p1, P::Execute{Register::Read{}}).at(40, p1, P::Output{Register::Value{1}});
}
inline void hold(Script<ReplicatedLog>& h) {
  h.at(10, p0, ReplicatedLog::Append{a});
  for (ProcessId q : {p0, p1, p2}) h.at(20, q, ReplicatedLog::Commit{1, a}).at(30, q, ReplicatedLog::Commit{2, {}});
}
inline void hold(Script<StateMachine>& h) {
  for (ProcessId q : {p0, p1}) h.at(10, q, StateMachine::Apply{1, a}).at(10, q, StateMachine::Applied{1, b});
}
using TextStore = EventuallyConsistentStore;
inline void hold(Script<TextStore>& h) {
  h.at(10, p0, TextStore::Execute{KeyValue::Put{"k", "a"}}).at(20, p0, TextStore::Output{Done{}});
  h.at(30, p1, TextStore::Execute{KeyValue::Get{"k"}}).at(40, p1, TextStore::Output{Siblings{{"a"}}});
}
inline void hold(Script<ObjectStore>& h) {
  h.at(10, p0, ObjectStore::Store{a}).at(20, p0, ObjectStore::Stored{0});
  h.at(30, p1, ObjectStore::Fetch{0}).at(40, p1, ObjectStore::Fetched{a});
}
inline void hold(Script<ConvergentObject>& h) {
  using P = ConvergentObject;
  h.at(10, p0, P::Update{Counter::Add{2}}).at(10, p0, P::Changed{{{p0, 1}}, Counter::Value{2}});
  for (ProcessId q : {p1, p2}) h.at(20, q, P::Changed{{{p0, 1}}, Counter::Value{2}});
}

/// A data type that keeps the larger of two numbers. A wrong one adds them, so it counts what it merges twice.
template <bool is_right> struct Largest {
  static constexpr std::string_view name = is_right ? "Largest" : "Sum";
  using Port = ConvergentDataType;
  static constexpr About about{.tolerates = "N"};
  struct Number {
    std::uint64_t number;
  };
  std::uint64_t number = 0;

  void on(Context&, const Port::Update&) {}
  void on(Context&, const Port::Merge& e) {
    const std::uint64_t other = e.other.state.as<Number>()->number;
    number = is_right ? std::max(number, other) : number + other;
  }
  void on(Context& ctx, const Port::Take&) { ctx.trigger(Port::Whole{{{}, Number{number}}}); }
};
template <bool is_right> void merge_numbers(Script<ConvergentDataType>& h) {
  know<Largest<is_right>>();
  static const Process process(Stack::make({std::string(Largest<is_right>::name), {}, {}}));
  h.module = &process.root();
  for (std::uint64_t number : {1, 3, 2}) {
    const typename Largest<is_right>::Number state{number};
    h.at(10, p0, ConvergentDataType::Merge{{{}, state}});
  }
}
inline void hold(Script<ConvergentDataType>& h) { merge_numbers<true>(h); }
template <ClockPort P> void hold(Script<P>& h) {
  h.at(10, p0, typename P::Send{p1, a}).at(10, p0, typename P::Stamped{{1, 0}});
  h.at(20, p1, typename P::Deliver{p0, a, {1, 1}});
  h.at(30, p0, typename P::Stamp{}).at(30, p0, typename P::Stamped{{2, 0}});
}
template <RecordsChannels P> void hold(Script<P>& h) {
  h.at(10, p0, typename P::Sent{p1, 1, 30}).at(20, p1, typename P::Received{p0, 1, 30});
  const snapshots::Id id{p2, 1};
  h.at(30, p0, typename P::Recorded{id, 70}).at(30, p1, typename P::Recorded{id, 130});
  h.at(30, p2, typename P::Recorded{id, 100});
  for (ProcessId p : {p0, p1, p2})
    for (ProcessId q : {p0, p1, p2}) h.at(40, q, typename P::RecordedChannel{id, p, 0});
}

inline void hold(Script<DiningPhilosophers>& h) {
  using P = DiningPhilosophers;
  h.at(10, p0, P::Hungry{}).at(10, p1, P::Hungry{});
  h.at(20, p0, P::Eating{}).at(30, p0, P::Thinking{}).at(40, p1, P::Eating{}).at(50, p1, P::Thinking{});
}
inline void hold(Script<MutualExclusion>& h) {
  using P = MutualExclusion;
  h.at(10, p0, P::Enter{}).at(10, p1, P::Enter{});
  h.at(20, p0, P::Entered{}).at(30, p0, P::Left{}).at(40, p1, P::Entered{}).at(50, p1, P::Left{});
}
inline void hold(Script<StabilizingTokenRing>& h) {
  for (std::uint32_t move = 0; move < 9; ++move)
    h.at(100 * static_cast<int>(move + 1), ProcessId{move % 3}, StabilizingTokenRing::Move{move / 3});
}
inline void hold(Script<SessionStore>& h) {
  h.at(10, p0, SessionStore::Execute{KeyValue::Put{"k", "a"}}).at(20, p0, SessionStore::Written{{1, p0}});
  h.at(30, p0, SessionStore::Execute{KeyValue::Get{"k"}}).at(40, p0, SessionStore::Found{"a"});
}
inline void hold(Script<FileSearch>& h) { h.at(10, p0, FileSearch::Search{7}).at(20, p0, FileSearch::Hit{7, p1}); }
inline void hold(Script<KeyLookup>& h) {
  h.at(100, p0, KeyLookup::Lookup{a}).at(110, p0, KeyLookup::Found{p1, 1});
  h.at(120, p1, KeyLookup::Lookup{a}).at(130, p1, KeyLookup::Found{p1, 0});
}
/// Links process 0 to each of the two others.
template <class P> void connect_star(Script<P>& h) {
  h.at(0, p0, typename P::Neighbors{{p1, p2}});
  for (ProcessId q : {p1, p2}) h.at(0, q, typename P::Neighbors{{p0}});
}
inline void hold(Script<ShortestPathRouting>& h) {
  using Route = ShortestPathRouting::Route;
  connect_star(h);
  for (ProcessId q : {p1, p2}) h.at(10, p0, Route{q, q, 1}).at(10, q, Route{p0, p0, 1});
  h.at(20, p1, Route{p2, p0, 2}).at(20, p2, Route{p1, p0, 2});
}
inline void hold(Script<SpanningTree>& h) {
  connect_star(h);
  h.at(0, p0, SpanningTree::Position{p0, 0, std::nullopt, {}});
  for (ProcessId q : {p1, p2}) h.at(10, q, SpanningTree::Position{p0, 1, p0, {}});
}
inline void hold(Script<JobService>& h) {
  h.at(10, p0, JobService::Submit{}).at(20, p1, JobService::Executed{p0, 1}).at(30, p0, JobService::Finished{1});
}
inline void hold(Script<WordCountJob>& h) {
  h.at(10, p0, WordCountJob::Submit{{{"a"}, {"a"}}}).at(20, p0, WordCountJob::Result{1, {{"a", 2}}});
}

}  // namespace faultline::testing
