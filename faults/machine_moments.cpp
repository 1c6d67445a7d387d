// When the random faults of machines begin.
#include <set>

#include "faults/machine_activity.hpp"
#include "faults/machine_drawer.hpp"

namespace faultline {
using namespace std::chrono_literals;

Time MachineFaultDrawer::any_time() {
  const MachineActivity& seen = options_.activity;
  std::vector<Time> busy = seen.answers.empty() ? seen.packets : seen.answers;
  std::erase_if(busy, [&](Time t) { return t < ready_ || t > last_beginning_; });
  if (!busy.empty() && !one_in(5)) return pick(busy);
  return std::max(in_whole_milliseconds(ready_ + between({}, last_beginning_ - ready_)), ready_);
}

/// Clients work longer after a fault than in the first run. So some faults follow the one before.
Time MachineFaultDrawer::beginning() {
  if (plan_.empty() || one_in(2)) return any_time();
  const Fault& before = plan_.back();
  const Time near = one_in(2) ? before.at : before.at + before.lasts.value_or(Duration{});
  const Time at = in_whole_milliseconds(near + of_any_size(1ms, longest_));
  return at <= last_beginning_ ? std::max(at, ready_) : any_time();
}

FaultTrigger MachineFaultDrawer::answer_of(const List& servers) const {
  return {.event = TriggerEvent::Sends,
          .what = std::string(packet_of_stream),
          .process = servers,
          .peer = working_clients_};
}

const KindOfMoment* MachineFaultDrawer::any_kind(bool needs_fault) {
  std::vector<const KindOfMoment*> all;
  std::set<TriggerEvent> events;
  for (const KindOfMoment& kind : options_.activity.kinds) {
    const bool is_in_time = !kind.times.empty() && kind.times.front() < calm_from_ && kind.times.back() >= ready_;
    const bool is_of_recovery = kind.needs_fault || (!kind.times.empty() && kind.times.back() < ready_);
    if (needs_fault ? !is_of_recovery : !is_in_time) continue;
    all.push_back(&kind);
    events.insert(kind.event);
  }
  if (all.empty()) return nullptr;
  if (one_in(4)) return pick(all);  // there are far more kinds of line than of the other events
  const TriggerEvent event = pick(std::vector(events.begin(), events.end()));
  std::erase_if(all, [&](const KindOfMoment* kind) { return kind->event != event; });
  return pick(all);
}

MachineFaultDrawer::Moment MachineFaultDrawer::usual_event(Time at) {
  const MachineActivity& seen = options_.activity;
  const KindOfMoment* const kind = any_kind(false);
  Moment moment{at};
  if (!seen.answers.empty() && (one_in(2) || (!kind && seen.packets.empty()))) {
    moment.when = answer_of(servers_);
  } else if (!seen.packets.empty() && (!kind || one_in(5))) {
    moment.when = answer_of(servers_);
    moment.when->peer = servers_;
  } else if (kind) {
    moment.when = {.event = kind->event, .process = servers_, .text = kind->text};
    // A rare event comes at another time in each run, and may not come again.
    if (kind->count <= 8) moment.at = ready_;
    if (one_in(2)) moment.when->nth = 1 + draws_.below(std::clamp<std::uint64_t>(kind->count, 1, 8));
    return moment;
  }
  if (moment.when && one_in(2)) moment.when->nth = 1 + draws_.below(4);
  return moment;
}

MachineFaultDrawer::Moment MachineFaultDrawer::event_after_fault() {
  const Time at = plan_.back().at;
  const KindOfMoment* const kind = any_kind(true);
  if (has_leader_ && (!kind || one_in(4))) return {at, FaultTrigger{.event = TriggerEvent::Leads, .process = servers_}};
  if (!kind) return usual_event(beginning());
  const std::uint64_t nth = one_in(2) ? 1 : 1 + draws_.below(std::clamp<std::uint64_t>(kind->count, 1, 3));
  return {at, FaultTrigger{.event = kind->event, .process = servers_, .nth = nth, .text = kind->text}};
}

MachineFaultDrawer::Moment MachineFaultDrawer::any_event() {
  Moment moment = !plan_.empty() && one_in(2) ? event_after_fault() : usual_event(beginning());
  if (moment.when && one_in(4)) moment.when->delay = of_any_size(100us, std::min<Duration>(20ms, longest_ / 10));
  return moment;
}

}  // namespace faultline
