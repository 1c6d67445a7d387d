// faultline node: one process of an algorithm, which speaks Maelstrom's protocol on its standard input and output.
#include <poll.h>
#include <unistd.h>

#include <deque>
#include <functional>
#include <iostream>
#include <queue>
#include <random>
#include <set>

#include "cli/command_line/command.hpp"
#include "cli/describe/descriptions.hpp"
#include "nodes/json_line.hpp"
#include "protocols/broadcast/ports.hpp"
#include "protocols/byzantine/ports.hpp"
#include "protocols/replication/commands.hpp"
#include "protocols/replication/ports.hpp"
#include "run/console/problems.hpp"
#include "run/console/safe_stream.hpp"
#include "sim/core/safe_text.hpp"
#include "sim/process/item.hpp"
#include "sim/process/process.hpp"

namespace faultline::cli {
namespace {

using Clock = std::chrono::steady_clock;

/// Returns nothing if hex_text() does not write such a text.
std::optional<std::string> from_hex(std::string_view text) {
  if (text.size() % 2 != 0 || text.find_first_not_of("0123456789abcdef") != text.npos) return std::nullopt;
  const auto value = [](char c) { return c <= '9' ? c - '0' : c - 'a' + 10; };
  std::string bytes;
  for (std::size_t i = 0; i < text.size(); i += 2) bytes += static_cast<char>(value(text[i]) << 4 | value(text[i + 1]));
  return bytes;
}

/// The message of a broadcast's Deliver. All ports have the same fields, but a channel also has a label.
Payload delivered_message(const Type& type, const std::string& event) {
  if (type.name.ends_with("Channel::Deliver")) return codec::decode<ByzantineReliableChannel::Deliver>(event)->message;
  return codec::decode<ReliableBroadcast::Deliver>(event)->message;
}

/// The members of an error. Its number says what the client may conclude.
std::string error(int code, const char* text) {
  return "\"type\":\"error\",\"code\":" + std::to_string(code) + ",\"text\":" + quoted_json(text);
}

/// One process in real time. Its disk is its memory, so a process that is killed has lost everything.
class RealNode {
 public:
  explicit RealNode(const Algorithm& algorithm) : algorithm_(algorithm) {}

  /// Goes on until the standard input ends.
  void run() {
    std::string unread;
    while (true) {
      while (!timers_.empty() && timers_.begin()->first <= Clock::now()) {
        const std::string bytes = timers_.begin()->second;
        timers_.erase(timers_.begin());
        step([&](Process& process, Step& step) { process.wake(step, bytes); });
      }
      pollfd input{STDIN_FILENO, POLLIN, 0};
      if (poll(&input, 1, time_left()) <= 0) continue;
      char part[1 << 16];
      const auto size = ::read(STDIN_FILENO, part, sizeof part);
      if (size <= 0) break;
      unread.append(part, static_cast<std::size_t>(size));
      for (auto end = unread.find('\n'); end != unread.npos; end = unread.find('\n')) {
        hear(unread.substr(0, end));
        unread.erase(0, end + 1);
      }
    }
    if (!unread.empty()) hear(unread);  // the last line has no line break
  }

 private:
  /// A request of a client.
  struct Request {
    std::string client, id;  ///< the number of the message, as JSON
    std::string type;
    Payload command{};
    Payload failed_cas{};  ///< `command` reads the key, to learn why this one has failed
  };

