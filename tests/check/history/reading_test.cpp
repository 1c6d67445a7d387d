// Histories as tools write them: EDN, JSON and logs, the names of processes, and the order of times.
#include "tests/check/history/reading.hpp"

#include "check/history/read/events.hpp"

namespace faultline::history::testing {
using Catch::Matchers::Contains;

namespace {

std::string edn_event(const std::string& process, const std::string& type, const std::string& f,
                      const std::string& value, const std::string& more = "") {
  return "{:process " + process + ", :type :" + type + ", :f :" + f + ", " + more + " :value " + value + "}\n";
}
std::string edn_write_then_read(const std::string& written, const std::string& read, const std::string& more = "") {
  return edn_event("0", "invoke", "write", written) + edn_event("0", "ok", "write", written) +
         edn_event("1", "invoke", "read", "nil") + edn_event("1", "ok", "read", read, more);
}
std::string edn_between(const std::string& process, const std::string& f, const std::string& value, int from, int to) {
  return edn_event(process, "invoke", f, value, ":time " + std::to_string(from)) +
         edn_event(process, "ok", f, value, ":time " + std::to_string(to));
}
const char* const write_and_read_of_one = "0 write(1); 1 read() -> 1; ";

}  // namespace

TEST_CASE("nothing that Clojure prints in another member changes an event") {
  for (const std::string form : {"##NaN",
                                 "##Inf",
                                 "##-Inf",
                                 "1N",
                                 "99999999999999999999N",
                                 "1.5M",
                                 "-1/3",
                                 "1.0E-5",
                                 "0x1f",
                                 "\\a",
                                 "\\}",
                                 "\\\"",
                                 "\\newline",
                                 "\\u00e9",
                                 R"("\ud83d\ude00")",
                                 R"("\ud83d")",
                                 R"(#"\d+\"}")",
                                 "#inst \"2020\"",
                                 "#'clojure.core/x",
                                 "#object[java.net.Socket 0x1b \"s\"]",
                                 "#error {:via [{:type java.io.IOException}]}",
                                 "#:a{:b 1}",
                                 "^{:a 1} [1]",
                                 "#<Atom@1f: #<Socket {>>",
                                 "#_ #_ 1 2 3",
                                 "\"see jepsen.util - 3 :ok :read 2\"",
                                 "\"\nINFO jepsen.util - 3\t:ok\t:read\t2\n\""}) {
    INFO(form);
    CHECK(operations_in(edn_write_then_read("1", "1", ":lag " + form)) == write_and_read_of_one);
  }
}

TEST_CASE("two spellings of one value are equal, and different values are not") {
  using Pair = std::pair<const char*, const char*>;
  for (const auto& [a, b] : {Pair{"1N", "1"},
                             {"+1", "1"},
                             {"1.5M", "1.5"},
                             {"##NaN", "##NaN"},
                             {"\\a", "\\u0061"},
                             {"\\space", "\\u0020"},
                             {R"("\ud83d\ude00")", "\"\U0001f600\""},
                             {"{:a 1 :b 2}", "{:b 2 :a 1}"},
                             {"#:a{:b 1}", "{:a/b 1}"},
                             {"#{1 2}", "#{2 1}"},
                             {"(1 2)", "[1 2]"},
                             {"x", "x"}}) {
    INFO(a << " and " << b);
    CHECK(verdict_on(edn_write_then_read(a, b)) == Verdict::Ok);
  }
  for (const auto& [a, b] : {Pair{":a", "\"a\""},
                             {"[\"r\"]", "[:r]"},
                             {"{:a 1}", "{\"a\" 1}"},
                             {"#{1 2}", "[1 2]"},
                             {"\\a", "\"a\""},
                             {"a", ":a"},
                             {"#\"a\"", "\"a\""},
                             {"1", "\"1\""},
                             {"1/3", "0.333"},
                             {"#:a{:b 1}", "{:b 1}"},
                             {R"("\ud83d")", R"("\ud83e")"}}) {
    INFO(a << " and " << b);
    CHECK(verdict_on(edn_write_then_read(a, b)) == Verdict::Violated);
  }
  CHECK(operations_in(edn_write_then_read(":a", ":a")) == R"(0 write("a"); 1 read() -> "a"; )");
  CHECK_THAT(reading_of(edn_write_then_read(":a", "\"a\"")).remarks.notes.at(0),
             Contains("the keyword :a and the string"));
}

