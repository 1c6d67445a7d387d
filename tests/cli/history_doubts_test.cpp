// `history check` gives no verdict that depends on a guess about the meaning of a file.
#include <catch2/catch.hpp>

#include <regex>
#include "tests/cli/command.hpp"

using namespace faultline::command;
using Catch::Matchers::Contains;

namespace {

/// `operation` is such as ":f :read :value 1".
std::string event_with(int process, const std::string& type, const std::string& operation, const std::string& more) {
  return "{:process " + std::to_string(process) + " :type :" + type + " " + operation + " " + more + "}\n";
}
std::string write_with(int process, int value, const std::string& at_call, const std::string& at_answer = "") {
  const std::string operation = ":f :write :value " + std::to_string(value);
  return event_with(process, "invoke", operation, at_call) + event_with(process, "ok", operation, at_answer);
}
std::string read_with(int process, int value, const std::string& at_call, const std::string& at_answer = "") {
  return event_with(process, "invoke", ":f :read", at_call) +
         event_with(process, "ok", ":f :read :value " + std::to_string(value), at_answer);
}

/// The same events as JSON, which has no schema for further fields.
std::string as_json_events(const std::string& edn) {
  const std::string fields = std::regex_replace(edn, std::regex(R"(:([\w-]+) (:?\w+))"), R"("$1": $2,)");
  return std::regex_replace(fields, std::regex(R"(:(\w+))"), R"("$1")");
}

Ran check_text(const std::string& text, const std::string& options = "", const std::string& model = "register") {
  const Folder folder;
  return call("history check " + folder.write("history", text) + " --model " + model + " " + options);
}

void check_open(const std::string& text, const std::string& question, const std::string& model = "register") {
  const Ran ran = check_text(text, "", model);
  INFO(text);
  CHECK(ran.code == 3);
  CHECK_THAT(ran.out, Contains(question));
}

}  // namespace

TEST_CASE("history check gives no verdict that another key would change") {
  const auto three = [](const std::string& name, int read) {
    return write_with(0, 1, ":" + name + " :x") + write_with(0, 2, ":" + name + " :y") +
           read_with(1, read, ":" + name + " :x");
  };
  for (const std::string name : {"k", "objectId", "planet", "user_id", "url"}) {
    check_open(as_json_events(three(name, 1)), "use --field key=" + name + " or --field key=none");
    check_open(as_json_events(three(name, 2)), "whether the field " + name + " is the key");
  }
  for (const std::string name : {"k", "objectId", "user_id"})
    for (const int read : {1, 2}) check_open(three(name, read), "--field key=" + name);
  CHECK(check_text(three("k", 1), "--key-field k").code == 0);
  CHECK(check_text(three("k", 2), "--key-field k").code == 1);
  CHECK(check_text(three("k", 1), "--key-field none").code == 1);
  CHECK(check_text(three("k", 3)).code == 1);
  CHECK_THAT(check_text(three("k", 1), "--key-field q").err, Contains(":1:1: found an event without the field q"));
  check_open(write_with(0, 1, ":reg 1") + read_with(1, 1, ":reg 2"), "--field key=reg");
  check_open(write_with(0, 1, "") + read_with(1, 1, ":k 0"), "--field key=k");

  for (const std::string name : {"node", "debug", "client-id", "retryCount", "latency_ms"}) {
    CHECK(check_text(as_json_events(three(name, 1))).code == 1);
    CHECK(check_text(as_json_events(three(name, 2))).code == 0);
  }
  CHECK(check_text(as_json_events(write_with(0, 1, ":id 1") + read_with(1, 1, ":id 2"))).code == 0);
}

TEST_CASE("history check gives no verdict that another time would change") {
  for (const std::string start : {"", "1.", "\"2024-01-06T15:07:52."}) {
    const auto at = [&](int time) { return ":t " + start + std::to_string(time) + (start.size() > 2 ? "Z\"" : ""); };
    const std::string before = write_with(0, 1, at(1), at(2)) + read_with(2, 1, at(5), at(6));
    const std::string stale = before + write_with(1, 2, at(3), at(4));
    check_open(stale, "use --field time=t or --field time=none");
    CHECK(check_text(stale, "--time-field t").code == 1);
    CHECK(check_text(stale, "--time-field none").code == 0);
    CHECK(check_text(stale, "--order lines").code == 0);
    CHECK(check_text(before + write_with(1, 1, at(3), at(4))).code == 0);
  }
  const std::string zones = read_with(1, 1, R"(:t "2024-01-06T10:00:03Z")", R"(:t "2024-01-06T05:00:04-05:00")") +
                            write_with(0, 1, R"(:t "2024-01-06T11:00:01+01:00")", R"(:t "2024-01-06 10:00:02")");
  CHECK(check_text(write_with(0, 1, R"(:t "2024-01-06 11:00:01.5 +0100 CET")", R"(:t "2024-01-06 10:00:02,5")") +
                       read_with(1, 1, ":t -9", ":t -8"),
                   "--time-field t")
            .code == 1);
  CHECK(check_text(zones, "--time-field t").code == 0);
  CHECK_THAT(check_text(write_with(0, 1, ":t :noon"), "--time-field t").err,
             Contains("a time must be a number, or a date"));
}

