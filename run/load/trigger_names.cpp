#include "run/load/trigger_names.hpp"

#include <algorithm>
#include <set>

#include "sim/core/words.hpp"
#include "sim/process/type_names.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline {
namespace {

std::string owner_of_type(TriggerEvent event) {
  if (is_message_event(event)) return "message";
  if (event == TriggerEvent::Answers) return "indication";
  return std::string(name_of(event));
}

/// Is the type a message or timer that no module of the deployment has? A type that is no message of any algorithm may
/// be a value that a message carries.
bool is_of_other_protocol(const FaultTrigger& trigger, const Deployment& deployment) {
  const bool is_timer = trigger.event == TriggerEvent::Timer;
  if (!deployment.main() || (!is_timer && !is_message_event(trigger.event))) return false;
  std::set<std::uint32_t> own, messages;
  for (const auto& stack : deployment.stacks())
    for (const auto& [path, layer] : stack->layers())
      for (const Type* type : is_timer ? layer.algorithm->timers : layer.algorithm->messages) own.insert(type->id);
  for (const Algorithm* algorithm : catalog().algorithms())
    for (const Type* type : algorithm->messages) messages.insert(type->id);
  return std::ranges::all_of(types_named(trigger.what), [&](std::uint32_t id) {
    return !own.contains(id) && (is_timer || messages.contains(id));
  });
}

void add_unknown_names(const FaultTrigger& trigger, const Deployment& deployment, const std::set<std::string>& roles,
                       std::size_t line, const std::string& key, std::vector<TriggerProblem>& problems) {
  if (has_type(trigger.event) && !trigger.what.empty() && types_named(trigger.what).empty())
    problems.push_back({line,
                        {key, "type"},
                        "found the type \"" + trigger.what + "\", which no " + owner_of_type(trigger.event) + " has" +
                            did_you_mean(trigger.what, type_names())});
  else if (!trigger.what.empty() && is_of_other_protocol(trigger, deployment))
    problems.push_back({line,
                        {key, "type"},
                        "found the type \"" + trigger.what + "\", which no " + owner_of_type(trigger.event) +
                            " of this protocol has"});
  for (const auto& [inner, target] : {std::pair{"process", &trigger.process}, std::pair{"peer", &trigger.peer}})
    if (const auto why = why_unknown_role(*target, roles)) problems.push_back({line, {key, inner}, *why});
}

}  // namespace

std::optional<std::string> why_unknown_role(const Target& target, const std::set<std::string>& machine_roles) {
  const auto* named = std::get_if<RoleTarget>(&target);
  std::vector<std::string> known{"leader", std::string(RoleTarget::follower)};
  known.insert(known.end(), machine_roles.begin(), machine_roles.end());
  if (named == nullptr || event_role_of(target) || std::ranges::contains(known, named->role)) return {};
  for (std::string& role : known) role = json_text::quote(role);
  return "found the role \"" + named->role + "\"; the roles of processes are " + enumerate(known);
}

std::vector<TriggerProblem> find_unknown_trigger_names(std::span<const Fault> plan, const Deployment& deployment,
                                                       const std::set<std::string>& machine_roles) {
  std::vector<TriggerProblem> problems;
  for (std::size_t line = 0; line < plan.size(); ++line) {
    const Fault& fault = plan[line];
    if (fault.when) add_unknown_names(*fault.when, deployment, machine_roles, line, "when", problems);
    if (fault.until) add_unknown_names(*fault.until, deployment, machine_roles, line, "until", problems);
  }
  return problems;
}

}  // namespace faultline
