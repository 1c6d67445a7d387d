// machine_object_values.cpp: the value kinds for the commands and objects of machines.
#include <algorithm>

#include "sim/scenario/file/machine_values.hpp"
#include "sim/scenario/machines/keyed_text.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline::is {
namespace {

constexpr std::string_view schema_of_program = R"({"type": ["string", "array"], "pattern": "[^ ]", "minItems": 1,
        "items": {"description": "The program, or one argument.", "type": ["string", "number"]}})";

/// A short command that needs no quotes is one string.
std::string write_command(const MachineCommand& command) {
  constexpr std::size_t longest_line = 80;
  std::string line;
  for (const std::string& word : command) line += (line.empty() ? "" : " ") + word;
  if (line.size() > longest_line) return writing::array(command, json_text::quote);
  const auto split = split_command(line);
  const auto* const same = std::get_if<MachineCommand>(&split);
  return same != nullptr && *same == command ? json_text::quote(line) : writing::array(command, json_text::quote);
}

/// Single words are lists here, because ["a", "b"] looks like one command.
std::string write_commands(const std::vector<MachineCommand>& commands) {
  return writing::array(commands, [](const MachineCommand& c) {
    return c.size() == 1 ? writing::array(c, json_text::quote) : write_command(c);
  });
}

std::string write_machine_group(MachineGroup group, bool is_batch_job) {
  MachineGroup usual;
  usual.must_finish = is_batch_job || group.mpi;
  MachineWorkload usual_workload;
  MachineWorkload load = group.workload.value_or(usual_workload);
  if (!uses_several_keys(load.kind)) load.keys = usual_workload.keys;
  return write_keys(keys_of_group(group, load), keys_of_group(usual, usual_workload));
}

}  // namespace

/// cli/describe/key_schema.cpp adds the keys of a group, and the rules that follow from their scopes.
constinit const ValueOf<std::vector<MachineGroup>> machines(
    {R"({"type": "object", "minProperties": 1, "propertyNames": {"$ref": "#/definitions/name"},
        "additionalProperties": {"description": "Machines that run the same commands.", "type": "object",
          "properties": {}, "additionalProperties": false, "oneOf": [
          {"description": "The machines run programs.",
           "oneOf": [{"required": ["command"]}, {"required": ["commands"]},
             {"description": "A client may have only final commands.", "required": ["client", "finally"],
              "not": {"anyOf": [{"required": ["command"]}, {"required": ["commands"]}]}}],
           "not": {"anyOf": [{"required": ["workload"]}]}},
          {"description": "The machines run a workload.", "required": ["workload", "to"],
           "oneOf": [{"required": ["resp"]}, {"required": ["http"]}, {"required": ["command"]}],
           "dependencies": {}, "not": {"anyOf": [{"required": ["roles"]}]}}]}})"},
    [](ScenarioReader& r, Value v, std::vector<MachineGroup>&, Rule) { r.machines(v); },
    [](const std::vector<MachineGroup>& groups) {
      const bool is_batch_job = std::ranges::all_of(groups, &MachineGroup::is_client);
      writing::Object o;
      for (const MachineGroup& group : groups) o.put(group.name, write_machine_group(group, is_batch_job));
      return o.text();
    });

// ---- commands and files -------------------------------------------------------------------------

constinit const ValueOf<MachineCommand> program(
    {schema_of_program}, [](ScenarioReader& r, Value v, MachineCommand& out, Rule) { out = r.machine_command(v); },
    write_command);

constinit const ValueOf<Commands> only_command(
    {schema_of_program}, [](ScenarioReader& r, Value v, Commands& out, Rule) { out.push_back(r.machine_command(v)); },
    [](const Commands& value) { return write_command(value.front()); });

