#include "sim/scenario/file/request_templates.hpp"

#include <catch2/catch.hpp>

#include "sim/scenario/machines/request_text.hpp"

namespace faultline {
namespace {

std::string template_problems(const MachineWorkload& workload) {
  std::string all;
  for (const TemplateProblem& problem : check_request_templates(workload))
    all += problem.pointer + ": " + problem.message + "\n";
  return all;
}

std::string problems_of_http_read(const std::string& read) {
  return template_problems({.http = R"({"write": {"put": "/{key}/{value}"}, "read": )" + read + "}"});
}

}  // namespace

TEST_CASE("placeholders of requests have forms, and other braces stay", "[wire]") {
  const request_text::Values values = {{"key", R"("a b")"}, {"value", "3"}};
  const auto filled = [&](std::string_view text) { return request_text::fill(text, values); };
  CHECK(filled("{key}={value} {url key} {base64 value} {json key}") == R"(a b=3 a%20b Mw== "a b")");
  CHECK(filled("{base64 's/{value}'} {json 'v{value}'}") == R"(cy8z "v3")");
  CHECK(filled(R"({"a":{"b":{value}}} {1, 2} {{key}} {{{key}}})") == R"({"a":{"b":3}} {1, 2} {key} {a b})");
  for (const char* wrong : {"{vaule}", "{hex key}", "{base64 vaule}", "{base64 'a}"})
    CHECK_THROWS_AS(filled(wrong), std::invalid_argument);
  CHECK(request_text::split_words(R"( SET  {url 'a {key}'}x "b 'c" '')") ==
        std::vector<std::string>{"SET", "{url 'a {key}'}x", "b 'c", ""});
}

TEST_CASE("base64 gives back each text, and refuses what it cannot have written", "[wire]") {
  CHECK(request_text::to_base64("\xfb\xff\xfe-") == "+//+LQ==");
  CHECK(request_text::from_base64("-__-LQ") == "\xfb\xff\xfe-");
  std::string bytes;
  for (int size = 0; size < 9; ++size) {
    CHECK(request_text::from_base64(request_text::to_base64(bytes)) == bytes);
    bytes += static_cast<char>(size * 37);
  }
  for (const char* wrong : {"3", "Mw=", "Mx==", "====", "M w="}) CHECK(!request_text::from_base64(wrong));
}

TEST_CASE("a workload has the functions that have a template", "[wire]") {
  using Names = std::vector<std::string>;
  CHECK(functions_with_template({.resp = "true"}) == Names{"read", "write", "cas"});
  CHECK(functions_with_template({.resp = R"({"cas": false})"}) == Names{"read", "write"});
  CHECK(functions_with_template({.http = R"({"write": {"put": "/{key}/{value}"},
    "read": {"get": "/{key}", "result": ""}})"}) == Names{"read", "write"});
}

TEST_CASE("a mistake in the templates of RESP has its place", "[wire]") {
  const auto [json, expected] = GENERATE(table<std::string, std::string>(
      {{"false", ": found false, where true or an object"},
       {R"({"wirte": "x"})", R"(/wirte: found the key "wirte")"},
       {R"({"write": "SET {key} 1"})", "/write: this request does not send the server {value}"},
       {R"({"read": "GET x"})", "/read: this request does not send the server {key}"},
       {R"({"read": "GET {value}"})", "/read: found {value}, where {id} or {key} is expected"},
       {R"({"read": "GET '{key}"})", "/read: found GET '{key}, in which a quote is not closed"},
       {R"({"read": ["GET", "{key}", null]})", "/read/2: found null"},
       {R"({"read": false})", R"(: the function "read" is missing)"},
       {R"({"write": false})", ": a function that writes is missing: write"},
       {R"({"confirm": ["WAIT 1 5", "WAIT 1"]})", R"(/confirm/1: found "WAIT 1")"},
       {R"({"failed": ""})", R"(/failed: found "")"}}));
  CHECK_THAT(template_problems({.resp = json}), Catch::StartsWith(expected));
}

TEST_CASE("a mistake in the templates of HTTP has its place", "[wire]") {
  const auto [json, expected] = GENERATE(table<std::string, std::string>(
      {{R"({"result": ""})", "/read: a method with its path is missing"},
       {R"({"get": "{key}", "result": ""})", R"(/read/get: found "{key}", where a path)"},
       {R"({"get": "/{key}"})", R"(/read: "result" is missing)"},
       {R"({"get": "/{key}", "result": "value"})", R"(/read/result: found "value", where a JSON pointer)"},
       {R"({"get": "/{key}", "result": "/*"})", R"(/read/result: found "/*", where a pointer to one value)"},
       {R"({"post": "/", "body": {"a": ["{kye}"]}, "result": ""})", "/read/body/a/0: found {kye}"},
       {R"({"get": "/{key}", "result": "", "failed": [200]})", "/read/failed/0: found 200"},
       {R"({"get": "/{key}", "result": "", "decode": "hex"})", R"(/read/decode: found "hex")"},
       {R"({"get": "/{key}", "result": "", "headers": {"a": "b\nc"}})", "/read/headers/a: found"}}));
  CHECK_THAT(problems_of_http_read(json), Catch::StartsWith(expected));
}

TEST_CASE("a server with one value needs no key", "[wire]") {
  CHECK(template_problems({.resp = R"({"read": "GET x", "write": "SET x {value}", "cas": false})", .keys = 1}).empty());
}

TEST_CASE("a written request has only values that come back as they were written", "[wire]") {
  using enum MachineWorkload::Kind;
  CHECK(check_request_value(Register, "write", "3").empty());
  CHECK(check_request_value(Register, "cas", R"([3, "x"])").empty());
  CHECK(check_request_value(Queue, "dequeue", "").empty());
  CHECK(check_request_value(KeyValue, "put", R"("3")").empty());
  CHECK(check_request_value(ListAppend, "txn", R"([["append", 1, 2], ["r", "k", null]])").empty());
  for (const char* wrong : {"", R"("3")", R"("")", "null", "1.5", "[1]"})
    CHECK(!check_request_value(Register, "write", wrong).empty());
  CHECK(!check_request_value(Register, "cas", "[null, 1]").empty());
  CHECK(!check_request_value(Register, "read", "1").empty());
  CHECK(!check_request_value(KeyValue, "put", "3").empty());
  CHECK(!check_request_value(Counter, "add", R"("x")").empty());
  CHECK(!check_request_value(ListAppend, "txn", R"([["w", 1, 2]])").empty());
}

}  // namespace faultline
