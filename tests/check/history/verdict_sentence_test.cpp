// The one line in which a violation of a history is told by its values.
#include <catch2/catch.hpp>

#include "check/history/models.hpp"
#include "check/history/verdict/history_verdict.hpp"

namespace faultline::history::testing {
namespace {

Moment after_milliseconds(int n) { return at(Time(std::chrono::milliseconds(n))); }

/// Client 0 has written 1.
History with_first_write() {
  History h;
  h.returns(h.invoke(0, "write", 1, {}, after_milliseconds(1)), {}, after_milliseconds(2));
  return h;
}

std::string sentence_after_read(History h, const Value& result) {
  h.returns(h.invoke(2, "read", {}, {}, after_milliseconds(6)), result, after_milliseconds(7));
  return judge_history(h, model_of<Register>(), {}, {}).sentence;
}

}  // namespace

TEST_CASE("an operation's interval is worded with times, lines or event numbers", "[verdict_sentence]") {
  History h = with_first_write();
  h.invoke(1, "read", {}, {}, after_milliseconds(3));
  h.returns(h.invoke(2, "read", {}, {}, {.at = Time{}, .line = 5}), 1, {.at = Time{}, .line = 6});
  h.returns(h.invoke(3, "read"), 1);
  CHECK(interval_text(h.operations[0]) == "from 1ms to 2ms");
  CHECK(interval_text(h.operations[1]) == "at 3ms, no response");
  CHECK(interval_text(h.operations[2]) == "line 5 to line 6");
  CHECK(interval_text(h.operations[3]) == "event 6 to event 7");
}

TEST_CASE("a wrong read is told with the operation that speaks against it", "[verdict_sentence]") {
  CHECK(sentence_after_read(with_first_write(), {}) ==
        "client 2's read() returned nil (at 7ms), although client 0's write(1) was acknowledged before (at 2ms)");
  CHECK(sentence_after_read(with_first_write(), 9) ==
        "client 2's read() returned 9 (at 7ms), although nobody had written that value");

  History h = with_first_write();
  h.invoke(0, "write", 2, {}, after_milliseconds(3));
  h.returns(h.invoke(1, "read", {}, {}, after_milliseconds(4)), 2, after_milliseconds(5));
  CHECK(sentence_after_read(h, 1) ==
        "client 2's read() returned 1 (at 7ms), although client 1's read() returned 2 before (at 5ms)");
}

TEST_CASE("the kind of a violation does not depend on the words in a value", "[verdict_sentence]") {
  const Value element = "all is lost: really";
  History invented, lost;
  invented.returns(invented.invoke(0, "read"), Value::List{element});
  CHECK(judge_history(invented, model_of<Set>(), {}, {}).kind == "invented");

  lost.returns(lost.invoke(0, "add", element), {});
  lost.returns(lost.invoke(0, "read"), Value::List{});
  const HistoryVerdict verdict = judge_history(lost, model_of<Set>(), {}, {});
  CHECK(verdict.kind == "lost");
  CHECK(verdict.contradicted == std::vector<std::size_t>{0});
}

}  // namespace faultline::history::testing