TEST_CASE("what is ambiguous in EDN is refused with its place and cause") {
  CHECK(problem_of(edn_write_then_read("1", "1", ":value 2")) == "h:4:44: found value twice in one event");
  CHECK_THAT(problem_of(edn_write_then_read("1", "{:a 1 :a 2}")),
             Contains("h:4:1: found a map that has the key \"a\" twice"));
  CHECK_THAT(problem_of(edn_write_then_read("1", "null")), Contains("found null; EDN has nil"));
  CHECK_THAT(problem_of(edn_write_then_read("1", "1.2.3")), Contains("found 1.2.3, which is not a number"));
  CHECK_THAT(problem_of(edn_write_then_read("1", "\u201ca\u201d")), Contains("h:4:") && Contains("U+201C"));
  CHECK_THAT(problem_of(edn_write_then_read("1", "1", ":a\u00a01")), Contains("U+00A0"));
  CHECK_THAT(problem_of(edn_write_then_read("1", "#1 2")), Contains("found #1, expected"));
}

TEST_CASE("JSON may have comments, last commas and the NaN of Python, and arrays may be joined") {
  const std::string text = R"(// {:process 0}
    [ /* ] */ {"process": 0, "type": "invoke", "f": "write", "value": 1, // } "
      }, {"process": 0, "type": "ok", "f": "write", "lag": [NaN, -Infinity,], /* { */ "value": 1,},]
    [{"process": 1, "type": "invoke", "f": "read", "error": "jepsen.util - 1 :ok :read 2 // NaN"}]
    {"process": 1, "type": "ok", "f": "read", "value": 1.0} // the end)";
  CHECK(operations_in(text) == write_and_read_of_one);
  CHECK(operations_in(R"({"type": "invoke", "f": "write", "value": {"b": -Infinity, "a": 1.50}})") ==
        R"(0 write({"a" 1.5, "b" ##-Inf}) -> ?; )");
}

TEST_CASE("a process in quotes or with a name is a client, and only the nemesis is skipped") {
  for (const std::string process : {"\"2\"", "\"n1\"", ":reader", "c2", "2N"}) {
    INFO(process);
    CHECK(verdict_on(edn_between("0", "write", "1", 1, 2) + edn_between(process, "read", "2", 3, 4) +
                     edn_between("1", "read", "1", 5, 6)) == Verdict::Violated);
  }
  const std::string text = edn_event(":a", "invoke", "write", "1") + edn_event(":nemesis", "info", "kill", "1x") +
                           edn_event("\"nemesis\"", "invoke", "kill", "nil") +
                           edn_event(":log", "info", "mark", "nil") + edn_event(":a", "info", "write", "1") +
                           edn_event("\"4\"", "invoke", "read", "nil") + "{:type :info :f :start}" +
                           edn_event("4", "ok", "read", "1");
  CHECK(operations_in(text) == "5 write(1) -> ?; 4 read() -> 1; ");
  const Remarks remarks = reading_of(text).remarks;
  CHECK(remarks.skipped == decltype(remarks.skipped){{"the nemesis is not a client", 2},
                                                     {"its process has a name and has invoked nothing", 1},
                                                     {"an info without process completes no operation", 1}});
  CHECK(remarks.notes == std::vector<std::string>{"processes with names are clients: 5 is \"a\""});
  CHECK_THAT(problem_of(edn_event(":a", "ok", "read", "1")),
             Contains("found ok of process \"a\", which has no pending"));
}

TEST_CASE("lines that are not in the order of their times are sorted, or refused if the times are doubtful") {
  const std::string first = edn_between("0", "write", "1", 1, 2), second = edn_between("1", "write", "2", 3, 4);
  const std::string joined = first + edn_between("2", "read", "1", 5, 6) + second;
  CHECK(verdict_on(joined) == Verdict::Violated);
  CHECK_THAT(reading_of(joined).remarks.notes.at(0), Contains("sorted by time, because it goes back in line 5"));
  CHECK(verdict_on(joined, "register", {.order = EventOrder::Lines}) == Verdict::Ok);
  CHECK(verdict_on(edn_between("2", "read", "2", 5, 6) + second + first) == Verdict::Ok);
  CHECK(reading_of(first + second).remarks.notes.empty());

  const std::string reversed =
      edn_event("0", "ok", "read", "1", ":time 9") + edn_event("0", "invoke", "read", "nil", ":time 8");
  CHECK(operations_in(reversed + first) == "0 write(1); 0 read() -> 1; ");
  const std::string own_clock = edn_between("0", "read", "1", 5, 6) + first;
  CHECK_THAT(problem_of(own_clock), Contains("h:3:1: found a time before that of the last event of the same process"));
  CHECK(verdict_on(own_clock, "register", {.order = EventOrder::Times}) == Verdict::Ok);
  CHECK_THAT(problem_of(joined + edn_event("3", "invoke", "read", "nil")),
             Contains("h:7:1: found an event without time, but the time goes back in line 5"));
  CHECK_THAT(problem_of(edn_event("0", "invoke", "read", "nil", ":index 2") +
                        edn_event("1", "invoke", "read", "nil", ":index 1")),
             Contains("h:2:1: found an index below"));
}

