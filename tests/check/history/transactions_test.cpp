// Isolation of transactions: each anomaly by name, and random histories against a judge that tries every order.
#include "check/history/transactions.hpp"

#include <catch2/catch.hpp>
#include <cstdio>

#include "check/history/formats.hpp"
#include "check/history/models.hpp"
#include "tests/check/history/random_history.hpp"

namespace faultline::history::testing {
using Catch::Matchers::Contains;

namespace {

/// Transactions in EDN, all at once: "ok [[:r :x [1]]]", "fail ...", "info ...".
History at_once(const std::vector<std::string>& transactions, const history::Model& model = model_of<ListAppend>()) {
  std::string text;
  for (const std::string type : {"invoke", ""})
    for (std::size_t i = 0; i < transactions.size(); ++i) {
      const auto space = transactions[i].find(' ');
      text += "{:process " + std::to_string(i) + " :type :" + (type.empty() ? transactions[i].substr(0, space) : type) +
              " :value " + transactions[i].substr(space) + "}\n";
    }
  auto read = read_history(text, "h", Format::Edn, model);
  if (auto* problems = std::get_if<1>(&read)) FAIL(to_string(problems->front()));
  return std::get<History>(std::move(read));
}

struct Found {
  std::string name;
  std::optional<Isolation> keeps;
};
/// Returns the name of the worst anomaly, and the isolation level that the history still satisfies.
Found worst(const History& h, const history::Model& model = model_of<ListAppend>()) {
  const Isolated i = isolated(h, model, Isolation::StrictSerializable);
  return {i.anomalies.empty() ? "" : i.anomalies[0].name, i.keeps};
}

}  // namespace

TEST_CASE("each anomaly of lists has its name and the levels that forbid it") {
  using enum Isolation;
  struct Case {
    const char* name;
    std::optional<Isolation> keeps;
    std::vector<std::string> transactions;
  };
  const Case cases[] = {
      {"", StrictSerializable, {"ok [[:append :x 1]]", "ok [[:r :x [1]] [:r :y nil]]"}},
      {"G0",
       std::nullopt,
       {"ok [[:append :x 1] [:append :y 1]]", "ok [[:append :x 2] [:append :y 2]]", "ok [[:r :x [1 2]]]",
        "ok [[:r :y [2 1]]]"}},
      {"G1a", ReadUncommitted, {"fail [[:append :x 1]]", "ok [[:r :x [1]]]"}},
      {"G1b", ReadUncommitted, {"ok [[:append :x 1] [:append :x 2]]", "ok [[:r :x [1]]]"}},
      {"G1c", ReadUncommitted, {"ok [[:append :x 1] [:r :y [1]]]", "ok [[:append :y 1] [:r :x [1]]]"}},
      {"G-single", ReadCommitted, {"ok [[:append :x 1] [:append :y 1]]", "ok [[:r :x [1]] [:r :y nil]]"}},
      {"lost-update", ReadCommitted, {"ok [[:r :x nil] [:append :x 1]]", "ok [[:r :x nil] [:append :x 2]]"}},
      {"internal", ReadCommitted, {"ok [[:append :x 1] [:r :x nil]]"}},
      {"G2-item", SnapshotIsolation, {"ok [[:r :x nil] [:append :y 1]]", "ok [[:r :y nil] [:append :x 1]]"}},
      {"incompatible-order",
       std::nullopt,
       {"ok [[:append :x 1]]", "ok [[:append :x 2]]", "ok [[:r :x [1 2]]]", "ok [[:r :x [2]]]"}},
      {"duplicate-element", std::nullopt, {"ok [[:append :x 1]]", "ok [[:r :x [1 1]]]"}},
      {"garbage-read", std::nullopt, {"ok [[:r :x [7]]]"}}};
  for (const Case& c : cases) {
    INFO(c.name << " " << c.transactions[0]);
    const Found found = worst(at_once(c.transactions));
    CHECK(found.name == c.name);
    CHECK(found.keeps == c.keeps);
  }
}

TEST_CASE("each anomaly of registers has its name and the levels that forbid it") {
  using enum Isolation;
  struct Case {
    const char* name;
    std::optional<Isolation> keeps;
    std::vector<std::string> transactions;
  };
  const Case cases[] = {{"", StrictSerializable, {"ok [[:w :x 1]]", "ok [[:r :x 1] [:r :y nil]]"}},
                        {"G1a", ReadUncommitted, {"fail [[:w :x 1]]", "ok [[:r :x 1]]"}},
                        {"G1b", ReadUncommitted, {"ok [[:w :x 1] [:w :x 2]]", "ok [[:r :x 1]]"}},
                        {"G1c", ReadUncommitted, {"ok [[:w :x 1] [:r :y 1]]", "ok [[:w :y 1] [:r :x 1]]"}},
                        {"G-single", ReadCommitted, {"ok [[:w :x 1] [:w :y 1]]", "ok [[:r :x 1] [:r :y nil]]"}},
                        {"lost-update", ReadCommitted, {"ok [[:r :x nil] [:w :x 1]]", "ok [[:r :x nil] [:w :x 2]]"}},
                        {"G2-item", SnapshotIsolation, {"ok [[:r :x nil] [:w :y 1]]", "ok [[:r :y nil] [:w :x 1]]"}},
                        {"garbage-read", std::nullopt, {"ok [[:r :x 7]]"}}};
  for (const Case& c : cases) {
    INFO(c.name << " " << c.transactions[0]);
    const auto& model = model_of<ReadWriteRegisters>();
    const Found found = worst(at_once(c.transactions, model), model);
    CHECK(found.name == c.name);
    CHECK(found.keeps == c.keeps);
  }
}

namespace {

Value steps_of(const char* name, const char* key, Value value) {
  return Value::List{Value(Value::List{name, key, std::move(value)})};  // clang would copy a list, and not nest it
}

}  // namespace

TEST_CASE("an old read breaks the order of sessions or of real time, which a serializable database need not keep") {
  for (const std::uint64_t reader : {0, 1}) {
    History h;
    const Value append = steps_of("append", "x", 1);
    h.returns(h.invoke(0, "txn", append), append);
    h.returns(h.invoke(reader, "txn", steps_of("r", "x", {})), steps_of("r", "x", {}));
    const Isolated i = isolated(h, model_of<ListAppend>(), Isolation::StrictSerializable);
    REQUIRE(i.anomalies.size() == 1);
    CHECK(i.anomalies[0].name == (reader == 0 ? "G-single-process" : "G-single-realtime"));
    CHECK(i.keeps == (reader == 0 ? Isolation::Serializable : Isolation::SessionSerializable));
    CHECK(isolated(h, model_of<ListAppend>(), Isolation::Serializable).verdict == Verdict::Ok);
  }
}

namespace {

/// Transactions of one step each, one after the other: by which client, "r" or "w", and the value.
struct Step {
  std::uint64_t client;
  const char* name;
  Value value;
};
History one_by_one(const std::vector<Step>& steps) {
  History h;
  for (const Step& s : steps) {
    const bool reads = s.name == std::string("r");
    h.returns(h.invoke(s.client, "txn", steps_of(s.name, "x", reads ? Value() : s.value)),
              steps_of(s.name, "x", s.value));
  }
  return h;
}

}  // namespace

TEST_CASE("a register that returns an overwritten value breaks the order of sessions or of real time") {
  for (const std::uint64_t reader : {0, 1}) {
    const History h = one_by_one({{0, "w", 1}, {0, "w", 2}, {reader, "r", 1}});
    const Isolated i = isolated(h, model_of<ReadWriteRegisters>(), Isolation::StrictSerializable);
    REQUIRE(i.anomalies.size() == 1);
    CHECK(i.anomalies[0].name == (reader == 0 ? "G-single-process" : "G-single-realtime"));
    CHECK(i.keeps == (reader == 0 ? Isolation::Serializable : Isolation::SessionSerializable));
    CHECK_THAT(i.anomalies[0].story,
               Contains("read \"x\" without the 2 that T1 wrote: client 0's w(\"x\", 1) (event 1 to event 2) was over "
                        "before client 0's w(\"x\", 2) (event 3 to event 4) began."));
    CHECK(isolated(h, model_of<ReadWriteRegisters>(), Isolation::Serializable).verdict == Verdict::Ok);
  }
}

TEST_CASE("a register that goes back from the newer to the older of two values is not strict-serializable") {
  History h;
  const Value one = steps_of("w", "x", 1), two = steps_of("w", "x", 2);
  const auto first = h.invoke(0, "txn", one), second = h.invoke(1, "txn", two);
  for (const int value : {1, 2, 1}) h.returns(h.invoke(2, "txn", steps_of("r", "x", {})), steps_of("r", "x", value));
  h.returns(first, one), h.returns(second, two);
  CHECK(isolated(h, model_of<ReadWriteRegisters>(), Isolation::StrictSerializable).verdict == Verdict::Violated);
}

TEST_CASE("a write of the initial value leaves open what a read saw") {
  History zero = one_by_one({{0, "w", 1}, {0, "w", 0}, {1, "r", 0}});
  CHECK(isolated(zero, model_of<ReadWriteRegisters>(), Isolation::StrictSerializable).verdict == Verdict::Ok);
  zero.initial = 0;
  for (const History& h : {zero, one_by_one({{0, "w", 1}, {0, "w", {}}, {1, "r", {}}})}) {
    const Isolated i = isolated(h, model_of<ReadWriteRegisters>(), Isolation::StrictSerializable);
    CHECK(i.verdict == Verdict::Inconclusive);
    CHECK_THAT(i.why, Contains("cannot be told apart from the initial value"));
  }
}

TEST_CASE("a transaction that reads its own write before it wrote contradicts itself") {
  CHECK(worst(at_once({"ok [[:r :x [1]] [:append :x 1]]"})).name == "internal");
  const auto& registers = model_of<ReadWriteRegisters>();
  CHECK(worst(at_once({"ok [[:r :x 1] [:w :x 1]]"}, registers), registers).name == "internal");
}

TEST_CASE("an empty transaction does nothing and is no reason to refuse a history") {
  const std::vector<std::string> history = {"ok []", "ok [[:r :x nil]]"};
  CHECK(worst(at_once(history)).keeps == Isolation::StrictSerializable);
  const History h = at_once(history, model_of<MultiRegister>());
  CHECK(linearizable(h, model_of<MultiRegister>()).verdict == Verdict::Ok);
}

TEST_CASE("a cycle is told as a story") {
  const History h = at_once({"ok [[:append :x 1] [:append :y 1]]", "ok [[:r :x [1]] [:r :y nil]]"});
  const Isolated i = isolated(h, model_of<ListAppend>(), Isolation::Serializable);
  REQUIRE(i.anomalies.size() == 1);
  CHECK(i.anomalies[0].story ==
        "T1 = client 0's append(\"x\", 1), append(\"y\", 1) (line 1 to line 3)\n"
        "T2 = client 1's r(\"x\") -> [1], r(\"y\") -> nil (line 2 to line 4)\n"
        "T1 comes before T2, because T2 read the 1 that T1 wrote to \"x\".\n"
        "T2 comes before T1, because T2 read \"y\" without the 1 that T1 wrote.\n"
        "So T1 would come before itself.\n");
}

TEST_CASE("transactions that read nothing, or write a value twice, tell nothing") {
  const Isolated writes = isolated(at_once({"ok [[:append :x 1]]"}), model_of<ListAppend>(), Isolation::Serializable);
  CHECK(writes.verdict == Verdict::Inconclusive);
  CHECK(writes.judged == 0);
  const Isolated twice = isolated(at_once({"ok [[:append :x 1]]", "ok [[:append :x 1]]", "ok [[:r :x [1]]]"}),
                                  model_of<ListAppend>(), Isolation::Serializable);
  CHECK(twice.verdict == Verdict::Inconclusive);
  CHECK_THAT(twice.why, Contains("two writes of 1 to key \"x\" cannot be told apart (line 1 and line 2)"));
}

namespace {

/// A database that does the steps of its transactions one at a time, each on the newest state: no isolation at all.
/// With `careful`, mostly all steps of a transaction at once. In the end one client reads everything.
template <class M> History random_transactions(std::uint64_t seed, bool careful) {
  constexpr bool lists = std::same_as<M, ListAppend>;
  const char* const write = lists ? "append" : "w";
  Draws draws(Key(seed, stream("transactions")));
  History h;
  M database;
  struct Client {
    std::optional<std::size_t> operation;
    std::size_t done = 0;
    Value::List result;
  };
  std::vector<Client> clients(3);
  std::int64_t next = 1;
  const std::size_t most = 3 + draws.below(3);
  const auto busy = [](const Client& c) { return c.operation.has_value(); };
  while (h.operations.size() < most || std::ranges::any_of(clients, busy)) {
    const auto number = draws.below(clients.size());
    Client& c = clients[number];
    if (!c.operation) {
      if (h.operations.size() >= most) continue;
      Value::List steps;
      for (auto n = 1 + draws.below(3); n > 0; --n) {
        const Value key = draws.below(2) ? "x" : "y";
        if (draws.below(2)) steps.push_back(Value::List{"r", key, {}});
        else steps.push_back(Value::List{write, key, next++});
      }
      c = {h.invoke(number, "txn", std::move(steps)), 0, {}};
      continue;
    }
    const auto& steps = *h.operations[*c.operation].argument.template as<Value::List>();
    const bool at_once = careful && draws.below(4) > 0;
    do {
      if (c.done == steps.size()) break;
      Operation one;
      one.function = "txn", one.argument = Value::List{steps[c.done++]};
      c.result.push_back((*database.apply(one)->template as<Value::List>())[0]);
    } while (at_once);
    if (c.done < steps.size() || draws.below(2)) continue;
    const auto end = draws.below(20);
    if (end == 0) h.fails(*c.operation);  // a lie: it did happen
    else if (end > 2) h.returns(*c.operation, c.result);
    c.operation.reset();
  }
  const Value all = Value::List{Value::List{"r", "x", {}}, Value::List{"r", "y", {}}};
  Operation last;
  last.function = "txn", last.argument = all;
  h.returns(h.invoke(9, "txn", all), *database.apply(last));
  return h;
}

/// The same, but all overlap.
History without_time(const History& h) {
  History same;
  for (const Operation& o : h.operations) same.invoke(o.client, o.function, o.argument);
  for (std::size_t i = 0; i < h.operations.size(); ++i) {
    if (h.operations[i].outcome == Outcome::Returned) same.returns(i, h.operations[i].result);
    if (h.operations[i].outcome == Outcome::Failed) same.fails(i);
  }
  return same;
}

/// `complete`: nothing that every order contradicts is missed, either. Else little is missed where real time counts.
template <class M> void compare_with_orders(std::uint64_t histories, bool complete) {
  std::uint64_t good = 0, bad = 0, missed = 0, bad_in_time = 0, missed_in_time = 0;
  for (std::uint64_t seed = 0; seed < histories; ++seed) {
    const History h = random_transactions<M>(seed, seed % 2);
    std::string text;
    for (const Operation& o : h.operations) text += transaction_text(o) + "\n";
    INFO(text);
    const bool strict = Permutations<M>(h).any(), sessions = Permutations<M>(h, true).any(),
               serializable = Permutations<M>(without_time(h)).any();
    for (const auto& [level, any] :
         {std::pair(Isolation::StrictSerializable, strict), std::pair(Isolation::SessionSerializable, sessions),
          std::pair(Isolation::Serializable, serializable)}) {
      const Isolated i = isolated(h, model_of<M>(), level);
      REQUIRE(i.verdict != Verdict::Inconclusive);
      if (i.verdict == Verdict::Violated) {
        INFO(i.anomalies[0].name << "\n" << i.anomalies[0].story);
        CHECK_FALSE(any);
      }
      if (complete && !any) CHECK(i.verdict == Verdict::Violated);
      missed += i.verdict == Verdict::Ok && !any;
      if (level == Isolation::StrictSerializable && !any) ++bad_in_time, missed_in_time += i.verdict == Verdict::Ok;
      (any ? good : bad) += 1;
    }
  }
  std::printf("%-15s %5llu with an order, %5llu without, %llu of them missed (%llu in real time)\n", M::name.data(),
              static_cast<unsigned long long>(good), static_cast<unsigned long long>(bad),
              static_cast<unsigned long long>(missed), static_cast<unsigned long long>(missed_in_time));
  CHECK(missed_in_time * 50 < bad_in_time);
  CHECK(good > histories / 10);
  CHECK(bad > histories / 10);
}

}  // namespace

TEST_CASE("a history of lists has an anomaly if and only if no order of its transactions explains it") {
  compare_with_orders<ListAppend>(4000, true);
}

TEST_CASE("registers have an anomaly only if no order explains them, and nearly always if none does in real time") {
  compare_with_orders<ReadWriteRegisters>(4000, false);
}

TEST_CASE("a hundred thousand transactions are judged in linear time") {
  History h;
  std::map<Value, Value::List> lists;
  Draws draws(Key(1, stream("many")));
  for (std::int64_t i = 0; i < 100'000; ++i) {
    const Value key = i / 20, written = Value::List{"append", key, i};  // a list gets twenty elements
    Value::List asked{written}, told{written};
    lists[key].push_back(i);
    const Value other = draws.below(static_cast<std::uint64_t>(i / 20 + 1));
    asked.push_back(Value::List{"r", other, {}});
    told.push_back(Value::List{"r", other, lists[other]});
    h.returns(h.invoke(draws.below(20), "txn", std::move(asked)), std::move(told));
  }
  CHECK(isolated(h, model_of<ListAppend>(), Isolation::StrictSerializable).verdict == Verdict::Ok);
  std::get<Value::List>(std::get<Value::List>(std::get<Value::List>(h.operations[50'000].result.is)[1].is)[2].is)
      .pop_back();
  CHECK(isolated(h, model_of<ListAppend>(), Isolation::StrictSerializable).verdict == Verdict::Violated);
}

}  // namespace faultline::history::testing
