// The checker of ChordWithTimeouts and KademliaWithTimeouts: OWNER-LIVE and OWNER-RIGHT.
#include "check/assumptions.hpp"
#include "check/goals.hpp"
#include "protocols/overlays/ports.hpp"

namespace faultline {
namespace {

using LiveIds = std::map<peer_overlay::Id, ProcessId>;

ProcessId successor_among(const LiveIds& live, peer_overlay::Id key) {
  const auto found = live.lower_bound(key);
  return (found == live.end() ? live.begin() : found)->second;
}

/// Takes each bit of the key for which a live identifier with the bits so far remains.
ProcessId closest_among(const LiveIds& live, peer_overlay::Id key) {
  peer_overlay::Id prefix = 0;
  for (peer_overlay::Id bit = peer_overlay::Id{1} << (peer_overlay::id_bits - 1); bit != 0; bit >>= 1) {
    prefix |= key & bit;
    const auto found = live.lower_bound(prefix);
    if (found == live.end() || found->first - prefix >= bit) prefix ^= bit;
  }
  return live.at(prefix);
}

template <ProcessId (*owner_among)(const LiveIds&, peer_overlay::Id)> class OwnerChecker final : public Checker {
 public:
  explicit OwnerChecker(std::uint32_t processes) : lookups_(processes), crashed_at_(processes) {
    for (std::uint32_t p = 0; p < processes; ++p) live_.emplace(peer_overlay::id_of(ProcessId{p}), ProcessId{p});
  }

  void see(const Observation& o) override {
    if (const auto* lookup = o.as<KeyLookup::Lookup>()) lookups_[index(o.process)] = Open{lookup->key, o.at};
    else if (const auto* found = o.as<KeyLookup::Found>()) see_found(o, found->owner);
    else if (o.as<peer_overlay::RoutingChanged>()) last_change_ = o.at;
  }
  void crash(ProcessId p, Time at) override {
    live_.erase(peer_overlay::id_of(p));
    crashed_at_[index(p)] = at;
    has_crashes_ = true;
  }
  void restart(ProcessId p, Time) override { live_.emplace(peer_overlay::id_of(p), p); }

  /// After a fault, the processes get some periods to begin their repairs, and the time that these take.
  Tally finish(const RunFacts& run) override {
    const bool was_disturbed = has_crashes_ || run.last_disturbance > Time{};
    const Duration repair = was_disturbed ? static_cast<std::int64_t>(tries(run)) * run.longest_timer : Duration{};
    const Time repaired = run.last_disturbance + repair;
    const Time stable = std::max(repaired, last_change_ ? *last_change_ + Duration{1} : Time{});
    const auto judged = std::ranges::count_if(beginnings_, [&](Time began) { return began >= stable; });
    tally_.judged("OWNER-RIGHT", static_cast<std::uint64_t>(judged));
    if (latest_wrong_ && latest_wrong_->began >= stable)
      tally_.broken("OWNER-RIGHT", latest_wrong_->record, [&] { return latest_wrong_->violation; });
    else if (latest_wrong_ && latest_wrong_->began >= repaired && judged == 0)
      tally_.open("OWNER-RIGHT", Reason::Undecided, [&] {
        return "the routing tables kept changing long after the last fault, and " + latest_wrong_->violation.sentence();
      });
    return std::move(tally_);
  }

 private:
  struct Open {
    Payload key;
    Time began;
  };
  struct Wrong {
    Time began;
    std::uint64_t record;
    Violation violation;
  };

  void see_found(const Observation& o, ProcessId owner) {
    const auto lookup = std::exchange(lookups_[index(o.process)], std::nullopt);
    if (!lookup) return;
    beginnings_.push_back(lookup->began);
    tally_.judged("OWNER-LIVE");
    const bool exists = index(owner) < crashed_at_.size();
    if (!exists || (!live_.contains(peer_overlay::id_of(owner)) && crashed_at_[index(owner)] < lookup->began))
      tally_.broken("OWNER-LIVE", o.record, [&] {
        return Violation{"owner-was-down",
                         "the lookup of {} by {} returned {} at {}, which had been down since before it began",
                         {show(lookup->key), o.process, owner, o.at}};
      });
    const ProcessId expected = owner_among(live_, peer_overlay::id_of(lookup->key));
    if (owner == expected || (latest_wrong_ && latest_wrong_->began > lookup->began)) return;
    latest_wrong_ = {lookup->began, o.record,
                     Violation{"wrong-owner",
                               "the lookup of {} by {} returned {} at {}, expected {}",
                               {show(lookup->key), o.process, owner, o.at, expected}}};
  }

  LiveIds live_;
  std::vector<std::optional<Open>> lookups_;  // by process
  std::vector<Time> crashed_at_;              // by process
  std::vector<Time> beginnings_;              // of the lookups that have returned
  std::optional<Wrong> latest_wrong_;
  std::optional<Time> last_change_;
  bool has_crashes_ = false;
  Tally tally_;
};

template <auto owner_among> std::unique_ptr<Checker> make_owner_checker(std::uint32_t processes) {
  return std::make_unique<OwnerChecker<owner_among>>(processes);
}

}  // namespace

void overlay_owners_checkers() {
  know_checker("ChordWithTimeouts", make_owner_checker<successor_among>);
  know_checker("KademliaWithTimeouts", make_owner_checker<closest_among>);
}

}  // namespace faultline
