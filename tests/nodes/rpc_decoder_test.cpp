#include <catch2/catch.hpp>

#include "machines/rpc/protocols.hpp"
#include "machines/rpc/resp_reply.hpp"
#include "tests/support/rpc_bytes.hpp"

namespace faultline::rpc {
namespace {

using workloads::encode_resp_command;

/// Returns one line for each message, such as "0 GET /a|?b" with the end of the name, or "0 error: 500".
struct DecodedConnection {
  std::unique_ptr<Decoder> decoder = make_decoder();

  std::string sends(const std::string& bytes) { return feed(&Decoder::sent, bytes); }
  std::string receives(const std::string& bytes) { return feed(&Decoder::received, bytes); }

  std::string feed(void (Decoder::*direction)(std::string_view, Messages&), const std::string& bytes) const {
    Messages messages;
    (*decoder.*direction)(bytes, messages);
    std::string text;
    for (Message& message : messages) {
      if (!message.is_response) message.summary.insert(message.name.size(), 1, '|');
      text += (text.empty() ? "" : "\n") + std::to_string(message.call) + (message.is_error ? " error: " : " ");
      text += message.summary;
    }
    return text;
  }
};

DecodedConnection started_postgres() {
  using namespace testing::postgres_bytes;
  DecodedConnection c;
  CHECK(c.sends(ssl_request()).empty());
  CHECK(c.receives("N").empty());
  CHECK(c.sends(startup() + typed('p', terminated("secret"))).empty());
  CHECK(c.receives(typed('R', std::string(4, '\0')) + ready()).empty());
  return c;
}

std::string mysql_packet(char number, const std::string& payload) {
  return std::string{static_cast<char>(payload.size()), 0, 0, number} + payload;
}

DecodedConnection started_mysql(const std::string& capabilities) {
  DecodedConnection c{make_decoder(true)};
  CHECK(c.receives(mysql_packet(0, "\n10.11.6-MariaDB")).empty());
  CHECK(c.sends(mysql_packet(1, capabilities + "root")).empty());
  return c;
}

}  // namespace

TEST_CASE("a MySQL query or prepared statement is a call, and its first string ends the name") {
  using namespace std::string_literals;
  DecodedConnection c = started_mysql("\x01\x02\0\0"s);
  CHECK(c.receives(mysql_packet(2, "\0"s)).empty());
  CHECK(c.sends(mysql_packet(0, "\x03select a from t where b = 'x y'")) == "0 select a from t where b =| 'x y'");
  CHECK(c.decoder->rejection().contains("Server shutdown"));
  CHECK(c.receives(mysql_packet(1, "\x01") + mysql_packet(2, "column")) == "0 (rows)");
  CHECK(c.sends(mysql_packet(0, "\x16insert into t values (?)")).empty());
  CHECK(c.receives(mysql_packet(1, "\0\7\0\0\0"s)).empty());
  CHECK(c.sends(mysql_packet(0, "\x17\7\0\0\0"s) + mysql_packet(0, "\x19\7\0\0\0"s)) == "1 insert into t values (?)|");
  CHECK(c.receives(mysql_packet(1, "\xff\x26\x04#23000Duplicate entry")) == "1 error: ERROR 1062 Duplicate entry");
  CHECK(c.decoder->rejection().empty());
}

TEST_CASE("the numbers of MySQL's packets may wrap around, also at the end of a result") {
  using namespace std::string_literals;
  for (const int packets : {256, 300}) {
    DecodedConnection c = started_mysql("\x01\x02\0\0"s);
    std::string result;
    for (int number = 1; number <= packets; ++number) result += mysql_packet(static_cast<char>(number), "\x01");
    CHECK(c.sends(mysql_packet(0, "\x03select 1")) == "0 select 1|");
    CHECK(c.receives(result) == "0 (rows)");
    CHECK(c.sends(mysql_packet(0, "\x0e")) == "1 PING|");
    CHECK(c.receives(mysql_packet(1, "\0"s)) == "1 OK");
  }
}

TEST_CASE("the turns of any other protocol are calls, also after a switch to TLS or WebSocket") {
  using namespace std::string_literals;
  const std::string record = "\x17\x03\x03" + std::string(57, 'x');
  DecodedConnection text{make_decoder(true)};
  CHECK(text.sends("get key\r\n") == "0 tcp get| key");
  CHECK(text.sends("more\r\n").empty());
  CHECK(text.receives("END\r\n") == "0 END");
  CHECK(text.receives("unasked\r\n").empty());
  CHECK(text.sends("\x01\x02\x03") == "1 tcp 0-7 bytes|");

  DecodedConnection mysql = started_mysql("\x01\x0a\0\0"s);
  CHECK(mysql.sends(record) == "0 tls 56-63 bytes|");
  CHECK(mysql.receives(record) == "0 (not decoded)");

  DecodedConnection postgres{make_decoder(true)};
  CHECK(postgres.sends(testing::postgres_bytes::ssl_request()).empty());
  CHECK(postgres.receives("S").empty());
  CHECK(postgres.sends(record) == "0 tls 56-63 bytes|");

  DecodedConnection socket{make_decoder(true)};
  CHECK(socket.sends("GET /chat HTTP/1.1\r\n\r\n") == "0 GET /chat|");
  CHECK(socket.receives("HTTP/1.1 101 Switching\r\n\r\n") == "0 101");
  CHECK(socket.sends("\x81\x85mask12345") == "1 tcp 8-15 bytes|");
}

TEST_CASE("an HTTP request is a call when its body is complete, and returns with the head of its response") {
  DecodedConnection c;
  CHECK(c.sends("POST /orders/17?once HTTP/1.1\r\nContent-Length: 9\r\n\r\n{\"n\":").empty());
  CHECK(c.receives("HTTP/1.1 100 Continue\r\n\r\n").empty());
  CHECK(c.sends("\n 1}") == "0 POST /orders/17|?once {\"n\": 1}");
  CHECK(c.receives("HTTP/1.1 500\r\nContent-Length: 6\r\n\r\noops") == "0 error: 500 oops");
  CHECK(c.receives("!!").empty());
  CHECK(c.sends("PUT /b HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n\x01\x02\r\n0\r\n\r\n") == "1 PUT /b|");
  CHECK(c.receives("HTTP/1.0 200 OK\r\n\r\nuntil the end") == "1 200 until the end");
  CHECK(c.receives("HTTP/1.1 200 OK\r\n\r\n").empty());
}

TEST_CASE("pipelined HTTP responses without a body belong to their requests") {
  DecodedConnection c;
  CHECK(c.sends("HEAD /a HTTP/1.1\r\n\r\nGET /b HTTP/1.1\r\n\r\nDELETE /c HTTP/1.1\r\n\r\n") ==
        "0 HEAD /a|\n1 GET /b|\n2 DELETE /c|");
  CHECK(c.decoder->rejection().empty());
  CHECK(c.receives("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nHTTP/1.1 304 Same\r\nContent-Length: 5\r\n\r\n") ==
        "0 200\n1 304");
  CHECK(c.receives(c.decoder->rejection()) == "2 error: 503");
}

TEST_CASE("an early HTTP response completes its request") {
  DecodedConnection c;
  CHECK(c.sends("PUT /a HTTP/1.1\r\nContent-Length: 9000000000\r\n\r\nab").empty());
  CHECK(c.receives("HTTP/1.1 413 Large\r\nContent-Length: 0\r\n\r\n") == "0 PUT /a| ab\n0 error: 413");
}

TEST_CASE("a response that has arrived but cannot be decoded says so once") {
  const std::string get = "GET /a HTTP/1.1\r\n\r\n";
  const std::pair<std::string, std::string> calls[] = {
      {get, "HTTP/1.1 200 OK\nContent-Length: 0\n\n"},
      {get, "HTTP/1.1 200 OK\r\nContent-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n"},
      {encode_resp_command({"GET", "a"}), "$?\r\n;1\r\na\r\n;0\r\n"}};
  for (const auto& [request, response] : calls) {
    DecodedConnection c;
    CHECK_FALSE(c.sends(request).empty());
    CHECK(c.receives(response) == "0 (not decoded)");
    CHECK((c.sends(request) + c.receives(response)).empty());
  }
}

TEST_CASE("an upgrade or a tunnel ends the decoding of HTTP") {
  for (const auto& [method, status] : {std::pair<std::string, std::string>{"GET", "101"}, {"CONNECT", "200"}}) {
    DecodedConnection c;
    c.sends(method + " a:1 HTTP/1.1\r\n\r\n");
    CHECK(c.receives("HTTP/1.1 " + status + " Yes\r\n\r\n") == "0 " + status);
    CHECK(c.sends("GET /inside HTTP/1.1\r\n\r\n").empty());
  }
}

TEST_CASE("other protocols have no calls") {
  using namespace std::string_literals;
  for (const std::string& start : {"get key\r\n"s, "CONNECT {}\r\n"s, "GET key\n"s, "\x16\x03\x01"s, "*** hello\r\n"s,
                                   "\0\0\0\x20\0\x03\0\x09\0\0\0\x01"s}) {
    DecodedConnection c;
    CHECK(c.sends(start + "PING\r\n").empty());
    CHECK(c.decoder->rejection().empty());
  }
  DecodedConnection greeted;
  greeted.receives("INFO {}\r\n");
  CHECK(greeted.sends("PING\r\n").empty());
}

TEST_CASE("RESP replies belong to their commands, whatever is pushed between them") {
  DecodedConnection c;
  CHECK(c.sends(encode_resp_command({"set", "lock", "", "NX"}) + "MULTI\r\n\r\nGET /a\r\nEXEC\r\n") ==
        "0 SET lock| \"\" NX\n1 MULTI|\n2 GET /a|\n3 EXEC|");
  CHECK(c.receives("_\r\n+OK\r\n>2\r\n+invalidate\r\n*0\r\n+QUEUED\r\n|1\r\n+a\r\n+b\r\n*2\r\n$1\r\n\xff\r\n%0\r\n") ==
        "0 nil\n1 OK\n2 QUEUED\n3 [\\xff, []]");
  CHECK(c.sends("EVAL \"return\\n  redis.call('GET', \\\"a\\\")\" 0\r\n") ==
        "4 EVAL return redis.call('GET', \"a\")| 0");
  CHECK(c.receives(c.decoder->rejection()) == "4 error: LOADING Redis is loading the dataset in memory");
  CHECK(c.sends("EVALSHA 0abc 1 lock w0\r\n") == "5 EVALSHA 0abc 1 lock| w0");
}

TEST_CASE("a RESP summary has no password") {
  DecodedConnection c;
  CHECK(c.sends("AUTH me secret\r\nHELLO 3 auth me secret\r\nCONFIG SET requirepass secret\r\nGET auth\r\n") ==
        "0 AUTH|\n1 HELLO 3| auth\n2 CONFIG SET| requirepass\n3 GET auth|");
}

TEST_CASE("a subscription ends the decoding of RESP after the earlier replies") {
  DecodedConnection c;
  CHECK(c.sends("PING\r\nSUBSCRIBE a\r\nPING\r\n") == "0 PING|");
  CHECK(c.receives("+PONG\r\n*3\r\n+subscribe\r\n+a\r\n:1\r\n+PONG\r\n") == "0 PONG");
}

TEST_CASE("large RESP values are abridged") {
  DecodedConnection c;
  CHECK(c.sends(encode_resp_command({"SET", "a", std::string(1'000'000, 'x')})) == "0 SET a| " + std::string(394, 'x'));
  std::string early = c.receives("*50001\r\n");
  for (int item = 0; item < 50'000; ++item) early += c.receives("*1\r\n:7\r\n");
  CHECK(early.empty());
  CHECK(c.receives(":8\r\n").starts_with("0 [[7], [7], "));
}

TEST_CASE("a PostgreSQL query returns once, with its last result or its error") {
  using namespace testing::postgres_bytes;
  DecodedConnection c = started_postgres();
  CHECK(c.sends(query("begin;\n  select 1")) == "0 begin; select 1|");
  CHECK(c.receives(complete("BEGIN") + typed('N', terminated("Mnote")) + row({"1", "NULL"}) + row({"2", ""})).empty());
  CHECK(c.receives(complete("SELECT 2") + ready()) == "0 SELECT 2 [1, NULL]");
  c.sends(query("commit"));
  CHECK(c.receives(error("40001", "conflict")) == "1 error: ERROR 40001 conflict");
  CHECK(c.receives(ready()).empty());
  c.sends(query("select 2"));
  CHECK(c.receives(c.decoder->rejection()) ==
        "2 error: FATAL 57P01 terminating connection due to administrator command");
}

TEST_CASE("a prepared statement shows its parameters by their types") {
  using namespace testing::postgres_bytes;
  DecodedConnection c = started_postgres();
  CHECK(c.sends(parse("s", "f($1, $2, $3)", {}) + describe("s") + sync_message()).empty());
  CHECK(c.receives(parameter_types({21, 20, 17}) + ready()).empty());
  CHECK(c.sends(bind_binary("s", {"\xff\xfe", big_endian_bytes(3001, 8), "\x01\x02"}) + execute()) ==
        "0 f($1, $2, $3)| [-2, 3001, 0x0102]");
  CHECK(c.sends(bind_text("s", {"17", "NULL", ""}) + execute()) == "1 f($1, $2, $3)| [17, NULL, '']");
}

TEST_CASE("a PostgreSQL pipeline skips the calls behind an error, and its commit can fail") {
  using namespace testing::postgres_bytes;
  DecodedConnection c = started_postgres();
  const std::string call = bind_text("", {}) + execute();
  c.sends(parse("", "insert", {}) + call + call + call + sync_message() + call + sync_message());
  CHECK(c.receives(complete("INSERT 0 1") + error("23505", "duplicate") + ready()) ==
        "0 INSERT 0 1\n1 error: ERROR 23505 duplicate\n2 error: skipped after an earlier error");
  CHECK(c.receives(complete("INSERT 0 1") + error("23503", "deferred") + ready()) == "3 error: ERROR 23503 deferred");
}

TEST_CASE("COPY in the extended protocol has two Syncs and one ReadyForQuery") {
  using namespace testing::postgres_bytes;
  DecodedConnection c = started_postgres();
  c.sends(parse("", "copy t from stdin", {}) + bind_text("", {}) + execute() + sync_message());
  c.receives(typed('G', std::string(3, '\0')));
  CHECK(c.sends(typed('d', "1\n") + typed('c', "") + sync_message()).empty());
  CHECK(c.receives(complete("COPY 1") + ready()) == "0 COPY 1");
  c.sends(query("end"));
  CHECK(c.receives(complete("COMMIT") + ready()) == "1 COMMIT");
}

TEST_CASE("a long statement keeps its end, and TLS hides all statements") {
  using namespace testing::postgres_bytes;
  CHECK(started_postgres().sends(query(std::string(900, 'x') + " where id = 17")).ends_with("x where id = 17|"));
  DecodedConnection c;
  c.sends(ssl_request());
  c.receives("S");
  CHECK(c.sends(startup() + query("select 1")).empty());
}

TEST_CASE("HTTP/2 streams return in any order, and a gRPC call returns with its trailers") {
  using namespace testing::http2_bytes;
  DecodedConnection c;
  c.receives(frame(4, 0, 0, ""));
  CHECK(c.sends(std::string(http2_preface) + grpc_request(1, "/shop.Bank/Charge")).empty());
  CHECK(c.sends(data(1, grpc("\x08\x11\x12" + sized("EUR")))) == "0 /shop.Bank/Charge| 17 \"EUR\"");
  // Padding and a priority, then a CONTINUATION. The fields are "GET" and "/" of the static table.
  CHECK(c.sends(frame(1, 0x29, 3, "\x02prio!\x82..") + frame(9, 4, 3, "\x84")) == "1 GET /|");
  CHECK(c.receives(headers(1, {":status", "200"}) + data(1, grpc("\x0a\x02\x08\x05"))).empty());
  CHECK(c.receives(headers(3, {":status", "103"}) + headers(3, {":status", "404"}) + data(3, "no")) ==
        "1 error: 404 no");
  CHECK(c.receives(headers(1, {"grpc-status", "0"}, true)) == "0 OK {5}");
  c.sends(grpc_request(5, "/a") + data(5, "", true) + grpc_request(7, "/b") + data(7, "", true) +
          grpc_request(9, "/c") + data(9, "", true));
  CHECK(c.receives(c.decoder->rejection()) == "4 error: UNAVAILABLE");
  CHECK(c.receives(frame(3, 0, 5, big_endian_bytes(7, 4))) == "2 error: RST_STREAM REFUSED_STREAM");
  CHECK(c.receives(headers(7, {":status", "200", "grpc-status", "5", "grpc-message", "no%20order"}, true)) ==
        "3 error: NOT_FOUND no order");
}

}  // namespace faultline::rpc