constinit const ValueOf<Commands> commands(
    {R"({"type": "array", "minItems": 1, "items": {"$ref": "#/definitions/machine_command"}})"},
    [](ScenarioReader& r, Value v, Commands& out, Rule) { r.machine_commands(v, out); }, write_commands);

constinit const ValueOf<Commands> command_sequence(
    {R"({"type": ["string", "array"], "minLength": 1, "items": {"$ref": "#/definitions/machine_command"}})"},
    [](ScenarioReader& r, Value v, Commands& out, Rule) { r.machine_setup(v, out); },
    [](const Commands& value) {
      const std::string first = write_command(value.front());
      return value.size() == 1 && first.starts_with('"') ? first : write_commands(value);
    });

constinit const ValueOf<TextMap> environment(
    {R"({"anyOf": [{"description": "A map from names to values.", "type": "object",
        "additionalProperties": {"description": "The value, which may contain placeholders.", "type": ["string",
        "number", "boolean"]}}, {"description": "A list of NAME=value.", "type": "array",
        "items": {"description": "One variable, such as \"LEVEL=debug\".", "type": "string",
        "pattern": "^[^= ]+="}}]})"},
    [](ScenarioReader& r, Value v, TextMap& out, Rule) { r.machine_environment(v, out); }, write_map<text>);

constinit const ValueOf<Files> files(
    {R"({"type": "object", "additionalProperties": {"description": "A host path, or inline text.",
        "anyOf": [{"description": "A host file or directory, relative to \"here\". The original is never modified.",
        "type": "string", "minLength": 1}, {"description": "A file with this text.", "type": "object",
        $keys}]}})",
     default_keys<MachineFile>},
    [](ScenarioReader& r, Value v, Files& out, Rule) { r.machine_files(v, out); },
    [](const Files& value) {
      const std::string folder = std::string(folder_of_machines) + "/";
      writing::Object o;
      for (const auto& [path, file] : value)
        o.put(path.starts_with(folder) ? path.substr(folder.size()) : path,
              file.from.empty() ? write_object(file) : json_text::quote(file.from));
      return o.text();
    });

constinit const ValueOf<std::string> file_text(
    {R"({"type": ["string", "array"], "items": {"description": "One line.", "type": "string"}})"},
    [](ScenarioReader& r, Value v, std::string& out, Rule) {
      if (v.is(JsonType::Array)) {
        r.list(v, "lines", [&](Value line) {
          std::string one;
          r.text(one)(line);
          out += one + "\n";
        });
      } else {
        r.text(out)(v);
      }
      r.check_placeholders_later(v, out);
    },
    [](const std::string& value) {
      Texts lines(1);
      for (const char c : value) {
        if (c == '\n') lines.emplace_back();
        else lines.back() += c;
      }
      const bool has_whole_lines = lines.size() > 2 && lines.back().empty();
      lines.pop_back();
      return has_whole_lines ? writing::array(lines, json_text::quote) : json_text::quote(value);
    });

// ---- the objects of programs --------------------------------------------------------------------

constinit const ValueOf<Texts> arguments(
    {R"({"type": "array", "items": {"description": "One argument.", "type": ["string", "number"]}})"},
    [](ScenarioReader& r, Value v, Texts& out, Rule) {
      r.list(v, "arguments", [&](Value argument) { out.push_back(r.machine_text(argument)); });
    },
    [](const Texts& value) { return writing::array(value, json_text::quote); });

constinit const ValueOf<Actions> actions(
    {R"({"type": "object", "additionalProperties": {"description": "What the operator runs.",
        "anyOf": [{"$ref": "#/definitions/machine_command"}, {"type": "object",
        "description": "A command and its options.", $keys}]}})",
     default_keys<MachineAction>},
    [](ScenarioReader& r, Value v, Actions& out, Rule) {
      if (!v.is(JsonType::Object))
        return r.wrong(v, R"(, where a map from names to commands is expected, such as {"save": "redis-cli bgsave"})");
      for (const Value entry : v.children()) {
        MachineAction& action = out[entry.name()];
        if (entry.is(JsonType::Object)) r.object_of(entry, "an action", keys_of(action));
        else action.command = r.machine_command(entry);
      }
    },
    [](const Actions& value) {
      writing::Object o;
      for (const auto& [key, action] : value)
        o.put(key, action.restarts ? write_object(action) : write_command(action.command));
      return o.text();
    });

