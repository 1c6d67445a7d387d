#include <zlib.h>

#include <catch2/catch.hpp>

#include "machines/workloads/wire_format.hpp"
#include "tests/nodes/wire_answers.hpp"

namespace faultline::workloads {
namespace {

std::shared_ptr<const WireFormat> http_for(MachineWorkload::Kind kind, const std::string& json) {
  return make_wire_format({.kind = kind, .http = json});
}

std::string http_answer(int status, const std::string& body) {
  return "HTTP/1.1 " + std::to_string(status) + " X\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n" +
         body;
}

std::shared_ptr<const WireFormat> register_in_base64() {
  return http_for(MachineWorkload::Kind::Register, R"({
    "failed": [429, "no leader"],
    "write": {"post": "/put", "body": {"key": "{base64 key}", "value": "{base64 value}"}},
    "read": {"post": "/range", "body": {"key": "{base64 key}"}, "result": "/kvs/0/value", "decode": "base64"},
    "cas": {"post": "/txn", "body": ["{key}", "{json old}", "{new}"], "result": "/succeeded"}})");
}

std::shared_ptr<const WireFormat> register_in_texts() {
  return http_for(MachineWorkload::Kind::Register, R"({
    "headers": {"host": "h", "X-Token": "all"}, "error": "/error",
    "write": {"put": "/k/{url key}", "text": "value={url value}", "headers": {"x-token": "{key}"}},
    "read": {"get": "/k/{key}", "result": "text", "missing": [404, "not found"]},
    "cas": {"put": "/k/{key}?old={old}", "text": "{new}", "mismatch": 412, "missing": 404}})");
}

constexpr int gzip_window_bits = 16 + MAX_WBITS;

std::string deflated(std::string text, int window_bits = gzip_window_bits) {
  z_stream zlib{};
  REQUIRE(deflateInit2(&zlib, Z_BEST_SPEED, Z_DEFLATED, window_bits, MAX_MEM_LEVEL, Z_DEFAULT_STRATEGY) == Z_OK);
  std::string out(2 * deflateBound(&zlib, text.size()), '\0');
  zlib.next_in = reinterpret_cast<Bytef*>(text.data());
  zlib.avail_in = static_cast<uInt>(text.size());
  zlib.next_out = reinterpret_cast<Bytef*>(out.data());
  zlib.avail_out = static_cast<uInt>(out.size());
  CHECK(deflate(&zlib, Z_FINISH) == Z_STREAM_END);
  out.resize(zlib.total_out);
  deflateEnd(&zlib);
  return out;
}

std::string coded_answer(const std::string& codings, const std::string& body) {
  std::string answer = http_answer(200, body);
  return answer.insert(answer.find('\n') + 1, "Content-Encoding: " + codings + "\r\n");
}

}  // namespace

TEST_CASE("a template makes a request in HTTP", "[wire]") {
  CHECK(register_in_base64()->request({"write", "k0", "3"}, "db0:80") ==
        "POST /put HTTP/1.1\r\nHost: db0:80\r\nAccept-Encoding: identity\r\n"
        "Content-Type: application/json\r\nContent-Length: 29\r\n\r\n"
        R"({"key":"azA=","value":"Mw=="})");
  CHECK(register_in_base64()->request({"cas", "a\"", "[1,2]"}, "").ends_with(R"(["a\"",1,"2"])"));
  CHECK(register_in_texts()->request({"read", "a b"}, "db0:80") ==
        "GET /k/a%20b HTTP/1.1\r\nAccept-Encoding: identity\r\nX-Token: all\r\nhost: h\r\n\r\n");
  CHECK(register_in_texts()->request({"write", "a/\n", "\"x&\""}, "db0:80") ==
        "PUT /k/a%2F%0A HTTP/1.1\r\nAccept-Encoding: identity\r\n"
        "host: h\r\nx-token: a/%0A\r\nContent-Length: 10\r\n\r\nvalue=x%26");
}

