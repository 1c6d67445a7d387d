// Tests of the names by which `describe` and `list` find algorithms, and of the pages that `describe --page` prints.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>
#include <sstream>

#include "cli/describe/descriptions.hpp"
#include "cli/describe/name_search.hpp"
#include "cli/describe/reference_pages.hpp"
#include "protocols/catalog.hpp"
#include "sim/fault/fault.hpp"
#include "tests/cli/command.hpp"

namespace faultline::reference_test {
namespace {

using Catch::Contains;
using command::call;
using command::Ran;
using Names = std::vector<std::string>;

Names found_by(std::string_view words) {
  know_protocols();
  Names names;
  for (const Algorithm* algorithm : cli::algorithms_matching(words)) names.emplace_back(algorithm->name);
  return names;
}

std::string page_of(void (*print)(std::ostream&)) {
  std::ostringstream out;
  print(out);
  return out.str();
}

Names json_blocks(const std::string& page) {
  const std::string fence = "```json\n";
  Names blocks;
  for (std::size_t at = page.find(fence); at != page.npos; at = page.find(fence, at)) {
    at += fence.size();
    blocks.push_back(page.substr(at, page.find("```", at) - at));
  }
  return blocks;
}

TEST_CASE("an algorithm is found by the names of the field, whatever the case, hyphens and blanks", "[reference]") {
  const std::vector<std::pair<std::string, Names>> cases = {
      {"Bracha", {"AuthenticatedDoubleEchoBroadcast"}},
      {"bracha's broadcast", {"AuthenticatedDoubleEchoBroadcast"}},
      {"DYNAMO", {"QuorumStore"}},
      {"hinted hand-off", {"QuorumStore"}},
      {"read_repair", {"QuorumStore"}},
      {"sloppy quorums", {"QuorumStore"}},
      {"reed solomon", {"CodedStore"}},
      {"ReedSolomon", {"CodedStore"}},
      {"ABD", {"ReadImposeWriteConsultMajority", "ReadImposeWriteMajority"}},
      {"2pc", {"TwoPhaseCommit"}},
      {"Dolev-Strong", {"SignedMessages"}},
      {"dolev and strong", {"SignedMessages"}},
      {"phi accrual", {"PhiAccrual"}},
      {"Chandy\u2013Lamport", {"ChandyLamport", "SnapshotWithoutOrder"}},
      {"Liskov Castro", {"Pbft"}},
      {"Paxos", {"LeaderDrivenConsensus", "FastPaxos", "FlexiblePaxos", "LoggedLeaderDrivenConsensus", "MultiPaxos"}},
      {"axos", {}},
      {"--", {}}};
  for (const auto& [words, names] : cases) {
    INFO(words);
    CHECK(found_by(words) == names);
  }
}

TEST_CASE("each other name of an algorithm finds it", "[reference]") {
  know_protocols();
  std::size_t count = 0;
  for (const Algorithm* algorithm : catalog().algorithms()) {
    for (const std::string& name : cli::other_names_of(*algorithm)) {
      INFO(name);
      CHECK(std::ranges::count(found_by(name), algorithm->name) == 1);
      ++count;
    }
  }
  CHECK(count > 100);
}

TEST_CASE("a famous protocol that is said to be absent is absent, and its nearest one exists", "[reference]") {
  for (const cli::AbsentProtocol& absent : cli::absent_protocols()) {
    std::istringstream names{std::string(absent.names)};
    for (std::string name; std::getline(names >> std::ws, name, ',');) {
      INFO(name);
      CHECK(found_by(name) == Names{});
      CHECK_THAT(cli::say_absent(name), Contains("does not contain " + name + "."));
    }
    INFO(absent.nearest);
    CHECK((absent.nearest.empty() || catalog().algorithm(absent.nearest)));
  }
  CHECK(cli::say_absent("nonsense").empty());
}

TEST_CASE("describe explains one match, lists several, and admits what it lacks", "[reference]") {
  CHECK_THAT(call("describe hinted handoff").out, Catch::StartsWith("QuorumStore: ") && Contains("Dynamo"));
  CHECK_THAT(call("describe ben-or").out, Catch::StartsWith("BenOr: "));
  CHECK_THAT(call("describe reliable broadcast").out, Catch::StartsWith("ReliableBroadcast: a port"));
  const Ran several = call("describe ABD --json");
  CHECK(several.code == 0);
  CHECK(nlohmann::json::parse(several.out)["algorithms"].size() == 2);
  CHECK(call("list abd --names").out == "ReadImposeWriteConsultMajority\nReadImposeWriteMajority\n");
  for (const std::string command : {"describe", "list"}) {
    const Ran absent = call(command + " Logoot");
    CHECK(absent.code == 2);
    CHECK_THAT(absent.err, Contains("does not contain Logoot") && Contains("SharedText"));
  }
}

TEST_CASE("the exact name of a fault or of a list comes before the words of titles", "[reference]") {
  REQUIRE_FALSE(found_by("link").empty());
  CHECK_THAT(call("describe link").out, Catch::StartsWith("link: a fault"));
  REQUIRE_FALSE(found_by("faults").empty());
  CHECK_THAT(call("list faults").out, Catch::StartsWith("Faults: "));
}

TEST_CASE("a port is described with the fields of its events", "[reference]") {
  CHECK_THAT(call("describe PerfectLink").out, Contains("Send{to, message}") && Contains("Deliver{from, message}"));
  know_protocols();
  for (const PortInfo* port : catalog().ports()) {
    const auto about = cli::describe_port(*port);
    for (const auto& types : {port->requests, port->indications}) {
      for (const Type* type : types) {
        const std::string name(type->name.substr(type->name.rfind(':') + 1));
        INFO(type->name);
        if (type->size > 1) CHECK_FALSE(about["fields"].at(name).empty());
      }
    }
  }
}

TEST_CASE("the scenario of scenario.md runs as it expects", "[reference]") {
  const Names blocks = json_blocks(page_of(cli::print_scenario_page));
  REQUIRE(blocks.size() == 1);
  const command::Folder folder;
  CHECK(call("run --quiet " + folder.write("page.json", blocks[0])).code == 0);
}

TEST_CASE("each kind of fault has an example in faults.md that a scenario accepts", "[reference]") {
  const Names blocks = json_blocks(page_of(cli::print_faults_page));
  REQUIRE(blocks.size() == 1 + cli::fault_kinds().size());
  const command::Folder folder;
  std::string files;
  for (std::size_t i = 0; i < blocks.size(); ++i) {
    const std::string protocol = !blocks[i].contains(R"("corrupt")") ? "LogStateMachine" : "DijkstraRing";
    std::string system = R"("processes": 5, "protocol": ")" + protocol + '"';
    for_each_fault_kind([&]<class F>() {
      if (F::about.needs_machines && blocks[i].find(R"("fault": ")" + std::string(F::about.name)) != std::string::npos)
        system = R"("machines": {"api": {"command": "true"},
                                 "db": {"count": 2, "command": "true", "actions": {"compact": "true"}}})";
    });
    const std::string head = "{" + system + R"(, "until": "10s", "faults": [)";
    const std::string file = folder.write(std::to_string(i) + ".json", head + blocks[i] + "]}");
    if (!blocks[i].contains(R"("buggify")")) {
      files += " " + file;
    } else {  // its branch is in examples/reference, and that is the only problem here
      const std::string problems = call("check " + file).err;
      CHECK_THAT(problems, Contains("which no ctx.buggify of this program has"));
      CHECK(std::ranges::count(problems, '\n') == 1);
    }
  }
  const Ran checked = call("check" + files);
  INFO(checked.err);
  CHECK(checked.code == 0);
}

TEST_CASE("a plain text keeps its meaning in a table of Markdown", "[reference]") {
  CHECK(cli::markdown_text("a|b <c> 2 * 3\n`x|*`") == R"(a\|b \<c> 2 \* 3 `x\|*`)");
  CHECK(cli::markdown_text("in docs/ (`docs/guide/ci.md`)") == "in docs/ ([ci.md](../guide/ci.md))");
}

}  // namespace
}  // namespace faultline::reference_test