constinit const ValueOf<Alternatives> alternatives(
    {R"({"type": "object", "additionalProperties": {"description": "The settings of an alternative.",
        "type": "object", $keys}})",
     default_keys<MachineAlternative>},
    [](ScenarioReader& r, Value v, Alternatives& out, Rule) {
      if (!v.is(JsonType::Object))
        return r.wrong(v, R"(, where a map from names to settings is expected, )"
                          R"(such as {"small": {"arguments": ["--log-size", "1M"]}})");
      for (const Value entry : v.children()) r.object_of(entry, "an alternative", keys_of(out[entry.name()]));
    },
    write_map<object<MachineAlternative>>);

constinit const ValueOf<MachineGroup> upgrades(
    {R"({"anyOf": [{"$ref": "#/definitions/machine_upgrade"}, {"description": "Several upgrades.", "type": "array",
        "items": {"$ref": "#/definitions/machine_upgrade"}}],
        "definitions": {"machine_upgrade": {"description":
        "A rolling upgrade: the machines restart one at a time with another command, and keep their disks.",
        "type": "object", $keys,
        "oneOf": [{"required": ["command"]}, {"required": ["commands"]}]}}})",
     default_keys<MachineUpgrade>},
    [](ScenarioReader& r, Value v, MachineGroup& out, Rule) {
      r.one_or_list(v, [&](Value item) { r.machine_upgrade(item, out); });
    },
    [](const MachineGroup& value) {
      if (value.upgrades.size() == 1) return write_object(value.upgrades.front());
      return list<object<MachineUpgrade>>.write(value.upgrades);
    });

constinit const ValueOf<ThreadStalls> stalls(
    {R"({"type": "object", $keys,
        "anyOf": [{"required": ["one_in"]},
        {"description": "Without \"one_in\", threads stall only between syscalls.", "required": ["preempt"],
        "properties": {"preempt": {"description": "Must be true.", "enum": [true]}}}]})",
     default_keys<ThreadStalls>},
    [](ScenarioReader& r, Value v, ThreadStalls& out, Rule) { r.machine_stalls(v, out); }, write_object<ThreadStalls>);

constinit const ValueOf<std::optional<MpiSettings>> mpi(
    {R"({"type": ["boolean", "object"], $keys})", default_keys<MpiSettings>},
    [](ScenarioReader& r, Value v, std::optional<MpiSettings>& out, Rule) {
      if (v.is(JsonType::Object)) return r.object_of(v, R"("mpi")", keys_of(out.emplace()));
      bool is_on = false;
      r.flag(is_on)(v);
      if (is_on) out.emplace();
    },
    [](const std::optional<MpiSettings>& value) {
      return value && *value != MpiSettings{} ? write_object(*value) : writing::flag(value.has_value());
    });

constinit const ValueOf<std::optional<TestSuite>> suite(
    {R"({"type": ["boolean", "object"], $keys})", default_keys<TestSuite>},
    [](ScenarioReader& r, Value v, std::optional<TestSuite>& out, Rule) {
      if (v.is(JsonType::Object)) return r.object_of(v, R"("suite")", keys_of(out.emplace()));
      bool is_on = false;
      r.flag(is_on)(v);
      if (is_on) out.emplace();
    },
    [](const std::optional<TestSuite>& value) {
      return value && *value != TestSuite{} ? write_object(*value) : writing::flag(value.has_value());
    });

constinit const ValueOf<Roles> roles(
    {R"({"type": "object",
        "additionalProperties": {"description": "The log strings of a role. A single string stands for \"begins\".",
        "type": ["string", "object"], "minLength": 1, $keys}})",
     default_keys<MachineRole>},
    [](ScenarioReader& r, Value v, Roles& out, Rule) {
      if (!v.is(JsonType::Object))
        return r.wrong(v, R"(, where a map from roles to log strings is expected, )"
                          R"(such as {"controller": "became active"})");
      for (const Value entry : v.children()) {
        MachineRole& role = out[entry.name()];
        if (entry.is(JsonType::Object)) r.object_of(entry, "a role", keys_of(role));
        else r.line_of_log(entry, role.begins);
      }
    },
    write_map<object<MachineRole>>);

