// What `history check` says about the way in which it read a file.
#include <catch2/catch.hpp>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "tests/cli/command.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;

namespace {

std::string operation_between(int process, const std::string& f, int value, int from, int to) {
  const std::string same = "{:process " + std::to_string(process) + " :f :" + f + " :value " + std::to_string(value);
  return same + " :type :invoke :time " + std::to_string(from) + "}\n" + same + " :type :ok :time " +
         std::to_string(to) + "}\n";
}

}  // namespace

TEST_CASE("history check says how many events it skipped and why, beside each kind of verdict") {
  const Folder folder;
  const std::string nemesis = "a line\n:nemesis :info :start nil\n:nemesis :info :stop nil\n";
  const std::pair<std::string, std::string> cases[] = {
      {"register", "0 :invoke :read nil\n0 :ok :read 1\n"},
      {"list-append", "0 :invoke :txn [[:r 1 nil]]\n0 :ok :txn [[:r 1 nil]]\n"},
      {"set-full", "0 :invoke :add 1\n0 :ok :add 1\n0 :invoke :read nil\n0 :ok :read #{1}\n"}};
  for (const auto& [model, events] : cases) {
    INFO(model);
    const std::string check = "history check - --model " + model + " <" + folder.write("history.txt", nemesis + events);
    CHECK_THAT(call(check).out, Catch::EndsWith("\n  skipped 2 events: the nemesis is not a client\n"
                                                "  skipped 1 line of the log: not an event\n"));
    CHECK(nlohmann::json::parse(call(check + " --json").out)[0]["skipped"] ==
          nlohmann::json::parse(
              R"({"events": 2, "reasons": [{"events": 2, "why": "the nemesis is not a client"}], "lines": 1})"));
    const Ran clean = call("history check " + folder.write("clean.txt", events) + " --json --model " + model);
    CHECK(nlohmann::json::parse(clean.out)[0]["skipped"]["events"] == 0);
  }
}

TEST_CASE("history check sorts by time, and claims no violation that rests on the order of equal times") {
  const Folder folder;
  const std::string start = operation_between(1, "write", 2, 2, 5) + operation_between(1, "read", 2, 5, 6) +
                            operation_between(0, "write", 1, 0, 1) + operation_between(2, "read", 1, 2, 5);
  const auto check = [&](int stale_read, const std::string& options = "") {
    const std::string file = folder.write("h.edn", start + operation_between(2, "read", 1, stale_read, 9));
    return call("history check " + file + " --model register" + options);
  };
  CHECK(check(7).code == 1);
  CHECK_THAT(check(7).out, Contains("\n  note: the events are sorted by time, because it goes back in line 5"));
  CHECK(check(7, " --order lines").code == 0);
  const Ran tied = check(5);
  CHECK(tied.code == 3);
  CHECK_THAT(tied.out, Contains("inconclusive: the verdict depends on the order of events with equal times"));
  CHECK_THAT(check(7, " --order time").err, Contains("--order takes lines or times, found \"time\""));
}

TEST_CASE("the file of one client in a report of etcd is not judged alone") {
  const Folder folder;
  const std::string read = R"({"Input": {"Type": "range", "Range": {"Start": "a"}}, "Call": 1,
                              "Output": {"Range": {}, "Revision": 1}, "Return": 2})";
  std::filesystem::create_directory(folder / "client-1");
  const std::string check = "history check " + folder.write("client-1/operations.json", read) + " --model etcd";
  CHECK(call(check).code == 0);
  std::filesystem::create_directory(folder / "client-2");
  folder.write("client-2/operations.json", read);
  const Ran alone = call(check);
  CHECK(alone.code == 2);
  CHECK_THAT(alone.err, Contains("client-*/operations.json"));
}
