#include "sim/scenario/file/version.hpp"

#include <catch2/catch.hpp>

#include "sim/scenario/file/write.hpp"
#include "tests/scenario/errors.hpp"

using namespace faultline;
using namespace faultline::testing;

TEST_CASE("A scenario without a version has version 1") {
  const auto with_key = read_scenario(with(R"("version": 1)"), "f.json");
  const auto without_key = read_scenario(with(R"("seed": 1)"), "f.json");
  REQUIRE(std::holds_alternative<Scenario>(with_key));
  CHECK(with_key == without_key);
}

TEST_CASE("A scenario of a later version is refused, and nothing else is said about it") {
  const std::string later =
      ", but this Faultline reads such files only up to version 1; use a later release of Faultline";
  check({
      {with(R"("version": 2)"), "f.json:2:12: /version: found version 2" + later},
      {R"({"galaxies": 3, "until": [], "version": 7})", "f.json:1:41: /version: found version 7" + later},
      {with(R"("version": 18446744073709551617)"), "f.json:2:12: /version: found version 18446744073709551617" + later},
  });
}

TEST_CASE("A version is a whole number above 0") {
  for (const std::string wrong : {"0", "-1", "1.5", "1e-1", R"("1")", "null", "true", "[1]"})
    check({{with(R"("version": )" + wrong),
            "f.json:2:12: /version: found " + wrong + ", where the format version is expected, an integer such as 1"}});
}

TEST_CASE("A build reads every version up to its own") {
  CHECK_FALSE(check_version(R"({"version": 1})", "f.json", 3).has_value());
  CHECK_FALSE(check_version(R"({"version": 3})", "f.json", 3).has_value());
  CHECK(check_version(R"({"version": 4})", "f.json", 3).has_value());
}

TEST_CASE("A scenario is the same text with version 1 and without a version") {
  CHECK(without_default_version("{\n  \"version\": 1,\n  \"a\": 2\n}") == "{\n  \"a\": 2\n}");
  CHECK(without_default_version(R"({"a": 2, "version": 1, "b": 3})") == R"({"a": 2, "b": 3})");
  CHECK(without_default_version(R"({"a": 2, "b": 3, "version": 1})") == R"({"a": 2, "b": 3})");
  CHECK(without_default_version(R"({"version": 1})") == "{}");
  for (const std::string other : {R"({"version": 2, "a": 2})", R"({"a": {"version": 1}})", R"({"version": 1)", "[1]"})
    CHECK(without_default_version(other) == other);
}
