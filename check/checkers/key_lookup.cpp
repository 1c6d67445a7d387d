// The checker of KeyLookup: LOOKUP-TERM and LOOKUP-AGREE. The checker of each algorithm checks which owner is right.
#include "check/shared/client_requests.hpp"
#include "protocols/overlays/ports.hpp"
#include "sim/process/item.hpp"

namespace faultline {
namespace {

class KeyLookupChecker final : public ForgetfulChecker {
 public:
  explicit KeyLookupChecker(std::uint32_t processes) : lookups_(processes) {}
  void see(const Observation& o) override {
    if (const auto* e = o.as<KeyLookup::Lookup>()) lookups_.ask(o, e->key, forgetting);
    else if (const auto* found = o.as<KeyLookup::Found>()) see_found(o, found->owner);
    else if (o.as<peer_overlay::RingPointers>() || o.as<peer_overlay::RoutingChanged>()) last_ring_change_ = o.at;
  }
  void crash(ProcessId p, Time at) override {
    ForgetfulChecker::crash(p, at);
    lookups_.crash(p);
  }
  Tally finish(const RunFacts& run) override {
    Tally tally;
    Goals goals(tally, run, "LOOKUP-TERM");
    lookups_.add_to(goals, run, [](const auto& lookup) {
      return Violation{"lookup-never-returned",
                       "{} looked up {} at {}, and never got a result",
                       {lookup.process, show(lookup.content), lookup.at}};
    });
    goals.close("no correct process looked up a key");
    check_agreement(run, tally);
    return tally;
  }

 private:
  struct Result {
    ProcessId process, owner;
    Time began;
  };
  /// Two consecutive results for one key.
  struct Pair {
    Payload key;
    Result first, second;
    std::uint64_t record;
    Time began() const { return std::min(first.began, second.began); }
  };

  void see_found(const Observation& o, ProcessId owner) {
    const auto* lookup = lookups_.answer(o.process);
    if (!lookup || lookup->content.is<Item>()) return;  // a generated key is never repeated
    const Result result{o.process, owner, lookup->at};
    const auto [last, is_first] = last_results_.try_emplace(lookup->content, result);
    if (is_first) return;
    const Pair pair{lookup->content, std::exchange(last->second, result), result, o.record};
    auto& latest = pair.first.owner == owner ? latest_agreement_ : latest_disagreement_;
    if (!latest || latest->began() < pair.began()) latest = pair;
  }
  /// Processes may join by themselves, so the membership counts as stable only well after the start and the last fault.
  void check_agreement(const RunFacts& run, Tally& tally) const {
    const Time stable = std::max(run.last_disturbance + response_bound(run), last_ring_change_);
    const auto counts = [&](const std::optional<Pair>& pair) { return pair && pair->began() > stable; };
    if (counts(latest_agreement_) || counts(latest_disagreement_)) tally.judged("LOOKUP-AGREE");
    if (!counts(latest_disagreement_)) return;
    const Pair& pair = *latest_disagreement_;
    tally.broken("LOOKUP-AGREE", pair.record, [&] {
      return Violation{"owners-differ",
                       "{} looked up {} at {} and got {}, but {} got {} at {}, although the membership has been stable "
                       "since {}",
                       {pair.first.process, show(pair.key), pair.first.began, pair.first.owner, pair.second.process,
                        pair.second.owner, pair.second.began, stable}};
    });
  }

  ClientRequests<Payload> lookups_;
  std::map<Payload, Result> last_results_;
  std::optional<Pair> latest_agreement_, latest_disagreement_;
  Time last_ring_change_{};
};

}  // namespace

void key_lookup_checkers() { know_checker<KeyLookup, KeyLookupChecker>(); }

}  // namespace faultline
