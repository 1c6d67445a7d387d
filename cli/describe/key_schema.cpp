#include "cli/describe/key_schema.hpp"

#include <algorithm>
#include <span>

#include "sim/scenario/file/machine_keys.hpp"

namespace faultline::cli {

using nlohmann::ordered_json;

namespace {

/// What no single key says. The keys that exclude machines, and the required ones, are added from the table.
constexpr std::string_view rules_of_scenario = R"({
  "$schema": "http://json-schema.org/draft-07/schema#",
  "$id": "scenario.schema.json",
  "title": "Faultline scenario",
  "description": "One run of a simulated distributed system: its processes, protocol, network, workload, faults and )"
                                               R"(expected result.",
  "type": "object",
  "properties": {},
  "anyOf": [
    {"required": ["extends"]},
    {"description": "A scenario without \"extends\" must be complete.", "required": [],
     "anyOf": [
       {"description": "Machines replace the processes and the protocol.", "required": ["machines"],
        "properties": {"processes": {"description": "Only names and the duration of a step.", "type": "object",
                                     "not": {"required": ["count"]}}},
        "not": {"anyOf": [{"required": ["protocol"]}]}},
       {"description": "Processes run a protocol.", "required": ["processes", "protocol"],
        "properties": {"processes": {"description": "The object form requires the count.", "required": ["count"]}},
        "not": {"required": ["machines"]}}],
     "properties": {"protocol": {
       "description": "The object form requires an algorithm, a Maelstrom node or a command.",
       "anyOf": [{"description": "The name of an algorithm.", "not": {"type": "object"}}, {"required": ["algorithm"]},
                 {"required": ["command"]}, {"required": ["commands"]}, {"required": ["maelstrom", "workload"]}]}}}],
  "additionalProperties": false})";

/// As it is written inside a JSON string.
constexpr std::string_view pattern_of_duration =
    R"((?=[0-9])([0-9]+(\\.[0-9]+)?h)?([0-9]+(\\.[0-9]+)?(m|min))?([0-9]+(\\.[0-9]+)?s)?([0-9]+(\\.[0-9]+)?ms)?)"
    R"(([0-9]+(\\.[0-9]+)?[u\u00b5\u03bc]s)?([0-9]+(\\.[0-9]+)?ns)?)";

/// Moves the keys that `names` lists to the front, in that order. The others follow in the order of the table.
ScenarioKeys keys_in_order(const ScenarioKeys& keys, std::span<const std::string_view> names) {
  ScenarioKeys ordered;
  for (const std::string_view name : names)
    for (const ScenarioKey& key : keys)
      if (key.name == name) ordered.push_back(key);
  for (const ScenarioKey& key : keys)
    if (std::find(names.begin(), names.end(), key.name) == names.end()) ordered.push_back(key);
  return ordered;
}

/// The order of the keys in the reference page. A new key needs no entry.
constexpr std::string_view documented_order_of_group[] = {"count",      "client",    "command",
                                                          "commands",   "setup",     "environment",
                                                          "files",      "start",     "restart",
                                                          "leader",     "follower",  "cpus",
                                                          "here",       "root",      "directory",
                                                          "user",       "health",    "ready",
                                                          "forbid",     "agree",     "must_finish",
                                                          "trusted",    "aliases",   "finally",
                                                          "upgrade",    "tolerates", "accept_unsupported",
                                                          "preempt_at", "stalls",    "mpi",
                                                          "after",      "history",   "recovers_within",
                                                          "workload",   "roles"};

void fill_variable(std::string& text, std::string_view variable, const std::string& value) {
  for (auto at = text.find(variable); at != std::string::npos; at = text.find(variable, at + value.size()))
    text.replace(at, variable.size(), value);
}

ordered_json reference_to(std::string_view definition) {
  return {{"$ref", "#/definitions/" + std::string(definition)}};
}

ordered_json requiring(std::string_view key) { return {{"required", ordered_json::array({key})}}; }

/// Draft 7 ignores the members beside "$ref", so a reference gets an "allOf" around it.
ordered_json with_description(std::string_view about, const ordered_json& form) {
  if (about.empty()) return form;
  ordered_json schema{{"description", about}};
  if (form.contains("$ref")) schema["allOf"] = ordered_json::array({form});
  else schema.update(form);
  return schema;
}

/// Makes the schemas of keys, and collects the definitions to which they refer.
class KeySchemas {
 public:
  /// Returns the key's schema, or a reference to it if `definition` is not empty.
  ordered_json property(const ScenarioKey& key, std::string_view definition) {
    if (definition.empty()) return schema_of(key);
    if (!key.about.empty()) define(definition, schema_of(key));
    return reference_to(definition);
  }

