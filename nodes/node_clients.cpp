// The lines of the clients of a program, and the shapes of the answers. There is no algorithm here.
#include "nodes/node_clients.hpp"

#include "sim/process/process.hpp"

namespace faultline {

static std::string type_in_body(const std::string& body) {
  constexpr std::string_view usual = R"("type":")";  // saves the time to parse each request
  if (body.starts_with(usual)) return body.substr(usual.size(), body.find('"', usual.size()) - usual.size());
  const auto members = parse_message("{" + body + "}");
  return members ? JsonBody(*members).type() : "";
}

void NodeClients::begin(Context& ctx, std::uint64_t request, const std::string& body,
                        NodeReport::Asked::Purpose purpose) {
  types[request] = type_in_body(body);
  ctx.report(NodeReport::Asked{request, types[request], purpose});
}

std::optional<std::string> NodeClients::take_line(const Context& ctx, std::map<std::uint64_t, std::string>& unsent,
                                                  Time now, Duration timeout, std::uint32_t most_clients) {
  const auto is_free = [&](const Client& c) { return c.request == 0 || now - c.since >= timeout; };
  const auto free = static_cast<std::size_t>(std::ranges::find_if(clients, is_free) - clients.begin());
  if (free >= most_clients) return {};
  if (free == clients.size()) clients.emplace_back();
  const auto request = unsent.extract(unsent.begin());
  clients[free] = {request.key(), now};
  const std::string number = std::to_string(request.key());
  return R"({"id":)" + number + R"(,"src":"c)" + std::to_string(index(ctx.self()) + free * ctx.N()) + R"(","dest":)" +
         quoted_json(NodeProgram::name_of(ctx.self())) + R"(,"body":{)" + request.mapped() + R"(,"msg_id":)" + number +
         "}}";
}

std::optional<std::string> NodeClients::end(std::uint64_t request) {
  for (Client& client : clients)
    if (client.request == request) client.request = 0;
  auto type = types.extract(request);
  return type ? std::optional(std::move(type.mapped())) : std::nullopt;
}

std::string body_of_init(const Context& ctx) {
  std::string ids;
  for (ProcessId p : ctx.processes()) ids += (ids.empty() ? "" : ",") + quoted_json(NodeProgram::name_of(p));
  return R"("type":"init","node_id":)" + quoted_json(NodeProgram::name_of(ctx.self())) + R"(,"node_ids":[)" + ids + "]";
}

std::string problem_of_answer(const std::string& request_type, const JsonBody& answer, std::string_view field_of_read) {
  const std::pair<std::string_view, std::string_view> fields[] = {{"echo", "echo"},
                                                                  {"generate", "id"},
                                                                  {"read", field_of_read},
                                                                  {"txn", "txn"},
                                                                  {"send", "offset"},
                                                                  {"poll", "msgs"},
                                                                  {"list_committed_offsets", "offsets"}};
  const std::string type = request_type + "_ok";
  if (answer.type() != type)
    return "its answer to " + request_type + " has the type " + quoted_json(answer.type()) + ", and not " +
           quoted_json(type);
  if (request_type == "init") return {};  // Maelstrom has no schema for it
  for (const auto& [name, value] : answer.members()) {
    if (name == "msg_id" && !JsonBody::as<std::int64_t>(value))
      return "its answer " + quoted_json(type) + " has a msg_id that is no whole number";
    const std::pair<std::string_view, std::string_view> field(request_type, name);
    if (name != "type" && name != "msg_id" && name != "in_reply_to" && std::ranges::count(fields, field) == 0)
      return "its answer " + quoted_json(type) + " has the field " + quoted_json(name) +
             ", which Maelstrom does not allow there";
  }
  return {};
}

}  // namespace faultline
