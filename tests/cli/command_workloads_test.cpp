// faultline history check on the workloads of Jepsen and Maelstrom, from outside.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "tests/cli/command.hpp"
#include "tests/support/public_histories.hpp"

namespace faultline::command::workloads_test {

using Catch::Matchers::Contains;
using Catch::Matchers::StartsWith;

std::string event(int process, const std::string& type, const std::string& f, const std::string& value) {
  return "{:process " + std::to_string(process) + ", :type :" + type + ", :f :" + f + ", :value " + value + "}\n";
}
std::string does(const std::string& f, const std::string& value, const std::string& end = "ok") {
  return event(0, "invoke", f, value) + event(0, end, f, value);
}
std::string reads(const std::string& value) {
  return event(1, "invoke", "read", "nil") + event(1, "ok", "read", value);
}

/// The exit code, and then what the command printed, without the name of the file.
std::string judged(const std::string& text, const std::string& options) {
  const Folder folder;
  const std::string file = folder.write("h", text);
  const Ran ran = call("history check " + file + " --model " + options);
  const std::string printed = ran.out + ran.err;
  return std::to_string(ran.code) + (printed.starts_with(file) ? printed.substr(file.size()) : " " + printed);
}

std::string final_read(const std::string& value, const std::string& end = "ok") {
  return event(2, "invoke", "read", "nil, :final? true") + event(2, end, "read", value + ", :final? true");
}

const std::string moves = does("transfer", "{:from 0, :to 1, :amount 7}"), even = reads("{0 30, 1 30}");

TEST_CASE("each read of a bank has the same total, and the read that differs from the others is named") {
  CHECK_THAT(judged(even + moves + reads("{1 37, 0 23}"), "bank"),
             StartsWith("0: ok: no read has a wrong total or balance (bank), 2 reads checked\n") && Contains("60"));
  CHECK_THAT(judged(even + moves + reads("{0 23, 1 30}"), "bank"),
             StartsWith("1: violated: client 1's read() (line 5 to line 6) sums to 53, expected 60: {0 23, 1 30}\n"));
  CHECK_THAT(judged(reads("{0 23, 1 30}") + even + even, "bank"),
             Contains("(line 1 to line 2) sums to 53, expected 60"));
  CHECK_THAT(judged(even + even, "bank --total-amount 100"),
             Contains("sums to 60, expected 100") && Contains("2 reads have this error"));
  CHECK_THAT(judged(even + reads("nil"), "bank"), Contains("sums to 0, expected 60"));
  CHECK_THAT(judged(reads("[30 30]") + moves + reads("[23 30]"), "bank"), Contains("sums to 53, expected 60"));
  CHECK_THAT(judged(even + reads("{0 60}") + reads("{0 30.0, 1 30N}"), "bank"), StartsWith("0: ok"));
}

TEST_CASE("the balances of a bank may be rows or stand in quotes, and reads that never change get a note") {
  CHECK_THAT(judged(even + reads("[[1 35] [0 25]]") + reads(R"({0 "20", 1 "40"})"), "bank"),
             StartsWith("0: ok") && !Contains("No two reads differ"));
  CHECK_THAT(judged(even + reads(R"([[1 "35"] [0 24]])"), "bank"), Contains("sums to 59, expected 60"));
  CHECK_THAT(judged(even + moves + even, "bank"), StartsWith("0: ok") && Contains("No two reads differ"));
}

TEST_CASE("a counter that converges is judged by its final reads") {
  const std::string adds = does("add", "5") + does("add", "-2", "info") + reads("0");
  for (const char* sum : {"3", "5"}) CHECK_THAT(judged(adds + final_read(sum), "pn-counter"), StartsWith("0: ok"));
  CHECK_THAT(judged(adds + final_read("4"), "pn-counter"), StartsWith("1") && Contains("only other sums from 3 to 5"));
  for (const char* model : {"counter", "counter-bounds"})
    CHECK_THAT(judged(adds + final_read("5"), model), StartsWith("1") && Contains("pn-counter"));
  std::string many;
  for (int bit = 1; bit < 40; ++bit) many += does("add", std::to_string(std::int64_t{1} << bit), "info");
  CHECK_THAT(judged(many + final_read("2"), "pn-counter"), StartsWith("3") && Contains("too many different sums"));
}

TEST_CASE("a bank has no negative balance unless it is allowed, and no unexpected account") {
  const std::string overdrawn = even + reads("{0 61, 1 -1}");
  CHECK_THAT(judged(overdrawn, "bank"), StartsWith("1") && Contains("has a negative balance in the account 1"));
  CHECK_THAT(judged(overdrawn, "bank --allow-negative-balances"), StartsWith("0: ok"));
  CHECK_THAT(judged(even + reads("{0 60, 1 nil}"), "bank"), Contains("has no number for the account 1"));
  CHECK_THAT(judged(even + reads("60"), "bank"), Contains("is not a map of accounts to balances: 60"));
  CHECK_THAT(judged(even + reads("{0 30, 2 30}"), "bank"), Contains("has the unexpected account 2"));
  CHECK_THAT(judged(even + reads("{0 30, 2 30}"), "bank --accounts '[0 1 2]'"), StartsWith("0: ok"));
  CHECK_THAT(judged(even, "bank --accounts '[0]'"), Contains("has the unexpected account 1"));
  CHECK_THAT(judged(reads(R"({"0" 60})") + moves + reads(R"({"0" 53, "1" 7})"), "bank"), StartsWith("0: ok"));
}

TEST_CASE("a workload in which nothing could have failed is not ok") {
  const std::pair<std::string, std::string> cases[] = {
      {moves, "bank"},
      {moves + reads("{}") + reads("nil"), "bank"},
      {moves + even, "bank --allow-negative-balances"},
      {does("add", "1"), "set-full"},
      {does("add", "1", "fail") + does("add", "1", "info") + reads("0"), "counter-bounds"},
      {does("add", "1") + reads("1"), "pn-counter"},
      {reads("[]") + does("broadcast", "1"), "set"},
      {does("broadcast", "1", "info") + reads("[]"), "broadcast"},
      {does("add", "1"), "counter-bounds"}};
  for (const auto& [text, options] : cases)
    CHECK_THAT(judged(text, options), StartsWith("3: inconclusive: not exercised"));
  const std::string most = "9223372036854775807";
  const std::pair<std::string, std::string> open[] = {
      {even + reads("{0 29.5, 1 30}"), "bank"},
      {even + reads("{0 " + most + ", 1 " + most + "}"), "bank"},
      {even + even + does("audit", "[2 60]"), "bank"},
      {does("broadcast", "1") + does("remove", "1") + reads("[1]"), "set"},
      {does("add", most) + does("add", most) + reads("-2"), "counter-bounds"}};
  for (const auto& [text, options] : open) CHECK_THAT(judged(text, options), StartsWith("3: inconclusive: undecided"));
}

TEST_CASE("a bank with audits is judged for linearizability, and a transfer of another form is refused") {
  const std::string transfer = does("transfer", "[0 1 7]");
  CHECK_THAT(judged(transfer + does("audit", "[2 20]"), "bank"), StartsWith("0: ok: linearizable (bank)"));
  CHECK_THAT(judged(transfer + transfer, "bank"), StartsWith("1: violated"));
  for (const char* wrong : {"5", "[0 1]", "[0 1 :x]", "{:from 0, :amount 1}"})
    CHECK_THAT(judged(does("transfer", wrong), "bank"), StartsWith("2:1:") && Contains("transfer takes {:from 0"));
  CHECK_THAT(judged(even, "bank --total-amount 1.5"), StartsWith("2") && Contains("takes an integer"));
  CHECK_THAT(judged(even, "bank --accounts 8"), StartsWith("2") && Contains("takes a list"));
  CHECK_THAT(judged(even, "register --allow-negative-balances"), StartsWith("2") && Contains("for --model bank"));
  const Folder folder;
  CHECK_THAT(judged(even, "bank --svg " + (folder / "h.svg")), StartsWith("2") && Contains("bank has none"));
}

TEST_CASE("a set that converges may have stale reads, but loses and invents no element") {
  for (const auto& [f, model] : {std::pair{"add", "set-full"}, {"broadcast", "broadcast"}, {"broadcast", "set"}}) {
    INFO(model);
    const std::string sent = does(f, "5") + does(f, "6");
    CHECK_THAT(judged(sent + reads("nil") + reads("[6 5]"), model),
               StartsWith("0: ok: no element is lost") && Contains("2 elements checked") && Contains("stale"));
    CHECK_THAT(judged(sent + reads("#{5 6}") + reads("#{6}"), model),
               StartsWith("1: violated: 5 is lost") && Contains("(line 7 to line 8), lacks it"));
    CHECK_THAT(judged(sent + reads("[]"), model), Contains("2 elements have this error: 5 6."));
    CHECK_THAT(judged(sent + reads("[5 6 7]") + reads("[5 6]"), model), Contains("7 is invented"));
    CHECK_THAT(judged(sent + reads("[5 6 5]"), model), Contains("5 is duplicated"));
    CHECK_THAT(judged(sent + reads("5") + reads("[5 6]"), model), Contains("is not a list of elements: 5"));
    CHECK_THAT(judged(sent + reads("[5 6]"), model + std::string(" --initial '[4]'")), Contains("4 is lost"));
    CHECK_THAT(judged(sent + final_read("[5]") + reads("[5 6]"), model),
               StartsWith("1: violated: 6 has not reached all"));
    CHECK_THAT(judged(sent + reads("[5 6]") + final_read("nil", "fail"), model),
               StartsWith("3") && Contains("no final read"));
    CHECK_THAT(judged(sent + event(2, "invoke", "read", "nil") + event(2, "ok", "read", "[5]") + reads("[5 6]"), model),
               StartsWith("0") && Contains("the last read of some client lacks: 1."));
  }
}

TEST_CASE("sets and counters are linearizable unless the user chooses the weaker workload") {
  CHECK_THAT(judged(does("add", "5") + reads("[]") + reads("[5]"), "set"),
             StartsWith("1: violated") && Contains("--model set-full accepts"));
  const std::string goes_back = does("add", "5", "info") + reads("5") + reads("0");
  CHECK_THAT(judged(goes_back, "counter"), StartsWith("1: violated") && Contains("--model counter-bounds accepts"));
  CHECK(judged(goes_back, "counter-bounds") ==
        "0: ok: each read is within its bounds (counter-bounds), 2 reads checked\n");
  CHECK_THAT(judged(goes_back + reads("6"), "counter"), !Contains("accepts"));
  CHECK(judged(goes_back + reads("6"), "counter-bounds") ==
        "1: violated: client 1's read() (line 7 to line 8) returned 6, but the adds allow only 0 to 5.\n");
  CHECK_THAT(judged(goes_back, "counter-bounds --initial 1"), Contains("returned 0, but the adds allow only 1 to 6"));
}

TEST_CASE("each key of a workload is judged by itself, and JSON names the read and the elements") {
  const auto read_key = [](const std::string& key, const std::string& value) {
    return event(1, "invoke", "read", "[" + key + " nil]") + event(1, "ok", "read", "[" + key + " " + value + "]");
  };
  const std::string two = does("add", "[1 5]") + does("add", "[2 6]") + read_key("1", "#{5}");
  CHECK_THAT(judged(two + read_key("2", "#{6}"), "set-full"), StartsWith("0: ok"));
  const auto json = nlohmann::json::parse(judged(two + read_key("2", "#{}"), "set-full --json").substr(1)).at(0);
  CHECK(json.at("verdict") == "violated");
  CHECK(json.at("workload") == "set-full");
  REQUIRE(json.at("errors").size() == 1);
  CHECK(json["errors"][0].at("name") == "lost");
  CHECK(json["errors"][0].at("read").at("returned_line") == 8);
  CHECK(json["errors"][0].at("elements").at(0) == "6");
}

TEST_CASE("floats, big integers and maps are values of registers, sets, queues and transactions") {
  const char* const values[][3] = {{"1.5", "1.50", "1.25"},  // a value, the same one, another one
                                   {"18446744073709551616", "18446744073709551616N", "18446744073709551617N"},
                                   {"{:a 1, :b [2]}", "{:b [2], :a 1}", "{:a 1, :b [3]}"}};
  for (const auto& [value, same, other] : values)
    for (const std::string told : {same, other}) {
      INFO(value << " and " << told);
      const auto verdict = StartsWith(told == same ? "0: ok" : "1: violated");
      CHECK_THAT(judged(does("write", value) + reads(told), "register"), verdict);
      CHECK_THAT(judged(does("write", value) + does("cas", "[" + told + " 1]"), "cas-register"), verdict);
      CHECK_THAT(judged(does("add", value) + reads("[" + told + "]"), "set"), verdict);
      CHECK_THAT(judged(does("enqueue", value) + does("dequeue", told), "queue"), verdict);
      CHECK_THAT(judged(does("txn", "[[:w 1 " + std::string(value) + "]]") + does("txn", "[[:r 1 " + told + "]]"),
                        "rw-register"),
                 verdict);
    }
}

// Hidden, because Catch2 2 cannot skip a case: tests.cmake has a test of its own for it.
TEST_CASE("the public histories of elle-cli, Elle and Jepsen's tutorial have their verdicts", "[.][public-histories]") {
  const auto folder = faultline::testing::public_histories("public");
  if (!folder) return;
  const std::pair<const char*, int> cases[] = {
      {"elle-cli/bank.edn --model bank", 0},
      {"elle-cli/bank.json --model bank", 0},
      {"elle-cli/bank-neg.edn --model bank", 0},
      {"elle-cli/bank-negative-balances.json --model bank", 1},
      {"elle-cli/bank-negative-balances.json --model bank --allow-negative-balances", 0},
      {"elle-cli/list-append-gh-30.edn --model list-append --level serializable", 1},
      {"elle-cli/paper-example.json --model list-append", 1},
      {"elle-cli/long-fork.edn --model rw-register", 1},
      {"elle-cli/rw-register.json --model rw-register", 1},  // published as valid, but nobody wrote the 3 that it reads
      {"elle-cli/set.edn --model set", 0},
      {"elle/si-without-g-single.edn --model list-append --level snapshot-isolation", 0},
      {"elle/si-without-g-single.edn --model list-append --level serializable", 1},
      {"etcd-tutorial/good.edn --model cas-register", 0},
      {"etcd-tutorial/good.txt --model cas-register", 0},
      {"etcd-tutorial/bad.edn --model cas-register", 1},
      {"etcd-tutorial/bad.txt --model cas-register", 1}};
  for (const auto& [arguments, code] : cases) {
    const Ran ran = call("history check " + (*folder / "public" / arguments).string());
    INFO(arguments << ": " << ran.out << ran.err);
    CHECK(ran.code == code);
  }
}

}  // namespace faultline::command::workloads_test
