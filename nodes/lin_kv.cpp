// Maelstrom Lin-KV: a program that has registers by key (Kingsbury, Maelstrom, workload lin-kv).
//
// Model: the program defines it. Guarantees: they depend on the program.
//
// Differences from Maelstrom: each client goes round three keys, whereas Maelstrom never returns to a key. A client
// that gets an error other than "precondition failed" and "key does not exist" takes it as an unknown result, also if
// the error says that the request certainly had no effect.
#include "nodes/node.hpp"
#include "protocols/replication/commands.hpp"
#include "protocols/replication/ports.hpp"

namespace faultline {

struct LinKvWorkload {
  static constexpr std::string_view name = "MaelstromLinKv";
  using Port = ReplicatedStateMachine;
  using Commands = Register::Commands;
  static constexpr About about =
      about_node("Maelstrom Lin-KV", "Runs a Maelstrom node for the lin-kv workload on each process.");

  static constexpr Duration timeout = std::chrono::seconds(1);

  /// Maelstrom sends about 20 requests for each key, which a few clients reach together.
  static constexpr std::uint64_t requests_per_key = 5, keys = 3;

  bool has_several_keys = false;
  std::uint64_t requests = 0, current_key = 0;

  void widen(Context&) { has_several_keys = true; }
  void choose_key(Context& ctx) {
    if (!has_several_keys) return;
    current_key = requests++ / requests_per_key % keys;
    ctx.report(KeyOfCommand{current_key});
  }
  std::vector<std::string> keys_of(const ReplicatedStateMachine::Execute&) const {
    if (!has_several_keys) return {};
    return {std::to_string(current_key)};
  }
  std::string body_of(const ReplicatedStateMachine::Execute& e) const {
    const std::string key = with("key", current_key);
    if (e.command.is<Register::Read>()) return "\"type\":\"read\"" + key;
    if (const auto write = e.command.as<Register::Write>())
      return "\"type\":\"write\"" + key + with("value", write->value);
    if (const auto cas = e.command.as<Register::CompareAndSet>())
      return "\"type\":\"cas\"" + key + with("from", cas->expected) + with("to", cas->value);
    throw std::runtime_error("a Maelstrom node of the workload lin-kv accepts Read, Write and CompareAndSet");
  }
  static bool answer(Context& ctx, const ReplicatedStateMachine::Execute& e, const JsonBody& body) {
    if (!e.command.is<Register::Read>()) {
      ctx.trigger(ReplicatedStateMachine::Output{Done{}});
      return true;
    }
    if (body.get<std::nullptr_t>("value")) {  // as the error for a key that does not exist
      ctx.trigger(ReplicatedStateMachine::Output{Register::Value{}});
      return true;
    }
    const auto value = body.get<std::int64_t>("value");
    const bool is_value = value && *value >= 0;
    if (is_value) ctx.trigger(ReplicatedStateMachine::Output{Register::Value{static_cast<std::uint64_t>(*value)}});
    return is_value;
  }
  static void no_answer(Context& ctx, const ReplicatedStateMachine::Execute& e, std::optional<std::int64_t> error) {
    const bool is_missing = error == no_such_key, is_cas = e.command.is<Register::CompareAndSet>();
    if (is_missing && e.command.is<Register::Read>()) ctx.trigger(ReplicatedStateMachine::Output{Register::Value{}});
    else if (is_cas && (is_missing || error == wrong_value)) ctx.trigger(ReplicatedStateMachine::Output{Done{false}});
    else ctx.trigger(ReplicatedStateMachine::Unknown{});
  }
  static bool is_result(const std::string& type, std::optional<std::int64_t> error) {
    return (error == no_such_key && type != "write") || (error == wrong_value && type == "cas");
  }

  static constexpr std::int64_t no_such_key = 20, wrong_value = 22;  // errors of Maelstrom's protocol
  static std::string with(const char* name, std::uint64_t value) {
    return ",\"" + std::string(name) + "\":" + std::to_string(value);
  }
};

template const Algorithm& algorithm<MaelstromNode<LinKvWorkload>>();

}  // namespace faultline
