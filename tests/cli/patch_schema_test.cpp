// The schema of scenario files that extend another one.
#include <catch2/catch.hpp>

#include "cli/describe/scenario_schema.hpp"
#include "run/load/load.hpp"
#include "tests/scenario/validator.hpp"
#include "tests/support/folder.hpp"

using namespace faultline;

TEST_CASE("the schema and check agree about a file that extends another one") {
  const testing::Folder folder;
  folder.write("base.json",
               R"({"processes": 5, "protocol": "BasicBroadcast", "until": "9s", "faults": [{"at": 0, "fault": "heal"}],
    "network": {"latency": {"exponential": "1ms"}, "bandwidth": {"rate": "1MB/s", "queue": "1kB"}}})");
  const std::pair<std::string, bool> members[] = {
      {R"("faults": null)", true},
      {R"("network": null, "seed": null, "expect": null, "twins": null)", true},
      {R"("network": {"latency": {"exponential": null, "constant": "1ms"}, "loss": null})", true},
      {R"("network": {"bandwidth": {"rate": "2MB/s"}, "regions": {"a": null}})", true},
      {R"("protocol": {"uses": {"PerfectLink": null}, "parameters": null, "signatures": null})", true},
      {R"("version": 1.0, "processes": 3.0, "seed": 1e1, "storage": {"write": 0.0})", true},
      {R"("until": "1h2m3.5s4ms5\u00b5s6ns", "workload": [{"rate": "5/m"}])", true},
      {R"("faults": [null])", false},
      {R"("workload": [{"by": null}])", false},
      {R"("network": {"links": [{"bandwidth": {"rate": "2MB/s"}}]})", false},
      {R"("network": {"bandwidth": {"rate": 5}})", false},
      {R"("processes": 3.5)", false},
  };
  std::vector<std::pair<nlohmann::json, nlohmann::json>> pairs;
  for (const auto& [member, is_right] : members)
    pairs.emplace_back(pairs.empty() ? nlohmann::json::parse(cli::scenario_schema()) : nlohmann::json(),
                       nlohmann::json::parse(R"({"extends": "base.json", )" + member + "}"));
  const auto refused = testing::ask_validator(pairs);
  for (std::size_t i = 0; i < pairs.size(); ++i) {
    const auto read = load(folder.write("top.json", R"({"extends": "base.json", )" + members[i].first + "}"));
    const auto* problems = std::get_if<std::vector<Problem>>(&read);
    INFO(members[i].first << "\n" << refused[i] << "\n" << (problems ? to_string(problems->front()) : ""));
    CHECK(refused[i].empty() == members[i].second);
    CHECK((problems == nullptr) == members[i].second);
  }
}
