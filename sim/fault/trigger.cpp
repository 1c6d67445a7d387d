#include "sim/fault/trigger.hpp"

#include <array>

#include "sim/core/vocabulary.hpp"
#include "sim/fault/sentence.hpp"
#include "sim/fault/trigger_moment.hpp"

namespace faultline {
namespace {

constexpr std::array<std::string_view, 3> event_role_names{"event.process", "event.peer", "event.others"};

struct EventWords {
  std::string_view name;
  std::string_view without_what, before_what;
};
constexpr std::array<EventWords, number_of_trigger_events> event_words{{
    {"sends", "sends a message", "sends "},
    {"receives", "receives a message", "receives "},
    {"request", "gets a request", "gets the request "},
    {"answers", "responds to its client", "indicates "},
    {"stores", "stores", ""},
    {"timer", "fires a timer", "fires the timer "},
    {"logs", "logs a line", ""},
    {"leads", "becomes the leader", ""},
    {"crashes", "crashes", ""},
    {"restarts", "restarts", ""},
    {"begins", "begins", ""},
    {"ends", "ends", ""},
    {"syncs", "begins a sync", ""},
    {"synced", "completes a sync", ""},
    {"renames", "has renamed a file", ""},
    {"accepts", "accepts a connection", ""},
    {"writes", "has written to a file", ""},
    {"truncates", "has truncated a file", ""},
    {"creates", "has created a file", ""},
    {"unlinks", "has unlinked a file", ""},
    {"calls", "is about to send a call", "is about to send "},
    {"returns", "gets the response to a call", "gets the response to "},
    {"syscall", "is about to make a syscall", "is about to call "},
}};

std::string as_ordinal(std::uint64_t n) {
  constexpr std::array<std::string_view, 4> endings{"th", "st", "nd", "rd"};
  const bool is_irregular = n % 10 < endings.size() && n / 10 % 10 != 1;
  return std::to_string(n) + std::string(endings[is_irregular ? n % 10 : 0]);
}

bool means_all_processes(const Target& target) { return target == Target{}; }

/// One process of the target: "process 1", "a process", "one of processes 1 and 2".
std::string any_one_of(const Target& target) {
  if (means_all_processes(target)) return "a process";
  if (event_role_of(target) == EventRole::Others) return "another process";
  const auto* list = std::get_if<std::vector<ProcessId>>(&target);
  const bool is_single = list != nullptr ? list->size() == 1 : std::holds_alternative<RoleTarget>(target);
  return (is_single ? "" : "one of ") + in_words(target);
}

std::string event_in_words(const FaultTrigger& trigger) {
  const EventWords& words = event_words[static_cast<std::size_t>(trigger.event)];
  if (is_event_of_fault(trigger.event)) return "the fault \"" + trigger.what + "\" " + std::string(words.without_what);
  std::string text = any_one_of(trigger.process) + " ";
  const std::string quoted = trigger.text.empty() ? "" : "\"" + trigger.text + "\"";
  const std::string what = is_held_event(trigger.event) ? quoted : Vocabulary::current().message_type(trigger.what);
  text += what.empty() ? std::string(words.without_what) : std::string(words.before_what) + what;
  if (!quoted.empty() && !is_held_event(trigger.event)) text += " with " + quoted;
  const bool is_outgoing = trigger.event == TriggerEvent::Sends || trigger.event == TriggerEvent::Calls;
  if (!means_all_processes(trigger.peer)) text += (is_outgoing ? " to " : " from ") + any_one_of(trigger.peer);
  return text;
}

}  // namespace

Target event_target(EventRole role) {
  return RoleTarget{std::string(event_role_names[static_cast<std::size_t>(role)])};
}

std::optional<EventRole> event_role_of(const Target& target) {
  const auto* named = std::get_if<RoleTarget>(&target);
  for (std::size_t i = 0; named != nullptr && i < event_role_names.size(); ++i)
    if (named->role == event_role_names[i]) return static_cast<EventRole>(i);
  return std::nullopt;
}

std::string_view name_of(TriggerEvent event) { return event_words[static_cast<std::size_t>(event)].name; }

std::string in_words(const FaultTrigger& trigger) {
  return (trigger.delay > Duration{} ? "" : "when ") + moment_in_words(trigger);
}

std::string moment_in_words(const FaultTrigger& trigger) {
  std::string text = trigger.delay > Duration{} ? duration_in_words(trigger.delay) + " after " : "";
  text += event_in_words(trigger);
  if (trigger.nth > 1) text += " for the " + as_ordinal(trigger.nth) + " time";
  if (!trigger.after.empty()) text += " since the fault \"" + trigger.after + "\" began";
  return text;
}

}  // namespace faultline
