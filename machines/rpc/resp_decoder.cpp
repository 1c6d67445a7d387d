// RESP 2 and 3, the protocol of Redis. Each command is a call, and replies come in the order of the commands.
#include <algorithm>

#include "machines/rpc/protocols.hpp"
#include "machines/rpc/resp_stream.hpp"
#include "machines/rpc/summary.hpp"

namespace faultline::rpc {
namespace {

using workloads::RespReply;
using CommandWords = std::vector<std::string>;

bool is_keyword(const CommandWords& words, std::size_t at, std::initializer_list<std::string_view> keywords) {
  return at < words.size() && std::ranges::contains(keywords, in_upper_case(words[at]));
}

/// Whether the server stops sending exactly one reply for each command.
bool ends_pairing(const CommandWords& words) {
  return is_keyword(words, 0,
                    {"SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE", "UNSUBSCRIBE", "PUNSUBSCRIBE", "SUNSUBSCRIBE", "MONITOR",
                     "SYNC", "PSYNC"}) ||
         (is_keyword(words, 0, {"CLIENT"}) && is_keyword(words, 1, {"REPLY"}));
}

void drop_passwords(CommandWords& words) {
  if (!is_keyword(words, 0, {"AUTH", "HELLO", "MIGRATE", "CONFIG", "ACL", "SENTINEL"})) return;
  for (std::size_t at = 0; at < words.size(); ++at)
    if (is_keyword(words, at, {"AUTH", "AUTH2", "REQUIREPASS", "MASTERAUTH", "SETUSER", "AUTH-PASS"}))
      words.resize(at + 1);
}

Message command_message(std::uint64_t call, CommandWords words) {
  drop_passwords(words);
  // A hash does not tell a reader which script runs, but the first key does.
  const bool is_named_by_key = is_keyword(words, 0, {"EVALSHA", "EVALSHA_RO"}) && words.size() > 3 && words[2] != "0";
  const std::size_t words_of_name = is_named_by_key ? 4 : 2;
  std::string name = in_upper_case(words.front()), values;
  for (std::size_t at = 1; at < words.size(); ++at)
    (at < words_of_name ? name : values).append(" ").append(words[at].empty() ? "\"\"" : words[at]);
  return request_message(call, name, values);
}

std::string text_of_resp_reply(const RespReply& reply) {
  if (reply.kind == RespReply::Kind::Nil) return "nil";
  if (reply.kind != RespReply::Kind::List) return reply.text.empty() ? "\"\"" : reply.text;
  std::string text = "[";
  for (const RespReply& item : reply.items) text.append(text.size() > 1 ? ", " : "").append(text_of_resp_reply(item));
  return text + "]";
}

class RespDecoder final : public Decoder {
 public:
  void sent(std::string_view bytes, Messages& out) override {
    while (auto command = commands_.take(bytes)) {
      CommandWords words;
      for (RespReply& item : command->items) words.push_back(std::move(item.text));
      if (ends_pairing(words)) commands_.stop();
      else if (!words.empty()) out.push_back(command_message(calls_++, std::move(words)));
    }
  }

  void received(std::string_view bytes, Messages& out) override {
    if (replies_.is_stopped()) return;
    while (const auto reply = replies_.take(bytes)) {
      if (answered_ == calls_) replies_.stop();
      else out.push_back(response_message(answered_++, text_of_resp_reply(*reply), is_error(*reply)));
    }
    if (!replies_.is_stopped()) return;
    if (answered_ < calls_) out.push_back(undecoded_response(answered_));
    commands_.stop();
  }

  std::string rejection() const override {
    if (answered_ + 1 != calls_ || !replies_.is_between_values()) return {};
    return "-LOADING Redis is loading the dataset in memory\r\n";
  }

 private:
  static bool is_error(const RespReply& reply) { return reply.kind == RespReply::Kind::Error; }

  RespStream commands_{true}, replies_{false};
  std::uint64_t calls_ = 0, answered_ = 0;
};

}  // namespace

std::unique_ptr<Decoder> make_resp_decoder() { return std::make_unique<RespDecoder>(); }

}  // namespace faultline::rpc
