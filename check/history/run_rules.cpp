#include "check/history/run_rules.hpp"

#include "check/history/models.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::history {
namespace {

std::string_view model_of_workload(MachineWorkload::Kind kind) {
  switch (kind) {
    case MachineWorkload::Kind::Register:
      return CasRegister::name;
    case MachineWorkload::Kind::KeyValue:
      return KeyValue::name;
    case MachineWorkload::Kind::Set:
      return Set::name;
    case MachineWorkload::Kind::Counter:
      return Counter::name;
    case MachineWorkload::Kind::Queue:
      return Queue::name;
    case MachineWorkload::Kind::Log:
      return "log";
    case MachineWorkload::Kind::Bank:
      return "bank-full";
    case MachineWorkload::Kind::Lock:
      return "fenced-lock";
    case MachineWorkload::Kind::ListAppend:
      break;
  }
  return ListAppend::name;
}

std::string edn_of_json_value(json_text::Value value) {
  using json_text::JsonType;
  if (value.is(JsonType::Null)) return "nil";
  const bool is_object = value.is(JsonType::Object);
  if (!is_object && !value.is(JsonType::Array)) return std::string(value.text());
  std::string items;
  for (const json_text::Value item : value.children())
    items += (is_object ? std::string(item.key().text()) + " " : "") + edn_of_json_value(item) + " ";
  return is_object ? "{" + items + "}" : "[" + items + "]";
}

}  // namespace

std::string model_of_group(const MachineGroup& group) {
  if (!group.history.model.empty() || !group.workload) return group.history.model;
  return std::string(model_of_workload(group.workload->kind));
}

HistoryRules rules_of_run(const Scenario& scenario) {
  HistoryRules all;
  for (const MachineGroup& group : scenario.machines) {
    const HistoryRules& own = group.history;
    if (all.model.empty()) all.model = own.model;
    if (all.level.empty()) all.level = own.level;
    if (all.initial.empty()) all.initial = own.initial;
    if (own.recovers_within && (!all.recovers_within || own.recovers_within < all.recovers_within))
      all.recovers_within = own.recovers_within;
  }
  for (const MachineGroup& group : scenario.machines)
    if (all.model.empty()) all.model = model_of_group(group);
  return all;
}

std::optional<std::string> edn_of_json_text(const std::string& json) {
  const auto parsed = json_text::parse(json);
  const auto* document = std::get_if<json_text::Document>(&parsed);
  return document ? std::optional(edn_of_json_value(document->root())) : std::nullopt;
}

}  // namespace faultline::history