  int time_left() const {
    if (timers_.empty()) return -1;
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(timers_.begin()->first - Clock::now()).count();
    return static_cast<int>(std::clamp<std::int64_t>(left, 0, 60'000));
  }

  void hear(const std::string& line) {
    const auto message = parse_message(line);
    const auto members = message ? JsonBody(*message).get<json::Object>("body") : std::nullopt;
    const auto sender = members ? JsonBody(*message).get<std::string>("src") : std::nullopt;
    if (!sender) {
      log_ << "this is no message: " << line << '\n';
      return;
    }
    const JsonBody body(*members);
    if (body.find("in_reply_to")) {  // two nodes that answer each other's errors would never stop
      log_ << "this is a response, but the node has sent no request: " << line << '\n';
      return;
    }
    if (!process_) own_name_ = JsonBody(*message).get<std::string>("dest").value_or("");
    const json::Value* const id = body.find("msg_id");
    const Request request{*sender, id ? to_json_text(*id) : "null", body.type()};
    if (body.type() == "init") start(request, body);
    else if (body.type() == "faultline") receive(*sender, body, line);
    else if (!process_) answer(request, error(11, "the node has had no init yet"));
    else if (algorithm_.port->name == "ReplicatedStateMachine") use_store(request, body);
    else use_broadcast(request, body);
  }

  /// Gives the process a message of another node. Before init the message is lost, as on a network.
  void receive(const std::string& sender, const JsonBody& body, const std::string& line) {
    const auto from = std::ranges::find(names_, sender);
    const auto wire = from_hex(body.get<std::string>("wire").value_or(""));
    if (from == names_.end()) log_ << "no init has named the sender of this message: " << line << '\n';
    else if (!wire) log_ << "the wire of this message is not hexadecimal: " << line << '\n';
    else step([&](Process& process, Step& step) { process.receive(step, ids_[from - names_.begin()], *wire); });
  }

  void start(const Request& request, const JsonBody& body) {
    const std::string own_name = body.get<std::string>("node_id").value_or("");
    std::vector<std::string> names;
    for (const json::Value& name : body.get<json::Array>("node_ids").value_or(json::Array{}))
      names.push_back(JsonBody::as<std::string>(name).value_or(""));
    if (process_) {  // a repeated init must not make the process forget
      const bool is_same = own_name == own_name_ && names == names_;
      return answer(request, is_same ? "\"type\":\"init_ok\"" : error(10, "the node has had another init"));
    }
    const std::set<std::string> distinct(names.begin(), names.end());
    if (distinct.size() != names.size() || distinct.contains("") || !distinct.contains(own_name))
      return answer(request, error(12, "init needs node_ids, a list of different names, and node_id, one of them"));
    own_name_ = own_name;
    names_ = std::move(names);
    for (std::uint32_t p = 0; p < names_.size(); ++p) ids_.push_back(ProcessId{p});
    self_ = ProcessId{static_cast<std::uint32_t>(std::ranges::find(names_, own_name_) - names_.begin())};
    process_.emplace(Stack::make({std::string(algorithm_.name), {}, {}}));
    answer(request, "\"type\":\"init_ok\"");
    step([](Process& process, Step& step) { process.start(step); });
  }

  // ---- the process
  void step(const std::function<void(Process&, Step&)>& action) {
    step_.reset();
    step_.self = self_;
    step_.processes = ids_;
    step_.now = Time(std::chrono::duration_cast<Duration>(Clock::now() - started_));
    step_.random_key = random_key_;
    action(*process_, step_);
    std::vector<std::string> to_itself;
    std::vector<std::pair<const Type*, std::string>> indications;
    for (const Effect& e : step_.effects) {
      const std::string bytes(step_.text(e));
      if (e.kind == Effect::Kind::SetTimer) timers_.emplace(Clock::now() + e.after, bytes);
      else if (e.kind == Effect::Kind::CancelTimers)
        std::erase_if(timers_, [&](const auto& timer) { return timer.second.starts_with(bytes); });
      else if (e.kind == Effect::Kind::Note) log_ << bytes << '\n';
      else if (e.kind == Effect::Kind::Unreadable) log_ << "the process cannot read this: " << bytes << '\n';
      else if (e.kind == Effect::Kind::Indication) {
        std::string event = e.type->bytes_of(e.value);
        indications.emplace_back(e.type, std::move(event));
      } else if (e.kind == Effect::Kind::Send) {
        if (e.to == self_) to_itself.push_back(bytes);
        else write(names_.at(index(e.to)), "\"type\":\"faultline\",\"wire\":\"" + hex_text(bytes) + "\"");
      }
    }
    for (const auto& [type, event] : indications) indicate(*type, event);
    for (const std::string& wire : to_itself)
      this->step([&](Process& process, Step& step) { process.receive(step, self_, wire); });
  }
  void indicate(const Type& type, const std::string& event) {
    if (type.id == type_of<ReplicatedStateMachine::Output>.id)
      return end_command(codec::decode<ReplicatedStateMachine::Output>(event)->response);
    if (type.id == type_of<ReplicatedStateMachine::Unknown>.id) return end_command({});
    if (!type.name.ends_with("::Deliver")) return;  // Maelstrom does not ask for the views of a group
    const auto item = delivered_message(type, event).as<Item>();
    // A stubborn broadcast delivers each item for ever.
    if (item && seen_.emplace(item->origin, item->number).second)
      delivered_ += (delivered_.empty() ? "" : ",") + item->text;
  }

  // ---- its clients
  void use_broadcast(const Request& request, const JsonBody& body) {
    const bool is_read = request.type == "read";
    if (request.type == "broadcast" || request.type == "add") {
      const json::Value* const value = body.find(request.type == "add" ? "element" : "message");
      if (!value) return answer(request, error(12, "broadcast needs a message, and add needs an element"));
      if (algorithm_.port->usage == Usage::Once && items_ > 0)
        return answer(request, error(10, "this algorithm broadcasts only one message of each node"));
      const Item item{self_, ++items_, to_json_text(*value)};
      const RequestInfo& broadcast = algorithm_.port->request_infos.front();
      const std::string bytes = broadcast.make({.item = item});
      step([&](Process& process, Step& step) { process.request(step, broadcast, bytes); });
    } else if (!is_read && request.type != "topology") {
      return answer(request, error(10, "a broadcast takes broadcast, add, read and topology"));
    }
    if (!is_read) is_set_ = request.type == "add";
    const std::string values = (is_set_ ? ",\"value\":[" : ",\"messages\":[") + delivered_ + "]";
    answer(request, "\"type\":\"" + request.type + "_ok\"" + (is_read ? values : std::string()));
  }

  void use_store(Request request, const JsonBody& body) {
    bool is_complete = true;
    const auto member = [&](const char* name) {
      const json::Value* const value = body.find(name);
      if (!value) is_complete = false;
      return value ? to_json_text(*value) : "null";
    };
    const std::string key = member("key");
    if (request.type == "read") request.command = faultline::KeyValue::Get{key};
    else if (request.type == "write") request.command = faultline::KeyValue::Put{key, member("value")};
    else if (request.type == "cas")
      request.command = faultline::KeyValue::CompareAndSet{key, member("from"), member("to")};
    else return answer(request, error(10, "a store takes read, write and cas"));
    if (!is_complete) return answer(request, error(12, "read needs key; write also value; cas also from and to"));
    requests_.push_back(std::move(request));
    if (requests_.size() == 1) execute();
  }
  /// The service takes one command at a time.
  void execute() {
    const ReplicatedStateMachine::Execute command{requests_.front().command};
    step([&](Process& process, Step& step) { process.request(step, command); });
  }
  /// A cas that fails does not say why, so a read follows, and the request fails at the time of this read. If the read
  /// finds the expected value, the cas is tried again. Returns whether the request has a new command.
  static bool asks_again(Request& request, const Payload& response) {
    using Store = faultline::KeyValue;
    const auto done = response.as<Done>();
    if (const auto cas = request.command.as<Store::CompareAndSet>(); cas && done && !done->done) {
      request.failed_cas = std::exchange(request.command, Store::Get{cas->key});
      return true;
    }
    const auto failed = request.failed_cas.as<Store::CompareAndSet>();
    const auto value = response.as<Store::Value>();
    if (!failed || !value || value->value != failed->expected) return false;
    request.command = std::exchange(request.failed_cas, Payload{});
    return true;
  }
  void end_command(const Payload& response) {
    if (requests_.empty()) return;
    if (asks_again(requests_.front(), response)) return execute();
    const Request request = requests_.front();
    requests_.pop_front();
    const auto value = response.as<faultline::KeyValue::Value>();
    const auto done = response.as<Done>();
    const bool has_failed = request.failed_cas.is<faultline::KeyValue::CompareAndSet>();
    if (value && value->value.empty()) answer(request, error(20, "the key does not exist"));
    else if (value && has_failed) answer(request, error(22, "the key has another value"));
    else if (has_failed) answer(request, error(14, "the key has another value, or does not exist"));
    else if (value) answer(request, "\"type\":\"read_ok\",\"value\":" + value->value);
    else if (done && done->done) answer(request, "\"type\":\"" + request.type + "_ok\"");
    else answer(request, error(13, "nobody knows whether the command has taken effect"));
    if (!requests_.empty()) execute();
  }

  void answer(const Request& request, const std::string& body) {
    write(request.client, body + ",\"in_reply_to\":" + request.id);
  }
  void write(const std::string& to, const std::string& body) {
    std::cout << "{\"src\":" << quoted_json(own_name_) << ",\"dest\":" << quoted_json(to) << ",\"body\":{" << body
              << "}}" << std::endl;
  }

  const Algorithm& algorithm_;
  const Clock::time_point started_ = Clock::now();
  const Key random_key_{std::random_device()(), stream("process")};
  SafeStream log_{std::cerr};
  std::string own_name_;
  std::vector<std::string> names_;  // of all nodes, by process
  std::vector<ProcessId> ids_;
  ProcessId self_{};
  std::optional<Process> process_;
  Step step_;
  std::multimap<Clock::time_point, std::string> timers_;
  bool is_set_ = true;  // the workloads differ in the answer to a read, and only broadcast begins with a topology
  std::uint64_t items_ = 0;
  std::set<std::pair<ProcessId, std::uint64_t>> seen_;  // the origin and the number of each delivered item
  std::string delivered_;                               // the values, as the elements of a JSON list
  std::deque<Request> requests_;                        // commands; the first one is in work
};

class Node final : public Command {
  CommandHelp help() const override {
    return {.name = "node",
            .topic = Topic::Run,
            .summary = "Runs one process of an algorithm as a Maelstrom node",
            .details =
                "Speaks the Maelstrom protocol on stdin and stdout, so that Maelstrom can check a built-in algorithm "
                "in real time. Broadcast algorithms support the workloads broadcast and g-set, and replicated services "
                "support lin-kv. The node stores nothing on disk.",
            .examples =
                "  faultline node EagerReliableBroadcast\n"
                "  faultline node LogStateMachine\n",
            .exit_codes =
                "  0  stdin was closed\n"
                "  2  the algorithm is unknown, or Maelstrom has no workload for it\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::word("ALGORITHM", algorithm_names), algorithm_, "The algorithm that the node runs");
  }

  int run(Console& console) override {
    require(!algorithm_.empty(), "node needs an ALGORITHM");
    const Algorithm* const algorithm = find_algorithm(algorithm_, console);
    if (!algorithm) return bad_input;
    const auto& requests = algorithm->port->request_infos;
    // In a terminating broadcast all processes must name the sender, and Maelstrom tells only one of them.
    const bool is_broadcast = requests.size() == 1 && requests.front().type->name.ends_with("::Broadcast") &&
                              requests.front().process_fields.empty();
    if (!is_broadcast && algorithm->port->name != "ReplicatedStateMachine") {
      complain("Maelstrom has no workload for " + algorithm_ + ", which provides " +
                   std::string(algorithm->port->name) +
                   "; `node` runs broadcasts and replicated services, such as LogStateMachine",
               console);
      return bad_input;
    }
    if (std::ranges::count(catalog().algorithms(), algorithm) == 0) {
      complain(algorithm_ + " needs a server or a program that only a scenario can name, so `node` cannot run it",
               console);
      return bad_input;
    }
    RealNode(*algorithm).run();
    return as_expected;
  }

  std::string algorithm_;
};

}  // namespace

std::unique_ptr<Command> node_command() { return std::make_unique<Node>(); }

}  // namespace faultline::cli
