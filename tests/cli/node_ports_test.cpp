// Each property of each port of nodes/ is violated by the answers of a wrong program. tests/nodes/check runs real
// programs, also mute and refusing ones for each workload.
#include <catch2/catch.hpp>

#include "machines/computer/ports.hpp"
#include "machines/group/history_lines.hpp"
#include "nodes/catalog.hpp"
#include "nodes/node.hpp"
#include "nodes/ports.hpp"
#include "protocols/catalog.hpp"
#include "sim/process/item.hpp"
#include "tests/check/script.hpp"

namespace faultline::testing {
namespace {

Item item_number(std::uint64_t number) { return {p0, number, ""}; }

void answer_wrongly(Script<EchoService>& h, std::string_view check) {
  h.at(10, p0, EchoService::Echo{"a"});
  if (check == "SAME") h.at(20, p0, EchoService::Echoed{"b"});
}

void answer_wrongly(Script<UniqueIdService>& h, std::string_view check) {
  for (const ProcessId p : {p0, p1}) {
    h.at(10, p, UniqueIdService::Generate{});
    if (check == "UNIQUE") h.at(10, p, UniqueIdService::Generated{"7"});
  }
}

template <class Port>
  requires requires { typename Port::Added; }
void answer_wrongly(Script<Port>& h, std::string_view check) {
  h.at(10, p0, typename Port::Add{2}).at(20, p0, typename Port::Added{2});
  for (const ProcessId p : {p0, p1, p2}) h.at(900, p, typename Port::Value{check == "BOUNDS" ? 3 : 0});
}

/// Process 0 writes a key. Then process 1 reads nothing there, or a value that nobody has written.
void answer_wrongly(Script<TransactionService>& h, std::string_view check) {
  using Port = TransactionService;
  constexpr Port::Step write{true, 0}, read{false, 0}, other{false, 1};
  h.at(0, p0, NodeReport::Promised{"list-append", "serializable"});
  h.at(10, p0, Port::Transact{{write, other, other}, item_number(1)}).at(20, p0, Port::Committed{});
  Port::Committed answer;
  if (check == "ISOLATED") answer.reads[0] = {7};
  h.at(30, p1, Port::Transact{{read, other, other}, item_number(2)}).at(40, p1, answer);
}

/// Process 0 sends two messages to log 0, and then process 1 polls it.
void answer_wrongly(Script<MessageLogs>& h, std::string_view check) {
  using Port = MessageLogs;
  const std::int64_t first = check == "MONOTONIC" ? 2 : check == "OFFSET" ? 1 : 0;
  h.at(10, p0, Port::Send{0, item_number(1)}).at(11, p0, Port::Sent{first});
  h.at(12, p0, Port::Send{0, item_number(2)}).at(13, p0, Port::Sent{1});
  Port::Polled polled{{{"0", 0}}, {}};
  if (check == "NOSKIP") polled.logs["0"] = {{1, number_of_item(item_number(2))}};
  if (check == "NOCREATE") polled.logs["0"] = {{2, number_of_item(item_number(3))}};
  h.at(20, p1, Port::Poll{}).at(21, p1, polled);
}

template <class Port>
  requires std::is_same_v<Port, LinuxServers> || std::is_same_v<Port, LinuxClients>
void answer_wrongly(Script<Port>& h, std::string_view check) {
  constexpr int exit_code_1 = 256;
  h.at(0, p0, MachineReport::Booted{.machine = "db", .commands = 1, .must_not_deadlock = true});
  h.at(0, p0, MachineReport::Started{0, false});
  if (check == "FINISHES") {
    h.run.quiescent = true;
    return h.run.unfinished.push_back({p0, "MPI_Recv(source 1, tag 0)"});
  }
  for (const char* const line : {"sum 1", "sum 2"}) h.at(4, p0, MachineReport::WroteAgreedText{"db", "sum", line});
  for (const ProcessId p : {p0, ProcessId{1}})
    if (check == "EXCLUSIVE") h.at(4, p, MachineReport::WroteExclusiveText{"leads", "", "leads", true, false});
  if (check == "LOGS") h.at(5, p0, MachineReport::WroteForbiddenText{"panic", "panic: no log"});
  if constexpr (std::is_same_v<Port, LinuxClients>) {
    using namespace std::chrono_literals;
    h.at(0, p0, HistoryReport::Declared{"db", "register", "", "", 1ms, false, Time{1ms}, Time{1s}});
    const auto event = [](const std::string& type) {
      return HistoryReport::Line{0, R"({"f": "read", "value": 7, "type": ")" + type + "\"}"};
    };
    h.at(6, p0, event("invoke")).at(9, p0, event("ok"));
  }
  h.at(10, p0, MachineReport::Ended{0, "server", exit_code_1, "", false, false});
}

/// Returns the names of the ports.
template <class... Ports> std::set<std::string_view> check_each_property_breaks() {
  const auto check_port = []<class Port>(std::type_identity<Port>) {
    for (const Property& property : Port::properties) {
      INFO(reflect::type_name<Port>() << " " << property.check);
      Script<Port> h;
      answer_wrongly(h, property.check);
      CHECK(h.finding(property.check).verdict == Verdict::Violated);
    }
  };
  (check_port(std::type_identity<Ports>{}), ...);
  return {reflect::type_name<Ports>()...};
}

/// The ports with properties that only programs provide. The catalogue stays as it is, because other tests count on it.
std::set<std::string_view> ports_of_programs() {
  const Catalog before = std::exchange(catalog(), {});
  know_protocols();
  know_checkers();
  const Catalog without_programs = catalog();
  know_nodes();
  std::set<std::string_view> names;
  for (const PortInfo* port : catalog().ports())
    if (!without_programs.port(port->name) && !port->properties.empty()) names.insert(port->name);
  catalog() = before;
  return names;
}

}  // namespace

TEST_CASE("each property of each port of programs can be violated") {
  const auto all = ports_of_programs();
  const auto tried = check_each_property_breaks<EchoService, UniqueIdService, GrowingCounter, SignedCounter,
                                                TransactionService, MessageLogs, LinuxServers, LinuxClients>();
  CHECK(tried == all);
}

TEST_CASE("a history of machines is undecided if the search for an order reaches its limit") {
  REQUIRE(ports_of_programs().contains("LinuxClients"));
  const auto judged_with = [](std::uint64_t most_search) {
    Script<LinuxClients> h;
    h.run.most_search = most_search;
    h.at(0, p0, HistoryReport::Declared{"own", "register", "", "", {}, false, {}, h.run.end, "own"});
    int ms = 0;
    for (int round = 0; round < 20; ++round) {  // the values repeat, so that only a search can find the order
      for (const std::string function : {"write", "read"}) {
        for (const std::string type : {"invoke", "ok"}) {
          for (const int process : {0, 1}) {
            const std::string value = std::to_string(function == "write" ? process : round % 2);
            h.at(++ms, p0,
                 HistoryReport::Line{0, R"({"process": )" + std::to_string(process) + R"(, "type": ")" + type +
                                            R"(", "f": ")" + function + R"(", "value": )" + value + "}"});
          }
        }
      }
    }
    return h.finding("HISTORY");
  };
  CHECK(judged_with(1'000'000).verdict == Verdict::Ok);
  const Finding cut_short = judged_with(1);
  CHECK(cut_short.verdict == Verdict::Inconclusive);
  CHECK(cut_short.reason == Reason::Undecided);
}

}  // namespace faultline::testing
