// Scenario files of earlier releases still open.
#include <catch2/catch.hpp>

#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/write.hpp"
#include "tests/cli/command.hpp"

namespace faultline::command {

TEST_CASE("a lost write fails a file that expects only stale reads, and the message says what to add") {
  const std::string unversioned = R"({"processes": 3, "protocol": "QuorumStore", "until": "6s",
    "workload": [{"by": 0, "start": "400ms", "every": "20ms", "count": 10, "commands": {"Put": 1}, "keys": 3},
                 {"by": 2, "start": "1s", "every": "20ms", "count": 10, "commands": {"Get": 1}, "keys": 3}],
    "faults": [{"at": "300ms", "fault": "partition", "groups": [[0, 1], [2]], "for": "600ms"},
               {"at": "700ms", "fault": "disk", "target": [0, 1], "wiped": true, "for": "1ms"},
               {"at": "701ms", "fault": "crash", "target": [0, 1], "for": "100ms"}],
    "expect": {"properties": {"FRESH": "violated", "SPREAD": "inconclusive", "VISIBLE": "inconclusive"}}})";
  const Folder folder;
  const std::string run = "run " + folder.write("loss.json", unversioned);
  const Ran lost = call(run);
  CHECK(lost.code == 1);
  CHECK_THAT(lost.out, Catch::Contains(R"(add "DURABLE": "violated" to "properties")"));
  CHECK(call(run + " --set expect.properties.DURABLE=violated").code == 0);
}

TEST_CASE("a counterexample stays unconfirmed when its description changes") {
  const std::string released = R"({"processes": 2, "protocol": "DirectLink", "until": "1s",
    "about": "`faultline explore` has found this run.", "workload": [{"by": 0, "to": 1, "at": "100ms"}]})";
  const Folder folder;
  const std::string rewritten = folder.write("saved.json", to_json(std::get<Scenario>(read_scenario(released, ""))));
  CHECK(call("run " + rewritten + " --regression --set about=edited").code == 3);
  CHECK(call("run " + rewritten + " --regression --set unconfirmed=false").code == 0);
}

}  // namespace faultline::command
