#include "sim/scenario/file/read.hpp"

#include "sim/core/text_file.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/migration.hpp"
#include "sim/scenario/file/reader.hpp"
#include "sim/scenario/file/version.hpp"
#include "sim/scenario/maelstrom_workload.hpp"

namespace faultline {

using json_text::JsonType;

void ScenarioReader::scenario(Value root) {
  root_ = root;
  const Read needs_machines = [this](Value v) {
    problem(v.key(), "found " + json_text::quote(v.name()) + ", which needs \"machines\"");
  };
  Members keys;
  for (const ScenarioKey& key : keys_of(out_)) {
    Member& added = keys.emplace_back(member(key));
    if (key.rule.needs_machines && !has_machines()) added.read = needs_machines;
    if (!key.rule.machine_conflict.empty() && has_machines()) added.read = not_with_machines(key.rule.machine_conflict);
    if (key.name == "processes" || key.name == "protocol") added.required = !lists_machines();
  }
  object(root, "a scenario", keys);
  if (has_machines()) refuse_lies_of_machines(root);
  if (const auto twins = root.find("twins")) check_twins(*twins);
  complete_node_scenario(out_, root.find("workload").has_value());
  check_triggers_of(root);
  add_repetitions();
  migrate_scenario(root, out_);
}

bool ScenarioReader::lists_machines() const {
  if (!root_->is(JsonType::Object)) return false;
  return root_->find("machines") || (root_->find("services") && !root_->find("protocol"));  // a usual slip
}

/// The file that Faultline writes names this process itself.
bool ScenarioReader::adds_services() const {
  const Value root = *root_;
  const auto protocol = root.is(JsonType::Object) ? root.find("protocol") : std::nullopt;
  if (!protocol || !protocol->is(JsonType::Object) || !protocol->find("maelstrom")) return false;
  const auto workload = protocol->find("workload");
  const auto* const known = workload && workload->is(JsonType::String) ? find_workload(workload->string()) : nullptr;
  const auto except = protocol->find("except");
  const auto asked = protocol->find("services");
  if (except && except->is(JsonType::Array))
    for (const Value other : except->children()) {
      const auto algorithm = other.is(JsonType::Object) ? other.find("algorithm") : std::nullopt;
      if (algorithm && algorithm->is(JsonType::String) && algorithm->reads(algorithm_of_services)) return false;
    }
  const auto clients = root.find("clients");  // they come after the services (sim/fault/cut_of_nodes.hpp)
  const bool has_clients = clients && clients->text() != "0";
  return known && (known->has_services || has_clients || (asked && asked->truth()));
}

PartlyRead read_partly(std::string_view bytes, std::string_view file_name) {
  const auto decoded = decode_text(bytes);
  if (const auto* wrong = std::get_if<TextProblem>(&decoded))
    return {{}, {{std::string(file_name), wrong->line, wrong->column, {}, wrong->message}}};
  const auto& text = std::get<std::string>(decoded);
  if (auto problem = check_version(text, file_name, scenario_file_version)) return {{}, {*std::move(problem)}};
  ScenarioReader reader(text, file_name);
  const auto parsed = json_text::parse(text);
  if (const auto* document = std::get_if<json_text::Document>(&parsed)) reader.scenario(document->root());
  else reader.syntax(std::get<std::vector<json_text::Trouble>>(parsed));
  return {reader.take(), reader.problems()};
}

std::variant<Scenario, std::vector<Problem>> read_scenario(std::string_view text, std::string_view file_name) {
  PartlyRead read = read_partly(text, file_name);
  if (!read.problems.empty()) return std::move(read.problems);
  return std::move(read.scenario);
}

}  // namespace faultline
