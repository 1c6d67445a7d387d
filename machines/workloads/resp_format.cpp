#include "machines/workloads/resp_format.hpp"

#include <algorithm>
#include <optional>

#include "machines/rpc/resp_reply.hpp"
#include "machines/workloads/wire_values.hpp"

namespace faultline::workloads {
namespace {

/// Redis gives these errors before a command has written anything. In a script, only the first write can get them.
bool is_refusal_of_redis(std::string_view error) {
  constexpr std::string_view codes[] = {"READONLY", "LOADING",     "MASTERDOWN", "NOREPLICAS", "MOVED",
                                        "ASK",      "CLUSTERDOWN", "TRYAGAIN",   "CROSSSLOT",  "NOAUTH",
                                        "OOM",      "MISCONF",     "BUSY",       "NOSCRIPT",   "DENIED"};
  return std::find(std::begin(codes), std::end(codes), error.substr(0, error.find(' '))) != std::end(codes);
}

/// Reads an error such as "MOVED 3999 10.0.0.2:6379". An empty host means the same machine.
std::optional<WireFollowUp> cluster_redirect(WireOperation operation, const std::string& error) {
  operation.is_asking = error.starts_with("ASK ");
  if (!operation.is_asking && !error.starts_with("MOVED ")) return {};
  return follow_up_at(std::move(operation), error.substr(error.rfind(' ') + 1));
}

/// The first error in the reply, at any depth.
const RespReply* find_resp_error(const RespReply& reply) {
  if (reply.kind == RespReply::Kind::Error) return &reply;
  for (const RespReply& item : reply.items)
    if (const RespReply* error = find_resp_error(item)) return error;
  return nullptr;
}

StoredValue stored_value_of_reply(const RespReply& reply) {
  if (reply.kind == RespReply::Kind::Nil) return {};
  if (reply.kind != RespReply::Kind::List) return {StoredValue::Kind::Text, reply.text};
  StoredValue list{StoredValue::Kind::List};
  for (const RespReply& item : reply.items) list.items.push_back(stored_value_of_reply(item));
  return list;
}

std::string filled_resp_command(RespCommand words, const request_text::Values& values = {}) {
  for (std::string& word : words) word = request_text::fill(word, values);
  return encode_resp_command(words);
}

WireAnswer with_other_server(WireAnswer answer) {
  answer.wants_other_server = true;
  return answer;
}

WireAnswer answer_of_too_few_replies(const RespReplies& replies, std::string_view received, bool is_closed) {
  if (!replies.is_malformed) return partial_answer(received, is_closed);
  return with_other_server(unknown_answer("the answer is not RESP: " + std::string(received.substr(0, 60))));
}

/// Nothing if the reply has the counts that the command asks for. The last word of the command is its time-out.
std::optional<WireAnswer> lack_of_confirmation(const RespCommand& command, const RespReply& reply) {
  if (reply.kind == RespReply::Kind::Error) return unknown_answer(command[0] + ": " + reply.text);
  const std::vector<RespReply> counts = reply.kind == RespReply::Kind::List ? reply.items : std::vector{reply};
  const auto is_count = [](const RespReply& count) {
    return count.kind == RespReply::Kind::Text && request_text::is_whole_number(count.text);
  };
  if (counts.size() + 2 != command.size() || !std::all_of(counts.begin(), counts.end(), is_count))
    return unknown_answer(command[0] + ": the answer does not count the confirmations");
  for (std::size_t i = 0; i < counts.size(); ++i)
    if (std::stoll(counts[i].text) < std::stoll(command[i + 1]))
      return unknown_answer(command[0] + ": " + counts[i].text + " of " + command[i + 1] + " have confirmed");
  return {};
}

class RespFormat final : public WireFormat {
 public:
  RespFormat(MachineWorkload::Kind kind, RespTemplates templates) : kind_(kind), templates_(std::move(templates)) {}

