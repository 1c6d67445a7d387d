// protocol_keys.cpp: the keys of "processes" and "protocol".
#include "sim/scenario/file/values.hpp"
#include "sim/scenario/machines/machines.hpp"
#include "sim/scenario/maelstrom_workload.hpp"

namespace faultline {

// ---- processes ----------------------------------------------------------------------------------

namespace is {

constexpr ValueOf<Processes> process_count(
    {R"({"type": "integer", "minimum": 1, "maximum": 10000000})"},
    [](ScenarioReader& r, Value v, Processes& out, Rule) { r.count_of_processes(v, out); },
    [](const Processes& value) { return writing::whole(value.members()); });

}  // namespace is

/// "count" comes first. Whether it is required depends on "machines".
ScenarioKeys keys_of(Processes& processes) {
  return {
      ScenarioKey("count", processes, is::process_count, "The number of processes. Their IDs start at 0."),
      ScenarioKey("groups", processes.groups, is::named_processes, ""),
      ScenarioKey("step", processes.step, is::duration, "The time to handle one event. Default: $default."),
  };
}

/// With machines, only what they do not imply. Empty if that is nothing.
static std::string write_all_processes(const Scenario& s) {
  Processes rest = s.processes;
  const std::vector<PlacedMachine> machines = placed_machines(s);
  for (const PlacedMachine& machine : machines) {
    rest.groups.erase(machine.name);
    rest.groups.erase(machine.group->name);
  }
  ScenarioKeys keys = keys_of(rest);
  keys.front().rule.is_written = s.machines.empty() || rest.members() != machines.size();  // the reader rejects that
  const std::string all = write_keys(keys, default_keys<Processes>(), &s);
  if (!s.machines.empty()) return all == "{}" ? "" : all;
  const std::string count = is::process_count.write(rest);
  return all == writing::Object().put("count", count).text() ? count : all;
}

constinit const ValueOf<Scenario> is::all_processes(
    {.text = R"({"anyOf": [$base,
         {"description": "The number of processes and further settings.", "type": "object", $keys}]})",
     .keys = default_keys<Processes>,
     .base = &process_count},
    [](ScenarioReader& r, Value v, Scenario&, Rule) { r.all_processes(v); }, write_all_processes);

// ---- protocol -----------------------------------------------------------------------------------

namespace is {

constexpr ValueOf<std::string> algorithm(
    {.text = R"({"type": "string", "minLength": 1})", .definition = "algorithm", .about = "The name of an algorithm."},
    [](ScenarioReader& r, Value v, std::string& out, Rule) { r.text(out)(v); }, writing::string);

constexpr ValueOf<std::string> main_algorithm(
    {.base = &algorithm},
    [](ScenarioReader& r, Value v, std::string& out, Rule) {
      r.text(out)(v);
      if (v.is(JsonType::String) && out.empty()) r.wrong(v, ", where the name of an algorithm is expected");
    },
    writing::string);

/// The field has JSON text, because the path is a parameter of the algorithm that runs the node.
constexpr ValueOf<std::string> path_of_node(
    {R"({"type": "string", "minLength": 1})"},
    [](ScenarioReader& r, Value v, std::string& out, Rule) {
      std::string path;
      r.text(path)(v);
      out = json_text::quote(path);
    },
    writing::as_it_is);

static std::vector<std::string> names_of_maelstrom_workloads() {
  std::vector<std::string> names;
  for (const MaelstromWorkload& w : all_maelstrom_workloads) names.emplace_back(w.name);
  return names;
}

constexpr ValueOf<std::string> maelstrom_workload(
    {.text = R"({"enum": $words})", .words = names_of_maelstrom_workloads},
    [](ScenarioReader& r, Value v, std::string& out, Rule) { r.text(out)(v); }, writing::string);

}  // namespace is

static ScenarioKey key_of_uses(std::map<std::string, std::string>& uses) {
  return ScenarioKey(
      "uses", uses, is::map<is::algorithm>,
      R"(Selects the algorithm for a port (an interface), either everywhere ("PerfectLink") or for one )"
      R"(field of one algorithm ("ConsensusTotalOrder.consensus"). A "Transport" can run below any )"
      "protocol and carries all its messages. Other ports use their default, which tolerates restarts if "
      "the system model of the outermost algorithm allows them.",
      {.expected = "a map from ports to algorithms",
       .definition = "uses",
       .examples = R"({"PerfectLink": "EliminateDuplicates"})"});
}

static ScenarioKey key_of_parameters(std::map<std::string, std::string>& parameters) {
  return ScenarioKey(
      "parameters", parameters, is::map<is::any_json>,
      R"(Parameter values, keyed by "Algorithm.parameter". `faultline describe` lists the parameters of an )"
      "algorithm.",
      {.expected = "a map from parameters to values",
       .definition = "parameters",
       .examples = R"({"RetransmitForever.period": "40ms"})"});
}

static ScenarioKeys keys_of(ProtocolException& exception) {
  return {
      ScenarioKey("processes", exception.processes, is::listed_processes,
                  "The processes to which this entry applies. If their algorithm provides a different port than the "
                  "main algorithm, they must have the highest IDs.",
                  {.required = true}),
      ScenarioKey("algorithm", exception.algorithm, is::algorithm,
                  "Their outermost algorithm. Default: the main algorithm."),
      key_of_uses(exception.uses),
      key_of_parameters(exception.parameters),
      ScenarioKey("lies", exception.lies, is::flag,
                  "Marks these processes as Byzantine, so that checkers ignore them. Default: $default."),
  };
}

