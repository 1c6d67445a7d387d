// Tests of reading and writing histories as text, and of the errors for invalid input.
#include "check/history/read/formats.hpp"

#include <catch2/catch.hpp>

#include "check/history/linearizability/linearizable.hpp"
#include "check/history/models.hpp"
#include "tests/check/history/random_history.hpp"

namespace faultline::history::testing {
using Catch::Matchers::Contains;

namespace {

History good(std::string_view text, Format format, const history::Model& model) {
  auto read = read_history(text, "h", format, model);
  if (auto* problems = std::get_if<1>(&read)) FAIL(to_string(problems->front()));
  return std::get<History>(std::move(read));
}
std::string refusal(std::string_view text, Format format, const history::Model& model = model_of<CasRegister>()) {
  auto read = read_history(text, "h", format, model);
  if (read.index() == 0) FAIL("it was taken: " << text);
  return to_string(std::get<1>(read).front());
}
/// Without the lines, which a history that was not read has not.
History unplaced(History h) {
  for (Operation& o : h.operations) o.invoked.line = o.returned.line = 0;
  return h;
}
template <class M> void round_trips(std::uint64_t histories) {
  for (std::uint64_t seed = 0; seed < histories; ++seed) {
    History h = random_history<M>(seed, {.clients = 4, .operations = 12, .wrong = 10});
    if (seed % 2)
      for (Operation& o : h.operations) {
        o.invoked.at = Time(Duration(1000 * o.invoked.order));
        if (o.returned.order != Moment::never) o.returned.at = Time(Duration(1000 * o.returned.order));
      }
    for (Format format : {Format::Edn, Format::Jsonl, Format::EtcdLog}) {
      const bool etcd = format == Format::EtcdLog;
      if (etcd &&
          (seed % 2 || std::any_of(h.operations.begin(), h.operations.end(), [](auto& o) { return !o.key.nil(); })))
        continue;
      const std::string text = write_history(h, format);
      INFO(text);
      CHECK(guess_format(text, "unknown") == format);
      CHECK(unplaced(good(text, format, model_of<M>())) == h);
    }
  }
}

}  // namespace

TEST_CASE("what is written is read again, in every format and of every model") {
  round_trips<Register>(200);
  round_trips<CasRegister>(200);
  round_trips<MultiRegister>(200);
  round_trips<KeyValue>(200);
  round_trips<Counter>(100);
  round_trips<Set>(100);
  round_trips<Queue>(100);
  round_trips<Mutex>(100);
}

TEST_CASE("a log of etcd: reads of nil, refused compare-and-set, unknown outcomes") {
  const History h = good(
      "INFO  jepsen.util - 0\t:invoke\t:read\tnil\nsomething else\n"
      "INFO  jepsen.util - 0\t:ok\t:read\tnil\n"
      "INFO  jepsen.util - 1\t:invoke\t:cas\t[1 2]\n"
      "INFO  jepsen.util - :nemesis\t:info\t:start\tnil\n"
      "INFO  jepsen.util - 1\t:fail\t:cas\t[1 2]\n"
      "INFO  jepsen.util - 2\t:invoke\t:write\t3\n"
      "INFO  jepsen.util - 3\t:invoke\t:read\tnil\n"
      "INFO  jepsen.util - 3\t:fail\t:read\t:timed-out\n"
      "INFO  jepsen.util - 2\t:info\t:write\t:timed-out\n",
      Format::EtcdLog, model_of<CasRegister>());
  REQUIRE(h.operations.size() == 4);
  CHECK(to_text(h.operations[0]) == "read() -> nil");
  CHECK(to_text(h.operations[1]) == "cas(1, 2) -> false");
  CHECK(to_text(h.operations[2]) == "write(3) -> ?");
  CHECK(h.operations[3].outcome == Outcome::Unknown);
  CHECK(to_text(h.operations[1].returned) == "line 6");
}

TEST_CASE("EDN as Jepsen writes it") {
  const History h = good(
      "[; a comment\n{:index 0, :type :invoke, :process 0, :f :add, :value 5, :time 1500000}\n"
      "#jepsen.history.Op{:type :ok, :process 0, :f :add, :value 5 :time 2500000 :x 1.5}\n"
      "{:process :nemesis, :type :info, :f :kill, :value {:n1 :killed}}\n"
      "{:process 1 :type :invoke :f :read :value nil} #_{:no 1}\n"
      "{:process 1 :type :ok :f :read :value #{3 \"\\u00e9\" 5}}]",
      Format::Edn, model_of<Set>());
  REQUIRE(h.operations.size() == 2);
  CHECK(to_text(h.operations[0].returned) == "line 3");
  CHECK(h.operations[0].returned.at == Time(Duration(2'500'000)));
  CHECK(h.operations[1].result == Value(Value::List{3, 5, "\u00e9"}));
  CHECK(described(h.operations[1]) == "client 1's read() -> [3 5 \"\u00e9\"] (line 5 to line 6)");
}

TEST_CASE("JSON lines with keys") {
  const auto text = R"({"process": 0, "type": "invoke", "f": "put", "key": "k", "value": [1, true, null]})"
                    "\n\n"
                    R"({"process": 0, "type": "ok", "f": "put", "key": "k"})";
  const History h = good(text, Format::Jsonl, model_of<KeyValue>());
  CHECK(to_text(h.operations[0]) == "put(\"k\", 1, true, nil)");
  CHECK(h.operations[0].returned.line == 3);
}

namespace {

/// The operations as text, each followed by a blank.
std::string told(std::string_view text, Format format, const history::Model& model, std::optional<Fail> fail = {}) {
  auto read = read_history(text, "h", format, model, fail);
  if (auto* problems = std::get_if<1>(&read)) FAIL(to_string(problems->front()));
  std::string all;
  for (const Operation& o : std::get<History>(read).operations)
    all += (o.key.nil() ? "" : to_text(o.key) + ":") + o.function + to_text(o.argument) +
           (o.outcome == Outcome::Unknown  ? "?"
            : o.outcome == Outcome::Failed ? "!"
                                           : "=" + to_text(o.result)) +
           " ";
  return all;
}

}  // namespace

TEST_CASE("a failed cas did not take place, but in a log of etcd it was refused, and an option says otherwise") {
  const std::string edn =
      "{:process 0 :type :invoke :f :cas :value [1 2]}"
      "{:process 0 :type :fail :f :cas :value [1 2]}";
  const std::string log = "INFO jepsen.util - 0 :invoke :cas [1 2]\nINFO jepsen.util - 0 :fail :cas [1 2]\n";
  const auto& cas = model_of<CasRegister>();
  CHECK(told(edn, Format::Edn, cas) == "cas[1 2]! ");
  CHECK(told(edn, Format::Edn, cas, Fail::Refused) == "cas[1 2]=false ");
  CHECK(told(log, Format::EtcdLog, cas) == "cas[1 2]=false ");
  CHECK(told(log, Format::EtcdLog, cas, Fail::Absent) == "cas[1 2]! ");
}

TEST_CASE("the value of a read may stand in its invocation already") {
  CHECK(told("{:process 0 :type :invoke :f :read :value 4}{:process 0 :type :ok :f :read :value 4}", Format::Edn,
             model_of<Register>()) == "readnil=4 ");
}

TEST_CASE("values of independent keys are taken apart, and lists of two that are values are not") {
  const std::string keyed = R"([{:process 0 :type :invoke :f :write :value [7 "a"]}
                                {:process 0 :type :ok :f :write :value [7 "a"]}
                                {:process 0 :type :invoke :f :read :value [7 nil]}
                                {:process 0 :type :ok :f :read :value [7 "a"]}])";
  CHECK(told(keyed, Format::Edn, model_of<Register>()) == "7:write\"a\"=nil 7:readnil=\"a\" ");
  const std::string plain = R"([{:process 0 :type :invoke :f :write :value [7 "a"]}
                                {:process 0 :type :ok :f :write :value [7 "a"]}
                                {:process 0 :type :invoke :f :read :value nil}
                                {:process 0 :type :ok :f :read :value [7 "a"]}])";
  CHECK(told(plain, Format::Edn, model_of<Register>()) == "write[7 \"a\"]=nil readnil=[7 \"a\"] ");
  CHECK(told("{:process 0 :type :invoke :f :cas :value [7 [1 2]]}{:process 0 :type :info :f :cas :value [7 [1 2]]}",
             Format::Edn, model_of<CasRegister>()) == "7:cas[1 2]? ");
}

