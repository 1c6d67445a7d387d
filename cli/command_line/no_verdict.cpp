#include "cli/command_line/no_verdict.hpp"

#include "explain/summary/json_document.hpp"

namespace faultline::cli {

std::string no_verdict_json(const Loaded& loaded, const std::string& why) {
  const nlohmann::ordered_json report{{"version", explain::json_output_version},
                                      {"scenario", loaded.scenario.name},
                                      {"file", loaded.file},
                                      {"error", why}};
  return explain::json_document(report) + "\n";
}

}  // namespace faultline::cli
