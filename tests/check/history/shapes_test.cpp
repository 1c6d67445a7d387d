// Small histories in the shapes of the public ones that data_test.cpp judges. They go the same way from text to
// verdict, and they are in every clone.
#include <catch2/catch.hpp>

#include "check/history/isolation/transactions.hpp"
#include "check/history/linearizability/linearizable.hpp"
#include "check/history/models.hpp"
#include "check/history/read/formats.hpp"

namespace faultline::history::shapes {
namespace {

/// Reads the text in the format that it looks like. `answer` takes the place of the question mark in it.
History history_with(std::string text, const std::string& answer, const history::Model& model) {
  text.replace(text.find('?'), 1, answer);
  const auto format = guess_format(text, "history");
  REQUIRE(format);
  auto read = read_history(text, "history", format.value_or(Format::Edn), model);
  if (const auto* problems = std::get_if<1>(&read)) FAIL(to_string(problems->front()));
  return std::get<History>(std::move(read));
}

Verdict verdict_with(const std::string& text, const std::string& answer, const history::Model& model) {
  return linearizable(history_with(text, answer, model), model).verdict;
}

}  // namespace

TEST_CASE("in a log of etcd a write that timed out may take effect late, and an overwritten value stays away") {
  const std::string log =
      "INFO  jepsen.util - 0\t:invoke\t:read\tnil\n"
      "INFO  jepsen.util - 1\t:invoke\t:write\t1\n"
      "INFO  jepsen.util - 0\t:ok\t:read\tnil\n"
      "INFO  jepsen.util - 1\t:ok\t:write\t1\n"
      "INFO  jepsen.util - 2\t:invoke\t:write\t4\n"
      "INFO  jepsen.util - 2\t:info\t:write\t:timed-out\n"
      "INFO  jepsen.util - 0\t:invoke\t:cas\t[1 2]\n"
      "INFO  jepsen.util - 1\t:invoke\t:cas\t[1 3]\n"
      "INFO  jepsen.util - 0\t:ok\t:cas\t[1 2]\n"
      "INFO  jepsen.util - 1\t:fail\t:cas\t[1 3]\n"
      "INFO  jepsen.util - 0\t:invoke\t:read\tnil\n"
      "INFO  jepsen.util - 0\t:ok\t:read\t?\n";
  CHECK(verdict_with(log, "2", model_of<CasRegister>()) == Verdict::Ok);
  CHECK(verdict_with(log, "4", model_of<CasRegister>()) == Verdict::Ok);
  CHECK(verdict_with(log, "1", model_of<CasRegister>()) == Verdict::Violated);
  CHECK(verdict_with(log, "3", model_of<CasRegister>()) == Verdict::Violated);
}

TEST_CASE("a key-value store may order concurrent appends as it likes, but loses none") {
  const std::string text = R"(
{:process 0, :type :invoke, :f :put, :key "a", :value "p"}
{:process 0, :type :ok, :f :put, :key "a", :value "p"}
{:process 0, :type :invoke, :f :append, :key "a", :value "q"}
{:process 1, :type :invoke, :f :append, :key "a", :value "r"}
{:process 2, :type :invoke, :f :get, :key "b", :value nil}
{:process 1, :type :ok, :f :append, :key "a", :value "r"}
{:process 2, :type :ok, :f :get, :key "b", :value ""}
{:process 0, :type :ok, :f :append, :key "a", :value "q"}
{:process 2, :type :invoke, :f :get, :key "a", :value nil}
{:process 2, :type :ok, :f :get, :key "a", :value "?"})";
  CHECK(verdict_with(text, "pqr", model_of<KeyValue>()) == Verdict::Ok);
  CHECK(verdict_with(text, "prq", model_of<KeyValue>()) == Verdict::Ok);
  CHECK(verdict_with(text, "pq", model_of<KeyValue>()) == Verdict::Violated);
}

