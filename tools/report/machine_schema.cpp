#include "tools/report/machine_schema.hpp"

#include <algorithm>
#include <span>

#include "sim/scenario/machine_keys.hpp"

namespace faultline::tools {

using nlohmann::ordered_json;

extern const char* const schema_template;  // embedded by the build

namespace {

/// Moves the keys that `names` lists to the front, in that order. The others follow in the order of the table.
MachineKeys keys_in_order(const MachineKeys& keys, std::span<const std::string_view> names) {
  MachineKeys ordered;
  for (const std::string_view name : names)
    for (const MachineKey& key : keys)
      if (key.name == name) ordered.push_back(key);
  for (const MachineKey& key : keys)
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

/// The order of the definitions in the published schema. A new key needs no entry.
constexpr std::string_view order_of_machine_definitions[] = {
    "command",     "commands",  "setup",   "environment", "files",
    "start",       "restart",   "leader",  "follower",    "cpus",
    "root",        "directory", "user",    "health",      "here",
    "ready",       "forbid",    "agree",   "trusted",     "aliases",
    "must_finish", "finally",   "upgrade", "upgrades",    "accept_unsupported",
    "preempt_at",  "tolerates", "stalls",  "history",     "resp",
    "http",        "mix",       "requests"};

void fill_variable(std::string& text, std::string_view variable, const std::string& value) {
  for (auto at = text.find(variable); at != std::string::npos; at = text.find(variable, at + value.size()))
    text.replace(at, variable.size(), value);
}

class MachineSchemas {
 public:
  /// Returns the key's schema, or a reference to it if `definition` is not empty.
  ordered_json property(const MachineKey& key, const std::string& definition) {
    if (definition.empty()) return schema_of(key);
    if (!key.about.empty()) {
      ordered_json schema = schema_of(key);  // may add definitions
      definitions_[definition] = std::move(schema);
    }
    return {{"$ref", "#/definitions/" + definition}};
  }

  ordered_json properties(const MachineKeys& keys) {
    ordered_json all = ordered_json::object();
    for (const MachineKey& key : keys) all[std::string(key.name)] = property(key, std::string(key.rule.definition));
    return all;
  }

  /// Returns `others`, with the definitions of machine keys after that of "name".
  ordered_json definitions_among(const ordered_json& others) const {
    ordered_json all;
    for (const auto& other : others.items()) {
      all[other.key()] = other.value();
      if (other.key() != "name") continue;
      for (const std::string_view key : order_of_machine_definitions) all["machine_" + std::string(key)] = nullptr;
      all.update(definitions_);
    }
    return all;
  }

 private:
  ordered_json schema_of(const MachineKey& key) {
    std::string about(key.about);
    if (about.contains("$default")) fill_variable(about, "$default", key.kind->write(key.field));
    ordered_json schema{{"description", about}};
    schema.update(form_of(key));
    if (schema.contains("definitions")) definitions_.update(schema["definitions"]);
    schema.erase("definitions");
    if (!key.rule.examples.empty())
      schema["examples"] = ordered_json::parse("[" + std::string(key.rule.examples) + "]");
    return schema;
  }

  ordered_json form_of(const MachineKey& key) {
    const MachineValueKind::Schema& form = key.kind->schema;
    const MachineKeys inner = form.keys != nullptr ? form.keys() : MachineKeys{};
    ordered_json words = ordered_json::array();
    for (const std::string_view word : form.words) words.push_back(word);
    ordered_json required = ordered_json::array();
    for (const MachineKey& one : inner)
      if (one.rule.required) required.push_back(one.name);
    std::string text(form.text);
    fill_variable(text, "$least", std::to_string(key.rule.least));
    fill_variable(text, "$most", std::to_string(key.rule.most));
    fill_variable(text, "$item", json_text::quote(key.rule.item));
    fill_variable(text, "$words", words.dump());
    fill_variable(text, "$required", required.dump());
    fill_variable(text, "$keys", properties(inner).dump());
    return ordered_json::parse(text);
  }

  ordered_json definitions_ = ordered_json::object();
};

/// Adds the rule that says whether a group with programs, or one with a workload, can have the key.
void add_scope_of_key(const MachineKey& key, ordered_json& with_programs, ordered_json& with_workload) {
  const std::string name(key.name);
  const ordered_json has_key{{"required", ordered_json::array({name})}};
  if (key.rule.scope == KeyScope::Workload) with_programs["not"]["anyOf"].push_back(has_key);
  if (key.rule.scope == KeyScope::Program) with_workload["not"]["anyOf"].push_back(has_key);
  if (key.rule.scope == KeyScope::Adapter && name != "command")
    with_workload["dependencies"][name] = ordered_json::array({"command"});
}

}  // namespace

ordered_json template_with_machine_keys() {
  ordered_json schema = ordered_json::parse(schema_template);
  ordered_json& group = schema["properties"]["machines"]["additionalProperties"];
  ordered_json& protocol = schema["properties"]["protocol"]["anyOf"][1];
  MachineSchemas schemas;
  for (const MachineKey& key : keys_in_order(default_keys_of_group(), documented_order_of_group)) {
    const std::string name(key.name);
    const bool is_shared = !needs_named_group(key.rule.scope);
    std::string definition(key.rule.definition);
    if (is_shared && definition.empty()) definition = "machine_" + name;
    const ordered_json property = schemas.property(key, definition);
    group["properties"][name] = property;
    if (is_shared) protocol["properties"][name] = property;
    add_scope_of_key(key, group["oneOf"][0], group["oneOf"][1]);
  }
  schema["properties"]["host"]["properties"] = schemas.properties(default_machine_keys<HostFacts>());
  schema["definitions"] = schemas.definitions_among(schema["definitions"]);
  return schema;
}

}  // namespace faultline::tools
