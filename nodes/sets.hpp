// sets.hpp: the workloads in which each process has a set of numbers, which becomes the same everywhere.
//
// An item of our workload is a number for the program. A process delivers an item when the client of this process reads
// it there for the first time. So the checker of reliable broadcast judges these programs too.
#pragma once
#include "nodes/node.hpp"
#include "protocols/broadcast/ports.hpp"
#include "sim/process/item.hpp"

namespace faultline {

/// `Words` has the words of the workload, such as "message".
template <class Words> struct SetWorkload {
  static constexpr std::string_view name = Words::name, elements = Words::elements;
  using Port = ReliableBroadcast;
  using Commands = types<>;
  static constexpr About about = Words::about;

  std::map<std::int64_t, std::uint64_t> delivered;  // how often, by number
  bool sends_zero = false;

  static Param<std::string> topology()
    requires HasTopology<Words>
  {
    return Words::topology();
  }
  static std::optional<std::string> problem_of(const std::string& shape)
    requires HasTopology<Words>
  {
    return Words::problem_of(shape);
  }
  static std::string after_init(const std::string& shape, std::size_t processes)
    requires HasTopology<Words>
  {
    return Words::after_init(shape, static_cast<std::int64_t>(processes));
  }
  void widen(Context&) { sends_zero = true; }
  /// Converts the number of an item to its value, and back. The first item of process 0 has Maelstrom's first value, 0.
  std::int64_t swap_with_zero(std::int64_t number) const {
    return sends_zero && (number == 0 || number == most_nodes) ? most_nodes - number : number;
  }
  std::string body_of(const ReliableBroadcast::Broadcast& e) const {
    return "\"type\":\"" + std::string(Words::add) + "\",\"" + std::string(Words::element) +
           "\":" + std::to_string(swap_with_zero(number_of_item(e.message)));
  }
  static std::string body_of(const ReadAgain&) { return "\"type\":\"read\""; }

  static bool answer(Context&, const ReliableBroadcast::Broadcast&, const JsonBody&) { return true; }
  bool answer(Context& ctx, const ReadAgain&, const JsonBody& body) {
    const auto list = body.get<json::Array>(std::string(Words::elements));
    if (!list) return false;
    std::map<std::int64_t, std::uint64_t> now;
    for (const json::Value& element : *list) {
      const auto number = JsonBody::as<std::int64_t>(element);
      if (!number || *number < 0) return false;
      ++now[*number];
    }
    const auto lost = std::ranges::find_if(delivered, [&](const auto& known) { return !now.contains(known.first); });
    if (!delivered.empty())
      ctx.report(NodeReport::Read{lost == delivered.end() ? std::nullopt : std::optional(lost->first)});
    for (const auto& [number, times] : now) {
      std::uint64_t& before = delivered[number];
      for (; before < times; ++before) deliver(ctx, swap_with_zero(number));
    }
    return true;
  }
  template <class Request> static void no_answer(Context&, const Request&, std::optional<std::int64_t>) {}

  static void deliver(Context& ctx, std::int64_t number) {
    const ProcessId origin{static_cast<std::uint32_t>(number % most_nodes)};
    ctx.trigger(ReliableBroadcast::Deliver{origin, Item{origin, static_cast<std::uint64_t>(number / most_nodes), ""}});
  }
};

}  // namespace faultline
