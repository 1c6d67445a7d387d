#include "cli/describe/descriptions.hpp"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <set>

#include "check/judge/progress.hpp"
#include "cli/describe/name_search.hpp"
#include "cli/describe/run_properties.hpp"
#include "cli/describe/scenario_schema.hpp"
#include "run/console/problems.hpp"
#include "run/load/load.hpp"
#include "run/load/scenario_files.hpp"
#include "run/trace/live_names.hpp"
#include "sim/fault/kill.hpp"
#include "sim/process/default_algorithm.hpp"

namespace faultline::cli {

using nlohmann::ordered_json;

namespace {

std::string text(std::string_view view) { return std::string(view); }

ordered_json properties_of(std::span<const Property> properties) {
  ordered_json all = ordered_json::array();
  for (const Property& p : properties)
    all.push_back({{"label", p.label},
                   {"check", p.check},
                   {"kind", p.kind == PropertyKind::Safety ? "safety" : "liveness"},
                   {"text", p.text}});
  return all;
}

ordered_json names_of(std::span<const Type* const> types) {
  ordered_json names = ordered_json::array();
  for (const Type* type : types) names.push_back(short_name(type->name));
  return names;
}

/// A Type does not list its fields. But some number of zeros is a value of it, and the JSON of a value names them.
ordered_json field_names_of(const Type& type) {
  ordered_json names = ordered_json::array();
  for (std::string zeros; zeros.size() <= 256; zeros += '\0') {
    json::Writer writer;
    if (!type.json(zeros, writer)) continue;
    const ordered_json object = ordered_json::parse(writer.out);
    if (!object.is_object()) break;
    for (const auto& field : object.items()) names.push_back(field.key());
    break;
  }
  return names;
}

/// By request and indication: the names of its fields.
ordered_json fields_of_events(const PortInfo& port) {
  ordered_json fields = ordered_json::object();
  for (const auto& types : {port.requests, port.indications})
    for (const Type* type : types) fields[std::string(short_name(type->name))] = field_names_of(*type);
  return fields;
}

ordered_json providers_of(const PortInfo& port) {
  ordered_json names = ordered_json::array();
  for (const Algorithm* a : catalog().providing(port)) names.push_back(a->name);
  return names;
}

/// The type of a member in the schema, such as "duration" or "boolean"; empty if the schema has none.
std::string allowed(const ordered_json& member) {
  if (member.contains("allOf")) {
    auto reference = member["allOf"][0].value("$ref", "");
    return reference.substr(reference.rfind('/') + 1);
  }
  if (member.contains("$ref")) {
    auto reference = member.value("$ref", "");
    return reference.substr(reference.rfind('/') + 1);
  }
  if (!member.contains("type")) return "";
  return member["type"].is_string() ? member["type"].get<std::string>() : member["type"].dump();
}

}  // namespace

std::vector<std::string> in_words(Needs needs) {
  static constexpr std::pair<Needs, const char*> all[] = {
      {Needs::Fair, "fair-loss links: messages between correct processes can get through"},
      {Needs::Synchrony, "synchrony: delays stay within the failure detector's delay bound"},
      {Needs::Gst, "eventual synchrony"},
      {Needs::Majority, "a majority: fewer than half of the processes are faulty"},
      {Needs::Tolerated, "few faulty processes: no more than the algorithm tolerates"},
      {Needs::Honest, "few Byzantine nodes: no more than the algorithm tolerates"},
      {Needs::FewDown, "few processes down or recovering at a time"},
      {Needs::OneCorrect, "one correct process"},
      {Needs::Recovery, "a restarted process eventually stays up, and disks lose no data"},
      {Needs::Lossless, "no message between correct processes is lost"},
      {Needs::Stop, "crashed processes stay down"},
      {Needs::Luck, "the run continues until quiescence, however long its random choices take"},
      {Needs::BlindSchedule, "an oblivious scheduler: message order does not depend on coin outcomes"}};
  std::vector<std::string> words;
  for (const auto& [need, sentence] : all)
    if (has(needs, need)) words.emplace_back(sentence);
  return words;
}

static ordered_json parameter_of(const Algorithm& a, const ParameterInfo& p) {
  std::string allowed;
  p.fits(json::Value{json::Object{}}, allowed);  // no parameter is an object, so `allowed` gets the allowed values
  return {{"name", text(a.name) + "." + text(p.field)},
          {"text", p.text},
          {"default", p.by_default()},
          {"allowed", allowed}};
}

ordered_json describe_algorithm(const Algorithm& a) {
  ordered_json uses = ordered_json::array(), parameters = ordered_json::array(), scenarios = ordered_json::array();
  for (const PartInfo& part : a.parts) {
    const char* how = part.kind == PartKind::Use ? "one" : part.kind == PartKind::Instances ? "many" : "shared";
    uses.push_back({{"field", part.field},
                    {"port", part.port->name},
                    {"how", how},
                    {"default", default_algorithm(*part.port, &a)},
                    {"choices", providers_of(*part.port)}});
  }
  for (const ParameterInfo& p : a.parameters) parameters.push_back(parameter_of(a, p));
  const Algorithm* const client = catalog().client_of(a);
  for (const KnownScenario& s : known_scenarios())
    if (std::find(s.algorithms.begin(), s.algorithms.end(), a.name) != s.algorithms.end()) scenarios.push_back(s.file);
  return ordered_json{{"kind", "algorithm"},
                      {"name", a.name},
                      {"title", a.about.title},
                      {"source", a.about.source},
                      {"summary", a.about.summary},
                      {"port", a.port->name},
                      {"model", faultline::name_of(a.about.model)},
                      {"tolerates", a.about.tolerates.text()},
                      {"down_at_once", a.about.down_at_once.text()},
                      {"messages", a.about.messages.text()},
                      {"steps", a.about.steps.text()},
                      {"remote_client", client ? client->name : ""},
                      {"needs", in_words(a.about.needs)},
                      {"properties", properties_of(a.port->properties)},
                      {"own_properties", properties_of(source_of_properties(a).properties)},
                      {"uses", uses},
                      {"parameters", parameters},
                      {"messages_sent", names_of(a.messages)},
                      {"timers", names_of(a.timers)},
                      {"scenarios", scenarios},
                      {"known_as", other_names_of(a)}};
}

std::optional<ordered_json> describe_parameter(const std::string& name) {
  const Algorithm* a = catalog().algorithm(name.substr(0, name.find('.')));
  if (!a) return std::nullopt;
  for (const ParameterInfo& p : a->parameters) {
    ordered_json about{{"kind", "parameter"}};
    about.update(parameter_of(*a, p));
    if (about["name"] == name) return about;
  }
  return std::nullopt;
}

ordered_json describe_port(const PortInfo& port) {
  return ordered_json{{"kind", "port"},
                      {"name", port.name},
                      {"source", port.source},
                      {"summary", port.summary},
                      {"requests", names_of(port.requests)},
                      {"indications", names_of(port.indications)},
                      {"properties", properties_of(port.properties)},
                      {"default", default_algorithm(port)},
                      {"algorithms", providers_of(port)},
                      {"fields", fields_of_events(port)}};
}

std::vector<std::string> algorithm_names() {
  std::vector<std::string> names;
  for (const Algorithm* a : catalog().algorithms()) names.emplace_back(a->name);
  return names;
}

std::vector<std::string> parameter_names() {
  std::vector<std::string> names;
  for (const auto& some : {catalog().algorithms(), catalog().remote_clients()})
    for (const Algorithm* a : some)
      for (const ParameterInfo& p : a->parameters) names.push_back(text(a->name) + "." + text(p.field));
  return names;
}

const Algorithm* find_algorithm(const std::string& name, const Console& console) {
  const Algorithm* found = catalog().algorithm(name);
  if (found && found->client_of.empty()) return found;
  if (found) {
    complain(name + " is only a client of " + text(found->client_of) + "; specify " + text(found->client_of), console);
    return nullptr;
  }
  complain("there is no algorithm \"" + name + "\"" + algorithm_like(name) + " (`faultline list protocols` lists them)",
           console);
  return nullptr;
}

std::string algorithm_like(const std::string& name) {
  for (const PortInfo* port : catalog().ports())
    if (port->name == name) return ": it is a port; `faultline describe " + name + "` lists its implementations";
  return did_you_mean(name, algorithm_names());
}

std::vector<std::string> property_names() {
  std::set<std::string> names{std::string(progress_property.check)};
  for (const Property& p : properties_of_any_run) names.emplace(p.check);
  for (const PortInfo* port : catalog().ports())
    for (const Property& p : port->properties) names.emplace(p.check);
  for (const Algorithm* a : catalog().all_algorithms())
    for (const Property& p : a->properties) names.emplace(p.check);
  return {names.begin(), names.end()};
}

std::optional<ordered_json> describe_property(const std::string& name) {
  constexpr std::pair<const char*, const char*> known_as[] = {{"linearizability", "LIN"},
                                                              {"linearizable", "LIN"},
                                                              {"convergence", "CONVERGE"},
                                                              {"causality", "CAUSAL"},
                                                              {"durability", "DURABLE"}};
  std::string wanted = name, check;
  for (const auto& [term, property] : known_as)
    if (is_same_name(term, name)) wanted = property;
  ordered_json ports = ordered_json::array();
  const auto add = [&](std::string_view of, std::string_view source, std::span<const Property> properties) {
    for (const Property& p : properties) {
      if (p.check != wanted && p.label != wanted) continue;
      check = p.check;
      ports.push_back({{"port", of},
                       {"label", p.label},
                       {"source", source},
                       {"kind", p.kind == PropertyKind::Safety ? "safety" : "liveness"},
                       {"text", p.text}});
    }
  };
  for (const PortInfo* port : catalog().ports()) add(port->name, port->source, port->properties);
  for (const Algorithm* a : catalog().all_algorithms()) add(a->name, a->about.source, a->properties);
  add("every port", "docs/reference/verdicts.md", {&progress_property, 1});
  add("every run", "docs/reference/verdicts.md", properties_of_any_run);
  if (ports.empty()) return std::nullopt;
  return ordered_json{{"kind", "property"}, {"name", check}, {"ports", ports}};
}

std::vector<std::string> fault_kinds() {
  std::vector<std::string> kinds;
  for_each_fault_kind([&]<class F>() { kinds.emplace_back(F::about.name); });
  kinds.emplace_back(about_kill.name);
  std::ranges::sort(kinds);
  return kinds;
}

std::optional<ordered_json> describe_fault(const std::string& kind) {
  for (const auto& schema : ordered_json::parse(fault_schemas())) {
    if (schema["properties"]["fault"]["const"] != kind) continue;
    ordered_json members = ordered_json::array();
    const auto& required = schema["required"];
    for (const auto& [name, member] : schema["properties"].items()) {
      if (name == "fault") continue;
      const bool must = std::find(required.begin(), required.end(), name) != required.end();
      members.push_back({{"name", name},
                         {"allowed", allowed(member)},
                         {"required", must},
                         {"text", member.value("description", "")}});
    }
    ordered_json fault{
        {"kind", "fault"}, {"name", kind}, {"summary", schema.value("description", "")}, {"members", members}};
    if (schema.contains("examples")) fault["examples"] = schema["examples"];
    return fault;
  }
  return std::nullopt;
}

// ---- the keys of scenario files -----------------------------------------------------------------

namespace {

/// Walks through the schema of scenario files, and finds the keys with their places, such as "workload.think".
class KeyFinder {
 public:
  KeyFinder() : schema_(ordered_json::parse(complete_scenario_schema())) { visit(schema_, ""); }
  struct Key {
    std::string place;
    const ordered_json* schema;
    bool is_required;
  };
  const std::vector<Key>& keys() const { return keys_; }
  const ordered_json& root() const { return schema_; }

