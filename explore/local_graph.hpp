// local_graph.hpp: everything that a single process can do, whatever the other processes do.
//
// It has each state that a process reaches if it may get every message at any time, and any number of times. These are
// more states than it reaches in fact, but far fewer than the system has. So a search of the whole system can look
// first at what each process can do, and leave out what makes no difference:
//
// - Two states are *equivalent* (bisimilar) if the process acts alike in them for ever. For example, it makes no
//   difference which votes have formed a quorum. The search uses only one of these states.
// - A message is *idle* if its receiver ignores it now and will ignore it for ever, such as the second copy of a
//   broadcast. It makes no difference when an idle message arrives. So the search drops it at once.
#pragma once
#include <vector>

#include "explore/steps.hpp"

namespace faultline {

class LocalGraph {
 public:
  /// Makes the steps lead to only one of all equivalent states. Throws std::length_error if the graph seems to have no
  /// end, or if the steps need more than ExploreOptions::graph_memory.
  LocalGraph(Steps&, std::uint32_t processes, const ExploreOptions&);

  /// Both must be in the graph, and the message must be for the process of the state.
  bool is_idle(std::uint32_t state, std::uint32_t message) const {
    const std::uint32_t place = place_[message];
    return nodes_[state].idle[place / 64] >> place % 64 & 1;
  }

  /// Everything that can happen at a process in this state, without its messages.
  std::vector<Input> inputs(std::uint32_t state) const;
  const std::vector<std::uint32_t>& states_of(std::uint32_t process) const { return states_[process]; }
  const std::vector<std::uint32_t>& messages_to(std::uint32_t process) const { return messages_[process]; }

 private:
  struct Node {
    bool is_known = false;
    std::vector<std::uint32_t> next{};  // states to which a step leads
    std::vector<std::uint64_t> idle{};  // a bit for each message to the process
  };
  std::vector<Input> arrivals(std::uint32_t state, std::uint32_t message) const;
  void add_state(std::uint32_t);
  void add_message(std::uint32_t);
  void take(std::uint32_t state, const Input&);
  bool changes_with_each_copy(std::uint32_t state, const Input&);
  void explore();
  std::string behaviour(std::uint32_t state, const std::vector<std::uint32_t>& representative);
  std::vector<std::uint32_t> find_equivalent_states();
  void find_idle_messages();

  Steps& steps_;
  const std::uint32_t processes_;
  const FaultBudget faults_;
  const bool has_timers_;
  const std::uint64_t most_memory_;
  std::vector<Node> nodes_;                           // by state
  std::vector<std::vector<std::uint32_t>> states_;    // by process
  std::vector<std::vector<std::uint32_t>> messages_;  // by receiver
  std::vector<std::uint32_t> place_;                  // by message: its place in `messages_`
};

}  // namespace faultline
