#include "explore/link_order.hpp"

#include <algorithm>

#include "sim/engine/links.hpp"

namespace faultline {

LinkOrder::LinkOrder(const Scenario& s) : is_base_fifo_(s.network.base.fifo.value_or(false)) {
  const auto sets_order = [](const auto& rule) { return rule.model.fifo.has_value(); };
  if (std::ranges::none_of(s.network.links, sets_order) && std::ranges::none_of(s.network.between, sets_order)) return;
  Links links(s);
  for (std::uint32_t from = 0; from < s.processes.count; ++from)
    for (std::uint32_t to = 0; to < s.processes.count; ++to)
      if (from != to && links.between(ProcessId{from}, ProcessId{to}).fifo != is_base_fifo_)
        exceptions_.emplace(ProcessId{from}, ProcessId{to});
}

}  // namespace faultline