TEST_CASE("values of independent keys are taken apart if invocations tell already what will be read") {
  const std::string write = R"({:process 0 :type :invoke :f :write :value ["x" 5]}
                               {:process 0 :type :ok :f :write :value ["x" 5]}
                               {:process 1 :type :invoke :f :read :value ["x" 5]}
                               {:process 1 :type :ok :f :read :value ["x" 5]})";
  const std::string other = R"({:process 1 :type :invoke :f :read :value ["y" nil]}
                               {:process 1 :type :ok :f :read :value ["y" nil]})";
  CHECK(told(write, Format::Edn, model_of<Register>()) == R"("x":write5=nil "x":readnil=5 )");
  CHECK(told(write + other, Format::Edn, model_of<Register>()) == R"("x":write5=nil "x":readnil=5 "y":readnil=nil )");
}

TEST_CASE("an event that was refused is not the reason for a second error") {
  const auto problems = [](const std::string& text) {
    return std::get<1>(read_history(text, "h", Format::Edn, model_of<Register>()));
  };
  const std::string good = "{:process 1 :type :invoke :f :read}{:process 1 :type :ok :f :read}";
  for (const std::string bad : {"{:process 0 :type :invoke :f :raed}{:process 0 :type :ok :f :raed}",
                                "{:process 0 :type :invok :f :read}{:process 0 :type :ok :f :read}",
                                "{:process 0 :type :invoke :f :write :value 1x}{:process 0 :type :ok :f :write}",
                                "{:process 0 :time :x :type :invoke :f :read}{:process 0 :type :ok :f :read}"}) {
    INFO(bad);
    CHECK(problems(bad + good).size() == 1);
  }
  CHECK(problems("{:process 0 :type :ok :f :read}{:process 1 :type :ok :f :read}").size() == 2);
}

