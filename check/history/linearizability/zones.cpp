#include "check/history/linearizability/zones.hpp"

#include <algorithm>
#include <map>

namespace faultline::history {

namespace {
bool is_read(const Operation& o) { return o.function == "read" || o.function == "get"; }
bool is_write(const Operation& o) { return o.function == "write" || o.function == "put"; }
}  // namespace

Zones::Zones(const History& history, const std::vector<std::size_t>& operations, const std::vector<Value>& initial) {
  std::map<Value, std::size_t> cluster_of;
  for (const Value& value : initial) cluster_of.emplace(value, 0);
  writes_.push_back({nobody, 0, 0});
  for (std::size_t i : operations) {
    const Operation& o = history.operations[i];
    if (o.outcome == Outcome::Failed || is_read(o)) continue;
    if (!is_write(o)) {
      any_unknown_ = any_unknown_ || o.outcome == Outcome::Unknown;
      any_refused_ = any_refused_ || o.result == Value(false);
      applicable_ = applicable_ && (o.outcome == Outcome::Unknown || o.result == Value(false));
      continue;
    }
    applicable_ = applicable_ && o.result.nil();  // a write that was refused is a mistake of its own
    applicable_ = cluster_of.try_emplace(o.argument, writes_.size()).second && applicable_;
    writes_.push_back({i, o.invoked.order, o.returned.order});
    if (o.outcome == Outcome::Returned) returns_.emplace_back(o.returned.order, i);
  }
  for (std::size_t i : operations) {
    const Operation& o = history.operations[i];
    if (o.outcome != Outcome::Returned || !is_read(o)) continue;
    const auto at = cluster_of.find(o.result);
    reads_.push_back({i, o.invoked.order, o.returned.order, at == cluster_of.end() ? nobody : at->second});
    returns_.emplace_back(o.returned.order, i);
  }
  std::sort(returns_.begin(), returns_.end());
}

std::optional<std::vector<Zones::Zone>> Zones::zones(std::uint64_t until) const {
  std::vector<Zone> zones;
  for (const Write& w : writes_) zones.push_back({w.returned <= until ? w.returned : Moment::never, w.invoked});
  for (const Read& r : reads_) {
    if (r.returned > until) continue;
    if (r.cluster == nobody || r.returned < writes_[r.cluster].invoked) return std::nullopt;
    Zone& zone = zones[r.cluster];
    zone.first_return = std::min(zone.first_return, r.returned);
    zone.last_invocation = std::max(zone.last_invocation, r.invoked);
  }
  return zones;  // a write that was never read and never returned has a backward zone without an end
}

bool Zones::linearizable(std::uint64_t until) const {
  const auto all = zones(until);
  if (!all) return false;
  std::vector<Zone> forward;
  for (const Zone& z : *all)
    if (z.is_forward()) forward.push_back(z);
  std::sort(forward.begin(), forward.end(), [](auto& a, auto& b) { return a.first_return < b.first_return; });
  for (std::size_t i = 1; i < forward.size(); ++i)
    if (forward[i].first_return < forward[i - 1].last_invocation) return false;
  for (const Zone& z : *all) {
    if (z.is_forward()) continue;
    auto after = std::partition_point(forward.begin(), forward.end(),
                                      [&](const Zone& f) { return f.first_return < z.last_invocation; });
    if (after != forward.begin() && z.first_return < std::prev(after)->last_invocation) return false;
  }
  return true;
}

std::optional<bool> Zones::linearizable() const {
  if (!applicable_) return std::nullopt;
  const bool fits = linearizable(Moment::never - 1);
  if (fits ? any_refused_ : any_unknown_) return std::nullopt;
  return fits;
}

/// Returns a linearization. The register holds the value of a forward zone from just before the zone's first return to
/// its last invocation. It holds the value of a backward zone for one moment only. This moment is the zone's last
/// invocation, or the end of the forward zone that contains this invocation.
std::vector<Placed> Zones::order() const {
  const std::vector<Zone> all = zones(Moment::never - 1).value();
  struct Start {
    std::uint64_t point;
    bool is_forward;
    std::size_t cluster;
  };
  std::vector<Start> starts;
  std::vector<Zone> forward;
  for (const Zone& z : all)
    if (z.is_forward()) forward.push_back(z);
  std::sort(forward.begin(), forward.end(), [](auto& a, auto& b) { return a.first_return < b.first_return; });
  for (std::size_t c = 0; c < all.size(); ++c) {
    const Zone& z = all[c];
    if (z.is_forward()) {
      starts.push_back({z.first_return - (z.first_return > 0), true, c});
      continue;
    }
    const auto after = std::partition_point(forward.begin(), forward.end(),
                                            [&](const Zone& f) { return f.first_return <= z.last_invocation; });
    const std::uint64_t busy = after == forward.begin() ? 0 : std::prev(after)->last_invocation;
    starts.push_back({std::max(z.last_invocation, busy), false, c});
  }
  // The initial value comes first, whatever else begins at once.
  std::sort(starts.begin() + 1, starts.end(), [](const Start& a, const Start& b) {
    return std::pair(a.point, a.is_forward) < std::pair(b.point, b.is_forward);
  });
  std::vector<std::vector<const Read*>> reads(all.size());
  for (const Read& r : reads_) reads[r.cluster].push_back(&r);
  std::vector<Placed> order;
  for (const Start& start : starts) {
    const Write& write = writes_[start.cluster];
    std::vector<const Read*>& of_it = reads[start.cluster];
    if (write.returned == Moment::never && of_it.empty()) continue;  // it may never have happened
    if (start.cluster > 0) order.push_back({write.operation, start.point});
    std::ranges::sort(of_it, {}, &Read::invoked);
    for (const Read* r : of_it) order.push_back({r->operation, std::max(start.point, r->invoked)});
  }
  return order;
}

Obstacle Zones::obstacle() const {
  // Binary search works here: if a prefix is not linearizable, no longer prefix is.
  const auto at =
      std::partition_point(returns_.begin(), returns_.end(), [&](const auto& r) { return linearizable(r.first); });
  return {.last = at->second, .blocked = at->second, .among = {}, .possible = {}, .shortest = !any_refused_};
}

}  // namespace faultline::history