TEST_CASE("in a list of Knossos a failed cas has no effect, and a history without answers has no verdict") {
  const std::string text = R"(
[{:process 10, :type :invoke, :f :write, :value 1}
 {:process :nemesis, :type :info, :f :start, :value nil}
 {:process 10, :type :ok, :f :write, :value 1}
 {:process 11, :type :invoke, :f :cas, :value [1 2]}
 {:process 12, :type :invoke, :f :cas, :value [1 3]}
 {:process 11, :type :fail, :f :cas, :value [1 2]}
 {:process 12, :type :info, :f :cas, :value [1 3]}
 {:process 10, :type :invoke, :f :read, :value nil}
 {:process 10, :type :ok, :f :read, :value ?}])";
  CHECK(verdict_with(text, "1", model_of<CasRegister>()) == Verdict::Ok);
  CHECK(verdict_with(text, "3", model_of<CasRegister>()) == Verdict::Ok);
  CHECK(verdict_with(text, "2", model_of<CasRegister>()) == Verdict::Violated);
  const std::string unanswered = "[{:process 10, :type :invoke, :f :write, :value ?}]";
  CHECK(verdict_with(unanswered, "1", model_of<CasRegister>()) == Verdict::Inconclusive);
}

TEST_CASE("a transaction on registers that begin with 0 sees all writes of another one, or none") {
  const std::string text = R"(; Both registers begin with 0.
[{:type :invoke, :f :txn, :value [[:write :a 5] [:write :b 6]],
  :process 0, :time 100}
 {:type :invoke, :f :txn, :value [[:read :a nil] [:read :b nil]],
  :process 1, :time 200}
 {:type :ok, :f :txn, :value ?,
  :process 1, :time 300}
 {:type :ok, :f :txn, :value [[:write :a 5] [:write :b 6]],
  :process 0, :time 400}])";
  const history::Model* model = find_model("multi-register");
  REQUIRE(model);
  const auto verdict = [&](const std::string& answer) {
    History history = history_with(text, answer, *model);
    history.initial = 0;
    return linearizable(history, *model).verdict;
  };
  CHECK(verdict("[[:read :a 0] [:read :b 0]]") == Verdict::Ok);
  CHECK(verdict("[[:read :a 5] [:read :b 6]]") == Verdict::Ok);
  CHECK(verdict("[[:read :a 5] [:read :b 0]]") == Verdict::Violated);
}

TEST_CASE("in a history of Elle write skew is snapshot isolation, and read skew is only read committed") {
  const std::string text = R"(
{:index 0 :type :invoke :value [[:append 1 10] [:append 2 20]]}
{:index 1 :type :ok     :value [[:append 1 10] [:append 2 20]]}
{:index 2 :type :invoke :value [[:r 2 nil] [:append 1 11] [:append 3 30]]}
{:index 3 :type :ok     :value [[:r 2 [20]] [:append 1 11] [:append 3 30]]}
{:index 4 :type :invoke :value [[:r 1 nil] [:append 2 21] [:r 3 nil]]}
{:index 5 :type :ok     :value [[:r 1 [10]] [:append 2 21] [:r 3 ?]]}
{:index 6 :type :invoke :value [[:r 1 nil] [:r 2 nil] [:r 3 nil]]}
{:index 7 :type :ok     :value [[:r 1 [10 11]] [:r 2 [20 21]] [:r 3 [30]]]})";
  const auto verdict = [&](const std::string& answer, Isolation level) {
    return isolated(history_with(text, answer, model_of<ListAppend>()), model_of<ListAppend>(), level).verdict;
  };
  CHECK(verdict("[]", Isolation::SnapshotIsolation) == Verdict::Ok);
  CHECK(verdict("[]", Isolation::Serializable) == Verdict::Violated);
  CHECK(verdict("[30]", Isolation::ReadCommitted) == Verdict::Ok);
  CHECK(verdict("[30]", Isolation::SnapshotIsolation) == Verdict::Violated);
}

}  // namespace faultline::history::shapes
