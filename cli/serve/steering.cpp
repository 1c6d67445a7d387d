#include "cli/serve/steering.hpp"

#include <spdlog/fmt/fmt.h>

#include <nlohmann/json.hpp>

#include "run/system/system_under_test.hpp"
#include "run/trace/live_names.hpp"
#include "run/trace/text.hpp"
#include "sim/scenario/json_text.hpp"

namespace faultline::cli {

std::string steered_text(const Loaded& loaded, const std::string& additions, std::uint64_t seed) {
  using nlohmann::ordered_json;
  const ordered_json added = is_json(additions) ? ordered_json::parse(additions) : ordered_json();
  if (!added.is_array()) throw std::invalid_argument(R"("steps" must be a JSON list of faults and requests)");
  ordered_json scenario = ordered_json::parse(json_text::plain(loaded.text), nullptr, true, true);
  for (const char* outdated : {"about", "expect"}) scenario.erase(outdated);
  scenario["seed"] = seed;
  for (const ordered_json& line : added) {
    ordered_json& lines = scenario[line.contains("fault") ? "faults" : "workload"];
    if (lines.is_object()) lines = ordered_json::array({lines});
    lines.push_back(line);
  }
  std::vector<std::string> keys;
  for (const auto& [key, value] : scenario.items()) {
    std::vector<std::string> lines;
    for (const ordered_json& line : value) lines.push_back(line.dump());
    const std::string text = value.is_array() ? fmt::format("[\n    {}]", fmt::join(lines, ",\n    ")) : value.dump();
    keys.push_back(json_string(key) + ": " + text);
  }
  return fmt::format("{{ {} }}\n", fmt::join(keys, ",\n  "));
}

nlohmann::ordered_json possible_requests(const Loaded& loaded) {
  auto lines = nlohmann::ordered_json::array();
  const PortInfo* const port = system_of(loaded.scenario).service_port(loaded.deployment);
  if (!port) return lines;
  std::vector<std::string_view> commands;
  for (const auto& [_, layer] : loaded.deployment.main()->layers())
    for (const CommandInfo& command : layer.algorithm->commands)
      if (!command.by_hand) commands.push_back(short_name(command.type->name));
  for (const RequestInfo& request : port->request_infos) {
    const std::string_view name = short_name(request.type->name);
    if (!request.has_payload || commands.empty()) lines.push_back({{"request", name}});
    else
      for (const std::string_view command : commands)
        lines.push_back({{"request", name}, {"commands", nlohmann::ordered_json::array({command})}, {"keys", 1}});
  }
  return lines;
}

}  // namespace faultline::cli