TEST_CASE("sorted events of one time overlap, but each client keeps its order") {
  const std::string early = edn_between("0", "write", "1", 0, 1), late = edn_between("3", "read", "2", 20, 21);
  const std::string write = edn_between("1", "write", "2", 2, 5);
  CHECK(verdict_on(late + early + write + edn_between("2", "read", "1", 5, 6)) == Verdict::Ok);
  const std::string own = late + early + write + edn_between("1", "read", "1", 5, 6);
  CHECK(verdict_on(own) == Verdict::Violated);
  CHECK_FALSE(reading_of(own).has_guessed_ties);

  const Reading both = reading_of(late + early + write + edn_between("1", "read", "2", 5, 6) +
                                  edn_between("2", "read", "1", 2, 5) + edn_between("2", "read", "1", 5, 6));
  CHECK(both.has_guessed_ties);
  CHECK(linearizable(both.history, model_of<Register>()).verdict == Verdict::Violated);
  CHECK(linearizable(with_open_ties(both.history), model_of<Register>()).verdict == Verdict::Ok);
}

TEST_CASE("jepsen.log, the console and history.txt have the same events") {
  for (const std::string prefix :
       {"", "INFO  jepsen.util - ", "2020-05-05 19:58:21,1{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ",
        "INFO [2024-01-06 15:07:52,664] jepsen worker 0 - jepsen.util ", "[main] INFO jepsen.print - ",
        "12:00:01 another.logger "}) {
    INFO(prefix);
    std::string text = "{:name \"test\"}\n";
    for (const char* line : {"0\t:invoke\t:write\t1", "0\t:ok\t:write\t1", ":nemesis\t:info\t:start\t#<a {",
                             "1\t:invoke\t:read\tnil", "1\t:ok\t:read\t1\tcaf\xe9 {"})
      text += prefix + line + "\n";
    text += "WARN jepsen.core - it said \"jepsen.util - 1 :ok :read 2\"\n\n :type :ok,\n";
    CHECK(operations_in(text) == write_and_read_of_one);
    CHECK(reading_of(text).remarks.skipped_lines == 3);
    CHECK(reading_of(text).remarks.skipped.at("the nemesis is not a client") == 1);
  }
  const std::string cas = "jepsen.util 0 :invoke :cas [1 2]\njepsen.util 0 :fail :cas [1 2]";
  CHECK(operations_in(cas) == "0 cas(1, 2) -> false; ");
  CHECK(operations_in(cas + "\t:no-leader") == "0 cas(1, 2) failed; ");
  CHECK(operations_in(cas + "\t:no-leader", "cas-register", {.fail = Fail::Refused}) == "0 cas(1, 2) -> false; ");
  CHECK(operations_in("0 :invoke :cas [1 2]\n0 :fail :cas [1 2]") == "0 cas(1, 2) failed; ");
  CHECK(operations_in(cas + "\nLinearizable prefix was:\n0\t:invoke\t:cas\t[1 2]\n") == "0 cas(1, 2) -> false; ");
  CHECK_THAT(problem_of("0 :invoke :read nil\n0 :okk :read 1"), Contains("h:2:1: found the type \"okk\""));
}

TEST_CASE("the encoding and the ends of lines do not change a history") {
  const std::string texts[] = {
      edn_write_then_read("1", "1"), "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 1\n",
      "[\n" + write_history(reading_of(edn_write_then_read("1", "1")).history, Format::Jsonl) + "]"};
  for (const std::string& text : texts) {
    std::string cr, crlf, utf16 = "\xff\xfe";
    for (const char c : text) {
      cr += c == '\n' ? '\r' : c;
      crlf += c == '\n' ? std::string("\r\n") : std::string(1, c);
    }
    for (const char c : crlf) utf16 += {c, '\0'};
    for (const std::string& variant : {"\xef\xbb\xbf" + text, cr, crlf, utf16})
      CHECK(reading_of(variant).history == reading_of(text).history);
  }
  CHECK_THAT(problem_of("\x1f\x8b\x08"), Contains("gzip"));
  CHECK_THAT(problem_of("(\xb5/\xfd"), Contains("h:1:2: found the byte 0xB5, which is not UTF-8"));  // zstd
}

