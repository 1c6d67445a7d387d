// Which line of a crashed program is quoted. The logs of language runtimes are real output with shortened stacks.
#include "nodes/last_words.hpp"

#include <catch2/catch.hpp>
#include <sstream>

namespace faultline::nodes {
namespace {

LastWords after_log(const std::string& log) {
  LastWords last;
  std::istringstream lines(log);
  for (std::string line; std::getline(lines, line);) last.see(line);
  return last;
}
std::string quote_from(const std::string& log) { return after_log(log).words; }

TEST_CASE("an error that outlives the exception before it is quoted only once", "[last_words]") {
  std::string log = "java.io.IOException: malformed line\nINFO stopping\nINFO stopping\nERROR all directories failed\n";
  for (int i = 0; i < 20; ++i) {
    log += "INFO stopping\n";
    const LastWords last = after_log(log);
    CHECK(last.later != last.words);
  }
}

TEST_CASE("a crash quotes its cause, and not its stack or its shutdown messages", "[last_words]") {
  struct Log {
    std::string before, cause, after;
  };
  const Log logs[] = {
      {"json.decoder.JSONDecodeError: Expecting value\n\nTraceback (most recent call last):\n"
       "  File \"a.py\", line 5, in <module>\n    raise Corrupt(\"journal is empty\")\n    ^^^^^^^^",
       "Corrupt: journal is empty", ""},
      {"Exception in thread \"main\" java.lang.RuntimeException: cannot start\n\tat A.main(A.java:1)",
       "Caused by: java.io.IOException: No snapshot found", "\tat A.main(A.java:1)\nERROR Exiting JVM with code 1"},
      {"node:fs:573\n  return binding.open(\n                 ^\n", "Error: ENOENT: no such file or directory",
       "    at Object.openSync (node:fs:573:18) {\n  errno: -2\n}\n\nNode.js v20.20.2"},
      {"", "RuntimeError: no column x", "LINE 1: select x\n               ^"},
      {"7:M 00:00:01 # === ASSERTION FAILED ===", "7:M 00:00:01 # ==> debug.c:4 '1 == 2' is not true",
       "errorstat_ERROR"},
      {"", "panic: assignment to entry in nil map", "\ngoroutine 1 [running]:\nmain.main()\n\ta.go:2 +0x25"},
      {"", "c: a.c:3: main: Assertion `c==2' failed.", "Aborted"},
      {"terminate called after throwing an instance of 'std::runtime_error'", "  what():  bad term", "Aborted"},
      {"==7==ERROR: AddressSanitizer: heap-use-after-free on address 0x602000000010",
       "SUMMARY: AddressSanitizer: heap-use-after-free (c+0x121e) in main", "Shadow bytes:\n==7==ABORTING"},
      {"", "[ERROR] agent: uuid string is wrong length", "[INFO]  agent: Exit code: code=1"}};
  for (const auto& [before, cause, after] : logs)
    CHECK(quote_from("ERROR peer is down\n" + before + "\n" + cause + "\n" + after + "\nshutting down") == cause);
  CHECK(quote_from("thread 'main' panicked at a.rs:1:12:\nassertion `left == right` failed\n  left: 2\nnote: run") ==
        "thread 'main' panicked at a.rs:1:12: assertion `left == right` failed");
}

TEST_CASE("a failed pytest quotes only the message of its assertion", "[last_words]") {
  const LastWords last = after_log(
      ">       assert count == 1, message\nE       AssertionError: order 7 was charged twice\nE       assert 2 == 1\n\n"
      "test_a.py:3: AssertionError\n===== 1 failed in 0.00s =====");
  CHECK(last.clause() == R"(, after it wrote "AssertionError: order 7 was charged twice")");
}

TEST_CASE("an error that the program survived is not quoted", "[last_words]") {
  std::string log = "ERROR retrying\nConnectionError: refused\n";
  for (int i = 0; i < 20; ++i) log += "served a request\n";
  CHECK(quote_from(log + "the state is torn") == "the state is torn");
  CHECK(after_log("thread 'a' panicked at a.rs:1:\nharmless\nthread 'main' panicked at a.rs:2:\ntorn").later ==
        "thread 'main' panicked at a.rs:2: torn");
}

TEST_CASE("a recent error does not hide the last line", "[last_words]") {
  CHECK(after_log("ERROR retrying\nconnected\ntorn").clause() ==
        R"(, after it wrote "ERROR retrying" and later "torn")");
  CHECK(after_log("KeyError: caught\nCRITICAL torn\nbye").later == "CRITICAL torn");
  CHECK(after_log("  | ExceptionGroup: errors\n    | ValueError: torn\n    +-----").clause() ==
        R"(, after it wrote "ValueError: torn")");
}

TEST_CASE("the program's own frames of the latest error are kept", "[last_words]") {
  const std::string python = "Traceback (most recent call last):\n  File a\n    f()\n  File /lib/python3/b\nKeyError\n";
  CHECK(after_log(python + python).frames == "  File a");
  CHECK(after_log("IOException: 1\n\tat a\nIOException: 2\n\tat java.b\n\tat c\n\tat d").frames == "\tat c\tat d");
  const std::string go = after_log("panic: x\ngoroutine 1\n\truntime/a\n\tb.go:2\ngoroutine 2\n\tc.go:3").frames;
  CHECK_THAT(go, Catch::StartsWith("\tb.go:2") && !Catch::Contains("c.go"));
}

}  // namespace
}  // namespace faultline::nodes
