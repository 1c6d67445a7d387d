// The report names the time-outs whose defaults dominate a latency, and no others.
#include <catch2/catch.hpp>

#include "tests/cli/command.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;

namespace {

/// The brief report as one line, with one space between words.
std::string report_on_defaults(const std::string& scenario, const std::string& options = "") {
  const Folder folder;
  const Ran ran = call("run --brief " + folder.write("s.json", scenario) + " " + options);
  REQUIRE(ran.err == "");
  return std::regex_replace(ran.out, std::regex("\\s+"), " ");
}

constexpr const char* lossy_register = R"({"processes": 3, "protocol": "ReadImposeWriteConsultMajority",
  "network": {"latency": "1ms", "loss": "20%"}, "until": "5s",
  "workload": [{"request": "Write", "think": "20ms", "count": 50}]})";

}  // namespace

TEST_CASE("a period of retransmissions that dominates the latency is named, unless the scenario sets it") {
  CHECK_THAT(report_on_defaults(lossy_register),
             Contains("the default RetransmitUntilAcknowledged.period = 50ms dominates the latency. With 12.5ms"));
  CHECK_THAT(report_on_defaults(lossy_register, "--set protocol.parameters.RetransmitUntilAcknowledged.period=50ms"),
             Contains("Clients") && !Contains("the default"));
}

TEST_CASE("no time-out is named if the network causes the latency") {
  const std::string latency = GENERATE("1ms", "80ms");
  CHECK_THAT(report_on_defaults(lossy_register, "--set network.loss=0 --set network.latency=" + latency),
             Contains("Clients") && !Contains("the default"));
}

TEST_CASE("a time-out that dominates the delivery of messages is named") {
  CHECK_THAT(report_on_defaults(R"({"processes": 2, "protocol": "Tcp", "network": {"latency": "1ms", "loss": "5%"},
    "workload": [{"request": "Send", "by": 0, "to": 1, "start": "5s", "every": "500ms", "count": 300}],
    "until": "160s"})"),
             Contains("the default Tcp.shortest_timeout = 200ms dominates the latency"));
}

TEST_CASE("time-outs that depend on each other are named together") {
  CHECK_THAT(report_on_defaults(R"({"processes": 3, "protocol": "LogStateMachine", "network": {"latency": "1ms"},
    "workload": [{"start": "1s", "every": "20ms", "count": 100}],
    "faults": [{"at": "2s", "fault": "crash", "target": "leader"}], "until": "4s"})"),
             Contains("the defaults Raft.election_high = 300ms, Raft.election_low = 150ms and Raft.heartbeat = 50ms"));
}
