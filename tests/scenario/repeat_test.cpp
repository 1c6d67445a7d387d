// Faults that come again and again.
#include <catch2/catch.hpp>

#include "sim/fault/fault.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"

using namespace faultline;

namespace {

std::variant<Scenario, std::vector<Problem>> with_faults(const std::string& faults) {
  return read_scenario(R"({"processes": 5, "protocol": "P", "until": "10s", "faults": [)" + faults + "]}", "f.json");
}

std::vector<std::int64_t> seconds(const std::string& faults) {
  const auto read = with_faults(faults);
  REQUIRE(std::holds_alternative<Scenario>(read));
  std::vector<std::int64_t> all;
  for (const Fault& f : std::get<Scenario>(read).faults)
    all.push_back(f.at.time_since_epoch() / std::chrono::seconds(1));
  return all;
}

std::string complaint(const std::string& fault) {
  const auto read = with_faults(R"({"at": "1s", "fault": "crash", "target": 1, )" + fault + "}");
  REQUIRE(std::holds_alternative<std::vector<Problem>>(read));
  REQUIRE(std::get<std::vector<Problem>>(read).size() == 1);
  return std::get<std::vector<Problem>>(read)[0].message;
}

}  // namespace

TEST_CASE("A fault repeats until the run ends, or as often as it says, behind the lines of the file") {
  const std::string flapping = R"({"at": "1s", "fault": "partition", "groups": [[0]], "for": "1s", "every": "3s"})";
  CHECK(seconds(flapping) == std::vector<std::int64_t>{1, 4, 7});  // at 10 s the run is over
  CHECK(seconds(flapping + R"(, {"at": "2s", "fault": "crash", "target": 1, "every": "1s", "times": 3})") ==
        std::vector<std::int64_t>{1, 2, 4, 7, 3, 4});
  CHECK(seconds(R"({"at": "2s", "fault": "crash", "target": 1, "every": "1s", "times": 1})").size() == 1);
}

TEST_CASE("Repeated faults are written out one by one, and read back as the same scenario") {
  const auto read =
      with_faults(R"({"at": "1s", "fault": "crash", "target": {"random": 1}, "every": "2s", "times": 4})");
  const Scenario& s = std::get<Scenario>(read);
  CHECK(s.faults.size() == 4);
  CHECK(std::get<Scenario>(read_scenario(to_json(s), "written")) == s);
}

TEST_CASE("A repetition that cannot be is refused") {
  CHECK(complaint(R"("times": 3)") == "found \"times\" without \"every\", which sets the interval");
  CHECK(complaint(R"("every": "3s", "times": 4)") == "found 4, but the run ends after 3 of them");
  CHECK(complaint(R"("every": "1us")") ==
        "found \"1us\", which generates more than 10,000 faults; set \"times\" or a longer interval");
}

TEST_CASE("A fault in turn is the same as a line for each process of its target") {
  const auto in_turn = [](const std::string& keys) {
    return std::get<Scenario>(with_faults(R"({"at": "1s", "fault": "crash", "every": "1s", "in_turn": true, )" + keys));
  };
  const auto by_lines = [](const std::vector<int>& targets) {
    std::string lines;
    for (int second = 1; const int target : targets)
      lines += (lines.empty() ? R"({"at": ")" : R"(, {"at": ")") + std::to_string(second++) +
               R"(s", "fault": "crash", "target": )" + std::to_string(target) + "}";
    return std::get<Scenario>(with_faults(lines));
  };
  CHECK(in_turn(R"("target": "1..3"})") == by_lines({1, 2, 3}));
  CHECK(in_turn(R"("target": "all"})") == by_lines({0, 1, 2, 3, 4}));
  CHECK(in_turn(R"("target": [4, 2], "times": 3})") == by_lines({4, 2, 4}));
  CHECK(in_turn(R"("target": [2, 4], "times": 1})") == by_lines({2}));
}

TEST_CASE("Turns that cannot be are refused") {
  const auto problem = [](const std::string& keys) {
    const auto read = with_faults(R"({"at": "1s", "fault": "crash", "in_turn": true, )" + keys);
    return std::get<std::vector<Problem>>(read).at(0).message;
  };
  CHECK_THAT(problem(R"("target": "all"})"), Catch::Contains(R"("in_turn" without "every")"));
  CHECK_THAT(problem(R"("target": "leader", "every": "1s"})"), Catch::Contains("not known before the run"));
  CHECK(problem(R"("target": "all", "every": "3s"})") == R"(found "3s", but the run ends after 3 of the 5 turns)");
}

TEST_CASE("A fault with a number that changes nothing is read, and read again when it was written") {
  const std::string keys =
      GENERATE(R"("fault": "disk", "slow": 1)", R"("fault": "disk", "errors": 0)", R"("fault": "clock", "step": 0)");
  const Scenario baseline = std::get<Scenario>(with_faults(R"({"at": "1s", "target": 0, )" + keys + "}"));
  CHECK(std::get<Scenario>(read_scenario(to_json(baseline), "written")) == baseline);
}
