// The models of `faultline fuzz`, and the values that a lie names.
#include <catch2/catch.hpp>

#include "tests/cli/command.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;

TEST_CASE("fuzz says that the model of Maelstrom has only partitions") {
  const Ran ran = call("fuzz EagerReliableBroadcast --runs 20 --jobs 1 --model maelstrom");
  CHECK(ran.code == 0);
  CHECK_THAT(ran.out, Contains("model maelstrom") && Contains("only partitions"));
}

TEST_CASE("a model may name its kinds of fault, but only those that there are") {
  const Folder folder;
  const auto fuzz_with = [&](const std::string& kinds) {
    return call("fuzz BasicBroadcast --runs 20 --jobs 1 --model " +
                folder.write("model.json", R"({"lost": true, "only": )" + kinds + "}"));
  };
  CHECK(fuzz_with(R"(["cut"])").code == 0);
  const Ran misspelt = fuzz_with(R"(["cut", "partiton"])");
  CHECK(misspelt.code == 2);
  CHECK_THAT(misspelt.err, Contains("model.json:1:32: ") && Contains(R"(did you mean "partition"?)"));
  CHECK_THAT(fuzz_with("[]").err, Contains("name at least one"));
  CHECK(fuzz_with(R"("cut")").code == 2);
  CHECK_THAT(fuzz_with(R"(["cut", "crash"])").err, Contains(R"(it needs "crashes" or "restarts")"));
  CHECK_THAT(fuzz_with(R"(["pause"])").err, Contains(R"(it needs "late": true)"));
  CHECK_THAT(fuzz_with(R"(["heal"])").err, Contains("only a scenario file can have it"));
}

TEST_CASE("a campaign is inconclusive if its model allows no fault") {
  const Folder folder;
  const std::string fuzz = "fuzz BasicBroadcast --runs 20 --jobs 1 --model ";
  const Ran ran = call(fuzz + folder.write("none.json", R"({"spared": [0]})"));
  CHECK(ran.code == 3);
  CHECK_THAT(ran.out, Contains("no run had a random fault"));
  CHECK(call(fuzz + folder.write("late.json", R"({"spared": [0], "late": true})")).code == 0);
}

TEST_CASE("a model that stops only a minority needs a group of machines that has one") {
  const Folder folder;
  const std::string model = " --model " + folder.write("model.json", R"({"restarts": true, "minority": true})");
  const std::string pair =
      folder.write("pair.json", R"({"machines": {"db": {"count": 2, "command": "true"}}, "until": "1s"})");
  for (const std::string& target : {std::string("BasicBroadcast"), pair}) {
    const Ran refused = call(std::string("fuzz ").append(target).append(model));
    CHECK(refused.code == 2);
    CHECK_THAT(refused.err, Contains("a group of at least 3 servers"));
  }
}

TEST_CASE("a stale lie names a value that the protocol sends") {
  const Folder folder;
  const auto check_lie = [&](const std::string& lie) {
    const std::string begin = R"({"processes": 4, "protocol": "HotStuff", "until": "1s", "faults": [)";
    return call("check " +
                folder.write("lie.json", begin + R"({"at": 0, "fault": "lie", "target": 1, )" + lie + "}]}"));
  };
  CHECK(check_lie(R"("hears": "stale", "value": "Certificate")").code == 0);
  CHECK(check_lie(R"("says": "stale")").code == 0);
  CHECK_THAT(check_lie(R"("says": "stale", "value": "Certifcate")").err, Contains(R"(did you mean "Certificate"?)"));
  CHECK_THAT(check_lie(R"("hears": "stale")").err, Contains(R"("hears" without "value")") && Contains("Certificate"));
  CHECK_THAT(check_lie(R"("says": "old", "value": "Certificate")").err, Contains(R"(neither "says" nor "hears")"));
}

TEST_CASE("fuzz and explore spare only processes that the scenario has") {
  const Folder folder;
  const auto fuzz_without = [&](const std::string& spared) {
    return call("fuzz scenarios/small.json --runs 20 --jobs 1 --model " +
                folder.write("model.json", R"({"crashes": 1, "spared": )" + spared + "}"));
  };
  CHECK(fuzz_without("[0]").code == 0);
  CHECK_THAT(fuzz_without("[3]").err, Contains("the scenario has the processes 0 to 2"));
  CHECK_THAT(fuzz_without("[0, 1, 2]").err, Contains("no run would have a crash"));
  CHECK_THAT(fuzz_without(R"(["master"])").err, Contains("model.json:1:"));
  CHECK_THAT(call("explore scenarios/small.json --threads 1 --spare 0").out, Contains("process 0 does not crash"));
  CHECK_THAT(call("explore scenarios/small.json --spare 3").err, Contains("a process from 0 to 2, found 3"));
}
