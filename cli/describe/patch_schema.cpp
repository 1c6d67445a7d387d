#include "cli/describe/patch_schema.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>

namespace faultline::cli {
namespace {

using nlohmann::ordered_json;

/// Makes the schema of a patch from the schema of a whole value.
class PatchSchemas {
 public:
  explicit PatchSchemas(ordered_json definitions) : definitions_(std::move(definitions)) {
    definitions_["removed"] = {{"description", "Removes this key from the file that is extended."}, {"type", "null"}};
  }

  /// May the value be an object that merges with that of the base? Does not count objects that take any members.
  bool merges(const ordered_json& schema) const {
    if (schema.contains("$ref")) return merges(definitions_.at(name_of(schema)));
    if (schema.value("type", ordered_json()) == "object")
      return schema.value("additionalProperties", ordered_json()) != link_to("json");
    for (const char* list : {"anyOf", "allOf"})
      for (const ordered_json& form : schema.value(list, ordered_json::array()))
        if (merges(form)) return true;
    return false;
  }

  ordered_json patch_of(ordered_json schema) {
    if (!merges(schema)) return or_removed(std::move(schema));
    if (schema.contains("$ref")) return link_to(define_patch(name_of(schema)));
    if (schema.contains("type")) return patch_of_object(std::move(schema));
    for (ordered_json& form : schema[schema.contains("anyOf") ? "anyOf" : "allOf"])
      if (merges(form)) form = patch_of(form);
    return schema;
  }

  /// Returns a reference to the new definition.
  ordered_json define(const std::string& name, ordered_json schema) {
    definitions_[name] = std::move(schema);
    return link_to(name);
  }
  const ordered_json& definitions() const { return definitions_; }

 private:
  static constexpr std::string_view prefix = "#/definitions/";
  static ordered_json link_to(const std::string& name) { return {{"$ref", std::string(prefix) + name}}; }
  static std::string name_of(const ordered_json& link) {
    return link.at("$ref").get<std::string>().substr(prefix.size());
  }

  std::string define_patch(const std::string& whole) {
    std::string name = whole + "_patch";
    if (!definitions_.contains(name)) define(name, patch_of(definitions_.at(whole)));
    return name;
  }

  ordered_json patch_of_object(ordered_json schema) {
    for (const char* about_keys : {"required", "anyOf", "oneOf", "minProperties", "maxProperties"})
      schema.erase(about_keys);
    if (schema.contains("properties"))
      for (ordered_json& member : schema["properties"]) member = patch_of(member);
    if (const ordered_json others = schema.value("additionalProperties", ordered_json()); others.is_object())
      schema["additionalProperties"] = patch_of(others);
    return or_removed(std::move(schema));
  }

  ordered_json or_removed(ordered_json schema) const {
    if (schema.contains("$ref"))
      schema = {{"description", definitions_.at(name_of(schema)).at("description")},
                {"anyOf", ordered_json::array({schema})}};
    if (schema.contains("allOf")) {  // it has one reference
      const ordered_json only = schema["allOf"];
      schema.erase("allOf");
      schema["anyOf"] = only;
    }
    if (schema.contains("anyOf")) schema["anyOf"].push_back(link_to("removed"));
    if (schema.contains("enum")) schema["enum"].push_back(nullptr);
    if (schema.contains("type")) {
      ordered_json& type = schema["type"];
      if (!type.is_array()) type = ordered_json::array({type});
      type.push_back("null");
    }
    return schema;
  }

  ordered_json definitions_;
};

}  // namespace

void allow_patches(ordered_json& schema) {
  PatchSchemas patches(schema["definitions"]);
  ordered_json& complete = schema["anyOf"][1];  // the rules for a file without "extends"
  for (const auto& [key, value] : schema["properties"].items()) {
    if (key == "extends" || key == "version") continue;  // they are read before the files merge
    if (patches.merges(value)) {
      ordered_json& whole = complete["properties"][key];
      if (!whole.contains("description")) whole["description"] = value.at("description");
      whole["allOf"] = ordered_json::array({patches.define("whole_" + key, value)});
    }
    value = patches.patch_of(value);
  }
  complete["additionalProperties"] = {{"description", "Only a file that extends another one can remove a key."},
                                      {"not", {{"type", "null"}}}};
  schema["definitions"] = patches.definitions();
}

}  // namespace faultline::cli