  std::string request(const WireOperation& operation, std::string_view /*host*/) const override {
    std::string bytes = operation.is_asking ? encode_resp_command({"ASKING"}) : "";
    if (operation.function == "txn") {
      bytes += encode_resp_command({"MULTI"});
      for (const TransactionStep& step : steps_of_transaction(operation))
        bytes += filled_resp_command(step.is_append ? templates_.append_step : templates_.read_step, step.values);
      bytes += encode_resp_command({"EXEC"});
    } else {
      const RespCommand& command = templates_.functions.at(operation.function);
      bytes += filled_resp_command(command, placeholders_of_operation(kind_, operation));
    }
    if (is_writing_operation(operation))
      for (const RespCommand& command : templates_.confirmations) bytes += encode_resp_command(command);
    return bytes;
  }

  WireAnswer read_answer(const WireOperation& operation, std::string_view received, bool is_closed) const override {
    const bool is_transaction = operation.function == "txn";
    const std::size_t own = is_transaction ? steps_of_transaction(operation).size() + 2 : 1;
    const std::size_t all = own + (is_writing_operation(operation) ? templates_.confirmations.size() : 0);
    RespReplies replies = parse_resp_replies(received, all + (operation.is_asking ? 1 : 0));
    std::vector<RespReply>& complete = replies.complete;
    if (operation.is_asking && !complete.empty()) complete.erase(complete.begin());
    if (complete.size() < own) return answer_of_too_few_replies(replies, received, is_closed);

    WireAnswer answer =
        is_transaction ? answer_of_transaction(operation, complete, own) : answer_of_command(operation, complete[0]);
    for (std::size_t i = own; i < all && answer.kind == WireAnswer::Kind::Ok; ++i) {
      if (i == complete.size()) return answer_of_too_few_replies(replies, received, is_closed);
      if (auto lack = lack_of_confirmation(templates_.confirmations[i - own], complete[i]))
        answer = with_other_server(std::move(*lack));
    }
    answer.is_reusable = complete.size() == all && !replies.has_more && !is_closed && !answer.wants_other_server;
    if (answer.kind == WireAnswer::Kind::Failed) answer.follow_up = cluster_redirect(operation, answer.error);
    return answer;
  }

  /// A Sentinel may name a server that is no master any more. So ROLE asks the server itself.
  std::string greeting() const override {
    std::string bytes;
    for (const RespCommand& command : templates_.on_connect) bytes += filled_resp_command(command);
    return templates_.sentinel.empty() ? bytes : bytes + encode_resp_command({"ROLE"});
  }

  WireAnswer read_greeting(std::string_view received, bool is_closed) const override {
    const bool asks_role = !templates_.sentinel.empty();
    const std::size_t count = templates_.on_connect.size() + (asks_role ? 1 : 0);
    const RespReplies replies = parse_resp_replies(received, count);
    for (const RespReply& reply : replies.complete)
      if (reply.kind == RespReply::Kind::Error) return with_other_server(failed_answer(reply.text));
    if (replies.complete.size() < count) return answer_of_too_few_replies(replies, received, is_closed);
    if (asks_role && (replies.complete.back().items.empty() || replies.complete.back().items[0].text != "master"))
      return with_other_server(failed_answer("the server that the Sentinel has named is not a master"));
    // The next request would take such bytes for its answer.
    if (replies.has_more) return with_other_server(failed_answer("the server has sent more replies than commands"));
    return {.kind = WireAnswer::Kind::Ok, .is_reusable = !is_closed};
  }

  std::string question_for_master() const override {
    if (templates_.sentinel.empty()) return {};
    return encode_resp_command({"SENTINEL", "get-master-addr-by-name", templates_.sentinel});
  }