TEST_CASE("a bracket that is not closed is told where it opens") {
  const std::string line = "{:process 0 :type :invoke :f :read}\n", open = "{:process 0 :type :ok :f :read\n";
  CHECK_THAT(refusal(line + open + line + line, Format::Edn), Contains("h:2:1: found { without its }"));
  CHECK_THAT(refusal("[" + line + open + line + "]", Format::Edn), Contains("h:2:1: found { without its }"));
  std::string many = line + open;
  for (int i = 0; i < 160'000; ++i) many += line;
  CHECK_THAT(refusal(many, Format::Edn), Contains("h:2:1: found a form of more than 1,100,000 parts"));
}

TEST_CASE("steps of transactions have long and short names, and transactions need no function") {
  const std::string text = R"({:process 0 :type :invoke :value [[:write :x 1] [:read :y nil]]}
                              {:process 0 :type :ok :value [[:write :x 1] [:read :y 2]]}
                              {:process 0 :type :invoke :f :read :value [[:r :x 1]]}
                              {:process 0 :type :ok :f :read :value [[:r :x 1]]})";
  CHECK(told(text, Format::Edn, model_of<MultiRegister>()) ==
        R"(txn[["w" "x" 1] ["r" "y" nil]]=[["w" "x" 1] ["r" "y" 2]] txn[["r" "x" nil]]=[["r" "x" 1]] )");
  CHECK_THAT(refusal("{:process 0 :type :invoke :value 1}", Format::Edn), Contains("without f"));
  CHECK_THAT(refusal("{:process 0 :type :invoke :value [[:r :x nil]]}\n{:process 0 :type :ok :value [[:r :y 1]]}",
                     Format::Edn, model_of<MultiRegister>()),
             Contains("h:2:1: found a response with the value") && Contains("it must repeat the steps of line 1"));
}

