// process_values.cpp: the value kinds for sets of processes and for fault targets. read_processes.cpp reads them.
#include "sim/scenario/file/values.hpp"

namespace faultline::is {

constinit const ValueOf<ProcessIds> processes(
    {.text = R"({"anyOf": [{"$ref": "#/definitions/id_or_range"},
         {"description": "A list of IDs, ranges and names, without duplicate processes.", "type": "array",
          "items": {"$ref": "#/definitions/id_or_range"}, "minItems": 1}],
         "examples": ["all", 0, [0, 1], "0..3"],
         "definitions": {"id_or_range": {
           "description": "A process ID (from 0), an inclusive range (\"0..3\"), or the name of a group or region.",
           "type": ["integer", "string"], "minimum": 0, "maximum": 9999999,
           "pattern": "^([0-9]+\\.\\.[0-9]+|[A-Za-z][A-Za-z0-9_-]*)$"}}})",
     .definition = "processes",
     .about = R"(A process ID counted from 0 (3), an inclusive range ("0..3"), a list of those ([0, 2, "4..7"]), )"
              R"("all", or the name of a group or region.)"},
    [](ScenarioReader& r, Value v, ProcessIds& out, Rule) { r.some(out)(v); },
    [](const ProcessIds& ids, const Scenario* s) { return writing::processes_by_name(ids, s); });

constinit const ValueOf<ProcessIds> listed_processes(
    {.base = &processes}, [](ScenarioReader& r, Value v, ProcessIds& out, Rule) { r.exactly(out)(v); },
    writing::processes);

constinit const ValueOf<MapOf<processes>> named_processes(
    {.text = R"({"type": "object", "propertyNames": {"$ref": "#/definitions/name"}, "additionalProperties": $base,
         "examples": [{"rack-a": [0, 1], "rack-b": "2..4"}],
         "definitions": {"name": {"description":
           "A letter, followed by letters, digits, - and _. \"all\", \"random\" and \"leader\" are reserved.",
           "type": "string", "pattern": "^[A-Za-z][A-Za-z0-9_-]*$"}}})",
     .base = &processes,
     .definition = "named_processes",
     .about = "Named lists of processes, usable wherever processes are expected."},
    [](ScenarioReader& r, Value v, MapOf<processes>& out, Rule) { r.named_lists(v, out); }, write_map<processes>);

static std::string write_target(const Target& value, const Scenario* s) {
  using json_text::quote;
  if (const auto* ids = std::get_if<ProcessIds>(&value)) return writing::processes_by_name(*ids, s, true);
  if (const auto* group = std::get_if<GroupTarget>(&value)) return quote(group->group);
  if (const auto* random = std::get_if<RandomTarget>(&value))
    return random->count == 1 ? quote("random") : writing::Object().put("random", writing::whole(random->count)).text();
  const auto& role = std::get<RoleTarget>(value);
  if (!role.companions.empty()) {
    std::string all = "[" + quote(role.role);
    for (const ProcessId p : role.companions) all += "," + processes.write({p}, s);
    return all + "]";
  }
  const bool is_word = role.role == "leader" || event_role_of(value);
  return is_word ? quote(role.role) : writing::Object().put("role", quote(role.role)).text();
}

constinit const ValueOf<Target> target(
    {.text = R"({"anyOf": [$base,
         {"description": "The process of the event, the other endpoint of its message, or all processes except that )"
             R"(of the event.", "enum": ["event.process", "event.peer", "event.others"]},
         {"description": "Resolved when the fault starts.", "type": "object", "properties": {
           "random": {"description": "This many randomly chosen processes.", "type": "integer", "minimum": 1,
             "maximum": 10000000},
           "role": {"description": "The process with this role when the fault starts: \"leader\", one of the )"
             R"(\"roles\" of machines, or \"follower\" for a random other member that is up. Without a leader, every )"
             R"(member is a follower.", "type": "string", "minLength": 1}},
          "additionalProperties": false, "minProperties": 1, "maxProperties": 1}],
         "examples": [0, [0, 1], "all", "random", {"random": 2}, "leader", "follower"]})",
     .base = &processes,
     .definition = "target",
     .about = R"(The processes that a fault affects. They are either fixed (3, [0, 1], "0..3", "all", a group), or )"
              R"(resolved when the fault starts: "random", {"random": 2}, "leader", "follower", {"role": "..."}. )"
              R"(With machines, a list may contain one role: ["leader", "client0"]. A fault with "when" can also )"
              R"(target "event.process", "event.peer" or "event.others".)"},
    [](ScenarioReader& r, Value v, Target& out, Rule) { r.target(out)(v); }, write_target);

}  // namespace faultline::is
