// Numbers of any size, and maps, as values of a history.
#include "check/history/value.hpp"

#include <catch2/catch.hpp>

#include "check/history/read/formats.hpp"

namespace faultline::history::testing {

TEST_CASE("all spellings of a number are one value, and no two numbers are") {
  const std::vector<std::vector<std::string>> numbers = {{"0", "-0.0", "0e99", "0N", "0/7"},
                                                         {"1", "+1", "1N", "1.0", "1.", "10e-1", "0.1E+1", "1M", "2/2"},
                                                         {"-1500", "-1.5e3", "-3000/2"},
                                                         {"1.5", "1.50M", "15e-1"},
                                                         {"-1.5"},
                                                         {"3/2", "6/4"},
                                                         {"0.001", "1e-3", "1.0E-3"},
                                                         {"0.1"},
                                                         {"0.10000000000000000001"},
                                                         {"9223372036854775807", "9.223372036854775807e18"},
                                                         {"9223372036854775808", "9223372036854775808N"},
                                                         {"9223372036854775809"},
                                                         {"-9223372036854775808", "-9223372036854775808N"},
                                                         {"1e100", "10e99", "1" + std::string(100, '0')},
                                                         {"1.25e-4000000000", "125e-4000000002"},
                                                         {"##NaN"},
                                                         {"##Inf"},
                                                         {"##-Inf"}};
  std::set<Value> different;
  for (const auto& spellings : numbers)
    for (const std::string& spelling : spellings) {
      INFO(spelling);
      const auto value = number_value(spelling);
      REQUIRE(value);
      CHECK(to_text(*value) == spellings.front());
      CHECK((*value == *number_value(spellings.front())));
      CHECK((*value != Value(spellings.front())));
      different.insert(*value);
    }
  CHECK(different.size() == numbers.size());
  CHECK((number_value("1e18") == Value(1'000'000'000'000'000'000)));
  for (const char* word :
       {"", "-", ".5", "1.2.3", "1e", "1e+-2", "e5", "1.5N", "N", "1/0", "1/", "/2", "1/-2", "--1", "1x"}) {
    INFO(word);
    CHECK(!number_value(word));
  }
}

TEST_CASE("a map is the same in any order of its entries, and is no list") {
  const Value map = map_value({{"b", 2}, {1, Value::List{3}}});
  CHECK((map == map_value({{1, Value::List{3}}, {"b", 2}})));
  CHECK((map != map_value({{1, Value::List{3}}, {"b", 3}})));
  CHECK((map_value({{1, 2}}) != Value(Value::List{1, 2})));
  CHECK(to_text(map) == R"({1 [3], "b" 2})");
  REQUIRE(map.find("b"));
  CHECK(to_text(*map.find("b")) == "2");
  CHECK(!map.find(2));

  History h;
  h.invoke(0, "write", map_value({{1, *number_value("0.5")}, {"b", {}}}));
  CHECK_THAT(write_history(h, Format::Jsonl), Catch::Contains(R"("value": {"1":0.5,"b":null})"));
  h.invoke(1, "write", *number_value("1/3"));
  CHECK_THROWS_WITH(write_history(h, Format::Jsonl), "JSON cannot represent the number 1/3");
}

}  // namespace faultline::history::testing