constinit const ValueOf<std::optional<MachineRole>> exclusive_role(
    {R"({"type": ["string", "object"], "minLength": 1, $keys})", default_keys<MachineRole>},
    [](ScenarioReader& r, Value v, std::optional<MachineRole>& out, Rule) {
      MachineRole& role = out.emplace();
      if (v.is(JsonType::Object)) r.object_of(v, "a role", keys_of(role));
      else r.line_of_log(v, role.begins);
      if (!role.ends.empty() && has_key_placeholder(role.begins) != has_key_placeholder(role.ends))
        r.problem(v, R"(found {key} in only one of "begins" and "ends"; write it in both)");
    },
    [](const std::optional<MachineRole>& value) { return write_object(value.value()); });

// ---- workloads and histories --------------------------------------------------------------------

constinit const ValueOf<HistoryRules> history(
    {R"({"anyOf": [{"description": "A consistency model of `faultline history check`, such as \"set-full\".",
        "type": "string", "minLength": 1}, {"description": "The consistency model and its options.",
        "type": "object", $keys}]})",
     default_keys<HistoryRules>},
    [](ScenarioReader& r, Value v, HistoryRules& out, Rule) {
      const ScenarioReader::Members keys = r.members(keys_of(out));
      if (v.is(JsonType::Object)) r.object(v, R"("history")", keys);
      else keys.front().read(v);  // a string stands for "model"
    },
    [](const HistoryRules& value) {
      const std::string all = write_object(value);
      const bool has_only_model = all == write_object(HistoryRules{.model = value.model});
      return has_only_model ? json_text::quote(value.model) : all;
    });

constinit const ValueOf<std::string> resp(
    {R"({"anyOf": [
        {"description": "The default commands.", "const": true},
        {"description": "Commands by function, and options.", "type": "object",
        "additionalProperties": {"$ref": "#/definitions/json"}}]})"},
    [](ScenarioReader& r, Value v, std::string& out, Rule) { any_json.read(r, v, out); }, writing::as_it_is);

constinit const ValueOf<std::string> http(
    {R"({"type": "object", "additionalProperties": {"$ref": "#/definitions/json"}})"},
    [](ScenarioReader& r, Value v, std::string& out, Rule) { any_json.read(r, v, out); }, writing::as_it_is);

constinit const ValueOf<Weights> mix(
    {R"({"anyOf": [{"description": "Functions with equal weight.", "type": "array", "minItems": 1,
        "items": {"description": "A function, such as \"read\".", "type": "string", "minLength": 1}},
        {"description": "A map from functions to weights.", "type": "object", "minProperties": 1,
        "additionalProperties": {"description": "Its weight.", "type": "integer", "minimum": 1,
        "maximum": 1000000}}]})"},
    [](ScenarioReader& r, Value v, Weights& out, Rule) {
      if ((v.is(JsonType::Array) || v.is(JsonType::Object)) && v.size() > 0) weights.read(r, v, out);
      else r.wrong(v, R"(, where functions are expected, such as ["read", "write"] or {"read": 2, "write": 1})");
    },
    write_map<integer>);

constinit const ValueOf<MachineWorkload> requests(
    {R"({"type": ["integer", "array"], "minimum": $least, "maximum": $most,
        "items": {"description": "One request, which is sent at its time or as soon as its client is idle.",
        "type": "object", $keys}})",
     default_keys<MachineWorkload::Request>},
    [](ScenarioReader& r, Value v, MachineWorkload& out, Rule rule) {
      if (v.is(JsonType::Number)) return r.whole(out.most_requests.emplace(), rule.least, rule.most)(v);
      if (!v.is(JsonType::Array)) return r.wrong(v, ", where a number or a list of requests is expected");
      out.requests.emplace();
      r.list(v, "requests", [&](Value item) { r.object_of(item, "a request", keys_of(out.requests->emplace_back())); });
    },
    [](const MachineWorkload& value) {
      if (!value.requests) return writing::whole(value.most_requests.value());
      return list<object<MachineWorkload::Request>>.write(*value.requests);
    });

}  // namespace faultline::is
