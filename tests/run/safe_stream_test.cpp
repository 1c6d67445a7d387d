#include "run/console/safe_stream.hpp"

#include <catch2/catch.hpp>
#include <sstream>

#include "run/console/console.hpp"
#include "run/trace/text.hpp"

namespace faultline {

TEST_CASE("without a terminal, progress is logged once per interval") {
  std::ostringstream log;
  const Console console{.out = log, .err = log};
  console.show_progress("too early");
  console.next_log = Console::Clock::now();
  CHECK(console.wants_progress());
  for (const char* text : {"", "3 runs", "4 runs"}) console.show_progress(text);
  CHECK(log.str() == "3 runs\n");
}

TEST_CASE("a safe stream judges a character that comes byte by byte") {
  std::ostringstream target;
  SafeStream stream(target);
  for (const char c : std::string("é\xc2\x9b\xe2\x82")) stream << c;
  CHECK(target.str() == "é\\u009b");
  stream.flush();
  CHECK(target.str() == "é\\u009b\ufffd\ufffd");
}

TEST_CASE("a safe stream passes the colours and the progress of the console, and not the same codes in a text") {
  std::ostringstream target;
  SafeStream stream(target);
  const Console console{.out = stream, .err = stream, .colours = true, .progress = true, .pass = SafeStream::pass()};
  stream << console.paint(Style::Good, "\033[0m\xc3");
  console.show_progress("\r");
  CHECK(target.str() == "\033[32m\\u001b[0m\ufffd\033[0m\r\\u000d\033[K");
}

TEST_CASE("a printed command line names a file whose name a terminal cannot show") {
  CHECK(faultline::quoted("caf\xe9 'a'\033") == R"($'caf\xe9 \x27a\x27\x1b')");
  CHECK(faultline::quoted("café") == "'café'");
}

}  // namespace faultline
