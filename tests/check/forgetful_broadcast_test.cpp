// The checkers of total order, view synchrony, Byzantine channels, anti-entropy, streams and epochs forget old events.
#include "protocols/byzantine/consensus_ports.hpp"
#include "protocols/byzantine/ports.hpp"
#include "protocols/gossip/ports.hpp"
#include "protocols/links/ports.hpp"
#include "protocols/membership/ports.hpp"
#include "protocols/ordering/ports.hpp"
#include "tests/check/forgetful_runs.hpp"

namespace faultline::forgetful_broadcast_test {
using namespace forgetful_runs;
namespace {

constexpr ProcessId p0{0}, p1{1}, p2{2};
constexpr std::uint32_t long_enough = 2500;  // for a checker to forget once
Payload numbered(std::uint64_t number) { return {1, std::to_string(number)}; }

/// One checker, and the events of three processes.
class Group {
 public:
  Group(std::string_view name, std::span<const Property> properties, Checkers checkers)
      : name_(name),
        properties_(properties) {
    know_checkers();
    checker_ = make_checker(name, 3);
    if (checkers == Checkers::Forget) forgetting().allow(true);
    run_.processes = 3;
    run_.correct.assign(3, true);
    run_.quiescent = true;
  }

  template <class Event> void see(ProcessId p, const Event& e) {
    run_.end += std::chrono::milliseconds(1);
    checker_->see({.at = run_.end, .record = ++records_, .process = p, .type = &type_of<Event>, .value = &e});
  }
  template <class Event> void see_at_all(const Event& e) {
    for (const ProcessId p : {p0, p1, p2})
      if (run_.correct[index(p)]) see(p, e);
  }
  void crash_last() {
    run_.correct[2] = false;
    checker_->crash(p2, run_.end);
  }
  void let_last_lie() {
    run_.correct[2] = false;
    checker_->know_liars({false, false, true});
  }
  std::uint64_t next() { return ++last_; }

  std::vector<Finding> finish() { return checker_->finish(run_).findings(name_, properties_, Needs::None, run_); }
  Forgetting& forgetting() { return dynamic_cast<ForgetfulChecker&>(*checker_).forgetting; }

