#include "explain/violation/past.hpp"

#include <set>

namespace faultline::explain::violation {

static bool is_input_of_step(Kind kind) {
  return kind == Kind::Start || kind == Kind::Request || kind == Kind::Deliver || kind == Kind::Fire ||
         kind == Kind::Restart;
}

std::size_t Past::input_of(std::size_t event) const {
  const PastEvent& e = events[event];
  if (is_input_of_step(e.kind) || !e.cause) return event;
  return is_input_of_step(events[*e.cause].kind) ? *e.cause : event;
}

std::optional<std::size_t> Past::indication_of(std::size_t event) const {
  const std::size_t input = input_of(event);
  for (std::size_t i = event; i < events.size(); ++i) {
    if (events[i].process != events[event].process) continue;
    if (events[i].kind == Kind::Indication && input_of(i) == input) return i;
    if (i > event && is_input_of_step(events[i].kind)) break;
  }
  return {};
}

std::vector<bool> Past::happened_before(std::size_t event) const {
  std::vector<bool> is_before(event + 1);
  std::set<ProcessId> reached;
  is_before[event] = true;
  for (std::size_t i = event + 1; i-- > 0;) {
    const PastEvent& e = events[i];
    if (e.process == nobody || e.kind == Kind::Drop) continue;
    if (is_before[i]) reached.insert(e.process);
    if (!reached.contains(e.process)) continue;
    is_before[i] = true;
    if (e.kind == Kind::Deliver && e.cause) is_before[*e.cause] = true;
  }
  return is_before;
}

}  // namespace faultline::explain::violation
