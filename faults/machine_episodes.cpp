// Faults of machines that belong together. Independent draws would rarely make these.
#include "faults/machine_drawer.hpp"
#include "sim/fault/kill.hpp"

namespace faultline {
using namespace std::chrono_literals;

bool MachineFaultDrawer::add_episode() {
  const std::vector<bool (MachineFaultDrawer::*)()> all{
      &MachineFaultDrawer::add_stop_of_all, &MachineFaultDrawer::add_quick_stops,
      &MachineFaultDrawer::add_change_of_majority, &MachineFaultDrawer::add_cut_off_leader};
  const std::size_t first = draws_.below(all.size());
  for (std::size_t i = 0; i < all.size(); ++i)
    if ((this->*all[(first + i) % all.size()])()) return true;
  return false;
}

/// The same event is hit again and again, each time in a part of the run of its own.
bool MachineFaultDrawer::add_stops_at_one_event() {
  if (stops_.empty()) return false;
  const std::optional<FaultTrigger> event = usual_event(ready_).when;
  const std::string kind = stop_for(event);
  const Target target = !event || one_in(3) ? Target{servers_} : event_target(EventRole::Process);
  const auto count = static_cast<std::int64_t>(1 + draws_.below(8));
  const Duration part = (calm_from_ - ready_) / count;
  for (std::int64_t i = 0; i < count; ++i) {
    const Time begin = ready_ + i * part;
    Moment moment{std::max(in_whole_milliseconds(begin + between({}, part / 2)), ready_), event};
    if (event) moment.when->latest = in_whole_milliseconds(begin + part);
    const Duration lasts = std::min(short_downtime(), with_two_digits(part / 4));
    add(std::move(moment), lasts, CrashFault{target, kind == about_kill.name});
  }
  return true;
}

/// If they come back at different times, the first ones decide without the others.
bool MachineFaultDrawer::add_stop_of_all() {
  if (stops_.empty()) return false;
  Moment moment = one_in(3) ? Moment{any_time()} : usual_event(any_time());
  const bool keeps_power = stop_for(moment.when) == about_kill.name;
  const Duration lasts = length_from(moment.at);
  if (moment.when) moment.when->latest = in_whole_milliseconds(moment.at + (calm_from_ - moment.at) / 4);
  const List late = servers_.size() > 1 && one_in(2) ? few_servers() : List{};
  if (!late.empty()) add(moment, lasts, CrashFault{late, keeps_power});
  const Duration down = late.empty() ? lasts : std::min(short_downtime(), lasts);
  add(moment, down, CrashFault{without(servers_, late), keeps_power});
  return true;
}

/// The next one comes while the system still recovers from the one before.
bool MachineFaultDrawer::add_quick_stops() {
  if (stops_.empty()) return false;
  const bool keeps_power = pick(stops_) == about_kill.name;
  const Duration pace = of_any_size(50ms, longest_ / 2);
  const bool aims = one_in(2);
  Time at = any_time();
  for (auto count = 2 + draws_.below(7); count > 0 && at < calm_from_; --count) {
    Moment moment{at};
    if (aims && !plan_.empty() && one_in(2)) moment = event_after_fault();
    const Target target = one_in(4) ? Target{servers_} : moment.when ? event_target(EventRole::Process) : victim();
    const Duration lasts = std::min(short_downtime(), pace);
    add(std::move(moment), lasts, CrashFault{target, keeps_power});
    at = std::max(in_whole_milliseconds(at + lasts + between({}, pace)), at);
  }
  return true;
}

void MachineFaultDrawer::add_absence(Time at, Duration lasts, const List& absent, const std::string& kind) {
  if (kind == PartitionFault::about.name) add({at}, lasts, PartitionFault{{absent}});
  else if (kind == PauseFault::about.name) add({at}, lasts, PauseFault{absent});
  else add({at}, lasts, CrashFault{absent, kind == about_kill.name});
}

/// A minority misses what the majority does. Then one member of the majority stops, and the others go away. So this
/// member is all that the old and the new majority have in common.
bool MachineFaultDrawer::add_change_of_majority() {
  std::vector<List> groups;
  for (const MachineGroup& group : scenario_.machines)
    if (!group.is_client && group.count >= 3) groups.push_back(machines_of(group));
  if (stops_.empty() || groups.empty()) return false;
  const List members = pick(groups);
  const List minority = some_of(members, (members.size() - 1) / 2);
  const List common = some_of(without(members, minority), 1);
  std::vector<std::string> absences = allowed_of({PartitionFault::about.name, PauseFault::about.name});
  if (absences.empty() || one_in(4)) absences = stops_;

  const Duration first = with_two_digits(between(longest_ / 8, longest_));
  const Duration second = with_two_digits(between(longest_ / 2, longest_));
  const Time begin =
      std::max(in_whole_milliseconds(ready_ + between({}, calm_from_ - ready_ - first - second)), ready_);
  add_absence(begin, first, minority, pick(absences));
  const std::string stop = stop_for({});
  add_absence(begin + first, short_downtime(), common, stop);
  add_absence(begin + first, second, without(without(members, minority), common), pick(absences));
  return true;
}

/// Its clients go on with it, while the others choose a new one.
bool MachineFaultDrawer::add_cut_off_leader() {
  if (servers_.size() < 2 || clients_.empty()) return false;
  const Time at = any_time();
  const Duration lasts = with_two_digits(between(longest_ / 2, longest_));
  if (!has_leader_ || allowed_of({CutFault::about.name}).empty()) {
    if (allowed_of({PartitionFault::about.name}).empty()) return false;
    add({at}, lasts, PartitionFault{{side_of(some_of(servers_, 1))}});
    return true;
  }
  const List loyal = some_of(working_clients_, 1 + draws_.below(working_clients_.size()));
  List others = without(clients_, loyal);
  others.insert(others.end(), servers_.begin(), servers_.end());
  std::ranges::sort(others);
  const Moment moment{at, FaultTrigger{.event = TriggerEvent::Sends, .process = RoleTarget{"leader"}}};
  add(moment, lasts, CutFault{event_target(EventRole::Process), others, true});
  if (one_in(2)) add(moment, lasts, CutFault{loyal, event_target(EventRole::Others), true});
  return true;
}

/// It is called once in a run, so that the damaged machines stay a minority.
bool MachineFaultDrawer::add_tolerated_damage() {
  if (allowed_of({DiskFault::about.name}).empty()) return false;
  std::vector<const MachineGroup*> groups;
  for (const MachineGroup& group : scenario_.machines)
    if (may_damage_disks_of(group, scenario_)) groups.push_back(&group);
  const MachineGroup& group = *pick(groups);
  const std::size_t count = 1 + draws_.below((group.count - 1) / 2);
  for (const ProcessId p : some_of(machines_of(group), count))
    for (auto times = one_in(3) ? 2 : 1; times > 0; --times) add_damage(group, p);
  return true;
}

/// A program finds most damage only when it starts again. If the others restart too, the damaged one may become the
/// leader.
void MachineFaultDrawer::add_damage(const MachineGroup& group, ProcessId p) {
  const DiskFault disk = bad_disk(pick(group.tolerated), {p});
  const Time at = beginning();
  const bool is_instant = disk.rot > 0 || disk.wiped;
  const Duration lasts = is_instant ? Duration(1ms) : std::min(length_from(at), with_two_digits((calm_from_ - at) / 2));
  if (!stops_.empty() && (disk.wiped || !one_in(8))) {
    const Duration down = std::max<Duration>(short_downtime(), 2ms);
    const Time stop = is_instant ? at : at + lasts / 10 * 9;  // a disk forgets only while its fault is in force
    const std::string kind = disk.forgets > Duration{} ? stops_.front() : pick(stops_);
    add_absence(stop, down, one_in(2) ? List{p} : machines_of(group), kind);
  }
  add({at}, lasts, disk);
}

}  // namespace faultline