TEST_CASE("history check tries a key and a time together, and a time of any form in joined logs") {
  const auto at = [](const std::string& key, int time) { return ":k :" + key + " :t " + std::to_string(time); };
  check_open(write_with(0, 1, at("x", 10), at("x", 11)) + read_with(1, 1, at("x", 50), at("x", 51)) +
                 write_with(2, 2, at("x", 20), at("x", 21)) + write_with(3, 1, at("y", 30), at("y", 31)),
             "and on whether the field t is the time");
  using Pair = std::pair<std::string, std::string>;
  for (const auto& [start, end] : {Pair{":epoch ", ""}, {":at \"12:00:", ",5\""}, {":at {:seconds ", "}"}})
    check_open(write_with(0, 1, start + "9" + end) + read_with(1, 1, start + "50" + end) +
                   write_with(2, 2, start + "20" + end),
               "is the time; use --field time=");
}

TEST_CASE("a member that only repeats the function or the client does not spoil an ok") {
  CHECK(check_text(as_json_events(write_with(0, 1, ":verb :put") + write_with(1, 2, ":verb :put") +
                                  read_with(1, 2, ":verb :get")))
            .code == 0);
  const std::string start = write_with(0, 1, ":own :a") + write_with(1, 2, ":own :b");
  CHECK(check_text(as_json_events(start + read_with(0, 2, ":own :a"))).code == 0);
  check_open(as_json_events(start + read_with(0, 1, ":own :a")), "whether the field own is the key");
}

TEST_CASE("a member is no key if several reads return what was written under its other values") {
  std::string text;
  for (int value = 1; value <= 3; ++value) {
    if (value == 3) check_open(text, "whether the field endpoint is the key");
    text += as_json_events(write_with(0, value, ":endpoint " + std::to_string(value % 2)) +
                           read_with(0, value, ":endpoint " + std::to_string(1 - value % 2)));
  }
  CHECK(check_text(text).code == 0);
  CHECK(check_text(text + as_json_events(read_with(0, 2, ":endpoint 0"))).code == 1);
}

TEST_CASE("a store that mixes up its keys is not ok, if the member has the name of a key") {
  for (const std::string name : {"k", "object", "tenant"}) {
    std::string text;
    for (int value = 1; value <= 5; ++value)
      text += write_with(0, value, ":" + name + " :x") + read_with(0, value, ":" + name + " :y");
    check_open(text, "whether the field " + name + " is the key");
    CHECK(check_text(text, "--key-field " + name).code == 1);
  }
}

TEST_CASE("history check finds a time that only answers have, also if the first answer lacks it") {
  for (const std::string name : {"ts", "timestamp", "end"}) {
    const auto at = [&](int time) { return ":" + name + " " + std::to_string(time); };
    const std::string stale = write_with(0, 1, "", at(1)) + read_with(2, 1, "", at(5)) + write_with(1, 2, "", at(3));
    check_open(stale, name + " is the time");
    check_open(write_with(0, 7, "") + stale, name + " is the time");
    CHECK(check_text(stale, "--order lines").code == 0);
  }
}

TEST_CASE("an operation may have begun long before the time of its answer") {
  // The first read sees the write of 2, which is answered after the write of 3.
  check_open(read_with(0, 2, "", ":ts 1") + write_with(0, 3, "", ":ts 2") + read_with(0, 3, "", ":ts 4") +
                 write_with(1, 2, "", ":ts 3"),
             "ts is the time");
  // The read of 2 has no time, so it may have lasted until the write began. With equal times, either may be first.
  for (const std::string at_read : {"", ":ts 5"})
    check_open(read_with(0, 1, "", ":ts 2") + read_with(0, 2, "", at_read) + write_with(1, 1, "", ":ts 1") +
                   write_with(1, 3, "", ":ts 5") + write_with(1, 2, "", ":ts 6"),
               "ts is the time");
}

