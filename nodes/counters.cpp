// Maelstrom G-Counter and PN-Counter: a program that has a counter (Kingsbury, Maelstrom, workloads g-counter and
// pn-counter).
//
// Model: the program defines it. Guarantees: they depend on the program.
#include "nodes/node.hpp"

namespace faultline {

template <class CounterPort> struct CounterWorkload {
  static constexpr bool grows = std::is_same_v<CounterPort, GrowingCounter>;
  static constexpr std::string_view name = grows ? "MaelstromGCounter" : "MaelstromPnCounter";
  using Port = CounterPort;
  using Commands = types<>;
  static constexpr About about =
      about_node(grows ? "Maelstrom G-Counter" : "Maelstrom PN-Counter",
                 grows ? "Runs a Maelstrom node for the g-counter workload on each process."
                       : "Runs a Maelstrom node for the pn-counter workload on each process.");

  static Param<std::uint32_t> clients() {
    return {1, "The number of clients per process. Each client sends one request at a time."};
  }

  static std::string body_of(const typename Port::Add& e) {
    return "\"type\":\"add\",\"delta\":" + std::to_string(e.amount);
  }
  static std::string body_of(const ReadAgain&) { return "\"type\":\"read\""; }

  static bool answer(Context& ctx, const typename Port::Add& e, const JsonBody&) {
    ctx.trigger(typename Port::Added{e.amount});
    return true;
  }
  static bool answer(Context& ctx, const ReadAgain&, const JsonBody& body) {
    const auto value = body.get<std::int64_t>("value");
    if (value) ctx.trigger(typename Port::Value{*value});
    return value.has_value();
  }
  template <class Request> static void no_answer(Context&, const Request&, std::optional<std::int64_t>) {}
};

template const Algorithm& algorithm<MaelstromNode<CounterWorkload<GrowingCounter>>>();
template const Algorithm& algorithm<MaelstromNode<CounterWorkload<SignedCounter>>>();

}  // namespace faultline
