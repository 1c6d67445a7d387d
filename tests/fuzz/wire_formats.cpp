// The targets for workloads that talk to real servers: their templates, and the responses in RESP, in HTTP and of
// adapters.
#include <algorithm>
#include <stdexcept>

#include "machines/workloads/adapter_protocol.hpp"
#include "machines/workloads/wire_format.hpp"
#include "machines/workloads/wire_values.hpp"
#include "nodes/foreign_json.hpp"
#include "sim/scenario/file/request_templates.hpp"
#include "sim/scenario/machines/request_text.hpp"
#include "tests/fuzz/random_text.hpp"
#include "tests/fuzz/targets.hpp"

namespace faultline::fuzz {
namespace {

using workloads::WireAnswer;
using workloads::WireFormat;
using workloads::WireOperation;

const WireOperation& fuzzed_transaction() {
  static const WireOperation operation{"txn", "", R"([["append","a",1],["r","a",null]])"};
  return operation;
}

void expect_sound_answer(const WireAnswer& answer, bool is_closed) {
  const bool is_error = answer.kind == WireAnswer::Kind::Failed || answer.kind == WireAnswer::Kind::Unknown;
  expect(!is_closed || answer.kind != WireAnswer::Kind::Incomplete, "a closed connection is waited for");
  expect(!answer.is_reusable || !(is_closed || answer.wants_other_server), "a useless connection is kept");
  expect(is_error == !answer.error.empty(), "an error has no text, or a success has one");
  expect(std::ranges::all_of(answer.error, [](char c) { return c >= ' ' && c <= '~'; }), "an error is not ASCII");
}

Meaning result_of_transaction(const WireFormat& format, std::string_view bytes) {
  const WireAnswer open = format.read_answer(fuzzed_transaction(), bytes, false);
  const WireAnswer closed = format.read_answer(fuzzed_transaction(), bytes, true);
  expect_sound_answer(open, false);
  expect_sound_answer(closed, true);
  const bool is_same = open.kind == closed.kind && open.result == closed.result;
  expect(is_same || open.kind == WireAnswer::Kind::Incomplete, "the end of a connection changes a complete answer");
  if (closed.kind != WireAnswer::Kind::Ok) return {};
  expect(request_text::document_of(closed.result).has_value(), "a result is not JSON");
  return closed.result;
}

std::string meaning_of_list(const std::string& number, const std::string& text) {
  return R"([["append","a",1],["r","a",[)" + number + "," + nodes::with_visible_zeros(json_text::quote(text)) + "]]]";
}

// ---- RESP ---------------------------------------------------------------------------------------

Meaning read_resp_answer(std::string_view bytes) {
  static const auto format = workloads::make_wire_format(
      {.kind = MachineWorkload::Kind::ListAppend, .resp = R"({"confirm": "WAITAOF 1 1 0", "sentinel": "m"})"});
  expect_sound_answer(format->read_greeting(bytes, true), true);
  expect_sound_answer(format->read_master(bytes, true), true);
  return result_of_transaction(*format, bytes);
}

Sample sample_resp_answer(Draws& draws) {
  const std::string number = random_digits(draws, 9), text = "x" + random_bytes(draws, 60);
  const std::string bulk = "$" + std::to_string(text.size()) + "\r\n" + text + "\r\n";
  const std::string push = one_of(draws, {"", ">2\r\n+a\r\n*?\r\n$?\r\n;1\r\nb\r\n;0\r\n.\r\n"});
  return {push + "+OK\r\n+QUEUED\r\n+QUEUED\r\n*2\r\n:2\r\n" + one_of(draws, {"*2\r\n", "~2\r\n"}) +
              one_of(draws, {":", ":+", ":0"}) + number + "\r\n" + bulk + "*2\r\n:1\r\n:" + random_digits(draws, 2) +
              "\r\n",
          meaning_of_list(number, text)};
}

// ---- HTTP ---------------------------------------------------------------------------------------

Meaning read_http_answer(std::string_view bytes) {
  static const auto format = workloads::make_wire_format(
      {.kind = MachineWorkload::Kind::ListAppend, .http = R"({"txn": {"post": "/", "body": "{json steps}",
         "result": "/out/*/list", "decode": "base64", "error": "/error", "failed": [409, "abort"]}})"});
  return result_of_transaction(*format, bytes);
}

Sample sample_http_answer(Draws& draws) {
  const std::string number = random_digits(draws, 9), text = "x" + random_bytes(draws, 20);
  std::string body = R"({"out": [{}, {"list": [")" + request_text::to_base64(number) + R"(", ")" +
                     request_text::to_base64(text) + "\"]}]}";
  std::string bytes = one_of(draws, {"", "HTTP/1.1 100 Continue\r\n\r\n"}) + "HTTP/1.1 200 OK\r\nServer: tiny\r\n";
  if (draws.below(2) == 0) {  // one stored DEFLATE block, which has no checksum that would reject mutations
    const auto size = static_cast<char>(body.size());
    body.insert(body.begin(), {'\1', size, '\0', static_cast<char>(~size), '\xff'});
    bytes += "Content-Encoding: deflate\r\n";
  }
  const auto framing = draws.below(3);
  if (framing == 0) {
    bytes += "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
  } else if (framing == 1) {
    bytes += "Connection: close\r\n\r\n" + body;
  } else {
    bytes += "Transfer-Encoding: chunked\r\n\r\n";
    for (std::size_t at = 0; at < body.size(); at += 15) {
      const std::string chunk = body.substr(at, 15);
      bytes += "0123456789abcdef"[chunk.size()] + one_of(draws, {"", ";a=\"b\""}) + "\r\n" + chunk + "\r\n";
    }
    bytes += "0\r\n" + one_of(draws, {"", "Trailer: x\r\n"}) + "\r\n";
  }
  return {bytes, meaning_of_list(number, text)};
}