TEST_CASE("a time in answers may repeat or be missing, and a single remark is no time") {
  check_open(write_with(0, 1, "", ":ts 1") + write_with(0, 1, "", ":ts 1") + write_with(0, 1, "") +
                 read_with(2, 1, "", ":ts 5") + write_with(1, 2, "", ":ts 3"),
             "ts is the time");
  CHECK(check_text(write_with(0, 1, "") + write_with(0, 2, "", R"(:note "2 tries")") + read_with(1, 1, "")).code == 1);
}

TEST_CASE("history check finds a time in a map and in answers, and gives advice that can be followed") {
  const auto at = [](int time) {
    return ":meta {:id " + std::to_string(time % 3) + " :ts " + std::to_string(time) + "}";
  };
  const std::string inner =
      write_with(0, 1, at(1), at(2)) + read_with(2, 1, at(6), at(7)) + write_with(1, 2, at(4), at(5));
  check_open(inner, "is the time");
  CHECK(check_text(inner, "--time-field meta.ts").code == 1);
  const std::string ends =
      write_with(0, 1, "", ":end 1") + read_with(2, 1, "", ":end 5") + write_with(1, 2, "", ":end 3");
  check_open(ends, "end is the time; use --field time=none if it is not");
  CHECK(check_text(ends, "--time-field none").code == 0);
  CHECK_THAT(check_text(write_with(0, 1, R"(:ts "12:00:02")") + write_with(1, 1, R"(:ts "12:00:01")")).err,
             Contains("previous event; sort the lines"));
}

TEST_CASE("history check gives no verdict that depends on whether an Output is an error") {
  const auto text = [](const std::string& of_write, const std::string& of_read) {
    return R"({"Op": "write", "Value": 1, "Call": 1, "Return": 2} {"Op": "read", "Call": 3, "Return": 4, "Output": 1})"
           R"({"Op": "write", "Value": 2, "Call": 5, "Return": 6, "Output": )" +
           of_write + R"(} {"Op": "read", "Call": 7, "Return": 8, "Output": )" + of_read + "}";
  };
  check_open(text("{}", R"({"Err": "HIT", "Value": 1})"), "a read with an Error and a value");
  for (const std::string read : {R"({"Err": "HIT", "Value": 2})", R"({"Err": "late", "Value": 0})"})
    CHECK(check_text(text("{}", read)).code == 0);
  for (const std::string output : {"503", "-1", R"({"Value": "broken pipe"})"}) {
    check_open(text(output, "1"), "the Output of a write is an error");
    CHECK(check_text(text(output, "2")).code == 0);
  }
  for (const std::string output : {"200", "1", R"({"Value": "OK"})"}) CHECK(check_text(text(output, "1")).code == 1);
}

TEST_CASE("history check asks for the order if clocks may be skewed, and sorts logs that were joined") {
  const std::string first = write_with(0, 1, ":time 100", ":time 110"),
                    third = write_with(0, 2, ":time 140", ":time 150");
  const std::string second = read_with(1, 1, ":time 20", ":time 30"), fourth = read_with(1, 2, ":time 60", ":time 70");
  const std::string skewed = first + second + third + fourth;
  check_open(skewed, "use --order times if the clients have a common clock, or else --order lines");
  CHECK(check_text(skewed, "--order lines").code == 0);
  CHECK(check_text(skewed, "--order times").code == 1);
  CHECK(check_text(first + third + second + fourth).code == 1);
  CHECK(check_text(first + second + third + read_with(1, 3, ":time 60", ":time 70")).code == 1);
  check_open(event_with(0, "invoke", ":f :write :value 1", ":time 100") + second +
                 event_with(0, "ok", ":f :write :value 1", ":time 110"),
             "whether the lines or the times define the order");
}

TEST_CASE("history check gives no verdict that the rest of a cut value would change") {
  const auto log = [](const std::string& f, const std::string& first, const std::string& second,
                      const std::string& end) {
    const auto both = [&](const std::string& v) {
      return "0 :invoke " + f + " " + v + "\n0 :ok " + f + " " + v + "\n";
    };
    return both(first) + both(second) + "1 :invoke :read nil\n1 :ok :read " + end;
  };
  const std::string question = "at the end of the file, in line 6, is truncated; add a line break";
  check_open(log(":write", "5", "123", "12"), question);
  check_open(log(":write", "123", "12", "12"), question);
  check_open(log(":write", ":a", ":abc", ":ab"), question);
  check_open(log(":add", "100", "23", "12"), question, "counter");
  CHECK(check_text(log(":write", "5", "123", "12\n")).code == 1);
  CHECK(check_text(log(":write", "5", "123", "123")).code == 0);
  CHECK(check_text(log(":write", "5", "123", "5")).code == 1);
  CHECK_THAT(check_text(log(":write", "5", "123", "ni")).err, Contains(":6:13: found the end of the file inside"));
}

