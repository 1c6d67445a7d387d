// counterexample.hpp: the way to a state, as events for people and as a scenario that `faultline run` repeats.
#pragma once
#include "explore/system_states.hpp"

namespace faultline {

class Counterexample {
 public:
  /// `explored` is the scenario whose states were visited, and `path` has the states of a real run. If
  /// `violates_liveness`, the optional messages that have not arrived must never have an effect, because the run
  /// violates liveness.
  Counterexample(const Scenario& explored, SystemStates&, const std::vector<std::string>& path, bool violates_liveness);

  /// The events on the way to state number `end` of the path.
  std::vector<ExploredEvent> events(std::size_t end = ~std::size_t{0}) const;
  /// A scenario in which exactly these events happen. It ends with the last one.
  Scenario scenario() const;
  /// The same scenario, in which all huge random numbers differ (Outcome::huge). Nothing if they already do.
  std::optional<Scenario> without_coincidence() const;

 private:
  /// An event, and the number of its message on the link.
  struct Entry {
    SystemEvent event;
    std::uint64_t number = 0;
  };
  /// An optional message. If it never arrives, then `fate` happens to it after event number `since`.
  struct Optional {
    Entry fate;
    std::size_t since;
  };
  struct Copy {
    std::uint32_t message;
    std::uint64_t number;  ///< on its link, from 1
  };
  struct Link {
    std::uint64_t sent = 0;
    std::vector<Copy> on_their_way;  ///< the oldest first, without the optional messages
  };
  Link& link_of(std::uint32_t message);
  std::vector<Copy>::iterator find_oldest(std::uint32_t message);
  std::uint64_t take_oldest(std::uint32_t message);
  void deliver_idle_messages_before(const SystemEvent&);
  void add(const SystemEvent&);
  void note_optional(const SystemEvent&, const std::vector<std::uint32_t>& optional);
  void add_to_schedule(const Entry&, Scenario&) const;

  const Scenario explored_;
  const SystemStates& states_;
  std::vector<std::vector<Entry>> entries_;  // each event of the path, with the messages that the search left out
  std::map<std::pair<ProcessId, ProcessId>, Link> links_;
  std::map<std::uint32_t, std::vector<Optional>> optional_;  // by message
  std::vector<Optional> never_arrived_;
};

}  // namespace faultline
