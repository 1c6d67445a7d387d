// The targets for the decoders of calls. An input is a conversation: the client's and the server's bytes in turn.
#include <algorithm>
#include <array>

#include "machines/rpc/frames.hpp"
#include "machines/rpc/resp_reply.hpp"
#include "tests/fuzz/random_text.hpp"
#include "tests/fuzz/targets.hpp"
#include "tests/support/rpc_bytes.hpp"

namespace faultline::fuzz {
namespace {

using MakeDecoder = std::unique_ptr<rpc::Decoder> (*)();
constexpr std::string_view end_of_turn = "\xfe\xfd";

rpc::Messages decode_in_pieces(MakeDecoder make, std::string_view conversation, std::size_t piece) {
  const auto decoder = make();
  rpc::Messages messages;
  for (bool is_client = true; !conversation.empty(); is_client = !is_client) {
    std::string_view turn = rpc::take_bytes(conversation, conversation.find(end_of_turn));
    rpc::take_bytes(conversation, end_of_turn.size());
    while (!turn.empty() && is_client) decoder->sent(rpc::take_bytes(turn, piece), messages);
    while (!turn.empty()) decoder->received(rpc::take_bytes(turn, piece), messages);
    expect(decoder->rejection().size() < rpc::longest_summary, "a rejection is too long");
  }
  return messages;
}

void expect_sound_messages(const rpc::Messages& messages) {
  std::vector<bool> is_answered;
  for (const auto& [call, is_response, summary, name, is_error, is_opaque] : messages) {
    expect(summary.size() <= rpc::longest_summary, "a summary is too long");
    expect(std::ranges::all_of(summary, [](char c) { return c >= ' ' && c <= '~'; }), "a summary is not ASCII");
    if (is_response) {
      expect(call < is_answered.size() && !is_answered[call], "a response has no unanswered request");
      is_answered[call] = true;
      continue;
    }
    expect(call == is_answered.size() && !is_error, "a request is out of order, or an error");
    expect(!name.empty() && summary.starts_with(name), "a summary does not begin with its name");
    expect(summary == name || summary[name.size()] == ' ' || summary[name.size()] == '?', "a name ends inside a word");
    is_answered.push_back(false);
  }
}

/// HTTP shows as much of a body as has arrived, so only its summaries may depend on the pieces.
Meaning read_conversation(MakeDecoder make, std::string_view conversation, bool has_fixed_summaries) {
  const auto comparable = [&](rpc::Messages messages) {
    expect_sound_messages(messages);
    for (rpc::Message& message : messages)
      if (!has_fixed_summaries) message.summary.clear();
    return messages;
  };
  const rpc::Messages whole = decode_in_pieces(make, conversation, conversation.size());
  // Near its size limits, a decoder may give up at different places.
  if (conversation.size() < rpc::longest_unit)
    for (const std::size_t piece : {1U, 7U})
      expect(comparable(decode_in_pieces(make, conversation, piece)) == comparable(whole), "the pieces change a call");
  if (std::ranges::none_of(whole, &rpc::Message::is_response)) return {};
  std::string meaning;
  for (const rpc::Message& message : whole) meaning += message.summary + '\n';
  return meaning;
}

Sample conversation_sample(std::initializer_list<std::string> turns, std::initializer_list<std::string> summaries) {
  Sample sample;
  for (const std::string& turn : turns) sample.bytes.append(turn).append(end_of_turn);
  for (const std::string& summary : summaries) sample.meaning += summary + '\n';
  return sample;
}

Sample http1_conversation(Draws& draws) {
  const std::string id = random_digits(draws, 9), size = std::to_string(id.size());
  const auto body = [&] {
    if (draws.below(2) == 0) return "Content-Length: " + size + "\r\n\r\n" + id;
    return "Transfer-Encoding: chunked\r\n\r\n" + size + one_of(draws, {"", ";a=b"}) + "\r\n" + id + "\r\n0\r\n" +
           one_of(draws, {"", "Trailer: 1\r\n"}) + "\r\n";
  };
  const std::string request = "POST /a?b HTTP/1.1\r\n" + body() + "HEAD /c HTTP/1.1\r\n\r\n";
  std::string response = one_of(draws, {"", "HTTP/1.1 100 Continue\r\n\r\n"});
  response += one_of(draws, {"HTTP/1.1 500\r\n", "HTTP/1.1 500 Oops\r\n"});
  response += body() + "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\n";
  return conversation_sample({request, response}, {"POST /a?b " + id, "HEAD /c", "500 " + id, "200"});
}

Sample resp_conversation(Draws& draws) {
  const std::string id = random_digits(draws, 9);
  const std::string request = draws.below(2) == 0 ? workloads::encode_resp_command({"lpop", "a b", id})
                                                  : "LPOP " + one_of(draws, {"'a b' ", R"("\x61\tb" )"}) + id + "\r\n";
  std::string response = one_of(draws, {"", ">1\r\n+push\r\n", "|1\r\n+a\r\n:1\r\n"});
  response += one_of(draws, {"*2\r\n$-1\r\n", "%1\r\n_\r\n", "~2\r\n*-1\r\n"});
  response += "$" + std::to_string(id.size()) + "\r\n" + id + "\r\n";
  return conversation_sample({request, response}, {"LPOP a b " + id, "[nil, " + id + "]"});
}

Sample postgres_conversation(Draws& draws) {
  using namespace testing::postgres_bytes;
  const std::uint64_t id = draws.below(30'000);
  const std::string name = one_of(draws, {"", "s1"});
  const bool fails = draws.below(2) == 0;
  const std::string outcome = fails ? error("40001", "conflict") : row({"a"}) + complete("SELECT 1");
  return conversation_sample(
      {ssl_request(), "N", startup(), ready(),
       parse(name, "select $1", {23}) + describe(name) + bind_binary(name, {rpc::big_endian_bytes(id, 4)}) + execute() +
           sync_message() + query("commit"),
       parameter_types({23}) + outcome + ready() + complete("COMMIT") + ready()},
      {"select $1 [" + std::to_string(id) + "]", "commit", fails ? "ERROR 40001 conflict" : "SELECT 1 [a]", "COMMIT"});
}

Sample http2_conversation(Draws& draws) {
  using namespace testing::http2_bytes;
  const std::string id = random_digits(draws, 9), message = grpc("\x08\x11\x12" + sized(id) + "\x1a\x02\x08\x01");
  const std::string fields = "17 \"" + id + "\" {1}";
  return conversation_sample(
      {std::string(rpc::http2_preface) + grpc_request(1, "/a.B/C") + data(1, message, draws.below(2) == 0) +
           headers(3, {":method", "GET", ":path", "/d"}, true),
       headers(3, {":status", "404"}) + data(3, id, true) + headers(1, {":status", "200"}) + data(1, message) +
           headers(1, {"grpc-status", "0"}, true)},
      {"/a.B/C " + fields, "GET /d", "404 " + id, "OK " + fields});
}

Sample any_conversation(Draws& draws) {
  const std::array samples = {http1_conversation, resp_conversation, postgres_conversation};
  return samples.at(draws.below(samples.size()))(draws);
}

template <MakeDecoder Make, bool HasFixedSummaries>
Target decoder_target(std::string_view name, Sample (*sample)(Draws&)) {
  return {.name = name,
          .read = [](std::string_view bytes) { return read_conversation(Make, bytes, HasFixedSummaries); },
          .sample = sample,
          .mutations = 1000};
}

std::unique_ptr<rpc::Decoder> make_known_decoder() { return rpc::make_decoder(); }

}  // namespace

Target detected_calls_target() { return decoder_target<make_known_decoder, false>("detected_calls", any_conversation); }
Target http1_calls_target() {
  return decoder_target<rpc::make_http1_decoder, false>("http1_calls", http1_conversation);
}
Target http2_calls_target() {
  return decoder_target<rpc::make_http2_decoder, false>("http2_calls", http2_conversation);
}
Target resp_calls_target() { return decoder_target<rpc::make_resp_decoder, true>("resp_calls", resp_conversation); }
Target postgres_calls_target() {
  return decoder_target<rpc::make_postgres_decoder, true>("postgres_calls", postgres_conversation);
}

}  // namespace faultline::fuzz
