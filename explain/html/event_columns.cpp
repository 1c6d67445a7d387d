#include "explain/html/event_columns.hpp"

#include <algorithm>

namespace faultline::explain {
namespace {

/// Most events of a run are of these kinds.
bool is_frequent(Kind kind) {
  return kind == Kind::Send || kind == Kind::Deliver || kind == Kind::Drop || kind == Kind::Duplicate ||
         kind == Kind::SetTimer || kind == Kind::Fire || kind == Kind::Store;
}

}  // namespace

void EventColumns::thin_out(std::vector<std::size_t> events, std::vector<std::size_t> causes) {
  is_thin_ = true;
  events_ = std::move(events);
  causes_ = std::move(causes);
}

std::vector<bool> EventColumns::find_needed(const std::vector<std::size_t>& named) const {
  std::vector<bool> is_needed(size(), true);
  if (!log_.window) return is_needed;
  constexpr std::uint8_t longest_chain = 128;  // explain/html/web/why.js shows 60 steps, and a step has two events
  std::vector<std::uint8_t> chain(size());     // how many events are needed from this one backwards
  for (const std::size_t i : named)
    if (i < size()) chain[i] = longest_chain;
  for (std::size_t i = size(); i-- > 0;) {
    const RunLog::Event& e = (*this)[i];
    const std::size_t by = cause(i);
    const bool ends_message = (e.kind == Kind::Deliver || e.kind == Kind::Drop) && by != RunLog::no_event;
    const Time began = ends_message ? (*this)[by].at : e.at;
    if (e.at >= log_.window->from && began <= log_.window->to) chain[i] = longest_chain;
    if (e.kind == Kind::Drop && chain[i] == 0) chain[i] = 1;
    is_needed[i] = chain[i] > 0 || !is_frequent(e.kind);
    if (chain[i] == 0 || by == RunLog::no_event) continue;
    // A delivery and a time-out have their type from their cause, so a chain does not end with them.
    const int rest = is_frequent(e.kind) && e.kind != Kind::Send && e.kind != Kind::SetTimer ? 1 : 0;
    chain[by] = static_cast<std::uint8_t>(std::max({int{chain[by]}, chain[i] - 1, rest}));
  }
  return is_needed;
}

}  // namespace faultline::explain
