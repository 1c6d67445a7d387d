#include "cli/describe/scenario_schema.hpp"

#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "cli/describe/key_schema.hpp"
#include "cli/describe/patch_schema.hpp"
#include "sim/core/units.hpp"
#include "sim/fault/fault.hpp"
#include "sim/fault/kill.hpp"
#include "sim/process/algorithm_info.hpp"
#include "sim/scenario/file/keys.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::cli {

using nlohmann::ordered_json;

namespace {

ordered_json reference(std::string_view definition) { return {{"$ref", "#/definitions/" + std::string(definition)}}; }
ordered_json explained(std::string_view description, ordered_json schema) {
  ordered_json all{{"description", description}};
  all.update(schema);
  return all;
}
ordered_json explained_as(std::string_view description, std::string_view definition) {
  return explained(description, {{"allOf", ordered_json::array({reference(definition)})}});
}

// ---- faults -------------------------------------------------------------------------------------

/// The schema of each type of field that a fault may have (sim/fault/field.hpp).
template <class T> ordered_json field_schema(std::string_view name, const FieldRule& rule) {
  if constexpr (std::is_same_v<T, Target>) return explained_as(rule.about, "target");
  else if constexpr (std::is_same_v<T, std::vector<Target>>)
    return explained(rule.about, {{"type", "array"},
                                  {"items", reference("target")},
                                  {"minItems", 1},
                                  {"examples", ordered_json::parse("[[[0, 1], [2, 3, 4]]]")}});
  else if constexpr (std::is_same_v<T, bool>) return explained(rule.about, {{"type", "boolean"}});
  else if constexpr (std::is_same_v<T, std::string>)
    return name == "type" ? explained_as(rule.about, "message") : explained(rule.about, {{"type", "string"}});
  else if constexpr (std::is_enum_v<T>) return explained(rule.about, {{"enum", words_of<T>()}});
  else if constexpr (std::is_same_v<T, Duration>) return explained_as(rule.about, rule.any_sign ? "offset" : "length");
  else if constexpr (std::is_same_v<T, Probability>) return explained_as(rule.about, "probability");
  else if constexpr (std::is_same_v<T, Distribution>) return explained_as(rule.about, "distribution");
  else if constexpr (std::is_same_v<T, std::optional<std::int64_t>>) return explained_as(rule.about, "drift");
  else return explained(rule.about, {{"type", "integer"}, {"minimum", rule.least}, {"maximum", rule.most}});
}

template <class F> ordered_json fault_schema() {
  ordered_json members{
      {"at", explained_as("The start time. Required without \"when\"; with \"when\", the time from which events count.",
                          "duration")},
      {"fault", explained(F::about.summary, {{"const", F::about.name}})}};
  std::vector<std::string> required{"fault"}, changes;
  F::fields([&]<class T>(std::string_view name, T F::*, const FieldRule& rule) {
    std::vector<std::string> keys{std::string(name)};
    if constexpr (std::is_same_v<T, LinkModel>) {
      keys = names_of_link_keys();
      for (const std::string& key : keys) members[key] = reference(key);
    } else members[keys[0]] = field_schema<T>(name, rule);
    if (rule.required) required.push_back(keys[0]);
    if (rule.is_change) changes.insert(changes.end(), keys.begin(), keys.end());
  });
  if (F::about.lasts) members["for"] = explained_as(F::about.afterwards, "length");
  members["when"] = explained_as("The event that starts the fault. See `faultline describe when`.", "event");
  if (F::about.lasts)
    members["until"] = explained_as("The event that ends the fault, unless \"for\" expires first.", "event");
  members["name"] = explained_as("A name by which the triggers of other faults refer to this fault.", "fault_name");
  members["every"] = explained_as("Repeats the fault at this interval.", "length");
  members["times"] = explained("The total number of repetitions. Default: until the run ends.",
                               {{"type", "integer"}, {"minimum", 1}, {"maximum", 10'000}});
  if (members.contains("target"))
    members["in_turn"] =
        explained(R"(With "every", each repetition affects only the next process of the target, as in a rolling )"
                  R"(restart. Without "times", each process is affected once. Default: false.)",
                  {{"type", "boolean"}});
  ordered_json schema{{"description", F::about.summary},
                      {"type", "object"},
                      {"properties", members},
                      {"additionalProperties", false},
                      {"required", required},
                      {"dependencies", {{"times", ordered_json::array({"every"})}}}};
  for (const std::string& change : changes) schema["anyOf"].push_back({{"required", ordered_json::array({change})}});
  return schema;
}

// ---- names --------------------------------------------------------------------------------------

using NameSet = std::set<std::string>;

std::string name_in_schema(const Type& type) { return std::string(type.name.substr(type.name.rfind(':') + 1)); }

/// Editors offer the names that are known. Others are allowed, because the file may be for a program that knows more.
ordered_json offer(const NameSet& names, std::string_view description) {
  const auto known = explained("A name that Faultline knows.", {{"enum", names}});
  const auto other = explained("Another name.", {{"type", "string"}, {"minLength", 1}});
  return explained(description, {{"anyOf", ordered_json::array({known, other})}});
}

void add_names(ordered_json& schema) {
  NameSet algorithms, requests, commands, messages;
  ordered_json uses = ordered_json::object(), parameters = uses, properties = uses;
  const auto add_properties = [&](std::span<const Property> some) {
    for (const Property& p : some) properties[std::string(p.check)] = explained_as(p.text, "verdict");
  };
  for (const PortInfo* port : catalog().ports()) {
    NameSet providers;
    for (const Algorithm* algorithm : catalog().providing(*port)) providers.emplace(algorithm->name);
    if (!providers.empty()) uses[std::string(port->name)] = offer(providers, port->summary);
    for (const Type* request : port->requests) requests.insert(name_in_schema(*request));
    add_properties(port->properties);
  }
  const auto add_messages_and_parameters = [&](const Algorithm& algorithm) {
    for (const Type* message : algorithm.messages) messages.insert(name_in_schema(*message));
    for (const ParameterInfo& p : algorithm.parameters) {
      std::string allowed;
      p.fits(json::Value{json::Object{}}, allowed);  // no parameter is an object, so this says what is allowed
      parameters[std::string(algorithm.name) + "." + std::string(p.field)] = explained_as(
          std::string(p.text) + " Allowed values: " + allowed + ". Default: " + p.by_default() + ".", "json");
    }
  };
  for (const Algorithm* client : catalog().remote_clients()) add_messages_and_parameters(*client);
  for (const Algorithm* algorithm : catalog().algorithms()) {
    algorithms.emplace(algorithm->name);
    for (const CommandInfo& command : algorithm->commands) commands.insert(name_in_schema(*command.type));
    add_messages_and_parameters(*algorithm);
    add_properties(algorithm->properties);
  }
  ordered_json& definitions = schema["definitions"];
  definitions["algorithm"] = offer(algorithms, "The name of an algorithm.");
  definitions["request"] = offer(requests, "The name of a request.");
  definitions["command"] = offer(commands, "The name of a command.");
  definitions["message"] = offer(messages, "The name of a message type.");
  definitions["uses"]["properties"] = uses;
  definitions["parameters"]["properties"] = parameters;
  schema["properties"]["expect"]["anyOf"][1]["properties"]["properties"]["properties"] = properties;
}

ordered_json schema_of_kill() {
  ordered_json schema = fault_schema<CrashFault>();
  schema["description"] = about_kill.summary;
  ordered_json& members = schema["properties"];
  members["fault"] = explained(about_kill.summary, {{"const", about_kill.name}});
  members["target"]["description"] =
      "The processes that are killed. With \"for\" they restart when this and every other kill or crash that names "
      "them is over.";
  members.erase(std::string(field_of_kill));
  return schema;
}

ordered_json schemas_of_faults() {
  std::map<std::string_view, ordered_json> by_name;
  for_each_fault_kind([&]<class F>() { by_name[F::about.name] = fault_schema<F>(); });
  by_name[about_kill.name] = schema_of_kill();
  ordered_json all = ordered_json::array();
  for (const auto& [name, schema] : by_name) all.push_back(schema);
  return all;
}

ordered_json schema_of_complete_scenarios() {
  ordered_json schema = schema_of_keys();
  ordered_json& fault = schema["properties"]["faults"]["items"];
  fault["oneOf"] = schemas_of_faults();
  for (const auto& kind : fault["oneOf"])
    fault["properties"]["fault"]["enum"].push_back(kind["properties"]["fault"]["const"]);
  add_names(schema);
  return schema;
}

}  // namespace

std::string fault_schemas() { return schemas_of_faults().dump(); }

std::string complete_scenario_schema() { return schema_of_complete_scenarios().dump(); }

std::string scenario_schema() {
  ordered_json schema = schema_of_complete_scenarios();
  allow_patches(schema);
  const std::string text = schema.dump();
  return json_text::pretty(std::get<json_text::Document>(json_text::parse(text)).root());
}

}  // namespace faultline::cli