 private:
  std::string_view name_;
  std::span<const Property> properties_;
  std::unique_ptr<Checker> checker_;
  RunFacts run_;
  std::uint64_t records_ = 0, last_ = 0;
};

/// A checker, and one round of correct events for it.
struct Subject {
  std::string_view name;
  std::span<const Property> properties;
  void (*round)(Group&);
  void go_on(Group& g, std::uint32_t rounds = long_enough) const {
    for (std::uint32_t i = 0; i < rounds; ++i) round(g);
  }
};

template <class Port> void broadcast_round(Group& g) {
  const Payload message = numbered(g.next());
  g.see(p0, typename Port::Broadcast{message});
  g.see_at_all(typename Port::Deliver{p0, message});
}
template <class Port> Subject subject_of(void (*round)(Group&) = broadcast_round<Port>) {
  return {reflect::type_name<Port>(), Port::properties, round};
}
using Channel = ByzantineReliableChannel;
void channel_round(Group& g) {
  const std::uint64_t label = g.next();
  g.see(p0, Channel::Broadcast{numbered(label)});
  g.see_at_all(Channel::Deliver{p0, label, numbered(label)});
}
void round_of_liar(Group& g) {
  const std::uint64_t label = g.next();
  g.see_at_all(Channel::Deliver{p2, label, numbered(label)});
}
void epoch_round(Group& g) { g.see_at_all(EpochChange::StartEpoch{g.next(), p0}); }
/// Each message has a stream of its own, and process 2 gets nothing.
void stream_round(Group& g) {
  const std::uint64_t stream = g.next();
  for (const ProcessId to : {p1, p2})
    g.see(p0, Transport::Send{.to = to, .stream = stream, .message = numbered(stream)});
  g.see(p1, Transport::Deliver{.from = p0, .stream = stream, .message = numbered(stream)});
  g.see(p0, Transport::Disconnected{.peer = p2, .unacknowledged = {}});
}
Subject anti_entropy() {
  static constexpr Property spread[] = {{"AE1", "SPREAD", PropertyKind::Liveness, ""}};
  return {"AntiEntropy", spread, broadcast_round<ProbabilisticBroadcast>};
}

/// The most bytes that the checker holds during so many rounds, in which process 2 is faulty.
std::size_t most_bytes(const Subject& subject, std::uint32_t rounds, void (Group::*fault)() = &Group::crash_last) {
  know_checkers();
  const std::size_t before = bytes_in_use();
  Group g(subject.name, subject.properties, Checkers::Forget);
  (g.*fault)();
  std::size_t most = before;
  for (std::uint32_t done = 0; done < rounds; done += 100) {
    subject.go_on(g, 100);
    most = std::max(most, bytes_in_use());
  }
  CHECK_FALSE(g.forgetting().went_too_far());
  return most - before;
}

/// Returns "second run" if the checker has forgotten too much. Else requires the findings of a checker that forgets
/// nothing, and returns the names of the violated properties.
std::string outcome(const Subject& subject, const std::function<void(Group&)>& events) {
  Group forgetful(subject.name, subject.properties, Checkers::Forget);
  Group exact(subject.name, subject.properties, Checkers::Remember);
  events(forgetful);
  events(exact);
  const auto findings = forgetful.finish();
  if (forgetful.forgetting().went_too_far()) return "second run";
  CHECK(lines_of(findings) == lines_of(exact.finish()));
  std::string names;
  for (const Finding& f : findings)
    if (f.verdict == Verdict::Violated) names += (names.empty() ? "" : " ") + f.check;
  return names;
}
/// The same for events that have many correct rounds before and after them.
std::string outcome_amid(const Subject& subject, const std::function<void(Group&)>& events) {
  return outcome(subject, [&](Group& g) {
    subject.go_on(g);
    events(g);
    subject.go_on(g);
  });
}

/// Process 2 delivers two messages in another order than the others.
template <class Port> void swap_two(Group& g) {
  const Payload first = numbered(g.next()), second = numbered(g.next());
  for (const Payload& m : {first, second}) g.see(p0, typename Port::Broadcast{m});
  for (const ProcessId p : {p0, p1, p2}) {
    g.see(p, typename Port::Deliver{p0, p == p2 ? second : first});
    g.see(p, typename Port::Deliver{p0, p == p2 ? first : second});
  }
}

}  // namespace

TEST_CASE("checkers of orders, views, channels, streams and epochs do not grow", "[memory][no_sanitize]") {
  for (const Subject& subject : {subject_of<TotalOrderBroadcast>(), subject_of<UniformTotalOrderBroadcast>(),
                                 subject_of<ViewSynchronousBroadcast>(), subject_of<Channel>(channel_round),
                                 subject_of<Transport>(stream_round), subject_of<EpochChange>(epoch_round)}) {
    CAPTURE(subject.name);
    CHECK(most_bytes(subject, 30'000) < most_bytes(subject, 3'000) * 5 / 4);
  }
  const Subject liar = subject_of<Channel>(round_of_liar);
  CHECK(most_bytes(liar, 30'000, &Group::let_last_lie) < most_bytes(liar, 3'000, &Group::let_last_lie) * 5 / 4);
}

TEST_CASE("the checker of anti-entropy keeps only a hash of an old message", "[memory][no_sanitize]") {
  CHECK(most_bytes(anti_entropy(), 30'000) < most_bytes(anti_entropy(), 3'000) + 27'000 * 16);
}

TEST_CASE("correct broadcasts have the findings of checkers that forget nothing") {
  for (const Subject& subject :
       {subject_of<TotalOrderBroadcast>(), subject_of<UniformTotalOrderBroadcast>(),
        subject_of<LoggedUniformTotalOrderBroadcast>(), subject_of<Channel>(channel_round), anti_entropy()}) {
    CAPTURE(subject.name);
    CHECK(outcome_amid(subject, [](Group&) {}).empty());
    CHECK(outcome_amid(subject, &Group::crash_last).empty());
  }
}

TEST_CASE("a different order is not forgotten, unless only the correct processes must agree") {
  using Regular = TotalOrderBroadcast;
  using Uniform = UniformTotalOrderBroadcast;
  CHECK(outcome_amid(subject_of<Regular>(), swap_two<Regular>) == "TO");
  CHECK(outcome_amid(subject_of<Regular>(), [](Group& g) {
          swap_two<Regular>(g);
          g.crash_last();
        }).empty());
  CHECK(outcome_amid(subject_of<Uniform>(), [](Group& g) {
          swap_two<Uniform>(g);
          g.crash_last();
        }) == "UTO");
  CHECK(outcome_amid(subject_of<Uniform>(), [](Group& g) { g.see(p1, Uniform::Deliver{p0, numbered(1)}); }) ==
        "second run");
}

TEST_CASE("a delivery in another view is found after many messages") {
  using Port = ViewSynchronousBroadcast;
  const Subject subject = subject_of<Port>();
  CHECK(outcome(subject, [&](Group& g) {
          g.see_at_all(GroupMembership::View{0, {p0, p1, p2}});
          g.see(p0, Port::Broadcast{numbered(0)});
          g.see(p0, Port::Deliver{p0, numbered(0)});
          subject.go_on(g);
          g.crash_last();
          g.see_at_all(GroupMembership::View{1, {p0, p1}});
          g.see(p1, Port::Deliver{p0, numbered(0)});
        }) == "VS-INCL");
}

TEST_CASE("a Byzantine channel notices a forgotten label, and keeps a label that some process lacks") {
  const Subject liar = subject_of<Channel>(round_of_liar);
  const auto deliver_late = [&](std::uint64_t label, bool is_delivered_early) {
    return outcome(liar, [&](Group& g) {
      g.let_last_lie();
      liar.go_on(g, 10);
      const Channel::Deliver eleventh{p2, g.next(), numbered(11)};
      if (is_delivered_early) g.see(p0, eleventh);
      liar.go_on(g);
      g.see(p1, Channel::Deliver{p2, label, numbered(0)});
    });
  };
  CHECK(deliver_late(1, true) == "second run");
  CHECK(deliver_late(11, true) == "CONSIST");
  CHECK(deliver_late(11, false) == "TOTAL");
}

TEST_CASE("anti-entropy notices a forgotten message, and keeps one that is missing or repeated") {
  const auto broadcast = [](std::uint64_t number) {
    return [=](Group& g) { g.see(p0, ProbabilisticBroadcast::Broadcast{numbered(number)}); };
  };
  CHECK(outcome_amid(anti_entropy(), broadcast(0)) == "SPREAD");
  CHECK(outcome_amid(anti_entropy(), broadcast(1)) == "second run");
  CHECK(outcome(anti_entropy(), [&](Group& g) {
          broadcast(1)(g);
          anti_entropy().go_on(g);
          broadcast(2)(g);
        }) == "SPREAD");
}

TEST_CASE("a stream keeps a message that a later one has passed") {
  const Subject subject = subject_of<Transport>(stream_round);
  const auto deliver = [](Group& g, const char* text) {
    g.see(p1, Transport::Deliver{.from = p0, .stream = 0, .message = {1, text}});
  };
  CHECK(outcome(subject, [&](Group& g) {
          g.crash_last();
          for (const char* text : {"a", "b"}) g.see(p0, Transport::Send{.to = p1, .stream = 0, .message = {1, text}});
          deliver(g, "b");
          subject.go_on(g);
          deliver(g, "a");
        }) == "STREAMFIFO");
}

TEST_CASE("epoch change notices a forgotten epoch, and keeps the epochs that a process may still start") {
  const Subject subject = subject_of<EpochChange>(epoch_round);
  CHECK(outcome_amid(subject, [](Group& g) { g.see(p1, EpochChange::StartEpoch{1, p1}); }) == "second run");
  const auto one_lags = [&](Group& g) {
    subject.go_on(g, 10);
    for (std::uint32_t i = 0; i < long_enough; ++i) g.see(p0, EpochChange::StartEpoch{g.next(), p0});
    g.see(p1, EpochChange::StartEpoch{11, p1});
  };
  CHECK(outcome(subject, one_lags).starts_with("EC-CONS"));
}

}  // namespace faultline::forgetful_broadcast_test
