// Isolation of transactions: each anomaly by name. isolation_oracle_test.cpp has random histories.
#include "check/history/isolation/transactions.hpp"

#include <catch2/catch.hpp>

#include "check/history/models.hpp"
#include "check/history/read/formats.hpp"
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

TEST_CASE("a message shows where two long lists first differ") {
  std::vector<std::string> transactions;
  std::string common;
  for (int element = 1000; element < 1042; ++element) {
    transactions.push_back("ok [[:append :x " + std::to_string(element) + "]]");
    if (element < 1040) common += std::to_string(element) + " ";
  }
  transactions.push_back("ok [[:r :x [" + common + "1040 1041]]]");
  transactions.push_back("ok [[:r :x [" + common + "1041]]]");
  const Isolated found = isolated(at_once(transactions), model_of<ListAppend>(), Isolation::Serializable);
  CHECK_THAT(found.anomalies.at(0).story, Contains("... 1038 1039 1041] and ... 1038 1039 1040 1041])"));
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
               Contains("read \"x\" without the 2 that T1 wrote: client 0's w(\"x\", 1) (event 1 to event 2) ended "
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
    CHECK_THAT(i.why, Contains("cannot be distinguished from the initial value"));
  }
}

TEST_CASE("a transaction that reads its own write before it wrote is not read committed") {
  CHECK(worst(at_once({"ok [[:r :x [1]] [:append :x 1]]"})).name == "future-read");
  const auto& registers = model_of<ReadWriteRegisters>();
  CHECK(worst(at_once({"ok [[:r :x 1] [:w :x 1]]"}, registers), registers).name == "future-read");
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
  CHECK_THAT(twice.why, Contains("two writes of 1 to key \"x\" cannot be distinguished (line 1 and line 2)"));
}

TEST_CASE("an anomaly is found although no single order of the writes is certain") {
  using enum Isolation;
  const auto& registers = model_of<ReadWriteRegisters>();
  const History mixed =
      at_once({"ok [[:w :a 10] [:w :b 10]]", "ok [[:w :a 20] [:w :b 20]]", "ok [[:r :a 10] [:r :b 20]]"}, registers);
  CHECK(worst(mixed, registers).name == "G-single");
  CHECK(worst(mixed, registers).keeps == ReadCommitted);
  CHECK_THAT(isolated(mixed, registers, Serializable).anomalies.at(0).story,
             Contains("If 10 was written to") && Contains("If 20 was written to"));
  const Isolated undecided = isolated(mixed, registers, Serializable, {.steps = 1});
  CHECK(undecided.verdict == Verdict::Inconclusive);
  CHECK(undecided.why == "undecided after 1 search steps");
  const History unread = at_once({"ok [[:r :s []] [:append :t 6]]", "ok [[:r :t []] [:append :t 7] [:append :s 8]]"});
  CHECK(worst(unread).keeps == ReadCommitted);
}

TEST_CASE("a read of half of each of two transactions is an anomaly, also if other reads see each of them whole") {
  const auto& registers = model_of<ReadWriteRegisters>();
  const History h = at_once({"ok [[:w :a 1] [:w :b 1]]", "ok [[:r :a 1] [:r :b 1]]", "ok [[:w :a 2] [:w :b 2]]",
                             "ok [[:r :a 1] [:r :b 2]]", "ok [[:r :a 2] [:r :b 2]]"},
                            registers);
  for (const char* level : {"snapshot-isolation", "repeatable-read", "serializable"})
    CHECK(isolated(h, registers, *isolation_named(level)).verdict == Verdict::Violated);
  CHECK(isolated(h, registers, Isolation::ReadCommitted).verdict == Verdict::Ok);
}

TEST_CASE("the second read of a register is a dependency too") {
  const auto& registers = model_of<ReadWriteRegisters>();
  CHECK(
      worst(at_once({"ok [[:w :m 8] [:r :n 9]]", "ok [[:w :n 9] [:r :m nil] [:r :m 8]]"}, registers), registers).name ==
      "G1c");
}

TEST_CASE("read uncommitted allows that a transaction without answer has aborted, although it was read") {
  const History h = at_once({"info [[:append :q 4] [:append :q 6]]", "ok [[:append :q 5]]", "ok [[:r :q [4 5]]]"});
  CHECK(worst(h).keeps == Isolation::ReadUncommitted);
  CHECK(isolated(h, model_of<ListAppend>(), Isolation::ReadCommitted).anomalies.at(0).forbidden_from ==
        Isolation::ReadCommitted);
}

TEST_CASE("strong session snapshot isolation allows write skew, but no client may miss its own write") {
  const Isolation level = *isolation_named("strong-session-snapshot-isolation");
  History h = at_once({"ok [[:r :a []] [:append :b 1]]", "ok [[:r :b []] [:append :a 1]]"});
  h.returns(h.invoke(2, "txn", steps_of("append", "c", 1)), steps_of("append", "c", 1));
  CHECK(isolated(h, model_of<ListAppend>(), level).verdict == Verdict::Ok);
  h.returns(h.invoke(2, "txn", steps_of("r", "c", {})), steps_of("r", "c", {}));
  const Isolated i = isolated(h, model_of<ListAppend>(), level);
  REQUIRE(i.anomalies.size() == 1);
  CHECK(i.anomalies[0].name == "G-single-process");
  CHECK(isolation_named("strong-session-serializable") == Isolation::SessionSerializable);
}

TEST_CASE("a hundred thousand transactions are judged in linear time", "[slow]") {
  History h;
  std::map<Value, Value::List> lists;
  Draws draws(Key(1, stream("many")));
  for (std::int64_t i = 0; i < 100'000; ++i) {
    const Value key = i / 20, written = Value::List{"append", key, i};  // a list gets twenty elements
    Value::List asked{written}, told{written};
    lists[key].emplace_back(i);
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
