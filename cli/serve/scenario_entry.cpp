#include "cli/serve/scenario_entry.hpp"

#include "sim/process/algorithm_info.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::cli {
namespace {

constexpr std::size_t longest_entry_name = 200, longest_entry_about = 10'000, most_entry_violations = 100;

std::optional<json_text::Value> member_of(const std::optional<json_text::Value>& object, std::string_view key) {
  return object && object->is(json_text::JsonType::Object) ? object->find(key) : std::nullopt;
}

bool is_string(const std::optional<json_text::Value>& value) { return value && value->is(json_text::JsonType::String); }

/// The paragraphs of "about" as one text.
std::string about_text(json_text::Value scenario) {
  const auto about = member_of(scenario, "about");
  if (is_string(about)) return about->string();
  std::string text;
  if (!about || !about->is(json_text::JsonType::Array)) return text;
  for (const json_text::Value line : about->children())
    if (is_string(line)) text += (text.empty() ? "" : " ") + line.string();
  return text;
}

std::vector<std::string> expected_violations(json_text::Value scenario) {
  const auto is_violated = [](const std::optional<json_text::Value>& v) {
    return is_string(v) && v->reads("violated");
  };
  const auto expect = member_of(scenario, "expect"), properties = member_of(expect, "properties");
  std::vector<std::string> broken;
  if (is_violated(expect)) broken.emplace_back("violated");
  if (!properties || !properties->is(json_text::JsonType::Object)) return broken;
  for (const json_text::Value verdict : properties->children())
    if (is_violated(verdict) && broken.size() < most_entry_violations)
      broken.push_back(json_text::shorten(verdict.name(), longest_entry_name));
  return broken;
}

/// Returns null if the scenario names none that this program knows.
const Algorithm* algorithm_of_entry(json_text::Value scenario) {
  const auto protocol = member_of(scenario, "protocol");
  const auto name = is_string(protocol) ? protocol : member_of(protocol, "algorithm");
  return is_string(name) ? catalog().algorithm(name->string()) : nullptr;
}

ScenarioEntry no_scenario(const std::string& why) {
  return {.about = "This file is not a scenario: " + json_text::shorten(why, longest_entry_name) + "."};
}

}  // namespace

ScenarioEntry scenario_entry(const std::variant<std::string, Problem>& read) {
  if (const auto* problem = std::get_if<Problem>(&read)) return no_scenario(problem->message);
  const auto parsed = json_text::parse(std::get<std::string>(read));
  if (const auto* troubles = std::get_if<std::vector<json_text::Trouble>>(&parsed))
    return no_scenario(troubles->front().message);
  const json_text::Value scenario = std::get<json_text::Document>(parsed).root();
  if (!scenario.is(json_text::JsonType::Object)) return no_scenario("it is not a JSON object");
  ScenarioEntry entry{.about = json_text::shorten(about_text(scenario), longest_entry_about),
                      .broken = expected_violations(scenario)};
  if (const auto name = scenario.find("name"); is_string(name))
    entry.name = json_text::shorten(name->string(), longest_entry_name);
  if (const Algorithm* algorithm = algorithm_of_entry(scenario)) {
    entry.port = algorithm->port->name;
    entry.model = faultline::name_of(algorithm->about.model);
  } else if (scenario.find("machines")) {
    entry.port = "LinuxServers";
  }
  return entry;
}

}  // namespace faultline::cli
