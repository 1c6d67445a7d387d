// Replaces churn by its single crashes, so that they can be removed individually.
#include <algorithm>

#include "faults/shrinking/passes.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/reseed.hpp"

namespace faultline::shrinking {
namespace {

void add_crashes_of(ProcessId p, const Fault& fault, const Scenario& s, Time last, std::vector<Fault>& crashes) {
  const Time end = fault.lasts ? fault.at + *fault.lasts : Time::max();
  std::uint64_t number = 0;
  const auto next_after = [&](Time at) {
    return at + std::get<ChurnFault>(fault.what).period(seed_at(s, at), fault.at, p, number++);
  };
  for (Time down = next_after(fault.at); down <= last && down < std::min(end, s.until);) {
    const Time up = std::min(next_after(down), end);
    crashes.push_back({down, up - down, CrashFault{std::vector{p}}});
    down = next_after(up);
  }
}

void replace_churn(Scenario& s, Time last) {
  std::vector<Fault> crashes;
  std::erase_if(s.faults, [&](const Fault& fault) {
    const auto* churn = std::get_if<ChurnFault>(&fault.what);
    if (churn == nullptr || has_trigger(fault) || !fault.name.empty()) return false;
    const auto hit = named_processes(s, churn->target);
    if (!hit) return false;
    for (const ProcessId p : *hit) add_crashes_of(p, fault, s, last, crashes);
    return true;
  });
  std::ranges::stable_sort(crashes, {}, &Fault::at);
  s.faults.insert(s.faults.end(), crashes.begin(), crashes.end());
}

}  // namespace

void write_out_churn(ShrinkDriver& driver) {
  driver.attempt([&](Scenario& s) { replace_churn(s, driver.failed_at()); });
}

}  // namespace faultline::shrinking