TEST_CASE("an event means the same wherever a piece of the stream ends in it") {
  const std::pair<Format, std::string> texts[] = {
      {Format::Edn,
       "[#_x {:type :invoke :f :write :value [\"\\ud83d\\ude00\u00e9\" ##Inf 123]} ;c\n] ([0 :info :write])"},
      {Format::Jsonl, R"([/*c*/{"type": "invoke", "f": "write", /*}*/ "value": ["\"", NaN, 123]}] // c)"},
      {Format::EtcdLog, "jepsen.util - 0 :invoke :write 123\nother\n0 :ok :write 123"}};
  for (const auto& [format, text] : texts) {
    const Events whole = read_events(text, format);
    REQUIRE(whole.complaints.empty());
    for (std::size_t cut = 1; cut <= text.size(); ++cut) {
      const std::size_t blanks = (std::size_t{1} << 16) - cut;
      const Events events = read_events(std::string(blanks - 1, ' ') + "\n" + text, format);
      INFO(text << " cut at " << cut);
      REQUIRE(events.complaints.empty());
      REQUIRE(events.clients.size() == whole.clients.size());
      CHECK(events.clients[0].value == whole.clients[0].value);
      CHECK(events.clients[0].offset == whole.clients[0].offset + blanks);
      CHECK(events.clients[0].line == 2);
      CHECK(events.clients[0].column == whole.clients[0].column);
    }
  }
}

TEST_CASE("a history may be longer than the limit of one event, and an endless event is refused") {
  /// Gives `first`, and then `line` so many times.
  struct Repeating : std::streambuf {
    std::string first, line;
    std::size_t left;
    Repeating(std::string head, std::string body, std::size_t count)
        : first(std::move(head)),
          line(std::move(body)),
          left(count) {
      setg(first.data(), first.data(), first.data() + first.size());
    }
    int_type underflow() override {
      if (left == 0) return traits_type::eof();
      --left;
      setg(line.data(), line.data(), line.data() + line.size());
      return traits_type::to_int_type(line[0]);
    }
  };
  Repeating long_history("", edn_write_then_read("1", "1", ":error \"" + std::string(10'000, 'e') + "\""), 7000);
  std::istream whole(&long_history);
  const auto read = read_history(whole, "h", model_of<Register>());
  REQUIRE(read.index() == 0);
  CHECK(std::get<0>(read).history.operations.size() == 14'000);
  CHECK(std::get<0>(read).history.operations.back().returned.line == 28'000);

  Repeating endless("{:a \"", std::string(10'000, 'e'), ~std::size_t{0});
  std::istream unclosed(&endless);
  CHECK_THAT(to_string(std::get<1>(read_history(unclosed, "h", model_of<Register>())).at(0)),
             Contains("h:1:1: found an event or a line of more than 64 MiB"));
}

TEST_CASE("an index that ascends gives the order, although a time goes back") {
  const std::string text = edn_event("0", "invoke", "write", "1", ":index 0 :time 1") +
                           edn_event("0", "ok", "write", "1", ":index 1 :time 5") +
                           edn_event("1", "invoke", "read", "nil", ":index 2 :time 4") +
                           edn_event("1", "ok", "read", "nil", ":index 3 :time 6");
  CHECK(verdict_on(text) == Verdict::Violated);
  CHECK_THAT(reading_of(text).remarks.notes.at(0), Contains("the index ascends"));
  CHECK(verdict_on(text, "register", {.order = EventOrder::Times}) == Verdict::Ok);
}

TEST_CASE("a keyword that is also a text keeps its meaning as the initial value, and equals no other text") {
  const std::string both = edn_between("0", "read", ":a", 1, 2) + edn_between("0", "write", "\"a\"", 3, 4);
  CHECK(verdict_on(both, "register", {.initial = ":a"}) == Verdict::Ok);
  CHECK(verdict_on(both, "register", {.initial = "\"a\""}) == Verdict::Violated);
  CHECK(verdict_on(edn_between("0", "write", "\":a\"", -1, -1) + both) == Verdict::Violated);
}

TEST_CASE("a process with a name that only injects faults is skipped, but no part of a client is") {
  const std::string faults = edn_between(":watcher", "start-partition", "nil", 1, 2);
  CHECK(operations_in(faults + edn_write_then_read("1", "1")) == write_and_read_of_one);
  CHECK(reading_of(faults).remarks.skipped.begin()->second == 2);
  CHECK_THAT(problem_of(faults + edn_between(":watcher", "read", "1", 3, 4)),
             Contains("h:3:1: found the client \"watcher\""));
}

TEST_CASE("an operation is final if its invocation or its answer says so") {
  const History h = reading_of(edn_write_then_read("1", "1", ":final? true")).history;
  CHECK_FALSE(h.operations[0].is_final);
  CHECK(h.operations[1].is_final);
}

}  // namespace faultline::history::testing
