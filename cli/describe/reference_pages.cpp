// docs/reference/scenario.md and faults.md, made from the schema of scenario files.
#include "cli/describe/reference_pages.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <ostream>
#include <sstream>

#include "cli/describe/key_schema.hpp"
#include "cli/describe/scenario_schema.hpp"
#include "run/console/console.hpp"
#include "sim/core/words.hpp"

namespace faultline::cli {

namespace {

using SchemaNode = nlohmann::ordered_json;

/// The definitions of the schema that many keys take. Each has a section of its own.
const std::vector<std::string>& kinds_of_value() {
  static const std::vector<std::string> all = {"duration", "length",     "offset",    "distribution", "probability",
                                               "size",     "drift",      "processes", "target",       "event",
                                               "loss",     "reordering", "bandwidth", "time_limit",   "count_limit"};
  return all;
}

std::string definition_named_by(const SchemaNode& node) {
  const std::string reference = node.value("$ref", "");
  return reference.substr(reference.rfind('/') + 1);
}

void add_once(std::vector<std::string>& all, const std::string& one) {
  if (!std::ranges::contains(all, one)) all.push_back(one);
}

/// JSON in one line, with a blank after each comma and colon.
std::string spaced_json(const SchemaNode& value) {
  if (!value.is_structured()) return value.dump();
  std::string text;
  for (const auto& [key, member] : value.items()) {
    if (!text.empty()) text += ", ";
    if (value.is_object()) text += SchemaNode(key).dump() + ": ";
    text += spaced_json(member);
  }
  return value.is_object() ? "{" + text + "}" : "[" + text + "]";
}

std::string link_to_section(const std::string& text, std::string heading) {
  std::erase(heading, '.');
  return "[" + text + "](#" + heading + ")";
}

/// Writes the keys of the schema as tables.
class SchemaTables {
 public:
  /// `page` has the sections of the kinds of value. It is empty for the page that is being written.
  explicit SchemaTables(std::string page) : page_(std::move(page)) {}
  const SchemaNode& root() const { return root_; }

  struct Key {
    std::string name;
    const SchemaNode* schema;
    bool is_required;
  };
  /// The keys of an object, or of the objects in a list or in a map.
  std::vector<Key> keys_of(const SchemaNode& node) const {
    std::vector<Key> keys;
    for (const SchemaNode* form : forms_of(node)) {
      for (const char* inner : {"items", "additionalProperties"})
        if (form->contains(inner) && (*form)[inner].is_object())
          std::ranges::copy(keys_of((*form)[inner]), std::back_inserter(keys));
      if (!form->contains("properties")) continue;
      const SchemaNode required = form->value("required", SchemaNode::array());
      for (const auto& [name, member] : (*form)["properties"].items())
        keys.push_back({name, &member, std::ranges::contains(required, SchemaNode(name))});
    }
    std::vector<Key> distinct;
    for (const Key& key : keys)
      if (!std::ranges::contains(distinct, key.name, &Key::name)) distinct.push_back(key);
    return distinct;
  }

  std::string text_of(const SchemaNode& node) const {
    if (node.contains("description")) return node["description"];
    return node.contains("$ref") ? text_of(root_["definitions"][definition_named_by(node)]) : "";
  }

  /// Those that the text of the node does not have already.
  std::string examples_of(const SchemaNode& node) const {
    std::vector<std::string> examples;
    for (const SchemaNode* form : forms_of(node))
      for (const SchemaNode& example : form->value("examples", SchemaNode::array()))
        if (text_of(node).find(spaced_json(example)) == std::string::npos || example.is_number())
          add_once(examples, "`" + spaced_json(example) + "`");
    if (examples.empty()) return "";
    return (examples.size() == 1 ? " Example: " : " Examples: ") + enumerate(examples) + ".";
  }

  /// `section` is the heading under which the keys of the value are. Empty: it has no keys.
  void print_row(const Key& key, const std::string& section, std::ostream& out) const {
    const std::string name = "`" + key.name + "`";
    const std::string text = text_of(*key.schema) + (section.empty() ? examples_of(*key.schema) : "");
    out << "| " << (section.empty() ? name : link_to_section(name, section)) << " | " << value_of(*key.schema) << " | "
        << (key.is_required ? "**Required.** " : "") << markdown_text(text) << " |\n";
  }