namespace {

/// A protocol as files have it. They name a Maelstrom node and its workload instead of the algorithm that runs it.
struct ProtocolForm {
  Protocol protocol{};
  std::string node{}, workload{};
  bool has_services = false;
  std::optional<bool> is_node{};  ///< decides which keys are required; only the reader sets it
};

ScenarioKeys keys_of(ProtocolForm& form) {
  Protocol& protocol = form.protocol;
  return {
      ScenarioKey("algorithm", protocol.algorithm, is::main_algorithm, "The outermost algorithm.",
                  {.required = form.is_node == false}),
      ScenarioKey("maelstrom", form.node, is::path_of_node,
                  "Replaces the algorithm with a Maelstrom node compiled to WebAssembly, relative to the directory "
                  "of this file. See docs/guide/any_language.md."),
      ScenarioKey("workload", form.workload, is::maelstrom_workload, "The Maelstrom workload that the node implements.",
                  {.required = form.is_node == true}),
      ScenarioKey("services", form.has_services, is::flag,
                  "Provides Maelstrom's services to the workloads echo, broadcast and g-set. The other workloads "
                  "always have them."),
      key_of_uses(protocol.uses),
      key_of_parameters(protocol.parameters),
      ScenarioKey("signatures", protocol.signatures, is::word<SignatureKind>,
                  R"(The signature scheme. "ideal" is a keyed hash that takes no time, and "ed25519" computes real )"
                  "signatures in about 50 microseconds each. Properties hold with both. Default: $default."),
      ScenarioKey("invariants", protocol.invariants, is::optional<is::flag>,
                  "Whether the algorithms' invariants over all processes are checked after each step. Default: all "
                  "but those that are checked only on request."),
      ScenarioKey(
          "except", protocol.except, is::list<is::object<ProtocolException>>,
          "Processes that run a different algorithm, such as another version or a client. Later entries "
          "override earlier ones.",
          {.what = R"(an entry of "except")",
           .expected = "processes that run something else",
           .item = R"(The algorithm of some processes. If it is the main algorithm, this entry inherits "uses" and )"
                   R"("parameters", and may override them.)",
           .examples = R"([{"processes": [3, 4], "parameters": {"Raft.pre_vote": false}}])"}),
  };
}

}  // namespace

namespace is {

/// Selects the algorithm that runs the node, and adds the process for Maelstrom's services.
static void run_node(ScenarioReader& r, Value v, const ProtocolForm& form, Protocol& out) {
  if (const auto other = v.find("algorithm"))
    return r.problem(other->key(), R"(found "algorithm" beside "maelstrom"; keep one of them)");
  const MaelstromWorkload* const known = find_workload(form.workload);
  if (known == nullptr) {
    const std::vector<std::string> names = names_of_maelstrom_workloads();
    if (const auto named = v.find("workload"); named && named->is(JsonType::String))
      r.wrong(*named, ", where a Maelstrom workload is expected" + did_you_mean(form.workload, names) + " (there are " +
                          enumerate(names) + ")");
    return;
  }
  out.algorithm = known->algorithm;
  if (const auto asked = v.find("services"); asked && asked->text() == "false" && known->has_services)
    r.problem(asked->key(), R"(found "services": false, but the workload )" + form.workload + " always has them");
  out.parameters.emplace(program_parameter(known->algorithm), form.node);
  const Processes& all = r.so_far().processes;
  if (r.adds_services() && all.count > 0)
    out.except.push_back({{ProcessId{all.count - all.clients - 1}}, std::string(algorithm_of_services), {}, {}});
}

static void read_protocol(ScenarioReader& r, Value v, Scenario& out, Rule) {
  if (r.lists_machines()) return r.not_with_machines("whose commands take its place")(v);
  if (r.has_machines()) return;  // the command was read with "processes"
  if (v.is(JsonType::String)) return main_algorithm.read(r, v, out.protocol.algorithm);
  if (!v.is(JsonType::Object))
    return r.wrong(v, R"(, where the name of an algorithm or an object with "algorithm" is expected)");
  const bool is_node = v.find("maelstrom").has_value();
  ProtocolForm form{.is_node = is_node};
  r.object_of(v, R"("protocol")", keys_of(form));
  out.protocol = form.protocol;
  if (is_node) run_node(r, v, form, out.protocol);
  else if (const auto services = v.find("services"))
    r.problem(services->key(), R"(found "services" without "maelstrom"; only programs use them)");
}

static std::string write_protocol(const Scenario& s) {
  if (!s.machines.empty() && s.protocol == protocol_of_machines(placed_machines(s))) return "";
  ProtocolForm form{with_stated_requests(s.protocol)};
  Protocol& p = form.protocol;
  if (p == Protocol{p.algorithm, {}, {}, {}, {}}) return json_text::quote(p.algorithm);
  const MaelstromWorkload* const known = find_workload(p.algorithm);
  const auto node = known ? p.parameters.find(program_parameter(p.algorithm)) : p.parameters.end();
  if (node != p.parameters.end()) {
    form.node = node->second;
    form.workload = known->name;
    p.algorithm.clear();
    p.parameters.erase(node);
  }
  return write_object(form);
}

constexpr std::string_view schema_of_protocol =
    R"({"anyOf": [$base, {"description": "The algorithm and its dependencies.", "type": "object", $keys}]})";

constinit const ValueOf<Scenario> protocol({.text = schema_of_protocol,
                                            .keys = default_keys<ProtocolForm>,
                                            .base = &main_algorithm},
                                           read_protocol, write_protocol);

}  // namespace is
}  // namespace faultline
