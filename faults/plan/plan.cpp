#include "faults/plan/plan.hpp"

#include "faults/plan/rounding.hpp"
#include "sim/fault/draws.hpp"

namespace faultline::patterns {

Nodes without(Nodes all, const Nodes& removed) {
  std::erase_if(all, [&](ProcessId p) { return std::ranges::contains(removed, p); });
  return all;
}

Nodes sorted_union(Nodes all, const Nodes& disjoint) {
  all.insert(all.end(), disjoint.begin(), disjoint.end());
  std::ranges::sort(all);
  return all;
}

bool Plan::tolerates(const Fault& fault) const {
  const auto may_break = [&](Breaks assumption) {
    if (assumption == Breaks::Timing || assumption == Breaks::Clocks) return model.late;
    return assumption != Breaks::Links || model.lost;
  };
  const auto is_tolerated = [&]<class F>(const F&) {
    if constexpr (requires { F::breaks; }) return std::ranges::any_of(F::breaks, may_break);
    else return !std::is_same_v<F, CrashFault> || !fault.lasts || model.restarts;
  };
  return std::visit(is_tolerated, fault.what);
}

bool Plan::is_listed(const Fault& fault) const {
  return model.only.empty() || std::ranges::contains(model.only, about(fault).name);
}

void Plan::add(Fault fault) {
  if (!tolerates(fault)) return;
  if (auto* crash = std::get_if<CrashFault>(&fault.what)) crash->within_bound = has_fault_bound;
  if (deadline) {
    const Duration room = *deadline - fault.at;
    if (fault.lasts) fault.lasts = std::min(*fault.lasts, fault.when ? with_two_digits(room / 4 * 3) : room);
    if (auto& when = fault.when) {  // it waits for its event only while it can still end in time
      when->delay = std::min(when->delay, with_two_digits(room / 4));
      const Time latest = in_whole_milliseconds(*deadline - fault.lasts.value_or(Duration{}) - when->delay);
      when->latest = std::max(std::min(latest, when->latest.value_or(latest)), fault.at);
    }
  }
  add_unchecked(std::move(fault));
}

Time Plan::crash_while_sending(ProcessId p, Time at, Duration last_moments, Nodes unreached) {
  LinkModel nothing;
  nothing.loss = 1;
  add_unchecked({at, last_moments, LinkFault{std::vector{p}, std::move(unreached), nothing, false}});
  add({at + last_moments, {}, CrashFault{std::vector{p}}});
  return at + last_moments;
}

std::vector<Fault> Plan::take_added() {
  const std::span<Fault> faults = added();
  std::vector<Fault> taken(std::move_iterator(faults.begin()), std::move_iterator(faults.end()));
  scenario.faults.resize(kept_);
  return taken;
}

void Plan::finish() {
  for (Fault& fault : take_added()) {
    const bool has_expired = fault.when && fault.when->latest.value_or(fault.at) < fault.at;
    if (is_listed(fault) && !has_expired) add_unchecked(std::move(fault));
  }
}

}  // namespace faultline::patterns