TEST_CASE("a pointer finds the result, and an answer of another shape is not nil", "[wire]") {
  const auto format = register_in_base64();
  const WireOperation read{"read", "k0"}, cas{"cas", "k0", "[1,2]"};
  check_needs_all_bytes(*format, read, http_answer(200, R"({"kvs": [{"value": "Mw=="}]})"), "ok 3");
  CHECK(told(*format, read, http_answer(200, R"({"kvs": [{"value": "eDM="}]})")) == R"(ok "x3")");
  for (const char* body : {R"({"header": {}})", R"({"kvs": []})", R"({"kvs": null})"})
    CHECK(told(*format, read, http_answer(200, body)) == "ok null");
  for (const char* body : {"", "<html>", "7", "[]", R"({"kvs": 1})", R"({"kvs": [{"value": "3"}]})", R"({"kvs": [)"})
    CHECK(told(*format, read, http_answer(200, body)).starts_with("unknown"));
  CHECK(told(*format, cas, http_answer(200, R"({"succeeded": true})")) == "ok true");
  CHECK(told(*format, cas, http_answer(200, R"({"header": {}})")) == "ok false");
  CHECK(told(*format, cas, http_answer(200, R"({"succeeded": "perhaps"})")).starts_with("unknown"));
  CHECK(told(*format, cas, http_answer(200, "")).starts_with("unknown the answer is not JSON"));
}

TEST_CASE("an error in HTTP has failed only if the template says so", "[wire]") {
  const auto format = register_in_base64();
  const WireOperation write{"write", "k0", "3"};
  CHECK(told(*format, write, http_answer(204, "")) == "ok 3");
  CHECK(told(*format, write, http_answer(200, "no leader")) == "ok 3");
  CHECK(told(*format, write, http_answer(429, "")) == "failed HTTP 429 (other server)");
  CHECK(told(*format, write, http_answer(503, "no leader\n")) == "failed HTTP 503 no leader (other server)");
  CHECK(told(*format, write, http_answer(503, "timed out")) == "unknown HTTP 503 timed out (other server)");
  CHECK(told(*format, write, http_answer(400, "\x1b")) == "unknown HTTP 400 ?");
  CHECK(told(*format, {"read", "k0"}, http_answer(404, "")) == "unknown HTTP 404");
  CHECK(told(*format, write, "-ERR x\r\n") == "unknown the answer is not HTTP/1.1: -ERR x (other server)");
}

TEST_CASE("statuses and texts can say that a value is missing or does not match", "[wire]") {
  const auto format = register_in_texts();
  const WireOperation read{"read", "k0"}, cas{"cas", "k0", "[1,2]"}, write{"write", "k0", "3"};
  CHECK(told(*format, read, http_answer(200, "3\n")) == "ok 3");
  CHECK(told(*format, read, http_answer(200, "not found")) == R"(ok "not found")");
  CHECK(told(*format, read, http_answer(404, "")) == "ok null");
  CHECK(told(*format, read, http_answer(200, R"({"error": "not found"})")) == "ok null");
  CHECK(told(*format, cas, http_answer(200, "{}")) == "ok true");
  CHECK(told(*format, cas, http_answer(412, "")) == "ok false");
  CHECK(told(*format, cas, http_answer(404, "")) == "ok false");
  CHECK(told(*format, write, http_answer(200, R"({"error": null})")) == "ok 3");
  CHECK(told(*format, write, http_answer(200, R"({"error": "x"})")).starts_with("unknown"));
  CHECK(told(*format, write, http_answer(200, "<html>")).starts_with("unknown"));
}