  /// Prints a section for the value at `path`, and one for each object in it.
  void print_section(const std::string& path, const SchemaNode& node, std::ostream& out) {
    const bool is_inner = path.find('.') != path.npos;
    out << (is_inner ? "### " : "## ") << path << "\n\n";
    print_body(path, node, out);
  }

  void print_body(const std::string& path, const SchemaNode& node, std::ostream& out) {
    print_markdown_paragraph(text_of(node) + examples_of(node), out);
    std::vector<Key> own;
    std::map<std::string, std::vector<std::string>> shared;  // by the section that explains them
    for (const Key& key : keys_of(node)) {
      const std::string definition = definition_named_by(*key.schema);
      const std::string& first = sections_.try_emplace(key.name + " " + definition, path).first->second;
      if (definition.empty() || first == path) own.push_back(key);
      else shared[first].push_back("`" + key.name + "`");
    }
    if (!own.empty()) out << "| key | value | meaning |\n|---|---|---|\n";
    for (const Key& key : own) print_row(key, keys_of(*key.schema).empty() ? "" : path + "." + key.name, out);
    if (!own.empty()) out << '\n';
    for (const auto& [section, names] : shared)
      out << "As in " << link_to_section(section, section) << ", it may also have " << enumerate(names) << ".\n\n";
    for (const Key& key : own)
      if (!keys_of(*key.schema).empty()) print_section(path + "." + key.name, *key.schema, out);
  }

 private:
  static bool is_kind_of_value(const SchemaNode& node) {
    return std::ranges::contains(kinds_of_value(), definition_named_by(node));
  }

  /// The node and all its alternatives. It follows references, but not those to a kind of value.
  std::vector<const SchemaNode*> forms_of(const SchemaNode& node) const {
    std::vector<const SchemaNode*> all{&node};
    const auto add = [&](const SchemaNode& form) { std::ranges::copy(forms_of(form), std::back_inserter(all)); };
    if (node.contains("$ref") && !is_kind_of_value(node)) add(root_["definitions"][definition_named_by(node)]);
    for (const char* list : {"anyOf", "allOf", "oneOf"})
      if (node.contains(list)) std::ranges::for_each(node[list], add);
    return all;
  }

  static std::string type_in_words(const std::string& type) { return type == "array" ? "list" : type; }

  /// What a key takes, such as "integer or object".
  std::string value_of(const SchemaNode& node) const {
    std::vector<std::string> words;
    for (const SchemaNode* form : forms_of(node)) {
      const std::string definition = definition_named_by(*form);
      if (is_kind_of_value(*form)) add_once(words, "[" + definition + "](" + page_ + "#value-" + definition + ")");
      if (definition == "json") return "any";
      if (form->contains("const")) add_once(words, "`" + (*form)["const"].dump() + "`");
      for (const SchemaNode& word : form->value("enum", SchemaNode::array())) add_once(words, "`" + word.dump() + "`");
      for (const SchemaNode& type : form->value("type", SchemaNode::array())) add_once(words, type_in_words(type));
    }
    return enumerate(words, "or");
  }