TEST_CASE("events without process belong to the operation that they can answer") {
  const std::string two =
      "{:type :invoke :f :read}{:type :invoke :f :write :value 1}{:type :ok :f :write :value 1}"
      "{:type :invoke :f :write :value 2}{:type :ok :f :read :value 1}{:type :info :f :kill}";
  CHECK(told(two, Format::Edn, model_of<Register>()) == "readnil=1 write1=nil write2? ");
  CHECK_THAT(refusal("{:type :invoke :f :read}{:type :invoke :f :read}{:type :ok :f :read :value 1}", Format::Edn),
             Contains("may match several operations; add the process to all events"));
  CHECK_THAT(refusal("{:type :ok :f :read :value 1}", Format::Edn), Contains("matches no pending operation"));
}

TEST_CASE("what was done to the system is no operation, but a process with another name is a client") {
  const std::string nemesis = "{:process :nemesis :type :info :f :kill :value {:n1 :killed}}";
  CHECK(told(nemesis + "{:type :info :f :start :value {:a 1}}{:process 1 :type :invoke :f :read}", Format::Edn,
             model_of<Register>()) == "readnil? ");
  CHECK(told(nemesis, Format::Edn, model_of<Register>()).empty());
  CHECK(told("{:process :first :type :invoke :f :read}", Format::Edn, model_of<Register>()) == "readnil? ");
}

TEST_CASE("events may be lists, and JSON may stand in one array") {
  CHECK(told("[0 :invoke :write 1]\n[0 :ok :write 1]", Format::Edn, model_of<Register>()) == "write1=nil ");
  CHECK(told("[[0 :invoke :write 1] [0 :ok :write 1]]", Format::Edn, model_of<Register>()) == "write1=nil ");
  const std::string array = R"([{"process": 0, "type": "invoke", "f": "write",
                                 "value": 1}, {"process": 0, "type": "ok", "f": "write", "value": 1}
                               ])";
  CHECK(guess_format(array, "x") == Format::Jsonl);
  CHECK(told(array, Format::Jsonl, model_of<Register>()) == "write1=nil ");
  CHECK_THAT(refusal(array.substr(0, array.size() - 1), Format::Jsonl), Contains("expected the ] of the array"));
  CHECK(told("2020-05-05 19:58:21 INFO [worker 2] jepsen.util: 2\t:invoke\t:read\tnil\n", Format::EtcdLog,
             model_of<Register>()) == "readnil? ");
}

