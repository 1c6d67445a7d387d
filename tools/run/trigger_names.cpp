#include "tools/run/trigger_names.hpp"

#include "sim/core/words.hpp"
#include "sim/process/type_names.hpp"

namespace faultline::tools {
namespace {

std::string owner_of_type(TriggerEvent event) {
  if (has_peer(event)) return "message";
  if (event == TriggerEvent::Answers) return "indication";
  return std::string(name_of(event));
}

void add_unknown_names(const FaultTrigger& trigger, std::size_t line, const std::string& key,
                       std::vector<TriggerProblem>& problems) {
  if (has_type(trigger.event) && !trigger.what.empty() && types_named(trigger.what).empty())
    problems.push_back({line,
                        {key, "type"},
                        "found the type \"" + trigger.what + "\", which no " + owner_of_type(trigger.event) + " has" +
                            did_you_mean(trigger.what, type_names())});
  for (const auto& [inner, target] : {std::pair{"process", &trigger.process}, std::pair{"peer", &trigger.peer}}) {
    const auto* named = std::get_if<RoleTarget>(target);
    if (named == nullptr || named->role == "leader" || is_follower(*target) || event_role_of(*target)) continue;
    problems.push_back(
        {line,
         {key, inner},
         "found the role \"" + named->role + R"("; the roles of processes are "leader" and "follower")"});
  }
}

}  // namespace

std::vector<TriggerProblem> find_unknown_trigger_names(std::span<const Fault> plan) {
  std::vector<TriggerProblem> problems;
  for (std::size_t line = 0; line < plan.size(); ++line) {
    if (const auto& when = plan[line].when) add_unknown_names(*when, line, "when", problems);
    if (const auto& until = plan[line].until) add_unknown_names(*until, line, "until", problems);
  }
  return problems;
}

}  // namespace faultline::tools