  const SchemaNode root_ = schema_of_keys();
  std::string page_;
  std::map<std::string, std::string> sections_;  // by key and definition: the first section that has them
};

constexpr const char* head_of_scenario_page = R"(# Scenario files

A scenario is a JSON file that describes one run. It reproduces that run on any host, unless it contains
[Linux binaries](linux.md#limits). This scenario runs a key-value store on Raft, and isolates its leader for a second:

```json
{
  "processes": 5,
  "protocol": "LogStateMachine",
  "network": {"latency": ["1ms", "5ms"], "loss": "1%"},
  "workload": [{"request": "Execute", "start": "1s", "think": "20ms", "commands": ["Get", "Put"]}],
  "faults": [{"at": "2s", "fault": "cut", "from": "leader", "to": "all", "both": true, "for": "1s"}],
  "until": "5s",
  "expect": {"verdict": "ok", "outage": "< 1s"}
}
```

A file requires `until`, and either `processes` and `protocol`, or `machines`; it may inherit them with `extends`. See
also the [fault types](faults.md), [algorithms](algorithms.md) and [file syntax](files.md).
`faultline describe workload` explains one key in the terminal. This page is generated by
`faultline describe --page scenario`.

## Top-level keys

| key | value | meaning |
|---|---|---|
)";

constexpr const char* head_of_faults_page = R"(# Faults

The `faults` list of a [scenario](scenario.md) specifies the faults to inject. A fault starts `at` a time or `when` an
event happens, and lasts `for` a duration, `until` an event, or to the end of the run. This fault crashes the next
leader as soon as it is elected, and restarts it after a second:

```json
{"fault": "crash", "when": "leads", "target": "event.process", "for": "1s"}
```

A run reports the effect of each fault, and warns if there was none. `faultline describe partition` explains one fault
type in the terminal. This page is generated by `faultline describe --page faults`.

| fault | effect |
|---|---|
)";

/// The keys of an example of each kind of fault, after "at" and "fault". A test reads each example as a scenario.
const std::map<std::string, std::string>& examples_of_faults() {
  static const std::map<std::string, std::string> all = {
      {"action", R"("target": "db0", "action": "compact")"},
      {"away", R"("target": 2, "for": "3s")"},
      {"bridge", R"("target": 2, "for": "3s")"},
      {"call", R"("effect": "lose", "when": {"event": "returns", "text": "POST /charge", "nth": 2})"},
      {"churn", R"("target": "all", "uptime": {"exponential": "30s"}, "downtime": ["1s", "5s"])"},
      {"clock", R"("target": "leader", "step": "-500ms")"},
      {"corrupt", R"("target": "all")"},
      {"crash", R"("target": "leader", "for": "500ms", "every": "2s", "times": 3)"},
      {"cut", R"("from": 0, "to": [1, 2], "for": "3s")"},
      {"disk", R"("target": 1, "errors": "10%", "for": "3s")"},
      {"dns", R"("host": "db0", "to": "db1", "for": "3s")"},
      {"drop", R"("to": 1, "type": "AppendEntries", "count": 3)"},
      {"hold", R"("from": 0, "for": "300ms")"},
      {"kill", R"("target": "random", "for": "1s")"},
      {"lie", R"("target": 0, "to": [1, 2], "says": "other")"},
      {"link", R"("from": 0, "both": true, "latency": "200ms", "loss": "20%", "for": "3s")"},
      {"majority-ring", R"("for": "3s")"},
      {"move", R"("target": "db0")"},
      {"outage", R"("target": "db0", "for": "12s")"},
      {"partition", R"("groups": [[0, 1], [2, 3, 4]], "for": "3s")"},
      {"pause", R"("target": "leader", "for": "400ms")"},
      {"replay", R"("from": 0, "count": 5)"},
      {"reset", R"("target": "api", "peer": "db")"},
      {"restart", R"("target": 1)"},
      {"resume", R"("target": 1)"},
      {"slow", R"("target": "follower", "step": "5ms", "for": "3s")"},
      {"star", R"("target": 0, "for": "3s")"},
      {"buggify", R"("target": 0, "branch": "withhold the reply", "for": "100ms")"},
      {"syscall", R"("error": "EIO", "when": {"event": "syscall", "text": "fsync /data/wal/*"})"},
      {"terminate", R"("target": "api", "grace": "2s")"},
      {"timeout", R"("target": 1, "type": "ElectionTimeout")"}};
  return all;
}

bool is_key_of_all_faults(const std::string& key) {
  return key == "at" || key == "when" || key == "until" || key == "name" || key == "every" || key == "times" ||
         key == "in_turn";
}

void print_fault_section(const SchemaNode& kind, const SchemaTables& tables, std::ostream& out) {
  const std::string name = kind["properties"]["fault"]["const"];
  out << "\n## " << name << "\n\n";
  print_markdown_paragraph(tables.text_of(kind), out);
  const auto example = examples_of_faults().find(name);
  out << "```json\n"
      << R"({"at": "2s", "fault": ")" << name << '"'
      << (example == examples_of_faults().end() ? "" : ", " + example->second) << "}\n```\n";
  std::ostringstream rows;
  for (const SchemaTables::Key& key : tables.keys_of(kind))
    if (key.name != "fault" && !is_key_of_all_faults(key.name)) tables.print_row(key, "", rows);
  if (!rows.str().empty()) out << "\n| key | value | meaning |\n|---|---|---|\n" << rows.str();
  std::vector<std::string> changes;
  for (const SchemaNode& one : kind.value("anyOf", SchemaNode::array()))
    changes.push_back("`" + one["required"][0].get<std::string>() + "`");
  if (!changes.empty()) out << "\nIt needs at least one of " << enumerate(changes) << ".\n";
}

/// Makes a link of each path such as docs/guide/ci.md.
std::string with_links_to_pages(std::string text) {
  for (std::size_t at = text.find("docs/"); at != text.npos; at = text.find("docs/", at + 1)) {
    const std::size_t ending = text.find(".md", at);
    if (ending >= text.find(' ', at)) continue;
    const std::string page = text.substr(at + 5, ending - at - 2);
    const std::size_t ticks = at > 0 && text[at - 1] == '`' ? 1 : 0;
    text.replace(at - ticks, ending + 3 - at + 2 * ticks,
                 "[" + page.substr(page.rfind('/') + 1) + "](../" + page + ")");
  }
  return text;
}

}  // namespace

std::string markdown_text(std::string_view text) {
  std::string result;
  bool is_in_span = false;
  for (const char c : text) {
    if (c == '`') is_in_span = !is_in_span;
    if (c == '|' || (!is_in_span && (c == '*' || c == '<' || c == '\\' || c == '$'))) result += '\\';
    result += c == '\n' ? ' ' : c;
  }
  return with_links_to_pages(result);
}

void print_markdown_paragraph(std::string_view text, std::ostream& out) {
  for (const std::string& line : wrapped(markdown_text(text), 120)) out << line << '\n';
  out << '\n';
}

void print_scenario_page(std::ostream& out) {
  SchemaTables tables("");
  const SchemaNode& keys = tables.root()["properties"];
  std::ostringstream machines;  // made first, because `protocol` refers to its keys
  tables.print_section("machines", keys["machines"], machines);
  std::ostringstream sections;
  out << head_of_scenario_page;
  for (const auto& [name, schema] : keys.items()) {
    if (name == "faults") {
      out << "| [`faults`](faults.md) | list | " << markdown_text(tables.text_of(schema)) << " |\n";
      continue;
    }
    const bool has_keys = !tables.keys_of(schema).empty();
    tables.print_row({name, &schema, false}, has_keys ? name : "", out);
    if (has_keys && name != "machines") tables.print_section(name, schema, sections);
  }
  sections << machines.str() << "## Value types\n\n";
  for (const std::string& name : kinds_of_value()) {
    sections << "### Value: " << name << "\n\n";
    tables.print_body(name, tables.root()["definitions"][name], sections);
  }
  std::string text = sections.str();
  text.pop_back();  // the empty line after the last section
  out << '\n' << text;
}

void print_faults_page(std::ostream& out) {
  const SchemaTables tables("scenario.md");
  const SchemaNode kinds = SchemaNode::parse(fault_schemas());
  out << head_of_faults_page;
  std::vector<SchemaTables::Key> common;
  for (const SchemaNode& kind : kinds) {
    const std::string name = kind["properties"]["fault"]["const"];
    out << "| " << link_to_section(name, name) << " | " << markdown_text(tables.text_of(kind)) << " |\n";
    for (const SchemaTables::Key& key : tables.keys_of(kind))
      if (is_key_of_all_faults(key.name) && !std::ranges::contains(common, key.name, &SchemaTables::Key::name))
        common.push_back(key);
  }
  out << "\n"
         "## Common keys\n\n"
         "Only a fault that accepts `for` also accepts `until`, and only one with a `target` accepts `in_turn`.\n\n"
         "| key | value | meaning |\n"
         "|---|---|---|\n";
  for (const SchemaTables::Key& key : common) tables.print_row(key, "", out);
  for (const SchemaNode& kind : kinds) print_fault_section(kind, tables, out);
}

}  // namespace faultline::cli
