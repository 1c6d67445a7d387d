// The lines by which a program says its marks.
#include "nodes/mark_line.hpp"

#include <catch2/catch.hpp>

namespace faultline::nodes {

TEST_CASE("a line of a log is a mark with a kind, a name and an outcome") {
  const auto [line, kind, outcome] = GENERATE(table<std::string, MarkKind, MarkOutcome>(
      {{"faultline-mark always [a b] true", MarkKind::Always, MarkOutcome::True},
       {"faultline-mark always [a b] False\r", MarkKind::Always, MarkOutcome::False},
       {"2025/01/02 03:04:05 faultline-mark always [a b] 0", MarkKind::Always, MarkOutcome::False},
       {R"x(level=info msg="faultline-mark always [a b] false" node=n1)x", MarkKind::Always, MarkOutcome::False},
       {R"x({"msg":"faultline-mark always [a b] true\n","node":1})x", MarkKind::Always, MarkOutcome::True},
       {"faultline-mark sometimes [a b]", MarkKind::Sometimes, MarkOutcome::True},
       {"faultline-mark sometimes [a b] false", MarkKind::Sometimes, MarkOutcome::False},
       {"faultline-mark unreachable [a b]", MarkKind::Unreachable, MarkOutcome::False},
       {"faultline-mark declare unreachable [a b]", MarkKind::Unreachable, MarkOutcome::Declared}}));
  REQUIRE(is_mark_line(line));
  const auto mark = read_mark_line(line).value();
  CHECK(mark.site.name == "a b");
  CHECK(mark.site.kind == kind);
  CHECK(mark.outcome == outcome);
}

TEST_CASE("a mark that is written wrongly is not taken for one that holds") {
  const auto [line, why] = GENERATE(table<std::string, std::string>(
      {{"faultline-mark allways [a] false", "none of always"},
       {"faultline-mark: always [a] false", "no blank"},
       {"faultline-mark\talways\t[a]\tfalse", "no blank"},
       {"faultline-mark always a false", "no name"},
       {"faultline-mark always [] false", "no name"},
       {"faultline-mark always [a false", "no name"},
       {"faultline-mark always [" + std::string(201, 'a') + "] false", "no name of 1 to 200 bytes"},
       {"faultline-mark always [a]", "neither true nor false"},
       {"faultline-mark sometimes [a] no", "neither true nor false"},
       {"faultline-mark unreachable [a] true", "text after its name"}}));
  REQUIRE(is_mark_line(line));
  const auto mark = read_mark_line(line);
  REQUIRE_FALSE(mark.has_value());
  CHECK_THAT(mark.error(), Catch::Contains(why));
}

TEST_CASE("the name of a mark may have pairs of brackets") {
  const std::string_view line = "faultline-mark always [log[i] is set] true";
  CHECK(read_mark_line(line).value().site.name == "log[i] is set");
  CHECK(find_marks_in_program(line).at(0).name == "log[i] is set");
}

TEST_CASE("the file of a program shows its marks, unless their names are made while it runs") {
  const auto marks = find_marks_in_program(
      "faultline-mark sometimes [a] %t\nfaultline-mark %s [b]\nfaultline-mark always [%s] %t\n"
      "faultline-mark always [{name}]faultline-mark always [faultline-mark unreachable [c]faultline-mark always [");
  REQUIRE(marks.size() == 2);
  CHECK(marks[0].name == "a");
  CHECK(marks[1].name == "c");
  CHECK(marks[1].kind == MarkKind::Unreachable);
}

}  // namespace faultline::nodes