  WireAnswer read_master(std::string_view received, bool is_closed) const override {
    const RespReplies replies = parse_resp_replies(received, 1);
    if (replies.complete.empty()) return answer_of_too_few_replies(replies, received, is_closed);
    const RespReply& reply = replies.complete[0];
    if (reply.kind == RespReply::Kind::Error) return with_other_server(failed_answer(reply.text));
    const bool is_pair = reply.items.size() == 2 && request_text::is_whole_number(reply.items[1].text);
    const std::int64_t port = is_pair ? std::stoll(reply.items[1].text) : 0;
    if (port < 1 || port > 65535 || reply.items[0].kind != RespReply::Kind::Text || reply.items[0].text.empty())
      return with_other_server(failed_answer("the Sentinel names no master for " + templates_.sentinel));
    return {.kind = WireAnswer::Kind::Ok,
            .is_reusable = !replies.has_more && !is_closed,
            .master_host = reply.items[0].text,
            .master_port = static_cast<std::uint16_t>(port)};
  }

 private:
  WireAnswer answer_of_error(const std::string& error) const {
    if (is_refusal_of_redis(error) || has_one_of_texts(error, templates_.failed))
      return with_other_server(failed_answer(error));
    return unknown_answer(error);
  }

  WireAnswer answer_of_command(const WireOperation& operation, const RespReply& reply) const {
    if (reply.kind == RespReply::Kind::Error) return answer_of_error(reply.text);
    if (const RespReply* error = find_resp_error(reply)) return unknown_answer(error->text);
    if (reply.kind == RespReply::Kind::Nil && !needs_stored_value(kind_, operation))
      return unknown_answer("the answer to a write is nil");
    WireAnswer answer = answer_with_value(kind_, operation, stored_value_of_reply(reply));
    const bool is_empty = reply.kind != RespReply::Kind::Text && reply.items.empty();
    if (is_empty && has_key_of_its_own(operation.function))
      answer.answer_without_value = reply.kind == RespReply::Kind::Nil ? "nil" : "an empty list";
    return answer;
  }

  /// Is the second word of its command, which is mostly the key, in no other command?
  bool has_key_of_its_own(const std::string& function) const {
    const RespCommand& own = templates_.functions.at(function);
    return own.size() > 1 && std::ranges::none_of(templates_.functions, [&](const auto& other) {
             return other.first != function && std::ranges::contains(other.second, own[1]);
           });
  }

  /// The first `count` replies are those to MULTI, to the steps, and to EXEC.
  WireAnswer answer_of_transaction(const WireOperation& operation, const std::vector<RespReply>& replies,
                                   std::size_t count) const {
    const auto is_error = [](const RespReply& reply) { return reply.kind == RespReply::Kind::Error; };
    const auto first_step = replies.begin() + 1, exec = replies.begin() + static_cast<std::ptrdiff_t>(count) - 1;
    if (is_error(replies.front())) {  // then the server has taken each step as a command of its own
      const auto is_refused = [&](const RespReply& reply) {
        return is_error(reply) && answer_of_error(reply.text).kind == WireAnswer::Kind::Failed;
      };
      const std::string& error = replies.front().text;
      return with_other_server(std::all_of(first_step, exec, is_refused) ? failed_answer(error)
                                                                         : unknown_answer(error));
    }
    if (is_error(*exec) && exec->text.starts_with("EXECABORT"))
      return with_other_server(failed_answer(std::find_if(first_step, exec + 1, is_error)->text));
    if (is_error(*exec)) return answer_of_error(exec->text);
    if (exec->kind == RespReply::Kind::Nil) return failed_answer("EXEC has aborted the transaction");
    // Redis does not roll back, so the other steps have had their effects.
    if (const RespReply* error = find_resp_error(*exec)) return unknown_answer(error->text);
    if (exec->items.size() != count - 2) return unknown_answer("the answer to EXEC has no result for each step");
    return answer_with_value(kind_, operation, stored_value_of_reply(*exec));
  }

  MachineWorkload::Kind kind_;
  RespTemplates templates_;
};

}  // namespace

std::shared_ptr<const WireFormat> make_resp_format(MachineWorkload::Kind kind, RespTemplates templates) {
  return std::make_shared<RespFormat>(kind, std::move(templates));
}

}  // namespace faultline::workloads