TEST_CASE("a balance in quotes is the number that it spells") {
  const auto code = [](const std::string& balance) {
    const auto read = [](const std::string& b) { return "0 :invoke :read nil\n0 :ok :read {0 55, 1 " + b + "}\n"; };
    return check_text(read("45") + read(balance), "--total-amount 100", "bank").code;
  };
  for (const std::string balance : {"45.0", "\"45.0\"", "\"45.00\"", "\"4.5e1\""}) CHECK(code(balance) == 0);
  for (const std::string balance : {"46.0", "\"46.0\"", "nil", "\"error 500\""}) CHECK(code(balance) == 1);
  CHECK(code("\"$45\"") == 3);
}

TEST_CASE("the name of an extra field does not change the verdict on a Jepsen history") {
  for (const std::string field : {":node", ":endpoint", ":planet"}) {
    const std::string start = write_with(0, 1, field + " :b") + write_with(0, 2, field + " :a");
    CHECK(check_text(start + read_with(1, 1, field + " :b")).code == 1);
    CHECK(check_text(start + read_with(1, 2, field + " :b")).code == 0);
  }
  const std::string indexed = write_with(0, 1, ":index 0 :user :b", ":index 1") +
                              write_with(0, 2, ":index 2 :user :a", ":index 3") +
                              read_with(1, 1, ":index 4 :user :b", ":index 5");
  const Ran by_schema = check_text(indexed);
  CHECK(by_schema.code == 1);
  CHECK_THAT(by_schema.out, Contains("unused fields: user; --field"));
  CHECK(check_text(indexed, "--field key=user").code == 0);
}

TEST_CASE("--field maps each role, and a wrong mapping is an error") {
  const std::string text = R"({"who": "b", "phase": "invoke", "call": "read", "req": {"path": "x"}, "at": 5}
    {"who": "b", "phase": "ok", "out": 1, "at": 6}
    {"who": "a", "phase": "invoke", "call": "write", "req": {"path": "x", "body": 1}, "at": 1}
    {"who": "a", "phase": "ok", "at": 2}
    {"who": "a", "phase": "invoke", "call": "write", "req": {"path": "y", "body": 2}, "at": 3}
    {"who": "a", "phase": "ok", "at": 4})";
  const std::string all =
      "--field process=who --field type=phase --field f=call --field value=req.body "
      "--field result=out --field key=req.path --field time=at";
  const auto with = [&](const std::string& mapping, const std::string& instead) {
    return check_text(text, std::string(all).replace(all.find(mapping), mapping.size(), instead));
  };
  CHECK(check_text(text, all).code == 0);
  CHECK(with("key=req.path", "key=none").code == 1);
  CHECK(with("time=at", "time=none").code == 1);
  CHECK(with("time=at", "index=at").code == 2);  // it does not ascend

  const auto error = [&](const std::string& mapping, const std::string& instead) {
    const Ran ran = with(mapping, instead);
    CHECK(ran.code == 2);
    return ran.err;
  };
  for (const std::string field : {"=who", "=phase", "=call", "=req.body", "=out", "=req.path", "=at"})
    CHECK_THAT(error(field, "=typo"), Contains("the field typo"));
  CHECK_THAT(error("--field result=out", ""), Contains(":2:5:") && Contains("--field result=NAME"));
  CHECK_THAT(error("time=at", "time"), Contains("ROLE=NAME"));
  CHECK_THAT(error("time=at", "time="), Contains("ROLE=NAME"));
  CHECK_THAT(error("time=at", "time=at,index=at"), Contains("repeat the option"));
  CHECK_THAT(error("time=at", "tyme=at"), Contains("no role \"tyme\""));
  CHECK_THAT(error("time=at", "key=at"), Contains("already mapped"));
  CHECK_THAT(error("time=at", "time=at --time-field at"), Contains("already mapped"));
  CHECK_THAT(error("f=call", "f=none"), Contains("required"));
  CHECK_THAT(check_text(R"({"Op": "read", "Call": 1, "Return": 2})", "--field f=Op").err, Contains("cannot be mapped"));
}
