// Tests of the concepts that `describe` knows.
#include "cli/describe/concepts.hpp"

#include <catch2/catch.hpp>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "check/judge/mark_findings.hpp"
#include "faults/workers/trial.hpp"
#include "tests/cli/command.hpp"

namespace faultline::concepts_test {
namespace {
using command::call;

TEST_CASE("describe finds each concept by each of its names", "[reference]") {
  for (const std::string name : {"FLP", "circuit breaker", "Split-Brain", "clock skew"})
    CHECK(cli::find_concept(name) != nullptr);
  for (const cli::Concept& known : cli::concepts()) {
    for (const std::string_view name : known.names) {
      INFO(name);
      const auto about = nlohmann::json::parse(call("describe --json " + std::string(name)).out);
      CHECK(about.at("kind") == "concept");
      CHECK(about.at("name") == known.names.front());
    }
  }
}

TEST_CASE("the command of each concept works, and its page exists", "[reference]") {
  for (const cli::Concept& known : cli::concepts()) {
    INFO(known.command);
    CHECK(std::filesystem::is_regular_file(known.page));
    const bool finds_violation = known.command.contains("--prevent");
    const std::string arguments(known.command.substr(known.command.find(' ') + 1));
    CHECK(call(arguments).code == (finds_violation ? 1 : 0));
  }
}

TEST_CASE("describe explains each property that any run can violate", "[reference]") {
  std::vector<std::string_view> names(std::begin(checks_of_any_run), std::end(checks_of_any_run));
  names.insert(names.end(), {check_of(MarkKind::Always), check_of(MarkKind::Unreachable)});
  for (const std::string_view name : names) {
    INFO(name);
    const auto about = nlohmann::json::parse(call("describe --json " + std::string(name)).out);
    CHECK(about.at("kind") == "property");
    CHECK(about.at("name") == name);
  }
  CHECK(nlohmann::json::parse(call("describe --json crash").out).at("kind") == "fault");
}

}  // namespace
}  // namespace faultline::concepts_test
