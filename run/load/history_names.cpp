#include "run/load/history_names.hpp"

#include <algorithm>

#include "check/history/etcd_model.hpp"
#include "check/history/isolation/transactions.hpp"
#include "check/history/read/events.hpp"
#include "check/history/run_rules.hpp"
#include "check/history/workloads/workloads.hpp"
#include "sim/core/words.hpp"
#include "sim/scenario/file/request_templates.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/machines/machine_text.hpp"

namespace faultline {
namespace {

/// Equal names of functions are not enough: a set and a counter both have "add" and "read".
std::vector<std::string> models_that_fit(MachineWorkload::Kind kind) {
  switch (kind) {
    case MachineWorkload::Kind::Register:
      return {"cas-register", "register"};
    case MachineWorkload::Kind::KeyValue:
      return {"key-value"};
    case MachineWorkload::Kind::Set:
      return {"set", "set-full"};
    case MachineWorkload::Kind::Counter:
      return {"counter", "counter-bounds", "pn-counter"};
    case MachineWorkload::Kind::Queue:
      return {"queue", "total-queue"};
    case MachineWorkload::Kind::ListAppend:
      return {"list-append"};
    case MachineWorkload::Kind::Log:
      return {"log"};
    case MachineWorkload::Kind::Bank:
      return {"bank-full"};
    case MachineWorkload::Kind::Lock:
      return {"fenced-lock"};
  }
  return {};
}

std::vector<std::string> functions_called_by(const MachineWorkload& workload) {
  std::vector<std::string> functions;
  if (workload.requests) {
    for (const MachineWorkload::Request& request : *workload.requests) functions.push_back(request.function);
  } else if (!workload.mix.empty()) {
    for (const auto& [function, weight] : workload.mix) functions.push_back(function);
  } else {
    functions = functions_with_template(workload);
  }
  return functions;
}

/// Empty if the model can judge the workload.
std::string why_unfit_for_workload(const history::Model& model, const MachineWorkload& workload) {
  const std::vector<std::string> fitting = models_that_fit(workload.kind);
  if (!std::ranges::contains(fitting, model.name))
    return "which cannot check the workload " +
           std::string(words_of_machine_workloads[static_cast<std::size_t>(workload.kind)]) + "; choose " +
           enumerate(fitting, "or");
  for (const std::string& function : functions_called_by(workload))
    if (model.find(function) == nullptr)
      return "which lacks the function " + function + "; choose " + fitting.front() + R"(, or leave it out of "mix")";
  return {};
}

std::string found_name_in_history(std::string_view what, const std::string& name) {
  return "found the " + std::string(what) + " " + json_text::quote(json_text::shorten(name, 40)) + ", ";
}

/// Each function returns what is wrong with one key of a group, or the empty text.
class HistoryRulesCheck {
 public:
  explicit HistoryRulesCheck(const Scenario& scenario)
      : run_(history::rules_of_run(scenario)),
        model_(history::file_model(run_.model)) {}

  std::string model(const MachineGroup& group) const {
    const std::string& name = group.history.model;
    if (name.empty()) return {};
    const std::string found = found_name_in_history("model", name);
    std::vector<std::string> names = history::names_of_file_models();
    std::erase(names, history::EtcdStore::name);
    if (name == history::EtcdStore::name) return found + "which reads only etcd test reports; choose key-value";
    if (!history::file_model(name))
      return found + "which does not exist" + did_you_mean(name, names) + " (models: " + enumerate(names) + ")";
    if (name != run_.model) return found + other_group_has(run_.model);
    const std::string why = group.workload ? why_unfit_for_workload(*model_, *group.workload) : "";
    return why.empty() ? "" : found + why;
  }

  std::string workload(const MachineGroup& group) const {
    if (!group.workload || !group.history.model.empty() || !model_) return {};
    const std::string why = why_unfit_for_workload(*model_, *group.workload);
    return why.empty() ? "" : "a run has one history, and another group gives it the model " + run_.model + ", " + why;
  }

  std::string level(const MachineGroup& group) const {
    const std::string& name = group.history.level;
    if (name.empty()) return {};
    const std::string found = found_name_in_history("level", name);
    const std::vector<std::string> names(std::begin(history::isolation_names), std::end(history::isolation_names));
    if (model_ && !history::is_transactional(*model_))
      return found + "but the model " + run_.model + " has no transactions; remove this key";
    if (!history::isolation_named(name))
      return found + "which does not exist" + did_you_mean(name, names) + " (levels: " + enumerate(names) + ")";
    if (history::isolation_named(name) != history::isolation_named(run_.level))
      return found + other_group_has(run_.level);
    return {};
  }

  std::string initial(const MachineGroup& group) const {
    const std::string& text = group.history.initial;
    if (text.empty() || !model_) return {};
    const std::string found = "found " + json_text::shorten(text, 40) + ", ";
    if (text != run_.initial) return found + other_group_has(run_.initial);
    const auto value = history::value_from(history::edn_of_json_text(text).value());
    if (!value) return found + R"(where a history value is expected, such as 0, null, "text" or [1, 2])";
    return model_->unfit_initial(*value).value_or("");
  }

 private:
  static std::string other_group_has(const std::string& value) {
    return "but another group has " + json_text::shorten(value, 40) + "; a run has one history, so give both the same";
  }

  HistoryRules run_;
  std::optional<history::Model> model_;
};

}  // namespace

std::vector<HistoryRulesProblem> find_wrong_history_rules(const Scenario& scenario) {
  const HistoryRulesCheck check(scenario);
  std::vector<HistoryRulesProblem> problems;
  for (const MachineGroup& group : scenario.machines) {
    const auto add = [&](const std::string& key, std::string message) {
      if (!message.empty()) problems.push_back({"/machines/" + group.name + key, std::move(message)});
    };
    add("/history/model", check.model(group));
    add("/workload", check.workload(group));
    add("/history/level", check.level(group));
    add("/history/initial", check.initial(group));
  }
  return problems;
}

}  // namespace faultline
