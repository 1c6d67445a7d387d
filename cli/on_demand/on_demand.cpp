#include "cli/on_demand/on_demand.hpp"

#include <unistd.h>

#include <cctype>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <system_error>

#include "check/check.hpp"
#include "run/files/file_kind.hpp"
#include "run/load/extend.hpp"
#include "run/load/load.hpp"
#include "sim/scenario/file/read.hpp"

namespace faultline::cli {
namespace {

/// Top-level directories, and names of algorithms and ports.
using BuildNeeds = std::set<std::string>;

struct PartialProgram {
  std::string script;
  BuildNeeds built;
};

PartialProgram& partial_program() {
  static PartialProgram program;
  return program;
}

[[noreturn]] void rebuild_and_restart(const std::string& needs) {
  std::vector<std::string> words;
  std::ifstream command_line("/proc/self/cmdline");
  for (std::string word; std::getline(command_line, word, '\0');) words.push_back(word);
  setenv("FAULTLINE_NEEDS", needs.c_str(), 1);
  setenv("FAULTLINE_CALLED_AS", words.at(0).c_str(), 1);
  words[0] = partial_program().script;
  std::vector<char*> arguments(words.size() + 1);
  std::ranges::transform(words, arguments.begin(), [](std::string& word) { return word.data(); });
  execv(arguments[0], arguments.data());
  throw std::system_error(errno, std::generic_category(), "cannot start " + words[0]);
}

/// Returns only if the program contains all that is needed. Words that cannot be names come from a wrong scenario.
void build_if_missing(const BuildNeeds& needs) {
  const BuildNeeds& built = partial_program().built;
  const auto is_in_name = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  std::string missing;
  for (const std::string& need : needs) {
    if (need.empty() || !std::ranges::all_of(need, is_in_name) || built.contains(need)) continue;
    if (std::isupper(need[0]) != 0 && built.contains("protocols")) continue;
    missing += (missing.empty() ? "" : " ") + need;
  }
  if (!missing.empty()) rebuild_and_restart(missing);
}

void build_everything() { build_if_missing({"cli", "machines", "protocols"}); }

/// Adds an algorithm, the ports whose checkers apply to it, and the algorithms that it uses unless a scenario chooses.
void add_algorithm(const std::string& name, const Protocol& protocol, BuildNeeds& needs) {
  if (name.empty() || std::isupper(static_cast<unsigned char>(name[0])) == 0) return;  // it could name a directory
  const bool is_new = needs.insert(name).second;
  const Algorithm* const algorithm = catalog().algorithm(name);
  if (!is_new || algorithm == nullptr) return;
  needs.emplace(algorithm->port->name);
  for (const PartInfo& part : algorithm->parts) {
    if (protocol.uses.contains(std::string(part.port->name))) continue;
    const std::string usual(part.port->by_default);
    if (usual.empty()) needs.insert("protocols");  // default_algorithm() then counts the providers
    else add_algorithm(usual, protocol, needs);
  }
}

/// default_algorithm() searches all providers for one that allows restarts, if the usual one does not.
bool may_replace_default(const Protocol& protocol, const BuildNeeds& names) {
  const auto allows_restarts = [](const Algorithm* a) {
    return a != nullptr && a->about.model == faultline::Model::FailRecovery;
  };
  const auto is_replaceable = [&](const PartInfo& part) {
    const Algorithm* const usual = catalog().algorithm(part.port->by_default);
    return usual != nullptr && !allows_restarts(usual) && !protocol.uses.contains(std::string(part.port->name));
  };
  return allows_restarts(catalog().algorithm(protocol.algorithm)) && std::ranges::any_of(names, [&](const auto& name) {
           const Algorithm* const algorithm = catalog().algorithm(name);
           return algorithm != nullptr && std::ranges::any_of(algorithm->parts, is_replaceable);
         });
}

/// A verdict ignores an inner module without a checker, so a checker that the build has missed could hide a violation.
bool lacks_checker(const std::string& name) {
  const Algorithm* const algorithm = catalog().algorithm(name);
  const PortInfo* const port = catalog().port(name);
  const bool has_properties =
      (algorithm != nullptr && !algorithm->properties.empty()) || (port != nullptr && !port->properties.empty());
  return has_properties && make_checker(name, 1) == nullptr;
}

bool names_program(const Protocol& protocol) {
  return std::ranges::any_of(protocol.parameters, [](const auto& entry) { return entry.first.ends_with("program"); });
}

void build_for_scenario(const Scenario& scenario) {
  const Protocol& protocol = scenario.protocol;
  if (!scenario.machines.empty()) return build_if_missing({"cli", "machines"});
  if (names_program(protocol) || !protocol.except.empty()) return build_everything();
  BuildNeeds needs;
  add_algorithm(protocol.algorithm, protocol, needs);
  for (const auto& [place, algorithm] : protocol.uses) add_algorithm(algorithm, protocol, needs);
  // A remote client is found by searching the catalog too.
  if (scenario.processes.clients > 0 || may_replace_default(protocol, needs)) needs.insert("protocols");
  build_if_missing(needs);
  if (std::ranges::any_of(needs, lacks_checker)) build_if_missing({"protocols"});
}

bool is_file_with_machines(const std::string& file) {
  if (has_yaml_suffix(file)) return true;
  if (std::filesystem::path(file).extension() != ".json") return false;
  const auto text = read_file(file);
  if (!std::holds_alternative<std::string>(text)) return false;
  const auto sources = sources_of(std::get<std::string>(text), file);
  const auto* const files = std::get_if<std::vector<ScenarioSource>>(&sources);
  return files != nullptr && !read_partly(merged(*files), file).scenario.machines.empty();
}

/// A restarted command could not read a pipe again.
bool is_stream(const std::string& argument) {
  std::error_code none;
  return argument == "-" || std::filesystem::is_other(argument, none) || argument.starts_with("/dev/stdin");
}

/// Commands other than `run` may choose from the whole catalog, unless all their files describe machines.
void build_for_command(const std::vector<std::string>& arguments) {
  if (std::ranges::any_of(arguments, is_stream)) return build_everything();
  std::vector<std::string> files;
  std::error_code none;
  for (const std::string& argument : arguments)
    if (std::filesystem::is_regular_file(argument, none)) files.push_back(argument);
  if (!files.empty() && std::ranges::all_of(files, is_file_with_machines)) return build_if_missing({"cli", "machines"});
  if (arguments.empty() || arguments.front() != "run" || std::ranges::any_of(files, is_file_with_machines))
    build_everything();
}

}  // namespace

void enable_on_demand_build(Modules& modules, std::string script, std::set<std::string> built_needs) {
  partial_program() = {std::move(script), std::move(built_needs)};
  modules.on_demand = {.for_command = build_for_command,
                       .for_scenario = build_for_scenario,
                       .for_wrong_names =
                           [](const Scenario& scenario) {
                             if (scenario.machines.empty()) build_if_missing({"protocols"});
                           },
                       .for_extensions = [] { build_if_missing({"cli"}); },
                       .for_anything = build_everything};
}

}  // namespace faultline::cli
