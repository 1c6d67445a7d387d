// The consistency models log, bank-full and fenced-lock.
#include <catch2/catch.hpp>
#include <sstream>

#include "check/history/isolation/transactions.hpp"
#include "check/history/read/events.hpp"
#include "check/history/read/formats.hpp"
#include "check/history/read/read_history.hpp"
#include "check/history/workloads/workloads.hpp"

namespace faultline::history::system_workloads_test {
namespace {

/// The values are EDN. The result "?" means no response, and "!" a failure.
struct Call {
  std::uint64_t client;
  std::string function, argument, result;
  bool is_final = false;
};

History in_sequence(const std::vector<Call>& calls) {
  History h;
  for (const Call& call : calls) {
    const std::size_t i = h.invoke(call.client, call.function, value_from(call.argument).value());
    h.operations[i].is_final = call.is_final;
    if (call.result == "!") h.fails(i);
    else if (call.result != "?") h.returns(i, value_from(call.result).value());
  }
  return h;
}

/// Checks the history after a round trip through a file, as `run --history` and `history check` make.
std::string code_for(const std::string& name, const History& h) {
  const Model model = file_model(name).value();
  std::istringstream file(write_history(h, Format::Jsonl));
  const History stored = std::get<Reading>(read_history(file, "h.jsonl", model, ReadingOptions{})).history;
  const WorkloadVerdict result = judge_workload(stored, model).value();
  if (result.verdict == Verdict::Violated) return result.breaches.front().kind;
  return result.verdict == Verdict::Ok ? "ok" : "inconclusive";
}

}  // namespace

TEST_CASE("a log loses, duplicates and reorders no message", "[history]") {
  const auto with = [](const std::string& offset_of_8, const std::string& batch, const std::string& end = "9") {
    return code_for("log", in_sequence({{0, "send", "7", "1"},
                                        {0, "send", "8", offset_of_8},
                                        {1, "poll", "0", "[]"},
                                        {1, "poll", "0", batch, true},
                                        {1, "poll", end, "[]", true}}));
  };
  CHECK(with("5", "[[1 7] [5 8]]") == "ok");
  CHECK(with("?", "[[1 7] [5 8]]") == "ok");
  CHECK(with("?", "[[1 7]]") == "ok");
  CHECK(with("5", "?") == "inconclusive");
  CHECK(with("5", "[[1 7]]", "2") == "lost");
  CHECK(with("5", "[[1 7]]") == "inconclusive");
  CHECK(with("5", "[]") == "lost");
  CHECK(with("5", "[[5 8]]") == "skipped");
  CHECK(with("1", "[[1 8]]") == "two-messages");
  CHECK(with("5", "[[1 7] [5 8] [6 8]]") == "two-offsets");
  CHECK(with("5", "[[1 7] [5 8] [1 7]]") == "poll-went-back");
  CHECK(with("0", "[[0 8] [1 7]]") == "send-went-back");
  CHECK(with("!", "[[1 7] [5 8]]") == "polled-but-not-sent");
  CHECK(with("5", R"([[1 7] [5 "x"]])") == "malformed-record");
  CHECK(code_for("log",
                 in_sequence({{0, "send", "7", "?"}, {1, "poll", "0", "[[0 7]]"}, {1, "poll", "0", "[]", true}})) ==
        "lost");
}

TEST_CASE("the final balances of a bank follow from its transfers", "[history]") {
  const auto with = [](const std::string& result, const std::string& balances) {
    return code_for("bank-full", in_sequence({{0, "transfer", "[0 1 30]", result},
                                              {1, "read", "nil", "{}"},
                                              {1, "read", "nil", balances, true}}));
  };
  CHECK(with("true", "{0 70, 1 130, 2 100}") == "ok");
  CHECK(with("?", "{0 70, 1 130}") == "ok");
  CHECK(with("?", "{}") == "ok");
  CHECK(with("?", "{0 90, 1 110}") == "impossible-sum");
  CHECK(with("true", "?") == "inconclusive");
  CHECK(with("true", "{}") == "lost");
  CHECK(with("true", "{0 100, 1 100}") == "impossible-sum");
  CHECK(with("true", "{0 40, 1 160}") == "impossible-sum");
  CHECK(with("false", "{0 70, 1 130}") == "impossible-sum");
  CHECK(with("!", "{0 70, 1 130}") == "impossible-sum");
  CHECK(with("?", "{0 70}") == "wrong-total");

  std::vector<Call> outage(9, Call{0, "transfer", "[0 1 30]", "?"});
  outage.push_back({1, "read", "nil", "{0 100, 1 100}", true});
  CHECK(code_for("bank-full", in_sequence(outage)) == "inconclusive");
}

TEST_CASE("a lock that stays busy after a confirmed release proves nothing", "[history]") {
  const auto after_release = [](std::vector<Call> calls) {
    calls.insert(calls.begin(), {Call{0, "acquire", "nil", "5"}, Call{0, "release", "nil", "true"}});
    return code_for("fenced-lock", in_sequence(calls));
  };
  const Call busy{1, "acquire", "nil", "nil"}, again{0, "acquire", "nil", "6"};
  CHECK(after_release({busy, again}) == "inconclusive");
  CHECK(after_release({again, busy}) == "ok");
  CHECK(after_release({busy, {1, "acquire", "nil", "6"}}) == "ok");
  CHECK(after_release({{2, "acquire", "nil", "?"}, busy, again}) == "ok");
  std::vector starved(10, busy);
  starved.insert(starved.begin(), again);
  CHECK(after_release(starved) == "inconclusive");
}

TEST_CASE("a final read must not lack a transaction, even if the level allows stale reads", "[history]") {
  const auto [model, write] =
      GENERATE(std::pair("list-append", "[[:append 1 7]]"), std::pair("rw-register", "[[:w 1 7]]"));
  for (const bool is_final : {false, true}) {
    const History h = in_sequence({{0, "txn", write, write}, {1, "txn", "[[:r 1 nil]]", "[[:r 1 nil]]", is_final}});
    const Isolated result = isolated(h, file_model(model).value(), Isolation::Serializable);
    CHECK(result.verdict == (is_final ? Verdict::Violated : Verdict::Ok));
    if (is_final) CHECK(result.anomalies.at(0).name == "lost");
  }
}

TEST_CASE("fencing tokens grow, and a replaced holder cannot release the lock", "[history]") {
  const auto after_token_5 = [](std::vector<Call> calls) {
    calls.insert(calls.begin(), {Call{0, "acquire", "nil", "5"}, Call{2, "acquire", "nil", "nil"}});
    return code_for("fenced-lock", in_sequence(calls));
  };
  const Call release{0, "release", "nil", "true"}, takeover{1, "acquire", "nil", "6"};
  CHECK(after_token_5({}) == "inconclusive");
  CHECK(after_token_5({release, takeover, {0, "acquire", "nil", "nil", true}}) == "ok");
  CHECK(after_token_5({takeover, {0, "release", "nil", "false"}}) == "ok");
  CHECK(after_token_5({{0, "acquire", "nil", "5"}, release, takeover}) == "ok");
  CHECK(after_token_5({takeover, {0, "acquire", "nil", "?"}, release}) == "ok");
  CHECK(after_token_5({{0, "acquire", "nil", "5"}, release, {0, "acquire", "nil", "5"}}) == "ok");
  CHECK(after_token_5(
            {{1, "acquire", "nil", "?"}, takeover, {0, "acquire", "nil", "7"}, {1, "release", "nil", "true"}}) == "ok");
  CHECK(code_for("fenced-lock", in_sequence({{0, "acquire", "nil", "5"}, takeover})) == "inconclusive");
  CHECK(after_token_5({takeover, {0, "release", "nil", "false"}, release}) == "two-holders");
  CHECK(after_token_5({takeover, release}) == "two-holders");
  CHECK(after_token_5({{1, "acquire", "nil", "5"}}) == "token-reused");
  CHECK(after_token_5({release, {0, "acquire", "nil", "5"}}) == "token-reused");
  CHECK(after_token_5({release, {1, "acquire", "nil", "4"}}) == "token-went-back");
  CHECK(after_token_5({takeover, {1, "release", "nil", "true"}, {0, "acquire", "nil", "nil", true}}) == "inconclusive");

  History overlapping;
  const std::size_t slow = overlapping.invoke(0, "acquire");
  overlapping.returns(overlapping.invoke(1, "acquire"), 6);
  overlapping.returns(slow, 5);
  CHECK(code_for("fenced-lock", overlapping) == "ok");
}

}  // namespace faultline::history::system_workloads_test
