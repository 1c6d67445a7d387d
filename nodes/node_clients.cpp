// The lines of the clients of a program, and the shapes of the answers. There is no algorithm here.
#include "nodes/node_clients.hpp"

#include <charconv>

#include "sim/process/process.hpp"

namespace faultline {

/// "type" is the first member of each body.
static std::string type_in_body(const std::string& body) {
  constexpr std::size_t start = std::string_view(R"("type":")").size();
  return body.substr(start, body.find('"', start) - start);
}

/// The names of one remote client are so far apart. No scenario with such clients has more than 1000 processes.
static std::uint64_t distance_of_names(const Context& ctx) { return 1000 * std::uint64_t{ctx.N()}; }

/// The K of the name "cK" in this field of a message.
static std::optional<std::uint32_t> client_in_field(const json::Object& message, const std::string& field) {
  const std::string name = JsonBody(message).get<std::string>(field).value_or("");
  std::uint32_t number = 0;
  if (!name.starts_with('c') || std::from_chars(name.data() + 1, name.data() + name.size(), number).ec != std::errc{})
    return {};
  return number;
}

static std::uint64_t number_in_body(const json::Object& message, const std::string& field) {
  const json::Object body = JsonBody(message).get<json::Object>("body").value_or(json::Object());
  return static_cast<std::uint64_t>(JsonBody(body).get<std::int64_t>(field).value_or(0));
}

bool is_remote_client(const Context& ctx) { return !ctx.module().algorithm().client_of.empty(); }

ProcessId node_of_client(const Context& ctx) { return ctx.processes()[index(ctx.self()) % ctx.N()]; }

bool is_from_remote_client(const Context& ctx, ProcessId from, const std::string& line) {
  return index(from) > ctx.N() && line.starts_with(R"({"src":"c)");
}

bool NodeClients::admit(Context& ctx, ProcessId from, const std::string& line) {
  const auto message = parse_message(line);
  const auto name = message ? client_in_field(*message, "src") : std::nullopt;
  if (!message || !name || *name % distance_of_names(ctx) != index(from)) return false;
  const std::size_t place = *name / ctx.N();
  if (place >= clients.size()) clients.resize(place + 1);
  const std::uint64_t request = number_in_body(*message, "msg_id");
  if (request <= clients[place].request) return false;
  clients[place] = {request, Time::max()};
  ctx.report(NodeReport::Relayed{from, request, false});
  return true;
}

bool NodeClients::relay(Context& ctx, const std::string& line) const {
  if (std::ranges::none_of(clients, &Client::is_remote)) return false;
  const auto message = parse_message(line);
  const auto name = message ? client_in_field(*message, "dest") : std::nullopt;
  if (!message || !name || *name % ctx.N() != index(ctx.self())) return false;
  const std::size_t place = *name / ctx.N();
  if (place >= clients.size() || !clients[place].is_remote()) return false;
  const ProcessId client{static_cast<std::uint32_t>(*name % distance_of_names(ctx))};
  ctx.report(NodeReport::Relayed{client, number_in_body(*message, "in_reply_to"), true});
  ctx.send(client, NodeMessage{JsonLine(line), true});
  return true;
}

void NodeClients::begin(Context& ctx, std::uint64_t request, const std::string& body,
                        NodeReport::Asked::Purpose purpose, std::vector<std::string> keys) {
  types[request] = type_in_body(body);
  ctx.report(NodeReport::Asked{request, types[request], purpose, std::move(keys)});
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
  const bool is_remote = is_remote_client(ctx);
  const std::uint64_t name = index(ctx.self()) + free * (is_remote ? distance_of_names(ctx) : ctx.N());
  const ProcessId node = is_remote ? node_of_client(ctx) : ctx.self();
  return (is_remote ? "{" : R"({"id":)" + number + ",") + R"("src":"c)" + std::to_string(name) + R"(","dest":)" +
         quoted_json(NodeProgram::name_of(node)) + R"(,"body":{)" + request.mapped() + R"(,"msg_id":)" + number + "}}";
}

std::optional<std::string> NodeClients::end(std::uint64_t request) {
  for (Client& client : clients)
    if (client.request == request && !client.is_remote()) client.request = 0;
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
    if (name != "type" && name != "msg_id" && name != "in_reply_to" && !std::ranges::contains(fields, field))
      return "its answer " + quoted_json(type) + " has the field " + quoted_json(name) +
             ", which Maelstrom does not allow there";
  }
  return {};
}

}  // namespace faultline
