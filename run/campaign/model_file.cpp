#include "run/campaign/model_file.hpp"

#include <algorithm>
#include <map>

#include "faults/summary/stalls.hpp"
#include "run/files/read_text.hpp"
#include "run/load/load.hpp"
#include "sim/core/characters.hpp"
#include "sim/core/json.hpp"
#include "sim/core/whole_number.hpp"
#include "sim/fault/kill.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/version.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline {
namespace {

/// The latest version of model files that this build reads.
constexpr std::uint64_t model_file_version = 1;

std::string found_in_model(json_text::Value value) {
  return "found " + json_text::shorten(json_text::one_line(value), 40);
}

/// Returns what is wrong with a list of texts that should be kinds of fault, or nothing.
std::optional<json_text::Trouble> check_kinds_of_model(json_text::Value list) {
  std::vector<std::string> kinds;
  for_each_fault_kind([&]<class F>() { kinds.emplace_back(F::about.name); });
  kinds.emplace_back(about_kill.name);
  kinds.emplace_back(name_of_stalls);
  std::ranges::sort(kinds);
  const std::string allowed = " (types: " + enumerate(kinds) + ")";
  if (list.size() == 0)
    return json_text::Trouble{list.begin(), list.pointer(), "found no fault type; name at least one" + allowed};
  for (const json_text::Value kind : list.children())
    if (!std::ranges::contains(kinds, kind.string()))
      return json_text::Trouble{
          kind.begin(), kind.pointer(),
          found_in_model(kind) + ", which is not a fault type" + did_you_mean(kind.string(), kinds) + allowed};
  return {};
}

/// Returns why the other keys of the model allow no random fault of that kind. Empty if they allow one.
template <class F> std::string why_never_drawn(const CustomModel& model) {
  if constexpr (std::is_same_v<F, CrashFault>) {
    return model.crashes > 0 || model.restarts ? "" : R"(it needs "crashes" or "restarts")";
  } else if constexpr (std::is_same_v<F, CallFault>) {
    return model.lost || model.late ? "" : R"(it needs "lost": true or "late": true)";
  } else if constexpr (std::is_same_v<F, SyscallFault>) {
    return model.restarts || model.late ? "" : R"(it needs "restarts" or "late": true)";
  } else if constexpr (std::is_same_v<F, TerminateFault> || std::is_same_v<F, OutageFault> ||
                       std::is_same_v<F, MoveFault> || std::is_same_v<F, ChurnFault>) {
    return model.restarts ? "" : R"(it needs "restarts")";
  } else if constexpr (std::is_same_v<F, DiskFault> || std::is_same_v<F, ActionFault> ||
                       std::is_same_v<F, StateCorruptionFault>) {
    return {};  // it depends on "tolerates" or "actions" of the machines, or on the algorithm
  } else if constexpr (requires { F::breaks; }) {
    std::vector<std::string> keys;
    for (const Breaks breaks : F::breaks) {
      if (breaks == Breaks::Clients || breaks == Breaks::Honesty) return {};
      const bool is_loss = breaks == Breaks::Links;
      if (is_loss ? model.lost : model.late) return {};
      keys.emplace_back(is_loss ? R"("lost": true)" : R"("late": true)");
    }
    return "it needs " + enumerate(keys, "or");
  } else {
    return "only a scenario file can have it";
  }
}

/// "only" adds no fault. So a campaign would silently lack a kind that the other keys do not allow.
void check_kinds_are_drawn(json_text::Value list, const CustomModel& model, std::vector<json_text::Trouble>& troubles) {
  for (const json_text::Value kind : list.children()) {
    std::string why;
    for_each_fault_kind([&]<class F>() {
      if (kind.reads(F::about.name)) why = why_never_drawn<F>(model);
    });
    if (kind.reads(about_kill.name)) why = why_never_drawn<CrashFault>(model);
    if (kind.reads(name_of_stalls) && !model.late) why = R"(it needs "late": true)";
    if (why.empty() || troubles.size() == most_problems) continue;
    troubles.push_back(
        {kind.begin(), kind.pointer(), found_in_model(kind) + ", which no run would inject, because " + why});
  }
}

/// Returns the list "spared" as JSON text, with the numbers of their processes in place of names.
std::variant<std::string, json_text::Trouble> spared_by_number(json_text::Value list, const Scenario& scenario) {
  const auto& groups = scenario.processes.groups;
  std::string numbers;
  for (const json_text::Value item : list.children()) {
    const auto named = item.is(json_text::JsonType::String) ? groups.find(item.string()) : groups.end();
    if (named != groups.end()) {
      for (const ProcessId p : named->second) numbers += "," + std::to_string(index(p));
    } else if (!item.is(json_text::JsonType::String) || groups.empty()) {
      numbers += "," + json_text::compact(item);
    } else {
      std::vector<std::string> names;
      names.reserve(groups.size());
      for (const auto& [name, _] : groups) names.push_back(name);
      return json_text::Trouble{
          item.begin(), item.pointer(),
          found_in_model(item) + ", which is no machine or group of the scenario" + did_you_mean(item.string(), names)};
    }
  }
  return "[" + numbers.erase(0, 1) + "]";
}

/// Sets one field of the model. Returns why that is not possible, or nothing.
std::optional<json_text::Trouble> read_model_member(json_text::Value member, CustomModel& model,
                                                    const Scenario& scenario) {
  const auto& fields = reflect::field_names<CustomModel>;
  const std::vector<std::string> keys(fields.begin(), fields.end());
  const std::string key = member.name();
  if (!std::ranges::contains(keys, key))
    return json_text::Trouble{member.key().begin(), member.pointer(),
                              "a fault model has no key " + json_text::quote(json_text::shorten(key, 40)) +
                                  did_you_mean(key, keys) + " (keys: " + enumerate(keys) + ")"};
  std::string text = whole_digits(member.text()).value_or(json_text::compact(member));
  if (key == "spared" && member.is(json_text::JsonType::Array)) {
    const auto numbers = spared_by_number(member, scenario);
    if (const auto* trouble = std::get_if<json_text::Trouble>(&numbers)) return *trouble;
    text = std::get<std::string>(numbers);
  }
  std::string allowed;
  if (json::get(json::Value{json::Object{{key, json::parse(text).value_or(json::Value{})}}}, model, allowed))
    return key == "only" ? check_kinds_of_model(member) : std::nullopt;
  allowed.erase(0, (key + ": ").size());
  return json_text::Trouble{member.begin(), member.pointer(),
                            found_in_model(member) + ", where " + allowed + " is expected" + lookalike_hint(text)};
}

std::vector<json_text::Trouble> read_model_text(std::string_view text, CustomModel& model, const Scenario& scenario,
                                                std::vector<json_text::Trouble>& repeated) {
  const auto parsed = json_text::parse_with_repeats(text, repeated);
  if (const auto* troubles = std::get_if<std::vector<json_text::Trouble>>(&parsed)) return *troubles;
  const json_text::Value root = std::get<json_text::Document>(parsed).root();
  if (!root.is(json_text::JsonType::Object))
    return {{root.begin(), "",
             found_in_model(root) + R"(, where a fault model is expected, such as {"crashes": 2, "late": true})"}};
  if (!repeated.empty() && root.find("version")) return repeated;
  std::map<std::string, std::size_t> last;  // the offset of the last value of each key
  for (const json_text::Value member : root.children()) last[member.name()] = member.begin();
  std::vector<json_text::Trouble> troubles;
  for (const json_text::Value member : root.children()) {
    if (member.key().reads("version") || last[member.name()] != member.begin() || troubles.size() == most_problems)
      continue;
    if (auto trouble = read_model_member(member, model, scenario)) troubles.push_back(*std::move(trouble));
  }
  for (const json_text::Value member : root.children())
    if (troubles.empty() && member.key().reads("only") && last["only"] == member.begin())
      check_kinds_are_drawn(member, model, troubles);
  return troubles;
}

}  // namespace

std::variant<CustomModel, std::vector<Problem>> read_model_file(const std::string& file, std::vector<Problem>& warnings,
                                                                const Scenario& scenario) {
  const auto read = read_text_file(file);
  if (const auto* problem = std::get_if<Problem>(&read)) return std::vector{*problem};
  const auto& text = std::get<std::string>(read);
  if (const auto problem = check_version(text, file_name(file), model_file_version)) return std::vector{*problem};
  const auto placed = [&](const json_text::Trouble& trouble, const std::string& message) {
    const auto [line, column] = json_text::place(text, trouble.offset);
    return Problem{file_name(file), line, column, trouble.pointer, message};
  };
  CustomModel model;
  std::vector<json_text::Trouble> repeated;
  std::vector<Problem> problems;
  for (const auto& trouble : read_model_text(text, model, scenario, repeated))
    problems.push_back(placed(trouble, trouble.message));
  for (const auto& key : repeated)
    warnings.push_back(placed(key, "warning: " + key.message + " (the last one counts)"));
  if (problems.empty()) return model;
  return problems;
}

}  // namespace faultline
