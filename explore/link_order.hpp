// link_order.hpp: which links of a scenario keep the order of their messages.
#pragma once
#include <set>

#include "sim/scenario/scenario.hpp"

namespace faultline {

class LinkOrder {
 public:
  explicit LinkOrder(const Scenario&);

  /// As in a run, the messages of a process to itself may overtake each other.
  bool is_fifo(ProcessId from, ProcessId to) const {
    return from != to && is_base_fifo_ != exceptions_.contains({from, to});
  }
  bool has_fifo() const { return is_base_fifo_ || !exceptions_.empty(); }
  /// Are all links between two processes alike?
  bool is_uniform() const { return exceptions_.empty(); }

 private:
  bool is_base_fifo_;
  std::set<std::pair<ProcessId, ProcessId>> exceptions_;
};

}  // namespace faultline
