#include "machines/host/changed_inputs.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <set>

#include "machines/host/host_facts.hpp"
#include "machines/host/machine_programs.hpp"
#include "run/trace/text.hpp"
#include "sim/core/hash.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline {
namespace {

using HashesByPath = std::map<std::string, std::string>;

/// A cache is derived from files that are inputs themselves, and may embed their paths and times.
bool is_primary_input(const std::string& path) {
  std::error_code error;
  return path.find("/__pycache__/") == path.npos && !path.ends_with("/etc/ld.so.cache") &&
         !std::filesystem::is_directory(path, error);
}

bool contains_content(const HashesByPath& files, const std::string& hash) {
  return std::ranges::any_of(files, [&](const auto& file) { return file.second == hash; });
}

std::string path_without_versions(std::string path) {
  std::erase_if(path, [](char c) { return c == '.' || (c >= '0' && c <= '9'); });
  return path;
}

/// The shortest end of `path` that no other file has, such as "/store/__init__py". It identifies the file after a move
/// or an upgrade.
std::string distinctive_path_suffix(const std::string& path, const HashesByPath& files) {
  std::string plain = path_without_versions(path);
  for (std::size_t slash = plain.rfind('/'); slash != plain.npos && slash > 0; slash = plain.rfind('/', slash - 1)) {
    std::string suffix = plain.substr(slash);
    const auto shares_it = [&](const auto& file) {
      const std::string other = path_without_versions(file.first);
      return other != plain && other.ends_with(suffix);
    };
    if (std::ranges::none_of(files, shares_it)) return suffix;
  }
  return plain;
}

/// The files with new content that the run has read in place of a saved file: at its path, under a similar name, or as
/// one of the `programs` that the commands name, whose links may now lead anywhere.
std::vector<std::string> files_with_new_content(const HashesByPath& saved, const HashesByPath& read,
                                                const std::set<std::string>& programs) {
  std::set<std::string> changed;
  for (const auto& [path, hash] : saved) {
    if (const auto same = read.find(path); same != read.end()) {
      if (same->second != hash) changed.insert(path);
    } else if (is_primary_input(path) && !contains_content(read, hash)) {
      const std::string suffix = distinctive_path_suffix(path, saved);
      for (const auto& [other, content] : read)
        if ((programs.contains(other) || path_without_versions(other).ends_with(suffix)) &&
            !contains_content(saved, content))
          changed.insert(other);
    }
  }
  return {changed.begin(), changed.end()};
}

/// Does the variable name a directory, or a copy of a saved file? Then the files show whether anything has changed.
bool variable_is_only_location(const std::string& name, const HashesByPath& saved, const HashesByPath& read) {
  const char* const value = std::getenv(name.c_str());
  if (value == nullptr || std::string_view(value).find('/') == std::string_view::npos) return false;
  std::error_code error;
  const auto file = read.find(std::filesystem::canonical(value, error).string());
  return file != read.end() ? contains_content(saved, file->second) : std::filesystem::is_directory(value, error);
}

}  // namespace

std::string hash_of_configuration(const Scenario& scenario) {
  using Json = nlohmann::json;  // sorts the keys, so the hash does not depend on how a release writes scenarios
  const Json all = Json::parse(to_json(scenario));
  Json machines = all.value("machines", Json::object());
  for (Json& group : machines)
    for (const char* key : {"here", "root", "stalls", "requests"}) group.erase(key);
  Json protocol = all.value("protocol", Json()).flatten();
  for (const auto& item : protocol.items())
    if ((item.key() == "/maelstrom" || item.key().ends_with("program")) && item.value().is_string())
      item.value() = std::filesystem::path(item.value().get<std::string>()).filename().string();
  return digest_text(hash_of(Json::array({machines, protocol, scenario.processes.count}).dump()));
}

ChangedInputs changed_inputs(const HostFacts& saved, const Scenario& scenario, const RunFacts& run) {
  HashesByPath read = host_facts_of(run).files;
  std::erase_if(read, [](const auto& file) { return !is_primary_input(file.first); });
  ChangedInputs changed;
  changed.configuration = !saved.configuration.empty() && saved.configuration != hash_of_configuration(scenario);
  std::set<std::string> programs;
  std::error_code error;
  for (const std::string& file : files_of_machine_programs(scenario))
    programs.insert(std::filesystem::canonical(file, error).string());
  changed.files = files_with_new_content(saved.files, read, programs);
  for (const std::string& name :
       changes_since(HostFacts{.variables = saved.variables, .directory = saved.directory}).changed_variables)
    if (saved.variables.at(name) != withheld_variable && !variable_is_only_location(name, saved.files, read))
      changed.variables.push_back(name);
  return changed;
}

}  // namespace faultline
