#include <catch2/catch.hpp>

#include "machines/rpc/resp_reply.hpp"
#include "machines/workloads/wire_format.hpp"
#include "tests/nodes/wire_answers.hpp"

namespace faultline::workloads {
namespace {

std::shared_ptr<const WireFormat> resp_for(MachineWorkload::Kind kind, const std::string& json = "true") {
  return make_wire_format({.kind = kind, .resp = json});
}

std::string resp_bulk(const std::string& text) { return "$" + std::to_string(text.size()) + "\r\n" + text + "\r\n"; }

}  // namespace

TEST_CASE("MOVED and ASK lead to a follow-up request", "[wire]") {
  const auto format = resp_for(MachineWorkload::Kind::Register);
  const WireOperation get{"read", "k0"};
  const WireFollowUp asked = format->read_answer(get, "-ASK 7 10.0.0.2:7000\r\n", false).follow_up.value();
  CHECK(asked.host == "10.0.0.2");
  CHECK(asked.port == 7000);
  CHECK(format->request(asked.operation, "") == encode_resp_command({"ASKING"}) + format->request(get, ""));
  CHECK(format->read_answer(asked.operation, "+OK\r\n", false).kind == WireAnswer::Kind::Incomplete);
  CHECK(format->read_answer(asked.operation, "+OK\r\n" + resp_bulk("3"), false).result == "3");

  const WireFollowUp moved = format->read_answer(asked.operation, "+OK\r\n-MOVED 7 :7001\r\n", false).follow_up.value();
  CHECK(moved.host.empty());
  CHECK(moved.port == 7001);
  CHECK(format->request(moved.operation, "") == format->request(get, ""));
  for (const char* reply : {"-MOVED 7 db1\r\n", "-ERR MOVED 7 db1:1\r\n", "+MOVED 7 db1:1\r\n"})
    CHECK_FALSE(format->read_answer(get, reply, false).follow_up.has_value());
}

TEST_CASE("each workload has commands for Redis", "[wire]") {
  using enum MachineWorkload::Kind;
  const auto sent = [](MachineWorkload::Kind kind, const WireOperation& operation) {
    return resp_for(kind)->request(operation, "db:1");
  };
  CHECK(sent(Register, {"write", "k0", "3"}) == "*3\r\n$3\r\nSET\r\n$2\r\nk0\r\n$1\r\n3\r\n");
  CHECK(sent(Register, {"cas", "k0", "[3, 4]"}).ends_with("$1\r\n1\r\n$2\r\nk0\r\n$1\r\n3\r\n$1\r\n4\r\n"));
  CHECK(sent(KeyValue, {"append", "k0", R"("a \r\n")"}) == encode_resp_command({"APPEND", "k0", "a \r\n"}));
  CHECK(sent(Set, {"add", "", "5"}) == encode_resp_command({"SADD", "set", "5"}));
  CHECK(sent(Counter, {"add", "", "-2"}) == encode_resp_command({"INCRBY", "counter", "-2"}));
  CHECK(sent(Queue, {"dequeue"}) == encode_resp_command({"LPOP", "queue"}));
  CHECK(sent(ListAppend, {"txn", "", R"([["append", "a", 1], ["r", 7, null]])"}) ==
        encode_resp_command({"MULTI"}) + encode_resp_command({"RPUSH", "a", "1"}) +
            encode_resp_command({"LRANGE", "7", "0", "-1"}) + encode_resp_command({"EXEC"}));
}

TEST_CASE("attributes of RESP3 are skipped, and an answer has at most 4 MiB", "[wire]") {
  const auto format = resp_for(MachineWorkload::Kind::Set);
  const std::string attributes = "|1\r\n+ttl\r\n:9\r\n";
  check_needs_all_bytes(*format, {"read"}, attributes + "*2\r\n:1\r\n" + attributes + ":2\r\n", "ok [1,2]");
  CHECK(told(*format, {"read"}, "$9999999\r\n" + std::string(4 << 20, 'x')) ==
        "unknown the answer has more than 4 MiB (close)");
}

TEST_CASE("a value comes back from RESP as it was written, and garbage stays visible", "[wire]") {
  using enum MachineWorkload::Kind;
  const auto registers = resp_for(Register);
  const WireOperation read{"read", "k0"};
  CHECK(told(*registers, read, resp_bulk("3")) == "ok 3");
  CHECK(told(*registers, read, "$-1\r\n") == "ok null");
  CHECK(told(*registers, read, "_\r\n") == "ok null");
  for (const std::string garbage : {"", "03", "3 ", "-0", "null", "99999999999999999999"})
    CHECK(told(*registers, read, resp_bulk(garbage)) == "ok \"" + garbage + "\"");
  CHECK(told(*registers, read, resp_bulk("\xff")) == R"(ok "\u00ff")");
  CHECK(told(*registers, read, resp_bulk(std::string(1, 0) + "\\u0000")) == R"(ok "\u2400\\u0000")");
  CHECK(told(*registers, read, "*0\r\n") == "unknown the result in the answer is not one value");
  CHECK(told(*registers, {"write", "k0", "3"}, "+OK\r\n") == "ok 3");
  CHECK(told(*registers, {"write", "k0", "3"}, "$-1\r\n") == "unknown the answer to a write is nil");
  CHECK(told(*registers, {"cas", "k0", "[1,2]"}, ":1\r\n") == "ok true");
  CHECK(told(*registers, {"cas", "k0", "[1,2]"}, ":0\r\n") == "ok false");
  CHECK(told(*registers, {"cas", "k0", "[1,2]"}, ":2\r\n").starts_with("unknown"));
  CHECK(told(*resp_for(KeyValue), {"get", "k0"}, resp_bulk("3")) == R"(ok "3")");
  CHECK(told(*resp_for(Counter), {"read"}, "$-1\r\n") == "ok 0");
  CHECK(told(*resp_for(Set), {"read"}, "*2\r\n" + resp_bulk("1") + resp_bulk("x")) == R"(ok [1,"x"])");
  CHECK(told(*resp_for(Set), {"read"}, "~0\r\n") == "ok []");
  CHECK(told(*resp_for(Queue), {"dequeue"}, resp_bulk("8")) == "ok 8");
}

TEST_CASE("only a refusal of Redis counts as failed", "[wire]") {
  const auto format = resp_for(MachineWorkload::Kind::Register, R"({"failed": "no leader"})");
  const WireOperation write{"write", "k0", "3"};
  for (const std::string error : {"READONLY replica", "LOADING", "MOVED 1 a:1", "NOREPLICAS", "ERR no leader"})
    CHECK(told(*format, write, "-" + error + "\r\n") == "failed " + error + " (other server)");
  for (const std::string error : {"ERR READONLY", "TIMEOUT", "BUSYKEY", "UNBLOCKED"})
    CHECK(told(*format, write, "-" + error + "\r\n") == "unknown " + error);
  CHECK(told(*format, write, "+OK\r\n+OK\r\n") == "ok 3 (close)");
  for (const char* bytes : {"HTTP/1.1 400", "$-2\r\n", "$1\r\nabc", ":x\r\n"})
    CHECK(told(*format, write, bytes).starts_with("unknown the answer is not RESP"));
  CHECK(told(*format, write, "*9223372036854775807\r\n") == "incomplete");
  CHECK(told(*format, write, "$9223372036854775807\r\n") == "incomplete");
}

TEST_CASE("a write with too few confirmations is unknown", "[wire]") {
  const auto format = resp_for(MachineWorkload::Kind::Register, R"({"confirm": ["wait 2 50", "WAITAOF 1 0 0"]})");
  const WireOperation write{"write", "k0", "3"};
  CHECK(format->request(write, "").ends_with(encode_resp_command({"WAIT", "2", "50"}) +
                                             encode_resp_command({"WAITAOF", "1", "0", "0"})));
  CHECK(format->request({"read", "k0"}, "") == encode_resp_command({"GET", "k0"}));
  check_needs_all_bytes(*format, write, "+OK\r\n:2\r\n*2\r\n:1\r\n:0\r\n", "ok 3");
  CHECK(told(*format, write, "+OK\r\n:1\r\n") == "unknown WAIT: 1 of 2 have confirmed (other server)");
  CHECK(told(*format, write, "+OK\r\n:2\r\n*2\r\n:0\r\n:5\r\n").starts_with("unknown WAITAOF: 0 of 1"));
  CHECK(told(*format, write, "+OK\r\n-READONLY\r\n") == "unknown WAIT: READONLY (other server)");
  CHECK(told(*format, write, "-READONLY\r\n") == "failed READONLY (other server)");
  CHECK(told(*format, write, "-ERR\r\n") == "unknown ERR (close)");
}

TEST_CASE("a transaction in RESP has failed only if none of its steps has run", "[wire]") {
  const auto format = resp_for(MachineWorkload::Kind::ListAppend);
  const WireOperation txn{"txn", "", R"([["append", "a", 1], ["r", "a", null]])"};
  const std::string queued = "+OK\r\n+QUEUED\r\n+QUEUED\r\n";
  check_needs_all_bytes(*format, txn, queued + "*2\r\n:1\r\n*1\r\n" + resp_bulk("1"),
                        R"(ok [["append","a",1],["r","a",[1]]])");
  CHECK(told(*format, txn, "+OK\r\n-READONLY\r\n+QUEUED\r\n-EXECABORT x\r\n") == "failed READONLY (other server)");
  CHECK(told(*format, txn, queued + "*2\r\n:1\r\n-OOM\r\n") == "unknown OOM");
  CHECK(told(*format, txn, queued + "*1\r\n*0\r\n").starts_with("unknown"));
  CHECK(told(*format, txn, "-NOAUTH\r\n-NOAUTH\r\n-NOAUTH\r\n-NOAUTH\r\n") == "failed NOAUTH (other server)");
  CHECK(told(*format, txn, "-BUSY\r\n:1\r\n*0\r\n-EXECABORT\r\n") == "unknown BUSY (other server)");
}

TEST_CASE("a new connection goes to the master that a Sentinel names", "[wire]") {
  using enum WireAnswer::Kind;
  CHECK(resp_for(MachineWorkload::Kind::Set)->greeting().empty());
  CHECK(resp_for(MachineWorkload::Kind::Set)->question_for_master().empty());
  const auto format = resp_for(MachineWorkload::Kind::Set, R"({"sentinel": "m", "connect": "AUTH 'a b'"})");
  CHECK(format->question_for_master() == encode_resp_command({"SENTINEL", "get-master-addr-by-name", "m"}));
  const WireAnswer master = format->read_master("*2\r\n" + resp_bulk("10.0.0.2") + resp_bulk("6379"), false);
  CHECK((master.kind == Ok && master.master_host == "10.0.0.2" && master.master_port == 6379));
  CHECK(format->read_master("*-1\r\n", false).kind == Failed);
  CHECK(format->read_master("*2\r\n" + resp_bulk("a") + resp_bulk("65536"), false).kind == Failed);

  CHECK(format->greeting() == encode_resp_command({"AUTH", "a b"}) + encode_resp_command({"ROLE"}));
  CHECK(format->read_greeting("+OK\r\n", false).kind == Incomplete);
  CHECK(format->read_greeting("+OK\r\n*3\r\n" + resp_bulk("master") + ":0\r\n*0\r\n", false).kind == Ok);
  CHECK(format->read_greeting("+OK\r\n*1\r\n" + resp_bulk("slave"), false).kind == Failed);
  CHECK(format->read_greeting("-WRONGPASS\r\n", false).error == "WRONGPASS");
}

TEST_CASE("RESP3 pushes are skipped between replies, and are malformed inside one", "[wire]") {
  const auto format = resp_for(MachineWorkload::Kind::Register, R"({"confirm": "WAIT 1 5", "connect": "HELLO 3"})");
  const WireOperation read{"read", "k0"};
  const std::string push = ">2\r\n+invalidate\r\n*1\r\n$2\r\nk0\r\n", attribute = "|1\r\n+a\r\n:1\r\n";
  check_needs_all_bytes(*format, read, push + attribute + push + attribute + ":5\r\n", "ok 5");
  check_needs_all_bytes(*format, {"write", "k0", "3"}, "+OK\r\n" + push + ":1\r\n", "ok 3");
  CHECK(told(*format, read, ":5\r\n" + push) == "ok 5");
  CHECK(told(*format, read, ":5\r\n>2\r\n") == "ok 5 (close)");
  CHECK(format->read_greeting("%0\r\n" + push, false).kind == WireAnswer::Kind::Ok);
  CHECK(parse_resp_replies("*1\r\n" + push, 1).is_malformed);
}

TEST_CASE("RESP numbers may have a sign, and strings and aggregates may be streamed", "[wire]") {
  for (const char* bytes : {":+50\r\n", ":050\r\n", "(+50\r\n", ",+50\r\n", "$?\r\n;1\r\n5\r\n;1\r\n0\r\n;0\r\n"})
    check_needs_all_bytes(*resp_for(MachineWorkload::Kind::Register), {"read", "k0"}, bytes, "ok 50");
  check_needs_all_bytes(*resp_for(MachineWorkload::Kind::Set), {"read"}, "~?\r\n:-01\r\n:-0\r\n.\r\n", "ok [-1,0]");
  for (const char* bytes : {":+\r\n", ":+-5\r\n", "$+1\r\n", "$?\r\n:1\r\n", "%?\r\n:1\r\n.\r\n", ".\r\n", ">-1\r\n"})
    CHECK(parse_resp_replies(bytes, 1).is_malformed);
}

}  // namespace faultline::workloads
