#include <catch2/catch.hpp>

#include "check/history/history.hpp"
#include "check/violation.hpp"
#include "run/trace/machine_vocabulary.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/read.hpp"

namespace faultline {
namespace {

Scenario three_machines_with(const std::string& fault) {
  const PartlyRead read = read_partly(
      R"({"machines": {"db": {"command": "true", "count": 3}}, "until": "1s", "faults": [)" + fault + "]}", "test");
  REQUIRE(read.problems.empty());
  return read.scenario;
}

std::string with_machine_names(const std::string& fault) {
  const Scenario scenario = three_machines_with(fault);
  const VocabularyScope names(vocabulary_of(MachineNames(scenario)));
  return sentence_with_events(scenario.faults.at(0));
}

}  // namespace

TEST_CASE("a fault's sentence names machines and packets", "[vocabulary]") {
  CHECK(with_machine_names(R"({"at": 0, "fault": "pause", "target": [0, 2]})") == "db0 and db2 are paused");
  CHECK(with_machine_names(R"({"at": 0, "fault": "drop", "from": 0, "to": 1, "type": "IpPacket::SynAck"})") ==
        "messages with a SYN-ACK from db0 to db1 are lost");
  const std::string when = R"({"event": "logs", "process": 2, "text": "process 0"})";
  CHECK(with_machine_names(R"({"fault": "pause", "target": 1, "when": )" + when + "}") ==
        R"(db1 is paused when db2 logs a line with "process 0")");
}

TEST_CASE("a vocabulary ends with its scope", "[vocabulary]") {
  const Violation violation{"code", "{} failed", {ProcessId{1}}};
  {
    const VocabularyScope outer({.processes = {"a", "b"}});
    {
      const VocabularyScope inner({.processes = {"c"}});
      CHECK(violation.sentence() == "process 1 failed");
    }
    CHECK(violation.sentence() == "b failed");
  }
  CHECK(violation.sentence() == "process 1 failed");
}

TEST_CASE("a history names its clients, and leaves their values alone", "[vocabulary]") {
  history::History history;
  history.invoke(1, "write", history::Value(std::string("client 0")));
  const VocabularyScope names({.history_clients = {"web", "shop"}});
  CHECK_THAT(described(history.operations.at(0)), Catch::StartsWith(R"(shop's write("client 0"))"));
}

}  // namespace faultline
