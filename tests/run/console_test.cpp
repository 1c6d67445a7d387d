// Tables for people.
#include "run/console/console.hpp"

#include <catch2/catch.hpp>
#include <sstream>

using namespace faultline;

TEST_CASE("numbers stand below each other, also in the last column") {
  std::stringstream out, err;
  const Console console{out, err};
  ConsoleTable table;
  table.row({{"Vote"}, {"9", Style::Plain, true}, {"21.3 kB", Style::Plain, true}});
  table.row({{"Decision"}, {"120", Style::Plain, true}, {"9 kB", Style::Plain, true}});
  table.print(console);
  CHECK(out.str() ==
        "  Vote        9  21.3 kB\n"
        "  Decision  120     9 kB\n");
}

TEST_CASE("the last column of a table is wrapped, and its lines begin below each other") {
  std::stringstream out, err;
  Console console{out, err};
  console.width = 40;
  ConsoleTable table;
  table.row({{"work"}, {"one two three four five six seven eight nine"}});
  table.row({{"ended"}, {"2s"}});
  table.print(console);
  CHECK(out.str() ==
        "  work   one two three four five six\n"
        "         seven eight nine\n"
        "  ended  2s\n");
}