  ordered_json properties(const ScenarioKeys& keys) {
    ordered_json all = ordered_json::object();
    for (const std::size_t i : order_in_files(keys))
      all[std::string(keys[i].name)] = property(keys[i], keys[i].rule.definition);
    return all;
  }

  const ordered_json& definitions() const { return definitions_; }

 private:
  void define(std::string_view name, ordered_json schema) { definitions_[std::string(name)] = std::move(schema); }

  ordered_json schema_of(const ScenarioKey& key) {
    std::string about(key.about);
    if (about.contains("$default")) fill_variable(about, "$default", key.kind->write_field(key.field, nullptr));
    ordered_json schema = with_description(about, schema_of(*key.kind, key.rule));
    if (!key.rule.examples.empty())
      schema["examples"] = ordered_json::parse("[" + std::string(key.rule.examples) + "]");
    return schema;
  }

  ordered_json schema_of(const ValueKind& kind, const KeyRule& rule) {
    const ValueKind::Schema& form = kind.schema;
    if (form.definition.empty()) return expand(form, rule);
    if (!definitions_.contains(form.definition))
      define(form.definition, with_description(form.about, expand(form, {})));
    return reference_to(form.definition);
  }

  ordered_json expand(const ValueKind::Schema& form, const KeyRule& rule) {
    if (form.text.empty()) return schema_of(*form.base, rule);
    std::string text(form.text);
    fill_variable(text, "$least", std::to_string(rule.least));
    fill_variable(text, "$most", std::to_string(rule.most));
    fill_variable(text, "$duration", std::string(pattern_of_duration));
    if (form.words != nullptr) {
      ordered_json each_required;
      for (const std::string& word : form.words()) each_required.push_back(requiring(word));
      fill_variable(text, "$each_required", each_required.dump());
      fill_variable(text, "$words", ordered_json(form.words()).dump());
    }
    if (form.base != nullptr) {
      const ordered_json base = schema_of(*form.base, {.least = rule.least, .most = rule.most});
      fill_variable(text, "$base", with_description(rule.item, base).dump());
    }
    if (form.keys != nullptr) fill_variable(text, "$keys", members_for(form.keys()));
    ordered_json schema = ordered_json::parse(text);
    if (schema.contains("definitions")) definitions_.update(schema["definitions"]);
    schema.erase("definitions");
    return schema;
  }

  /// The members of an object's schema, without the braces.
  std::string members_for(const ScenarioKeys& keys) {
    ordered_json members{{"properties", properties(keys)}, {"additionalProperties", false}};
    for (const ScenarioKey& key : keys)
      if (key.rule.required) members["required"].push_back(key.name);
    const std::string text = members.dump();
    return text.substr(1, text.size() - 2);
  }

  ordered_json definitions_ = ordered_json::object();
};

/// Adds the rule that says whether a group with programs, or one with a workload, can have the key.
void add_scope_of_key(const ScenarioKey& key, ordered_json& with_programs, ordered_json& with_workload) {
  const std::string name(key.name);
  if (key.rule.scope == KeyScope::Workload) with_programs["not"]["anyOf"].push_back(requiring(name));
  if (key.rule.scope == KeyScope::Program) with_workload["not"]["anyOf"].push_back(requiring(name));
  if (key.rule.scope == KeyScope::Adapter && name != "command")
    with_workload["dependencies"][name] = ordered_json::array({"command"});
}

}  // namespace

ordered_json schema_of_keys() {
  KeySchemas schemas;
  ordered_json schema = ordered_json::parse(rules_of_scenario);
  const ScenarioKeys top = default_keys<Scenario>();
  schema["properties"] = schemas.properties(top);
  ordered_json& complete = schema["anyOf"][1];
  for (const ScenarioKey& key : top) {
    if (key.rule.required) complete["required"].push_back(key.name);
    if (!key.rule.machine_conflict.empty()) complete["anyOf"][0]["not"]["anyOf"].push_back(requiring(key.name));
  }
  ordered_json& group = schema["properties"]["machines"]["additionalProperties"];
  ordered_json& protocol = schema["properties"]["protocol"]["anyOf"][1];
  for (const ScenarioKey& key : keys_in_order(default_keys_of_group(), documented_order_of_group)) {
    const std::string name(key.name);
    const bool is_shared = !needs_named_group(key.rule.scope);
    std::string definition(key.rule.definition);
    if (is_shared && definition.empty()) definition = "machine_" + name;
    const ordered_json property = schemas.property(key, definition);
    group["properties"][name] = property;
    if (is_shared) protocol["properties"][name] = property;
    add_scope_of_key(key, group["oneOf"][0], group["oneOf"][1]);
  }
  schema["definitions"] = schemas.definitions();
  return schema;
}

}  // namespace faultline::cli