  /// The schemas of all forms that a value may have, without references.
  std::vector<const ordered_json*> forms(const ordered_json& schema) const {
    std::vector<const ordered_json*> all{&schema};
    if (schema.contains("$ref")) {
      const std::string name = schema["$ref"].get<std::string>();  // "#/definitions/duration"
      append(all, forms(schema_["definitions"][name.substr(name.rfind('/') + 1)]));
    }
    for (const char* list : {"anyOf", "allOf", "oneOf"})
      if (schema.contains(list))
        for (const ordered_json& form : schema[list]) append(all, forms(form));
    if (schema.contains("items") && schema["items"].is_object()) append(all, forms(schema["items"]));
    return all;
  }
  std::string text_of(const ordered_json& schema) const {
    for (const ordered_json* form : forms(schema))
      if (form->contains("description")) return (*form)["description"].get<std::string>();
    return "";
  }

 private:
  static void append(std::vector<const ordered_json*>& all, const std::vector<const ordered_json*>& more) {
    all.insert(all.end(), more.begin(), more.end());
  }
  void visit(const ordered_json& schema, const std::string& place) {
    for (const ordered_json* form : forms(schema)) {
      if (place == "machines" && form->contains("propertyNames")) visit((*form)["additionalProperties"], place);
      if (!form->contains("properties") || place.starts_with("faults.when.")) continue;
      const ordered_json required = form->value("required", ordered_json::array());
      for (const auto& [name, member] : (*form)["properties"].items()) {
        if (place == "faults" && name != "when") continue;  // `describe KIND` explains the other keys
        const std::string path = place.empty() ? name : place + "." + name;
        const auto is_same = [&](const Key& key) { return key.place == path; };
        if (std::ranges::any_of(keys_, is_same)) continue;
        keys_.push_back({path, &member, std::ranges::count(required, ordered_json(name)) > 0});
        visit(member, path);
      }
    }
  }
  const ordered_json schema_;
  std::vector<Key> keys_;
};

bool is_called(const KeyFinder::Key& key, const std::string& name) {
  return key.place == name || key.place.ends_with("." + name);
}

}  // namespace

std::vector<std::string> key_names() {
  std::set<std::string> names{"scenario"};
  const KeyFinder finder;
  for (const auto& key : finder.keys()) names.insert(key.place.substr(key.place.rfind('.') + 1));
  return {names.begin(), names.end()};
}

std::optional<ordered_json> describe_key(const std::string& name) {
  const KeyFinder finder;
  ordered_json places = ordered_json::array();
  const auto add = [&](const std::string& place, const ordered_json& schema) {
    ordered_json members = ordered_json::array();
    for (const auto& key : finder.keys()) {
      const std::size_t dot = key.place.rfind('.');
      if ((dot == key.place.npos ? "" : key.place.substr(0, dot)) != place) continue;
      members.push_back(
          {{"name", key.place.substr(dot + 1)}, {"required", key.is_required}, {"text", finder.text_of(*key.schema)}});
    }
    ordered_json about{{"place", place}, {"text", finder.text_of(schema)}, {"members", members}};
    for (const ordered_json* form : finder.forms(schema))
      if (form->contains("examples")) about["examples"] = (*form)["examples"];
    places.push_back(std::move(about));
  };
  if (name == "scenario") add("", finder.root());
  for (const auto& key : finder.keys())
    if (is_called(key, name)) add(key.place, *key.schema);
  if (places.empty()) return std::nullopt;
  return ordered_json{{"kind", "key"}, {"name", name}, {"places", places}};
}

// ---- scenarios ----------------------------------------------------------------------------------

namespace {}  // namespace

std::vector<KnownScenario> known_scenarios() {
  std::vector<KnownScenario> all;
  const std::string folder = scenario_folder();
  if (folder.empty()) return all;
  std::error_code none;
  for (const auto& entry : std::filesystem::directory_iterator(folder, none)) {
    if (!has_json_ending(entry.path().string())) continue;
    auto read = load(entry.path().string());
    if (!std::holds_alternative<Loaded>(read)) continue;
    const auto& loaded = std::get<Loaded>(read);
    KnownScenario known{
        loaded.file, loaded.scenario.name, loaded.scenario.about, loaded.scenario.protocol.algorithm, {}};
    for (const auto& [name, _] : loaded.deployment.main()->layers()) known.algorithms.emplace_back(name);
    all.push_back(std::move(known));
  }
  std::sort(all.begin(), all.end(), [](auto& a, auto& b) { return a.file < b.file; });
  return all;
}

}  // namespace faultline::cli
