// The versions of scenario files, model files and --json outputs, from the command line.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "tests/cli/command.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;
using Catch::Matchers::StartsWith;

namespace {

constexpr const char* refusal_of_version_2 =
    ": /version: found version 2, but this Faultline reads such files only up to version 1; use a later release of "
    "Faultline";

/// Checks that the command ends with 2, and that its only problem is the version at `place`.
void check_refusal_of_version(const std::string& arguments, const std::string& place) {
  INFO(arguments);
  const Ran ran = call(arguments);
  CHECK(ran.code == 2);
  CHECK_THAT(ran.err, Contains(place + refusal_of_version_2));
  CHECK_THAT(ran.err, !Contains("galaxies"));
}

}  // namespace

TEST_CASE("every command refuses a scenario of a later version") {
  const Folder folder;
  const std::string later = folder.write("later.json", "{\"galaxies\": 3,\n\"version\": 2}");
  for (const std::string command : {"run ", "check ", "explore ", "fuzz ", "shrink ", "sweep ", "report "})
    check_refusal_of_version(command + later, later + ":2:12");
  check_refusal_of_version("check scenarios/small.json --set version=2", "--set version=2");
}

TEST_CASE("each file that a scenario extends has its own version") {
  const Folder folder;
  const std::string later = folder.write("later.json", R"({"version": 2, "galaxies": 3})");
  check_refusal_of_version("check " + folder.write("plain.json", R"({"extends": "later.json"})"), later + ":1:13");
  check_refusal_of_version("check " + folder.write("hides.json", R"({"version": 1, "extends": "later.json"})"),
                           later + ":1:13");
  const std::string other = folder.write("other.json", R"({"version": 2, "extends": ["galaxies"]})");
  check_refusal_of_version("check " + other, other + ":1:13");

  folder.write("base.json", R"({"version": 1, "processes": 3, "protocol": "BasicBroadcast", "until": "1s"})");
  CHECK(call("check " + folder.write("good.json", R"({"version": 1, "extends": "base.json"})")).code == 0);
}

TEST_CASE("a model file may have version 1, and is refused with a later version") {
  const Folder folder;
  const auto digest_with = [&](const std::string& model) {
    const Ran ran = call("fuzz BasicBroadcast --runs 10 --jobs 1 --json --out " + (folder / "found") + " --model " +
                         folder.write("model.json", model));
    REQUIRE(ran.code == 0);
    return nlohmann::json::parse(ran.out).at("digest").get<std::string>();
  };
  CHECK(digest_with(R"({"version": 1, "crashes": 2})") == digest_with(R"({"crashes": 2})"));
  CHECK(digest_with(R"({"version": 1, "crashes": 2})") != digest_with(R"({"version": 1, "crashes": 1})"));
  const std::string later = folder.write("later.json", R"({"galaxies": 3, "version": 2})");
  check_refusal_of_version("fuzz BasicBroadcast --model " + later, later + ":1:28");
}

TEST_CASE("a scenario that Faultline writes begins with its version") {
  CHECK_THAT(call("random BasicBroadcast").out, StartsWith("{\n  \"version\": 1,\n"));
}

TEST_CASE("a sweep goes on after its scenario has got the key version") {
  const Folder folder;
  const std::string rest = R"("processes": 3, "protocol": "BasicBroadcast", "workload": [{"at": 0}], "until": "1s"})";
  const std::string options = " --jobs 1 --out " + (folder / "runs.csv");
  REQUIRE(call("sweep " + folder.write("s.json", "{" + rest) + " --seeds 1..2" + options).code == 0);
  const std::string before = read(folder / "runs.csv");
  REQUIRE(call("sweep " + folder.write("s.json", R"({"version": 1, )" + rest) + " --seeds 1..3" + options).code == 0);
  CHECK_THAT(read(folder / "runs.csv"), StartsWith(before + "3,ok,"));
}

TEST_CASE("fuzz does not write a failure again that it has written without a version") {
  const Folder folder;
  const std::string fuzz = "fuzz FloodingConsensus --model outside --jobs 1 --json --out " + (folder / "");
  const auto file_of_failure = [&] {
    return nlohmann::json::parse(call(fuzz).out).at("failures").at(0).at("file").get<std::string>();
  };
  const std::string file = file_of_failure();
  const std::string start = "{\n  \"version\": 1,";
  REQUIRE_THAT(read(file), StartsWith(start));
  folder.write(file.substr(file.rfind('/') + 1), "{" + read(file).substr(start.size()));
  CHECK(file_of_failure() == file);
}