TEST_CASE("what is wrong is told with its line, what was found and what is allowed") {
  const std::string i = R"({"process": 0, "type": "invoke", "f": "write", "value": 1})"
                        "\n";
  CHECK(refusal("{\n", Format::Jsonl).starts_with("h:1:"));
  CHECK_THAT(refusal(i + "[]", Format::Jsonl), Contains("h:2:1: found no object"));
  CHECK_THAT(refusal(i + i, Format::Jsonl), Contains("h:2:1: found invoke of process 0, whose operation of line 1"));
  CHECK_THAT(refusal(i + R"({"process": 0, "type": "ok", "f": "read"})", Format::Jsonl),
             Contains("found ok of read; process 0 had invoked write in line 1"));
  CHECK_THAT(refusal(R"({"process": 0, "type": "ok", "f": "read"})", Format::Jsonl),
             Contains("has no pending operation"));
  CHECK_THAT(refusal(i + R"({"process": 0, "type": "oky", "f": "write"})", Format::Jsonl),
             Contains("found the type \"oky\", expected invoke, ok, fail or info"));
  CHECK_THAT(refusal(R"({"process": 0, "type": "invoke", "f": "wriet", "value": 1})", Format::Jsonl),
             Contains("did you mean \"write\"? A cas-register supports read, write and cas"));
  CHECK_THAT(refusal(R"({"process": 0, "type": "invoke", "f": "cas", "value": 1})", Format::Jsonl),
             Contains("cas takes a pair [old new], found 1"));
  CHECK_THAT(refusal(R"({"process": -1, "type": "invoke", "f": "read"})", Format::Jsonl),
             Contains("h:1:13: process must be a non-negative integer, found -1"));
  CHECK_THAT(refusal(R"({"process": 1.5, "type": "invoke", "f": "write", "value": 1})", Format::Jsonl),
             Contains("process must be a non-negative integer, found 1.5"));
  CHECK_THAT(refusal(i + R"({"type": "invoke", "f": "read"})", Format::Jsonl),
             Contains("h:2:1: found an event without "
                      "process; others in this file"));
  CHECK_THAT(refusal("{:process 0 :type :invoke\n :f :write :value ##Nan}", Format::Edn),
             Contains("h:2:19: found ##Nan"));
  CHECK_THAT(refusal("{:process 0 :type}", Format::Edn), Contains("a key that has no value"));
  CHECK_THAT(refusal("[{:process 0 :type :invoke :f :read}", Format::Edn), Contains("expected ]"));
  CHECK_THAT(refusal("{:process 0 :type :invoke :f \"rea", Format::Edn), Contains("an unterminated string"));
  CHECK_THAT(refusal("x jepsen.util - 3\t:ok", Format::EtcdLog), Contains("without f"));
  CHECK_THAT(refusal("a\nx jepsen.util - 3\t:ok\t:re\xff", Format::EtcdLog), Contains("h:2:") && Contains("UTF-8"));
  CHECK_THAT(refusal(std::string("{:process 0\0}", 13), Format::Edn), Contains("h:1:12: found a NUL byte"));
  CHECK_THAT(refusal(std::string(100'000, '['), Format::Edn), Contains("64"));
  CHECK_THAT(refusal("{:a #" + std::string(100'000, '#') + "}", Format::Edn), Contains("h:1:"));
  std::string long_list = "{:process 0 :value [";
  for (int n = 0; n < 1'100'000; ++n) long_list += "1 ";
  CHECK_THAT(refusal(long_list + "]}", Format::Edn), Contains("1,100,000 parts"));
  CHECK(std::get<1>(read_history(std::string(100, '\n') + std::string(2000, '}'), "h", Format::Edn, model_of<Set>()))
            .size() == 1);
  CHECK_FALSE(guess_format("", "x"));
  CHECK(guess_format("", "x.edn") == Format::Edn);
}

TEST_CASE("damaged histories are refused or judged, never more") {
  std::uint64_t taken = 0, refused = 0;
  for (std::uint64_t seed = 0; seed < 6000; ++seed) {
    Draws draws(Key(seed, stream("damage")));
    const auto format = static_cast<Format>(draws.below(3));
    const History h = random_history<CasRegister>(seed, {.operations = 5, .lost = 0});
    std::string text = write_history(h, format);
    const std::string_view pieces[] = {"{",     "}",
                                       "[",     "\"",
                                       ":",     "#",
                                       "\\",    "\n",
                                       "nil",   "99999999999999999999",
                                       "\xff",  std::string_view("\0", 1),
                                       "-1",    " ",
                                       "#_",    ";",
                                       "\\u12", ":ok",
                                       "[[[[",  ","};
    for (auto n = 1 + draws.below(3); n > 0 && !text.empty(); --n) {
      const auto at = draws.below(text.size());
      switch (draws.below(4)) {
        case 0:
          text.resize(at);
          break;
        case 1:
          text.erase(at, 1 + draws.below(9));
          break;
        case 2:
          text[at] = static_cast<char>(draws.below(256));
          break;
        default:
          text.insert(at, pieces[draws.below(std::size(pieces))]);
      }
    }
    const auto read = read_history(text, "h", format, model_of<CasRegister>());
    if (const auto* problems = std::get_if<1>(&read)) {
      ++refused;
      CHECK_FALSE(problems->empty());
      CHECK(problems->size() <= 20);
      for (const Problem& p : *problems) CHECK((p.line >= 1 && p.column >= 1 && !p.message.empty()));
    } else {
      ++taken;
      linearizable(std::get<0>(read), model_of<CasRegister>());
    }
  }
  CHECK(taken > 500);
  CHECK(refused > 2000);
}

}  // namespace faultline::history::testing