TEST_CASE("an error of another shape acknowledges nothing, and an empty one is none", "[wire]") {
  const auto answer = [](const std::string& pointer, const std::string& body, const WireOperation& operation) {
    const auto format = http_for(MachineWorkload::Kind::Set, R"({"error": ")" + pointer + R"(",
      "add": {"post": "/{value}"}, "read": {"get": "/", "result": "/*"}})");
    return told(*format, operation, http_answer(200, body));
  };
  const WireOperation add{"add", "", "3"};
  for (const std::string pointer : {"/error", "/error/message"}) {
    CAPTURE(pointer);
    for (const std::string error : {R"("no leader")", "5", "true", "[1]", R"({"message": "x"})"})
      CHECK(answer(pointer, R"({"error": )" + error + "}", add).starts_with("unknown"));
    for (const std::string none : {"0", "{}", "[]", "null", "false", R"("")"})
      CHECK(answer(pointer, R"({"error": )" + none + "}", add) == "ok 3");
    CHECK(answer(pointer, R"([{"error": "x"}])", add).starts_with("unknown"));
    CHECK(answer(pointer, "[1, 2]", {"read"}) == "ok [1,2]");
  }
  CHECK(answer("/results/1/error", R"({"results": [{"rows": 1}, {"rows": 2}]})", add) == "ok 3");
  CHECK(answer("/results/1/error", R"({"results": [{"rows": 1}, {"error": "x"}]})", add).starts_with("unknown"));
}

TEST_CASE("broken characters in an answer stay visible and apart", "[wire]") {
  const auto format =
      http_for(MachineWorkload::Kind::Set, R"({"add": {"post": "/{value}"}, "read": {"get": "/", "result": "/*"}})");
  const std::string body = R"(["\udc80", "\ud800", "\ud83d\ude00", NaN, "NaN\"", ")" + std::string("\x80\"]");
  CHECK(told(*format, {"read"}, http_answer(200, body)) ==
        R"(ok ["\\udc80","\\ud800",")" + std::string("\U0001f600") + R"(","NaN","NaN\"","\\x80"])");
}

TEST_CASE("a status needs no reason, and an answer has at most 4 MiB", "[wire]") {
  const auto format = register_in_base64();
  const WireOperation cas{"cas", "k0", "[1,2]"};
  check_needs_all_bytes(*format, cas, "HTTP/1.1 100\r\n\r\nHTTP/1.1 200\r\nContent-Length: 2\r\n\r\n{}", "ok false");
  CHECK(told(*format, {"write", "k0", "3"}, "HTTP/1.1 204\r\n\r\n") == "ok 3");
  CHECK(told(*format, cas, "HTTP/1.1 2\r\n\r\n").starts_with("unknown the answer is not HTTP"));
  CHECK(told(*format, cas, "HTTP/1.1 200 OK\r\nContent-Length: 4194304\r\n\r\n") == "incomplete");
  CHECK(told(*format, cas, "HTTP/1.1 200 OK\r\nContent-Length: 4194305\r\n\r\n") ==
        "unknown the answer has more than 4 MiB (close)");
}

TEST_CASE("a body ends with its length, its last chunk, or its connection", "[wire]") {
  const auto format = register_in_base64();
  const WireOperation cas{"cas", "k0", "[1,2]"};
  check_needs_all_bytes(*format, cas,
                        "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
                        "d\r\n{\"succeeded\":\r\n5\r\ntrue}\r\n0\r\nGrpc-Trailer: x\r\n\r\n",
                        "ok true");
  CHECK(told(*format, cas, "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 2\r\n\r\n{}") ==
        "ok false (close)");
  CHECK(told(*format, cas, http_answer(200, "{}") + "x") == "ok false (close)");
  CHECK(told(*format, cas, "HTTP/1.0 200 OK\r\n\r\n{}") == "incomplete");
  CHECK(told(*format, cas, "HTTP/1.0 200 OK\r\n\r\n{}", true) == "ok false (close)");
  CHECK(told(*register_in_texts(), {"read", "k0"}, "HTTP/1.0 200 OK\r\n\r\n12", true).starts_with("unknown"));
  CHECK(told(*format, cas, "HTTP/1.1 200 OK\r\nContent-Length: 99999999999\r\n\r\n").starts_with("unknown"));
}

TEST_CASE("a star in a pointer reads each element of a set", "[wire]") {
  const auto format = http_for(MachineWorkload::Kind::Set, R"({
    "add": {"post": "/put", "body": {"key": "{base64 's/{value}'}"}},
    "read": {"get": "/range", "result": "/kvs/*/value"}})");
  CHECK(format->request({"add", "", "7"}, "").ends_with(R"({"key":"cy83"})"));
  CHECK(told(*format, {"read"}, http_answer(200, R"({"kvs": [{"value": 1}, {"value": "2"}, {"value": 2.5}, {}]})")) ==
        R"(ok [1,2,"2.5",null])");
  CHECK(told(*format, {"read"}, http_answer(200, R"({"kvs": [{"value": "\u0000"}]})")) == "ok [\"\u2400\"]");
  CHECK(told(*format, {"read"}, http_answer(200, "{}")) == "ok []");
  CHECK(told(*format, {"read"}, http_answer(200, R"({"kvs": {}})")).starts_with("unknown"));
}

