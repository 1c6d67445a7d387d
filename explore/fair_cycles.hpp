// fair_cycles.hpp: finds runs that never end, and in which something that must happen never happens.
//
// Such a run comes back to a state in which it was before. So the search looks for cycles in the graph of all states.
// Only *fair* cycles count: a message that stays on its way arrives in the end, a timer that stays set fires, and a
// client makes its requests. If a step draws random numbers, a cycle counts only if no result of the draw leads out of
// it, because luck does not stay away for ever.
#pragma once
#include "explore/system_states.hpp"

namespace faultline {

/// A run that never ends. Its first states are those of `way`, and then the states of `cycle` repeat for ever. The last
/// state of each equals the first one of `cycle`.
struct EndlessRun {
  std::vector<std::string> way, cycle;
  Finding violation;  ///< of the property that such a run violates
};

class FairCycles {
 public:
  /// `states` must have no wrong state. Of the options, `most_memory` and `go_on` count.
  FairCycles(SystemStates& states, const SearchOptions& options) : states_(states), options_(options) {
    states.visit_all_orders();
  }

  /// Visits all states. Returns false if their graph needs too much memory, or if the search was interrupted.
  bool build();
  /// An endless run that violates a liveness property, if there is one.
  std::optional<EndlessRun> find();

 private:
  using Node = std::uint32_t;
  static constexpr Node none = 0xffff'ffff;
  using Duty = SystemStates::Duty;
  struct Edge {
    Node to;
    Duty duty;
    std::uint32_t draw;  // edges of one state with the same number are the results of one draw
    bool is_left_out = false;
  };
  class Builder;

  std::span<Edge> edges(Node n) {
    return std::span(edges_).subspan(first_edge_[n], first_edge_[n + 1] - first_edge_[n]);
  }
  std::string_view bytes(Node n) const {
    return std::string_view(bytes_).substr(first_byte_[n], first_byte_[n + 1] - first_byte_[n]);
  }
  std::vector<std::vector<Node>> components(const std::vector<Node>& among);
  bool leave_out_luck(const std::vector<Node>& component);
  bool is_fair(const std::vector<Node>& component);
  std::set<Duty> duties(Node);
  EndlessRun endless_run(const std::vector<Node>& component);
  void go_on(std::vector<Node>& cycle, const std::function<bool(Node)>& is_wanted);

  SystemStates& states_;
  const SearchOptions& options_;
  std::string bytes_;                      // of all states
  std::vector<std::uint64_t> first_byte_;  // by state
  std::vector<std::uint64_t> first_edge_;  // by state
  std::vector<Node> parent_;               // by state
  std::vector<Edge> edges_;                // only of states in which something is missing
  std::vector<std::uint32_t> component_;   // by state: the component that is looked at, or none
  std::uint32_t components_ = 0;
};

}  // namespace faultline
