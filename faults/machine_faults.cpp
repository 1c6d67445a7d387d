// Single random faults of machines.
#include "faults/machine_drawer.hpp"
#include "faults/machine_stalls.hpp"
#include "sim/fault/kill.hpp"

namespace faultline {
using namespace std::chrono_literals;

void MachineFaultDrawer::add_few_faults() {
  std::vector<std::string> kinds = kinds_;
  std::erase(kinds, name_of_stalls);
  std::erase(kinds, DiskFault::about.name);
  if (kinds.empty()) return;
  for (const std::string& often : allowed_of({CrashFault::about.name, PartitionFault::about.name}))
    kinds.push_back(often);
  if (!one_in(4)) kinds = some_of(kinds, 1 + draws_.below(2));
  const std::uint64_t fewest = 1 + draws_.below(2);
  for (auto count = fewest + draws_.below(3); count > 0; --count) add_one(pick(kinds));
}

void MachineFaultDrawer::add_one(const std::string& kind) {
  const bool is_stop = kind == CrashFault::about.name || kind == about_kill.name;
  const bool may_wait = kind == PauseFault::about.name || kind == PartitionFault::about.name;
  const Moment moment = (is_stop ? !one_in(3) : may_wait && one_in(3)) ? any_event() : Moment{beginning()};
  const Duration lasts = length_from(moment.at);
  const Target target = moment.when ? event_target(EventRole::Process) : victim();
  if (is_stop) return add_stop(moment, lasts, target, kind);
  if (kind == PartitionFault::about.name) return add(moment, lasts, PartitionFault{{side_of(target)}});
  if (kind == CutFault::about.name) return add(moment, lasts, cut_of(target));
  if (kind == LinkFault::about.name) return add(moment, lasts, LinkFault{target, peers(), bad_link(), one_in(2)});
  if (kind == PauseFault::about.name) return add(moment, lasts, PauseFault{target});
  if (kind == SlowFault::about.name) return add(moment, lasts, SlowFault{target, of_any_size(100us, 5ms)});
  add(moment, lasts, wrong_clock(target));
}

void MachineFaultDrawer::add_stop(Moment moment, Duration lasts, Target target, const std::string& kind) {
  const bool keeps_power = kind == about_kill.name;
  const bool stays_down = may_stay_down_ > 0 && (stops_.empty() || one_in(3));
  if (!stays_down && stops_.empty()) return;
  if (!stays_down) return add(std::move(moment), lasts, CrashFault{std::move(target), keeps_power});
  --may_stay_down_;
  if (std::holds_alternative<List>(target)) target = some_of(servers_, 1);
  add(std::move(moment), std::nullopt, CrashFault{std::move(target), keeps_power});
}

/// A loss of power shows most of what a kill shows, and at an event of the disk it shows far more.
std::string MachineFaultDrawer::stop_for(const std::optional<FaultTrigger>& when) {
  const bool is_of_disk = when && is_event_of_machine(when->event) && when->event != TriggerEvent::Accepts;
  return one_in(is_of_disk ? 6 : 3) ? stops_.back() : stops_.front();
}

/// Half of the faults are long, so that they outlast the timeouts of the system.
Duration MachineFaultDrawer::length_from(Time at) {
  const Duration most = std::clamp<Duration>(calm_from_ - at, 1ms, longest_);
  return one_in(2) ? with_two_digits(between(most / 3, most)) : of_any_size(10ms, most);
}

Duration MachineFaultDrawer::short_downtime() { return of_any_size(5ms, std::min<Duration>(longest_ / 4, 500ms)); }

/// Mostly one server, and never all of several.
MachineFaultDrawer::List MachineFaultDrawer::few_servers() {
  return some_of(servers_, servers_.size() > 2 && one_in(3) ? 1 + draws_.below(servers_.size() - 1) : 1);
}

Target MachineFaultDrawer::victim() {
  return has_leader_ && one_in(2) ? Target{RoleTarget{"leader"}} : Target{few_servers()};
}

/// The machines at the other end of a bad link.
MachineFaultDrawer::List MachineFaultDrawer::peers() {
  return clients_.empty() || (servers_.size() > 1 && !one_in(4)) ? servers_ : clients_;
}

/// Some clients may stay with the servers that are cut off, but not all servers, so that there is another side.
Target MachineFaultDrawer::side_of(const Target& target) {
  const auto* servers = std::get_if<List>(&target);
  if (!servers || clients_.empty() || servers->size() == servers_.size()) return target;
  List side = some_of(working_clients_, draws_.below(working_clients_.size() + 1));
  side.insert(side.end(), servers->begin(), servers->end());
  std::ranges::sort(side);
  return side;
}

CutFault MachineFaultDrawer::cut_of(const Target& target) {
  List others = peers();
  const auto* named = std::get_if<List>(&target);
  if (named) others = without(others, *named);
  if (named && one_in(3)) others = some_of(others, 1);
  if (!one_in(3)) return {target, others, true};
  return one_in(2) ? CutFault{target, others, false} : CutFault{others, target, false};
}

LinkModel MachineFaultDrawer::bad_link() {
  const bool may_lose = !options_.custom || options_.custom->lost;
  const bool may_delay = !options_.custom || options_.custom->late;
  LinkModel model;
  if (may_lose && (!may_delay || one_in(2))) model.loss = pick(std::vector{0.05, 0.2, 0.5});
  else model.latency = Distribution{Uniform{{}, of_any_size(10ms, std::min<Duration>(longest_ / 4, 1s))}, {}, {}};
  return model;
}

/// Systems with leases assume that clocks have almost the same rate. So a drift is small.
ClockFault MachineFaultDrawer::wrong_clock(const Target& target) {
  const std::int64_t sign = one_in(2) ? 1 : -1;
  if (one_in(4)) return {.target = target, .drift_ppb = sign * 10'000'000};
  return {.target = target, .step = sign * of_any_size(100ms, 1h), .drift_ppb = {}};
}

/// `word` is the name of a field of the fault.
DiskFault MachineFaultDrawer::bad_disk(std::string_view word, const List& target) {
  DiskFault disk{.target = target};
  if (word == "slow") disk.slow = pick<std::uint32_t>({10, 100, 1000});
  else if (word == "full") disk.full = true;
  else if (word == "errors") disk.errors = pick<double>({0.01, 0.1, 1.0});
  else if (word == "rot") disk.rot = pick<std::uint32_t>({1, 1, 3, 10, 100});
  else if (word == "wiped") disk.wiped = true;
  else if (word == "forgets") disk.forgets = of_any_size(10ms, 1s);
  else throw std::logic_error("a disk has no fault " + std::string(word));
  return disk;
}

void MachineFaultDrawer::add_any_bad_disk() {
  const auto word = pick<std::string_view>({"slow", "full", "errors", "rot", "wiped", "forgets"});
  const Time at = beginning();
  const Duration lasts = length_from(at);
  add({at}, lasts, bad_disk(word, some_of(servers_, 1)));
}

}  // namespace faultline