// ---- adapters -----------------------------------------------------------------------------------

/// The first byte chooses the request.
Meaning read_adapter_line(std::string_view bytes) {
  using enum MachineWorkload::Kind;
  static const std::vector<std::pair<MachineWorkload::Kind, WireOperation>> requests{
      {ListAppend, fuzzed_transaction()}, {Log, {"poll", "k0", "0"}}, {Bank, {"read"}},
      {Register, {"cas", "k0", "[1,2]"}}, {Log, {"send", "k0", "1"}}, {Set, {"read"}},
      {Lock, {"acquire", "k0"}},          {Register, {"read", "k0"}}};
  const auto& [kind, operation] = requests[take_choice(bytes, requests.size())];
  try {
    const WireAnswer answer = workloads::read_adapter_response(kind, operation, bytes);
    expect_sound_answer(answer, true);
    if (answer.kind != WireAnswer::Kind::Ok) return {};
    expect(request_text::document_of(answer.result).has_value(), "a result is not JSON");
    return answer.result;
  } catch (const std::invalid_argument&) {
    return {};
  }
}

Sample sample_adapter_line(Draws& draws) {
  const std::string number = "1" + random_digits(draws, 9);
  const std::vector<std::string> values{R"([["append","a",1],["r","a",[)" + number + "]]]", "[[" + number + ",7]]",
                                        R"({"k0":)" + number + "}", "true", number};
  const std::size_t request = draws.below(values.size());
  return {static_cast<char>(request) + (R"({"type": "ok", "value": )" + values[request] + "}"), values[request]};
}

// ---- templates ----------------------------------------------------------------------------------

/// The first byte chooses the protocol. Templates without problems must make each request.
Meaning read_request_templates(std::string_view bytes) {
  MachineWorkload workload;
  const bool is_http = take_choice(bytes, 2) == 1;
  (is_http ? workload.http : workload.resp) = bytes;
  const std::vector<TemplateProblem> problems = check_request_templates(workload);
  for (const TemplateProblem& problem : problems) expect(!problem.message.empty(), "a problem has no message");
  if (!problems.empty()) return {};
  const auto format = workloads::make_wire_format(workload);
  std::string requests = format->greeting();
  for (const std::string& function : functions_with_template(workload)) {
    const WireOperation operation{function, "k", function == "cas" ? "[1,2]" : function == "write" ? "3" : ""};
    requests += format->request(operation, "db:1");
    expect_sound_answer(format->read_answer(operation, is_http ? "HTTP/1.0 200 OK\r\n\r\n{}" : ":1\r\n", true), true);
  }
  return requests;
}

Sample sample_request_templates(Draws& draws) {
  const std::string word = "w" + random_digits(draws, 9);
  if (draws.below(2) == 0) {
    const std::string bulk = "$" + std::to_string(word.size()) + "\r\n" + word + "\r\n";
    return {R"(0{"cas": false, "read": ")" + word + R"( '{key}'", "confirm": "WAIT 1 5",
               "write": ["SET", "{url 'a {key}'}", "{value}"]})",
            "*2\r\n" + bulk + "$1\r\nk\r\n*3\r\n$3\r\nSET\r\n$5\r\na%20k\r\n$1\r\n3\r\n" +
                "*3\r\n$4\r\nWAIT\r\n$1\r\n1\r\n$1\r\n5\r\n"};
  }
  return {R"(1{"read": {"get": "/)" + word + R"(/{key}", "result": "/a/0", "missing": [404, "none"]},
             "write": {"put": "/{base64 key}", "body": ["{json value}"], "headers": {"Content-Type": "x"}}})",
          "GET /" + word + "/k HTTP/1.1\r\nHost: db:1\r\nAccept-Encoding: identity\r\n\r\n" +
              "PUT /aw== HTTP/1.1\r\nHost: db:1\r\nAccept-Encoding: identity\r\n" +
              "Content-Type: x\r\nContent-Length: 3\r\n\r\n[3]"};
}

}  // namespace

Target resp_target() { return {"resp", read_resp_answer, sample_resp_answer}; }
Target http_target() { return {"http", read_http_answer, sample_http_answer}; }
Target adapter_target() { return {"adapter", read_adapter_line, sample_adapter_line}; }
Target templates_target() { return {"templates", read_request_templates, sample_request_templates}; }

}  // namespace faultline::fuzz
