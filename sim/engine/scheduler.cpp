#include "sim/engine/scheduler.hpp"

#include <algorithm>
#include <tuple>

namespace faultline {

/// Returns the first of several events with the same time and order. The receiver, the sender and the number decide.
/// The order in which the events were scheduled does not, because it is different if a run is spread over several
/// machines.
std::uint32_t Scheduler::first_of_equals(EventQueue::Entry first) {
  std::vector<EventQueue::Entry> equals;
  equals.reserve(8);
  equals.push_back(first);
  while (!queue_.empty()) {
    const auto next = queue_.top();
    if (next.at != first.at || next.order != first.order) break;
    equals.push_back(queue_.pop());
  }
  const auto identity = [this](const EventQueue::Entry& entry) {
    const Event& e = events_[entry.slot];
    return std::tuple(e.to, e.from, e.kind, e.number, e.line);
  };
  std::ranges::swap(equals.front(), *std::ranges::min_element(equals, {}, identity));
  for (std::size_t i = 1; i < equals.size(); ++i) queue_.push(equals[i].at, equals[i].order, equals[i].slot);
  return equals.front().slot;
}

void Scheduler::cancel_if(const std::function<bool(Time due, const Event&)>& is_obsolete) {
  const std::vector<EventQueue::Entry> all = queue_.entries();
  queue_.clear();
  for (const auto& [at, order, slot] : all) {
    if (is_obsolete(at, events_[slot])) release(slot);
    else queue_.push(at, order, slot);
  }
}

std::optional<Duration> Scheduler::make_first_due(const std::function<bool(const Event&)>& matches) {
  const std::vector<EventQueue::Entry> all = queue_.entries();
  const auto key = [&](const EventQueue::Entry& entry) {
    return std::tuple(entry.at <= now_ || !matches(events_[entry.slot]), entry.at, entry.order);
  };
  const auto first = std::ranges::min_element(all, {}, key);
  if (first == all.end() || std::get<0>(key(*first))) return {};
  queue_.clear();
  for (const auto& [at, order, slot] : all) queue_.push(slot == first->slot ? now_ : at, order, slot);
  return first->at - now_;
}

}  // namespace faultline
