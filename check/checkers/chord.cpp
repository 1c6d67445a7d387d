// The checker of Chord: CHORD-BASE, CHORD-OWNER and CHORD-IDEAL. It compares the reported pointers and the results of
// lookups with the ideal ring of the live processes.
#include <utility>

#include "check/goals.hpp"
#include "protocols/overlays/ports.hpp"

namespace faultline {
namespace {

/// The live processes in identifier order.
class LiveRing {
 public:
  explicit LiveRing(std::uint32_t processes) {
    for (std::uint32_t p = 0; p < processes; ++p) add(ProcessId{p});
  }
  void add(ProcessId p) { members_.emplace(peer_overlay::id_of(p), p); }
  void remove(ProcessId p) { members_.erase(peer_overlay::id_of(p)); }
  bool contains(ProcessId p) const { return members_.contains(peer_overlay::id_of(p)); }
  const std::map<peer_overlay::Id, ProcessId>& members() const { return members_; }
  /// The first process at or after `id`. The ring must not be empty.
  ProcessId successor_of(peer_overlay::Id id) const {
    const auto found = members_.lower_bound(id);
    return (found == members_.end() ? members_.begin() : found)->second;
  }
  ProcessId after(ProcessId p) const { return successor_of(peer_overlay::id_of(p) + 1); }
  ProcessId before(ProcessId p) const {
    const auto found = members_.lower_bound(peer_overlay::id_of(p));
    return std::prev(found == members_.begin() ? members_.end() : found)->second;
  }

 private:
  std::map<peer_overlay::Id, ProcessId> members_;
};

class ChordChecker final : public Checker {
 public:
  explicit ChordChecker(std::uint32_t processes) : live_(processes), pointers_(processes), keys_(processes) {}

  void see(const Observation& o) override {
    if (const auto* pointers = o.as<peer_overlay::RingPointers>()) see_pointers(o, *pointers);
    else if (const auto* found = o.as<KeyLookup::Found>()) see_found(o, found->owner);
    else if (const auto* lookup = o.as<KeyLookup::Lookup>())
      keys_[index(o.process)] = has_right_successors() ? std::optional(lookup->key) : std::nullopt;
  }
  void crash(ProcessId p, Time) override {
    live_.remove(p);
    live_base_.remove(p);
    pointers_[index(p)] = {};
    excuse_lookups();
  }
  void restart(ProcessId p, Time) override {
    live_.add(p);
    excuse_lookups();
  }
  /// Repair takes a number of periods that grows with the ring, so the ring is overdue only after its last change.
  Tally finish(const RunFacts& run) override {
    Goals goals(tally_, run, "CHORD-IDEAL");
    const Time since = std::max(run.last_disturbance, last_change_);
    for (const auto& member : live_.members()) {
      const ProcessId p = member.second;
      if (!is_correct(run, p)) continue;
      const auto& actual = pointers_[index(p)];
      const auto ideal = ideal_pointers(p);
      goals.add(since, actual == ideal, std::nullopt, [&] {
        return Violation{"ring-not-ideal",
                         "{} has {} at the end, expected {}, because {} follows it",
                         {p, describe(actual), describe(ideal), live_.after(p)}};
      });
    }
    goals.close("no process is correct");
    return std::move(tally_);
  }

 private:
  void see_pointers(const Observation& o, const peer_overlay::RingPointers& pointers) {
    if (successor(pointers) != successor(pointers_[index(o.process)])) excuse_lookups();
    pointers_[index(o.process)] = pointers;
    last_change_ = o.at;
    if (pointers.is_base) live_base_.add(o.process);
    if (live_base_.members().empty() || pointers.successors.empty()) return;
    tally_.judged("CHORD-BASE");
    ProcessId previous = o.process;
    for (ProcessId next : pointers.successors) {
      const ProcessId member = live_base_.after(previous);
      if (peer_overlay::is_between(peer_overlay::id_of(previous), peer_overlay::id_of(member),
                                   peer_overlay::id_of(next)))
        tally_.broken("CHORD-BASE", o.record, [&] {
          return Violation{"initial-member-skipped",
                           "the successor list of {} at {} goes from {} to {}, and skips {}, a live initial member",
                           {o.process, o.at, previous, next, member}};
        });
      previous = next;
    }
  }
  void see_found(const Observation& o, ProcessId owner) {
    const auto key = std::exchange(keys_[index(o.process)], std::nullopt);
    if (!key) return;
    tally_.judged("CHORD-OWNER");
    const ProcessId expected = live_.successor_of(peer_overlay::id_of(*key));
    if (owner == expected) return;
    tally_.broken("CHORD-OWNER", o.record, [&] {
      return Violation{"wrong-owner",
                       "the lookup of {} by {} returned {} at {}, expected {}",
                       {show(*key), o.process, owner, o.at, expected}};
    });
  }
  /// Chord guarantees nothing for a lookup during which the ring changes.
  void excuse_lookups() {
    for (auto& key : keys_) key.reset();
  }
  static std::optional<ProcessId> successor(const peer_overlay::RingPointers& pointers) {
    return pointers.successors.empty() ? std::nullopt : std::optional(pointers.successors.front());
  }
  bool has_right_successors() const {
    for (const auto& [_, p] : live_.members())
      if (successor(pointers_[index(p)]) != live_.after(p)) return false;
    return true;
  }
  peer_overlay::RingPointers ideal_pointers(ProcessId p) const {
    peer_overlay::RingPointers ideal = pointers_[index(p)];
    ideal.predecessor = live_.before(p);
    ideal.successors.resize(ideal.r);
    for (ProcessId& next : ideal.successors) next = p = live_.after(p);
    return ideal;
  }
  static std::string describe(const peer_overlay::RingPointers& pointers) {
    std::string successors;
    for (ProcessId p : pointers.successors) successors += (successors.empty() ? "" : ", ") + std::to_string(index(p));
    return (pointers.predecessor ? "predecessor " + std::to_string(index(*pointers.predecessor)) : "no predecessor") +
           " and successors [" + successors + "]";
  }

  LiveRing live_;
  LiveRing live_base_{0};
  std::vector<peer_overlay::RingPointers> pointers_;  // by process
  std::vector<std::optional<Payload>> keys_;          // by process: of its open lookup, if CHORD-OWNER applies to it
  Time last_change_{};
  Tally tally_;
};

}  // namespace

void chord_checkers() {
  know_checker("Chord", [](std::uint32_t processes) -> std::unique_ptr<Checker> {
    return std::make_unique<ChordChecker>(processes);
  });
}

}  // namespace faultline
