// delivery_orders.hpp: the order in which each process has delivered broadcasts. Judges TO and UTO.
#pragma once
#include <algorithm>

#include "check/forgetful.hpp"
#include "check/shared/broadcast_table.hpp"

namespace faultline {

/// A broadcast is known by its position in BroadcastTable::all().
class DeliveryOrders {
 public:
  /// `is_uniform` says that the orders of crashed processes are judged too.
  DeliveryOrders(std::uint32_t processes, bool is_uniform) : is_uniform_(is_uniform), orders_(processes) {}

  void add(const Observation& o, std::uint32_t broadcast) {
    orders_[index(o.process)].kept.push_back({broadcast, o.at, o.record});
  }

  /// Forgets the deliveries with which all orders begin. Returns, for each of the table's `broadcasts`, whether it is
  /// one of them. The caller must remove exactly these from the table.
  std::vector<bool> forget_common_prefix(std::size_t broadcasts, const Forgetting& forgetting) {
    std::vector<bool> is_forgotten(broadcasts);
    const auto prefix = common_prefix(forgetting);
    if (prefix.empty()) return is_forgotten;
    for (const Delivery& d : prefix) is_forgotten[d.broadcast] = true;
    std::vector<std::uint32_t> new_position(broadcasts);
    for (std::size_t i = 1; i < broadcasts; ++i) new_position[i] = new_position[i - 1] + (is_forgotten[i - 1] ? 0 : 1);
    const std::size_t length = prefix.size();
    for (std::uint32_t p = 0; p < orders_.size(); ++p) {
      Order& order = orders_[p];
      const auto count = matters(p, forgetting) ? std::min(length, order.kept.size()) : order.kept.size();
      order.forgotten += count;
      order.kept.erase(order.kept.begin(), order.kept.begin() + static_cast<std::ptrdiff_t>(count));
      for (Delivery& d : order.kept) d.broadcast = new_position[d.broadcast];
    }
    return is_forgotten;
  }

  /// Compares the deliveries of each process with those of the process that has delivered most messages. The shorter
  /// sequence must be the beginning of the longer one.
  void judge(Tally& tally, std::string_view check, const std::vector<ProcessId>& processes,
             const BroadcastTable& table) const {
    const auto most = std::ranges::max_element(processes, {}, [&](ProcessId p) { return orders_[index(p)].size(); });
    for (ProcessId q : processes) {
      const Order &longest = orders_[index(*most)], &own = orders_[index(q)];
      tally.judged(check, own.size());
      const auto first = std::ranges::mismatch(own.kept, longest.kept, {}, &Delivery::broadcast, &Delivery::broadcast);
      if (first.in1 == own.kept.end()) continue;
      const Delivery &here = *first.in1, &there = *first.in2;
      tally.broken(check, std::max(here.record, there.record), [&] {
        const auto &u = table.all()[here.broadcast], &v = table.all()[there.broadcast];
        const auto number = own.forgotten + static_cast<std::uint64_t>(first.in1 - own.kept.begin() + 1);
        return Violation{"different-order",
                         "{} delivered {} of {} at {} as number {}, but {} delivered {} of {} at {}",
                         {q, show(u.message), u.origin, here.at, number, *most, show(v.message), v.origin, there.at}};
      });
    }
  }

 private:
  struct Delivery {
    std::uint32_t broadcast;
    Time at;
    std::uint64_t record;
  };
  /// All orders that have kept a delivery have forgotten the same number of them.
  struct Order {
    std::uint64_t forgotten = 0;
    std::vector<Delivery> kept{};
    std::uint64_t size() const { return forgotten + kept.size(); }
  };

  bool matters(std::uint32_t p, const Forgetting& forgetting) const {
    return is_uniform_ || !forgetting.is_gone(ProcessId{p});
  }
  /// What all processes that are not gone have delivered, up to the first difference between orders that matter.
  std::span<const Delivery> common_prefix(const Forgetting& forgetting) const {
    std::optional<std::span<const Delivery>> shortest;
    for (std::uint32_t p = 0; p < orders_.size(); ++p)
      if (!forgetting.is_gone(ProcessId{p}) && (!shortest || orders_[p].kept.size() < shortest->size()))
        shortest = orders_[p].kept;
    auto prefix = shortest.value_or(std::span<const Delivery>{});
    for (std::uint32_t p = 0; p < orders_.size(); ++p) {
      if (!matters(p, forgetting)) continue;
      const auto& own = orders_[p].kept;
      const auto first = std::ranges::mismatch(prefix, own, {}, &Delivery::broadcast, &Delivery::broadcast);
      if (first.in2 != own.end()) prefix = {prefix.begin(), first.in1};
    }
    return prefix;
  }

  bool is_uniform_;
  std::vector<Order> orders_;  // by process
};

}  // namespace faultline
