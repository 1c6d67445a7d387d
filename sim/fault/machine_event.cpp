#include "sim/fault/machine_event.hpp"

#include <array>

namespace faultline {
namespace {

constexpr auto first_machine_event = static_cast<std::size_t>(TriggerEvent::Syncs);
constexpr std::array<std::string_view, number_of_trigger_events - first_machine_event> heads_of_machine_events{
    "[begins a sync: ",    "[completes a sync: ",    "[renames a file: ", "[accepts a connection: ",
    "[writes to a file: ", "[truncates a file: ",    "[creates a file: ", "[unlinks a file: ",
    "[sends a call to ",   "[gets a response from ", "[is about to call "};

}  // namespace

std::string text_of_call_event(const CallEventText& call) {
  return std::string(call.peer).append(": ").append(call.request);
}

CallEventText parse_call_event(std::string_view text) {
  const std::size_t colon = text.find(": ");
  if (colon == std::string_view::npos) return {};
  return {text.substr(0, colon), text.substr(colon + 2)};
}

std::string note_of(const MachineEvent& seen) {
  const std::string_view head = heads_of_machine_events.at(static_cast<std::size_t>(seen.event) - first_machine_event);
  return std::string(head).append(seen.text).append("]");
}

std::optional<MachineEvent> machine_event_in(std::string_view note) {
  if (!note.ends_with(']')) return std::nullopt;
  note.remove_suffix(1);
  for (std::size_t i = 0; i < heads_of_machine_events.size(); ++i)
    if (const std::string_view head = heads_of_machine_events[i]; note.starts_with(head))
      return MachineEvent{static_cast<TriggerEvent>(first_machine_event + i), note.substr(head.size())};
  return std::nullopt;
}

}  // namespace faultline
