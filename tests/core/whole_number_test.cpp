#include "sim/core/whole_number.hpp"

#include <catch2/catch.hpp>

using namespace faultline;

TEST_CASE("A number is whole if its exact value is") {
  const std::pair<const char*, const char*> whole[] = {
      {"3", "3"},       {"3.0", "3"},      {"1e1", "10"},        {"1E+2", "100"},
      {"2.50e1", "25"}, {"1200e-2", "12"}, {"0.05e2", "5"},      {"-0.0", "0"},
      {"0.000", "0"},   {"-7.00", "-7"},   {"1000.000", "1000"}, {"18446744073709551615.0", "18446744073709551615"}};
  for (const auto& [number, digits] : whole) CHECK(whole_digits(number).value_or("none") == digits);
  for (const char* other : {"", "-", "1.5", "1e-1", "15e-1", "3.0000000000000000000001", "1e", "1e99999999999999999999",
                            "\"3\"", "true", "[3]", "5.000", "-120.000"}) {
    INFO(other);
    CHECK_FALSE(whole_digits(other).has_value());
  }
}
