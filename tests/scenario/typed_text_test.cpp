// Scenarios as people type them, and as word processors and scripts change them.
#include <catch2/catch.hpp>

#include "sim/scenario/file/set.hpp"
#include "sim/scenario/file/version.hpp"
#include "tests/scenario/errors.hpp"

using namespace faultline;
using namespace faultline::testing;

TEST_CASE("Other spellings of a value give the same scenario") {
  const std::pair<const char*, const char*> same[] = {
      {R"("seed": 3.0)", R"("seed": 3)"},
      {R"("seed": 1e1)", R"("seed": 10)"},
      {R"("seed": 9007199254740993.0)", R"("seed": 9007199254740993)"},
      {R"("version": 1.0)", R"("version": 1)"},
      {R"("twins": [1.0, /* last */ ],)", R"("twins": [1])"},
      {R"("workload": [{"at": 0.0, "size": 0e0,},])", R"("workload": [{"at": 0, "size": 0}])"},
      {R"("workload": [{"rate": "6/m"}])", R"("workload": [{"rate": "6/min"}])"},
      {R"("expect": {"outage": "< 1m30s"})", R"("expect": {"outage": "< 90s"})"},
  };
  for (const auto& [typed, clean] : same) {
    INFO(typed);
    REQUIRE(complaints(with(typed)) == "");
    CHECK(read_scenario(with(typed), "f.json") == read_scenario(with(clean), "f.json"));
  }
}

TEST_CASE("A last comma stays right when a member is added or removed") {
  std::string text = with(R"("twins": [1,],)");
  CHECK_FALSE(apply_set(text, "twins.-=2").has_value());
  CHECK_FALSE(apply_set(text, "seed=7").has_value());
  CHECK(read_scenario(text, "f.json") == read_scenario(with(R"("twins": [1, 2], "seed": 7)"), "f.json"));
  CHECK(without_default_version(R"({"version": 1,})") == "{}");
}

TEST_CASE("A character that only looks right is named with its place") {
  const std::string quote = "; write the straight quote \"";
  check({
      {"{\u201cseed\u201d: 1}", "f.json:1:2: found a curly quote (U+201C)" + quote},
      {"{\"seed\u201d: 1, \"name\": 2}", "f.json:1:7: found a curly quote (U+201D)" + quote},
      {"{\"name\": \"a\u201d,\n}", "f.json:1:12: found a curly quote (U+201D)" + quote},
      {"{\"name\": \"a\u201d}", "f.json:1:12: found a curly quote (U+201D)" + quote},
      {"{\n\u00a0\"seed\": 1}", "f.json:2:1: found a no-break space (U+00A0); write a plain space, or none"},
      {"{\"seed\": 1\u200b}", "f.json:1:11: found a zero-width space (U+200B); delete it"},
      {"{\"seed\": \u22121}", "f.json:1:10: found a typographic minus (U+2212); write the plain -"},
      {"# mine\n{}", "f.json:1:1: found #; a comment begins with //"},
      {with("\"name\": \"\u201ca\u201d \u2013\u00a0b\""), ""},
  });
  CHECK(complaints(with("\"clocks\": [{\"processes\": 1, \"offset\": \"\u20135ms\"}]")) ==
        "f.json:2:39: /clocks/0/offset: found \"\u20135ms\"; it contains a dash (U+2013): write the plain -\n");
  for (const char* member : {"\"se\u200bed\": 1", "\"expect\": \"ok\u200b\"", "\"twins\": \"rack-a\u200b\"",
                             "\"faults\": [{\"at\": 0, \"fault\": \"heal\u200b\"}]"})
    CHECK_THAT(complaints(with(member)), Catch::Contains("it contains a zero-width space (U+200B): delete it"));
}

TEST_CASE("A number with a decimal comma or a separator of thousands is not guessed") {
  for (const std::string number : {"0,5", "1.000,5", "1,000", "1.000.000", "1_000", "1 000", "1'000"})
    check({{"{\"seed\": " + number + ", \"name\": 1}",
            "f.json:1:10: found " + number +
                ", which is not a JSON number; write a decimal point, as in 0.5, and no thousands separator"}});
  check({{with(R"("seed": 5.000)"),
          "f.json:2:9: /seed: found 5.000, whose point may be a thousands separator; write it without a point"},
         {with(R"("twins": [0,1])"), ""}});
}
