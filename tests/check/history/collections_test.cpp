// The judges of sets, queues and counters: against the general search, on long histories, and what they say.
#include "check/history/linearizability/collections.hpp"

#include <catch2/catch.hpp>
#include <set>

#include "check/history/linearizability/counter_guess.hpp"
#include "check/history/linearizability/explain.hpp"
#include "check/history/linearizability/search.hpp"
#include "check/history/models.hpp"
#include "sim/core/random.hpp"

namespace faultline::history::collections_test {
using Catch::Matchers::Contains;

/// Chances are in percent.
struct Workload {
  std::vector<const char*> functions;  ///< each is drawn equally often
  std::int64_t least = 0, values = 0;  ///< arguments are drawn from so many; 0: each add or enqueue has a new one
  std::uint64_t operations = 8, clients = 3;
  std::uint64_t unknown = 20;  ///< no answer; half of these operations take effect
  std::uint64_t faulty = 0;    ///< an operation leaves no trace, happens twice, or sees the state before the last one
  std::optional<Value> initial{};
};

template <class M> History history_of(std::uint64_t seed, const Workload& w) {
  Draws draws(Key(seed, stream("collections")));
  const auto chance = [&](std::uint64_t percent) { return draws.below(100) < percent; };
  History h;
  M object, old;
  h.initial = w.initial;
  if (w.initial) object.start(*w.initial, {});
  struct Client {
    int phase = 0;
    std::size_t operation = 0;
    std::optional<Value> answer;
  };
  std::vector<Client> clients(w.clients);
  std::uint64_t fresh = 0;
  for (std::size_t busy = 0; h.operations.size() < w.operations || busy > 0;) {
    const auto number = draws.below(w.clients);
    Client& c = clients[number];
    if (c.phase == 0) {
      if (h.operations.size() == w.operations) continue;
      const std::string f = w.functions[draws.below(w.functions.size())];
      Value argument;
      if (w.values > 0)
        argument = w.least + static_cast<std::int64_t>(draws.below(static_cast<std::uint64_t>(w.values)));
      else argument = f == "add" || f == "enqueue" ? ++fresh : draws.below(fresh + 1);
      c.operation = h.invoke(number, f, f == "read" || f == "dequeue" ? Value() : argument), ++busy;
    } else if (c.phase == 1) {
      const Operation& o = h.operations[c.operation];
      const bool is_unknown = chance(w.unknown);
      if (w.faulty > 0 && chance(50)) old = object;
      if (chance(w.faulty)) c.answer = chance(30) ? (object.apply(o), object.apply(o)) : M(old).apply(o);
      else if (!is_unknown || chance(50)) c.answer = object.apply(o);
      if (is_unknown) c.answer.reset();
    } else {
      if (c.answer) h.returns(c.operation, *c.answer);
      --busy;
    }
    c.phase = (c.phase + 1) % 3;
  }
  return h;
}

void check_times(const History& h, const std::vector<Placed>& order) {
  std::set<std::size_t> placed;
  std::uint64_t point = 0;
  for (const Placed& p : order) {
    const Operation& o = h.operations[p.operation];
    if (!placed.insert(p.operation).second || p.point < std::max(point, o.invoked.order) || p.point >= o.returned.order)
      FAIL(described(o) << " is misplaced");
    point = p.point;
  }
  for (std::size_t i = 0; i < h.operations.size(); ++i)
    if (h.operations[i].outcome == Outcome::Returned && !placed.contains(i))
      FAIL(described(h.operations[i]) << " is missing");
}

/// `is_exact`: the judge has a verdict for each such history.
template <class M> void compare_with_search(Workload w, bool is_exact, const Value& initial) {
  constexpr std::uint64_t histories = 1000;
  std::uint64_t good = 0, bad = 0;
  for (std::uint64_t seed = 0; seed < histories; ++seed) {
    w.operations = 4 + seed % 9, w.clients = 1 + seed % 5, w.unknown = seed % 4 * 12, w.faulty = seed % 7 * 12;
    w.initial = seed % 11 < 2 ? std::optional(initial) : std::nullopt;
    const History h = history_of<M>(seed, w);
    std::vector<std::size_t> all;
    std::string text;
    for (const Operation& o : h.operations) all.push_back(all.size()), text += described(o) + "\n";
    INFO("seed " << seed << "\n" << text);
    const CollectionVerdict judgement = judge_collection(h, model_of<M>(), all, {});
    if (!judgement.order && !judgement.obstacle && !is_exact) continue;
    const bool fits = *Search(h, model_of<M>(), all).run({});
    REQUIRE(judgement.order.has_value() == fits);
    REQUIRE(judgement.obstacle.has_value() == !fits);
    if (fits) check_times(h, *judgement.order);
    ++(fits ? good : bad);
  }
  CHECK(good > histories / 4);
  CHECK(bad > histories / 20);
}

TEST_CASE("sets, queues and counters are judged as the general search judges them") {
  const Value some = Value::List{-1, -2};
  compare_with_search<Set>({{"add", "read"}}, true, some);
  compare_with_search<Set>({{"add", "contains", "read"}, -1, 4}, true, some);
  compare_with_search<Set>({{"add", "remove", "contains"}, -1, 2}, true, some);
  compare_with_search<Set>({{"add", "remove", "contains", "read"}, -1, 3}, false, some);
  compare_with_search<Queue>({{"enqueue", "dequeue"}}, true, some);
  compare_with_search<Queue>({{"enqueue", "dequeue"}, -1, 3}, false, some);
  compare_with_search<Counter>({{"add", "read"}, 0, 4}, true, 5);
  compare_with_search<Counter>({{"add", "read"}, -3, 7}, true, -5);
}

TEST_CASE("long histories of sets, queues and counters take linear work, also if many operations have no answer") {
  const auto check = []<class M>(const M&, Workload w, const char* last) {
    w.operations = 10'000, w.clients = 10;
    History h = history_of<M>(1, w);
    INFO(M::name << " with " << w.functions.size() << " functions");
    if (last) {  // reads all that was certainly added
      Value::List all;
      for (const Operation& o : h.operations)
        if (o.outcome == Outcome::Returned) all.push_back(o.argument);
      h.returns(h.invoke(0, last), all);
    }
    const Linearizability l =
        linearizable(h, model_of<M>(), {.steps = 400 * w.operations, .bytes = 100 * w.operations});
    CHECK(l.verdict == Verdict::Ok);
    check_times(h, l.order);
  };
  check(Set(), {{"add"}}, "read");
  check(Set(), {{"add", "remove", "contains"}}, nullptr);
  check(Queue(), {{"enqueue", "enqueue", "dequeue"}}, nullptr);
  check(Counter(), {{"add", "read"}, 1, 1}, nullptr);
  check(Counter(), {{"add", "add", "read"}, 0, 5}, nullptr);
}

TEST_CASE("a counter with many different amounts and many adds without answer has its order found in linear work",
          "[slow]") {
  for (const std::int64_t amounts : {10, 100, 1'000'000}) {
    const Workload w{{"add", "add", "add", "read", "read"}, 1, amounts, amounts == 100 ? 100'000U : 20'000U, 10};
    const History h = history_of<Counter>(1, w);
    const Linearizability l =
        linearizable(h, model_of<Counter>(), {.steps = 2000 * w.operations, .bytes = 700 * w.operations});
    INFO("amounts up to " << amounts);
    REQUIRE(l.verdict == Verdict::Ok);
    check_times(h, l.order);
  }
}

TEST_CASE("a fault late in a history of 100,000 operations is named after linear work") {
  const auto told = []<class M>(const M&, Workload w, const char* put, const char* take, const Value& answer) {
    w.operations = 100'000, w.clients = 10;
    History h = history_of<M>(1, w);
    h.returns(h.invoke(0, put, -1));
    h.returns(h.invoke(0, take), answer);
    return explain(h, linearizable(h, model_of<M>(), {.steps = 20 * w.operations, .bytes = 100 * w.operations}));
  };
  CHECK_THAT(told(Set(), {{"add"}}, "add", "read", Value::List()), Contains("elements are lost: -1 "));
  CHECK_THAT(told(Queue(), {{"enqueue", "dequeue"}}, "enqueue", "dequeue", -2), Contains("\n-2 is invented"));
  CHECK_THAT(told(Counter(), {{"add", "read"}, 1, 100}, "add", "read", 7), Contains(" is lost: client 0's read()"));
}

TEST_CASE("a guess of the order of a counter is an order, and is found for nearly each short history that has one") {
  std::uint64_t good = 0, found = 0;
  for (std::uint64_t seed = 0; seed < 500; ++seed) {
    const History h = history_of<Counter>(seed, {.functions = {"add", "read"},
                                                 .least = seed % 2 == 0 ? 1 : -9,
                                                 .values = 20,
                                                 .operations = 12,
                                                 .unknown = 40,
                                                 .faulty = seed % 3 * 20});
    std::vector<std::size_t> operations;
    for (std::size_t i = 0; i < h.operations.size(); ++i)
      if (h.operations[i].function == "add" || h.operations[i].outcome == Outcome::Returned) operations.push_back(i);
    INFO("seed " << seed);
    CollectionVerdict guess;
    CounterPosition position(h, operations, 0, guess.steps);
    guess_counter_order(position, {}, guess);
    good += *Search(h, model_of<Counter>(), operations).run({}) ? 1 : 0;
    if (!guess.order) continue;
    ++found;
    check_times(h, *guess.order);
    Counter counter;
    for (const Placed& p : *guess.order) {
      const Operation& o = h.operations[p.operation];
      if (const auto answer = counter.apply(o); o.function == "read") CHECK(answer == o.result);
    }
  }
  CHECK(good > 250);
  CHECK(found > good * 98 / 100);
}

TEST_CASE("a violation names the element that was lost, duplicated or invented") {
  const auto told = [](const Model& model, const char* put, const char* take, const std::vector<Value>& answers) {
    History h;
    for (std::uint64_t i = 1; i <= 40; ++i) {
      const std::size_t operation = h.invoke(i, put, i);
      if (i % 16 == 0) h.returns(operation);
    }
    for (const Value& answer : answers) h.returns(h.invoke(0, take), answer);
    return explain(h, linearizable(h, model));
  };
  using List = Value::List;
  CHECK(told(model_of<Set>(), "add", "read", {Value(List{3, 16, 32})}).empty());
  CHECK_THAT(told(model_of<Set>(), "add", "read", {Value(List{3, 16})}), Contains("\n32 is lost: client 32's add(32)"));
  CHECK_THAT(told(model_of<Set>(), "add", "read", {List{3, 16, 32}, List{16, 32}}), Contains("\n3 is lost"));
  CHECK_THAT(told(model_of<Set>(), "add", "read", {Value(List{3, 4})}), Contains("\n2 elements are lost: 16 32."));
  CHECK_THAT(told(model_of<Set>(), "add", "read", {Value(List{16, 32, 16})}), Contains("\n16 is duplicated"));
  CHECK_THAT(told(model_of<Set>(), "add", "read", {Value(List{16, 32, 41})}), Contains("\n41 is invented"));
  CHECK_THAT(told(model_of<Queue>(), "enqueue", "dequeue", {16, 33}), Contains("\n32 is lost"));
  CHECK_THAT(told(model_of<Queue>(), "enqueue", "dequeue", {32, 16}), Contains("\n16 is skipped"));
  CHECK_THAT(told(model_of<Queue>(), "enqueue", "dequeue", {16, 16}), Contains("\n16 is duplicated"));
  CHECK_THAT(told(model_of<Queue>(), "enqueue", "dequeue", {41}), Contains("\n41 is invented"));
  CHECK_THAT(told(model_of<Counter>(), "add", "read", {32}), Contains("\n16 is lost") && Contains("at least 48"));
  CHECK_THAT(told(model_of<Counter>(), "add", "read", {821}), Contains("\n1 is invented") && Contains("at most 820"));
}

TEST_CASE("adds without answer do not explain an odd value if each add is even") {
  History h;
  for (std::uint64_t i = 1; i <= 3000; ++i) h.invoke(i, "add", 2 + (i % 2 * 2));
  h.returns(h.invoke(0, "read"), 4001);
  CHECK_THAT(explain(h, linearizable(h, model_of<Counter>(), {.steps = 1000})),
             Contains("returned 4001, but each add is a multiple of 2."));
}

TEST_CASE("adds without answer do not hide an add that is lost between two reads") {
  History h;
  for (std::uint64_t i = 1; i <= 3000; ++i) h.invoke(i, "add", i % 7);
  h.returns(h.invoke(0, "read"), 4000);
  h.returns(h.invoke(0, "add", 5));
  h.returns(h.invoke(0, "read"), 4002);
  CHECK_THAT(explain(h, linearizable(h, model_of<Counter>(), {.steps = 1000})),
             Contains("\n3 is lost") && Contains("had returned 4000, and 5 was added between them."));
}

}  // namespace faultline::history::collections_test
