#include "machines/host/host_facts.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "kernel/machine.hpp"
#include "run/trace/text.hpp"
#include "sim/core/hash.hpp"
#include "sim/core/words.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/machines/host_view.hpp"
#include "sim/scenario/machines/secret_filter.hpp"
#include "sim/scenario/machines/shell_variables.hpp"

namespace faultline {
namespace {

/// The value of the first line of /proc/cpuinfo with this key, or "".
std::string value_in_cpuinfo(std::string_view key) {
  std::ifstream file("/proc/cpuinfo");
  for (std::string line; std::getline(file, line);)
    if (const std::size_t colon = line.find(": "); line.starts_with(key) && colon != line.npos)
      return line.substr(colon + 2);
  return {};
}

std::string processor_of_machines() {
  return kernel::Machine::has_fixed_cpu() ? "Faultline's fixed CPU profile" : value_in_cpuinfo("model name");
}

/// Only instruction sets count, because libraries choose their code by them. Most other flags describe the kernel.
bool is_instruction_set(const std::string& flag) {
  constexpr std::string_view beginnings[] = {
      "abm",    "adx", "aes",    "amx",    "avx",    "bmi", "erms", "f16c", "fma",  "fsrm", "gfni",    "hle",  "movb",
      "pclmul", "pni", "popcnt", "rdrand", "rdseed", "rtm", "sha",  "sse",  "ssse", "vaes", "vpclmul", "xsave"};
  return std::ranges::any_of(beginnings, [&](std::string_view beginning) { return flag.starts_with(beginning); });
}

std::vector<std::string> features_of_processor() {
  std::set<std::string> features;
  std::istringstream flags(value_in_cpuinfo("flags"));
  for (std::string flag; flags >> flag;)
    if (is_instruction_set(flag)) features.insert(flag);
  return {features.begin(), features.end()};
}

/// Of the names in it, without the temporary folders of machines, which programs do not see.
std::string hash_of_host_folder(const std::string& path) {
  std::set<std::string> names = HostView().names(path);
  std::erase_if(names, [&](const std::string& name) { return is_hidden_cache(path, name); });
  std::string listing;
  for (const std::string& name : names)
    if (!name.starts_with("faultline-store-")) listing += name + "/";
  return digest_text(hash_of(listing));
}

/// Nothing if it is no folder or readable file. A scenario may name any path, such as that of a pipe.
std::optional<std::string> hash_of_host_file(const std::string& path) {
  std::error_code error;
  if (std::filesystem::is_directory(path, error)) return hash_of_host_folder(path);
  if (!std::filesystem::is_regular_file(path, error)) return {};
  std::uintmax_t left = std::filesystem::file_size(path, error);
  std::ifstream file(path, std::ios::binary);
  if (error || !file) return {};
  std::string block(std::size_t{1} << 16, '\0');
  std::string hashes;
  while (left > 0 && file) {
    file.read(block.data(), static_cast<std::streamsize>(std::min<std::uintmax_t>(left, block.size())));
    const auto size = static_cast<std::size_t>(file.gcount());
    hashes += digest_text(hash_of({block.data(), size}));
    left -= size;
  }
  if (file.bad()) return {};
  return digest_text(hash_of(hashes));
}

std::vector<std::string> words_missing_in(const std::vector<std::string>& other, std::vector<std::string> words) {
  std::erase_if(words, [&](const std::string& word) { return std::ranges::contains(other, word); });
  return words;
}

std::string hash_of_variable(const std::string& source, const HostFacts& host) {
  const auto value = find_variable(source, host.directory, nullptr);
  return value ? digest_text(hash_of(source + "=" + *value)) : "unset";
}

}  // namespace

std::vector<std::string> variables_of_shell_in(const Scenario& scenario) {
  std::vector<std::string> sources;
  for (const auto& [source, value] : variables_of_machines(scenario))
    if (!scenario.host.environment.contains(source)) sources.push_back(source);
  return sources;
}

void add_variables_of_shell(Scenario& scenario) {
  for (const std::string& source : variables_of_shell_in(scenario)) {
    const auto value = find_variable(source, scenario.host.directory, nullptr);
    const std::string name = name_of_variable(source);
    std::string hash = hash_of_variable(source, scenario.host);
    // Two digits show most changes of a value, and confirm no guess of it.
    if (value && is_secret(name, *value)) hash = is_name_of_credential(name) ? withheld_variable : hash.substr(0, 2);
    scenario.host.variables[source] = hash;
  }
}

void mask_quoted_secrets(Scenario& scenario) {
  const SecretFilter secrets(scenario);
  if (secrets.empty()) return;
  scenario.about = secrets.masked(scenario.about);
  for (Fault& fault : scenario.faults)
    for (std::optional<FaultTrigger>* trigger : {&fault.when, &fault.until})
      if (*trigger) (*trigger)->text = secrets.masked((*trigger)->text);
}

HostFacts host_facts_of(const RunFacts& run) {
  if (run.host_files.empty()) return {};
  HostFacts facts{.processor = processor_of_machines()};
  if (!kernel::Machine::has_fixed_cpu()) facts.features = features_of_processor();
  for (const std::string& path : run.host_files)
    if (auto hash = hash_of_host_file(path)) facts.files.emplace(path, *std::move(hash));
  return facts;
}

HostChanges changes_since(const HostFacts& saved) {
  HostChanges changes;
  if (!saved.processor.empty())
    if (std::string today = processor_of_machines(); today != saved.processor) changes.processor = std::move(today);
  if (!saved.features.empty()) {
    const std::vector<std::string> today = features_of_processor();
    changes.lost_features = words_missing_in(today, saved.features);
    changes.new_features = words_missing_in(saved.features, today);
  }
  for (const auto& [path, hash] : saved.files) {
    const auto today = hash_of_host_file(path);
    if (!today) changes.missing_files.push_back(path);
    else if (*today != hash) changes.changed_files.push_back(path);
  }
  for (const auto& [name, hash] : saved.variables)
    if (hash == withheld_variable ? !find_variable(name, saved.directory, nullptr)
                                  : !hash_of_variable(name, saved).starts_with(hash))
      changes.changed_variables.push_back(name);
  return changes;
}

std::vector<std::string> sentences_of(const HostChanges& changes) {
  std::vector<std::string> sentences;
  const auto add = [&](const std::string& beginning, std::vector<std::string> names) {
    constexpr std::size_t most = 8;
    if (const std::size_t all = names.size(); all > most) {
      names.resize(most - 1);
      names.push_back(std::to_string(all - names.size()) + " more");
    }
    if (!names.empty()) sentences.push_back(printable(beginning + enumerate(names)));
  };
  if (!changes.processor.empty()) add("the processor is now ", {changes.processor});
  add("the processor lacks ", changes.lost_features);
  add("the processor also has ", changes.new_features);
  std::vector<std::string> changed = changes.changed_files;
  std::error_code none;
  for (std::string& path : changed)
    if (std::filesystem::is_directory(path, none)) path.insert(0, "the entries of ");
  add("changed: ", changed);
  add("missing: ", changes.missing_files);
  add("changed or unset environment variables: ", changes.changed_variables);
  return sentences;
}

}  // namespace faultline