TEST_CASE("a transaction in HTTP has a result for each step, or for each read", "[wire]") {
  const auto format = http_for(MachineWorkload::Kind::ListAppend, R"({"txn": {"post": "/txn",
    "body": {"ops": "{json steps}"}, "append": {"{key}": "{json value}"}, "result": "/out/*/list"}})");
  const WireOperation txn{"txn", "", R"([["append", "a", 1], ["r", "a", null], ["r", 2, null]])"};
  CHECK(format->request(txn, "").ends_with(R"({"ops":[{"a":1},["r","a",null],["r",2,null]]})"));
  const std::string result = R"(ok [["append","a",1],["r","a",[5,1]],["r",2,[]]])";
  CHECK(told(*format, txn, http_answer(200, R"({"out": [{}, {"list": [5, 1]}, {}]})")) == result);
  CHECK(told(*format, txn, http_answer(200, R"({"out": [{"list": [5, 1]}, {"list": []}]})")) == result);
  CHECK(told(*format, txn, http_answer(200, R"({"out": [{"list": [5, 1]}]})")).starts_with("unknown"));
  CHECK(told(*format, txn, http_answer(200, "{}")).starts_with("unknown"));
  CHECK(told(*format, {"txn", "", R"([["append", "a", 1]])"}, http_answer(200, "")) == R"(ok [["append","a",1]])");
}

TEST_CASE("a compressed response is decoded", "[wire]") {
  const auto format = register_in_texts();
  const WireOperation read{"read", "k0"};
  const std::string zlib = deflated("42", MAX_WBITS);
  for (const std::string& answer :
       {coded_answer("gzip", deflated("42")), coded_answer("X-GZip", deflated("4") + deflated("2")),
        coded_answer("deflate", zlib), coded_answer("deflate", deflated("42", -MAX_WBITS)),
        coded_answer("identity", "42"), coded_answer("", "42"), coded_answer("deflate , gzip", deflated(zlib)),
        coded_answer("deflate\r\nContent-Encoding: gzip", deflated(zlib))})
    check_needs_all_bytes(*format, read, answer, "ok 42");
  const std::string head = "HTTP/1.1 200 OK\r\nTransfer-Encoding: ";
  CHECK(told(*format, read, head + "gzip\r\n\r\n" + deflated("42"), true) == "ok 42 (close)");
  CHECK(told(*format, read, head + "deflate, chunked\r\n\r\na\r\n" + zlib + "\r\n0\r\n\r\n") == "ok 42");
  CHECK(told(*format, read, head + "chunked\r\n\r\n2\r\n42\r\n0\r\nContent-Encoding: br\r\n\r\n") == "ok 42");
  CHECK(told(*format, {"write", "k0", "3"}, "HTTP/1.1 204 X\r\nContent-Encoding: gzip\r\n\r\n") == "ok 3");
}

TEST_CASE("a response that cannot be decompressed is unknown, and never a value", "[wire]") {
  const std::string whole = deflated("42");
  for (const std::string& answer :
       {coded_answer("br", "42"), coded_answer("\"gzip\"", whole), coded_answer("gzip", "42"),
        coded_answer("gzip", whole + "x"), coded_answer("gzip", whole.substr(0, whole.size() - 1)),
        coded_answer("gzip", deflated(std::string(5 << 20, '1')))})
    CHECK(register_in_texts()->read_answer({"read", "k0"}, answer, false).kind == WireAnswer::Kind::Unknown);
}

}  // namespace faultline::workloads
